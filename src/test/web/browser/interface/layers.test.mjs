// Sheets, menus, toasts, and what Back does with them.
import assert from 'node:assert/strict';
import { eventually } from '../../support/wait.mjs';
import { chat, details, press } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { swipe } from '../support/touch.mjs';

/** Opens a menu whose items note their label in `window.selected`. */
async function openMenu(page, title, anchor = { x: 400, y: 300 }) {
  await page.evaluate(
    ([title, anchor]) => {
      const item = (label, more) => ({ icon: 'info', label, select: () => (window.selected = label), ...more });
      const items = [item('First'), item('Second', { key: 'S' }), false, item('Last', { danger: true })];
      window.openMenu({ title, showTitle: true, anchor, items });
    },
    [title, anchor],
  );
  const dialog = page.getByRole('dialog', { name: title });
  await dialog.waitFor();
  return dialog;
}

const goBack = page => page.evaluate(() => history.back());
const isAt = (page, route) => page.locator(`.layout.at-${route}`).waitFor();

test('Back closes only the top layer, then the details, then the chat', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await details('Ada')(page);
    const lower = await openMenu(page, 'Lower');
    const upper = await openMenu(page, 'Upper');

    await goBack(page);
    await upper.waitFor({ state: 'detached' });
    await expect(lower).toBeVisible();
    await goBack(page);
    await lower.waitFor({ state: 'detached' });
    await expect(page.locator('.at-details')).toHaveCount(1);
    await goBack(page);
    await isAt(page, 'chat');
    await goBack(page);
    await isAt(page, 'list');
  }));

test('layers that were closed in other ways cost no extra Back', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    for (const close of [
      () => page.keyboard.press('Escape'),
      () => page.touchscreen.tap(180, 100),
      dialog => dialog.getByRole('button', { name: 'Close' }).tap(),
      dialog => dialog.getByRole('button', { name: 'First' }).tap(),
      dialog => swipe(dialog.getByRole('heading'), 0, 120),
    ]) {
      const dialog = await openMenu(page, 'Menu');
      await close(dialog);
      await dialog.waitFor({ state: 'detached' });
    }

    await goBack(page);
    await isAt(page, 'list');
  }));

test('a route that is opened from a layer closes it, and Back returns to the route below', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    await openMenu(page, 'Lower');
    await openMenu(page, 'Upper');
    await page.evaluate(() => window.go({ at: 'settings' }));
    await isAt(page, 'settings');
    await expect(page.locator('dialog')).toHaveCount(0);

    await goBack(page);
    await isAt(page, 'chat');
    await goBack(page);
    await isAt(page, 'list');
  }));

test('a menu stays in the window, works by keyboard, and returns the focus', ({ visit }) =>
  visit('', {}, async page => {
    await page.locator('#search').focus();
    await openMenu(page, 'Menu', { x: 1275, y: 795 });
    await eventually(async () => {
      const box = await page.getByRole('menu').boundingBox();
      assert.ok(box.x + box.width <= 1280 && box.y + box.height <= 800 && box.x > 900);
    });

    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('Enter');
    await page.locator('#search:focus').waitFor();
    await expect.poll(() => page.evaluate(() => window.selected)).toBe('Last');

    await openMenu(page, 'Menu');
    await page.keyboard.press('s');
    await page.locator('#search:focus').waitFor();
    await expect.poll(() => page.evaluate(() => window.selected)).toBe('Second');
    await expect(page.locator('#search')).toHaveValue('');
  }));

test('a toast is either undone or committed, exactly once', ({ visit }) =>
  visit('', {}, async page => {
    await page.clock.install();
    const show = text =>
      page.evaluate(text => {
        const note = what => () => (window.ends ??= []).push(`${what} ${text}`);
        window.showToast(text, { undo: note('undo'), commit: note('commit') });
      }, text);
    await page.clock.pauseAt(Date.now() + 600_000);
    await show('replaced');
    await show('by key');
    await page.keyboard.press('Control+z');
    await show('waited');
    await page.clock.runFor(5_000);

    await expect
      .poll(() => page.evaluate(() => window.ends))
      .toStrictEqual(['commit replaced', 'undo by key', 'commit waited']);
  }));

test('a toast is shown in the top layer, where it can be heard', ({ visit }) =>
  visit('', { phone: true }, async page => {
    const dialog = await openMenu(page, 'Menu');
    await page.evaluate(() => window.showToast('Link copied'));
    await dialog.getByRole('status').getByText('Link copied').waitFor();
    // Not retried: a toast goes away by itself.
    const toasts = await page.locator('.toast').count();
    assert.equal(toasts, 1);
  }));

test('a toast does not cover the last button of a sheet', ({ visit }) =>
  visit('', { phone: true }, async page => {
    const dialog = await openMenu(page, 'Menu');
    await page.evaluate(() => window.showToast('Link copied'));
    await eventually(async () => {
      const toast = await page.locator('.toast').boundingBox();
      const button = await dialog.getByRole('button').last().boundingBox();
      assert.ok(toast.y >= 0 && toast.y + toast.height <= button.y, JSON.stringify([toast, button]));
    });
  }));

test('Back leads an invited newcomer from the first chat to the list', ({ visit }) =>
  visit('?welcome#0xc4bad3c248edcf608bbd5652139374456583616f', { phone: true }, async page => {
    await page.getByLabel('Your name').fill('Mara');
    await press('Continue')(page);
    await isAt(page, 'chat');

    await goBack(page);
    await isAt(page, 'list');
  }));

test('Back leads from a new group to the list, and not through the pages that created it', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await press('New chat')(page);
    await press('New group')(page);
    await press(/^Private group/)(page);
    await press('Continue')(page);
    await page.getByLabel('Group name').fill('Crew');
    await press('Create group')(page);
    await isAt(page, 'chat');
    const menu = await openMenu(page, 'Menu');
    await goBack(page);
    await menu.waitFor({ state: 'detached' });
    await details('Crew')(page);
    await goBack(page);
    await isAt(page, 'chat');

    await goBack(page);
    await isAt(page, 'list');
  }));

test('Back does not reopen the chat with a person who was just blocked', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await details('Ada')(page);
    await press(/^Block/)(page);
    await page.getByRole('dialog').getByRole('button', { name: 'Block' }).click();
    await isAt(page, 'list');

    await goBack(page);
    await page.waitForURL('about:blank');
  }));

test('a toast does not outlast the account', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => window.showToast('Ada blocked'));
    await page.locator('.toast').hover();
    await page.evaluate(() => window.parley.account.remove());
    await page.getByRole('heading', { name: 'You’re logged out' }).waitFor();
    // Not retried: a toast goes away by itself.
    const toasts = await page.locator('.toast').count();
    assert.equal(toasts, 0);
  }));
