// Measures a new device that fetches everything, in Chromium on Linux: node backfill-benchmark.mjs PROGRAM
// PROGRAM is a build of `parley`. CHATS and MESSAGES set the size. The directory DATA keeps the node's data for the next
// run.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';

const here = dirname(fileURLToPath(import.meta.url));
const client = join(here, '../../../main/web');
const { install } = await import(pathToFileURL(join(client, 'build.mjs')).href);
install();
install(here);
const { build } = await import(pathToFileURL(join(client, 'node_modules/esbuild/lib/main.js')).href);
const { onDisk, open } = await import('./browser.mjs');
const { press, row, write } = await import('./user.mjs');

const directory = mkdtempSync(join(tmpdir(), 'parley-backfill-'));
const data = resolve(process.env.DATA ?? join(directory, 'data'));
const [profile, state] = [join(directory, 'profile'), join(data, 'benchmark.json')];
mkdirSync(data, { recursive: true });

async function bundle(name, options) {
  const outfile = join(directory, name);
  const alias = { engine: join(client, 'src/engine') };
  await build({
    entryPoints: [join(here, 'many-chats.ts')],
    outfile,
    bundle: true,
    tsconfigRaw: '{}',
    alias,
    ...options,
  });
  return outfile;
}

/** The CPU time of all processes of the browser, in seconds. */
function browserCpu() {
  const processes = readdirSync('/proc').flatMap(pid => {
    try {
      const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ').map(Number);
      return { pid: Number(pid), parent: fields[1], ticks: fields[11] + fields[12] + fields[13] + fields[14] };
    } catch {
      return []; // It is no process, or has ended.
    }
  });
  const below = parent =>
    processes
      .filter(one => one.parent === parent && one.pid !== node.pid)
      .reduce((sum, { pid, ticks }) => sum + ticks + below(pid), 0);
  return below(process.pid) / 100;
}

const countMessages = page =>
  page.evaluate(async () => {
    const result = request => new Promise(resolve => (request.onsuccess = () => resolve(request.result)));
    const db = await result(indexedDB.open('parley'));
    const messages = db.transaction('messages').objectStore('messages');
    const [all, closed] = await Promise.all([result(messages.count()), result(messages.index('closed').count())]);
    db.close();
    return all - closed;
  });

const pages = [];
const tasks = [];

/** Starts the browser with the device's profile. */
async function start(url) {
  const page = await open(onDisk(profile), 'about:blank', { permissions: [] });
  page.setDefaultTimeout(600_000);
  page.on('request', request => request.url().includes('/messages?limit=250') && pages.push(request.url()));
  await page.exposeFunction('reportTask', ms => tasks.push(ms));
  await page.addInitScript(() =>
    new PerformanceObserver(list => list.getEntries().forEach(({ duration }) => window.reportTask(duration))).observe({
      type: 'longtask',
    }),
  );
  await page.goto(url);
  return page;
}

async function timed(work) {
  const began = performance.now();
  await work();
  return Math.round(performance.now() - began);
}

