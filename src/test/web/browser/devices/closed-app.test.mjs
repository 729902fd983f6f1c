// What reaches people whose page is closed, across two nodes.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { privateNetwork } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { device, hostName, test, tls } from '../support/devices.mjs';
import { story } from '../support/fixtures.ts';
import { pusher, usePushService } from '../support/pusher.mjs';
import { chatRow, press, sees, write } from '../support/user.mjs';

story();

let host, service, a, b, ada, mara, poster;

/** The paths of the pushes that the nodes have sent. */
const pushes = [];
test.afterAll(() => service.close().closeAllConnections());

const describe = ({ title, body, silent }) =>
  `${title} | ${body}${silent ? ' (silent)' : ''}`.replace(/[\u2068\u2069]/g, '');

const answered = ({ page }, method) =>
  page.waitForResponse(one => one.request().method() === method && one.url().endsWith('/push') && one.ok());

/** Runs in a page, and returns the texts of all notifications. */
const bodies = async () =>
  (await (await navigator.serviceWorker.ready).getNotifications()).map(({ body }) => body).join();

/**
 * Runs in the page, and records each notification that it has shown. Polling `bodies` instead would be a race:
 * getNotifications() makes Chromium forget a notification that it is just about to show.
 */
function recordNotifications() {
  const { showNotification } = ServiceWorkerRegistration.prototype;
  window.shownBodies = [];
  ServiceWorkerRegistration.prototype.showNotification = async function (title, options) {
    await showNotification.call(this, title, options);
    window.shownBodies.push(options.body);
  };
}

const showsNotification = ({ page }, text) =>
  page.waitForFunction(text => window.shownBodies.some(body => body.includes(text)), text);

const closePage = ({ page }) => page.goto('about:blank');

/** Turns notifications on with a button. Then `user.rings()` delivers the one push that is due, and lists the tray. */
async function subscribe(user, button) {
  await user.context.addInitScript(usePushService, host);
  await user.page.evaluate(usePushService, host);
  await Promise.all([answered(user, 'POST'), press(user.page, button)]);
  const { id } = await user.page.evaluate(() => JSON.parse(localStorage.subscription));
  const deliver = await pusher(user.page);
  const count = () => pushes.filter(path => path.endsWith(id)).length;
  let delivered = 0;
  user.rings = async () => {
    await until(() => count() > delivered, 'a push');
    const shown = await deliver();
    assert.equal(count(), ++delivered, 'one push');
    return shown.map(describe).sort();
  };
}

async function ask(name) {
  const applicant = await device(b.url + new URL(poster).hash, { permissions: ['notifications'] });
  await applicant.page.getByLabel('Your name').fill(name);
  await press(applicant.page, 'Ask to join');
  await applicant.page.getByRole('heading', { name: 'Waiting for approval' }).waitFor();
  return applicant;
}

test.beforeAll(async ({ httpsNodes }) => {
  host = hostName('push');
  service = createServer({ cert: readFileSync(tls.certificate), key: readFileSync(tls.key) }, ({ url }, response) => {
    pushes.push(url);
    response.writeHead(201).end();
  });
  await once(service.listen(0, '127.0.0.1'), 'listening');
  const settings = { PARLEY_HTTP_PUSH_HOSTS: host, PUSH_SERVICE_PORT: service.address().port };
  [a, b] = await privateNetwork(
    await httpsNodes.create('a', { ...settings, PARLEY_FIRST_GROUP: 'General' }),
    await httpsNodes.create('b', settings),
  );
  ada = await device(a.firstLink, { permissions: ['notifications'] });
  await ada.page.getByLabel('Your name').fill('Ada');
  await ada.page.getByLabel('Name of your club, family or company').fill('Riverside');
  await press(ada.page, 'Continue');
  await subscribe(ada, /Turn on/);
  await press(ada.page, 'Invite people');
  await ada.page.getByRole('switch', { name: 'Approve new members' }).click();
  await ada.page.getByText('Never expires').waitFor();
  await press(ada.page, 'Copy link');
  await ada.page.getByText('Link copied').last().waitFor();
  poster = await ada.page.evaluate(() => navigator.clipboard.readText());
  await ada.page.keyboard.press('Escape');
  await chatRow(ada.page, 'General').click();
  await press(ada.page, 'Attach');
  await ada.page.locator('dialog[open] button', { hasText: 'Event' }).click();
  await ada.page.getByLabel('Title').fill('Training');
  await ada.page.getByLabel('Starts').fill('2031-03-22T10:00');
  await press(ada.page, 'Send event');
  await ada.page.getByRole('img', { name: 'Sent' }).first().waitFor();
  await closePage(ada);
});

