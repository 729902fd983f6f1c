// What the page does before its first text. A feature that needs more must load later, instead of raising a limit.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { independentTests, OPEN, test } from '../support/fixtures.ts';
import { pusher, tapNotification, usePushService } from '../support/pusher.mjs';
import { copyInviteLink, openPage, openRequest, press, start, write } from '../support/user.mjs';

independentTests({ full: true });

const MAX_FIRST_VISIT_BYTES = 120_000;
const MAX_SCRIPT_BYTES = 860_000;
const MAX_TRANSACTIONS = 8;

const PUSH_HOST = 'push.parley.test';
/** Only tells when the node tries to send a push. */
const service = createServer(socket => socket.destroy()).unref();

let node;
test.beforeAll(async ({ nodes }) => {
  await once(service.listen(0, '127.0.0.1'), 'listening');
  const settings = { PARLEY_HTTP_PUSH_HOSTS: PUSH_HOST, PUSH_SERVICE_PORT: service.address().port };
  node = await nodes.start('open', { ...OPEN, ...settings });
});

/** Runs in the page before its own script. `window.counted` resolves when an element has the text. */
function countUntil([selector, text]) {
  const counts = { renders: 0, transactions: 0, requests: 0 };
  const count = (owner, method, name) => {
    const original = owner[method];
    owner[method] = function (...args) {
      counts[name]++;
      return original.apply(this, args);
    };
  };
  count(IDBDatabase.prototype, 'transaction', 'transactions');
  count(window, 'fetch', 'requests');
  // After a timeout the page renders what it has, which would make the counts depend on the machine's speed.
  const { setTimeout } = window;
  window.setTimeout = (work, ms) => setTimeout(work, ms >= 1_000 ? 30 * ms : ms);
  window.counted = new Promise(resolve => {
    const observer = new MutationObserver(changes => {
      if (changes.some(({ target }) => target.closest?.('#parley'))) counts.renders++;
      if (![...document.querySelectorAll(selector)].some(one => one.textContent.includes(text))) return;
      observer.disconnect();
      window.setTimeout = setTimeout;
      const scripts = performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.js'));
      const sum = size => scripts.reduce((bytes, script) => bytes + script[size], 0);
      const hasList = document.querySelector('.chat-row') !== null;
      resolve({ ...counts, hasList, scriptBytes: sum('decodedBodySize'), compressedBytes: sum('encodedBodySize') });
    });
    observer.observe(document, { subtree: true, childList: true });
  });
}

async function countedAt(page, selector, text) {
  await page.addInitScript(countUntil, [selector, text]);
  await page.goto(node.url);
  return page.evaluate(() => window.counted);
}

function assertAtMost(what, count, limit) {
  assert.ok(count > 0 && count <= limit, `${count} ${what}, where the limit is ${limit}`);
}

test('a first visit downloads little script', async ({ browser }) => {
  const page = await openPage(browser, 'about:blank');

  const { compressedBytes } = await countedAt(page, 'label', 'Your name');

  assertAtMost('compressed bytes', compressedBytes, MAX_FIRST_VISIT_BYTES);
});

test('a tap on a notification shows its text in the first render, without a network', async ({ browser }) => {
  const ada = await openPage(browser, 'about:blank', { phone: true, permissions: ['notifications'] });
  await ada.context().addInitScript(usePushService, PUSH_HOST);
  await ada.goto(node.url);
  await start(ada, 'Ada');
  const ken = await openPage(browser, await copyInviteLink(ada));
  await ken.getByRole('heading', { name: /Ada.* invites you/ }).waitFor();
  await start(ken, 'Ken');
  await write(ken, 'Is the crane free?');
  await openRequest(ada, 'Is the crane free?');
  await press(ada, 'Accept');
  const subscribed = ada.waitForResponse(one => one.request().method() === 'POST' && one.url().endsWith('/push'));
  await press(ada, 'Turn on notifications');
  await subscribed;
  // A text in the outbox is shown before the stored ones are read, and must not pass for them.
  await ada
    .context()
    .route('**/dialogs/*/messages*', route => (route.request().method() === 'POST' ? route.abort() : route.continue()));
  await write(ada, 'Until noon.');
  const chat = await ada.evaluate(() => history.state.route.chat);
  const closed = await ada.context().newPage();
  await ada.close();
  const push = await pusher(closed, node.url);
  await Promise.all([once(service, 'connection'), write(ken, 'The boat leaks')]);
  const shown = await push();
  assert.deepEqual(shown, [{ title: 'Ken', body: 'The boat leaks', silent: false }]);
  await node.stop();

  await tapNotification(closed, node.url, chat);
  const { renders, requests, hasList, transactions, scriptBytes } = await countedAt(
    closed,
    '.message',
    'The boat leaks',
  );

  assert.deepEqual({ renders, requests, hasList }, { renders: 1, requests: 0, hasList: false });
  assertAtMost('transactions', transactions, MAX_TRANSACTIONS);
  assertAtMost('bytes of script', scriptBytes, MAX_SCRIPT_BYTES);
  await closed.goBack();
  await closed.locator('.chat-row:focus').waitFor();
});
