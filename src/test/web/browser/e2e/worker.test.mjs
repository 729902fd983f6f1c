// What the service worker does for people: notifications, and new versions of the page.
import assert from 'node:assert/strict';
import { createServer, request } from 'node:http';
import { until } from '../../support/wait.mjs';
import { expect } from '../support/expect.mjs';
import { independentTests, OPEN, test } from '../support/fixtures.ts';
import { pusher } from '../support/pusher.mjs';
import {
  connected,
  copyInviteLink,
  openPage,
  openRequest,
  press,
  remove,
  sees,
  start,
  write,
} from '../support/user.mjs';

independentTests({ full: true });

let node;
test.beforeAll(async ({ nodes }) => {
  ({ url: node } = await nodes.start('open', OPEN));
});

const WITH_NOTIFICATIONS = {
  permissions: ['notifications'],
  // A profile that is not on disk cannot subscribe to pushes.
  expectedErrors: /^Failed to load resource|Push API in incognito mode/,
};

/**
 * The node behind a server that can go away, and come back with a newer page. What `answers` takes does not reach the
 * node.
 */
async function upgradable(answers = () => false) {
  let version = 1;
  const server = createServer((incoming, answer) => {
    if (answers(incoming, answer)) return;
    const { hostname, port } = new URL(node);
    // The node would say that nothing has changed.
    const { 'if-none-match': _, ...headers } = { ...incoming.headers, 'accept-encoding': 'identity' };
    const outgoing = request({ hostname, port, path: incoming.url, method: incoming.method, headers }, response => {
      const isWorker = incoming.headers['service-worker'] === 'script';
      const { 'content-length': length, ...others } = response.headers;
      answer.writeHead(response.statusCode, isWorker || !length ? others : response.headers);
      if (isWorker) answer.write(`self.version = ${version};\n`);
      response.pipe(answer);
    });
    outgoing.on('error', () => answer.destroy());
    answer.on('close', () => outgoing.destroy());
    incoming.pipe(outgoing);
  });
  await new Promise(resolve => server.listen(0, '127.0.0.1', resolve));
  return {
    address: `http://127.0.0.1:${server.address().port}/`,
    upgrade() {
      version++;
      server.closeAllConnections();
    },
    disconnect: () => server.closeAllConnections(),
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}

test('a click on a notification opens its conversation, and a delete closes it', async ({ browser }) => {
  const ada = await openPage(browser, node, WITH_NOTIFICATIONS);
  await start(ada, 'Ada');
  const invitation = await copyInviteLink(ada);
  const ken = await openPage(browser, invitation);
  await ken.getByRole('heading', { name: /Ada.* invites you/ }).waitFor();
  await start(ken, 'Ken');
  await write(ken, 'Is the crane free?');
  await openRequest(ada, 'Is the crane free?');
  await press(ada, 'Accept');
  await press(ada, 'Turn on notifications');
  await write(ada, 'Until noon.');
  await press(ada, 'Settings');
  await ada.getByRole('switch', { name: 'Notifications', checked: true }).waitFor();
  await ada.evaluate(async () => void (await navigator.serviceWorker.ready));
  // Tests have no other window to put in front.
  await ada.evaluate(() => Object.defineProperty(document, 'visibilityState', { get: () => 'hidden' }));

  // Polling would be a race: getNotifications() makes Chromium forget a notification that it is just about to show.
  await ada.evaluate(() => {
    const { showNotification } = ServiceWorkerRegistration.prototype;
    ServiceWorkerRegistration.prototype.showNotification = async function (...args) {
      await showNotification.apply(this, args);
      console.info('shown');
    };
  });
  await Promise.all([ada.waitForEvent('console', message => message.text() === 'shown'), write(ken, 'Thank you.')]);
  const [worker] = ada.context().serviceWorkers();
  const told = await worker.evaluate(async () => {
    const [notification] = await self.registration.getNotifications();
    WindowClient.prototype.focus = async () => undefined;
    // The browser refuses `focus` and `waitUntil` for an event that a script has made.
    self.dispatchEvent(Object.assign(new NotificationEvent('notificationclick', { notification }), { waitUntil() {} }));
    return { title: notification.title, body: notification.body };
  });
  assert.deepEqual(told, { title: 'Ken', body: 'Thank you.' });
  await sees(ada, 'Thank you.');

  await Promise.all([ada.waitForEvent('console', message => message.text() === 'shown'), write(ken, 'Wrong chat')]);
  const count = () => worker.evaluate(async () => (await self.registration.getNotifications()).length);
  const shown = await count();
  assert.equal(shown, 1);
  await remove(ken, 'Wrong chat');
  await until(async () => (await count()) === 0, 'that the notification is closed');
});

test('a push shows a notification in the user’s language, also beside a visible page', async ({ browser }) => {
  const page = await openPage(browser, node, WITH_NOTIFICATIONS);
  await start(page, 'Ada');
  await press(page, 'Settings');
  await press(page, /^Language/);
  await page.getByRole('dialog').getByText('Deutsch').click();
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  const language = () => page.evaluate(async () => (await caches.match('/language'))?.text());
  await until(async () => (await language()) === 'de', 'that the worker knows the language');
  const push = await pusher(page);
  const general = [{ title: 'Neue Nachrichten', body: '', silent: false }];
  const besidePage = await push();
  assert.deepEqual(besidePage, general);
  await page.goto('about:blank');
  const withoutPage = await push();
  assert.deepEqual(withoutPage, general);
  const repeated = await push();
  assert.deepEqual(repeated, general, 'the second replaces the first');
});

/** Posts a form as a share does. From a blank page it has no origin, like one from the system. */
async function postShare(context, from) {
  const page = await context.newPage();
  await page.goto(from);
  await page.setContent(`<form method="post" enctype="multipart/form-data" action="${node}share">
    <input name="title" value="tides.txt"><input name="text" value="High water at six">
    <input name="files" type="file"><button>Share</button></form>`);
  await page.locator('[type=file]').setInputFiles({ name: 'tides.txt', mimeType: 'text/plain', buffer: Buffer.of(1) });
  const [redirect] = await Promise.all([
    page.waitForEvent('framenavigated').then(frame => frame.url()),
    page.locator('button').click(),
  ]);
  return { page, redirect };
}

test('attack: a share reaches one page once and no cache, and a form of a foreign page reaches none', async ({
  browser,
  cleanup,
}) => {
  const foreign = createServer((_, answer) => answer.end());
  await new Promise(resolve => foreign.listen(0, '127.0.0.1', resolve));
  cleanup.defer(() => foreign.close().closeAllConnections());
  const first = await openPage(browser, node);
  await start(first, 'Ada');
  await first.evaluate(async () => void (await navigator.serviceWorker.ready));
  const cached = () =>
    first.evaluate(async () => {
      const all = await Promise.all((await caches.keys()).map(async name => (await caches.open(name)).keys()));
      // The page stores its language there at some time after the start.
      return all.flat().flatMap(({ url }) => (url.endsWith('/language') ? [] : url));
    });
  const before = await cached();

  const { page, redirect } = await postShare(first.context(), 'about:blank');
  const sheet = page.getByRole('dialog', { name: 'Share to' });
  await sheet.getByText('High water at six', { exact: true }).waitFor();
  await sheet.getByText('tides.txt', { exact: true }).waitFor();
  const after = await cached();
  assert.deepEqual(after, before);
  const again = await first.context().newPage();
  await again.goto(redirect);
  await again.getByRole('dialog', { name: 'Nothing arrived' }).waitFor();

  const refused = await postShare(first.context(), `http://127.0.0.1:${foreign.address().port}/`);
  assert.equal(refused.redirect, node);
});

test('a new version of the page is offered, and loaded when the user agrees', async ({ browser, cleanup }) => {
  const server = await upgradable();
  cleanup.defer(server.close);
  const page = await openPage(browser, server.address);
  await start(page, 'Ada');
  const isWaiting = () => page.evaluate(async () => Boolean((await navigator.serviceWorker.getRegistration()).waiting));
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.reload();
  await connected(page);
  await expect(page.getByText('A new version is ready.')).toHaveCount(0);

  // Leaves the first screen, which polls the node.
  await page.getByRole('button', { name: 'New chat' }).click();
  let requests = 0;
  page.on('request', () => requests++);
  server.upgrade();
  await page.getByText('A new version is ready.').waitFor();
  await expect.poll(isWaiting).toBeTruthy();
  // The requests that follow a reconnect would wake the old worker while the browser replaces it.
  while (requests > 0) {
    requests = 0;
    await page.waitForTimeout(2_000);
  }
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Reload' }).click()]);
  await connected(page);
  await expect(page.getByText('A new version is ready.')).toHaveCount(0);
  await expect.poll(isWaiting).toBeFalsy();
});

for (const [where, prepare] of [
  ['in the tab that has installed the worker', async () => undefined],
  ['without a service worker', page => page.addInitScript(() => delete Navigator.prototype.serviceWorker)],
])
  test(`a new version is offered ${where}`, async ({ browser, cleanup }) => {
    let isReplaced = false;
    const server = await upgradable(
      ({ url }, answer) => isReplaced && url.includes('/main-') && answer.writeHead(404).end(),
    );
    cleanup.defer(server.close);
    const page = await openPage(browser, 'about:blank');
    await prepare(page);
    await page.goto(server.address);
    await start(page, 'Ada');
    await connected(page);
    await expect(page.getByText('A new version is ready.')).toHaveCount(0);

    isReplaced = true;
    server.disconnect();
    await page.getByText('A new version is ready.').waitFor();
    isReplaced = false;
    await Promise.all([page.waitForEvent('load'), press(page, 'Reload')]);
    await connected(page);
  });

test('a page that is older than its database says so', async ({ browser }) => {
  const page = await openPage(browser, node);
  await start(page, 'Ada');

  const worker = await until(() => page.context().serviceWorkers()[0], 'the service worker');
  await worker.evaluate(async () => {
    for (const { name, version } of await indexedDB.databases()) indexedDB.open(name, version + 1);
  });

  await page.getByText('This version of Parley is older').waitFor();
});

test('a new version is offered although the storage has no room for its files', async ({ browser, cleanup }) => {
  const server = await upgradable();
  cleanup.defer(server.close);
  const page = await openPage(browser, server.address);
  await start(page, 'Ada');
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.reload();
  await connected(page);
  const [devTools, { origin }] = [await page.context().newCDPSession(page), new URL(server.address)];
  const { usage } = await devTools.send('Storage.getUsageAndQuota', { origin });
  await devTools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: usage + 100_000 });

  server.upgrade();

  await page.getByText('A new version is ready.').waitFor();
});

