// Neither Escape nor a delayed navigation moves the user's typing to another chat.
import { chat, details, inNetwork, press } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';

const composer = page => page.locator('#composer');
const isIn = (page, name) => expect(page.locator('.at-chat .chat-header')).toContainText(name);

/** Opens a group, and then a dialog, so that the previous history entry is another chat. */
async function openDialogAfterGroup(page) {
  await chat('Harbour crew')(page);
  await chat('Ada')(page);
  await expect(composer(page)).toBeFocused();
}

/** Fails if the page traverses the history, whose asynchronous effect a later assertion could miss. */
const forbidTraversal = page =>
  page.evaluate(() => {
    history.go = () => {
      throw new Error('the page has traversed the history');
    };
  });

test('Escape in the composer stays in the chat', ({ visit }) =>
  visit('', {}, async page => {
    await openDialogAfterGroup(page);
    await forbidTraversal(page);

    await page.keyboard.press('Escape');
    await page.keyboard.type('just between');
    await page.keyboard.press('Escape');
    await page.keyboard.type(' us');

    await isIn(page, 'Ada');
    await expect(composer(page)).toHaveValue('just between us');
  }));

test('Escape deselects a message, and closes the chat’s search from outside of it', ({ visit }) =>
  visit('', {}, async page => {
    await openDialogAfterGroup(page);
    await page.keyboard.press('Shift+ArrowUp');
    await page.locator('.message:focus').press('Escape');
    await expect(composer(page)).toBeFocused();
    await isIn(page, 'Ada');

    await press('Search this chat')(page);
    await expect(page.locator('#chat-search')).toBeFocused();
    await page.locator('.chat-header').getByRole('button', { name: 'Chat options' }).press('Escape');
    await expect(page.locator('#chat-search')).toHaveCount(0);
    await isIn(page, 'Ada');
  }));

test('details that were opened from another chat close to their own chat', ({ visit }) =>
  visit('', {}, async page => {
    for (const close of [() => composer(page).press('Escape'), () => press('Close')(page)]) {
      await chat('Harbour crew')(page);
      await page.evaluate(() => window.go({ at: 'details', chat: window.chatNamed('Ada') }));
      await page.locator('.details').waitFor();

      await close();

      await isIn(page, 'Ada');
    }
  }));

test('a held Escape closes the panels, and stops at the chat that they were opened from', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Harbour crew')(page);
    await details('Ada')(page);
    await press('Settings')(page);
    await press('Advanced')(page);
    await page.keyboard.press('Escape');
    await page.getByRole('heading', { name: 'Settings' }).waitFor();

    await page.evaluate(() => {
      for (let i = 0; i < 3; i++)
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
    });

    await isIn(page, 'Ada');
    await page.evaluate(() => history.back());
    await isIn(page, 'Harbour crew');
  }));

test('a group that was joined slowly does not open while the user writes in another chat', ({ visit }) =>
  visit('', {}, async page => {
    await inNetwork()(page);
    await page.evaluate(() => {
      const { listed } = window.parley;
      const join = listed.join.bind(listed);
      const { promise, resolve } = Promise.withResolvers();
      listed.join = id => (window.joined = promise.then(() => join(id)));
      window.finishJoining = resolve;
    });
    await press('Browse groups')(page);
    await page.getByRole('button', { name: /Juniors.*Join/ }).click();
    await page.locator('.chat-row', { hasText: 'Ada' }).first().click();
    await composer(page).pressSequentially('just between');

    await page.evaluate(() => (window.finishJoining(), window.joined));
    await page.keyboard.type(' us');

    await isIn(page, 'Ada');
    await expect(composer(page)).toHaveValue('just between us');
    await page.keyboard.press('Alt+ArrowDown');
    await expect(page.locator('.chat-header')).not.toContainText('Ada');
  }));
