// A Chromium for tests, and pages whose errors are failures.
import { chromium } from 'playwright-core';

// No page uses WebGL, and to emulate a GPU takes CPU time. The fake microphone beeps. The headless shell
// cannot ask for it, whatever permissions a page has.
const args = [
  '--disable-gpu',
  '--disable-software-rasterizer',
  '--use-fake-device-for-media-stream',
  '--use-fake-ui-for-media-stream',
];

const options = { executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', args };

export const launch = () => chromium.launch(options);

/** Stands in for a browser in `open`. The profile is kept in a directory, as a user's is. */
export const onDisk = (directory, flags = []) => ({
  newContext: more => chromium.launchPersistentContext(directory, { ...options, args: [...args, ...flags], ...more }),
});

export const DESKTOP = { width: 1280, height: 800 };
export const PHONE = { width: 360, height: 740 };

/** Axe takes a minute of CPU time for all screens in all looks, so each build tries only some. */
export const ALL_LOOKS = Boolean(process.env.PARLEY_ALL_LOOKS);

/**
 * Opens an address in a profile of its own. `errors` collects what went wrong in the page, also what its policy
 * forbade.
 */
export async function open(browser, address, { phone = false, night = false, locale = 'en-GB', ...more } = {}) {
  const context = await browser.newContext({
    viewport: phone ? PHONE : DESKTOP,
    hasTouch: phone,
    colorScheme: night ? 'dark' : 'light',
    locale,
    timezoneId: 'Europe/Berlin',
    ...more,
  });
  const page = await context.newPage();
  page.setDefaultTimeout(120_000);
  page.errors = [];
  page.on('pageerror', error => page.errors.push(error.message));
  page.on('console', message => message.type() === 'error' && page.errors.push(message.text()));
  await page.goto(address);
  return page;
}
