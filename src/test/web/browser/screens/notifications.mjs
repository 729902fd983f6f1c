import { chat, dialog, steps } from './steps.mjs';

/** Lets the browser answer `answer` when the page asks for notifications. A headless one cannot ask its user. */
export const withPermission = answer => page =>
  page.evaluate(answer => {
    let permission = 'default';
    Object.defineProperty(Notification, 'permission', { get: () => permission, configurable: true });
    Notification.requestPermission = async () => (permission = answer);
  }, answer);

export const asIphone = page =>
  page.evaluate(() => void Object.defineProperty(navigator, 'userAgent', { value: 'Mozilla/5.0 (iPhone) Safari' }));

export async function sendFirstMessage(page) {
  await page.evaluate(() => window.parley.change({ notificationsOffered: false }));
  await chat('Ada')(page);
  await page.locator('#composer').fill('Hello');
  await page.getByRole('button', { name: 'Send', exact: true }).click();
}

export default [
  ['offer', '', steps(withPermission('granted'), sendFirstMessage, dialog)],
  ['Home Screen', '', steps(asIphone, sendFirstMessage, dialog)],
];
