// The page and the terminal of one user agree.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { directory, parley } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { device, firstAdmin, inviteFriend, test } from '../support/devices.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, confirm, press, sees, write } from '../support/user.mjs';

story();

const KEY = ['--key', 'ada.json', '--passphrase-file', 'passphrase'];
let node, ada, ben, self, friend;

const chat = (...words) => parley('chat', ...words, ...KEY, '--node', node.plainUrl);

/** The page sends a change after a moment. */
const inboxUntil = isRight =>
  until(() => chat('inbox').then(inbox => isRight(inbox) && inbox), 'the change in the inbox');

async function choose(text, item) {
  await chatRow(ada.page, text).click({ button: 'right' });
  await ada.page.locator('dialog[open] button', { hasText: item }).first().click();
}

test('a new browser has the chats of the terminal', async ({ httpsNodes }) => {
  [node] = await httpsNodes.network('a');
  ben = await firstAdmin(node, 'Ben');
  writeFileSync(`${directory}/passphrase`, 'secret');
  const [address, words] = (await parley('key', 'new', '--light', ...KEY)).split('\n');
  self = address;
  await chat('join', await inviteFriend(ben.page));
  friend = (await parley('network', 'members', ...KEY, '--node', node.plainUrl)).match(/(0x\w{40}).*Ben/)[1];
  await chat('name', 'Ada');
  await chat('send', friend, 'The key is under the oar');

  ada = await device(node.url);
  await press(ada.page, 'I’m already a member');
  await press(ada.page, 'Other ways to log in');
  await press(ada.page, /recovery words/i);
  await ada.page.getByLabel('Recovery words').fill(words);
  await press(ada.page, 'Restore account');
  await chatRow(ada.page, 'under the oar').waitFor();
});

test('the terminal has what the browser has chosen, and the browser lists an interactive terminal', async () => {
  await chatRow(ada.page, 'under the oar').click();
  await ada.page.locator('.chat-header h1 button').click();
  await press(ada.page, /^Nickname/);
  await ada.page.getByRole('textbox', { name: 'Nickname' }).fill('Zoë');
  await confirm(ada.page, 'Save');
  await choose('Zoë', 'Pin');
  const inbox = await inboxUntil(lines => /"Zo.+" \(pinned\)/.test(lines));
  assert.ok(!inbox.includes(self), inbox);
  await chat();
  await ada.page.getByText('A new device logged in').waitFor();
});

test('a block in the terminal hides the chat in the open page', async () => {
  await chat('block', friend);
  await chatRow(ada.page, 'Zoë').waitFor({ state: 'detached' });
  await chat('unblock', friend);
  await chatRow(ada.page, 'Zoë').waitFor();
});

test('both have the same Note to self', async () => {
  await press(ada.page, 'New chat');
  await press(ada.page, 'Note to self');
  await write(ada.page, 'Buy rope');
  await inboxUntil(lines => lines.includes('Note to self  you> Buy rope'));
  await chat('send', self, 'And tar');
  await sees(ada.page, 'And tar');
  const notes = await chat('read', '--json', self);
  assert.equal(notes.split('\n').length, 2);
});

test('a chat that the browser deletes is gone from the terminal', async () => {
  const before = await chat('read', friend);
  assert.match(before, /under the oar/);
  await choose('Zoë', 'Delete chat');
  await ada.page.mouse.move(0, 0);
  await inboxUntil(lines => !lines.includes(friend));
  const after = await chat('read', friend);
  assert.equal(after, '');
});