const env = { ...process.env, PARLEY_HTTP_LIMITS_ADDRESS_RATE: '0', PARLEY_HTTP_LIMITS_IP_RATE: '0' };
const args = ['node', '--data', join(data, 'node'), '--http', '127.0.0.1:0', '--roles', 'store,http'];
const node = spawn(resolve(process.argv[2]), args, { cwd: directory, env, stdio: ['ignore', 'pipe', 'ignore'] });
const ended = once(node, 'exit');
let page;
try {
  let url;
  for await (const line of createInterface({ input: node.stdout })) {
    const address = line.match(/^ready.* http=(?:http:\/\/)?(\S+)/)?.[1];
    if ((url = address && `http://${address}`)) break;
  }
  assert.ok(url, 'the node ended before it was ready');
  if (!existsSync(state)) {
    const chats = Number(process.env.CHATS ?? 200);
    const each = Math.round(Number(process.env.MESSAGES ?? 100_000) / chats);
    const { fillChats } = await import(
      pathToFileURL(await bundle('fill.mjs', { platform: 'node', format: 'esm' })).href
    );
    const filled = await fillChats(url, chats, each, done => done % 20 || console.error(`${done} chats written`));
    writeFileSync(state, JSON.stringify({ ...filled, chats, messages: chats * each }));
  }
  const filled = JSON.parse(readFileSync(state, 'utf8'));
  const { chats, messages, sample, words } = filled;

  const allPages = chats * Math.ceil((messages / chats - 20) / 250);

  // The first round only lets the browser compile the code.
  page = await open(onDisk(join(directory, 'baseline')), 'about:blank');
  await page.addScriptTag({ path: await bundle('baseline.js', { format: 'iife', globalName: 'baseline' }) });
  await page.evaluate(filled => window.baseline.checkAndOpen((window.filled = filled)), filled);
  let before = browserCpu();
  await page.evaluate(() => window.baseline.checkAndOpen(window.filled));
  const least = ((browserCpu() - before) / sample.length) * messages;
  await page.context().close();

  page = await start(url);
  await press(page, 'I already use Parley');
  await page.getByText('Enter recovery words').click();
  await page.getByLabel('Recovery words').fill(words);
  before = browserCpu();
  const began = performance.now();
  const firstChats = await timed(async () => {
    await press(page, 'Restore account');
    await page.locator('.chat-row').first().waitFor();
  });
  while (pages.length < allPages / 5) await sleep(50);
  const opening = await timed(async () => {
    await page.locator('.chat-row', { hasText: 'Friend' }).nth(5).click();
    await page.locator('.message .text').first().waitFor();
  });
  const text = `Meanwhile, at ${Date.now()}`;
  const sending = await timed(async () => {
    const sent = page.waitForResponse(one => one.request().method() === 'POST' && one.url().endsWith('/messages'));
    await write(page, text);
    await Promise.all([sent, row(page, text).waitFor()]);
  });
  writeFileSync(state, JSON.stringify({ ...filled, messages: messages + 1 }));
  while (pages.length < allPages / 2) await sleep(50);
  const progress = await page.locator('.fetch-progress small').textContent();
  const atClosing = await countMessages(page);
  let cpu = browserCpu() - before;
  await page.context().close();

  before = browserCpu();
  page = await start(url);
  await page.locator('.fetch-progress').waitFor();
  const steady = { messages: await countMessages(page), cpu: browserCpu() };
  // Waiting for an element would cost the page CPU time all along.
  while (await page.locator('.fetch-progress').count()) await sleep(1_000);
  cpu += browserCpu() - before;
  const steadyCpu = browserCpu() - steady.cpu;
  const seconds = (performance.now() - began) / 1000;
  const stored = await countMessages(page);

  console.log(`${chats} chats, ${messages} messages, all fetched in ${seconds.toFixed(0)} s with one restart`);
  console.log(`CPU of all browser processes: ${cpu.toFixed(1)} s`);
  console.log(`checking and opening alone: ${least.toFixed(1)} s, scaled up from ${sample.length} messages`);
  const steadyRatio = steadyCpu / ((least * (stored - steady.messages)) / messages);
  console.log(
    `ratio: ${(cpu / least).toFixed(2)}; for the last ${stored - steady.messages} messages alone: ${steadyRatio.toFixed(2)}`,
  );
  console.log(`first chats after ${firstChats} ms; meanwhile ${opening} ms to open a chat, ${sending} ms to send`);
  console.log(`longest task: ${tasks.length > 0 ? Math.max(...tasks) : 'below 50'} ms`);
  console.log(`closed at ${atClosing} messages ("${progress}"); ${stored} at the end, with the one that was sent`);
  console.log(`${pages.length} pages in the background, ${pages.length - new Set(pages).size} of them again`);
  assert.equal(stored, messages + 1);
} finally {
  await page?.context().close();
  node.kill();
  await ended;
  rmSync(directory, { recursive: true, force: true });
}
