import assert from 'node:assert/strict';
import { test } from 'node:test';
import { calls, visit } from './visit.mjs';

test('push notifications are turned on when the browser allows them', async () => {
  const closed = page => page.getByRole('checkbox', { name: 'Also when Parley is closed' });
  await visit('', { phone: true, permissions: ['notifications'] }, async page => {
    await page.getByRole('button', { name: 'Settings' }).click();
    assert.ok(!(await closed(page).isChecked()));
    await closed(page).check();
    await closed(page).uncheck();
    assert.deepEqual(await calls(page), ['setPush true', 'setPush false']);
    await page.evaluate(() => (Notification.requestPermission = async () => 'denied'));
    await closed(page).click();
    await page.getByText('Your browser forbids notifications from this page.').waitFor();
    assert.ok(!(await closed(page).isChecked()));
    assert.equal((await calls(page)).length, 2);
  });
});

test('the page speaks the language of the browser, and another one when asked', async () => {
  await visit('', { locale: 'de-AT' }, async page => {
    await page.getByPlaceholder('Leute und Nachrichten finden').waitFor();
    await page.getByRole('button', { name: 'Einstellungen' }).click();
    await page.getByLabel('Sprache').selectOption('en');
    await page.getByRole('heading', { name: 'Settings' }).waitFor();
    assert.equal(await page.locator('html').getAttribute('lang'), 'en');
  });
});
