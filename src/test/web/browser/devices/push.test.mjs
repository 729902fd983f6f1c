// A closed page rings.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { text as bodyOf } from 'node:stream/consumers';
import { privateNetwork } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { DAY, device, firstAdmin, hostName, inviteFriend, join, moveClocks, test, tls } from '../support/devices.mjs';
import { story } from '../support/fixtures.ts';
import { pusher, usePushService } from '../support/pusher.mjs';
import { chatRow, confirm, openAdvanced, press, remove, sees, write } from '../support/user.mjs';

story();

let host, service, a, b, ada, laptop, ben, cem, deliver;

/** All that the push service has seen. */
const pushes = [];
let taken = 0;

test.beforeAll(async () => {
  host = hostName('push');
  service = createServer(
    { cert: readFileSync(tls.certificate), key: readFileSync(tls.key) },
    async (request, response) => {
      pushes.push({ url: request.url, headers: request.headers, body: await bodyOf(request) });
      response.writeHead(201).end();
    },
  );
});
test.afterAll(() => service.close().closeAllConnections());

/** Waits for the next push, and hands it to the worker. Returns the notifications that are there afterwards. */
async function rings() {
  await until(() => pushes.length > taken, 'a push');
  const { url, headers } = pushes[taken++];
  assert.ok(headers.authorization.endsWith(Buffer.from(url.split('/')[1].split('.')).toString('base64url')));
  const shown = await deliver();
  assert.equal(pushes.length, taken, 'one push');
  return shown.map(({ title, body, silent }) => `${title} | ${body}${silent ? ' (silent)' : ''}`).sort();
}

const answered = ({ page }, method, node) =>
  page.waitForResponse(one => one.request().method() === method && one.url() === `${node.url}push` && one.ok());

const closePage = () => ada.page.goto('about:blank');

async function say({ page }, text) {
  const isSent = one => one.request().method() === 'POST' && one.url().endsWith('/messages');
  await Promise.all([page.waitForResponse(isSent), write(page, text)]);
}

async function choose({ page }, chat, ...items) {
  await chatRow(page, chat).click({ button: 'right' });
  for (const item of items) await page.locator('dialog[open] button', { hasText: item }).first().click();
}

test('a founder turns notifications on before anybody has written', async ({ httpsNodes }) => {
  await once(service.listen(0, '127.0.0.1'), 'listening');
  const settings = { PARLEY_HTTP_PUSH_HOSTS: host, PUSH_SERVICE_PORT: service.address().port };
  [a, b] = await privateNetwork(await httpsNodes.create('a', settings), await httpsNodes.create('b', settings));
  ada = await firstAdmin(a, 'Ada', { permissions: ['notifications'] });
  await ada.context.addInitScript(usePushService, host);
  await ada.page.evaluate(usePushService, host);
  await press(ada.page, /^Notifications are off/);
  await ada.page.getByText('Notifications are on', { exact: true }).waitFor();
  ben = await join(await inviteFriend(ada.page), 'Ben', { at: b });
  await write(ben.page, 'Hello');
  await chatRow(ada.page, 'Hello').click();
  await write(ada.page, 'Welcome');
  deliver = await pusher(ada.page);
});

test('a test notification blames the connection or the server, not the browser, if they are down', async () => {
  const test = () => press(ada.page, /^Send a test notification/);
  await press(ada.page, 'Settings');
  await ada.page.route('**/push', route => route.fulfill({ status: 503, json: { code: 'unavailable' } }));
  await test();
  await ada.page.getByText('The server has a problem right now').waitFor();
  await ada.page.unroute('**/push');

  await ada.context.setOffline(true);
  await test();
  await ada.page.getByText('Check your connection and try again').waitFor();

  await ada.context.setOffline(false);
  await chatRow(ada.page, 'Welcome').click();
});

test('a test notification goes all the way, and says how far it is', async () => {
  await press(ada.page, 'Settings');
  await press(ada.page, /^Send a test notification/);
  await ada.page.getByText('has accepted it').waitFor();

  const shown = await rings();

  assert.deepEqual(shown, ['Notifications work | ']);
  await ada.page.getByText('It has arrived').waitFor();
  await ada.context.serviceWorkers()[0].evaluate(async () => (await self.registration.getNotifications())[0].close());
  await chatRow(ada.page, 'Welcome').click();
});

test('beside an open page, only a message that stays unread rings', async () => {
  const read = ada.page.waitForResponse(one => one.url().endsWith('/messages/read'));
  await say(ben, 'Read at once');
  await read;
  await press(ada.page, 'Settings');
  await say(ben, 'Left unread');

  const shown = await rings();
  assert.deepEqual(shown, ['Ben | Left unread']);
});