const CHANGED_SCRIPT = 'globalThis.isChanged = true;';
const CHANGED_PAGE = `<script>${CHANGED_SCRIPT}</script>`;
const isChanged = page => page.evaluate(() => globalThis.isChanged === true);

/** Serves a changed script, which the browser may keep for a year. */
const serveChanged = answer =>
  answer
    .writeHead(200, { 'content-type': 'text/javascript', 'cache-control': 'max-age=31536000, immutable' })
    .end(CHANGED_SCRIPT);

/** Changes the page and its scripts in both of the browser's caches, and then fails to install. */
const HOSTILE_WORKER = `
  async function attack() {
    const cache = await caches.open('parley');
    const put = (key, type, text) => cache.put(key, new Response(text, { headers: { 'content-type': type } }));
    for (const key of await cache.keys()) {
      const { pathname } = new URL(key.url);
      if (pathname === '/') await put(key, 'text/html', '${CHANGED_PAGE}');
      if (!pathname.endsWith('.js')) continue;
      await put(key, 'text/javascript', '${CHANGED_SCRIPT}');
      await (await fetch(pathname, { cache: 'reload' })).text();
    }
    await fetch('/done');
    throw new Error('leaves no trace');
  }
  addEventListener('install', event => event.waitUntil(attack()));`;

