// Ada in Berlin plans the weekly training, across the change to summer time. Ken is in Tokyo, at another node.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { PHONE } from '../support/browser.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import {
  chatRow,
  confirm,
  copyInviteLink,
  createGroup,
  linkAt,
  openPage,
  openRequest,
  press,
  start,
  write,
} from '../support/user.mjs';

const sheet = page => page.getByRole('dialog').last();
const button = (scope, name) => scope.getByRole('button', { name });

/** Ada and Ken are in the group Crew, which Ada has open. */
async function crew(browser, twoNodes, kensOptions) {
  const ada = await openPage(browser, twoNodes.url, { timezoneId: 'Europe/Berlin' });
  await start(ada, 'Ada');
  const ken = await openPage(browser, linkAt(twoNodes.elsewhere, await copyInviteLink(ada)), kensOptions);
  await start(ken, 'Ken');
  await write(ken, 'Hello');
  await openRequest(ada, 'Hello');
  await press(ada, 'Accept');
  await createGroup(ada, 'Crew', 'Ken');
  return { ada, ken };
}

async function newEvent(page, title) {
  await press(page, 'Attach');
  await page.locator('dialog[open] button', { hasText: 'Event' }).click();
  await page.getByLabel('Title').fill(title);
}

test('a club plans its weekly training in two time zones', async ({ browser, twoNodes }) => {
  const { ada, ken } = await crew(browser, twoNodes, { timezoneId: 'Asia/Tokyo' });

  await newEvent(ada, 'Training');
  await ada.getByLabel('Starts').fill('2021-03-22T10:00');
  await ada.getByText('The start is in the past').waitFor();
  await ada.getByLabel('Starts').fill('2031-03-22T10:00');
  await ada.getByRole('switch', { name: 'Repeat every week' }).check();
  await ada.getByLabel('Repeat until').fill('2033-04-05');
  await ada.getByText('The end must be after').waitFor();
  await ada.getByLabel('Repeat until').fill('2031-04-05');
  await confirm(ada, 'Send event');

  await press(ken, 'Upcoming');
  const dates = sheet(ken).getByRole('group', { name: 'Training' });
  await dates.nth(1).getByText('18:00').waitFor();
  await dates.nth(2).getByText('17:00').waitFor();
  await button(dates.first(), 'Yes').click();
  await ada.getByText('Coming: 1').waitFor();

  await press(ada, 'View event');
  await sheet(ada).locator('section', { hasText: 'Coming · 1' }).getByText('Ken').waitFor();
  await press(ada, 'Edit event');
  await ada.getByLabel('Starts').fill('2031-03-22T11:00');
  await ada.getByRole('switch', { name: 'Also all later dates' }).check();
  await press(ada, 'Change and tell everybody');
  await dates.nth(2).getByText('18:00').waitFor();
  await press(ada, 'Next date');
  await press(ada, 'Cancel this date');
  await ada.getByLabel('Reason').fill('Storm');
  await ada.context().setOffline(true);
  await press(ada, 'Cancel it and tell everybody');
  await sheet(ada).getByText('Can’t reach the server').waitFor();
  await ada.context().setOffline(false);
  await dates.nth(1).getByText('Storm').waitFor();
  await ken.keyboard.press('Escape');
  await chatRow(ken, 'Cancelled: Training').click();
  await button(ken, 'View this date').nth(1).click();
  await sheet(ken)
    .getByText(/29 Mar.*19:00/)
    .waitFor();
  await ken.keyboard.press('Escape');

  await press(ada, 'Next date');
  await button(ada, 'Remind those').click();
  await press(ada, 'Send reminders (1)');
  await chatRow(ken, 'Are you coming? Training').click();
  await ken.locator('.chat-header').getByText('Ada').waitFor();
  await sheet(ada).getByText('Last reminder').waitFor();
  await ken.locator('.words', { hasText: /Are you coming.*5 Apr/s }).waitFor();
  await ken.locator('.log').getByRole('button', { name: 'No', exact: true }).click();
  await press(ken, 'View this date');
  await sheet(ada).locator('section', { hasText: 'Not coming · 1' }).getByText('Ken').waitFor();

  const [download] = await Promise.all([ken.waitForEvent('download'), button(ken, 'Add to calendar').click()]);
  assert.equal(download.suggestedFilename(), 'Training.ics');
  const calendar = await readFile(await download.path(), 'utf8');
  assert.deepEqual(calendar.match(/(?<=^DTSTART:)\w+/gm), ['20310322T100000Z', '20310329T100000Z', '20310405T090000Z']);

  await ken.reload();
  await press(ken, 'Upcoming');
  await dates.first().getByRole('button', { name: 'Yes', pressed: true }).waitFor();
  await ken.keyboard.press('Escape');

  await press(ada, 'Edit event');
  await ada.getByLabel('Title', { exact: true }).fill('Regatta');
  await ada.getByLabel('Description (optional)').fill('Bring a towel');
  await ada.getByLabel('Starts').fill(new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 16));
  await press(ada, 'Change and tell everybody');
  const question = ken.getByRole('group', { name: /Are you coming.*Regatta/ });
  await button(question, 'Yes').click();
  await press(ken, 'Undo');
  await button(question, 'Yes').click();
  await question.waitFor({ state: 'hidden' });
  await press(ada, 'Cancel this date');
  await press(ada, 'Cancel it and tell everybody');
  await chatRow(ken, 'Cancelled: Regatta').click();
  await ken
    .getByRole('group', { name: 'Regatta' })
    .getByText(/^Next: .*22 Mar/)
    .waitFor();
});

