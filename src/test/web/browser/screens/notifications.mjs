import { dialog, goTo, press, steps } from './steps.mjs';

/** Lets the browser answer `answer` when the page asks for notifications. A headless one cannot ask its user. */
export const withPermission = answer => page =>
  page.evaluate(answer => {
    let permission = 'default';
    Object.defineProperty(Notification, 'permission', { get: () => permission, configurable: true });
    Notification.requestPermission = async () => (permission = answer);
  }, answer);

export const asIphone = page =>
  page.evaluate(() => void Object.defineProperty(navigator, 'userAgent', { value: 'Mozilla/5.0 (iPhone) Safari' }));

export const notOfferedYet = page => page.evaluate(() => window.parley.change({ notificationsOffered: false }));

export default [
  ['offer', '', steps(withPermission('granted'), notOfferedYet, dialog)],
  ['Home Screen', '', steps(asIphone, goTo({ at: 'settings' }), press('Install Parley'), dialog)],
];
