// Measures the sign-in of a new device and a reload in Chromium: node sign-in-benchmark.mjs PROGRAM…
// Each PROGRAM is a build of `parley`. It gets a node of its own, and the programs take turns.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';

const DIALOGS = Number(process.env.DIALOGS ?? 200);
const MESSAGES = Number(process.env.MESSAGES ?? 100);
const ROUNDS = Number(process.env.ROUNDS ?? 3);
/** A step has ended when the page has made no request and has hardly computed for this long. */
const QUIET_MS = 3_000;
const QUIET_CPU_S = 0.02;

const here = dirname(fileURLToPath(import.meta.url));
const client = join(here, '../../../main/web');
const { install } = await import(pathToFileURL(join(client, 'build.mjs')).href);
install();
install(here);
const { launch, open } = await import('./browser.mjs');
const directory = mkdtempSync(join(tmpdir(), 'parley-sign-in-'));
const processes = [];

async function loadDialogs() {
  const { build } = await import(pathToFileURL(join(client, 'node_modules/esbuild/lib/main.js')).href);
  const outfile = join(directory, 'dialogs.mjs');
  const alias = { engine: join(client, 'src/engine') };
  await build({
    entryPoints: [join(here, '../dialogs.ts')],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    tsconfigRaw: '{}',
    alias,
  });
  return import(pathToFileURL(outfile).href);
}

/** Starts a node without rate limits, and returns its URL. */
async function start(program) {
  const args = [
    'node',
    '--data',
    mkdtempSync(join(directory, 'data-')),
    '--http',
    '127.0.0.1:0',
    '--roles',
    'store,http',
  ];
  const env = { ...process.env, PARLEY_HTTP_LIMITS_ADDRESS_RATE: '0', PARLEY_HTTP_LIMITS_IP_RATE: '0' };
  const node = spawn(resolve(program), args, { cwd: directory, env, stdio: ['ignore', 'pipe', 'ignore'] });
  processes.push({ node, ended: once(node, 'exit') });
  for await (const line of createInterface({ input: node.stdout })) {
    const address = line.match(/^ready.* http=(?:http:\/\/)?(\S+)/)?.[1];
    if (address) return `http://${address}`;
  }
  throw new Error(`${program} ended before it was ready`);
}

/**
 * Returns a function that measures a step of the page: the CPU time of its main thread, and its requests to the API.
 */
async function meter(page) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await session.send('Network.enable');
  const cpu = async () =>
    (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime').value;
  let requests = new Set();
  let bytes = 0;
  session.on('Network.requestWillBeSent', ({ requestId, type }) => type === 'Fetch' && requests.add(requestId));
  session.on(
    'Network.loadingFinished',
    ({ requestId, encodedDataLength }) => requests.has(requestId) && (bytes += encodedDataLength),
  );
  return async step => {
    [requests, bytes] = [new Set(), 0];
    let began = await cpu();
    await step();
    // Chromium counts from zero again when it loads a page.
    if ((await cpu()) < began) began = 0;
    for (;;) {
      const [before, count] = [await cpu(), requests.size];
      await sleep(QUIET_MS);
      const now = await cpu();
      if (now - before < QUIET_CPU_S && requests.size === count)
        return { cpu: now - began, requests: count, kb: bytes / 1000 };
    }
  };
}

async function round(browser, { url, words }) {
  const page = await open(browser, url);
  page.setDefaultTimeout(600_000);
  const measure = await meter(page);
  const listed = () =>
    page
      .locator('.chat-row', { hasText: `Friend ${DIALOGS}` })
      .filter({ hasText: `Message ${MESSAGES} of` })
      .waitFor();
  await page.getByRole('button', { name: 'I already use Parley' }).click();
  await page.getByText('Enter recovery words').click();
  await page.getByLabel('Recovery words').fill(words);
  // The check of the list is left out of the measurement, since it runs on the page's thread too.
  const signIn = await measure(() => page.getByRole('button', { name: 'Restore account' }).click());
  await listed();
  const reload = await measure(() => page.reload());
  await listed();
  await page.context().close();
  return { 'sign-in': signIn, reload };
}

const median = values => values.toSorted((a, b) => a - b)[values.length >> 1];

let browser;
try {
  const { fill } = await loadDialogs();
  const builds = [];
  for (const program of process.argv.slice(2)) {
    const url = await start(program);
    builds.push({ program, url, words: (await fill(url, DIALOGS, MESSAGES)).words, rounds: [] });
  }
  browser = await launch();
  for (let i = 0; i < ROUNDS; i++) {
    for (const build of builds) build.rounds.push(await round(browser, build));
  }
  console.log(`${DIALOGS} dialogs of ${MESSAGES} messages, Chromium ${browser.version()}, medians of ${ROUNDS} rounds`);
  for (const step of ['sign-in', 'reload']) {
    for (const { program, rounds } of builds) {
      const all = field => rounds.map(one => one[step][field]);
      const each = all('cpu')
        .map(seconds => seconds.toFixed(2))
        .join(', ');
      console.log(
        `${step}, ${program}: ${median(all('cpu')).toFixed(2)} s of CPU (${each}), ${median(all('requests'))} requests, ${median(all('kb')).toFixed(1)} KB`,
      );
    }
  }
} finally {
  await browser?.close();
  processes.forEach(({ node }) => node.kill());
  await Promise.all(processes.map(({ ended }) => ended));
  rmSync(directory, { recursive: true, force: true });
}
