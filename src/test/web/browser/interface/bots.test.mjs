import assert from 'node:assert/strict';
import { test } from 'node:test';
import { expect } from '../expect.mjs';
import { addBot, answerIn, createLink, hasNewAccount, makeBots } from '../screens/bots.mjs';
import { hasPoster, listed } from '../screens/club.mjs';
import { details, inNetwork, press, see, steps } from '../screens/steps.mjs';
import { calls, visit } from './visit.mjs';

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

test('an admin gets a link for one bot only by asking: into a closed group, or into the network', () =>
  visit('', {}, async page => {
    await steps(inNetwork({ role: 'admin' }), club, addBot, see('A bot reads everything'))(page);
    await expect.poll(() => linksMade(page)).toStrictEqual([]);
    await createLink(page);
    await expect(command(page)).toHaveText(WITHOUT_GROUP);

    await steps(close, listed, addBot, createLink)(page);
    await expect(command(page)).toHaveText(WITH_GROUP);
    await expect.poll(() => linksMade(page)).toStrictEqual(['forGroup 1 1', 'forNetwork 1 1']);
  }));

test('a member of the network passes on the link with approval, or is sent to an admin', () =>
  visit('', {}, async page => {
    await steps(inNetwork(), club, addBot, see('Message an admin'), close)(page);
    await steps(hasPoster, addBot, see('An admin has to let it in. Then add it to this group.'))(page);
    await expect(command(page)).toHaveText(WITHOUT_GROUP);

    await steps(close, asMember)(page);
    await page.getByRole('button', { name: 'Add a bot' }).waitFor({ state: 'detached' });
    await steps(listed, addBot, see(/^An admin has to let it in\.\s*$/))(page);
    await expect(command(page)).toHaveText(WITH_GROUP);
  }));

test('a dialog offers Start again after the bot has got a new account', () =>
  visit('', {}, async page => {
    const start = page.getByRole('button', { name: 'Start', exact: true });
    await answerIn('Ada')(page);
    await expect(start).toHaveCount(0);

    await hasNewAccount(page);

    await expect(start).toBeVisible();
  }));

test('an answer does not cover the warning about a copied name', () =>
  visit('', {}, async page => {
    await answerIn('Ada')(page);

    await page.evaluate(() => {
      const { conversation } = window.parley.opened.value;
      conversation.value = { ...conversation.value, peer: { ...conversation.value.peer, nameMark: 'taken' } };
    });

    await page.getByText(/^This is not the/).click({ trial: true });
  }));

test('an answer does not cover its own button at the top of the messages', () =>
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

test('an answer disappears when its bot is blocked', () =>
  visit('', {}, async page => {
    await steps(makeBots('ken'), answerIn('Rowing club'))(page);

    await page.evaluate(() => {
      const { members } = window.parley.opened.value;
      const blocked = person => ({ ...person, blocked: person.address === window.people.ada.address });
      members.value = members.value.map(one => ({ ...one, person: blocked(one.person) }));
    });

    await expect(page.getByText('You chose A double')).toHaveCount(0);
  }));

test('a button is guarded also when it returns to its earlier label', () =>
  visit('', {}, async page => {
    await answerIn('Ada')(page);
    const eight = page.getByRole('button', { name: 'The eight' });
    await eight.click({ trial: true });

    const isGuarded = await eight.evaluate(async button => {
      const { messages } = window.parley.opened.value;
      const [before, last] = [messages.value, messages.value.at(-1)];
      const rows = btoa(atob(last.content.keyboard.rows).replace('The eight', 'No thanks'));
      messages.value = before.with(-1, { ...last, content: { ...last.content, keyboard: { kind: 0, rows } } });
      await window.scheduler.postTask(() => (messages.value = before));
      return window.scheduler.postTask(() => button.ariaDisabled);
    });

    assert.equal(isGuarded, 'true');
  }));

test('a button does not stay highlighted after a tap', () =>
  visit('', { hasTouch: true, isMobile: true }, async page => {
    await answerIn('Ada')(page);
    const eight = page.getByRole('button', { name: 'The eight' });

    // A phone keeps `:hover` on what was tapped last.
    await eight.hover();

    await expect(eight).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  }));