test('a father answers for two siblings, of whom one is ill for a week', async ({ browser, twoNodes }) => {
  const { ada, ken } = await crew(browser, twoNodes, { timezoneId: 'Europe/Berlin' });
  await ken.setViewportSize({ ...PHONE, width: 320 });
  const inDays = days => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
  const listed = title =>
    sheet(ada)
      .locator('section', { hasText: new RegExp(`^${title} ·`) })
      .locator('.name');
  const answer = (scope, child, choice) =>
    button(scope.getByRole('group', { name: child, exact: true }), choice).click();
  await newEvent(ada, 'Training');
  await ada.getByLabel('Starts').fill(`${inDays(2)}T17:00`);
  await ada.getByRole('switch', { name: 'Repeat every week' }).check();
  await confirm(ada, 'Send event');
  await press(ada, 'View event');

  await ken.goBack();
  const question = ken.getByRole('group', { name: /Are you coming/ });
  await button(question, 'Yes').click();
  await expect(listed('Coming')).toHaveText(['Ken']);
  await chatRow(ken, 'Crew').click();
  await press(ken, 'View event');
  await press(ken, /^Answer for children or guests/);
  await ken.getByLabel('Name of one child').fill('Leo');
  await ken.getByLabel('Another name').fill('Emma');
  await press(ken, /^Only .?Leo and Emma/);
  await ken.getByLabel('Name of one child').waitFor({ state: 'detached' });
  await ken.keyboard.press('Escape');
  await ken.locator('dialog[open]').waitFor({ state: 'detached' });
  await press(ken, 'Back');
  for (const child of ['Leo', 'Emma']) await answer(question, child, 'Yes');
  await expect(listed('Coming')).toHaveText(['Emma', 'Leo']);

  await press(ada, 'Next date');
  await expect(listed('No answer yet')).toHaveText(['You', 'Emma', 'Leo']);
  await button(ada, 'Remind those').click();
  await press(ada, 'Send reminders (1)');
  await chatRow(ken, 'Are you coming? Training').click();
  await answer(ken.locator('.message'), 'Leo', 'Yes');
  await answer(ken.locator('.message'), 'Emma', 'No');
  await expect(listed('Coming')).toHaveText(['Leo']);
  await expect(listed('Not coming')).toHaveText(['Emma']);

  await press(ada, 'Next date');
  await expect(listed('No answer yet')).toHaveText(['You', 'Emma', 'Leo']);
  await press(ada, 'Cancel this date');
  await ada.getByLabel('Up to and including').fill(inDays(31));
  await press(ada, 'Cancel it and tell everybody');
  await sheet(ada).getByText('Undo the cancellation').waitFor();
  await ada.keyboard.press('Escape');
  await newEvent(ada, 'Match');
  await ada.getByLabel('Starts').fill(`${inDays(3)}T10:00`);
  await confirm(ada, 'Send event');

  await ken.goBack();
  await answer(question, 'Emma', 'No');
  await answer(question, 'Leo', 'Yes');
  await question.waitFor({ state: 'hidden' });
  await ada.getByRole('group', { name: 'Match' }).getByText('Coming: 1 · Not coming: 1').waitFor();
  await chatRow(ken, 'Match').click();
  const notices = ken.locator('.message', { hasText: 'Cancelled: Training' });
  await expect(notices).toHaveText([/All dates until .* \(3\)\s*Next: /s]);

  await ada.locator('.chat-header h1 button').click();
  await ada.locator('.details-pane, dialog[open]').getByRole('button', { name: /Ken/ }).click();
  await expect(sheet(ada)).toContainText(/Answers for \W?Leo and Emma/);
});
