// A newcomer gets from a club's poster into its groups. Each test goes on where the one before has ended.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Node, privateNetwork } from '../nodes.mjs';
import { launch } from './browser.mjs';
import { chatRow, openPage, press, sees, write } from './user.mjs';

const [{ firstLink }] = await privateNetwork(new Node('first', { PARLEY_FIRST_GROUP: 'General' }));

let browser, ada, mara, poster;
before(async () => (browser = await launch()));
after(() => browser?.close());

const heading = (page, name) => page.getByRole('heading', { name }).first().waitFor();
const opened = (page, name) => page.locator('.chat-header').getByRole('heading', { name }).waitFor();

async function createGroup(title, ...switches) {
  await press(ada, 'New chat');
  await press(ada, 'New group');
  await ada.getByLabel('Group name').fill(title);
  for (const name of switches) await ada.getByRole('switch', { name }).click();
  await press(ada, 'Create group');
  await opened(ada, title);
}

test('the first admin lands in General, makes two more groups, and gets the poster’s link', async () => {
  ada = await openPage(browser, firstLink);
  await ada.getByLabel('Your name').fill('Ada');
  await ada.getByLabel('Name of your team or club').fill('Riverside Rowing');
  await press(ada, 'Create network');
  await opened(ada, 'General');
  await write(ada, 'Welcome aboard');
  await createGroup('News', 'Everybody joins automatically', 'Only admins post');
  await write(ada, 'The regatta is on Sunday');
  await createGroup('Juniors');
  await write(ada, 'Training is at six');

  await press(ada, 'Invite people');
  await press(ada, /^Poster/);
  await ada.getByRole('dialog', { name: 'Poster' }).getByRole('button', { name: 'Copy link' }).click();
  await ada.getByText('Link copied').last().waitFor();
  poster = await ada.evaluate(() => navigator.clipboard.readText());
  await ada.reload();
});

test('a newcomer on a phone asks to join, and still waits after a reload', async () => {
  mara = await openPage(browser, poster, { phone: true });
  await mara.getByLabel('Your name').fill('Mara');
  await press(mara, 'Ask to join');
  await heading(mara, 'Waiting for approval');

  await mara.reload();

  await heading(mara, 'Waiting for approval');
});

test('the admin approves, and the newcomer is in General and News with what was said there', async () => {
  await press(ada, /Mara. asks to join/);
  await press(ada, 'Approve: Mara');

  await opened(mara, 'General');
  await mara
    .locator('.chat-header')
    .getByText(/Open to everybody in .Riverside Rowing/)
    .waitFor();
  await sees(mara, 'Welcome aboard');
  await write(mara, 'Hello everybody');
  await chatRow(ada, 'Hello everybody').waitFor();
  await press(mara, 'Back');
  await chatRow(mara, 'The regatta is on Sunday').waitFor();
  assert.equal(await chatRow(mara, '').count(), 2);
});

test('she taps Juniors, and is in', async () => {
  await press(mara, 'Browse groups');
  await press(mara, /^Juniors/);

  await opened(mara, 'Juniors');
  await sees(mara, 'Training is at six');
  await ada
    .locator('.log')
    .getByText(/Mara.? joined\./)
    .waitFor();
});
