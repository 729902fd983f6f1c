// Links that open a chat, in a page that holds its user's own keys. Each test continues from the previous one.
import { after, before, test } from 'node:test';
import { Node } from '../nodes.mjs';
import { launch } from './browser.mjs';
import { expect } from './expect.mjs';
import { addressOf, chatRow, confirm, newGroup, openAdvanced, openPage, press, sees, start, write } from './user.mjs';

const { url } = await new Node('local').start();

let browser, ada, ben, toAda, toGroup;
before(async () => (browser = await launch()));
after(() => browser?.close());

test('a link to a user waits for the new account, and asks before it starts the dialog', async () => {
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
