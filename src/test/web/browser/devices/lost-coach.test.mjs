// A coach loses the phone with his only login.
import { device, firstAdmin, inviteFriend, join, test } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, confirm, newGroup, press, sees, start, write } from '../support/user.mjs';

story();

let ada, coach, mia, ben;

const rows = (page, title) => chatRow(page, new RegExp(`^\\W*${title}`));
const sheet = page => page.getByRole('dialog');
const messageField = page => page.getByRole('textbox', { name: 'Message', exact: true });

async function createGroup(title, type) {
  await press(coach, 'New chat');
  await newGroup(coach, title, { members: ['Mia', 'Ben'], type });
  await coach.locator('.chat-header').getByRole('heading', { name: title }).waitFor();
}

/** Opens the details of the open group, and checks that the user may manage it. */
async function expectAdmin(page, title) {
  await page.locator('.chat-header').getByRole('button', { name: title }).click();
  await page.locator('.details').getByRole('button', { name: 'Add', exact: true }).waitFor();
  await page.goBack();
}

async function expectUpcoming(page, count) {
  await press(page, 'Upcoming');
  await expect(sheet(page).getByRole('group', { name: 'Training' })).toHaveCount(count);
  await page.keyboard.press('Escape');
}

test('the coach of a team and of a private group loses his phone, and the parents are told to wait', async ({
  httpsNodes,
}) => {
  const [node] = await httpsNodes.network('a');
  ada = (await firstAdmin(node, 'Ada')).page;
  const link = await inviteFriend(ada);
  const phone = await join(link, 'Tom');
  [coach, mia, ben] = [phone.page, (await join(link, 'Mia')).page, (await join(link, 'Ben')).page];
  await createGroup('Tigers', /^Team or topic/);
  await createGroup('Lions', /^Private group/);
  await press(coach, 'Attach');
  await coach.locator('dialog[open] button', { hasText: 'Event' }).click();
  await coach.getByLabel('Title').fill('Training');
  await coach.getByLabel('Starts').fill(new Date(Date.now() + 10 * 86_400_000).toISOString().slice(0, 16));
  await confirm(coach, 'Send event');
  for (const parent of [mia, ben]) await chatRow(parent, 'Training').click();
  await phone.close();

  await press(ada, 'Settings');
  await press(ada, /^Administration/);
  await press(ada, /Options for .Tom/);
  await ada.locator('dialog[open] button', { hasText: 'Replace a lost account' }).click();
  await press(ada, 'Lock out and create link');

  await mia.getByText(/no admin any more.*wait for .?Tom/).waitFor();
});

test('his new account is an admin of the team again, without anybody’s help', async () => {
  await sheet(ada).getByRole('button', { name: 'Copy link' }).click();
  await ada.getByText('Link copied').last().waitFor();
  coach = (await device(await ada.evaluate(() => navigator.clipboard.readText()))).page;
  await start(coach, 'Tom');
  await press(coach, 'Done');

  await rows(coach, 'Tigers').click();

  await expectAdmin(coach, 'Tigers');
  await write(coach, 'I am back');
  await chatRow(mia, 'I am back').waitFor();
  await expect(rows(coach, 'Lions')).toHaveCount(0);
});

test('a parent starts the private group again, and has to decide whether he is its admin', async () => {
  await mia.getByText(/wait for/).waitFor({ state: 'detached' });
  await press(mia, 'Start group again');
  await expect(sheet(mia).getByRole('radiogroup')).toContainText(/Tom.* has a new account.*Ada.* confirmed this/);
  await expect(sheet(mia).getByRole('button', { name: 'Start again' })).toBeDisabled();

  await mia.getByRole('radio', { name: 'Yes, as an admin' }).check();
  await confirm(mia, 'Start again');

  await rows(coach, 'Lions').click();
  await coach.locator('.log').getByRole('group', { name: 'Training' }).waitFor();
  await expectAdmin(coach, 'Lions');
  await write(coach, 'Thank you');
  await sees(mia, 'Thank you');
  await expect(rows(mia, 'Lions')).toHaveCount(1);
  await expectUpcoming(mia, 1);
});

test('another parent follows, and has one chat and one schedule', async () => {
  await ben.getByText(/Mia.* has started this group again/).waitFor();

  await press(ben, 'Move to the new group');
  await confirm(ben, 'Move and archive');

  await sees(ben, 'Thank you');
  await expect(rows(ben, 'Lions')).toHaveCount(1);
  await expectUpcoming(ben, 1);
});

test('the archived chat is read-only, and leads to the new group', async () => {
  await press(ben, /^Archived/);
  await rows(ben, 'Lions').click();

  await ben.getByText('read-only while it’s archived').waitFor();
  await expect(messageField(ben)).toHaveCount(0);
  await expect(ben.locator('.log').getByRole('button', { name: 'Yes', disabled: false })).toHaveCount(0);
  await press(ben, 'Open new group');
  await sees(ben, 'Thank you');
});
