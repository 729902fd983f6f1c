// A closed page sends, with sync events that Chromium fires itself.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { privateNetwork } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { firstAdmin, hostName, inviteFriend, join, test, texts, tls } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { pusher } from '../support/pusher.mjs';
import { chatRow, confirm, openAdvanced, press, sees, write } from '../support/user.mjs';

story();

let host, service, node, ada, ben;

let pushes = 0;

test.beforeAll(async () => {
  host = hostName('push');
  service = createServer({ cert: readFileSync(tls.certificate), key: readFileSync(tls.key) }, (_, response) => {
    pushes++;
    response.writeHead(201).end();
  });
});
test.afterAll(() => service.close().closeAllConnections());

/** Runs in the page, in place of the browser's link to its push service. */
function usePushService(host) {
  if (globalThis.PushManager) PushManager.prototype.subscribe = async () => ({ endpoint: `https://${host}/ada` });
}

const syncTags = () => ben.page.evaluate(async () => (await navigator.serviceWorker.ready).sync.getTags());

/** Closes Ben's tab as a user does, and leaves an empty one. */
async function closeTab() {
  const { page } = ben;
  ben.page = await ben.context.newPage();
  await Promise.all([page.waitForEvent('close'), page.close({ runBeforeUnload: true })]);
}

async function reopen({ page }, chat) {
  await page.goto(node.url);
  await chatRow(page, chat).click();
}

/** Leaves the messages that Ben's tab posts without a response. The service worker is not affected. */
const stallSending = () =>
  ben.page.evaluate(() => {
    const { fetch } = window;
    window.fetch = (url, init) => {
      if (init?.method !== 'POST' || !url.endsWith('/messages')) return fetch(url, init);
      window.fetch = fetch;
      return new Promise((_, reject) => (window.failRequest = reject));
    };
  });

test('two members have a chat', async ({ httpsNodes }) => {
  await once(service.listen(0, '127.0.0.1'), 'listening');
  [node] = await privateNetwork(
    await httpsNodes.create('a', { PARLEY_HTTP_PUSH_HOSTS: host, PUSH_SERVICE_PORT: service.address().port }),
  );
  ada = await firstAdmin(node, 'Ada', { permissions: ['notifications'] });
  await ada.context.addInitScript(usePushService, host);
  await ada.page.evaluate(usePushService, host);
  await press(ada.page, /^Notifications are off/);
  await ada.page.getByText('Notifications are on', { exact: true }).waitFor();
  ben = await join(await inviteFriend(ada.page), 'Ben', { permissions: ['background-sync'] });
  await ben.installed();
  await write(ben.page, 'Hello');
  await Promise.all([
    ada.page.waitForResponse(one => one.url().endsWith('/messages/read')),
    chatRow(ada.page, 'Hello').click(),
  ]);
});

test('a text that was written offline rings while both pages are closed', async () => {
  const deliver = await pusher(ada.page);
  await ada.page.goto('about:blank');
  await ben.context.setOffline(true);
  await write(ben.page, 'Training is cancelled');
  await ben.page.getByText('Messages will send later.').waitFor();
  await until(async () => (await syncTags()).length > 0, 'the registration');
  await closeTab();
  pushes = 0;

  await ben.context.setOffline(false);

  await until(() => pushes > 0, 'a push');
  const shown = await deliver();
  assert.deepEqual(shown, [{ title: 'Ben', body: 'Training is cancelled', silent: false }]);
  await reopen(ada, 'Training is cancelled');
});

test('a text arrives if the tab is closed right after Send', async () => {
  await reopen(ben, 'Training is cancelled');
  await write(ada.page, 'Pity');
  await sees(ben.page, 'Pity');
  await stallSending();
  // Without timers, only the closing can wake the service worker.
  await ben.page.evaluate(() => void (window.setTimeout = () => 0));
  await write(ben.page, 'In a hurry');
  await until(() => ben.page.evaluate(() => 'failRequest' in window), 'the request');

  await closeTab();

  await sees(ada.page, 'In a hurry');
});

test('a text arrives while its tab is frozen, and that tab works again afterwards', async () => {
  await reopen(ben, 'In a hurry');
  const oldTags = await syncTags();
  await stallSending();
  await write(ben.page, 'From the pocket');
  await write(ben.page, 'Behind it');
  await sees(ben.page, 'Behind it');
  await until(() => ben.page.evaluate(() => 'failRequest' in window), 'the request');
  await until(async () => (await syncTags()).some(tag => !oldTags.includes(tag)), 'the registration');
  // Only a hidden tab can freeze, and only Playwright's own session can end the emulation that keeps it visible.
  const devtools = ben.page._connection.toImpl(ben.page).delegate._mainFrameSession._client;

  await devtools.send('Emulation.setFocusEmulationEnabled', { enabled: false });
  await devtools.send('Page.setWebLifecycleState', { state: 'frozen' });
  await sees(ada.page, 'Behind it');
  await devtools.send('Page.setWebLifecycleState', { state: 'active' });
  await devtools.send('Emulation.setFocusEmulationEnabled', { enabled: true });

  await ben.page.evaluate(() => window.failRequest(new TypeError('timeout')));
  await write(ben.page, 'Back again');
  const all = ['Hello', 'Training is cancelled', 'Pity', 'In a hurry', 'From the pocket', 'Behind it', 'Back again'];
  for (const { page } of [ada, ben]) await expect.poll(() => texts(page)).toStrictEqual(all);
});

test('a page says that it must stay open if the browser refuses the sync, or the account is locked', async () => {
  await openAdvanced(ben.page);
  await ben.page.getByRole('switch', { name: /Lock with a passphrase/ }).click();
  for (const index of [0, 1]) await ben.page.locator('[type=password]').nth(index).fill('high water');
  await confirm(ben.page, 'Set passphrase');
  await chatRow(ben.page, 'Back again').click();

  for (const { page, context } of [ada, ben]) {
    const warning = page.locator('.strip', { hasText: 'Keep Parley open' });
    await context.setOffline(true);
    await write(page, 'Wait for me');
    await warning.waitFor();
    await context.setOffline(false);
    await warning.waitFor({ state: 'detached' });
  }
});
