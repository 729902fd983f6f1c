// A newcomer at a fresh local node. The test finds everything by what the screen says.
import assert from 'node:assert/strict';
import { CALL_FLAGS, hangUp, observed, receives } from '../support/calls.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { openPage, press, start, write } from '../support/user.mjs';

story({ full: true, flags: CALL_FLAGS });

let url, ada, ken;

test.beforeAll(async ({ nodes }) => {
  ({ url } = await nodes.start('local'));
});

/** A profile of its own is what a private window has. */
const openWindow = async (browser, address) =>
  observed(await openPage(browser, address, { permissions: ['notifications'] }));
const offer = page => page.getByRole('button', { name: 'Turn on notifications' });
const chatOf = page => page.locator('.main-pane');

test('the first screen says how to start a second node and how to invite other devices, and asks nothing', async ({
  browser,
}) => {
  ada = await openWindow(browser, url);
  await start(ada, 'Ada');
  await ada.getByText('Start a second node').waitFor();

  const [guide] = await Promise.all([
    ada.context().waitForEvent('page'),
    ada.getByRole('link', { name: 'Set up Parley for other devices' }).click(),
  ]);
  await expect(guide.locator(':target')).toHaveText('Create a network');
  await guide.getByText('--http 0.0.0.0:3000').first().waitFor();
  await guide.close();

  await expect(offer(ada)).toHaveCount(0);
  await expect(ada.getByText('Notifications are off')).toHaveCount(0);
});

test('the copied link leads a second person to a first message, and only that brings the offer', async ({
  browser,
}) => {
  await press(ada, 'New chat');
  await press(ada, /^Your invite link/);
  await ada.getByText('Open it in a private window').waitFor();
  await press(ada, 'Copy link');
  await ada.getByText('Link copied').waitFor();
  await ada.keyboard.press('Escape');
  const link = await ada.evaluate(() => navigator.clipboard.readText());
  assert.equal(new URL(link).origin, new URL(url).origin);

  ken = await openWindow(browser, link);
  await ken.getByRole('heading', { name: /Ada.* invites you/ }).waitFor();
  await start(ken, 'Ken');
  await ken.getByRole('textbox', { name: 'Message', exact: true }).waitFor();
  await expect(offer(ken)).toHaveCount(0);
  await write(ken, 'Does this work?');

  await offer(ken).waitFor();
});

test('the message is in sight at once, and is answered', async () => {
  const request = ada.getByRole('button', { name: /Does this work\?/ });
  await request.waitFor();
  await expect(ada.getByText('No chats yet')).toHaveCount(0);

  await request.click();
  await write(ada, 'It does.');

  await chatOf(ken).getByText('It does.', { exact: true }).waitFor();
});

test('the two can call each other', async () => {
  await press(ken, 'Voice call');
  await press(ada, 'Answer');

  for (const page of [ada, ken]) await receives(page);
  await hangUp(ada, ken);
});
