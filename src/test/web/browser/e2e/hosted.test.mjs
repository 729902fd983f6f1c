// The page with the accounts of an application, whose login and logout are the chat's.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { until } from '../../support/wait.mjs';
import { CALL_FLAGS, hangUp, observed, receives } from '../support/calls.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { logIn, Portal } from '../support/portal.mjs';
import { pusher } from '../support/pusher.mjs';
import { photo } from '../support/test-media.mjs';
import { chatRow, openPage, press, row, sees, write } from '../support/user.mjs';

story({ full: true, flags: CALL_FLAGS });

const addresses = {};

let portal, group, anna, annasPhone, ben, bensPhone;

test.beforeAll(async ({ nodes }) => {
  portal = await Portal.start(nodes, 'school');
  for (const [id, name] of Object.entries({ anna: 'Anna Smith', ben: 'Ben Jones', cleo: 'Cleo Park' }))
    addresses[id] = await portal.put(id, name);
  group = await portal.group('Class 5b', { anna: 'member', ben: 'admin' });
  await portal.post(group, 'Homework is page 12');
});

const atLogin = page => page.waitForURL(url => url.pathname === '/login');

/** Runs in a page, and returns all that its origin has stored, as text. */
async function readStorage() {
  const result = request => new Promise(resolve => (request.onsuccess = () => resolve(request.result)));
  const asText = (_, value) => (value instanceof Uint8Array ? new TextDecoder().decode(value) : value);
  const all = [{ ...localStorage }, { ...sessionStorage }];
  for (const { name } of await indexedDB.databases()) {
    const db = await result(indexedDB.open(name));
    for (const store of db.objectStoreNames) all.push(await result(db.transaction(store).objectStore(store).getAll()));
    db.close();
  }
  return JSON.stringify(all, asText);
}

test('two users with two browsers each read what was posted before their first visit, and talk', async ({
  browser,
}) => {
  await expect.poll(() => portal.unread('anna')).toBe(1);
  [anna, annasPhone, ben, bensPhone] = await Promise.all([
    portal.open(browser, 'anna', { permissions: ['notifications'], expectedErrors: /^Failed to load|Push API/ }),
    portal.open(browser, 'anna', { phone: true }),
    portal.open(browser, 'ben'),
    portal.open(browser, 'ben', { phone: true }),
  ]);
  const all = [anna, annasPhone, ben, bensPhone];
  for (const page of all) await chatRow(page, 'Homework is page 12').click();

  await write(annasPhone, 'Which exercise?');
  await write(ben, 'All of them');

  for (const page of all) for (const text of ['Which exercise?', 'All of them']) await sees(page, text);
  await expect.poll(() => portal.unread('anna')).toBe(0);
  await Promise.all([annasPhone, bensPhone].map(page => page.context().close()));
});

test('a link opens the dialog with a user, in which they share a photo and call', async () => {
  await anna.goto(await portal.link(addresses.ben));
  await anna.getByRole('heading', { name: 'Ben Jones' }).waitFor();
  await anna.locator('input[type=file]').setInputFiles(await photo(anna, 400, 300));
  await write(anna, 'My solution');
  await chatRow(ben, 'My solution').click();
  const images = row(ben, /^My solution/).locator('img');
  await until(() => images.evaluateAll(all => all.some(({ naturalWidth }) => naturalWidth === 400)), 'the photo');

  await Promise.all([anna, ben].map(observed));
  await press(anna, 'Video call');
  await press(ben, 'Answer');
  for (const page of [anna, ben]) await receives(page, { video: 1 });
  await hangUp(anna, ben);
});

test('a user who was added and written to reads all of it at her first visit, while nobody is online', async ({
  browser,
}) => {
  await anna.goto(await portal.link(addresses.cleo));
  await anna.getByRole('heading', { name: 'Cleo Park' }).waitFor();
  await write(anna, 'Welcome, Cleo');
  await expect.poll(() => portal.unread('cleo')).toBe(1);
  await Promise.all([anna, ben].map(page => page.goto('about:blank')));
  // Concurrent calls must not show as a change of role.
  const members = { anna: 'member', ben: 'admin', cleo: 'member' };
  await Promise.all([portal.group('Class 5b', members), portal.group('Class 5b', members)]);

  const cleo = await portal.open(browser, 'cleo');

  await chatRow(cleo, 'Welcome, Cleo').waitFor();
  await chatRow(cleo, 'Class 5b').click();
  for (const text of ['Homework is page 12', 'Which exercise?', 'All of them']) await sees(cleo, text);
  await expect(cleo.locator('.log')).not.toContainText('as an admin');
  await cleo.context().close();
});

test('a link to a group outlasts the login, and opens in a frame of 320 pixels', async ({ browser }) => {
  const page = await openPage(browser, await portal.link(group), {
    phone: true,
    viewport: { width: 320, height: 600 },
  });
  await atLogin(page);

  const frame = await logIn(page, 'ben');

  await sees(frame, 'Homework is page 12');
  await write(frame, 'From a frame');
  await expect.poll(() => portal.unread('anna')).toBe(1);
  const overflow = frame.locator('html').evaluate(html => html.scrollWidth - html.clientWidth);
  await expect(overflow).resolves.toBe(0);
  await page.context().close();
});

test('the link to a message opens it for another member', async () => {
  await anna.goto(await portal.link(group));
  await anna.evaluate(() => (navigator.clipboard.writeText = async text => void (window.copied = text)));
  await row(anna, /Homework is page 12/)
    .locator('.bubble')
    .click({ button: 'right' });
  await anna.getByRole('menuitem', { name: 'Copy link' }).click();

  await ben.goto(await (await anna.waitForFunction(() => window.copied)).jsonValue());

  await expect(ben.locator('.message[data-marked=found]')).toContainText('Homework is page 12');
});

