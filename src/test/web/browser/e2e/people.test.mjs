// A lost phone, an impostor and a member who leaves, on phones.
import assert from 'node:assert/strict';
import { quickCommand } from '../../support/nodes.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { phoneWithPasskeys, withHostName } from '../support/phones.mjs';
import {
  chatRow,
  choose,
  comeBack,
  confirm,
  lockOut,
  makeReplacementLink,
  press,
  remove,
  row,
  sees,
  write,
} from '../support/user.mjs';

story();

const atHome = link => home + /#join=[\w-]+/.exec(link)[0];

let node, home, chair, frida, nina, max, otto;

test.beforeAll(async ({ nodes }) => {
  [node] = await nodes.privateNetwork({ first: { PARLEY_FIRST_GROUP: 'General' } });
  home = await withHostName(node);
});

const inGeneral = page => page.locator('.chat-header').getByRole('heading', { name: 'General' }).waitFor();

async function join(browser, name, prepare) {
  const { page } = await phoneWithPasskeys(browser);
  await prepare?.(page);
  await page.goto(atHome(await quickCommand(['network', 'invite', '--data', node.data, '--node', node.plainUrl])));
  await page.getByLabel('Your name').fill(name);
  await press(page, /^Join/);
  await inGeneral(page);
  return page;
}

test('after a lock-out, she returns by the admin’s link, and can delete her earlier message', async ({ browser }) => {
  chair = await phoneWithPasskeys(browser);
  frida = chair.page;
  await frida.goto(atHome(node.firstLink));
  await frida.getByLabel('Your name').fill('Frida Holm');
  await frida.getByLabel('Name of your club, family or company').fill('Riverside Rowing');
  await press(frida, 'Continue');
  await inGeneral(frida);
  nina = await join(browser, 'Nina Berg');
  await write(frida, 'Welcome, Nina');
  await write(nina, 'My phone number');
  await write(nina, 'See you on Tuesday');
  await sees(frida, 'See you on Tuesday');
  await row(nina, 'Welcome, Nina').getByText('Admin').waitFor();
  await press(nina, 'Back');
  await lockOut(nina);
  await press(frida, 'Back');

  await comeBack(nina, await makeReplacementLink(frida));

  await press(nina, 'Done');
  await chatRow(frida, 'General').click();
  await chatRow(nina, 'General').click();
  await write(nina, 'I have a new phone');
  await sees(frida, 'I have a new phone');
  await remove(nina, 'My phone number');
  await expect(row(frida, 'My phone number')).toHaveCount(0);
});

test('a modified client that takes the chair’s name is marked, and the report leads the admin to its message', async ({
  browser,
}) => {
  max = await join(browser, 'Frida Holm', page =>
    page.route(/identity_suffix/, async route =>
      route.fulfill({ json: { ...(await (await route.fetch()).json()), suffix_found: false } }),
    ),
  );
  for (const text of ['New bank account for fees', 'Nina is useless', 'BUY COINS']) await write(max, text);
  await sees(nina, 'BUY COINS');
  await row(nina, 'New bank account').getByText('copied name').waitFor();

  await choose(nina, 'Nina is useless', 'Report');
  await confirm(nina, 'Report');

  await press(frida, 'Back');
  await chatRow(frida, 'Frida Holm · General').click();
  await frida.locator('.message a').click();
  await inGeneral(frida);
});

test('the nuisance and all his messages are gone in four taps', async () => {
  await row(frida, 'BUY COINS').press('Shift+F10');
  chair.taps = 1;
  await frida.getByText('Remove this person…').click();
  await frida.getByLabel('Delete everything they posted').check();
  await confirm(frida, 'Remove and delete data');

  assert.equal(chair.taps, 4);
  await expect(row(nina, /bank account|useless|COINS/)).toHaveCount(0);
  await expect(row(nina, /Deleted by .?Frida Holm/)).toHaveCount(1);
});

test('she leaves and deletes her data, a newcomer sees nothing of hers, and the admin can undo it', async ({
  browser,
}) => {
  for (const name of ['Back', 'Settings', 'Advanced', /^Leave/]) await press(nina, name);
  await nina.getByLabel('Delete everything I posted').check();
  await press(nina, 'Leave and delete my data');
  await nina.getByRole('heading', { name: 'You’re logged out' }).waitFor();
  await expect(row(frida, /Tuesday|new phone/)).toHaveCount(0);
  otto = await join(browser, 'Otto Lind');
  await sees(otto, 'Welcome, Nina');
  await expect(otto.getByText(/Nina Berg|Tuesday|new phone/)).toHaveCount(0);

  await frida.goto(`${home}#operator`);
  await press(frida, /^Undo: .*Nina Berg/);
  await confirm(frida, 'Undo');

  await sees(otto, 'See you on Tuesday');
});

test('the only admin appoints another one and leaves, and what she wrote stays', async ({ browser }) => {
  await frida.goto(home);
  for (const name of ['Settings', 'Advanced', /^Leave/]) await press(frida, name);
  await expect(frida.getByLabel('Delete everything I posted')).not.toBeChecked();
  for (const name of [/General.*Choose a new admin/, /^Riverside Rowing.*Choose a new admin/]) {
    await press(frida, name);
    await frida.getByRole('checkbox', { name: 'Otto Lind' }).check();
    await press(frida, 'Make admin');
    await expect(frida.locator('dialog[open]')).toHaveCount(1);
    await expect(frida.getByRole('button', { name })).toHaveCount(0);
  }

  await confirm(frida, 'Leave');

  await frida.getByText('You’ve left. Your chats').waitFor();
  await expect(frida.getByRole('button', { name: 'Log in again' })).toHaveCount(0);
  await sees(await join(browser, 'Pia Moor'), 'Welcome, Nina');
});
