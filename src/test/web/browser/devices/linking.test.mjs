// On day 200 a linked phone has all that the old device has.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { eventually, until } from '../../support/wait.mjs';
import { DAY, device, firstAdmin, inviteFriend, join, moveClocks, test, texts } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, confirm, newGroup, press, remove, sees, write } from '../support/user.mjs';

story();

/** Together they are larger than the quota. */
const FILES = ['map.bin', 'chart.bin'].map(name => ({
  name,
  mimeType: 'application/octet-stream',
  buffer: randomBytes(2_500_000),
}));

let a, ada, ben, phone;

async function say(from, to, text) {
  await write(from.page, text);
  await sees(to.page, text);
}

async function sendFile(from, to, file) {
  await from.page.locator('input[type=file]').setInputFiles(file);
  await say(from, to, `Here is ${file.name}`);
}

async function hasFile({ page }, { name, buffer }) {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, new RegExp(`^Save.*${name}`))]);
  const path = await download.path();
  assert.ok(buffer.equals(readFileSync(path)), name);
}

async function setTimer(page, name) {
  await page.locator('.chat-header h1 button').click();
  await press(page, /^Disappearing messages/);
  await page.getByRole('radio', { name }).check();
  await confirm(page, 'Save');
  await page.goBack();
  await page.locator('.details-pane').waitFor({ state: 'detached' });
}

async function pass(days) {
  await Promise.all([ada.close(), ben.close()]);
  await moveClocks(days * DAY);
  await chatRow(await ada.open(), 'Benny')
    .first()
    .click();
  await chatRow(await ben.open(), /^\W*Ada/).click();
}

test('two people meet at a node that keeps messages for 150 days', async ({ httpsNodes }) => {
  [a] = await httpsNodes.network('a');
  const limits = '--message-days 150 --quota 4MB --largest-file 3MB'.split(' ');
  ada = await firstAdmin(a, 'Ada');
  await a.manage('set', ...limits);
  const { page } = ada;
  ben = await join(await inviteFriend(page), 'Ben');
  await write(ben.page, 'Day 1');
  await chatRow(page, 'Day 1').click();
  await sendFile(ada, ben, FILES[0]);
});

test('she names and pins the chat, writes a note and creates a group', async () => {
  const { page } = ada;
  await page.locator('.chat-header h1 button').click();
  await press(page, 'Nickname');
  await page.getByRole('textbox', { name: 'Nickname' }).fill('Benny');
  await confirm(page, 'Save');
  await chatRow(page, 'Benny').click({ button: 'right' });
  await page.locator('dialog[open] button', { hasText: 'Pin' }).click();
  await press(page, 'New chat');
  await press(page, 'Note to self');
  await write(page, 'Buy rope');
  await press(page, 'New chat');
  await newGroup(page, 'Crew', { members: ['Benny'] });
  await write(page, 'Welcome aboard');
  await chatRow(ben.page, 'Welcome aboard').waitFor();
});

test('on day 70 they send a file, delete a message and let one disappear', async () => {
  await pass(70);
  await say(ben, ada, 'Day 70');
  await sendFile(ben, ada, FILES[1]);
  await hasFile(ada, FILES[1]);
  await say(ben, ada, 'Wrong chat');
  await remove(ben.page, 'Wrong chat');
  await setTimer(ben.page, /1 day/);
  await say(ben, ada, 'The gate code is 1234');
  await setTimer(ben.page, 'Off');
  await say(ben, ada, 'That was secret');
});

test('they talk until day 200', async () => {
  await pass(70);
  await say(ben, ada, 'Day 140');
  await pass(60);
  await say(ben, ada, 'Day 200');
  await ben.close();
  await a.expire();
});

test('both devices show the same digits and their progress, and go on after a restart', async () => {
  await press(ada.page, 'Settings');
  await press(ada.page, /^Account/);
  await press(ada.page, 'Link a new device');
  const code = await ada.page.locator('.device-code .secret').textContent();
  phone = await device(`${a.url}#device=${code.replaceAll(' ', '')}`, { phone: true });
  await phone.context.route('**/pieces/*', route => route.abort());
  await press(phone.page, 'Continue');
  const digits = await phone.page.locator('.digits').textContent();
  assert.match(digits, /^\d{20}$/);
  await expect(ada.page.locator('dialog .digits')).toHaveText(digits);
  await Promise.all([phone.page.waitForRequest('**/pieces/*'), press(ada.page, 'Link device')]);
  for (const { page } of [ada, phone])
    await page
      .getByRole('progressbar', { name: /^Copying/ })
      .first()
      .waitFor();
  // The node alone does not have the first days.
  await chatRow(phone.page, 'Day 200').waitFor();
  await expect(chatRow(phone.page, /Buy rope|Welcome aboard/)).toHaveCount(0);

  await Promise.all([ada, phone].map(async one => (await one.restart()).getByText('All chats copied').waitFor()));
});

test('the phone has every chat, message, file and setting', async () => {
  const { page } = phone;
  const rows = one => one.page.locator('.list-pane .chat-row').allTextContents();
  const messages = one => one.page.locator('.message').allTextContents();
  await chatRow(page, 'Benny').getByRole('img', { name: 'Pinned' }).waitFor();
  // Names and unread counts arrive apart from the texts.
  await until(async () => `${await rows(phone)}` === `${await rows(ada)}`, 'the same list on both devices');
  for (const [chat, first] of [
    ['Note to self', 'Buy rope'],
    ['Crew', 'Welcome aboard'],
    ['Day 200', 'Here is map.bin'],
  ]) {
    for (const one of [ada, phone]) {
      await chatRow(one.page, chat).click();
      await sees(one.page, first);
    }
    await eventually(async () => {
      const [copied, original] = [await texts(page), await texts(ada.page)];
      assert.deepEqual(copied, original);
      const [onPhone, onOldDevice] = [await messages(phone), await messages(ada)];
      assert.equal(onPhone.length, onOldDevice.length);
    });
    // Not retried: a deleted or expired message must not show even for a moment.
    const shown = await page.locator('body').textContent();
    assert.doesNotMatch(shown, /Wrong chat|gate code|missing|can’t/i);
    await page.goBack();
  }

  await chatRow(page, 'Day 200').click();
  for (const file of FILES) await hasFile(phone, file);
});

test('the quota is free again', async () => {
  await ada.page.locator('input[type=file]').setInputFiles({ ...FILES[0], buffer: randomBytes(2_900_000) });
  await say(ada, phone, 'One more');
});
