/** System notifications while the web client is open. A chat has at most one, whose tag is the chat's id. */
import { notificationIcons, pageBase } from '../../base-url';
import type { Arrival, ChatId, MessageId, Parley } from '../../model';
import { go } from '../shared/route';
import { notificationText } from './notification-text';

/** The notifications that were shown without a service worker. */
const shown = new Map<ChatId, Notification>();

/** Shows a notification. On phones the service worker must do that, and open the chat when it is pressed. */
async function show(title: string, body: string, chat: ChatId, message: MessageId): Promise<void> {
  const worker = await navigator.serviceWorker?.getRegistration();
  // `renotify` alerts again when it replaces the chat's previous notification.
  const options = { body, tag: chat, data: message, renotify: true, ...notificationIcons(pageBase()) };
  if (worker?.scope === pageBase().href) return worker.showNotification(title, options);
  const notification = new Notification(title, options);
  shown.set(chat, notification);
  notification.onclick = () => {
    window.focus();
    go({ at: 'chat', chat });
    notification.close();
  };
}

/** Shows a notification while the tab is in the background. */
export function notify(parley: Parley, { chat, message }: Arrival): void {
  const { notify: wanted, notifyWithText } = parley.settings.value;
  const { id, content } = message;
  const isMentioned = !chat.peer && content.type === 'text' && content.mentions?.some(({ me }) => me);
  if (!wanted || (chat.muted && !isMentioned) || document.visibilityState === 'visible') return;
  if (!('Notification' in window) || Notification.permission !== 'granted') return;
  const { title, body } = notificationText({ chat, message }, notifyWithText);
  void show(title, body, chat.id, id);
}

/** Closes all notifications. The chat list has the same information, and is up to date. */
export async function closeAllNotifications(): Promise<void> {
  const worker = await navigator.serviceWorker?.getRegistration();
  const byWorker = (worker?.scope === pageBase().href && (await worker.getNotifications?.())) || [];
  for (const one of [...byWorker, ...shown.values()]) one.close();
  shown.clear();
}

/** Closes a chat's notification if it is about one of these messages; without them, in any case. */
export async function closeNotification(chat: ChatId, messages?: readonly MessageId[]): Promise<void> {
  const isOutdated = (one: Notification | undefined): boolean => messages?.includes(one?.data) ?? true;
  const worker = await navigator.serviceWorker?.getRegistration();
  // Safari has no notifications outside the home screen.
  const byWorker = (await worker?.getNotifications?.({ tag: chat })) ?? [];
  for (const one of [...byWorker, shown.get(chat)]) if (isOutdated(one)) one?.close();
  if (isOutdated(shown.get(chat))) shown.delete(chat);
}
