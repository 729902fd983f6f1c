import assert from 'node:assert/strict';
import { test } from 'node:test';
import { details } from '../screens/steps.mjs';
import { calls, visit } from './visit.mjs';

test('the dialog that removes a member lists the people whom that member added', async () => {
  await visit('', {}, async page => {
    await details('Harbour crew')(page);
    await page.locator('.members summary', { hasText: 'Ada' }).click();
    await page.getByRole('button', { name: 'Remove' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('brought these people').waitFor();
    await dialog.getByRole('checkbox', { name: 'Wilhelmina' }).check();
    await dialog.getByRole('button', { name: 'Remove 2 people' }).click();
    await dialog.waitFor({ state: 'detached' });
    assert.equal((await calls(page)).filter(call => call.startsWith('remove ')).length, 2);
  });
});
