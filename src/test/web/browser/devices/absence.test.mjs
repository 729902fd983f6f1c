// A tablet lies in a drawer while its owner uses a laptop.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { copyOf, DAY, firstAdmin, inviteFriend, join, moveClocks, test, texts } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, press, sees, write } from '../support/user.mjs';

story();

const WITH_GAP = ['Day 0', 'Day 50', 'Day 100', 'Day 200', 'Day 300'];

let a, laptop, tablet, ben, backup;
let today = 0;

async function talkOnDay(day) {
  await Promise.all([laptop.close(), ben.close()]);
  await moveClocks((day - today) * DAY);
  today = day;
  await chatRow(await laptop.open(), 'Ben').click();
  await chatRow(await ben.open(), 'Ada').click();
  await write(ben.page, `Day ${day}`);
  await sees(laptop.page, `Day ${day}`);
}

async function assertChat(expected) {
  await tablet.page.goto(a.url);
  await chatRow(tablet.page, 'Ben').click();
  for (const text of expected) await sees(tablet.page, text);
  await expect.poll(() => texts(tablet.page)).toStrictEqual(expected);
}

async function openBackups({ page }) {
  for (const name of ['Settings', 'Advanced', /^Backup file/]) await press(page, name);
}

async function restore(buffer, outcome) {
  await openBackups(tablet);
  await press(tablet.page, 'Restore chats from a file');
  const sheet = tablet.page.getByRole('dialog');
  await sheet.locator('input[type=file]').setInputFiles({ name: 'backup', mimeType: 'text/plain', buffer });
  await press(sheet, 'Continue');
  await tablet.page.getByText(outcome).first().waitFor();
}

test('after 100 days the tablet catches up, and finds a message in a chat that it has not opened', async ({
  httpsNodes,
}) => {
  [a] = await httpsNodes.network('a');
  laptop = await firstAdmin(a, 'Ada');
  await a.manage('set', '--message-days', '150');
  ben = await join(await inviteFriend(laptop.page), 'Ben');
  await write(ben.page, 'Day 0');
  await chatRow(laptop.page, 'Day 0').click();
  tablet = await copyOf(laptop);
  await tablet.close();
  for (const day of [50, 100]) await talkOnDay(day);

  const page = await tablet.open();
  await chatRow(page, 'Day 100').waitFor();
  await page.getByRole('searchbox').fill('50');
  await page.getByText('Day 50').waitFor();
  await assertChat(['Day 0', 'Day 50', 'Day 100']);
  const warnings = await page.getByText('may be missing').count();
  assert.equal(warnings, 0);
  await tablet.close();
});

test('after longer than the node keeps messages, it says which period is missing', async () => {
  for (const day of [120, 200, 300]) await talkOnDay(day);
  await ben.close();
  await a.expire();
  const page = await tablet.open();
  await page.getByText(/Messages from .+ to .+ may be missing/).waitFor();
  await assertChat(WITH_GAP);
});

test('a damaged backup changes nothing', async () => {
  await openBackups(laptop);
  const [download] = await Promise.all([laptop.page.waitForEvent('download'), press(laptop.page, 'Save backup file')]);
  backup = readFileSync(await download.path());
  await laptop.close();
  await restore(backup.subarray(0, -1), 'This backup file is damaged');
  await assertChat(WITH_GAP);
});

test('a backup for which the browser has no room changes nothing', async () => {
  await tablet.close();
  const page = await tablet.open('about:blank');
  const browser = await page.context().newCDPSession(page);
  await browser.send('Storage.overrideQuotaForOrigin', { origin: new URL(a.url).origin, quotaSize: 1 });
  await page.goto(a.url);
  await restore(backup, 'doesn’t have enough space for the backup');
  await tablet.restart();
  await assertChat(WITH_GAP);
});

test('the backup of the laptop fills the gap', async () => {
  await restore(backup, 'Chats restored');
  await assertChat(WITH_GAP.toSpliced(3, 0, 'Day 120'));
  await expect(tablet.page.getByText('may be missing')).toHaveCount(0);
});
