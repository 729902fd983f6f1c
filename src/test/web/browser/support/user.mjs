// What a user does in the page, for the tests with real nodes.
import { open } from './browser.mjs';

/** Opens the page in a profile of its own. The browser denies what is not listed, so notifications are not offered. */
export const openPage = (browser, address, { permissions = [], ...options } = {}) =>
  open(browser, address, {
    permissions: ['clipboard-read', 'clipboard-write', ...permissions],
    // A page asks for what a node may not have, and nodes go away.
    expectedErrors: /^Failed to load resource/,
    ...options,
  });

export const press = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' }).click();

export async function start(page, name) {
  await page.getByLabel('Your name').fill(name);
  await page.keyboard.press('Enter');
  await page.getByLabel('Your name').waitFor({ state: 'detached' });
}

/** Joins by the club's link, and opens a dialog with the admin who has made the link. */
export async function joinAndMessageInviter(page, name) {
  const inviter = await page.locator('.join-lead .name').textContent();
  await start(page, name);
  await press(page, 'Start a chat');
  await page.getByRole('region', { name: 'New chat' }).getByRole('button', { name: inviter }).click();
  await page.locator('.log').waitFor();
}

/** Creates a group, starting from "New chat". It is private unless `type` names another choice. */
export async function newGroup(page, title, { members = [], type = /^Private group/, hidesHistory = false } = {}) {
  await press(page, 'New group');
  await page.getByRole('region', { name: 'New group' }).getByRole('button', { name: type }).click();
  for (const name of members) await page.getByRole('checkbox', { name }).check();
  await press(page, 'Continue');
  await page.getByLabel('Group name').fill(title);
  if (hidesHistory) await page.getByRole('switch', { name: /^New members see earlier/ }).uncheck();
  await press(page, 'Create group');
}

/** Creates a private group, starting from the chat list. */
export async function createGroup(page, title, ...members) {
  await press(page, 'New chat');
  await newGroup(page, title, { members });
  await page.getByRole('heading', { name: title }).waitFor();
}

/** Resolves when the node has the user's name and sends events, and stays on the page where it was. */
export async function connected(page) {
  await openAdvanced(page);
  await page.getByText('Connected', { exact: true }).waitFor();
  await page.evaluate(() => history.go(-2));
  await page.getByRole('heading', { name: 'Advanced' }).waitFor({ state: 'detached' });
}

export async function openAdvanced(page) {
  await press(page, 'Settings');
  await press(page, 'Advanced');
}

export async function addressOf(page) {
  await openAdvanced(page);
  const address = await page.locator('.row code').textContent();
  await press(page, 'Back');
  await page.getByRole('heading', { name: 'Settings' }).waitFor();
  return address.replaceAll(' ', '');
}

/** The invite link of a user who has no chat yet. */
export async function copyInviteLink(page) {
  await press(page, 'Copy invite link');
  await page.getByText('Link copied').waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

/** The same invite link for the page of another node. */
export const linkAt = (page, link) => page + new URL(link).hash;

export async function write(page, text) {
  // `fill` does not wait for a dialog to close, and the page behind one takes no text.
  await page.locator('dialog:modal').first().waitFor({ state: 'detached' });
  await page.getByRole('textbox', { name: 'Message', exact: true }).fill(text);
  await press(page, 'Send');
}

export const sees = (page, text) => page.locator('.message .text', { hasText: text }).waitFor();

/** Reads the recovery words, starting from the settings, and returns there. */
export async function readWords(page) {
  await press(page, /^Account/);
  await press(page, /^Recovery words/);
  await press(page, 'Show words');
  await page.locator('.word-list').waitFor();
  const words = await page.locator('.word-list .name').allTextContents();
  await press(page, 'Back');
  await page.getByRole('heading', { name: 'Account', exact: true }).waitFor();
  await press(page, 'Back');
  await page.getByRole('heading', { name: 'Settings' }).waitFor();
  return words.join(' ');
}

/** Does what the page for a move asks for first. */
export async function saveWordsForMove(page) {
  await page.getByText('Write down your recovery words first').waitFor();
  await page.locator('.main-pane').getByRole('button', { name: 'Save now' }).click();
  await press(page, 'Show words');
  await page.locator('.word-list .name').first().waitFor();
  await press(page, 'I’ve written them down');
  await confirm(page, 'Done');
  await page.locator('dialog[open]').waitFor({ state: 'detached' });
  await press(page, 'Back');
}

/** Moves from the list of chats at a former address of the server. Returns the tab at the new one. */
export async function moveToNewAddress(page) {
  await press(page, 'Move to the new address');
  await page.getByRole('heading', { name: 'Move to the new address' }).waitFor();
  const open = page.locator('.main-pane').getByRole('button', { name: /^Open / });
  const wordsFirst = page.getByText('Write down your recovery words first');
  await open.or(wordsFirst).waitFor();
  if (await wordsFirst.isVisible()) await saveWordsForMove(page);
  const [tab] = await Promise.all([page.waitForEvent('popup'), open.click()]);
  await tab.getByRole('heading', { name: 'Move your account here' }).waitFor();
  await press(tab, 'Continue');
  await page.getByRole('heading', { name: 'You’ve moved' }).waitFor();
  return tab;
}

/** Locks the user's other devices out, starting from the chat list. */
export async function lockOut(page) {
  for (const name of ['Settings', /^Account/, /^I lost a device/, 'Lock out my other devices']) await press(page, name);
  await page.getByRole('heading', { name: 'Your old account is locked' }).waitFor();
}

/** Answers a member's lock-out from an admin's chat list, and returns the link. */
export async function makeReplacementLink(page) {
  await press(page, 'Make a link');
  await press(page, 'Create link');
  await page.getByRole('dialog').getByRole('button', { name: 'Copy link' }).click();
  await page.getByText('Link copied').last().waitFor();
  await page.keyboard.press('Escape');
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Pastes a replacement link into the page that waits for one. */
export async function comeBack(page, link) {
  await page.getByLabel('Paste an invite link').fill(link);
  await page.getByRole('heading', { name: /^Come back to/ }).waitFor();
  await press(page, 'Continue');
  await page.getByRole('heading', { name: 'Welcome back' }).waitFor();
}

export const chatRow = (page, text) => page.locator('.list-pane .chat-row', { hasText: text });

export async function openRequest(page, text) {
  await press(page, /^Message requests/);
  await chatRow(page, text).click();
}

/** A message by its own words, not by those that it quotes. */
export const row = (page, text) => page.locator('.message', { has: page.locator('.words', { hasText: text }) });

export async function choose(page, text, item) {
  await row(page, text).press('Shift+F10');
  await page.locator('dialog[open] button', { hasText: item }).first().click();
}

/** A sheet stays open until its action is stored. */
export async function confirm(page, button) {
  await press(page, button);
  await page.locator('dialog[open]').waitFor({ state: 'detached' });
}

export async function remove(page, text) {
  await choose(page, text, 'Delete…');
  await confirm(page, 'Delete for everyone');
}
