// Twelve words bring everything back after 200 days.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { directory, parley, parleyWith } from '../../support/nodes.mjs';
import { DAY, device, firstAdmin, inviteFriend, join, moveClocks, test, texts } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, confirm, newGroup, press, sees, write } from '../support/user.mjs';

story();

const DAYS = [0, 70, 140, 200];
const inDialog = DAYS.flatMap(day => [`Question ${day}`, `Answer ${day}`]);
const inGroup = DAYS.map(day => `Training ${day}`);

let a, b, ada, ben, phone, words;

const field = page => page.getByRole('textbox', { name: 'Recovery words' });
const receipts = page => page.getByRole('switch', { name: 'Read receipts' });

async function writeDown(page) {
  await press(page, /^Recovery words/);
  await press(page, 'Show words');
  await expect(page.locator('.word-list .name')).toHaveCount(12);
  const shown = await page.locator('.word-list .name').allTextContents();
  await press(page, 'I’ve written them down');
  await confirm(page, 'Done');
  await page.getByText('aren’t stored on this device').waitFor();
  await press(page, 'Back');
  return shown;
}

async function newPhone() {
  const one = await device(b.url, { phone: true });
  await press(one.page, 'I’m already a member');
  await press(one.page, 'Other ways to log in');
  await press(one.page, 'Enter recovery words');
  return one;
}

async function enter(page, all) {
  await field(page).fill(all.join(' '));
  await press(page, 'Restore account');
}

async function sendIn(page, row, text) {
  await chatRow(page, row).click();
  await page.locator('.chat-header h1', { hasText: row }).waitFor();
  await write(page, text);
}

async function talk(day) {
  await sendIn(ben.page, /^\W*Ada/, `Question ${day}`);
  await chatRow(ada.page, `Question ${day}`).waitFor();
  await sendIn(ada.page, /^\W*Ben/, `Answer ${day}`);
  await sees(ben.page, `Answer ${day}`);
}

async function train(day) {
  await sendIn(ben.page, 'Rowing', `Training ${day}`);
  await chatRow(ada.page, `Training ${day}`).waitFor();
}

test('the page marks the words until they are written down', async ({ httpsNodes }) => {
  [a, b] = await httpsNodes.network('a', 'b');
  ada = await firstAdmin(a, 'Ada');
  const { page } = ada;
  ben = await join(await inviteFriend(page), 'Ben', { at: b });
  await talk(0);
  await page.locator('.chat-header h1 button').click();
  await press(page, 'Nickname');
  await page.getByRole('textbox', { name: 'Nickname' }).fill('Benny');
  await confirm(page, 'Save');
  await press(page, 'New chat');
  await newGroup(page, 'Rowing', { members: ['Benny'] });
  await train(0);
  await chatRow(page, 'Rowing').click({ button: 'right' });
  await page.locator('dialog[open] button', { hasText: 'Pin' }).click();

  await press(page, 'Settings');
  await page.getByText('Not saved').waitFor();
  await receipts(page).click();
  await press(page, /^Account/);
  words = await writeDown(page);
  await expect(page.getByText('Not saved')).toHaveCount(0);
  await press(page, 'Back');
  await receipts(page).waitFor();
  await press(page, 'Back');
  await chatRow(page, 'Rowing').waitFor();
});

test('the words of the page open its messages in the terminal', async () => {
  writeFileSync(`${directory}/passphrase`, 'secret');
  const key = ['--key', 'ada.json', '--passphrase-file', 'passphrase'];
  await parleyWith({ input: words.join(' ') }, 'key', 'import', '--light', ...key);
  const inbox = await parley('chat', '--node', a.plainUrl, ...key, 'inbox');
  assert.match(inbox, /Training 0[^]*Answer 0/);
});

test('two people talk for 200 days', async () => {
  for (const [before, day] of DAYS.slice(1).entries()) {
    await Promise.all([ada, ben].map(({ page }) => page.goto('about:blank')));
    await moveClocks((day - DAYS[before]) * DAY);
    for (const { page, home } of [ada, ben]) await page.goto(home);
    await talk(day);
    await train(day);
  }
  await ada.close();
});

test('a wrong word gets a clear message and changes nothing', async () => {
  phone = await newPhone();
  const { page } = phone;
  await enter(page, words.with(6, 'harbour'));
  await page.getByRole('alert').getByText('Check word 7').waitFor();
  await enter(page, Array(12).fill('zoo'));
  await page.getByText('One of these words is wrong').waitFor();
  await enter(page, Array(12).fill('zoo').with(11, 'wrong'));
  await page.getByRole('dialog', { name: 'No account here has these words' }).waitFor();

  await page.reload();
  await press(page, 'I’m already a member');
  await press(page, 'Other ways to log in');
  await press(page, 'Enter recovery words');
});

test('a phone from the words alone has all chats, messages and settings', async () => {
  const { page } = phone;
  await enter(page, words);
  await chatRow(page, 'Rowing').getByRole('img', { name: 'Pinned' }).waitFor();
  await chatRow(page, 'Answer 200').getByText('Benny').waitFor();
  for (const all of [inDialog, inGroup]) {
    await chatRow(page, all.at(-1)).click();
    for (const text of all) await sees(page, text);
    await expect.poll(() => texts(page)).toStrictEqual(all);
    await press(page, /^Back/);
  }
  await press(page, 'Settings');
  await expect(receipts(page)).not.toBeChecked();
});

test('the phone locks the lost device out, and then only its new words work', async () => {
  const { page } = phone;
  await press(page, /^Account/);
  await press(page, /^I lost a device/);
  await press(page, 'Lock out my other devices');
  await page.getByRole('heading', { name: 'Your old account is locked' }).waitFor();
  const newWords = await writeDown(page);
  await press(page, 'Done');
  await sendIn(page, 'Rowing', 'I have a new phone');
  await sees(ben.page, 'I have a new phone');

  const tablet = await newPhone();
  await enter(tablet.page, words);
  await tablet.page.getByText('That account was replaced').waitFor();
  await enter(tablet.page, newWords);
  await chatRow(tablet.page, 'I have a new phone').getByRole('img', { name: 'Pinned' }).waitFor();
});
