// A backup file restores an account on a new device, also while the server is down.
import { join as path } from 'node:path';
import { directory } from '../../support/nodes.mjs';
import { device, firstAdmin, inviteFriend, join, test } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { independentTests } from '../support/fixtures.ts';
import { chatRow, press, readWords, remove, row, sees, write } from '../support/user.mjs';

independentTests();

test('a page without a node restores a backup file, and catches up when the node is back', async ({ httpsNodes }) => {
  const [a] = await httpsNodes.network('a');
  const ada = await firstAdmin(a, 'Ada');
  let { page } = ada;
  const ben = await join(await inviteFriend(page), 'Ben');
  await write(ben.page, 'Grüße from the river');
  await chatRow(page, 'from the river').click();
  await write(page, 'A mistake');
  await sees(ben.page, 'A mistake');
  await remove(page, 'A mistake');
  await row(ben.page, 'A mistake').waitFor({ state: 'detached' });
  await chatRow(page, 'Ben').click({ button: 'right' });
  await page.locator('dialog[open] button', { hasText: 'Pin' }).first().click();

  await press(page, 'Settings');
  const words = await readWords(page);
  for (const name of ['Advanced', 'Backup file']) await press(page, name);
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Save backup file')]);
  await file.saveAs(path(directory, 'page.parley'));
  await ada.close();

  const fresh = await device(a.url);
  page = fresh.page;
  await fresh.installed();
  await page.reload();
  await press(page, 'I’m already a member');
  await press(page, 'Other ways to log in');
  await press(page, 'Open a backup file');
  await a.stop();
  await page.locator('input[type=file]').setInputFiles(path(directory, 'page.parley'));
  await page.getByLabel('Recovery words').fill(words);
  await press(page, 'Restore account');

  await chatRow(page, 'Ben').getByRole('img', { name: 'Pinned' }).waitFor();
  await chatRow(page, 'Ben').click();
  await sees(page, 'Grüße from the river');
  await expect(row(page, 'A mistake')).toHaveCount(0);

  await a.start();
  await ben.page.reload();
  await write(ben.page, 'After the restore');
  await page.reload();
  await sees(page, 'After the restore');
  await expect(row(page, 'from the river')).toHaveCount(1);
});
