// A Chromium for tests, and pages whose errors are failures.
import { join } from 'node:path';
import { afterEach } from 'node:test';
import { chromium } from 'playwright-core';
import { program } from '../runner/programs.mjs';
import { withSourceLines } from '../source-lines.mjs';
import { WAIT_MS } from '../wait.mjs';

// No page uses WebGL, and to emulate a GPU takes CPU time. The fake microphone beeps. The headless shell
// cannot ask for it, whatever permissions a page has.
const args = [
  '--disable-gpu',
  '--disable-software-rasterizer',
  '--use-fake-device-for-media-stream',
  '--use-fake-ui-for-media-stream',
];

const CHROMIUM = ['chromium', 'chromium-browser', 'google-chrome'];

const optionsFor = (names, flags = []) => ({
  executablePath: process.env.CHROMIUM ?? program(...names),
  args: [...args, ...flags],
});

/** The headless shell takes half the CPU of the `full` browser, but has no notifications. */
export const launch = ({ full = false, flags } = {}) =>
  chromium.launch(optionsFor(full ? CHROMIUM : ['chromium-headless-shell', ...CHROMIUM], flags));

/** Stands in for a browser in `open`. The profile is kept in a directory, as a user's is. */
export const onDisk = (directory, flags) => ({
  newContext: more => chromium.launchPersistentContext(directory, { ...optionsFor(CHROMIUM, flags), ...more }),
});

export const DESKTOP = { width: 1280, height: 800 };
export const PHONE = { width: 360, height: 740 };

/** Axe takes a minute of CPU time for all screens in all looks, so each build tries only some. */
export const ALL_LOOKS = Boolean(process.env.PARLEY_ALL_LOOKS);

const contexts = new Set();

// A failed test leaves pictures of its pages. The commands for pictures and benchmarks have no such directory.
if (process.env.TEST_REPORTS) {
  afterEach(async ({ passed }) => {
    if (passed) return;
    const pages = [...contexts].flatMap(context => context.pages());
    const pathOf = i => join(process.env.TEST_REPORTS, `page-${i + 1}.png`);
    await Promise.allSettled(pages.map((page, i) => page.screenshot({ path: pathOf(i), timeout: 5_000 })));
  });
}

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
 * Opens an address in a profile of its own. An error in any of its tabs or in the service worker fails the test, unless
 * it matches `expectedErrors`. What the page's policy forbids is such an error too.
 */
export async function open(
  browser,
  address,
  { phone = false, night = false, locale = 'en-GB', expectedErrors, ...more } = {},
) {
  const context = await browser.newContext({
    viewport: phone ? PHONE : DESKTOP,
    hasTouch: phone,
    colorScheme: night ? 'dark' : 'light',
    locale,
    timezoneId: 'Europe/Berlin',
    ...more,
  });
  contexts.add(context.on('close', () => contexts.delete(context)));
  context.setDefaultTimeout(WAIT_MS);
  failOnErrors(context, expectedErrors);
  const page = await context.newPage();
  await page.goto(address);
  return page;
}
