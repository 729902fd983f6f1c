// A club on two nodes finds a day for its outing.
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

async function attach(page, what) {
  await press(page, 'Attach');
  await page.locator('dialog[open] button', { hasText: what }).click();
}

const counted = (page, name) => page.getByRole('button', { name }).waitFor();

test('a club votes on a day', async ({ browser, twoNodes }) => {
  const ada = await openPage(browser, twoNodes.url);
  await start(ada, 'Ada');
  const ken = await openPage(browser, linkAt(twoNodes.elsewhere, await copyInviteLink(ada)));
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

  await ken.reload();
  await ken.getByRole('checkbox', { name: 'Sunday', checked: true }).waitFor();
});
