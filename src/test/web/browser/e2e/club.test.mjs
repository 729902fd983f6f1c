// A newcomer gets from a club's poster into its groups.
import assert from 'node:assert/strict';
import { quickCommand } from '../../support/nodes.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { asInstalled, IPHONE, phoneWithPasskeys, withHostName } from '../support/phones.mjs';
import { chatRow, newGroup, openPage, press, sees, write } from '../support/user.mjs';

story({ full: true });

const atHome = link => home + /#join=[\w-]+/.exec(link)[0];
const manage = (...words) => quickCommand(['network', ...words, '--data', node.data, '--node', node.plainUrl]);

let node, home, ada, iphone, mara, poster;

test.beforeAll(async ({ nodes }) => {
  [node] = await nodes.privateNetwork({ first: { PARLEY_FIRST_GROUP: 'General' } });
  home = await withHostName(node);
});

const heading = (page, name) => page.getByRole('heading', { name }).first().waitFor();
const opened = (page, name) => page.locator('.chat-header').getByRole('heading', { name }).waitFor();

async function createGroup(title, type) {
  await press(ada, 'New chat');
  await newGroup(ada, title, { type });
  await opened(ada, title);
}

test('the first admin lands in General, makes two more groups, and gets the poster’s link', async ({ browser }) => {
  ada = await openPage(browser, atHome(node.firstLink), { permissions: ['notifications'] });
  await ada.getByLabel('Your name').fill('Ada');
  await ada.getByLabel('Name of your club, family or company').fill('Riverside Rowing');
  await press(ada, 'Continue');
  await opened(ada, 'General');
  await write(ada, 'Welcome aboard');
  await createGroup('News', /^Announcements/);
  await write(ada, 'The regatta is on Sunday');
  await createGroup('Juniors', /^Team or topic/);
  await write(ada, 'Training is at six');

  await press(ada, 'New chat');
  await press(ada, 'Invite people');
  await ada.getByRole('switch', { name: 'Approve new members' }).click();
  await ada.getByText('Never expires').waitFor();
  await press(ada, 'Copy link');
  await ada.getByText('Link copied').last().waitFor();
  poster = await ada.evaluate(() => navigator.clipboard.readText());
  const link = await manage('invite', '--approval');
  assert.equal(atHome(link), poster);
  await ada.reload();
  await chatRow(ada, 'Juniors').click();
});

test('a newcomer asks to join in the app that she has installed, and still waits after a reload', async ({
  browser,
}) => {
  iphone = await phoneWithPasskeys(browser, { userAgent: IPHONE, permissions: ['notifications'] });
  mara = iphone.page;
  await mara.goto(poster);
  await mara.getByText('First add the app to your Home Screen').waitFor();
  await mara.addInitScript(asInstalled);
  await iphone.openAnew(poster);
  await mara.getByLabel('Your name').fill('Mara');
  await press(mara, 'Ask to join');
  await heading(mara, 'Waiting for approval');

  await mara.reload();

  await heading(mara, 'Waiting for approval');
});

test('the admin approves, and the newcomer is in General and News with what was said there', async () => {
  await press(ada, /Mara. asks to join/);
  await press(ada, 'Approve: Mara');

  await press(mara, 'Turn on notifications');
  await opened(mara, 'General');
  await mara.locator('.chat-header').getByText('2 members').waitFor();
  await sees(mara, 'Welcome aboard');
  await write(mara, 'Hello everybody');
  await chatRow(ada, 'Hello everybody').waitFor();
  await press(mara, 'Back');
  await chatRow(mara, 'The regatta is on Sunday').waitFor();
  await expect(chatRow(mara, '')).toHaveCount(2);
});

test('she taps Juniors, and is in', async () => {
  await press(mara, 'Browse groups');
  await press(mara, /^Juniors/);

  await opened(mara, 'Juniors');
  await sees(mara, 'Training is at six');
  await ada
    .locator('.log')
    .getByText(/Mara.? joined\./)
    .waitFor();
});

test('the people who were chosen for an open group are in it at once', async () => {
  await press(ada, 'New chat');
  await newGroup(ada, 'Masters', { members: ['Mara'], type: /^Team or topic/ });
  await write(ada, 'Bring your own oars');

  await chatRow(mara, 'Bring your own oars').waitFor({ state: 'attached' });
});

test('another browser of hers has her groups after two taps', async () => {
  await iphone.openAnew(home);
  await press(mara, 'I’m already a member');

  await chatRow(mara, 'Training is at six').waitFor({ state: 'attached' });
  assert.equal(iphone.taps, 2);
  for (const title of ['General', 'News']) await chatRow(mara, title).waitFor();
});

test('with a link without approval, three taps lead to General’s history with notifications on', async ({
  browser,
}) => {
  const phone = await phoneWithPasskeys(browser, { permissions: ['notifications'] });
  const ben = phone.page;
  await ben.goto(atHome(await manage('invite')));
  await ben.getByLabel('Your name').fill('Ben');
  await press(ben, /^Join/);
  await press(ben, 'Turn on notifications');

  await sees(ben, 'Welcome aboard');
  // A real browser asks for its permission too, which is a fourth.
  assert.equal(phone.taps, 3);
  await ben.context().close();
});

test('the only admin loses everything, and comes back while nobody else is there', async ({ browser }) => {
  await Promise.all([ada.context().close(), mara.goto('about:blank')]);
  ada = await openPage(browser, atHome(await manage('replace', 'Ada', '--yes')), { permissions: ['notifications'] });
  await ada.getByLabel('Your name').fill('Ada');
  await press(ada, /^(Join|Continue)/);

  await chatRow(ada, 'Juniors').waitFor();
  await chatRow(ada, 'News').click();
  await write(ada, 'I am back');
  await chatRow(ada, 'General').click();
  await ada
    .locator('.log')
    .getByText(/will follow/)
    .first()
    .waitFor();

  await mara.goto(home);
  await sees(ada, 'Hello everybody');
  await chatRow(mara, 'I am back').waitFor();
});
