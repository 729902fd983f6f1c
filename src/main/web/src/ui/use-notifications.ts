import { effect, untracked } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { LANGUAGE_KEY, pageBase, pushCache } from '../base-url';
import type { Address, ChatId, Parley } from '../model';
import { showRequests } from './screens/list/club-rows';
import { hasAttention } from './shared/attention';
import { useParley } from './shared/context';
import { reportUnexpected } from './shared/errors';
import { allowChatSwitch, go, route } from './shared/route';
import { isSingleChat } from './shared/single-chat';
import { language } from './shared/texts';
import { closeAllNotifications, closeNotification, notifyIfAway } from './widgets/notifications/notify';
import { canPush } from './widgets/notifications/permission';
import { tapped } from './widgets/notifications/tapped';

/** The tab's side of the service worker's notifications. */
export function useNotifications(): void {
  const parley = useParley();
  useEffect(() => language.subscribe(storeLanguageForWorker), []);
  useEffect(closeWhenSeen, []);
  useEffect(() => closeWhenRead(parley), []);
  useEffect(() => openPressedChats(parley), []);
  useEffect(() => notifyOfRequests(parley), []);
}

/** Caches the language for the service worker, which cannot read the settings of a locked database. */
function storeLanguageForWorker(code: string): void {
  if (!canPush()) return;
  caches
    .open(pushCache(pageBase()))
    .then(cache => cache.put(LANGUAGE_KEY, new Response(code)))
    // If caching fails, the service worker uses the browser's language.
    .catch(() => undefined);
}

const closeWhenSeen = (): (() => void) =>
  hasAttention.subscribe(isSeen => {
    // A view of a single chat has no list that would replace the notifications.
    if (isSeen && !isSingleChat) closeAllNotifications().catch(reportUnexpected);
  });

/** Notifies an admin of each new join request, once the applicant's name is known. */
function notifyOfRequests(parley: Parley): () => void {
  let known: Address[] | undefined;
  return parley.colleagues.waiting.subscribe(waiting => {
    const network = parley.network.peek();
    const named = waiting.filter(({ name }) => name);
    const applicant = named.find(({ address }) => known?.includes(address) === false);
    if (network && applicant) notifyIfAway(parley, { network, request: { applicant, count: waiting.length } });
    if (network && known?.length && waiting.length === 0) closeNotification(network.id).catch(reportUnexpected);
    known = named.map(({ address }) => address);
  });
}

function closeWhenRead({ conversations }: Parley): () => void {
  let before = new Set<ChatId>();
  return conversations.subscribe(all => {
    const unread = new Set(all.filter(chat => chat.unread > 0).map(({ id }) => id));
    for (const id of before) if (!unread.has(id)) closeNotification(id).catch(reportUnexpected);
    before = unread;
  });
}

/**
 * Opens the chat or the join requests of a clicked notification once they are fetched, unless the user has navigated
 * away.
 */
function openPressedChats({ conversations, archived, network, colleagues }: Parley): () => void {
  let stopWaiting = (): void => undefined;
  const open = (chat: ChatId): void => {
    stopWaiting();
    allowChatSwitch();
    if (!chat) return go({ at: 'list' });
    const from = route.peek();
    let isDone = false;
    stopWaiting = effect(() => {
      if (isDone || route.peek() !== from) return;
      isDone = network.value?.id === chat && colleagues.waiting.value.length > 0;
      if (isDone) return untracked(showRequests);
      isDone = [...conversations.value, ...archived.value].some(({ id }) => id === chat);
      if (isDone) untracked(() => go({ at: 'chat', chat }));
    });
  };
  const stop = tapped.subscribe(tap => {
    if (!tap) return;
    tapped.value = undefined;
    open(tap.chat);
  });
  return () => {
    stop();
    stopWaiting();
  };
}
