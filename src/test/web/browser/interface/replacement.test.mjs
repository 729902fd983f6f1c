import { admin, choose } from '../screens/admin.mjs';
import { chat, press, see } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';

test('the link for somebody else’s account is refused for good', ({ visit }) =>
  visit('#join=other', {}, async page => {
    await see('replaces another account')(page);

    await expect(page.getByText('keeps trying')).toHaveCount(0);
  }));

test('after a lock-out, only one strip leads to the new recovery words', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await page.evaluate(() => {
      const { me } = window.parley;
      me.value = { ...me.value, lockOut: 'done', copyDue: 'answered' };
    });

    await see('You have a new account')(page);
    await expect(page.getByText('recovery words')).toHaveCount(1);
  }));

test('an admin who replaces a bot gets the command that starts it', ({ visit }) =>
  visit('#operator', {}, async page => {
    await page.evaluate(() => void (window.people.ada.bot = true));
    await admin()(page);
    await press(/Options for .Ada/)(page);
    await choose('Replace a lost account')(page);
    await see('starts the bot')(page);
    await press('Lock out and create link')(page);

    await see(/parley bot .* --replace/)(page);
  }));

test('a new account that somebody has confirmed is not called unverified', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);

    await page.evaluate(() => {
      const { ada, ken } = window.people;
      window.parley.opened.value.replacements.value = [{ before: ada, now: ada, confirmedBy: ken }];
    });

    await expect(page.getByText('If in doubt')).toHaveText(/by phone\.$/);
  }));
