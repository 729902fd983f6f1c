// A phone suspends the page, ends its connections and loses its database. Each test has a phone of its own.
import { expect } from '../support/expect.mjs';
import {
  asIos16,
  disableTimeouts,
  dropDatabase,
  failBlobReads,
  hangRequests,
  hasHungRequest,
  resume,
  silenceStreams,
  stallWrites,
  stopScripts,
  suspend,
  withFaults,
} from '../support/faults.mjs';
import { independentTests, OPEN, test } from '../support/fixtures.ts';
import {
  chatRow,
  confirm,
  copyInviteLink,
  openAdvanced,
  openPage,
  press,
  row,
  sees,
  start,
  write,
} from '../support/user.mjs';

independentTests({ full: true });

let url, ben, link;
let phones = 0;
test.beforeAll(async ({ browser, nodes }) => {
  ({ url } = await nodes.start('open', OPEN));
  ben = await openPage(browser, url);
  await start(ben, 'Ben');
  link = await copyInviteLink(ben);
});

const composer = page => page.getByRole('textbox', { name: 'Message', exact: true });

/** Returns a phone that shows its dialog with Ben, as he does. */
async function chatting(browser, { script, ...options } = {}) {
  const name = `Ada ${++phones}`;
  const ada = await withFaults(await openPage(browser, 'about:blank', { phone: true, ...options }));
  if (script) await ada.addInitScript(script);
  await ada.goto(link);
  await start(ada, name);
  await write(ada, `This is ${name}`);
  if (phones > 1) await press(ben, /^Message requests/);
  await chatRow(ben, `This is ${name}`).click();
  await press(ben, 'Accept');
  await write(ben, 'Welcome');
  await sees(ada, 'Welcome');
  return ada;
}

async function secondTabOf(first) {
  const second = await first.context().newPage();
  await second.goto(url);
  await chatRow(second, 'Ben').click();
  await sees(second, 'Welcome');
  return second;
}

async function talkBothWays(ada) {
  await write(ben, 'Can you read me?');
  await sees(ada, 'Can you read me?');
  await write(ada, 'Loud and clear');
  await sees(ben, 'Loud and clear');
}

test('after a resume with a dead stream, the text arrives without any timeout, and the draft stays', async ({
  browser,
}) => {
  const ada = await chatting(browser);
  await composer(ada).fill('Half a thought');
  await disableTimeouts(ada);
  await suspend(ada);
  await write(ben, 'While you slept');

  await resume(ada);

  await sees(ada, 'While you slept');
  await expect(composer(ada)).toHaveValue('Half a thought');
});

test('a change of the network replaces a dead stream', async ({ browser }) => {
  const ada = await chatting(browser);
  await disableTimeouts(ada);
  await silenceStreams(ada);
  await write(ben, 'On the way');

  await ada.evaluate(() => dispatchEvent(new Event('online')));

  await sees(ada, 'On the way');
});

test('a text whose request hung during the suspension is sent at the resume, once', async ({ browser }) => {
  const ada = await chatting(browser);
  await disableTimeouts(ada);
  await hangRequests(ada);
  await write(ada, 'Last words');
  await hasHungRequest(ada, '/messages');
  await suspend(ada);

  await resume(ada);

  await sees(ben, 'Last words');
  await talkBothWays(ada);
  await expect(ben.locator('.message', { hasText: 'Last words' })).toHaveCount(1);
});

for (const announce of [true, false])
  test(`a database that closes ${announce ? 'with' : 'without'} an event is opened again`, async ({ browser }) => {
    const ada = await chatting(browser);
    await disableTimeouts(ada);
    await ada.evaluate(() => (window.isSamePage = true));

    await dropDatabase(ada, { announce });

    await talkBothWays(ada);
    await expect.poll(() => ada.evaluate(() => window.isSamePage)).toBe(true);
  });

test('if the database cannot be opened again, the page reloads, and keeps what was typed since', async ({
  browser,
}) => {
  const ada = await chatting(browser);
  const reloaded = ada.waitForEvent('load');
  await dropDatabase(ada, { untilReload: true });

  await composer(ada).fill('Typed into the void');

  await reloaded;
  await expect(composer(ada)).toHaveValue('Typed into the void');
  await talkBothWays(ada);
});

test('a reload keeps a draft that was not stored yet', async ({ browser }) => {
  const ada = await chatting(browser);
  await stallWrites(ada);
  await composer(ada).fill('Typed just now');

  await ada.reload();

  await expect(composer(ada)).toHaveValue('Typed just now');
});

test('all tabs show the same draft, so that none overwrites it unseen', async ({ browser }) => {
  const first = await chatting(browser);
  const second = await secondTabOf(first);

  await composer(first).pressSequentially('Half a thought');
  await expect(composer(second)).toHaveValue('Half a thought');
  await composer(second).pressSequentially(', and the rest');
  await expect(composer(first)).toHaveValue('Half a thought, and the rest');
  await press(second, 'Send');

  await sees(ben, 'Half a thought, and the rest');
  await expect(composer(first)).toHaveValue('');
});

