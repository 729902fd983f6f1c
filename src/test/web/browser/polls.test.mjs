// A club on two nodes finds a day for its outing.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { browser, createGroup, elsewhere, node } from './two-nodes.mjs';
import { chatRow, confirm, copyInviteLink, openPage, openRequest, press, start, write } from './user.mjs';

async function attach(page, what) {
  await press(page, 'Attach');
  await page.locator('dialog[open] button', { hasText: what }).click();
}

const counted = (page, name) => page.getByRole('button', { name }).waitFor();

test('a club votes on a day, and puts the event into its calendars', async () => {
  const ada = await openPage(browser, node);
  await start(ada, 'Ada');
  const ken = await openPage(browser, `${elsewhere}#${await copyInviteLink(ada)}`, { timezoneId: 'Asia/Tokyo' });
  await start(ken, 'Ken');
  await write(ken, 'Hello');
  await openRequest(ada, 'Hello');
  await press(ada, 'Accept');
  await createGroup(ada, 'Crew', 'Ken');

  await attach(ada, 'Poll');
  await ada.getByLabel('Question').fill('Which day?');
  await ada.getByLabel(/Option.*1/).fill('Saturday');
  await ada.getByLabel(/Option.*2/).fill('Sunday');
  await confirm(ada, 'Send poll');
  await chatRow(ken, 'Which day?').click();
  await ken.getByRole('checkbox', { name: 'Saturday' }).click();
  await counted(ada, /^1 vote for .Saturday/);
  await ken.getByRole('checkbox', { name: 'Sunday' }).click();
  await counted(ada, /^0 votes for .Saturday/);
  await press(ada, 'Show votes');
  await ada.getByRole('dialog', { name: '1 person voted' }).getByText('Ken').waitFor();
  await ada.keyboard.press('Escape');
  await ada.getByRole('checkbox', { name: 'Sunday' }).click();
  await counted(ken, /^2 votes for .Sunday/);

  await attach(ada, 'Event');
  await ada.getByLabel('What and where').fill('Outing, at the boathouse');
  await ada.getByLabel('Starts').fill('2031-04-13T09:30');
  await confirm(ada, 'Send event');
  await ken.getByRole('group', { name: 'Outing' }).getByText('16:30').waitFor();
  await ken.getByRole('checkbox', { name: 'Maybe' }).click();
  await counted(ada, /^1 vote for .Maybe/);
  const [download] = await Promise.all([ken.waitForEvent('download'), press(ken, 'Add to calendar')]);
  assert.equal(download.suggestedFilename(), 'Outing, at the boathouse.ics');
  const calendar = await readFile(await download.path(), 'utf8');
  assert.match(calendar, /^DTSTART:20310413T073000Z\r$/m);

  await ken.reload();
  await ken.getByRole('checkbox', { name: 'Sunday', checked: true }).waitFor();
});