test('a link to a group of others says so', async () => {
  await ben.goto(await portal.link(await portal.group('Staff', { anna: 'member' })));

  await ben.getByText('You’re not a member of this chat.').first().waitFor();
});

test('another origin can neither frame the page nor fetch the keys', async ({ browser }) => {
  const other = createServer((_, response) =>
    response.setHeader('content-type', 'text/html').end(`<iframe src="${portal.chat}"></iframe>`),
  ).unref();
  await once(other.listen(0, '127.0.0.1'), 'listening');
  const page = await portal.open(browser, 'ben', { expectedErrors: /^Failed to load|frame-ancestors|CORS policy/ });
  const refusal = page.waitForEvent('console', message => message.text().includes('frame-ancestors'));

  await page.goto(`http://127.0.0.1:${other.address().port}/`);
  await refusal;

  const account = `${portal.chat}account`;
  const response = page.waitForResponse(account);
  await page.evaluate(url => fetch(url, { credentials: 'include', mode: 'no-cors' }).then(() => undefined), account);
  const [fetched, opened] = [await response, await page.goto(account)];
  assert.deepEqual([fetched.status(), opened.status()], [403, 403]);
  await page.context().close();
});

test('a push names neither the sender nor the text, and the worker does not cache the page', async () => {
  await anna.goto(portal.chat);
  await until(() => anna.evaluate(() => Boolean(navigator.serviceWorker.controller)), 'the worker');
  const cachedPages = anna.evaluate(async () => (await caches.match(location.href, { ignoreSearch: true }))?.url);
  await expect(cachedPages).resolves.toBeUndefined();
  // A different script replaces the worker of a plain page, which a browser may have cached at the same URL.
  const [plain, hosted] = await Promise.all(
    [`${portal.node.plainUrl}/`, portal.chat].map(async base => (await fetch(`${base}worker.js`)).text()),
  );
  assert.notEqual(hosted, plain);
  await anna.goto(`${portal.origin}/login`);
  const push = await pusher(anna, portal.chat);

  const shown = await push();

  assert.deepEqual(
    shown.map(({ title, body }) => title + body),
    ['New messages'],
  );
});

test('neither does the notification of a tab in the background, which would outlast a logout', async () => {
  await anna.goto(portal.chat);
  await press(anna, /^Notifications are off/);
  await anna.getByText('Notifications are off').waitFor({ state: 'detached' });
  await anna.evaluate(() => {
    document.hasFocus = () => false;
    dispatchEvent(new Event('blur'));
  });

  await portal.post(group, 'Your grade is an F');

  const shownForGroup = async tag => {
    const all = await (await navigator.serviceWorker.ready).getNotifications({ tag });
    return all.map(({ title, body }) => title + body);
  };
  await expect.poll(() => anna.evaluate(shownForGroup, group)).toEqual(['New messages']);
  await anna.goto('about:blank');
});

test('an outage of the application is no logout, and the page recovers by itself', async () => {
  await anna.goto(await portal.link(group));
  await sees(anna, 'From a frame');
  await portal.setOutage(true);
  await write(anna, 'Sent in an outage');
  const second = await anna.context().newPage();
  await second.goto(portal.chat);
  await second.getByText('Can’t reach the server').waitFor();

  await portal.setOutage(false);

  await chatRow(second, 'Sent in an outage').waitFor();
  await chatRow(ben, 'Sent in an outage').waitFor();
  await second.close();
});

test('a session that ends takes the top window to the login, and the outbox waits for the same user', async () => {
  await anna.goto(portal.origin);
  const frame = anna.frameLocator('iframe');
  await chatRow(frame, 'Class 5b').click();
  await sees(frame, 'Sent in an outage');
  await ben.goto('about:blank');
  // The text must be in the outbox before any other request finds that the session has ended.
  await anna.context().setOffline(true);
  await portal.endSessions();
  await write(frame, 'Sent after the session');
  await sees(frame, 'Sent after the session');
  await anna.context().setOffline(false);
  await atLogin(anna);

  await logIn(anna, 'anna');

  await ben.goto(portal.chat);
  await chatRow(await logIn(ben, 'ben'), 'Sent after the session').waitFor();
});

test('after a logout the browser shows and stores nothing readable', async () => {
  await chatRow(anna.frameLocator('iframe'), 'Class 5b').waitFor();
  const { key, secret } = await anna.evaluate(async () => (await fetch('/chat/account')).json());

  await press(anna, 'Log out');
  await atLogin(anna);

  const stored = await anna.evaluate(readStorage);
  assert.ok(stored.length > 10_000, `${stored.length} characters`);
  for (const text of [key, secret, addresses.ben, 'Homework', 'Class 5b', 'Ben Jones'])
    assert.ok(!stored.includes(text), text);
  await anna.goto(portal.chat);
  await atLogin(anna);
});

test('the next user of a browser sees only her own chats, also in a tab that was left open', async () => {
  await chatRow(await logIn(anna, 'anna'), 'Staff').waitFor();
  const old = await anna.context().newPage();
  await old.goto(portal.chat);
  await chatRow(old, 'Staff').waitFor();
  await anna.context().request.post(`${portal.origin}/login`, { form: { user: 'cleo' }, maxRedirects: 0 });

  await anna.reload();

  for (const page of [anna.frameLocator('iframe'), old]) {
    await expect(chatRow(page, 'Welcome, Cleo')).toContainText('Anna Smith');
    await expect(chatRow(page, /Staff|Video call/)).toHaveCount(0);
  }
  await expect.poll(() => old.evaluate(async () => (await indexedDB.databases()).length)).toBe(1);
});
