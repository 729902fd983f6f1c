import { tolerate } from '../../engine/base/errors';
import { type Parley, Refusal } from '../../model';
import { pageEnvironment } from '../shared/errors';

/** Browsers offer notifications only over HTTPS and on this machine. */
export const canNotify = (): boolean => 'Notification' in window && isSecureContext;

/** Notifications while no page is open need a service worker and a push service. */
export const canPush = (): boolean => canNotify() && 'PushManager' in window && 'serviceWorker' in navigator;

/**
 * Asks the browser for its permission, and turns notifications on. Returns whether they also come while the page is
 * closed. Browsers ask only in answer to a click.
 */
export async function turnOnNotifications(parley: Parley): Promise<boolean> {
  if ((await Notification.requestPermission()) !== 'granted') throw new Refusal({ code: 'push_forbidden' });
  parley.change({ notify: true });
  if (!canPush()) return false;
  return parley.setPush(true).then(() => true, tolerate(pageEnvironment, false));
}
