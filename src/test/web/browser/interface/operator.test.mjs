// The operator's page in a browser, with a sample node.
import assert from 'node:assert/strict';
import { eventually } from '../../support/wait.mjs';
import { node } from '../screens/operator.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { overflowing } from '../support/looks.mjs';

/** Opens the page of a node that is in one of the states of node-state.ts, or gives this user no rights. */
const visitOperator = (visit, kind, options, steps) =>
  visit('#operator', options, async page => {
    await node(kind)(page);
    await steps(page);
  });

const calls = async page =>
  (await page.evaluate(() => window.parley.calls)).map(call => call.replace(/16Uiu2\w+/, 'ID'));
const button = (place, name) => place.getByRole('button', { name });
const sheet = (page, name) => page.getByRole('dialog', { name });
const heading = (page, name) => page.getByRole('heading', { name, exact: true }).waitFor();
const hasFocus = locator => locator.and(locator.page().locator(':focus')).waitFor();

test('the code from the terminal makes an operator', async ({ visit }) => {
  await visitOperator(visit, 'claimable', { phone: true }, async page => {
    await hasFocus(page.getByLabel('One-time code'));
    await page.keyboard.type('XXXX\n');
    await page.getByText('Wrong code.').waitFor();
    await page.getByLabel('One-time code').fill('k7qm 2xhd 94tb');
    await page.keyboard.press('Enter');
    await heading(page, 'Parley is working');
    await hasFocus(page.getByRole('heading', { name: 'Server', exact: true }));
  });
});

test('a user who is no operator is told how to become one', async ({ visit }) => {
  await visitOperator(visit, 'stranger', {}, async page => {
    await page.getByText(await page.evaluate(() => window.parley.me.value.address)).waitFor();
    await page.getByRole('link', { name: 'How to become an operator' }).waitFor();
    await button(page, 'Back to chats').click();
    await page.locator('.layout').waitFor();
  });
});

test('the summary counts offline nodes but not blocked ones, and does not present an old state as current', async ({
  visit,
}) => {
  await visitOperator(visit, 'oneOffline', {}, async page => {
    await heading(page, 'Parley is working, but one server is offline');
    await page.evaluate(() => {
      const { view } = window.parley.node;
      const { state } = view.value;
      view.value = { ...view.value, state: { ...state, blocked: [{ ...state.peers[0], by: 'operator' }] } };
    });
    await heading(page, 'Parley is working');
    await button(page, /^192\.0\.2\.24.*Blocked/).waitFor();
    await node('well', { silentSince: Date.now() })(page);
    await heading(page, 'This server isn’t responding');
  });
});

test('a problem says since when, why and what to do, and the node’s own words are marked as English', async ({
  visit,
}) => {
  await visitOperator(visit, 'troubled', { locale: 'de-DE' }, async page => {
    const problem = page.getByRole('region', { name: 'Probleme' }).getByRole('listitem');
    await problem.getByRole('heading', { name: 'This node is isolated from its peers' }).waitFor();
    await problem.getByText(/^Seit /).waitFor();
    await problem.locator('[lang="en"]', { hasText: 'No bootstrap peer answers' }).waitFor();
    await problem.getByText('Das kannst du tun: Check that the other nodes run').waitFor();
  });
});

test('an operator can inspect and block a lagging peer with the keyboard alone', async ({ visit }) => {
  await visitOperator(visit, 'troubled', {}, async page => {
    await button(page, /^node\.example\.org .*Connection refused.*Offline/).waitFor();
    await button(page, /Missing 120 records.*Clock is .4 minutes. slow.*Behind/).press('Enter');
    const details = sheet(page, /^192\.0\.2\.9$/);
    await details.getByText('Ask its operator to set the clock.').waitFor();
    await button(details, 'Block server').press('Enter');
    await sheet(page, /^Block/)
      .getByRole('button', { name: 'Block', disabled: false })
      .press('Enter');
    await page.getByText('Server blocked').waitFor();
    await expect.poll(() => calls(page)).toStrictEqual(['block ID']);
    await hasFocus(button(page, /^This server/));
    await page.keyboard.press('Escape');
    await page.locator('.layout').waitFor();
  });
});

test('Back closes the question, then the details of a node, and stays on the page', async ({ visit }) => {
  await visitOperator(visit, 'troubled', { phone: true }, async page => {
    await button(page, /Behind/).click();
    await button(page, 'Block server').click();
    await sheet(page, /^Block/).waitFor();
    await page.goBack();
    await sheet(page, /^Block/).waitFor({ state: 'detached' });
    await sheet(page, '192.0.2.9').waitFor();
    await page.goBack();
    await hasFocus(button(page, /Behind/));
    await expect.poll(() => calls(page)).toStrictEqual([]);
  });
});

