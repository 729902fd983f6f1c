/** Opens the chat that a link names. */
import { effect, untracked } from '@preact/signals';
import { takeChatLink } from '../chat-link';
import type { Address, ChatId, Parley } from '../model';
import { showToast } from './components/toast';
import { reportUnexpected } from './shared/errors';
import { replace, route } from './shared/route';
import { t } from './shared/texts';

/** Opens the link that has led to this page, and later ones. Returns a stop function. */
export function followChatLinks(parley: Parley): () => void {
  let stopWaiting = (): void => undefined;
  const follow = (): void => {
    const target = takeChatLink();
    if (!target) return;
    stopWaiting();
    stopWaiting = openWhenKnown(parley, target);
  };
  follow();
  // The app's own listener is older, and has kept the link by then.
  addEventListener('hashchange', follow);
  return () => {
    removeEventListener('hashchange', follow);
    stopWaiting();
  };
}

/** Waits for a chat that the device does not have yet, unless the user navigates meanwhile. */
function openWhenKnown(parley: Parley, target: ChatId | Address): () => void {
  const from = route.peek();
  const isDialog = target.startsWith('0x');
  let isDone = false;
  const show = (chat: ChatId): void => void (isDone || replace({ at: 'chat', chat }));

  async function handleUnknown(): Promise<void> {
    await parley.idle();
    if (isDone) return;
    if (!isDialog && parley.chats.has(target)) show(target);
    else if (!isDialog) showToast(t('link.noChat'));
    // Starting a dialog accepts it, which a stranger's link must not do unasked.
    else if (parley.access.peek() !== 'private') replace({ at: 'invited', by: target });
    else show(await parley.people.dialog(target));
  }

  let hasAsked = false;
  const stop = effect(() => {
    isDone ||= route.value !== from;
    if (isDone) return;
    const lists = [parley.conversations, parley.archived, parley.requests, parley.hidden];
    const chat = lists.flatMap(list => list.value).find(({ id, peer }) => (isDialog ? peer?.address : id) === target);
    if (chat) return untracked(() => show(chat.id));
    if (hasAsked || parley.isLoadingChats.value || parley.connection.value.state !== 'live') return;
    hasAsked = true;
    handleUnknown().catch(reportUnexpected);
  });
  return () => {
    isDone = true;
    stop();
  };
}
