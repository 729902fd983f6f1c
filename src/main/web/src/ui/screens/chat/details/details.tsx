import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Chat } from '../../../../model';
import { IconButton } from '../../../components/button';
import { Rename } from '../../../components/confirm';
import { present } from '../../../components/modal';
import { Card } from '../../../components/row';
import { useParley } from '../../../shared/context';
import { offers } from '../../../shared/offers';
import { titleOf } from '../../../shared/person';
import { back, closePanel } from '../../../shared/route';
import { t } from '../../../shared/texts';
import { columns } from '../../../shared/viewport';
import { GroupLinkRow } from '../../../widgets/invitations/group-link-row';
import { HistoryRow } from '../../../widgets/invitations/history-switch';
import { Gallery, GalleryCard } from '../files/gallery';
import { TimerRow } from '../timer';
import { ActionRows, Tiles } from './actions';
import { DescriptionCard } from './description';
import { Members } from './members';
import { AboutPerson } from './person';
import { Profile } from './profile';

/** The scroll offset at which the top bar gets a background and the title, before content overlaps its buttons. */
const BAR_APPEARS_PX = 44;

/** The details of a chat: a page of cards where they cover the chat, and a flat column beside it. */
export function Details({ chat }: { chat: Chat }): JSX.Element {
  /** The row that has opened the gallery, and gets the focus back. */
  const [opener, setOpener] = useState<HTMLElement>();
  useLayoutEffect(() => () => void requestAnimationFrame(() => opener?.focus()), [opener]);
  return (
    <>
      <Overview chat={chat} hidden={!!opener} onGallery={setOpener} />
      {opener && <Gallery chat={chat} onClose={() => setOpener(undefined)} />}
    </>
  );
}

interface Props {
  chat: Chat;
  hidden: boolean;
  onGallery: (row: HTMLElement) => void;
}

function Overview({ chat, hidden, onGallery }: Props): JSX.Element {
  const { groups } = useParley();
  const conversation = chat.conversation.value;
  const { peer, role, title, listed } = conversation;
  const [scrolled, setScrolled] = useState(false);
  const page = useRef<HTMLElement>(null);
  useLayoutEffect(() => takeFocus(page.current!), []);
  const renameLabel = t('details.renameGroup');
  const rename = (): void =>
    present(close => (
      <Rename
        title={renameLabel}
        label={t('details.name')}
        name={title}
        onRename={name => groups.rename(chat.id, name)}
        onClose={close}
      />
    ));
  const pencil = role === 'admin' && <IconButton icon="edit" label={renameLabel} onClick={rename} />;
  const isBeside = columns.value === 3;
  return (
    <section ref={page} class="page details" aria-label={t('details.title')} hidden={hidden}>
      <header class={scrolled ? 'bar scrolled' : 'bar'}>
        {isBeside ? pencil : <IconButton icon="back" label={t('back')} onClick={back} />}
        <span class="bar-title truncated" aria-hidden="true">
          <bdi class="name">{titleOf(conversation)}</bdi>
        </span>
        {isBeside ? <IconButton icon="close" label={t('close')} onClick={closePanel} /> : pencil}
      </header>
      <div class="page-content stack" onScroll={event => setScrolled(event.currentTarget.scrollTop > BAR_APPEARS_PX)}>
        <Profile conversation={conversation} />
        <Tiles chat={chat} />
        <DescriptionCard chat={chat} />
        <GalleryCard key={chat.id} chat={chat} onOpen={onGallery} />
        {!peer && offers('invitations') && (listed ? role : role === 'admin') && (
          <Card>
            <GroupLinkRow conversation={conversation} />
          </Card>
        )}
        {peer ? <AboutPerson chat={chat} person={peer} /> : <Members chat={chat} />}
        {!peer && (
          <Card>
            <TimerRow chat={chat} />
            <HistoryRow conversation={conversation} />
          </Card>
        )}
        <ActionRows chat={chat} />
      </div>
    </section>
  );
}

/** Focuses the heading. The returned function gives the focus back, unless something else has taken it. */
function takeFocus(page: HTMLElement): () => void {
  const opener = document.activeElement as HTMLElement | null;
  page.querySelector('h1')!.focus();
  // The pane below can take the focus only after it is uncovered.
  return () =>
    requestAnimationFrame(() => {
      const headings = document.querySelectorAll<HTMLElement>('.main-pane h1, .list-pane h1');
      for (const element of [opener, ...[...headings].reverse()]) {
        if (document.activeElement === document.body) element?.focus();
      }
    });
}
