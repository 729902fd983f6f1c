import assert from 'node:assert/strict';
import { eventually } from '../../support/wait.mjs';
import { chat, goTo, inNetwork, press, steps, withPasskeys, WORDS } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';

const open = (page, name) => goTo({ at: 'settings', page: name })(page);
const heading = (page, name) => page.getByRole('heading', { name, exact: true }).waitFor();

test('the page speaks the language of the browser, and another one when asked', ({ visit }) =>
  visit('', { locale: 'de-AT' }, async page => {
    await press('Einstellungen')(page);
    await press('Sprache')(page);
    await page.getByRole('radio', { name: 'English' }).check();
    await page.getByRole('dialog', { name: 'Language' }).waitFor();
    await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  }));

test('a language of another region is better than English, and Arabic is written from right to left', ({ visit }) =>
  visit('', { locale: 'pt-PT' }, async page => {
    await page.locator('html[lang="pt-BR"][dir="ltr"]').waitFor();
    await page.evaluate(() => window.parley.change({ language: 'en' }));
    await steps(press('Settings'), press('Language'))(page);

    await page.getByRole('radio', { name: /العربية.*Not yet reviewed/ }).check();

    await page.locator('html[lang="ar"][dir="rtl"]').waitFor();
  }));

test('in Arabic, the time beside a Latin text begins on the right, and a Latin title is cut at its end', ({ visit }) =>
  visit('', { locale: 'ar', viewport: { width: 280, height: 600 } }, async page => {
    await page.locator('html[dir="rtl"]').waitFor();
    await chat('Harbour crew')(page);
    /** The left edges of the first and the last character of an element's text. */
    const ends = locator =>
      locator.evaluate(({ firstChild: text }) =>
        [0, text.length - 1].map(at => {
          const range = new Range();
          range.setStart(text, at);
          range.setEnd(text, at + 1);
          return range.getBoundingClientRect().left;
        }),
      );

    await eventually(async () => {
      const [hour, period] = await ends(page.locator('.theirs .words:dir(ltr) > .meta').last());
      assert.ok(hour > period);

      const title = page.locator('.chat-identity .name');
      const [first] = await ends(title);
      const { x } = await page.locator('.chat-identity button').boundingBox();
      const [needed, available] = await title.evaluate(({ scrollWidth, clientWidth }) => [scrollWidth, clientWidth]);
      assert.ok(needed > available, 'it is cut');
      assert.ok(first >= x - 1, 'its first letter is visible');
    });
  }));

test('a text that a language lacks is shown in English', ({ visit }) =>
  visit('', {}, async page => {
    await page.route('**/texts-fr-*.json', route => route.fulfill({ json: { settings: 'Réglages' } }));
    await page.evaluate(() => window.parley.change({ language: 'fr' }));

    await steps(press('Réglages'), press('Language'))(page);

    await page.getByRole('radio', { name: /^Français/, checked: true }).waitFor();
  }));

test('a new device is announced until it is dismissed, and devices can be renamed and taken off the list', ({
  visit,
}) =>
  visit('', {}, async page => {
    await page.evaluate(() => {
      const { all } = window.parley.devices;
      all.value = all.value.map((device, index) => ({ ...device, isNew: index === 1 }));
    });
    await page.getByText(/A new device logged in.*Work laptop/).waitFor();
    await press('That was me')(page);
    await page.getByText('A new device logged in').waitFor({ state: 'detached' });
    await open(page, 'account');
    await press(/^Android/)(page);
    await page.getByRole('textbox').fill('My phone');
    await press('Save')(page);
    await page.getByRole('button', { name: /^My phone This device/ }).waitFor();
    await press(/^iPhone.*Last active/)(page);
    await press(/^Remove from list/)(page);
    await page.getByRole('button', { name: /^iPhone/ }).waitFor({ state: 'detached' });
  }));

test('the note to self is found by its title, and has nobody to block or verify', ({ visit }) =>
  visit('', {}, async page => {
    await page.getByRole('searchbox').fill('note');
    await press('Note to self')(page);
    await page.getByText('Only you can read these notes').waitFor();
    await page.locator('.chat-header h1 button').click();
    await page.locator('.details').getByRole('heading', { name: 'Note to self' }).waitFor();
    await expect(page.getByRole('button', { name: /Block|Safety number|Nickname/ })).toHaveCount(0);
  }));

