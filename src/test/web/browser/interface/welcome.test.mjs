import assert from 'node:assert/strict';
import { eventually } from '../../support/wait.mjs';
import { privateServer } from '../screens/links.mjs';
import { OTHER_WORDS, press, see, WORDS } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';

test('a name is enough to start, and an invitation opens the chat with its sender', async ({ visit }) => {
  const ada = '0xc4bad3c248edcf608bbd5652139374456583616f';
  await visit(`?welcome#${ada}`, {}, async page => {
    await page.getByRole('heading', { name: 'Ada Ferreira invites you' }).waitFor();
    await expect.poll(() => new URL(page.url()).hash, 'the address stays in no history').toBe('');
    await expect(page.getByRole('button', { name: 'I’m already a member' })).toHaveCount(0);
    await page.getByLabel('Your name').fill('Mara');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Ada Ferreira' }).waitFor();
    await expect.poll(() => calls(page)).toStrictEqual(['start Mara']);
  });
});

test('the field and the button stay above the keyboard of a small phone', ({ visit }) =>
  visit('?welcome', { phone: true }, async page => {
    await page.setViewportSize({ width: 320, height: 270 });
    await eventually(async () => {
      const { y, height } = await page.getByRole('button', { name: 'Continue' }).boundingBox();
      assert.ok(y + height <= 270, `the button ends at ${y + height}`);
    });
  }));

test('Back leads through the steps of signing in, and an invitation ends them', ({ visit }) =>
  visit('?welcome', {}, async page => {
    await press('I’m already a member')(page);
    await press('Enter recovery words')(page);
    await page.getByRole('heading', { name: 'Recovery words' }).waitFor();
    await page.goBack();
    await page.getByRole('heading', { name: 'Welcome back' }).waitFor();
    await page.goBack();
    await press('I’m already a member')(page);
    await press('Enter recovery words')(page);
    await page.evaluate(() => (location.hash = window.people.ada.address));
    await page.getByRole('heading', { name: 'invites you' }).waitFor();
    await expect(page.getByLabel('Recovery words')).toHaveCount(0);
  }));

test('the field for recovery words takes a numbered list, corrects a word, and completes the last one', ({ visit }) =>
  visit('?welcome', {}, async page => {
    const field = page.getByRole('textbox', { name: 'Recovery words' });
    await press('I’m already a member')(page);
    await press('Enter recovery words')(page);
    await field.fill('1. Ozone,\n2. drill 3 grab fiber curtian grace pudding thank cruise elder eight');
    await press('Restore account')(page);
    const error = page.getByRole('alert').getByText('Check word 5');
    await error.waitFor();
    await press('curtain')(page);
    await error.waitFor({ state: 'detached' });
    await page.keyboard.type('pic');
    await press('picnic')(page);
    await press('Restore account')(page);
    await page.getByRole('button', { name: 'Settings' }).waitFor();
    await expect.poll(() => calls(page)).toStrictEqual([`startWithWords ${WORDS}`, 'start Mara']);
  }));

test('words of no account here are taken only if the user insists', ({ visit }) =>
  visit('?welcome', {}, async page => {
    await press('I’m already a member')(page);
    await press('Enter recovery words')(page);
    await page.getByRole('textbox', { name: 'Recovery words' }).fill(OTHER_WORDS);
    await press('Restore account')(page);
    await page.getByRole('dialog', { name: 'No account here has these words' }).waitFor();
    await expect.poll(() => calls(page)).toStrictEqual([]);
    await press('Continue anyway')(page);
    await page.getByRole('button', { name: 'Settings' }).waitFor();
  }));

test('a page that came over plain HTTP warns, and takes no existing account', ({ visit }) =>
  visit('?welcome', {}, async page => {
    await page.evaluate(
      () => (window.parley.connection.value = { ...window.parley.connection.value, origin: 'exposed' }),
    );
    await page.getByText('This connection isn’t secure.').waitFor();
    await press('I’m already a member')(page);
    await page.getByRole('heading', { name: 'Welcome back' }).waitFor();
    await expect
      .poll(() => page.getByRole('button').evaluateAll(all => all.map(one => one.title)))
      .toStrictEqual(['Back']);
  }));

test('a wrong passphrase can be corrected without leaving the field', ({ visit }) =>
  visit('?locked', {}, async page => {
    await page.locator('input:focus').fill('wrong');
    await page.keyboard.press('Enter');
    await page.getByText('Wrong passphrase. Try again.').waitFor();
    await page.locator('input:focus').fill('right');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Settings' }).waitFor();
  }));

test('who has forgotten the passphrase can log out', ({ visit }) =>
  visit('?locked', {}, async page => {
    await page.getByRole('button', { name: 'Forgot your passphrase?' }).click();
    await page.getByRole('button', { name: 'Delete and log out' }).click();
    await page.getByRole('heading', { name: 'You’re logged out' }).waitFor();
  }));

test('a link that is opened while the page says to ask an admin is shown at once', ({ visit }) =>
  visit('?welcome', {}, async page => {
    await privateServer(page);
    await press('I’m already a member')(page);
    await see('An admin can send you a link')(page);

    await page.evaluate(() => {
      location.hash = 'join=group';
      window.parley.joining.pending.value = 'group';
    });

    await page.getByLabel('Your name').fill('Cy');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }));

for (const at of ['chat', 'begin'])
  test(`a slow join leaves the user where they have gone meanwhile: ${at}`, ({ visit }) =>
    visit('?welcome#join=group', {}, async page => {
      await page.evaluate(() => {
        const { joining } = window.parley;
        const join = joining.join.bind(joining);
        joining.join = async (...args) => {
          await join(...args);
          await new Promise(resolve => (window.finishJoin = resolve));
        };
      });
      await page.getByLabel('Your name').fill('Cy');
      await press(/^Join/)(page);
      await page.waitForFunction(() => window.finishJoin);
      const chat = await page.evaluate(() => window.parley.conversations.value[0].id);
      const route = at === 'chat' ? { at, chat } : { at };
      await page.evaluate(next => window.go(next), route);

      await page.evaluate(() => new Promise(resolve => setTimeout(resolve, 0, window.finishJoin())));

      await expect.poll(() => page.evaluate(() => history.state.route)).toEqual(route);
    }));
