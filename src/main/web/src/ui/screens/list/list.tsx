import { useComputed, useSignalEffect } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { UI_FEATURES } from '../../../registry/ui';
import { Badge } from '../../components/badge';
import { IconButton } from '../../components/button';
import { SearchField } from '../../components/field';
import { Logo, PersonFlag } from '../../components/flag';
import { Icon } from '../../components/icon';
import { lazy } from '../../components/lazy';
import { appName } from '../../shared/app-name';
import { useParley } from '../../shared/context';
import { moveAmongRows } from '../../shared/focus';
import { awaitsChats } from '../../shared/opened-link';
import { go, route } from '../../shared/route';
import { t } from '../../shared/texts';
import { columns } from '../../shared/viewport';
import { listedChats, listedRequests } from '../../widgets/messages/read-only';
import { FirstChat } from '../new-chat/lazy-first-chat';
import { ChatList } from './chat-list';
import { NetworkRows } from './club-rows';
import { useFocusReturn } from './focus';
import { Notices } from './notices';
import { closeView, endSearch, followRoute, openView, view } from './view';

const PeerCount = lazy(async () => (await import('../../widgets/status/peer-count')).PeerCount);
const Results = lazy(async () => (await import('./results')).Results);
// The filters are bundled with the results, which avoids a layout shift when they appear.
const Filters = lazy(async () => (await import('./results')).Filters);

type Folder = 'requests' | 'archived';

const APPLE = /Mac|iPhone|iPad/.test(navigator.userAgent);

/** The chat list pane: the search, warning banners and the chats. */
export function List(): JSX.Element {
  const parley = useParley();
  const pane = useRef<HTMLElement>(null);
  const scroller = useRef<HTMLDivElement>(null);
  useSignalEffect(() => followRoute(parley));
  const found = parley.found.value;
  const shown = view.value;
  const folder = shown === 'search' ? undefined : shown;
  const rememberOpener = useFocusReturn(pane);
  const isMounted = useRef(false);
  useLayoutEffect(() => {
    // Scrolling forces a layout, which would lengthen the first render.
    if (isMounted.current) scroller.current!.scrollTop = 0;
    isMounted.current = true;
  }, [shown, found?.text, found?.filter]);
  const search = (text: string, filter = found?.filter): void => {
    openView('search');
    parley.search(text, filter);
  };
  return (
    <section
      ref={pane}
      class={shown === 'search' ? 'list searching' : 'list'}
      aria-label={t('list')}
      onClickCapture={rememberOpener}
      onKeyDown={moveAmongRows}
    >
      {folder ? <FolderBar folder={folder} /> : <HomeBar />}
      <div class="list-search" role="search" aria-label={t('list')}>
        {shown === 'search' && <IconButton icon="back" label={t('search.end')} onClick={() => endSearch(parley)} />}
        <SearchField
          id="search"
          label={t('search')}
          keyHint={APPLE ? '⌘ K' : t('search.keyHint')}
          enterkeyhint="search"
          value={found?.text ?? ''}
          onClick={() => openView('search')}
          onInput={search}
        />
        {/* A phone shows the filters as soon as the search is tapped. */}
        {columns.value > 1 && (
          <IconButton icon="at" label={t('search.mentions')} onClick={() => parley.search('', { mentions: true })} />
        )}
      </div>
      {(found || shown === 'search') && (
        <Filters text={found?.text ?? ''} filter={found?.filter ?? {}} onSearch={search} />
      )}
      {parley.access.value === 'local' && <PeerCount />}
      <div ref={scroller} class="list-scroller">
        <div hidden={found !== undefined}>
          <Notices />
        </div>
        {found ? <Results found={found} /> : folder ? <FolderChats folder={folder} /> : <Chats />}
      </div>
    </section>
  );
}

function HomeBar(): JSX.Element {
  const parley = useParley();
  const me = parley.me.value;
  // Hide the floating button if there are no chats: it would cover the link field, and be a second primary button.
  const floats = useComputed(() => columns.value === 1 && listedChats(parley).length > 0).value;
  return (
    <header class="bar list-bar">
      <Logo />
      <h1 tabIndex={-1}>
        <bdi class="name">{appName(parley)}</bdi>
      </h1>
      {UI_FEATURES.map(({ ListButton }) => ListButton && <ListButton />)}
      <span class={floats ? 'floating' : undefined}>
        <IconButton
          icon="edit"
          label={t('newChat')}
          look={floats ? 'main' : undefined}
          onClick={() => go({ at: 'begin' })}
        />
      </span>
      <button
        type="button"
        class="icon-button"
        aria-label={t('settings')}
        title={t('settings')}
        onClick={() => go({ at: 'settings' })}
      >
        {me && <PersonFlag person={me} size={32} />}
      </button>
    </header>
  );
}

function FolderBar({ folder }: { folder: Folder }): JSX.Element {
  return (
    <header class="bar folder-bar">
      <IconButton icon="back" label={t('list.back')} onClick={closeView} />
      <h1 tabIndex={-1}>{t(`list.${folder}`)}</h1>
    </header>
  );
}

function Chats(): JSX.Element {
  const parley = useParley();
  const chats = useComputed(() => listedChats(parley)).value;
  return (
    <>
      {UI_FEATURES.map(({ ListRow }) => ListRow && <ListRow />)}
      <NetworkRows />
      <FolderRow folder="requests" />
      <FolderRow folder="archived" />
      <ChatList chats={chats} />
      {chats.length === 0 && <NoChats />}
    </>
  );
}

/**
 * The empty state of the chat list. On wide screens, the main pane explains how to start. Message requests need no
 * folder while they compete with no chat.
 */
function NoChats(): JSX.Element | null {
  const parley = useParley();
  if (awaitsChats(parley)) return <p class="list-note quiet centered">{t('list.loading')}</p>;
  if (parley.requests.value.length > 0) return <ChatList chats={parley.requests.value} />;
  if (columns.value > 1) return <p class="list-note quiet centered">{t('list.empty')}</p>;
  return route.value.at === 'list' || route.value.at === 'joining' ? <FirstChat /> : null;
}

function FolderRow({ folder }: { folder: Folder }): JSX.Element | null {
  const parley = useParley();
  const chats = useComputed(() => (folder === 'requests' ? listedRequests(parley) : parley.archived.value));
  const count = useComputed(() => chats.value.length).value;
  const isNew = useComputed(() => folder === 'requests' && chats.value.some(chat => chat.unread > 0)).value;
  if (count === 0) return null;
  return (
    <button type="button" class="folder-row" data-folder={folder} onClick={() => openView(folder)}>
      <Icon name={folder === 'requests' ? 'addPerson' : 'archive'} />
      <span class="folder-name">{t(`list.${folder}`)}</span>
      {isNew ? <Badge>{count > 99 ? '99+' : count}</Badge> : <small>{count}</small>}
    </button>
  );
}

function FolderChats({ folder }: { folder: Folder }): JSX.Element {
  const chats = useParley()[folder].value;
  const isDone = chats.length === 0 && (columns.value > 1 || route.value.at === 'list');
  useEffect(() => void (isDone && closeView()), [isDone]);
  return (
    <>
      <ChatList key={folder} chats={chats} />
      {folder === 'requests' && <small class="list-note centered">{t('list.requests.text')}</small>}
    </>
  );
}
