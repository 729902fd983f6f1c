// A page survives its node.
import assert from 'node:assert/strict';
import { until } from '../../support/wait.mjs';
import { firstAdmin, inviteFriend, join, test, texts } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, sees, write } from '../support/user.mjs';

story();

let a, b, ada, ben;
const said = [];

const line = ({ page }) =>
  page.getByText(/a\.parley\.test\W+isn’t responding\. You’re connected through \W*b\.parley\.test/);

/** Waits until the page uses its own node. Other notices about the connection take the place of the line. */
const isBack = device =>
  line(device)
    .or(device.page.locator('.list-pane').getByText(/^(Updating…|Can’t reach the server\.)/))
    .first()
    .waitFor({ state: 'detached' });

async function say(from, to, text) {
  said.push(text);
  await write(from.page, text);
  await sees(to.page, text);
}

/** Nothing is lost, and nothing is shown twice. */
async function bothSeeAll() {
  for (const { page } of [ada, ben]) {
    for (const text of said) await sees(page, text);
    await expect.poll(async () => (await texts(page)).sort()).toStrictEqual([...said].sort());
  }
}

const openChat = ({ page }) => chatRow(page, 'Ben').click();

/** Prints how long some work takes. */
async function timed(what, work) {
  const began = performance.now();
  await work();
  console.log(`${what}: ${((performance.now() - began) / 1000).toFixed(1)} s`);
}

test('two people talk at two nodes', async ({ httpsNodes }) => {
  [a, b] = await httpsNodes.network('a', 'b');
  ada = await firstAdmin(a, 'Ada');
  ben = await join(await inviteFriend(ada.page), 'Ben', { at: b });
  said.push('Hello');
  await write(ben.page, 'Hello');
  await chatRow(ada.page, 'Hello').click();
  await say(ada, ben, 'Welcome');
  await ada.installed();
});

test('her node is killed in the middle of the conversation', async () => {
  await timed('from the kill until both have read each other', async () => {
    await a.kill();
    await Promise.all([say(ada, ben, 'Still there?'), say(ben, ada, 'See you at seven')]);
  });

  await line(ada).waitFor();
  await bothSeeAll();
});

test('the page starts without its node, after a reload and after a restart of the browser', async () => {
  await timed('from the reload until her message is read', async () => {
    await ada.page.reload();
    await openChat(ada);
    await say(ada, ben, 'Reloaded');
  });
  await ada.close();
  said.push('While you were gone');
  await write(ben.page, 'While you were gone');
  await timed('from the start of the browser until her message is read', async () => {
    await ada.open();
    await openChat(ada);
    await say(ada, ben, 'Restarted');
  });

  await line(ada).waitFor();
  await bothSeeAll();
});

test('the page returns when its node is back', async () => {
  await a.start();

  await isBack(ada);
  await say(ada, ben, 'Home again');
  await say(ben, ada, 'Good');
  await bothSeeAll();
});

test('her node hangs while she sends, and later stores that message too', async () => {
  // A node that has just started can be so slow that the page leaves it once more.
  for (let round = 1, url = ''; !url.startsWith(a.url); round++) {
    assert.ok(round <= 10, 'the page stays at its node');
    await isBack(ada);
    const sent = ada.page.waitForResponse(one => one.request().method() === 'POST' && one.url().endsWith('/messages'));
    await say(ada, ben, `Round ${round}.`);
    url = (await sent).url();
  }
  // Else the page would say "Updating…" for as long as the other node waits for the frozen one.
  await until(
    async () => !(await (await fetch(`${b.plainUrl}/node`)).json()).network.catching_up,
    'that b is up to date',
  );
  await timed('from the freeze until her message is read', async () => {
    a.freeze();
    await say(ada, ben, 'Into the void');
  });
  await line(ada).waitFor();

  a.thaw();

  await isBack(ada);
  await say(ben, ada, 'Got it once');
  await bothSeeAll();
});