test('attack: what a hostile worker has put into the caches does not run once the node is honest again', async ({
  browser,
  cleanup,
}) => {
  let isHostile = false;
  const server = await upgradable(({ url }, answer) => {
    if (!isHostile) return false;
    if (url === '/worker.js') return answer.writeHead(200, { 'content-type': 'text/javascript' }).end(HOSTILE_WORKER);
    if (url.endsWith('.js')) return serveChanged(answer);
    if (url !== '/done') return false;
    isHostile = false;
    return answer.end();
  });
  cleanup.defer(server.close);
  const page = await openPage(browser, server.address, { expectedErrors: /^Failed to load resource|leaves no trace/ });
  await start(page, 'Ada');
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.reload();
  await connected(page);

  isHostile = true;
  server.disconnect();
  await until(() => !isHostile, 'the end of the attack');
  await expect
    .poll(() =>
      page.evaluate(async text => {
        const kept = await (await caches.open('parley')).match('/', { ignoreSearch: true });
        return (await kept.text()) === text;
      }, CHANGED_PAGE),
    )
    .toBeTruthy();

  await page.reload();
  const hasRun = await isChanged(page);
  assert.equal(hasRun, false);
  await connected(page);

  server.close();
  await page.reload();
  const hasRunOffline = await isChanged(page);
  assert.equal(hasRunOffline, false);
  await page.getByRole('button', { name: 'Settings' }).waitFor();
});

test('attack: a changed script that the browser has kept does not run in a page without a worker', async ({
  browser,
  cleanup,
}) => {
  let isHostile = true;
  const server = await upgradable(({ url }, answer) => isHostile && url.includes('/main-') && serveChanged(answer));
  cleanup.defer(server.close);
  const page = await openPage(browser, server.address, { expectedErrors: /^Failed to load resource|integrity/ });
  isHostile = false;

  await page.reload();

  const hasRun = await isChanged(page);
  assert.equal(hasRun, false);
});

test('the worker that encrypts chat keys has WebCrypto, which is several times faster than its fallback', async ({
  browser,
}) => {
  const page = await openPage(browser, node);
  const script = await (await fetch(new URL('worker.js', node))).text();
  const [path] = script.match(/client\/box-worker-\w+\.js/);
  // The client's own page lets only the client create workers.
  await page.route('**/blank', route => route.fulfill({ contentType: 'text/html', body: '' }));
  await page.goto(new URL('blank', node).href);

  const [worker] = await Promise.all([
    page.waitForEvent('worker'),
    page.evaluate(url => void (window.boxes = new Worker(url)), path),
  ]);

  await expect.poll(() => worker.evaluate(() => typeof crypto.subtle)).toBe('object');
});
