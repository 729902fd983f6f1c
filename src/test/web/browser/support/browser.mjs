// Pages whose errors are failures. The commands for pictures and benchmarks use them too.
import { chromium } from '@playwright/test';
import { withSourceLines } from '../../dev/source-lines.mjs';
import { WAIT_MS } from '../../support/wait.mjs';
import { launchOptions } from './chromium.mjs';

/** Starts another browser than the fixture `browser`, with the options of `launchOptions`. */
export const launch = options => chromium.launch(launchOptions(options));

/** Stands in for a browser in `open`. The profile is kept in a directory, as a user's is. */
export const onDisk = (directory, flags) => ({
  newContext: more => chromium.launchPersistentContext(directory, { ...launchOptions({ full: true, flags }), ...more }),
});

export const DESKTOP = { width: 1280, height: 800 };
export const PHONE = { width: 360, height: 740 };

/** Axe takes a minute of CPU time for all screens in all looks, so each build tries only some. */
export const ALL_LOOKS = Boolean(process.env.PARLEY_ALL_LOOKS);

/**
 * The profiles that `open` has created, until they are closed.
 * @type {Set<import('@playwright/test').BrowserContext>}
 */
export const openContexts = new Set();

/** Throws outside of any promise, so that the test fails at once, whatever it waits for. */
function failOnErrors(context, expected) {
  const fail = text => {
    if (expected?.test(text)) return;
    process.nextTick(() => {
      throw new Error(`the page reported: ${withSourceLines(text)}`);
    });
  };
  const check = message => message.type() === 'error' && fail(message.text());
  context.on('weberror', event => fail(event.error().stack || event.error().message));
  context.on('console', check);
  context.on('serviceworker', worker => worker.on('console', check));
}

/**
 * @typedef {import('@playwright/test').BrowserContextOptions & {
 *   phone?: boolean, night?: boolean, expectedErrors?: RegExp }} PageOptions
 */

/**
 * Opens an address in a profile of its own. An error in any of its tabs or in the service worker fails the test, unless
 * it matches `expectedErrors`. What the page's policy forbids is such an error too.
 * @param {Pick<import('@playwright/test').Browser, 'newContext'>} browser
 * @param {string} address
 * @param {PageOptions} options
 */
export async function open(browser, address, { phone = false, night = false, expectedErrors, ...more } = {}) {
  const context = await browser.newContext({
    viewport: phone ? PHONE : DESKTOP,
    hasTouch: phone,
    colorScheme: night ? 'dark' : 'light',
    locale: 'en-GB',
    timezoneId: 'Europe/Berlin',
    ...more,
  });
  openContexts.add(context.on('close', () => openContexts.delete(context)));
  context.setDefaultTimeout(WAIT_MS);
  failOnErrors(context, expectedErrors);
  const page = await context.newPage();
  await page.goto(address);
  return page;
}