test('a leader without a database lets another tab lead, and its draft goes with a logout', async ({ browser }) => {
  const first = await chatting(browser);
  const second = await secondTabOf(first);
  const keptDrafts = () =>
    first.evaluate(() => Object.keys(sessionStorage).filter(key => key.includes('draft')).length);
  // The page has just reloaded, so it waits before it does that again.
  await first.evaluate(() => sessionStorage.setItem('parley-reloaded-at', Date.now()));
  await disableTimeouts(first);
  await dropDatabase(first, { untilReload: true });
  await composer(first).fill('A secret');
  await first.evaluate(() => dispatchEvent(new Event('pagehide')));
  await expect.poll(keptDrafts).toBe(1);

  await talkBothWays(second);

  await press(second, 'Back');
  await openAdvanced(second);
  for (const button of ['Log out on this device', 'Delete and log out']) await press(second, button);
  await expect.poll(keptDrafts).toBe(0);
});

/** Leaves a text in the outbox, and returns a function that lets the page reach its node again. */
async function writeOffline(ada, text) {
  await ada.route('**/messages', route => route.abort());
  await write(ada, text);
  await sees(ada, text);
  return () => ada.unrouteAll();
}

test('three failed reads of the keys lose nothing', async ({ browser }) => {
  const ada = await chatting(browser);
  const reconnect = await writeOffline(ada, 'Only on this phone');
  await failBlobReads(ada, 3);

  await ada.reload();

  await reconnect();
  await sees(ben, 'Only on this phone');
});

test('keys that stay unreadable delete nothing, and a later start sends the outbox', async ({ browser }) => {
  const ada = await chatting(browser);
  const reconnect = await writeOffline(ada, 'Only on this phone');
  await failBlobReads(ada, 1_000);
  await ada.reload();
  await ada.getByText('Nothing has been deleted').waitFor();

  await Promise.all([failBlobReads(ada, 0), reconnect()]);
  await press(ada, 'Reload');

  await sees(ben, 'Only on this phone');
});

test('the user can agree to delete unreadable chats, which then come from the server', async ({ browser }) => {
  const ada = await chatting(browser);
  await failBlobReads(ada, 1_000);
  await ada.reload();

  await press(ada, 'Download chats again');
  // The one read that confirms the loss fails, and the new keys are readable.
  await failBlobReads(ada, 1);
  await press(ada, 'Delete and download');

  await chatRow(ada, 'Ben').click();
  await sees(ada, 'Welcome');
});

test('a visible tab takes over from a leader that has stopped, which then follows', async ({ browser }) => {
  const first = await chatting(browser);
  const second = await secondTabOf(first);
  const wake = await stopScripts(first);

  await talkBothWays(second);

  // Both tabs write the chat's document, which has the draft, so let the second one finish.
  await row(second, 'Loud and clear').getByRole('img', { name: /^Read/ }).waitFor();
  await wake();
  await expect.poll(() => first.evaluate(async () => (await navigator.locks.query()).pending.length)).toBe(1);
  await write(first, 'Awake again');
  await sees(ben, 'Awake again');
  await expect(ben.locator('.message', { hasText: 'Loud and clear' })).toHaveCount(1);
});

const openChatOf = page => page.evaluate(() => history.state.route.chat);

/** Starts the app anew, and taps the notification of a chat as soon as the window exists. */
async function startByNotification(ada, tag) {
  await ada.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await ada.goto('about:blank');
  await ada.goto(url, { waitUntil: 'commit' });
  await ada
    .context()
    .serviceWorkers()[0]
    .evaluate(async tag => {
      while ((await self.clients.matchAll({ includeUncontrolled: true })).length === 0);
      // The browser refuses `waitUntil` and `focus` for an event that a script has made.
      const notification = { tag, close() {} };
      self.dispatchEvent(Object.assign(new Event('notificationclick'), { notification, waitUntil() {} }));
    }, tag);
}

test('a tapped notification opens its chat although the page is still loading', async ({ browser }) => {
  const ada = await chatting(browser);
  await ada.addInitScript(() => {
    if (!navigator.serviceWorker) return;
    // Holds the page at its first read, and lets it miss the worker's message.
    const { arrayBuffer } = Blob.prototype;
    const tapped = new Promise(resolve => navigator.serviceWorker.addEventListener('message', resolve));
    navigator.serviceWorker.startMessages();
    Blob.prototype.arrayBuffer = function () {
      return tapped.then(() => arrayBuffer.call(this));
    };
  });

  await startByNotification(ada, await openChatOf(ada));

  await sees(ada, 'Welcome');
});

test('a tapped notification opens its chat after the passphrase', async ({ browser }) => {
  const ada = await chatting(browser);
  const chat = await openChatOf(ada);
  await press(ada, 'Back');
  await openAdvanced(ada);
  await ada.getByRole('switch', { name: /Lock with a passphrase/ }).click();
  for (const index of [0, 1]) await ada.locator('[type=password]').nth(index).fill('high water');
  await confirm(ada, 'Set passphrase');

  await startByNotification(ada, chat);
  await ada.locator('[type=password]').fill('high water');
  await ada.keyboard.press('Enter');

  await sees(ada, 'Welcome');
});

test('on iOS 16 a URL is shown as a link', async ({ browser }) => {
  const ada = await chatting(browser, { script: asIos16 });

  await write(ben, 'See https://example.org/regatta');

  await ada.getByRole('link', { name: /example.org\/regatta/ }).waitFor();
  await talkBothWays(ada);
});

test('persistent storage is requested again after the installation', async ({ browser }) => {
  const script = () => (navigator.storage.persist = async () => (window.wasGranted = window.isInstalled === true));
  const ada = await chatting(browser, { script });

  await ada.evaluate(() => {
    window.isInstalled = true;
    dispatchEvent(new Event('appinstalled'));
  });

  await ada.waitForFunction(() => window.wasGranted);
});