test('the operator’s tools call the node, and show its errors', async ({ visit }) => {
  await visitOperator(visit, 'troubled', {}, async page => {
    await button(page, 'Add a server').click();
    const address = page.getByLabel('Address of the other server');
    await address.fill('/ip4/192.0.2.1/tcp/4001');
    await address.press('Enter');
    await page.getByText('the address must end with /p2p/ and the peer id').waitFor();
    await address.fill('/ip4/192.0.2.1/tcp/4001/p2p/16Uiu2HAm');
    await address.press('Enter');
    await page.getByText('Server added').waitFor();

    await button(page, 'Bootstrap servers').click();
    await button(page, 'Remove').click();
    await button(sheet(page, /^Remove/), 'Remove').click();
    await hasFocus(sheet(page, 'Bootstrap servers'));
    await page.keyboard.press('Escape');

    await button(page, 'Blocked servers').click();
    await button(sheet(page, 'Blocked servers'), 'Unblock').click();
    await hasFocus(sheet(page, 'Blocked servers'));
    await page.keyboard.press('Escape');

    await button(page, 'Check the database').click();
    await button(page, 'Check now').click();
    await page.keyboard.press('Escape');

    await button(page, 'Copies of purged data').click();
    await button(page, 'Delete copies').click();

    await button(page, 'Log level').click();
    await page.getByRole('radio', { name: 'trace' }).check();
    await button(page, 'Set log level').click();

    await button(page, 'Diagnostic report').click();
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save report').click()]);
    assert.equal(file.suggestedFilename(), 'parley-report.txt');
    await expect
      .poll(() => calls(page))
      .toStrictEqual([
        'addBootstrap /ip4/192.0.2.1/tcp/4001/p2p/ID',
        'removeBootstrap ID',
        'unblock ID',
        'checkStore',
        'deletePurged',
        'log trace 10',
      ]);
  });
});

test('the page polls the node every five seconds, and only while it is visible', ({ visit }) =>
  visit('#operator', {}, async page => {
    await page.clock.install();
    await page.reload();
    await page.locator('.board').waitFor();
    const asked = () => page.evaluate(() => window.parley.node.asked);
    const look = hidden =>
      page.evaluate(now => {
        Object.defineProperty(document, 'hidden', { configurable: true, value: now });
        document.dispatchEvent(new Event('visibilitychange'));
      }, hidden);
    // Real time must not add polls.
    await page.clock.pauseAt(Date.now() + 600_000);
    const first = await asked();
    await page.clock.runFor(11_000);
    const whileVisible = await asked();
    assert.equal(whileVisible - first, 2);
    await look(true);
    await page.clock.runFor(60_000);
    const whileHidden = await asked();
    assert.equal(whileHidden - first, 2);
    await look(false);
    const afterReturn = await asked();
    assert.equal(afterReturn - first, 3);
  }));

test('nodes on one host have different names, which fit on a phone with large right-to-left text', async ({
  visit,
}) => {
  await visitOperator(visit, 'crowded', { phone: true }, async page => {
    await button(page, 'Show more').click();
    await button(page, 'Show fewer').waitFor();
    await eventually(async () => {
      const names = await page.getByRole('region', { name: 'Servers', exact: true }).locator('.name').allTextContents();
      assert.equal(new Set(names).size, 21);
    });
    await page.evaluate(() => {
      document.documentElement.dir = 'rtl';
      document.documentElement.style.fontSize = '200%';
    });
    await expect.poll(() => overflowing(page)).toStrictEqual([]);
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);
  });
});

test('the operator sees who stores the most, and blocks and unblocks that user', async ({ visit }) => {
  await visitOperator(visit, 'well', {}, async page => {
    const card = page.getByRole('region', { name: 'Storage by user' });
    await card.getByText('6.2 GB').waitFor();
    await button(card, /^Block: 0xd6fa/).click();
    await button(sheet(page, /0xd6fa/), 'Block').click();
    await card.getByText('6.2 GB · Blocked').waitFor();
    await button(card, /^Unblock: 0xd6fa/).click();
    await hasFocus(button(card, /^Block: 0xd6fa/));
    const address = '0xd6fa91c03be27a5518cc40e9b1f07d3a6e52fbef';
    await expect.poll(() => calls(page)).toStrictEqual([`blockUser ${address}`, `unblockUser ${address}`]);
  });
});
