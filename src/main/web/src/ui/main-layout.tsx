import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { ChatId, Parley } from '../model';
import { UI_FEATURES } from '../registry/ui';
import { Announcer } from './announcer';
import { Logo } from './components/flag';
import { lazy } from './components/lazy';
import { present } from './components/modal';
import { isSingleChatMissing, useChatLinks } from './linked-chat';
import { ChatPane, OfflineStrip } from './screens/chat/chat';
import { incoming } from './screens/chat/composer/shared-content';
import { List } from './screens/list/list';
import { FirstChat } from './screens/new-chat/lazy-first-chat';
import { ConnectionAnnouncer } from './screens/list/notices';
import { watchUnsent } from './shared/background-sync';
import { useParley } from './shared/context';
import { closeChat, openChat } from './shared/open-chat';
import { awaitsChats, codeBeforeAccount, isCreatingAccount, openedLink } from './shared/opened-link';
import { replace, route } from './shared/route';
import { isSingleChat } from './shared/single-chat';
import { t } from './shared/texts';
import { columns } from './shared/viewport';
import { listenToKeys } from './shortcuts';
import { listedChats } from './widgets/messages/read-only';
import { showUnreadCount } from './widgets/messages/unread-count';

const NewChat = lazy(async () => (await import('./screens/new-chat/new-chat')).NewChat);
const CreateGroup = lazy(async () => (await import('./screens/new-chat/create-group')).CreateGroup);
const BrowseGroups = lazy(async () => (await import('./screens/new-chat/browse')).BrowseGroups);
const Waiting = lazy(async () => (await import('./screens/welcome/waiting')).Waiting);
const Invited = lazy(async () => (await import('./screens/new-chat/invited')).Invited);
const JoinSheet = lazy(async () => (await import('./screens/welcome/join-sheet')).JoinSheet);
const ShareSheet = lazy(async () => (await import('./screens/chat/composer/share-sheet')).ShareSheet);
const Details = lazy(async () => (await import('./screens/chat/details/details')).Details);
const Settings = lazy(async () => (await import('./screens/settings/settings')).Settings);
const Operator = lazy(async () => (await import('./screens/admin')).Operator);
const ShortcutHelp = lazy(async () => (await import('./screens/settings/shortcut-help')).ShortcutHelp);

/** The root layout for a signed-in user. */
export function MainLayout(): JSX.Element {
  const parley = useParley();
  const open = 'chat' in route.value ? route.value.chat : undefined;
  const request = parley.joining.request.value;
  useEffect(() => listenToKeys(parley, () => present(close => <ShortcutHelp onClose={close} />)), []);
  useEffect(() => {
    if (open) void openOrShowList(parley, open);
    else closeChat(parley);
  }, [open]);
  useEffect(() => () => closeChat(parley), []);
  useChatLinks(parley, open);
  useEffect(() => (isSingleChat ? undefined : showUnreadCount(parley)), []);
  useEffect(() => watchUnsent(parley), []);
  return (
    <>
      {UI_FEATURES.map(({ Overlay }) => Overlay && <Overlay />)}
      {request ? <Waiting request={request} /> : route.value.at === 'operator' ? <Operator /> : <Panes />}
      <OpenedLink />
      {incoming.value && <ShareSheet shared={incoming.value} />}
      <Announcer />
      <ConnectionAnnouncer />
    </>
  );
}

/** A reload restores the route, although the device may no longer have that chat. */
async function openOrShowList(parley: Parley, chat: ChatId): Promise<void> {
  const from = route.peek();
  await openChat(parley, chat);
  if (route.peek() === from && parley.opened.peek()?.id !== chat) replace({ at: 'list' });
}

function OpenedLink(): JSX.Element | null {
  const parley = useParley();
  const link = openedLink(parley);
  if (!link || isCreatingAccount.value) return null;
  const isAfterSignIn = link.code === codeBeforeAccount.value;
  // Wait for the chat list, which shows whether the user has already joined the link's destination.
  if (isAfterSignIn && parley.isLoadingChats.value) return null;
  return <JoinSheet key={link.code} link={link} isAfterSignIn={isAfterSignIn} />;
}

/** The list, the chat and its details. Where they do not fit side by side, each covers the one before it. */
function Panes(): JSX.Element {
  const opened = useParley().opened.value;
  const at = route.value;
  const details = at.at === 'details' && opened?.id === at.chat ? opened : undefined;
  const showsList = !isSingleChat && (at.at === 'list' || at.at === 'joining');
  const isNarrow = columns.value === 1;
  // A page that starts in a chat renders the list only when that is first uncovered.
  const hasList = useRef(false);
  hasList.current ||= !isNarrow || showsList;
  return (
    <main class={`layout columns-${columns.value} at-${at.at}`}>
      <div class={isNarrow && !showsList ? 'list-pane covered' : 'list-pane'}>{hasList.current && <List />}</div>
      {!(isNarrow && showsList) && (
        <div class={details && columns.value < 3 ? 'main-pane covered' : 'main-pane'}>
          <Pane />
        </div>
      )}
      {details && (
        <div class="details-pane">
          <Details chat={details} />
        </div>
      )}
    </main>
  );
}

/** What a view of a single chat shows until the device has that chat. */
function AwaitedChat(): JSX.Element {
  return (
    <div class="awaited-chat">
      <OfflineStrip />
      <p class="idle centered quiet" role="status">
        {isSingleChatMissing.value && t('link.noChat')}
      </p>
    </div>
  );
}

function Pane(): JSX.Element | null {
  const parley = useParley();
  const opened = parley.opened.value;
  const at = route.value;
  switch (at.at) {
    case 'list':
    case 'joining':
    case 'arriving':
      if (isSingleChat) return <AwaitedChat />;
      if (listedChats(parley).length === 0 && !awaitsChats(parley)) {
        return (
          <div class="first-chat-pane">
            <FirstChat />
          </div>
        );
      }
      return (
        <div class="idle centered quiet">
          <Logo size={56} />
          <p>{t('idle')}</p>
        </div>
      );
    case 'chat':
    case 'details':
      return opened?.id === at.chat ? <ChatPane key={opened.id} chat={opened} /> : null;
    case 'begin':
      return <NewChat />;
    case 'create':
      return <CreateGroup />;
    case 'groups':
      return <BrowseGroups />;
    case 'invited':
      return <Invited by={at.by} />;
    case 'settings':
      return <Settings page={at.page} />;
    case 'operator':
      return null;
  }
}
