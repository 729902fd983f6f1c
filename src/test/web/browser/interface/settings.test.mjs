import assert from 'node:assert/strict';
import { test } from 'node:test';
import { goTo, press } from '../screens/steps.mjs';
import { calls, visit } from './visit.mjs';

const open = (page, name) => goTo({ at: 'settings', page: name })(page);
const heading = (page, name) => page.getByRole('heading', { name, exact: true }).waitFor();

test('the page speaks the language of the browser, and another one when asked', () =>
  visit('', { locale: 'de-AT' }, async page => {
    await press('Einstellungen')(page);
    await press('Sprache')(page);
    await page.getByRole('radio', { name: 'English' }).check();
    await page.getByRole('dialog', { name: 'Language' }).waitFor();
    assert.equal(await page.locator('html').getAttribute('lang'), 'en');
  }));

test('the bar of the browser follows the chosen appearance', () =>
  visit('', { phone: true }, async page => {
    const bars = () => page.locator('meta[name=theme-color]').evaluateAll(all => all.map(meta => meta.content));
    await open(page);
    assert.equal(await page.getByRole('button', { name: 'Keyboard shortcuts' }).count(), 0);
    await page.getByRole('radio', { name: 'Dark' }).check();
    assert.deepEqual(await bars(), ['rgb(19, 31, 51)', 'rgb(19, 31, 51)']);
    await page.getByRole('radio', { name: 'Light' }).check();
    assert.deepEqual(await bars(), ['rgb(251, 250, 246)', 'rgb(251, 250, 246)']);
  }));

test('recovery words hide with the window, print alone, and count as saved only after they were shown', () =>
  visit('', {}, async page => {
    const words = page.locator('.page').getByRole('listitem');
    await open(page);
    await press('Recovery words Not saved')(page);
    assert.ok(await page.getByRole('button', { name: 'I’ve written them down' }).isDisabled());
    await press('Show words')(page);
    assert.equal(await words.last().textContent(), '48 abandon');

    await page.evaluate(() => void (window.print = () => dispatchEvent(new Event('blur'))));
    await press('Print')(page);
    await words.first().waitFor({ state: 'detached' });
    assert.doesNotMatch(await page.locator('body').innerText(), /abandon/);
    await page.emulateMedia({ media: 'print' });
    assert.match(await page.locator('body').innerText(), /^Parley recovery words(\s+\d+\s+[a-z]+){48}\s*$/);
    await page.emulateMedia({ media: 'screen' });

    await press('I’ve written them down')(page);
    await page.getByRole('button', { name: 'Recovery words', exact: true }).waitFor();
    await page.locator('.printout').waitFor({ state: 'detached' });
    assert.deepEqual(await calls(page), ['markSaved']);
  }));

test('words that cannot restore the account are not offered as a way to save it', () =>
  visit('', {}, async page => {
    await page.evaluate(() => void (window.parley.account.words = async () => ({ address: [], encryption: ['zoo'] })));
    await open(page, 'words');
    await press('Show words')(page);
    assert.equal(await page.locator('.page').getByRole('listitem').textContent(), '25 zoo');
    assert.equal(await page.getByRole('button', { name: 'I’ve written them down' }).count(), 0);
  }));

test('a device is linked only when the user confirms its digits', () =>
  visit('', {}, async page => {
    const ask = async () => {
      await page.getByText('Works once.').waitFor();
      await page.evaluate(() => (window.parley.offer.value = { step: 'asking', digits: '4821 0937' }));
      await page.getByRole('dialog', { name: 'Link this device to your account?' }).getByText('0937').waitFor();
    };
    await open(page);
    await press('Link a new device')(page);
    await ask();
    await page.keyboard.press('Escape');
    await page.getByText('The device wasn’t linked.').waitFor();
    assert.deepEqual(await calls(page), []);
    await press('Get a new code')(page);
    await ask();
    await press('Link device')(page);
    await heading(page, 'Settings');
    assert.deepEqual(await calls(page), ['confirmDevice']);
  }));

test('the passphrase of a backup file is one that a single line can take', () =>
  visit('', {}, async page => {
    await open(page, 'backup');
    await page.waitForFunction(() => document.querySelector('.page textarea').value);
    await page.getByLabel('Passphrase').fill(' two\nlines \n');
    await Promise.all([page.waitForEvent('download'), press('Save backup file')(page)]);
    await page.getByRole('dialog').getByText('two lines').waitFor();
    assert.deepEqual(await calls(page), ['saveCopy two lines']);
  }));

test('a mistyped passphrase does not lock the device', () =>
  visit('', {}, async page => {
    await open(page, 'advanced');
    await page.getByRole('switch', { name: 'Lock with a passphrase' }).click();
    await page.getByLabel('Passphrase', { exact: true }).fill('harbour');
    await page.getByLabel('Repeat passphrase').fill('harbor');
    await press('Set passphrase')(page);
    await page.getByText('The passphrases don’t match.').waitFor();
    assert.equal(await page.evaluate(() => window.parley.me.value.locked), false);
    await page.getByLabel('Repeat passphrase').fill('harbour');
    await press('Set passphrase')(page);
    await page.getByRole('switch', { checked: true }).waitFor();
  }));

test('logging out offers to save the account first', () =>
  visit('', {}, async page => {
    await open(page, 'advanced');
    await press('Log out on this device')(page);
    await press('Recovery words')(page);
    await press('Remind me later')(page);
    await heading(page, 'Advanced');
    assert.ok(await page.evaluate(() => window.parley.settings.value.remindAfter > Date.now()));
    await press('Log out on this device')(page);
    await press('Delete and log out')(page);
    await heading(page, 'You’re logged out');
  }));

test('unblocking keeps the focus on the page, and can be undone', () =>
  visit('', {}, async page => {
    await page.evaluate(() => window.parley.people.block(window.people.ken.address));
    await open(page, 'blocked');
    await press('Unblock')(page);
    await page.getByText('You haven’t blocked anyone.').waitFor();
    assert.equal(await page.locator(':focus').textContent(), 'Blocked people');
    await press('Undo')(page);
    await page.getByRole('button', { name: 'Unblock' }).waitFor();
  }));

test('a device with an old encryption key takes the last 24 of the recovery words', () =>
  visit('', {}, async page => {
    await page.evaluate(() => (window.parley.problems.value = [{ code: 'keys_replaced', time: Date.now() }]));
    await page.locator('.strip.urgent button').click();
    await page.getByRole('textbox', { name: 'Recovery words' }).fill('able '.repeat(24) + 'zoo '.repeat(24));
    await press('Use these words')(page);
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    assert.deepEqual(await calls(page), [`useWords${' zoo'.repeat(24)}`]);
  }));

test('when the server knows no encryption key, the remedy asks for no words', () =>
  visit('', {}, async page => {
    await page.evaluate(() => (window.parley.problems.value = [{ code: 'keys_unknown' }]));
    await page.locator('.strip.urgent button').click();
    await press('Set up encryption')(page);
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    assert.deepEqual(await calls(page), ['resetEncryptionKey']);
  }));
