import { type Parley, Refusal } from '../../../model';

/** Whether notifications are available, which requires HTTPS or localhost. */
export const canNotify = (): boolean => 'Notification' in window && isSecureContext;

/** Whether Web Push is available, for notifications while no tab is open. */
export const canPush = (): boolean => canNotify() && 'PushManager' in window && 'serviceWorker' in navigator;

/** Requests the permission, and turns notifications on. Must be called from a click. Web Push needs `setPush` too. */
export async function allowNotifications(parley: Parley): Promise<void> {
  if ((await Notification.requestPermission()) !== 'granted') throw new Refusal({ code: 'push_forbidden' });
  parley.change({ notify: true });
}
