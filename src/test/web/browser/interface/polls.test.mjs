import assert from 'node:assert/strict';
import { arrivingPoll, BOATS, FOOD, newPoll } from '../screens/polls.mjs';
import { chat, press, steps } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';

const callsOf = async (page, name) => (await calls(page)).filter(call => call.startsWith(`${name} `));
const option = (page, name, checked) => page.getByRole('checkbox', { name, checked });

test('a tap on an option votes, and a tap on its number only shows the names', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await steps(chat('Rowing club'), arrivingPoll('ada', BOATS, [2, 1, 0]))(page);
    await page.getByRole('button', { name: /^2 votes for .The eight/ }).tap();
    await page.getByRole('dialog', { name: '3 people voted' }).getByText('Jonas Weber').waitFor();
    await page.keyboard.press('Escape');
    await expect.poll(() => callsOf(page, 'vote')).toStrictEqual([]);

    await page.getByText('The eight', { exact: true }).tap();
    await option(page, 'A double', false).tap();
    await option(page, 'The eight', false).waitFor();
    await option(page, 'A double', true).tap();
    await arrivingPoll('ada', FOOD, [0, 0])(page);
    await option(page, 'Cake', false).tap();
    await option(page, 'Salad', false).tap();
    await option(page, 'Cake', true).tap();
    await expect
      .poll(() => callsOf(page, 'vote'))
      .toStrictEqual(['vote 0', 'vote 1', 'vote ', 'vote 0', 'vote 0,1', 'vote 1']);
  }));

test('a poll with 1 000 votes draws only the names that are in view', ({ visit }) =>
  visit('', {}, async page => {
    await steps(chat('Rowing club'), arrivingPoll('ada', BOATS, [900, 100, 0]), press('Show votes'))(page);
    const sheet = page.getByRole('dialog', { name: '1,000 people voted' });
    await sheet.getByText('900 votes').waitFor();
    const drawn = await sheet.locator('.row').count();
    assert.ok(drawn < 100);
  }));

test('the form sends a poll without its empty options', ({ visit }) =>
  visit('', {}, async page => {
    await steps(chat('Rowing club'), newPoll)(page);
    await page.getByLabel('Question').fill(' Which  day? ');
    await page.getByLabel(/Option.*1/).fill('Saturday');
    await page.keyboard.press('Enter');
    await page.keyboard.type('Sunday');
    await page.getByLabel(/Option.*3/).waitFor();
    await page.getByRole('switch', { name: 'Allow several answers' }).check();
    await press('Send poll')(page);
    await page.getByRole('group', { name: 'Which day?' }).getByText('Choose one or more').waitFor();

    await expect
      .poll(async () => (await callsOf(page, 'poll')).map(call => JSON.parse(call.slice('poll '.length))))
      .toStrictEqual([{ question: 'Which day?', options: ['Saturday', 'Sunday'], several: true }]);
  }));
