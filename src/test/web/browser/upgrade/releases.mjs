// The steps that depend on the two releases. Each release brings this file up to date.
import { confirm, press } from '../support/user.mjs';

/** Screens as the previous release has them. */
export const previous = {
  async foundClub({ page, name }) {
    await page.getByLabel('Your name').fill(name);
    await page.getByLabel('Name of your team or club').fill('Riverside');
    await press(page, 'Create club');
    await page.locator('.chat-header').getByRole('heading', { name: 'General' }).waitFor();
  },

  /** Creates a private group, and returns its link. */
  async createGroup({ page }, title) {
    await press(page, 'New chat');
    await press(page, 'New group');
    await press(page, /^Private group/);
    await press(page, 'Continue');
    await page.getByLabel('Group name').fill(title);
    await press(page, 'Create group');
    await page.locator('.chat-header').getByRole('heading', { name: title }).waitFor();
    await page.locator('.log').getByRole('button', { name: 'Invite with a link' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Copy link' }).click();
    await page.getByText('Link copied').waitFor();
    await page.keyboard.press('Escape');
    return page.evaluate(() => navigator.clipboard.readText());
  },

  async planEvent(device, title) {
    await device.openForm('Event');
    await device.page.getByLabel('Title').fill(title);
    await device.page.getByLabel('Starts').fill(startIn(7));
    await confirm(device.page, 'Send event');
    await card(device.page, title).waitFor();
  },

  async answerForChildren({ page }, title) {
    await card(page, title).getByRole('button', { name: 'Yes' }).click();
    await page.getByLabel('Name of one child').fill('Mia');
    await page.getByLabel('Another name').fill('Tom');
    await confirm(page, 'Save');
    await card(page, title).getByText('Coming: 2').waitFor();
  },

  async seesEvent({ page }, title) {
    await press(page, 'Upcoming');
    await event(page.getByRole('dialog'), title).waitFor();
    await page.keyboard.press('Escape');
  },

  async turnOnNotifications({ page }) {
    await press(page, /^Notifications are off/);
    await page.getByText('Notifications are on', { exact: true }).waitFor();
  },

  async recoveryWords({ page }) {
    await press(page, 'Settings');
    await press(page, /^Account/);
    await press(page, /^Recovery words/);
    await press(page, 'Show words');
    await page.locator('.word-list').waitFor();
    const words = await page.locator('.word-list .name').allTextContents();
    for (let level = 0; level < 2; level++) await press(page, 'Back');
    return words.join(' ');
  },

  async logIn({ page }, words) {
    await press(page, 'I’m already a member');
    await press(page, 'Other ways to log in');
    await press(page, 'Enter recovery words');
    await page.getByLabel('Recovery words').fill(words);
    await press(page, 'Restore account');
  },
};

/** Whether the next release migrates the databases of nodes and of browsers. */
export const differences = { nodeDatabase: false, browserDatabase: false };

const startIn = days => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 16);

const event = (scope, name) => scope.getByRole('group', { name }).first();

/** An event in the open chat. The row above the chats has the same name. */
const card = (page, name) => event(page.locator('.log'), name);

/** Screens as the next release has them. */
export const next = {
  /** The notice of a new device hides all others. */
  acknowledgeLogIn: ({ page }) => press(page, 'That was me'),

  async planEvent(device) {
    const { page } = device;
    await device.openForm('Event');
    await page.getByLabel('Title').fill('Training');
    await page.getByLabel('Starts').fill(startIn(3));
    await page.getByRole('switch', { name: 'Repeat every week' }).check();
    await confirm(page, 'Send event');
    await card(page, 'Training').getByRole('button', { name: 'Yes' }).click();
  },

  async checkEvents({ page }) {
    await press(page, 'Upcoming');
    const upcoming = page.getByRole('dialog');
    await event(upcoming, 'Regatta').getByText('Coming: 2').waitFor();
    await event(upcoming, 'Training').getByText('Coming: 1').waitFor();
    await event(upcoming, 'Camp').waitFor();
    await page.keyboard.press('Escape');
  },
};
