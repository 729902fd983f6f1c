// Browser tests that go wrong on purpose. runner/playwright.test.mjs runs them, and checks what is reported.
import { writeFileSync } from 'node:fs';
import { program } from '../../support/programs.mjs';
import { open } from './browser.mjs';
import { test } from './fixtures.ts';

const PAGE = 'data:text/html,<h1>Harbour</h1><p>No chats';
const forEver = () => new Promise(() => {});

function boom() {
  throw new Error('boom');
}

test.describe('a wait without end', () => {
  let page;
  test.beforeAll(async ({ browser }) => (page = await open(browser, PAGE)));

  test('hangs', async () => {
    test.setTimeout(2_000);
    await page.evaluate(forEver);
  });
});

test('throws', async ({ browser }) => {
  await open(browser, PAGE);
  boom();
});

test('has an exception in another tab', async ({ browser }) => {
  const tab = await (await open(browser, PAGE)).context().newPage();
  await tab.evaluate(`setTimeout(${boom})`);
  await forEver();
});

test('has a page error while it waits', async ({ browser }) => {
  const page = await open(browser, PAGE);
  await page.evaluate(() => console.error('boom'));
  await forEver();
});

test('has a page error just before it closes its page', async ({ browser }) => {
  const page = await open(browser, PAGE);
  await page.evaluate(() => console.error('boom'));
  await page.context().close();
});

test('has a node that logs an ERROR', () => writeFileSync(process.env.TEST_NODE_ERRORS, 'boom'));

test('lacks a program', () => program('no-such-program'));
