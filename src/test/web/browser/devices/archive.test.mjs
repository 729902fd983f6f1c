// The page and the terminal open each other's backup files. Each test goes on where the one before has ended.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join as path } from 'node:path';
import { test } from 'node:test';
import { directory, parley } from '../../nodes.mjs';
import { expect } from '../expect.mjs';
import { chatRow, press, remove, row, sees, write } from '../user.mjs';
import { device, firstAdmin, inviteFriend, join, network } from './harness.mjs';

let a, ben, peer, passphrase;

const chat = (...words) =>
  parley('chat', '--node', a.plainUrl, '--key', 'key.json', '--passphrase-file', 'passphrase', ...words);
const withPassphrase = ['--backup-passphrase-file', 'passphrase'];

test('a terminal without a key and without a node restores the backup of the page', async () => {
  [a] = await network('a');
  const ada = await firstAdmin(a, 'Ada');
  const { page } = ada;
  ben = await join(await inviteFriend(page), 'Ben');
  await write(ben.page, 'Grüße from the river');
  await chatRow(page, 'from the river').click();
  await write(page, 'A mistake');
  await sees(ben.page, 'A mistake');
  await remove(page, 'A mistake');
  await row(ben.page, 'A mistake').waitFor({ state: 'detached' });
  await chatRow(page, 'Ben').click({ button: 'right' });
  await page.locator('dialog[open] button', { hasText: 'Pin' }).first().click();

  await press(page, 'Settings');
  await press(page, 'Backup file');
  await page.waitForFunction(() => document.querySelector('.page textarea')?.value.split(' ').length === 6);
  passphrase = await page.getByLabel('Passphrase').inputValue();
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Save backup file')]);
  await file.saveAs(path(directory, 'page.parley'));
  writeFileSync(path(directory, 'passphrase'), passphrase);
  await ada.close();
  await a.stop();

  await chat('restore', 'page.parley', '--light', ...withPassphrase);
  peer = JSON.parse(await chat('search', 'grusse', '--json')).author;
  const read = await chat('read', peer);
  assert.match(read, /Ben.*Grüße from the river\n.*\[deleted]/);
});

test('the terminal writes with the restored keys', async () => {
  await a.start();
  const { id, encrypted } = JSON.parse(await chat('send', peer, 'At nine', '--committed', '--json'));
  assert.equal(encrypted, true);
  await chat('edit', peer, id, 'At ten');
  await chat('react', peer, id, ':+1:');
  await ben.page.reload();
  await sees(ben.page, 'At ten');
  await ben.close();
  const { chat_id: group } = JSON.parse(await chat('group', 'create', 'Regatta', peer, '--json'));
  await chat('send', group, 'Who rows?', '--committed');
});

test('a page without a node restores the backup of the terminal, and goes on with it', async () => {
  const output = await chat('backup', 'terminal.parley', '--json', ...withPassphrase);
  assert.equal(JSON.parse(output).complete, true);
  const fresh = await device(a.url);
  const { page } = fresh;
  await fresh.installed();
  await page.reload();
  await press(page, 'I’m already a member');
  await press(page, 'Open a backup file');
  await a.stop();
  await page.locator('input[type=file]').setInputFiles(path(directory, 'terminal.parley'));
  await page.getByLabel('Passphrase').fill(passphrase);
  await page.keyboard.press('Enter');
  await page.getByText('Is this your account?').waitFor();
  await press(page, 'Restore account');

  await chatRow(page, 'Regatta').click();
  await sees(page, 'Who rows?');
  await chatRow(page, 'Ben').getByRole('img', { name: 'Pinned' }).waitFor();
  await chatRow(page, 'Ben').click();
  await sees(page, 'Grüße from the river');
  await row(page, 'At ten').getByText('👍').first().waitFor();
  const deleted = await row(page, 'A mistake').count();
  assert.equal(deleted, 0);

  await a.start();
  await chat('send', peer, 'After the restore', '--committed');
  await page.reload();
  await sees(page, 'After the restore');
  await expect(row(page, 'At ten')).toHaveCount(1);
});