test('a join request reaches the admin', async () => {
  mara = await ask('Mara');
  await subscribe(mara, 'Notify me');
  await mara.page.getByText('You’ll get a notification when you’re in.').waitFor();
  await closePage(mara);

  const shown = await ada.rings();
  assert.deepEqual(shown, ['Riverside | Mara asks to join']);
});

test('a tap opens the requests, and the approval reaches the newcomer', async () => {
  // Only a real tap may open a window, so the test opens it.
  const url = await ada.context.serviceWorkers()[0].evaluate(async () => {
    const [notification] = await self.registration.getNotifications();
    const opened = new Promise(resolve => (self.clients.openWindow = async url => resolve(url)));
    self.dispatchEvent(Object.assign(new NotificationEvent('notificationclick', { notification }), { waitUntil() {} }));
    return opened;
  });
  await ada.page.goto(url);
  await press(ada.page, 'Approve: Mara');

  const shown = await mara.rings();
  assert.deepEqual(shown, ['Riverside | You’re in! Your request was approved.']);
});

test('a cancellation reaches the newcomer, who has not opened the page since', async () => {
  await ada.page.getByRole('dialog').waitFor({ state: 'detached' });
  await chatRow(ada.page, 'General').click();
  await ada.page.locator('.chat-header').getByText('2 members').waitFor();
  await press(ada.page, 'View event');
  await press(ada.page, 'Cancel this date');
  await press(ada.page, 'Cancel it and tell everybody');

  const [shown] = await mara.rings();
  assert.match(shown, /^General \| Ada: ❌ Cancelled: Training Sat[^@]*\d$/);
});

test('the newcomer finds the event while nobody else is online', async () => {
  await closePage(ada);

  await mara.page.goto(b.url);

  await mara.page.getByRole('group', { name: 'Training' }).getByText('Cancelled').waitFor();
});

test('a text shows its sender and its words', async () => {
  await write(mara.page, 'Hello everybody');

  const shown = await ada.rings();
  assert.deepEqual(shown, ['General | Mara: Hello everybody']);
});

test('in a muted group, only a mention rings', async () => {
  await ada.page.goto(a.url);
  await chatRow(ada.page, 'Hello everybody').click({ button: 'right' });
  const muted = answered(ada, 'PUT');
  for (const hasText of ['Mute', 'hour']) await ada.page.locator('dialog[open] button', { hasText }).first().click();
  await muted;
  await closePage(ada);

  await write(mara.page, 'Small talk');
  await mara.page.locator('#composer').pressSequentially('@Ad');
  await mara.page.getByRole('option', { name: /Ada/ }).click();
  await mara.page.keyboard.type('the boat leaks\n');
  await sees(mara.page, 'the boat leaks');
  await write(mara.page, 'More small talk');

  const shown = await ada.rings();
  assert.deepEqual(shown, ['General | Mara: @Ada the boat leaks']);
});

test('a call is shown while it rings, and then as missed', async () => {
  await press(mara.page, 'New chat');
  await mara.page.getByRole('region', { name: 'New chat' }).getByRole('button', { name: 'Ada' }).click();
  await mara.page.locator('.chat-header h1', { hasText: 'Ada' }).waitFor();

  await press(mara.page, 'Voice call');
  const ringing = await ada.rings();
  await press(mara.page, 'End');
  const missed = await ada.rings();

  assert.deepEqual([ringing.slice(1), missed.slice(1)], [['Mara | Mara is calling'], ['Mara | Missed call (silent)']]);
});

test('a hidden page notifies of a request itself, and the push then makes no second sound', async () => {
  await ada.page.goto(a.url);
  // What arrives after the page is hidden would be notified too.
  await chatRow(ada.page, 'Missed call').click();
  await chatRow(ada.page, 'More small talk').click();
  await sees(ada.page, 'the boat leaks');
  await until(async () => !(await ada.page.evaluate(bodies)), 'the visible page to close all notifications');
  await ada.page.evaluate(() => void Object.defineProperty(document, 'visibilityState', { value: 'hidden' }));
  await ada.page.evaluate(recordNotifications);

  await ask('Noah');

  await showsNotification(ada, 'Noah');
  const shown = await ada.rings();
  assert.deepEqual(shown, ['Riverside | Noah asks to join (silent)']);
});

test('a hidden page shows a call and then a missed call, without a push', async () => {
  await press(mara.page, 'Voice call');
  await showsNotification(ada, 'is calling');
  await ada.page.getByRole('dialog', { name: /is calling/ }).waitFor();
  await press(mara.page, 'End');

  await showsNotification(ada, 'Missed call');
});
