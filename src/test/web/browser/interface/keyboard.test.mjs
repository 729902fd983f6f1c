import { test } from 'node:test';
import { expect } from '../expect.mjs';
import { chat } from '../screens/steps.mjs';
import { calls, visit } from './visit.mjs';

test('the keyboard can search, switch chats, select a message and reply to it', async () => {
  await visit('', {}, async page => {
    await page.keyboard.press('/');
    await page.keyboard.type('tide');
    await page.locator('.chat-row', { has: page.locator('mark') }).click();
    await page.locator('.message:focus', { hasText: 'The tide table is in the group.' }).waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Alt+Shift+ArrowDown');
    await page.getByRole('heading', { name: 'Harbour crew' }).waitFor();
    await page.locator('#composer:focus').waitFor();
    await page.keyboard.press('Shift+ArrowUp');
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('r');
    await page.locator('.reply-bar', { hasText: 'Right.' }).waitFor();
    await page.keyboard.type('Fine.');
    await page.keyboard.press('Enter');
    await expect.poll(async () => (await calls(page)).join('\n')).toMatch(/send Fine\. [0-9a-f]{64}/);
  });
});

test('letters act on a message only while single keys are on, and its menu returns the focus', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await page.evaluate(() => window.parley.change({ singleKeys: false }));
    await page.getByRole('group', { name: 'Messages' }).press('ArrowUp');
    const focused = page.locator('.message:focus', { hasText: 'Thanks, I will print it.' });
    await focused.press('r');
    await focused.press('Shift+F10');
    await page.getByRole('menu').press('Escape');
    await focused.waitFor();
    await expect(page.locator('.reply-bar')).toHaveCount(0);
    await page.keyboard.press('ArrowDown');
    await page.locator('#composer:focus').waitFor();
  });
});

test('in the empty composer, the up arrow with Ctrl, Meta or Alt selects no message', async () => {
  await visit('', {}, async page => {
    await chat('Harbour crew')(page);
    const composer = page.locator('#composer:focus');
    for (const modifier of ['Control', 'Meta']) await composer.press(`${modifier}+ArrowUp`);
    await composer.press('Alt+ArrowUp');
    await page.locator('.chat-header', { hasText: 'Harbour crew' }).waitFor({ state: 'detached' });
    await composer.waitFor();
  });
});

const composer = page => page.locator('#composer');

test('a bubble with a code block is as wide as its code needs', async () => {
  await visit('', { viewport: { width: 1280, height: 800 } }, async page => {
    await chat('Ada')(page);
    await composer(page).fill(`\`\`\`\n${'x'.repeat(80)}\n\`\`\``);
    await composer(page).press('Control+Enter');
    const code = page.locator('.code-block > code');
    await expect.poll(() => code.evaluate(one => one.scrollWidth - one.clientWidth)).toBe(0);
  });
});
