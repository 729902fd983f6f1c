import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Chat } from '../../../model';
import { UI_FEATURES } from '../../../registry/ui';
import { lazy } from '../../components/lazy';
import { useLayer } from '../../components/modal';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { isNodeRemoved, isOutside } from '../../shared/membership';
import { offersMemberChanges } from '../../shared/offers';
import { titleOf } from '../../shared/person';
import { allowChatSwitch, replace, route } from '../../shared/route';
import { isSingleChat } from '../../shared/single-chat';
import { t } from '../../shared/texts';
import { useConnectionTrouble } from '../../shared/use-connection';
import { columns } from '../../shared/viewport';
import { isRequest } from '../../widgets/messages/read-only';
import { NotificationOffer } from '../../widgets/notifications/offer';
import { openedMember } from '../../widgets/people/open-person';
import { NameWarning } from '../../widgets/people/person';
import { isLoginRequired, LoginStrip } from '../../widgets/status/login-strip';
import { SendingStrip } from '../../widgets/status/sending-strip';
import { Composer } from './composer/composer';
import { Header } from './header';
import { HousekeepingStrip } from './housekeeping';
import { Log, showNewest } from './log';
import { RefusedChange } from './refused';
import { RepairStrips } from './repair-strips';
import { RequestBar } from './request-bar';
import { searchedChat } from './search-state';

const NewAccountPrompt = lazy(async () => (await import('./account-prompts')).NewAccountPrompt);
const DepartedPrompt = lazy(async () => (await import('./account-prompts')).DepartedPrompt);
const ReturnedPrompt = lazy(async () => (await import('./account-prompts')).ReturnedPrompt);
const RestartStrip = lazy(async () => (await import('./restart')).RestartStrip);
const MemberSheet = lazy(async () => (await import('./details/member-sheet')).MemberSheet);
const ChatSearch = lazy(async () => (await import('./chat-search')).ChatSearch);

/** The pane of the open chat. Callers must set its `key` to the chat's id. */
export function ChatPane({ chat }: { chat: Chat }): JSX.Element {
  const parley = useParley();
  const scroller = useRef<HTMLDivElement>(null);
  const isUnderDetails = route.value.at === 'details' && columns.value < 3;
  const isSearching = searchedChat.value === chat.id && !isUnderDetails;
  const { continuedIn, restart } = chat.conversation.value;
  const changesMembers = offersMemberChanges(chat);
  const onSend = (): void => void showNewest(chat, scroller.current!);
  useEffect(() => closeSearch, []);
  useEffect(() => closeMember, []);
  useLayoutEffect(() => {
    if (!continuedIn) return;
    // The new dialog is with the same person, who no longer reads this one.
    allowChatSwitch();
    replace({ at: 'chat', chat: continuedIn });
  }, [continuedIn]);
  return (
    <section class="chat" aria-label={titleOf(chat.conversation.value)}>
      <Header chat={chat} isSearching={isSearching} />
      <div class={isSearching ? 'chat-body covered' : 'chat-body'}>
        {UI_FEATURES.map(({ ChatBar }) => ChatBar && <ChatBar chat={chat} />)}
        {columns.value === 1 && <OfflineStrip />}
        {chat.conversation.value.peer && <NameWarning person={chat.conversation.value.peer} />}
        <RepairStrips chat={chat} />
        {changesMembers && <HousekeepingStrip chat={chat} />}
        {changesMembers &&
          (restart || chat.withoutAdmin.value) &&
          !isOutside(parley) &&
          !isRequest(parley, chat.id) && <RestartStrip chat={chat} />}
        {!isSingleChat && <NotificationOffer chat={chat.conversation.value} />}
        <Log chat={chat} scroller={scroller} isCovered={isUnderDetails || isSearching} />
        <div class="chat-foot">
          <RefusedChange chat={chat} />
          {changesMembers && <Prompts chat={chat} />}
          {UI_FEATURES.map(({ ChatFoot }) => ChatFoot && <ChatFoot chat={chat} onSend={onSend} />)}
          {isRequest(parley, chat.id) ? <RequestBar chat={chat} /> : <Composer chat={chat} onSend={onSend} />}
        </div>
      </div>
      {isSearching && <SearchLayer chat={chat} />}
      {openedMember.value && <MemberSheet chat={chat} opened={openedMember.value} onClose={closeMember} />}
    </section>
  );
}

/**
 * Shows one prompt at a time. Each has its own `key`, which resets the guard against clicks meant for the previous one.
 */
function Prompts({ chat }: { chat: Chat }): JSX.Element | null {
  const parley = useParley();
  const { newAccount, role, listed, superseded } = chat.conversation.value;
  if (superseded) return null;
  const returned = chat.members.value.flatMap(({ person, hasReturned, can }) =>
    hasReturned && can.remove ? person : [],
  );
  if (returned[0] && !isOutside(parley))
    return <ReturnedPrompt key={returned[0].address} chat={chat} people={returned} />;
  const change = newAccount ?? chat.replacements.value[0];
  if (change) return <NewAccountPrompt key={change.before.address + change.now?.address} chat={chat} change={change} />;
  if (role !== 'admin' || listed || isOutside(parley) || isRequest(parley, chat.id)) return null;
  // A lost account stays in the group until a new one takes its place.
  const gone = [...chat.departed.value, ...chat.members.value].find(
    ({ person, can }) => person.outside && !person.replaced && can.remove,
  )?.person;
  return gone ? <DepartedPrompt key={gone.address} chat={chat} person={gone} /> : null;
}

const closeMember = (): void => void (openedMember.value = undefined);

const closeSearch = (): void => void (searchedChat.value = null);

function SearchLayer({ chat }: { chat: Chat }): JSX.Element {
  useLayer(closeSearch);
  return (
    <div class="chat-search-layer">
      <ChatSearch chat={chat} onClose={closeSearch} />
    </div>
  );
}

/** The offline banner in a chat. On wide screens, the chat list shows it instead. Without a list, it shows every problem. */
export function OfflineStrip(): JSX.Element | null {
  const trouble = useConnectionTrouble();
  const parley = useParley();
  if (isNodeRemoved(parley)) return <Strip urgent>{t('problem.node_removed')}</Strip>;
  if (isLoginRequired(parley)) return <LoginStrip />;
  const isOffline = trouble === 'offline';
  const problem = parley.problems.value.find(
    ({ code }) => isSingleChat || code === 'op_failed' || (isOffline && code === 'clock'),
  );
  return problem ? <Strip urgent>{describeProblem(problem)}</Strip> : <SendingStrip isOffline={isOffline} />;
}
