/** System notifications while the web client is open. A chat has at most one, whose tag is the chat's id. */
import { pageBase } from '../../../base-url';
import type { JoinNotification, PushNotification } from '../../../engine/views/push/push-reader';
import type { Arrival, ChatId, MessageId, Parley } from '../../../model';
import { isInFront } from '../../shared/attention';
import { reportUnexpected } from '../../shared/errors';

/** The notifications that were shown without a service worker. */
const shown = new Map<ChatId, Notification>();

/** Notifications are shown one at a time, and closing waits for them, so that a delete cannot overtake its text. */
let showing: Promise<unknown> = Promise.resolve();

/** Shows a notification while the tab is in the background. */
export function notifyIfAway(parley: Parley, about: PushNotification | JoinNotification): void {
  if (!parley.settings.peek().notify || isInFront()) return;
  if (!('Notification' in window) || Notification.permission !== 'granted') return;
  showing = showing
    .then(() => import('./show'))
    .then(({ show }) => show(parley, about, shown))
    .catch(reportUnexpected);
}

/** Notifies of a message, in a muted chat only if it mentions or answers the user. */
export function notify(parley: Parley, { chat, message, addressesUser }: Arrival): void {
  if (!chat.muted || addressesUser) notifyIfAway(parley, { chat, message });
}

/** Closes all notifications. The chat list has the same information, and is up to date. */
export async function closeAllNotifications(): Promise<void> {
  await showing;
  const worker = await navigator.serviceWorker?.getRegistration();
  const byWorker = (worker?.scope === pageBase().href && (await worker.getNotifications?.())) || [];
  for (const one of [...byWorker, ...shown.values()]) one.close();
  shown.clear();
}

/** Closes a chat's notification if it is about one of these messages; without them, in any case. */
export async function closeNotification(chat: ChatId, messages?: readonly MessageId[]): Promise<void> {
  const isOutdated = (one: Notification | undefined): boolean => messages?.includes(one?.data) ?? true;
  await showing;
  const worker = await navigator.serviceWorker?.getRegistration();
  // Safari has no notifications outside the home screen.
  const byWorker = (await worker?.getNotifications?.({ tag: chat })) ?? [];
  for (const one of [...byWorker, shown.get(chat)]) if (isOutdated(one)) one?.close();
  if (isOutdated(shown.get(chat))) shown.delete(chat);
}
