import type { ComponentChildren, JSX } from 'preact';
import { pageBase } from '../../../base-url';
import { type ChatLink, chatLinkIn, linkToMessage } from '../../../chat-link';
import type { Parley } from '../../../model';
import { parseUrl } from '../../../parse-url';
import { type Reported, reportedIn, reportFragment } from '../../../report-link';
import { useParley } from '../../shared/context';
import type { Span } from '../../shared/find-words';
import { offersLink } from '../../shared/offers';
import { findLinkedChat, tappedChatLink } from '../../shared/open-chat';
import { openLinkIn } from '../../shared/opened-link';
import { titleOf } from '../../shared/person';
import { go } from '../../shared/route';
import { isSingleChat, showsChat } from '../../shared/single-chat';
import { t } from '../../shared/texts';
import { findLinks } from './find-links';
import { withMarks } from './marked';

/** The bidi embeddings, overrides and isolates, which could reorder a link's label. */
const REORDERING = /[\u202a-\u202e\u2066-\u2069]/g;
/** A link that ends this close to a truncation may be incomplete, as "ada@example.co." is without "uk". */
const NEAR_CUT = 3;

/** Parses a link to a chat. One of another server works here if the user has its chat. */
function ownChatLink(parley: Parley, href: string): ChatLink | undefined {
  const url = parseUrl(href);
  const link = url && chatLinkIn(url.hash);
  return link && (new URL('.', url).href === pageBase().href || findLinkedChat(parley, link)) ? link : undefined;
}

/** The label of a link to a message. The title comes from this device, so only the chat's members see it. */
function messageLabel(parley: Parley, link: ChatLink): string {
  const chat = findLinkedChat(parley, link);
  return chat?.peer || chat?.role ? t('link.messageIn', { title: titleOf(chat) }) : t('link.message');
}

/** Renders an invite link or a link to a chat so that it opens in this client, which has the user's account. */
function InAppLink({ href, children }: { href: string; children: ComponentChildren }): JSX.Element {
  const parley = useParley();
  const link = ownChatLink(parley, href);
  if (isSingleChat && !showsChat(link?.target ?? '')) return <>{link?.message ? t('link.message') : children}</>;
  const open = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey) return;
    if (link) tappedChatLink.value = link;
    if (link || openLinkIn(parley, href)) event.preventDefault();
  };
  // A label hides the host, so a labelled link must not lead to another one.
  return link?.message ? (
    <a href={linkToMessage(link.target, link.message)} target="_blank" rel="noopener noreferrer" onClick={open}>
      {messageLabel(parley, link)}
    </a>
  ) : (
    <a href={href} dir="ltr" target="_blank" rel="noopener noreferrer" onClick={open}>
      {children}
    </a>
  );
}

/** Renders the link of a report so that it opens in this client, whichever server the reporter uses. */
function ReportLink({ reported }: { reported: Reported }): JSX.Element {
  const open = (event: MouseEvent): void => {
    event.preventDefault();
    go({ at: 'operator', purge: reported });
  };
  return (
    <a href={reportFragment(reported)} onClick={open}>
      {t('report.link')}
    </a>
  );
}

interface Props {
  text: string;
  /** Whether the text is truncated, so that a link at its end may be incomplete. */
  isCut?: boolean;
  marked: readonly Span[];
}

/** Renders a message as plain text; only web addresses, mail addresses and phone numbers become links. */
export function LinkifiedText({ text, isCut, marked }: Props): JSX.Element {
  const slice = (from: number, to: number): string => text.slice(from, to).replace(REORDERING, '');
  const piece = (from: number, to: number): ComponentChildren => withMarks(slice, [from, to], marked);
  const parts: ComponentChildren[] = [];
  let shown = 0;
  for (const { start, end, href, label } of findLinks(text)) {
    if (isCut && end + NEAR_CUT >= text.length) continue;
    const inner = label ?? piece(start, end);
    const reported = offersLink(href) && reportedIn(href);
    parts.push(
      piece(shown, start),
      reported ? (
        <ReportLink reported={reported} />
      ) : /^http.*#(join|chat)=/i.test(href) ? (
        <InAppLink href={href}>{inner}</InAppLink>
      ) : (
        <a href={href} dir="ltr" target={href.startsWith('http') ? '_blank' : undefined} rel="noopener noreferrer">
          {inner}
        </a>
      ),
    );
    shown = end;
  }
  parts.push(piece(shown, text.length));
  return <>{parts}</>;
}