test('the bar of the browser follows the chosen appearance', ({ visit }) =>
  visit('', { phone: true }, async page => {
    const bars = () => page.locator('meta[name=theme-color]').evaluateAll(all => all.map(meta => meta.content));
    await open(page);
    await expect(page.getByRole('button', { name: 'Keyboard shortcuts' })).toHaveCount(0);
    await page.getByRole('radio', { name: 'Dark' }).check();
    await expect.poll(bars).toStrictEqual(['rgb(19, 31, 51)', 'rgb(19, 31, 51)']);
    await page.getByRole('radio', { name: 'Light' }).check();
    await expect.poll(bars).toStrictEqual(['rgb(251, 250, 246)', 'rgb(251, 250, 246)']);
  }));

test('recovery words hide with the window, print alone, and count as saved only after a confirmation', ({ visit }) =>
  visit('', {}, async page => {
    const words = page.locator('.page').getByRole('listitem');
    await open(page, 'account');
    await press('Recovery words Not saved')(page);
    await expect(page.getByRole('button', { name: 'I’ve written them down' })).toBeDisabled();
    await press('Show words')(page);
    await expect(words.last()).toHaveText('12 picnic');

    await page.evaluate(
      () => void (window.print = () => ['beforeprint', 'blur'].map(type => dispatchEvent(new Event(type)))),
    );
    await press('Print')(page);
    await words.first().waitFor({ state: 'detached' });
    await expect(page.locator('body')).not.toHaveText(/picnic/, { useInnerText: true });
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('body')).toHaveText(/^Parley recovery words(\s+\d+\s+[a-z]+){12}\s*$/, {
      useInnerText: true,
    });
    await page.emulateMedia({ media: 'screen' });

    await press('Show words')(page);
    await press('I’ve written them down')(page);
    await expect.poll(() => calls(page)).toStrictEqual([]);
    await press('Done')(page);
    await page.getByText('aren’t stored on this device').waitFor();
    await press(/^Back$/)(page);
    await page.getByRole('button', { name: 'Recovery words', exact: true }).waitFor();
    await expect.poll(() => calls(page)).toStrictEqual(['confirmWords']);
  }));

test('a reset of the encryption leads to the second set of words', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(second => {
      window.parley.account.words = async () => ({ second });
      window.parley.problems.value = [{ code: 'keys_replaced', time: Date.now() }];
    }, WORDS);
    await press('Fix this')(page);
    await press('Continue without old messages')(page);
    await page.locator('dialog[open] .button.danger').click();
    await press('Show words')(page);
    await page.getByText('you need both').waitFor();
  }));

test('a device is linked only when the user confirms its digits', ({ visit }) =>
  visit('', {}, async page => {
    const ask = async () => {
      await page.getByText('Works once.').waitFor();
      await page.evaluate(() => (window.parley.offer.value = { step: 'asking', digits: '4821 0937' }));
      await page.getByRole('dialog', { name: 'Link this device to your account?' }).getByText('0937').waitFor();
    };
    await open(page, 'account');
    await press('Link a new device')(page);
    await ask();
    await page.keyboard.press('Escape');
    await page.getByText('The device wasn’t linked.').waitFor();
    await expect.poll(() => calls(page)).toStrictEqual([]);
    await press('Get a new code')(page);
    await ask();
    await press('Link device')(page);
    await heading(page, 'Account');
    await expect.poll(() => calls(page)).toStrictEqual(['confirmDevice']);
  }));

test('saving a backup file asks nothing', ({ visit }) =>
  visit('', {}, async page => {
    await open(page, 'backup');
    await Promise.all([page.waitForEvent('download'), press('Save backup file')(page)]);
    await expect.poll(() => calls(page)).toStrictEqual(['createBackup']);
  }));