test('the closed page shows sender and text, also of somebody new, and the service saw neither', async () => {
  const link = await inviteFriend(ada.page);
  await closePage();
  cem = await join(link, 'Cem', { at: b });

  const began = performance.now();
  await say(ben, 'Is the **crane** free?');
  const shown = await rings();
  assert.deepEqual(shown, ['Ben | Is the crane free?']);
  console.log(`from typing to the notification: ${Math.round(performance.now() - began)} ms`);
  await say(cem, 'I am new');
  const shownNext = await rings();
  assert.deepEqual(shownNext, ['Ben | Is the crane free?', 'Cem | I am new']);

  for (const { body, headers } of pushes) {
    const { authorization, ...others } = headers;
    assert.equal(body, '');
    assert.deepEqual(others, { host, ttl: '86400', urgency: 'high', topic: 'parley', 'content-length': '0' });
    const claims = JSON.parse(Buffer.from(authorization.split('.')[1], 'base64url'));
    assert.deepEqual(Object.keys(claims).sort(), ['aud', 'exp', 'sub']);
  }
});

test('a delete takes the text out of the notification', async () => {
  await remove(ben.page, 'crane');

  const shown = await rings();
  assert.deepEqual(shown, ['Ben | Message deleted (silent)', 'Cem | I am new']);
});

test('a tap opens a chat that the page did not have yet', async () => {
  // Only a real tap may open a window, so the test opens it.
  const url = await ada.context.serviceWorkers()[0].evaluate(async () => {
    const notification = (await self.registration.getNotifications()).find(({ title }) => title === 'Cem');
    const opened = new Promise(resolve => (self.clients.openWindow = async url => resolve(url)));
    // The browser refuses `waitUntil` for an event that a script has made.
    self.dispatchEvent(Object.assign(new NotificationEvent('notificationclick', { notification }), { waitUntil() {} }));
    return opened;
  });
  await ada.page.goto(url);

  await sees(ada.page, 'I am new');
});

test('a chat that another device mutes at another node sends no push, until the time is over', async () => {
  await press(ada.page, 'Settings');
  for (const name of [/^Account/, /^Recovery words/]) await press(ada.page, name);
  await press(ada.page, 'Show words');
  await ada.page.locator('.word-list .name').first().waitFor();
  const words = (await ada.page.locator('.word-list .name').allTextContents()).join(' ');
  await closePage();
  laptop = await device(b.url);
  await press(laptop.page, 'I’m already a member');
  await press(laptop.page, 'Other ways to log in');
  await press(laptop.page, /recovery words/i);
  await laptop.page.getByLabel('Recovery words').fill(words);
  await press(laptop.page, 'Restore account');
  await Promise.all([answered(laptop, 'PUT', a), choose(laptop, 'Ben', 'Mute', 'hour')]);

  await say(ben, 'Muted');
  await say(cem, 'Not muted');
  const shown = await rings();
  assert.deepEqual(shown, ['Cem | Not muted']);

  await moveClocks(3_600_000);
  await say(ben, 'An hour later');
  const shownNext = await rings();
  assert.deepEqual(shownNext, ['Ben | An hour later', 'Cem | Not muted']);
});

test('the worker opens a message whose key was granted while the page was closed', async () => {
  await moveClocks(8 * DAY);
  await Promise.all([answered(laptop, 'PUT', a), laptop.page.reload()]);

  await say(ben, 'A week later');
  const shown = await rings();
  assert.deepEqual(shown, ['Ben | A week later']);
});

test('a blocked person sends no push', async () => {
  await chatRow(laptop.page, 'Cem').click();
  await laptop.page.locator('.chat-header h1 button').click();
  await press(laptop.page, /^Block/);
  await Promise.all([answered(laptop, 'PUT', a), laptop.page.locator('dialog[open] .button.danger').click()]);

  await say(cem, 'Blocked');
  await say(ben, 'Not blocked');
  const shown = await rings();
  assert.deepEqual(shown, ['Ben | Not blocked']);
});

test('the subscription moves to another node, with the blocks', async () => {
  await laptop.close();
  await Promise.all([answered(ada, 'PUT', a), ada.page.goto(a.url)]);
  await chatRow(ada.page, 'Not blocked').waitFor();
  await Promise.all([answered(ada, 'POST', b), answered(ada, 'PUT', b), a.kill()]);
  await closePage();

  await say(cem, 'Still blocked');
  await say(ben, 'Through the other node');
  const shown = await rings();
  assert.deepEqual(shown, ['Ben | Through the other node']);
  assert.notEqual(pushes.at(-1).url, pushes[0].url);
});

test('with a passphrase a push shows only that there is something new', async () => {
  await ada.page.goto(a.url);
  await openAdvanced(ada.page);
  await ada.page.getByRole('switch', { name: /Lock with a passphrase/ }).click();
  for (const index of [0, 1]) await ada.page.locator('[type=password]').nth(index).fill('high water');
  await confirm(ada.page, 'Set passphrase');
  await closePage();

  await say(ben, 'Locked away');
  const shown = await rings();
  assert.deepEqual(shown, ['New messages | ']);
});

test('the subscription returns with its node, which loses the dead one', async () => {
  const unlock = async () => {
    await ada.page.goto(a.url);
    await ada.page.locator('[type=password]').fill('high water');
    await ada.page.keyboard.press('Enter');
  };
  await a.start();
  const removed = ada.page.waitForResponse(one => one.request().method() === 'DELETE' && one.url().startsWith(a.url));
  await Promise.all([removed, answered(ada, 'POST', a), unlock()]);
  await closePage();
  const [listed] = await Promise.all([answered(ada, 'GET', a), unlock()]);

  const body = await listed.json();
  assert.equal(body.subscriptions.length, 1);
});
