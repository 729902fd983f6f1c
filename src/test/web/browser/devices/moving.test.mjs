// Pages move away from a node that is gone.
import { parley } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { DAY, firstAdmin, inviteFriend, join, moveClocks, test, texts } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, press, saveWordsForMove, sees, write } from '../support/user.mjs';

story();

let a, b, c, ada, ben;

const composer = page => page.getByRole('textbox', { name: 'Message', exact: true });

/** Goes as far as the new tab, and returns that. */
async function beginMove({ page }) {
  await press(page, /^Move to this server/);
  await page.getByText(/Whoever runs .c\.parley\.test.*take over your account/).waitFor();
  await saveWordsForMove(page);
  return openTab(page);
}

async function openTab(page) {
  const [tab] = await Promise.all([page.waitForEvent('popup'), press(page, /^Open .*c\.parley\.test/)]);
  await tab.getByRole('heading', { name: 'Move your account here' }).waitFor();
  return tab;
}

async function hasRemovedItself({ page }) {
  await page.getByRole('heading', { name: 'You’ve moved' }).waitFor();
  const remains = async () =>
    (await Promise.all([indexedDB.databases(), caches.keys(), navigator.serviceWorker.getRegistrations()])).flat();
  await until(async () => (await page.evaluate(remains)).length === 0, 'that nothing is left');
}

test('two people talk at two nodes, which then fail', async ({ httpsNodes }) => {
  [a, b, c] = await httpsNodes.network('a', 'b', 'c');
  ada = await firstAdmin(a, 'Ada');
  ben = await join(await inviteFriend(ada.page), 'Ben', { at: b });
  await write(ben.page, 'Hello');
  await chatRow(ada.page, 'Hello').click();
  await write(ada.page, 'Welcome');
  await sees(ben.page, 'Welcome');
  await Promise.all([ada.installed(), ben.installed()]);
  b.peer = (await (await fetch(`${b.plainUrl}/node`)).json()).peer_id;

  await Promise.all([a.kill(), b.kill()]);

  for (const { page } of [ada, ben]) {
    await page.getByText(/You’re connected through .c\.parley\.test/).waitFor();
    await expect(page.getByText('Move to this server')).toHaveCount(0);
  }
});

test('a page whose node is removed moves at once, with its draft', async () => {
  await composer(ben.page).fill('Half a thought');
  await parley('network', 'remove', b.peer, '--data', a.data, '--node', c.plainUrl);
  // A page reads the roster once a minute.
  await moveClocks(60_000);
  await ben.page.getByText('is no longer part of').waitFor();

  const tab = await beginMove(ben);
  await press(tab, 'Continue');

  await hasRemovedItself(ben);
  await chatRow(tab, 'Ada').click();
  await sees(tab, 'Welcome');
  await expect.poll(() => texts(tab)).toStrictEqual(['Hello', 'Welcome']);
  await expect(composer(tab)).toHaveValue('Half a thought');
  await ben.close();
});

test('days of an outage urge no move, and in a move on request a third site that has its code and its tab gets nothing', async () => {
  await moveClocks(3 * DAY);
  const page = await ada.restart();
  // The reminder of the recovery words comes first.
  await press(page, 'Later');
  await page.getByText(/You’re connected through .c\.parley\.test/).waitFor();
  await expect(page.getByText('Move to this server')).toHaveCount(0);
  await press(page, 'Settings');
  const tab = await beginMove(ada);
  const thief = await ada.context.newPage();
  await thief.goto(await tab.evaluate(() => history.state.route.link));
  await press(thief, 'Continue');
  await thief.locator('.digits').waitFor();
  const digits = (await thief.locator('.digits span').allTextContents()).join(' ');
  const report = () => tab.evaluate(digits => opener.postMessage({ digits }, '*'), digits);
  await ada.context.route('https://evil.test/', route => route.fulfill({ contentType: 'text/html', body: 'Evil' }));
  await Promise.all([tab.waitForURL('https://evil.test/'), tab.evaluate(() => location.assign('https://evil.test/'))]);

  await report();

  await page.locator('dialog .digits').waitFor();
  await press(page, 'Cancel');
  await thief.getByText('didn’t approve this one').waitFor();
});

test('the page stays until its last message is sent', async () => {
  const { page } = ada;
  const toBen = url => url.pathname.endsWith('/files') && url.pathname.includes(bensDialog);
  await chatRow(page, 'Ben').click();
  const [sent] = await Promise.all([
    page.waitForRequest(one => one.method() === 'POST' && one.postDataJSON()?.msg_type === 0),
    write(page, 'Moving now'),
  ]);
  const bensDialog = sent.url().split('/').at(-2);
  await page.route(toBen, route => route.abort());
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('a') });
  await write(page, 'The last one');
  await press(page, 'Settings');
  await press(page, /^Move to this server/);
  const tab = await openTab(page);
  await press(tab, 'Continue');
  await page.getByText('Send or delete them to finish moving').waitFor();

  await page.unroute(toBen);

  await hasRemovedItself(ada);
  await chatRow(tab, 'Ben').click();
  await sees(tab, 'The last one');
  await expect.poll(() => texts(tab)).toStrictEqual(['Hello', 'Welcome', 'Moving now', 'The last one']);
});
