// The operator's page in a browser, with a sample node.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { launch, open } from './browser.mjs';
import { serveSample } from './sample-server.mjs';

let server;
let browser;
before(async () => {
  server = await serveSample();
  browser = await launch();
});
after(async () => {
  await browser?.close();
  server?.close();
});

/** Opens the page of a node that is `well` or `troubled`, or of one that gives this user no rights. */
async function visit(node, options, steps) {
  const page = await open(browser, `${server.address}#operator`, options);
  await page.locator('.operator h1').waitFor();
  await page.evaluate(kind => {
    const { nodes, parley } = window;
    const make = nodes[kind];
    parley.node.view.value = make ? { access: 'operator', state: make(Date.now()) } : { access: kind };
  }, node);
  await steps(page);
  assert.deepEqual(page.errors, []);
  await page.context().close();
}

const calls = page => page.evaluate(() => window.parley.calls);

test('the code from the terminal makes an operator', async () => {
  await visit('claimable', { phone: true }, async page => {
    await page.getByLabel('Code').fill('XXXX');
    await page.keyboard.press('Enter');
    await page.getByText('That is not the code.').waitFor();
    await page.getByLabel('Code').fill('k7qm 2xhd 94tb');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'This node is well.' }).waitFor();
  });
});

test('a user who is no operator is told how to become one', async () => {
  await visit('stranger', {}, async page => {
    await page.getByText(await page.evaluate(() => window.parley.me.value.address)).waitFor();
    await page.getByRole('link', { name: 'How to become an operator' }).waitFor();
  });
});

test('a problem says since when, why and what to do, in the language of the user', async () => {
  await visit('troubled', { locale: 'de-DE' }, async page => {
    const problem = page.locator('.problems li');
    await problem.getByRole('heading', { name: /Niemand erreicht diesen Knoten von außen seit/ }).waitFor();
    await problem.getByText('TCP-Port \u20684001\u2069 ist von außen zu').waitFor();
    await problem.getByText('Was zu tun ist: Trag deine Knoten in p2p.allow_peers ein').waitFor();
  });
});

test('an operator can inspect and block a lagging peer with the keyboard alone', async () => {
  await visit('troubled', {}, async page => {
    await page.getByRole('row', { name: /silent nothing listens at its address/ }).waitFor();
    const row = page.getByRole('row', { name: /behind lacks .*120.* clock .*4 minutes.* slow/ });
    await row.getByRole('button').focus();
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog');
    await dialog.getByText('that clock must be set right').waitFor();
    await dialog.getByRole('button', { name: 'Compare' }).press('Enter');
    await dialog.getByText('They differ.').waitFor();
    await dialog.getByRole('button', { name: 'Block' }).press('Enter');
    await dialog.waitFor({ state: 'detached' });
    assert.deepEqual(
      (await calls(page)).map(call => call.split(' ')[0]),
      ['compare', 'block'],
    );
    await page.keyboard.press('Escape');
    await page.locator('.layout').waitFor();
  });
});

test('the operator’s tools call the node, and show its errors', async () => {
  await visit('troubled', {}, async page => {
    await page.getByText('Ways into the network').click();
    const address = page.getByLabel('Address of another node');
    await address.fill('/ip4/192.0.2.1/tcp/4001');
    await address.press('Enter');
    await page.getByText('the address must end with /p2p/ and the peer id').waitFor();
    await address.fill('/ip4/192.0.2.1/tcp/4001/p2p/16Uiu2HAm');
    await address.press('Enter');
    await page.getByRole('button', { name: 'Remove' }).click();
    await page.getByText('Blocked nodes').click();
    await page.getByRole('button', { name: 'Unblock' }).click();
    await page.getByText('Check the stored data').click();
    await page.getByRole('button', { name: 'Check now' }).click();
    await page.getByText('Write more into the log').click();
    await page.getByLabel('Level').selectOption('trace');
    await page.getByRole('button', { name: 'Set' }).click();
    await page.getByText('Report a fault').click();
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save the report' }).click(),
    ]);
    assert.equal(file.suggestedFilename(), 'parley-report.txt');
    assert.deepEqual(
      (await calls(page)).map(call => call.replace(/16Uiu2\w+/, 'ID')),
      ['addBootstrap /ip4/192.0.2.1/tcp/4001/p2p/ID', 'removeBootstrap ID', 'unblock ID', 'checkStore', 'log trace 10'],
    );
  });
});

test('the page polls the node every five seconds, and only while it is visible', async () => {
  const page = await open(browser, 'about:blank');
  await page.clock.install();
  await page.goto(`${server.address}#operator`);
  await page.locator('.operator h1').waitFor();
  const asked = () => page.evaluate(() => window.parley.node.asked);
  const look = hidden =>
    page.evaluate(now => {
      Object.defineProperty(document, 'hidden', { configurable: true, value: now });
      document.dispatchEvent(new Event('visibilitychange'));
    }, hidden);
  const first = await asked();
  await page.clock.runFor(11_000);
  assert.equal((await asked()) - first, 2);
  await look(true);
  await page.clock.runFor(60_000);
  assert.equal((await asked()) - first, 2);
  await look(false);
  assert.equal((await asked()) - first, 3);
  await page.context().close();
});

test('large text and right-to-left languages fit on a phone', async () => {
  await visit('troubled', { phone: true }, async page => {
    await page.evaluate(() => {
      document.documentElement.dir = 'rtl';
      document.documentElement.style.fontSize = '200%';
      for (const part of document.querySelectorAll('details')) part.open = true;
    });
    const { shown, needed } = await page.evaluate(() => ({
      shown: innerWidth,
      needed: document.documentElement.scrollWidth,
    }));
    assert.equal(needed, shown);
  });
});
