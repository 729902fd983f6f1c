// A Chromium for tests, and pages whose errors are failures.
import { basename, join } from 'node:path';
import { afterEach } from 'node:test';
import { chromium } from 'playwright-core';
import { program } from '../runner/programs.mjs';
import { stopHooks } from '../runner/stop-hooks.mjs';
import { withSourceLines } from '../source-lines.mjs';
import { progress, WAIT_MS } from '../wait.mjs';

/** The commands for pictures and benchmarks have no such directory. */
const REPORTS = process.env.TEST_REPORTS;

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
  // Playwright would close the browser before the traces are saved.
  handleSIGTERM: !REPORTS,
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

/** A trace has the actions and the console. DOM snapshots and requests cost about 40% more CPU time. */
const TRACE_DOM = Boolean(process.env.PARLEY_TRACE_DOM);

const contexts = new Set();
let saving;

const PAGE_REPORT_MS = 5_000;
const MAX_PAGE_TEXT = 2_000;

/** The calls of Playwright that have not ended. */
const steps = new Set();

const describeStep = ({ apiName, frames }) =>
  [apiName, ...frames.slice(0, 3).map(({ file, line }) => `${basename(file)}:${line}`)].join(' at ');

/** Playwright has no public API for this. Its own test runner uses the same listener. */
function watchSteps() {
  chromium._instrumentation.addListener({
    onApiCallBegin(step) {
      steps.add(step);
      progress.publish(describeStep(step));
    },
    onApiCallEnd(step) {
      if (steps.delete(step)) progress.publish(describeStep(step));
    },
  });
}

async function printText(page, i) {
  const text = await page
    .locator('body')
    .innerText({ timeout: PAGE_REPORT_MS })
    .catch(() => '(the page does not respond)');
  console.log(`Page ${i + 1}, ${page.url()}: ${text.replace(/\s*\n\s*/g, ' | ').slice(0, MAX_PAGE_TEXT)}`);
}

/**
 * Prints the unfinished steps and the text of each open page. Saves a screenshot of each page and the trace of each
 * context. Whatever cannot be saved is left out.
 */
function report() {
  for (const step of steps) console.log(`Unfinished step: ${describeStep(step)}`);
  const pages = [...contexts].flatMap(context => context.pages());
  return Promise.allSettled([
    ...pages.map(printText),
    ...pages.map((page, i) => page.screenshot({ path: join(REPORTS, `page-${i + 1}.png`), timeout: PAGE_REPORT_MS })),
    ...[...contexts].map((context, i) => context.tracing.stop({ path: join(REPORTS, `trace-${i + 1}.zip`) })),
  ]);
}

const saveReports = () => (saving ??= report());

if (REPORTS) {
  watchSteps();
  afterEach(({ passed }) => (passed ? saving : saveReports()));
  process.on('uncaughtExceptionMonitor', () => void saveReports());
  stopHooks.push(saveReports);
}

async function startTrace(context) {
  await context.tracing.start({ snapshots: TRACE_DOM });
  // A test keeps running after a page error, and must not close a context whose trace is being saved.
  const close = context.close.bind(context);
  context.close = async () => {
    await saving;
    await close();
  };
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
 * it matches `expectedErrors`. What the page's policy forbids is such an error too. A test that measures cost sets
 * `trace` to false.
 */
export async function open(
  browser,
  address,
  { phone = false, night = false, locale = 'en-GB', expectedErrors, trace = true, ...more } = {},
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
  if (REPORTS && trace) await startTrace(context);
  const page = await context.newPage();
  await page.goto(address);
  return page;
}
