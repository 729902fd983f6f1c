import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chat } from '../screens/steps.mjs';
import { visit } from './visit.mjs';

test('new messages are announced to screen readers, but the history is not', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const heard = () => page.locator('[role=log], [aria-live]').allTextContents();
    assert.deepEqual(await heard(), ['']);
    await page.evaluate(() => window.parley.arrive(window.people.ada, window.parley.opened.value.id, 'Good.'));
    await page.waitForFunction(() => document.querySelector('[role=log]').textContent === 'Ada Ferreira: Good.');
    assert.deepEqual(await heard(), ['Ada Ferreira: Good.']);
  });
});
