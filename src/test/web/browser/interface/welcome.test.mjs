import assert from 'node:assert/strict';
import { test } from 'node:test';
import { calls, visit } from './visit.mjs';

test('a name is enough to start, and an invitation opens the chat with its sender', async () => {
  const ada = '0xc4bad3c248edcf608bbd5652139374456583616f';
  await visit(`?welcome#${ada}`, {}, async page => {
    await page.getByRole('heading', { name: 'Ada Ferreira invites you' }).waitFor();
    assert.equal(new URL(page.url()).hash, '', 'the address stays in no history');
    await page.getByLabel('Your name').fill('Mara');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Ada Ferreira' }).waitFor();
    assert.deepEqual(await calls(page), ['start Mara']);
  });
});
