// The set-up of tests with two real nodes. PARLEY_NODE is the first, PARLEY_WEB the page of `parley web` for the second,
// and PARLEY_COMMAND the words that begin a command, as JSON.
import { after, afterEach, before } from 'node:test';
import { launch } from './browser.mjs';
import { press } from './user.mjs';

export const node = process.env.PARLEY_NODE;
export const elsewhere = process.env.PARLEY_WEB;
export const command = JSON.parse(process.env.PARLEY_COMMAND);

export let browser;
before(async () => (browser = await launch()));
afterEach(() => Promise.all(browser.contexts().map(context => context.close())));
after(() => browser?.close());

/** What went wrong in pages, without what a node does not have. */
export const failures = (...pages) =>
  pages.flatMap(page => page.errors).filter(error => !error.startsWith('Failed to load resource'));

export async function createGroup(page, title, member) {
  await press(page, 'New chat');
  await press(page, 'New group');
  await page.getByLabel('Group name').fill(title);
  await page.getByRole('checkbox', { name: member }).check();
  await press(page, 'Create group');
  await page.getByRole('heading', { name: title }).waitFor();
}
