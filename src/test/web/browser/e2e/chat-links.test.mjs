// Links that open a chat, in a page that holds its user's own keys.
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import {
  addressOf,
  chatRow,
  confirm,
  newGroup,
  openAdvanced,
  openPage,
  press,
  sees,
  start,
  write,
} from '../support/user.mjs';

story();

let url, ada, ben, toAda, toGroup, toMessage;

test.beforeAll(async ({ nodes }) => {
  ({ url } = await nodes.start('local'));
});

test('a link to a user waits for the new account, and asks before it starts the dialog', async ({ browser }) => {
  ada = await openPage(browser, url);
  await start(ada, 'Ada');
  toAda = `${url}#chat=${await addressOf(ada)}`;

  ben = await openPage(browser, toAda);
  await ben.getByLabel('Your name').waitFor();
  await ben.reload();
  await start(ben, 'Ben');

  await press(ben.locator('.invited'), 'Start chat');
  await write(ben, 'Hello');
  await sees(ben, 'Hello');
});

test('a link opens a dialog that exists in an open tab, and leaves no trace in the URL', async () => {
  await press(ben, 'New chat');
  const created = ben.waitForRequest(request => request.method() === 'POST' && request.url().includes('/ops'));
  await newGroup(ben, 'Crew', { members: ['Ada'] });
  toGroup = `${url}#chat=${/groups\/(\w+)/.exec((await created).url())[1]}`;
  await ben.getByRole('heading', { name: 'Crew' }).waitFor();

  await ben.goto(toAda);

  await sees(ben, 'Hello');
  await expect(ben).toHaveURL(url);
});

const found = page => page.locator('.message[data-marked=found]');

async function copyLink(page, text) {
  const message = page.locator('.message', { hasText: text });
  await message.getByRole('img', { name: /^(Sent|Read)/ }).waitFor();
  await page.evaluate(() => {
    window.copied = undefined;
    navigator.clipboard.writeText = async text => void (window.copied = text);
  });
  await message.locator('.bubble').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Copy link' }).click();
  await page.waitForFunction(() => window.copied);
  return page.evaluate(() => window.copied);
}

test('the link to a message of a dialog opens it for the other user too', async () => {
  toMessage = await copyLink(ben, 'Hello');
  expect(toMessage).toMatch(/\/#chat=[\da-f]{64}&message=[\da-f]{64}$/);

  await ada.goto(toMessage);

  await expect(found(ada)).toContainText('Hello');
  await expect(ada).toHaveURL(url);
});

test('a link that is tapped in a message opens in place, and Back returns', async () => {
  await chatRow(ben, 'Crew').click();
  await ben.getByRole('heading', { name: 'Crew' }).waitFor();
  await write(ben, toMessage);

  await ben.locator('.message a').click();

  await expect(found(ben)).toContainText('Hello');
  expect(ben.context().pages()).toHaveLength(1);
  await ben.goBack();
  await ben.getByRole('heading', { name: 'Crew' }).waitFor();
});

test('a link opens a message that was sent while the page was closed', async () => {
  await ada.goto('about:blank');
  await chatRow(ben, 'Hello').click();
  await sees(ben, 'Hello');
  await write(ben, 'Hello again');

  await ada.goto(await copyLink(ben, 'Hello again'));

  await expect(found(ada)).toContainText('Hello again');
});

test('a link says so if its message is gone, or if the user is not in its chat', async () => {
  await ada.goto(toMessage.replace(/\w+$/, 'ab'.repeat(32)));
  await ada.getByText('The original message is no longer available.').waitFor();

  await ada.goto(toMessage.replace(/chat=\w+/, `chat=${'ab'.repeat(32)}`));
  await ada.getByText('This link is for a chat that you’re not in.').waitFor();
});

test('a link opens a group whose chat the member has deleted', async () => {
  await chatRow(ben, 'Crew').click({ button: 'right' });
  await ben.getByRole('menuitem', { name: 'Delete chat' }).click();
  await expect(chatRow(ben, 'Crew')).toHaveCount(0);

  await ben.goto(toGroup);

  await ben.getByRole('heading', { name: 'Crew' }).waitFor();
  await write(ben, 'Back again');
  await chatRow(ben, 'Back again').waitFor();
});

test('a link to a group waits for the passphrase, and opens it only once', async () => {
  await openAdvanced(ben);
  await ben.getByRole('switch', { name: /Lock with a passphrase/ }).click();
  for (const index of [0, 1]) await ben.locator('[type=password]').nth(index).fill('high water');
  await confirm(ben, 'Set passphrase');
  await ben.goto('about:blank');

  await ben.goto(toGroup);
  await ben.locator('[type=password]').fill('high water');
  await ben.keyboard.press('Enter');

  await ben.getByRole('heading', { name: 'Crew' }).waitFor();
  await chatRow(ben, 'Hello').click();
  await write(ben, 'Still here');
  await sees(ben, 'Still here');
});