test('a mistyped passphrase does not lock the device', ({ visit }) =>
  visit('', {}, async page => {
    await open(page, 'advanced');
    await page.getByRole('switch', { name: 'Lock with a passphrase' }).click();
    await page.getByLabel('Passphrase', { exact: true }).fill('harbour');
    await page.getByLabel('Repeat passphrase').fill('harbor');
    await press('Set passphrase')(page);
    await page.getByText('The passphrases don’t match.').waitFor();
    await expect.poll(() => page.evaluate(() => window.parley.me.value.locked)).toBe(false);
    await page.getByLabel('Repeat passphrase').fill('harbour');
    await press('Set passphrase')(page);
    await page.getByRole('switch', { checked: true }).waitFor();
  }));

test('logging out offers to save the account first', ({ visit }) =>
  visit('', {}, async page => {
    await open(page, 'advanced');
    await press('Log out on this device')(page);
    await press('Recovery words')(page);
    await press(/^Back$/)(page);
    await heading(page, 'Advanced');
    await press('Log out on this device')(page);
    await press('Delete and log out')(page);
    await heading(page, 'You’re logged out');
  }));

test('unblocking keeps the focus on the page, and can be undone', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => window.parley.people.block(window.people.ken.address));
    await open(page, 'blocked');
    await press('Unblock')(page);
    await page.getByText('You haven’t blocked anyone.').waitFor();
    await expect(page.locator(':focus')).toHaveText('Blocked people');
    await press('Undo')(page);
    await page.getByRole('button', { name: 'Unblock' }).waitFor();
  }));

test('a device with an old encryption key takes the second set of words', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => (window.parley.problems.value = [{ code: 'keys_replaced', time: Date.now() }]));
    await press('Fix this')(page);
    await page.getByRole('textbox', { name: 'Recovery words' }).fill(WORDS);
    await press(/^Continue$/)(page);
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await expect.poll(() => calls(page)).toStrictEqual([`useWords ${WORDS}`]);
  }));

test('when the server knows no encryption key, the remedy asks for no words', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => (window.parley.problems.value = [{ code: 'keys_unknown' }]));
    await press('Fix this')(page);
    await press('Set up encryption')(page);
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await expect.poll(() => calls(page)).toStrictEqual(['resetEncryptionKey']);
  }));

test('an encryption key that somebody else has set leads to the lock-out', ({ visit }) =>
  visit('', {}, async page => {
    await inNetwork()(page);
    await page.evaluate(() => (window.parley.problems.value = [{ code: 'keys_replaced', time: Date.now() }]));
    await press('That wasn’t me')(page);
    await page.getByRole('button', { name: 'Lock out my other devices' }).waitFor();
  }));

for (const [name, revealed] of [
  ['words', page => page.getByRole('button', { name: 'Show words' })],
  ['link', page => page.getByRole('button', { name: /^Copy/ })],
])
  test(`the page "${name}" asks for the passphrase again`, ({ visit }) =>
    visit('', {}, async page => {
      const enter = async passphrase => {
        await page.getByLabel('Passphrase', { exact: true }).fill(passphrase);
        await press('Continue')(page);
      };
      await page.evaluate(() => window.parley.account.lock('high water'));
      await open(page, name);

      await enter('wrong');
      await page.getByText('Wrong passphrase').waitFor();
      await expect(revealed(page)).toHaveCount(0);

      await enter('high water');
      await revealed(page).waitFor();
    }));

test('a passkey that does not work blocks a new device, but not the lock-out', ({ visit }) =>
  visit('', {}, async page => {
    await steps(withPasskeys(''), inNetwork())(page);
    await page.evaluate(() => {
      navigator.credentials.get = () => Promise.reject(new DOMException('', 'NotAllowedError'));
      window.parley.me.value = { ...window.parley.me.value, passkeyIds: ['AAAA'] };
    });
    await open(page, 'link');
    await page.getByText('Is your passkey gone?').waitFor();

    await open(page, 'lost');
    await press('Lock out my other devices')(page);

    await expect.poll(() => calls(page)).toContain('lockOut');
  }));

test('the row of another device leads to “I lost a device”', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await open(page, 'account');
    await press(/^iPhone.*Last active/)(page);

    await page.getByRole('dialog').getByRole('button', { name: 'I lost a device' }).click();

    await expect(page.getByRole('heading', { name: 'I lost a device' })).toBeVisible();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }));
