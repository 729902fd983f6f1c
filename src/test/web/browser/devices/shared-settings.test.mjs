// Devices agree, also after 400 days.
import { DAY, device, firstAdmin, inviteFriend, join, moveClocks, test } from '../support/devices.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, confirm, openAdvanced, press, sees, write } from '../support/user.mjs';

story();

let a, b, ada, phone, words;

const isSent = response => response.request().method() === 'POST' && response.url().endsWith('/messages');

async function choose(page, text, item) {
  await chatRow(page, text).click({ button: 'right' });
  await page.locator('dialog[open] button', { hasText: item }).first().click();
}

test('a user names and pins a friend, and writes a note', async ({ httpsNodes }) => {
  [a, b] = await httpsNodes.network('a', 'b');
  await a.keepMessagesFor(365);
  ada = await firstAdmin(a, 'Ada');
  const { page } = ada;
  const ben = await join(await inviteFriend(page), 'Ben');
  await write(ben.page, 'See you next year');
  await chatRow(page, 'See you next year').click();
  await ben.close();
  await page.locator('.chat-header h1 button').click();
  await press(page, 'Nickname');
  await page.getByRole('textbox', { name: 'Nickname' }).fill('Benny');
  await confirm(page, 'Save');
  await choose(page, 'Benny', 'Pin');

  await press(page, 'New chat');
  await press(page, 'Note to self');
  await write(page, 'Buy rope');
  await sees(page, 'Buy rope');

  await press(page, 'Settings');
  for (const name of [/^Account/, /^Recovery words/]) await press(page, name);
  await press(page, 'Show words');
  words = (await page.locator('.word-list .name').allTextContents()).join(' ');
  await press(page, 'Back');
});

test('on day 400 a phone with only the words has the nickname and the pin', async () => {
  for (const days of [200, 200]) {
    await ada.close();
    await moveClocks(days * DAY);
    await ada.open('about:blank');
    await Promise.all([ada.page.waitForResponse(isSent), ada.page.goto(a.url)]);
  }
  phone = await device(b.url, { phone: true });
  await press(phone.page, 'I’m already a member');
  await press(phone.page, 'Other ways to log in');
  await press(phone.page, /recovery words/i);
  await phone.page.getByLabel('Recovery words').fill(words);
  await phone.page.keyboard.press('Enter');
  await chatRow(phone.page, 'Benny').getByRole('img', { name: 'Pinned' }).waitFor();
});

test('the first device tells of the phone, takes its changes, and drops it from the list at its log-out', async () => {
  await ada.page.getByText('A new device logged in').waitFor();
  await choose(phone.page, 'Benny', 'Unpin');
  await chatRow(ada.page, 'Benny').getByRole('img', { name: 'Pinned' }).waitFor({ state: 'detached' });
  await press(ada.page, 'Show devices');
  const others = ada.page.getByText('Active today');
  await others.waitFor();
  await openAdvanced(phone.page);
  await press(phone.page, 'Log out on this device');
  await phone.page.locator('dialog[open] .button.danger').click();
  await others.waitFor({ state: 'detached' });
});
