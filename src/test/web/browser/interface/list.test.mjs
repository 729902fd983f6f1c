import assert from 'node:assert/strict';
import { test } from 'node:test';
import { calls, visit } from './visit.mjs';

test('chats from strangers are listed separately until the user answers', async () => {
  await visit('', {}, async page => {
    await page.getByText('New people (2)').click();
    await page.locator('.strangers .chat-row', { hasText: '0xd703' }).click();
    await page.getByText('They don’t learn that you read this').waitFor();
    await page.locator('#composer').fill('Yes, that was me.');
    await page.keyboard.press('Enter');
    await page.getByText('New people (1)').waitFor();
    assert.match((await calls(page)).join('\n'), /^accept .*\nsend Yes, that was me\.$/);
  });
});
