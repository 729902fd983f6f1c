/** Opens the chat that a link names, and jumps to its message. */
import { effect, signal, untracked } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { type ChatLink, chatLinkIn, takeChatLink } from '../chat-link';
import type { ChatId, MessageId, Parley } from '../model';
import { showToast } from './components/toast';
import { reportUnexpected } from './shared/errors';
import { findLinkedChat, openChat, tappedChatLink } from './shared/open-chat';
import { go, replace, type Route, route } from './shared/route';
import { isSingleChat, singleChat, singleChatFragment } from './shared/single-chat';
import { t } from './shared/texts';
import { jumpToQuoted } from './widgets/messages/quote-jump';

/** The message to jump to when its chat has opened. */
const linkedMessage = signal<{ readonly chat: ChatId; readonly message: MessageId } | undefined>(undefined);

/** Whether the user is not in the chat that the view names. The view opens the chat when that changes. */
export const isSingleChatMissing = signal(false);

/** Follows links to chats and messages. Call it after the effect that opens the chat `open`. */
export function useChatLinks(parley: Parley, open: ChatId | undefined): void {
  useEffect(() => (isSingleChat ? openSingleChat(parley) : undefined), []);
  useEffect(() => followChatLinks(parley), []);
  const linked = linkedMessage.value;
  useEffect(() => {
    if (!linked || linked.chat !== open) return undefined;
    const left = new AbortController();
    showMessage(parley, linked.chat, linked.message, left.signal).catch(reportUnexpected);
    return () => {
      left.abort();
      if (linkedMessage.peek() === linked) linkedMessage.value = undefined;
    };
  }, [open, linked]);
}

async function showMessage(parley: Parley, id: ChatId, message: MessageId, left: AbortSignal): Promise<void> {
  await openChat(parley, id);
  const chat = parley.opened.peek();
  if (chat?.id !== id) return;
  // The message may be newer than this device's last sync, and would then be reported as gone.
  if (!chat.messages.peek().some(one => one.id === message)) await firstSync(parley);
  if (!left.aborted) await jumpToQuoted(chat, undefined, message);
}

/** Resolves when the page has caught up with the node, or has failed to connect. */
async function firstSync(parley: Parley): Promise<void> {
  let stop = (): void => undefined;
  await new Promise<void>(resolve => {
    stop = parley.connection.subscribe(({ state }) => state === 'connecting' || resolve());
  });
  stop();
  await parley.idle();
}

function openSingleChat(parley: Parley): (() => void) | undefined {
  const link = chatLinkIn(singleChatFragment());
  const reportMissing = (): void => void (isSingleChatMissing.value = true);
  if (!link) return void reportMissing();
  const show = (to: Route): void => {
    if ('chat' in to) singleChat.value = to.chat;
    replace(to);
  };
  return openWhenKnown(parley, link, show, reportMissing);
}

/** Opens the link that has led to this page, and later ones. Returns a stop function. */
function followChatLinks(parley: Parley): () => void {
  let stopWaiting = (): void => undefined;
  const follow = (link: ChatLink | undefined, navigate: (to: Route) => void): void => {
    if (!link) return;
    stopWaiting();
    stopWaiting = openWhenKnown(parley, link, navigate, () => showToast(t('link.noChat')));
  };
  // The kept link may be meant for another frame of this tab.
  const followKept = (): void => follow(isSingleChat ? undefined : takeChatLink(), replace);
  followKept();
  // The app's own listener is older, and has kept the link by then.
  addEventListener('hashchange', followKept);
  const stopTaps = tappedChatLink.subscribe(link => {
    tappedChatLink.value = undefined;
    follow(link, go);
  });
  return () => {
    removeEventListener('hashchange', followKept);
    stopTaps();
    stopWaiting();
  };
}

/** Waits for a chat that the device does not have yet, unless the user navigates meanwhile. */
function openWhenKnown(
  parley: Parley,
  link: ChatLink,
  navigate: (to: Route) => void,
  reportMissing: () => void,
): () => void {
  const { target, message } = link;
  const from = route.peek();
  let isDone = false;
  const show = (chat: ChatId): void => {
    if (isDone) return;
    isDone = true;
    navigate({ at: 'chat', chat });
    linkedMessage.value = message ? { chat, message } : undefined;
  };

  async function handleUnknown(): Promise<void> {
    await parley.idle();
    if (isDone) return;
    const isAddress = target.startsWith('0x');
    if (!isAddress && parley.chats.has(target)) show(target);
    else if (!isAddress) reportMissing();
    // Starting a dialog accepts it, which a stranger's link must not do unasked.
    else if (parley.access.peek() !== 'private') navigate({ at: 'invited', by: target });
    else show(await parley.people.dialog(target));
  }

  let hasAsked = false;
  const stop = effect(() => {
    isDone ||= route.value !== from;
    if (isDone) return;
    const chat = findLinkedChat(parley, link);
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
