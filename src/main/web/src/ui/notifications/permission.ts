import { tolerate } from '../../engine/base/errors';
import { type Parley, Refusal } from '../../model';
import { pageEnvironment } from '../shared/errors';

/** Whether notifications are available, which requires HTTPS or localhost. */
export const canNotify = (): boolean => 'Notification' in window && isSecureContext;

/** Whether Web Push is available, for notifications while no tab is open. */
export const canPush = (): boolean => canNotify() && 'PushManager' in window && 'serviceWorker' in navigator;

/**
 * Requests the permission, and turns notifications on. Returns whether they also work while the client is closed. Must
 * be called from a click.
 */
export async function turnOnNotifications(parley: Parley): Promise<boolean> {
  if ((await Notification.requestPermission()) !== 'granted') throw new Refusal({ code: 'push_forbidden' });
  parley.change({ notify: true });
  if (!canPush()) return false;
  return parley.setPush(true).then(() => true, tolerate(pageEnvironment, false));
}
