import type { ComponentChildren, JSX } from 'preact';
import { openLinkIn } from '../links/opened-link';
import { useParley } from '../shared/context';
import type { Span } from '../shared/find-words';

/** Ends at spaces, quotes and characters that change the direction of text. */
const LINK = /https?:\/\/[^\s<>"'\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gi;
/** Embeddings, overrides and isolates. One of them before a link would reorder the link's label. */
const REORDERING = /[\u202a-\u202e\u2066-\u2069]/g;
const AFTER_LINK = '.,:;!?]}…';

interface Link {
  href: string;
  text: string;
}

/**
 * Protects against misleading links: a URL with credentials is not linked, and a disguised host is shown in its real
 * form.
 */
export function link(written: string): Link | null {
  if (!URL.canParse(written)) return null;
  const url = new URL(written);
  if (url.username || url.password) return null;
  const sameHost = written.toLowerCase().startsWith(`${url.protocol}//${url.host}`);
  return { href: url.href, text: sameHost ? written : url.href };
}

/** Removes the punctuation of the sentence around a link. A regular expression for that would take quadratic time. */
function withoutPunctuation(written: string): string {
  const punctuation = written.includes('(') ? AFTER_LINK : `${AFTER_LINK})`;
  let end = written.length;
  while (punctuation.includes(written[end - 1]!)) end--;
  return written.slice(0, end);
}

/** An invite link opens in this page, where the user's account is. */
function InviteLink({ href, children }: { href: string; children: ComponentChildren }): JSX.Element {
  const parley = useParley();
  const open = (event: MouseEvent): void => {
    if (!event.ctrlKey && !event.metaKey && openLinkIn(parley, href)) event.preventDefault();
  };
  return (
    <a href={href} dir="ltr" target="_blank" rel="noopener noreferrer" onClick={open}>
      {children}
    </a>
  );
}

interface Props {
  text: string;
  /** The text goes on, so a link at its end may be incomplete. */
  isCut?: boolean;
  marked?: Span;
}

/** Renders a message as plain text; only http(s) URLs become links. */
export function LinkifiedText({ text, isCut, marked }: Props): JSX.Element {
  const slice = (from: number, to: number): string => text.slice(from, to).replace(REORDERING, '');
  const piece = (from: number, to: number): ComponentChildren => {
    if (!marked || marked[1] <= from || marked[0] >= to) return slice(from, to);
    const [start, end] = [Math.max(from, marked[0]), Math.min(to, marked[1])];
    return [slice(from, start), <mark>{slice(start, end)}</mark>, slice(end, to)];
  };
  const parts: ComponentChildren[] = [];
  let end = 0;
  for (const { 0: match, index } of text.matchAll(LINK)) {
    const written = withoutPunctuation(match);
    const target = link(written);
    if (!target || (isCut && index + match.length === text.length)) continue;
    const label = target.text === written ? piece(index, index + written.length) : target.text;
    parts.push(
      piece(end, index),
      target.href.includes('#join=') ? (
        <InviteLink href={target.href}>{label}</InviteLink>
      ) : (
        <a href={target.href} dir="ltr" target="_blank" rel="noopener noreferrer">
          {label}
        </a>
      ),
    );
    end = index + written.length;
  }
  parts.push(piece(end, text.length));
  return <>{parts}</>;
}
