import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chat } from '../screens/steps.mjs';
import { visit } from './visit.mjs';

test('if the second file cannot be sent, only that file is in the composer again', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const file = name => ({ name, mimeType: 'text/plain', buffer: Buffer.from(name) });
    await page.locator('.attach input').setInputFiles([file('first.txt'), file('refused.txt')]);
    await page.locator('.attached li').nth(1).waitFor();
    await page.locator('#composer').fill('Two files');
    await page.keyboard.press('Enter');
    await page.locator('.message', { hasText: 'first.txt' }).waitFor();
    await page.locator('.attached li', { hasText: 'refused.txt' }).waitFor();
    assert.equal(await page.locator('.attached li').count(), 1);
    assert.equal(await page.locator('#composer').inputValue(), '');
  });
});

test('a file name is shown as plain text, and so is the state of the download', async () => {
  await visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    const name = '<img src=x onerror=alert(1)>.html';
    await page.evaluate(name => {
      const { parley, people } = window;
      const file = { name, size: 400_000, width: 0, height: 0 };
      const id = parley.arrive(people.ada, parley.opened.value.id, { type: 'text', text: '', file });
      window.state = parley.opened.value.file(id);
      window.state.value = { state: 'arriving', parts: 3, of: 7 };
    }, name);
    const message = page.locator('.message').last();
    await message.getByText(name, { exact: true }).waitFor();
    assert.equal(await message.locator('img').count(), 0);
    await message.getByRole('button', { name: 'Save' }).click();
    await message.getByText('Arriving: 3 of 7').waitFor();
    await page.evaluate(() => (window.state.value = { state: 'failed', reason: 'damaged' }));
    await message.getByText('This file is damaged.').waitFor();
    const download = page.waitForEvent('download');
    await page.evaluate(() => (window.state.value = { state: 'here', file: new Blob(['<script>']) }));
    assert.match((await download).suggestedFilename(), /html$/);
  });
});
