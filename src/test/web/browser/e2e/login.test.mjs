// The page inside an application with a cookie login.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../../support/ports.mjs';
import { until } from '../../support/wait.mjs';
import { story, test } from '../support/fixtures.ts';
import { pusher, usePushService } from '../support/pusher.mjs';
import { photo } from '../support/test-media.mjs';
import { chatRow, joinAndMessageInviter, openPage, press, row, sees, write } from '../support/user.mjs';

story({ full: true });

const PUSH_HOST = 'push.parley.test';
/** Only tells when the node tries to send a push. */
const service = createServer(socket => socket.destroy()).unref();

let node, ada, ben, link;

test.beforeAll(async ({ nodes }) => {
  await once(service.listen(0, '127.0.0.1'), 'listening');
  const port = await freePort();
  [node] = await nodes.privateNetwork({
    shop: {
      PARLEY_HTTP_URL: `http://127.0.0.1:${port}/chat`,
      PARLEY_HTTP_PUSH_HOSTS: PUSH_HOST,
      PUSH_SERVICE_PORT: service.address().port,
    },
  });
  await node.ask('host', port);
});

/** Fills in the application's form. It has no action, so the browser keeps the fragment. */
async function logIn(page) {
  await press(page, 'Log in to the shop');
  await page.waitForURL(url => url.pathname === '/chat/');
}

const offersLogin = page => page.getByRole('button', { name: 'Log in again' }).filter({ visible: true }).first();

const hasWorker = page => until(() => page.evaluate(() => Boolean(navigator.serviceWorker.controller)), 'the worker');

test('people log in, join by a link, and exchange a text and a photo', async ({ browser }) => {
  ada = await openPage(browser, 'about:blank', { permissions: ['notifications'] });
  await ada.context().addInitScript(usePushService, PUSH_HOST);
  await ada.goto(node.firstLink);
  await logIn(ada);
  await ada.getByLabel('Your name').fill('Ada');
  await ada.getByLabel('Name of your club, family or company').fill('Riverside');
  await press(ada, 'Continue');
  await ada.getByRole('button', { name: 'Invite people' }).first().click();
  await press(ada, 'Copy link');
  await ada.getByText('Link copied').waitFor();
  link = await ada.evaluate(() => navigator.clipboard.readText());
  await ada.keyboard.press('Escape');

  // Chromium sometimes logs a redirect that the page does not follow as a CORS error.
  const expectedErrors = /^Failed to load resource|^Access to fetch at '[^']*\/login' \(redirected/;
  ben = await openPage(browser, link, { phone: true, expectedErrors });
  await logIn(ben);
  await joinAndMessageInviter(ben, 'Ben');
  await write(ben, 'Is the crane free?');
  await chatRow(ada, 'Is the crane free?').click();
  await ada.locator('input[type=file]').setInputFiles(await photo(ada, 400, 300));
  await write(ada, 'The crane');

  const images = row(ben, /^The crane/).locator('img');
  await until(() => images.evaluateAll(all => all.some(({ naturalWidth }) => naturalWidth === 400)), 'the photo');
  const devtools = await ben.context().newCDPSession(ben);
  const manifest = await devtools.send('Page.getAppManifest');
  assert.match(manifest.data, /start_url/);
});

test('the service worker fetches the text of a push', async () => {
  const subscribed = ada.waitForResponse(one => one.request().method() === 'POST' && one.url().endsWith('/push'));
  await press(ada, 'Turn on notifications');
  await subscribed;
  const closed = await ada.context().newPage();
  await ada.close();
  ada = closed;
  const push = await pusher(ada, node.url);

  await Promise.all([once(service, 'connection'), write(ben, 'The boat leaks')]);

  const shown = await push();
  assert.deepEqual(shown, [{ title: 'Ben', body: 'The boat leaks', silent: false }]);
});

for (const rejection of ['401', 'redirect'])
  test(`after a ${rejection}, a text waits for the login without a busy loop`, async () => {
    await hasWorker(ben);
    await node.ask('logout', rejection);
    let requests = 0;
    ben.on('request', () => requests++);

    await write(ben, `Sent after a ${rejection}`);
    await offersLogin(ben).waitFor();
    await sleep(3_000);
    assert.ok(requests < 30, `${requests} requests`);

    // A reload comes from the worker's cache, and so does a second tab.
    await ben.reload();
    await sees(ben, `Sent after a ${rejection}`);
    const second = await ben.context().newPage();
    await second.goto(node.url);
    await offersLogin(second).waitFor();
    await offersLogin(ben).click();
    await logIn(ben);
    await offersLogin(second).waitFor({ state: 'detached' });
    await second.close();

    await ada.goto(`${node.url}?login`);
    await logIn(ada);
    await chatRow(ada, `Sent after a ${rejection}`).waitFor();
    await chatRow(ben, 'Ada').click();
  });

test('a newcomer whose session ends keeps the invite link through the login', async ({ browser }) => {
  const cleo = await openPage(browser, link);
  await logIn(cleo);
  await cleo.getByLabel('Your name').waitFor();
  await cleo.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await node.ask('logout', '401');

  await cleo.reload();
  await offersLogin(cleo).click();
  await logIn(cleo);

  await joinAndMessageInviter(cleo, 'Cleo');
});
