import assert from 'node:assert/strict';
import { test } from 'node:test';
import { calls, visit } from './visit.mjs';

test('the page speaks the language of the browser, and another one when asked', async () => {
  await visit('', { locale: 'de-AT' }, async page => {
    await page.getByPlaceholder('Leute und Nachrichten finden').waitFor();
    await page.getByRole('button', { name: 'Einstellungen' }).click();
    await page.getByLabel('Sprache').selectOption('en');
    await page.getByRole('heading', { name: 'Settings' }).waitFor();
    assert.equal(await page.locator('html').getAttribute('lang'), 'en');
  });
});
