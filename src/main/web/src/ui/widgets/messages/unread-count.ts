import { computed, effect } from '@preact/signals';
import type { Conversation, Parley } from '../../../model';
import { titlePrefix } from '../../shared/app-name';

/** Whether badges count a chat. A mention or a reply passes a mute. */
export const wantsAttention = ({ unread, markedUnread = false, muted, mentioned }: Conversation): boolean =>
  muted ? mentioned : unread > 0 || markedUnread;

function show(chats: number, hasRequest: boolean): void {
  titlePrefix.value = chats > 0 ? `(${chats}) ` : hasRequest ? '• ' : '';
  // Setting the badge can fail even where it is supported, for example if the app is not installed.
  navigator.setAppBadge?.(chats).catch(() => undefined);
}

/**
 * Counts the unread chats in the tab's title and on the app's icon, until the returned function is called. Unread
 * requests are only a dot in the title, so strangers cannot raise a number.
 */
export function showUnreadCount({ conversations, requests }: Parley): () => void {
  const chats = computed(() => conversations.value.filter(wantsAttention).length);
  const hasRequest = computed(() => requests.value.some(wantsAttention));
  const stop = effect(() => show(chats.value, hasRequest.value));
  // The service worker may have set the badge meanwhile.
  const correct = (): void => void (document.hidden || show(chats.value, hasRequest.value));
  document.addEventListener('visibilitychange', correct);
  return () => {
    document.removeEventListener('visibilitychange', correct);
    stop();
    show(0, false);
  };
}
