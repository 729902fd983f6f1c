// The filters of the search, jumping from a quote to its message, and messages that somebody lacks.
import assert from 'node:assert/strict';
import { gap, replyTo } from '../screens/finding.mjs';
import { chat, press, searchChat, see, steps } from '../screens/steps.mjs';
import { mentionMara, write } from '../screens/text.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';

const titles = async page => [...new Set(await page.locator('.search-hit .chat-row-title .name').allTextContents())];

test('a typed name becomes a filter, a chat is chosen from a list, and both can be removed', ({ visit }) =>
  visit('', {}, async page => {
    await page.locator('#search').fill('ada');
    await press(/^From Ada/)(page);
    await expect(page.locator('#search:focus')).toHaveValue('');
    await expect.poll(async () => (await titles(page)).length).toBeGreaterThan(1);

    await steps(press('In any chat'), page => page.getByLabel('Search by name').fill('harb'))(page);
    await page.getByRole('dialog').getByRole('button', { name: 'Harbour crew' }).click();
    await page.locator('#search:focus').waitFor();
    await expect.poll(() => titles(page)).toStrictEqual(['Harbour crew']);

    await steps(press(/^From Ada.*Remove filter/), press(/^In Harbour.*Remove filter/))(page);
    await page.locator('.search-results').waitFor({ state: 'detached' });
  }));

test('in a chat, an author alone lists their messages', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await steps(chat('Rowing club'), searchChat, press('From anyone'))(page);
    await page.getByRole('dialog').getByRole('button', { name: 'You', exact: true }).tap();
    await page.locator('.search-hit').first().waitFor();
    await expect.poll(() => titles(page)).toStrictEqual(['You']);
    await page.locator('.search-hit').first().tap();
    await page.locator('.message.own:focus').waitFor();
    await expect(page.locator('.log mark')).toHaveCount(0);
  }));

test('each word of a search is marked, in the result and in the chat, also across styles and in a link', ({ visit }) =>
  visit('', {}, async page => {
    await steps(chat('Ada'), write('The *boathouse* code is on www.example.org/boats'))(page);
    await page.locator('#search').fill('cod boat');
    const hit = page.locator('.search-hit', { hasText: 'www.example.org' });
    await hit.waitFor();
    await expect(hit.locator('mark')).toHaveText(['boat', 'cod', 'boat']);
    await hit.click();
    await page.locator('.message:focus a mark').waitFor();
    await expect(page.locator('.log mark')).toHaveText(['boat', 'cod', 'boat']);
  }));

test('the list of mentions is one press away on a desktop, and in the search on a phone', async ({ visit }) => {
  for (const phone of [false, true])
    await visit('', { phone }, async page => {
      await mentionMara(page);
      if (phone) await page.locator('#search').tap();
      await press('Mentions')(page);
      await page.locator('.search-hit', { hasText: 'can you cox?' }).waitFor();
      await expect(page.locator('.search-results .chat-row', { hasNotText: '@' })).toHaveCount(0);
      await press(/^Mentions.*Remove filter/)(page);
      await page.locator('.search-results').waitFor({ state: 'detached' });
    });
});

test('a quote leads to its message, and the arrow back to the reply', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await page.evaluate(() => {
      const write = content => window.parley.arrive(window.people.ada, window.chatNamed('Ada'), content);
      const lines = () => Array.from({ length: 120 }, (_, i) => write(`Line ${i}`));
      const replyTo = { id: write('The original'), author: window.people.ada, text: 'Quoted words' };
      lines();
      write({ type: 'text', text: 'The reply', replyTo });
      write('The end');
    });
    await steps(chat('Ada'), press('Quoted words'))(page);
    await page.locator('.message[data-marked=found]:focus', { hasText: 'The original' }).waitFor();
    await press('Back to the reply')(page);
    await page.locator('.message[data-marked=found]:focus', { hasText: 'The reply' }).waitFor();
    await expect(page.getByRole('button', { name: 'Back to the reply' })).toHaveCount(0);
  }));

test('the search for a quoted message can be cancelled, and says if the message is gone', ({ visit }) =>
  visit('', {}, async page => {
    await steps(chat('Ada'), replyTo('far back'), press('Show original'), see('Looking for'), press('Cancel'))(page);
    await page.locator('.log:focus').waitFor();
    // Not retried: a notice may go away by itself.
    const notices = await page.getByText(/Looking for|Not found yet/).count();
    assert.equal(notices, 0);
    await steps(replyTo('expired'), press('Show original'), see('no longer available'))(page);
  }));

test('a missing message is explained', ({ visit }) =>
  visit('', {}, async page => {
    await steps(chat('Rowing club'), gap, press('Why?'), see(/Ada Ferreira.* sent a message that never reached/))(page);
  }));
