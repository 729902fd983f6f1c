// A club sets up its private network.
import assert from 'node:assert/strict';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { chatRow, joinAndMessageInviter, newGroup, openPage, press, sees, start, write } from '../support/user.mjs';

story();

let firstLink, node, ada, mara, groupLink;

test.beforeAll(async ({ nodes }) => {
  [{ firstLink, url: node }] = await nodes.privateNetwork({ first: {} });
});

const heading = (page, name) => page.getByRole('heading', { name }).first().waitFor();
const card = (page, name) => page.getByRole('region', { name, exact: true });

async function copyLink(page) {
  await page.getByRole('dialog').getByRole('button', { name: 'Copy link' }).click();
  await page.getByText('Link copied').waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('Escape');
  return link;
}

test('the first admin opens the first link, and makes a group and its link', async ({ browser }) => {
  ada = await openPage(browser, firstLink);
  await ada.getByLabel('Your name').fill('Ada');
  await ada.getByLabel('Name of your club, family or company').fill('Riverside');
  await press(ada, 'Continue');
  await heading(ada, /Welcome to .Riverside/);

  await press(ada, 'New chat');
  await newGroup(ada, 'Rowing club');
  await heading(ada, 'Rowing club');
  await ada.locator('.log').getByRole('button', { name: 'Invite with a link' }).click();
  groupLink = await copyLink(ada);
});

test('a newcomer on a phone opens the link, types a name, and writes while the admin is offline', async ({
  browser,
}) => {
  await ada.goto('about:blank');
  mara = await openPage(browser, groupLink, { phone: true });
  const sent = [];
  mara.on('request', request => sent.push(request.url(), request.postData(), JSON.stringify(request.headers())));
  await heading(mara, 'Rowing club');
  await expect(mara).toHaveURL(groupLink);
  await mara.reload();
  await heading(mara, 'Rowing club');

  await start(mara, 'Mara');
  await write(mara, 'When do we launch?');
  await mara.locator('.message').getByRole('img', { name: 'Sent' }).waitFor();

  await ada.goto(node);
  await chatRow(ada, 'When do we launch?').click();
  await ada.getByText(/Mara.? joined with your link/).waitFor();
  await write(ada, 'At seven.');
  await sees(mara, 'At seven.');
  assert.ok(!sent.join().includes(groupLink.split('=')[1]));
});

test('a stranger is asked for a link, and a link that is used up says whom to ask', async ({ browser }) => {
  const stranger = await openPage(browser, node);
  await heading(stranger, 'This is a private server');

  // The page is open already, so only the fragment of its address changes.
  await stranger.goto(firstLink);

  await heading(stranger, /This link (has been used up|was turned off)/);
  await stranger.getByText('Ask the sender for a new link').waitFor();
  await press(stranger, 'Back');
  await heading(stranger, 'This is a private server');
  await expect(stranger).toHaveURL(node);
  await stranger.context().close();
});

test('an admin who shares the club’s link sees who joins with it', async ({ browser }) => {
  await press(ada, 'New chat');
  await press(ada, 'Invite people');
  await press(ada, 'Copy link');
  await ada.getByText('Link copied').waitFor();
  const finn = await openPage(browser, await ada.evaluate(() => navigator.clipboard.readText()));
  await joinAndMessageInviter(finn, 'Finn');

  await ada.getByText(/Joined: .*Finn/).waitFor();
  await ada.keyboard.press('Escape');
  await write(finn, 'Thanks!');
  await chatRow(ada, 'Thanks!').click();
  await finn.context().close();
});

test('a member links another device', async ({ browser }) => {
  await press(ada, 'Settings');
  await press(ada, /^Account/);
  await press(ada, 'Link a new device');
  await press(ada, 'Copy code');
  await ada.getByText('Copied').waitFor();
  const code = await ada.evaluate(() => navigator.clipboard.readText());

  const laptop = await openPage(browser, node);
  await press(laptop, 'I’m already a member');
  await press(laptop, 'Link from another device');
  await laptop.getByLabel('Code').fill(code);
  await laptop.keyboard.press('Enter');
  await press(ada, 'Link device');

  await chatRow(laptop, 'At seven.').waitFor();
  await ada.context().close();
  ada = laptop;
});

test('the admin removes a member and purges her data, from the page', async () => {
  await press(ada, 'Settings');
  await press(ada, 'Administration');
  await press(ada, /Options for .Mara/);
  await ada.locator('dialog[open] button', { hasText: 'Remove member' }).click();
  await ada.getByLabel('Delete everything they posted').check();
  await press(ada, 'Remove and delete data');
  await ada.getByText(/Mara. was removed/).waitFor();

  await mara.getByText('you’re not in').filter({ visible: true }).first().waitFor();
  await sees(mara, 'At seven.');
  await card(ada, 'People').getByText('Mara').waitFor({ state: 'detached' });
});

test('the admin lets the removed member back in', async () => {
  await card(ada, 'Non-members')
    .getByRole('button', { name: /Former member/ })
    .click();
  await ada.getByRole('menuitem', { name: 'Add as a member' }).click();
  await press(ada, 'Add');
  await ada.getByText('was added').waitFor();

  await mara.reload();
  await press(mara, 'Back');
  await press(mara, 'New chat');
  await press(mara, 'Ada');
  await write(mara, 'I am back');
  await press(ada, 'Back to chats');
  await chatRow(ada, 'I am back').waitFor();
});
