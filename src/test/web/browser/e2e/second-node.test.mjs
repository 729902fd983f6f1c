// A first visitor starts a second node with the command that her page shows.
import assert from 'node:assert/strict';
import { startCommand } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { chatRow, openPage, press, sees, start, write } from '../support/user.mjs';

story();

let url, ada, ken, words, second;

test.beforeAll(async ({ nodes }) => {
  ({ url } = await nodes.start('local'));
});
let output = '';
test.afterAll(() => stopSecond());

function startSecond() {
  second = startCommand(words);
  for (const stream of [second.child.stdout, second.child.stderr]) stream.on('data', text => (output += text));
}

async function stopSecond() {
  second?.child.kill('SIGINT');
  await second?.catch(() => undefined);
}

test('the first screen says what Parley is, and its command connects a peer', async ({ browser }) => {
  ada = await openPage(browser, url);
  await start(ada, 'Ada');
  await ada.getByText('Parley is a peer-to-peer messenger').waitFor();
  await ada.getByText('No peer is connected').waitFor();
  await expect(ada.getByRole('link', { name: 'Chat from the second node' })).toHaveCount(0);

  await press(ada, 'Copy command');
  let program;
  [program, ...words] = (await ada.evaluate(() => navigator.clipboard.readText())).split(' ');
  assert.equal(program, 'target/parley');
  startSecond();

  await ada.getByText('1 peer is connected').waitFor();
});

test('its link makes her a second person in the same browser, who writes to the first', async () => {
  // A node connects to its peers shortly before it opens its HTTP port.
  await until(() => output.includes('Parley is running'), 'the second node to be ready');
  [ken] = await Promise.all([
    ada.context().waitForEvent('page'),
    ada.getByRole('link', { name: 'Chat from the second node' }).click(),
  ]);
  await start(ken, 'Ken');
  await write(ken, 'Hello from the second node');

  await chatRow(ada, 'Hello from the second node').click();
  await expect(ada.locator('#composer')).toBeVisible();
  await expect(ada.getByRole('button', { name: /^(Accept|Message requests)/ })).toHaveCount(0);
  await expect(ada.getByText('1 peer is connected')).toBeVisible();
});

test('a text that is written while the second node is down arrives after its restart', async () => {
  await stopSecond();
  await ada.getByText('No peer is connected').waitFor();
  await write(ada, 'Are you there?');
  await sees(ada, 'Are you there?');

  startSecond();

  await sees(ken, 'Are you there?');
  await ada.getByText('1 peer is connected').waitFor();
});
