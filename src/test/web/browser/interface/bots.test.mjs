import assert from 'node:assert/strict';
import { addBot, answerIn, createLink, hasNewAccount, makeBots, replyKeyboard } from '../screens/bots.mjs';
import { hasPoster, listed } from '../screens/club.mjs';
import { details, inNetwork, press, see, steps } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';

const WITHOUT_GROUP = /^parley bot --key bot\.json --join '[^']+#join=[^']+' --name Bot$/;
const WITH_GROUP = /^parley bot --key bot\.json --join '[^']+#join=[^']+' --group [\da-f]{64} --name Bot$/;

const club = details('Rowing club');
const command = page => page.getByRole('dialog').locator('code');
const linksMade = async page => (await calls(page)).filter(call => call.startsWith('for'));
const close = steps(press('Close'), page => page.getByRole('dialog').waitFor({ state: 'detached' }));

const asMember = page =>
  page.evaluate(() => {
    const { conversation } = window.parley.opened.value;
    conversation.value = { ...conversation.value, role: 'member' };
  });

test('an admin gets a link for one bot only by asking: into a closed group, or into the network', ({ visit }) =>
  visit('', {}, async page => {
    await steps(inNetwork({ role: 'admin' }), club, addBot, see('A bot reads everything'))(page);
    await expect.poll(() => linksMade(page)).toStrictEqual([]);
    await createLink(page);
    await expect(command(page)).toHaveText(WITHOUT_GROUP);

    await steps(close, listed, addBot, createLink)(page);
    await expect(command(page)).toHaveText(WITH_GROUP);
    await expect.poll(() => linksMade(page)).toStrictEqual(['forGroup 1 1', 'forNetwork 1 1']);
  }));

test('a member of the network passes on the link with approval, or is sent to an admin', ({ visit }) =>
  visit('', {}, async page => {
    await steps(inNetwork(), club, addBot, see('Message an admin'), close)(page);
    await steps(hasPoster, addBot, see('An admin has to let it in. Then add it to this group.'))(page);
    await expect(command(page)).toHaveText(WITHOUT_GROUP);

    await steps(close, asMember)(page);
    await page.getByRole('button', { name: 'Add a bot' }).waitFor({ state: 'detached' });
    await steps(listed, addBot, see(/^An admin has to let it in\.\s*$/))(page);
    await expect(command(page)).toHaveText(WITH_GROUP);
  }));

test('a dialog offers Start again after the bot has got a new account', ({ visit }) =>
  visit('', {}, async page => {
    const start = page.getByRole('button', { name: 'Start', exact: true });
    await answerIn('Ada')(page);
    await expect(start).toHaveCount(0);

    await hasNewAccount(page);

    await expect(start).toBeVisible();
  }));

test('an answer does not cover the warning about a copied name', ({ visit }) =>
  visit('', {}, async page => {
    await answerIn('Ada')(page);

    await page.evaluate(() => {
      const { conversation } = window.parley.opened.value;
      conversation.value = { ...conversation.value, peer: { ...conversation.value.peer, nameMark: 'taken' } };
    });

    await page.getByText(/^This is not the/).click({ trial: true });
  }));

test('an answer does not cover its own button at the top of the messages', ({ visit }) =>
  visit('', { viewport: { width: 320, height: 400 } }, async page => {
    await answerIn('Ada')(page);
    await page.locator('.bot-notice button').click();
    const eight = page.getByRole('button', { name: 'The eight' });
    await eight.click({ trial: true });
    await eight.evaluate(button => button.scrollIntoView({ block: 'start' }));

    await eight.click();
    await see('You chose The eight')(page);

    const isOnTop = button => {
      const { x, y, width, height } = button.getBoundingClientRect();
      return button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    };
    await expect.poll(() => eight.evaluate(isOnTop)).toBe(true);
  }));

test('an answer disappears when its bot is blocked', ({ visit }) =>
  visit('', {}, async page => {
    await steps(makeBots('ken'), answerIn('Rowing club'))(page);

    await page.evaluate(() => {
      const { members } = window.parley.opened.value;
      const blocked = person => ({ ...person, blocked: person.address === window.people.ada.address });
      members.value = members.value.map(one => ({ ...one, person: blocked(one.person) }));
    });

    await expect(page.getByText('You chose A double')).toHaveCount(0);
  }));

/** Replaces a text in the last keyboard, and taps the buttons with these labels as soon as the page shows it. */
const tapAfterChange = (page, change) =>
  page.evaluate(async ({ from, to, labels }) => {
    const { id: chat, messages } = window.parley.opened.value;
    const { id, content } = messages.value.findLast(one => one.content.keyboard);
    const rows = btoa(atob(content.keyboard.rows).replace(from, to));
    window.parley.alter(chat, id, { content: { ...content, keyboard: { ...content.keyboard, rows } } });
    await window.scheduler.postTask(() => undefined);
    const shown = [...document.querySelectorAll('.bot-keyboard bdi')];
    for (const label of labels) shown.find(one => one.textContent === label).parentElement.click();
  }, change);

test('a button ignores taps for a moment after its label or its URL has changed, and its neighbour does not', ({
  visit,
}) =>
  visit('', {}, async page => {
    const button = name => page.getByRole('button', { name, exact: true });
    await answerIn('Ada')(page);
    await page.getByRole('link', { name: /^Rules/ }).click({ trial: true });

    await tapAfterChange(page, { from: 'club.example', to: 'evil.example', labels: ['Rules'] });
    await tapAfterChange(page, { from: 'The eight', to: 'No thanks', labels: ['Mon', 'No thanks'] });

    await expect(page.locator('.bot-answer')).toHaveText('You chose Mon');
    await button('No thanks').click();
    await expect(page.locator('.bot-answer')).toHaveText('You chose The eight');
    assert.equal(page.context().pages().length, 1);

    await replyKeyboard(page);
    await button('Morning').click({ trial: true });
    await tapAfterChange(page, { from: 'Morning', to: 'Never', labels: ['Never'] });
    await button('Evening').click();

    await expect(page.locator('.message.own .text').last()).toHaveText('Evening');
    await expect(page.locator('.message.own', { hasText: 'Never' })).toHaveCount(0);
  }));

test('a button does not stay highlighted after a tap', ({ visit }) =>
  visit('', { hasTouch: true, isMobile: true }, async page => {
    await answerIn('Ada')(page);
    const eight = page.getByRole('button', { name: 'The eight' });

    // A phone keeps `:hover` on what was tapped last.
    await eight.hover();

    await expect(eight).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  }));
