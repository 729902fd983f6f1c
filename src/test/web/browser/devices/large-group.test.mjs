// A group of 1 000 with a page and a terminal in it. The test prints what a new key costs the page.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { Node, parleyWith, privateNetwork } from '../../nodes.mjs';
import { prepareScripts } from '../../runner/build.mjs';
import { until } from '../../wait.mjs';
import { launch } from '../browser.mjs';
import { openPage, sees, start, write } from '../user.mjs';

const MEMBERS = 1_000;
const READERS_A_GRANT = 16;

const [{ script }] = await prepareScripts([{ name: 'crowd', path: 'crowd.ts' }]);
const { joinAll } = await import(pathToFileURL(script).href);
const [server] = await privateNetwork(new Node('club'));
const browser = await launch();
after(() => browser.close());

const run = (...words) => parleyWith({ variables: { PARLEY_PASSPHRASE: 'secret' } }, ...words, '--key', 'ada');
const chat = (...words) => run('chat', ...words, '--node', server.plainUrl);

/** The CPU seconds of all pages, with their workers. */
async function cpuSeconds() {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  return processInfo.reduce((sum, { type, cpuTime }) => sum + (type === 'renderer' ? cpuTime : 0), 0);
}

/** Sends a text, and returns the bodies of the messages that the page has posted for it, and what that took. */
async function send(page, text) {
  const posts = [];
  const note = request => /\/messages$/.test(request.url()) && posts.push(request.postData());
  await page.evaluate(() => (globalThis.longestTask = 0));
  page.on('requestfinished', note);
  const [cpu, began] = [await cpuSeconds(), performance.now()];
  await write(page, text);
  await until(() => posts.some(body => !JSON.parse(body).to), 'the text');
  page.off('requestfinished', note);
  const figures = {
    seconds: (performance.now() - began) / 1000,
    cpuSeconds: (await cpuSeconds()) - cpu,
    longestTaskMs: await page.evaluate(() => globalThis.longestTask),
    posts: posts.length,
    postedBytes: posts.join('').length,
  };
  console.log(text, JSON.stringify(figures));
  return figures;
}

let group, link, ben;

test('a thousand people join by a link, and no more', async () => {
  await run('key', 'new', '--light');
  await chat('join', server.firstLink);
  group = await chat('group', 'create', 'Regatta', '--history');
  await chat('send', group, 'Welcome');
  link = await chat('group', 'link', group, '--uses', String(2 * MEMBERS));
  await joinAll(link, MEMBERS - 2);
  ben = await openPage(browser, link);
  await start(ben, 'Ben');

  await ben.getByText('1,000 members').waitFor();
  await assert.rejects(joinAll(link, 1), /full/);
});

test('the page makes a key for all in a worker, and its next text is one small request', async () => {
  await ben.evaluate(() =>
    new PerformanceObserver(tasks =>
      tasks
        .getEntries()
        .forEach(({ duration }) => (globalThis.longestTask = Math.max(globalThis.longestTask, duration))),
    ).observe({ type: 'longtask' }),
  );
  const worker = ben.waitForEvent('worker');

  const first = await send(ben, 'first key');
  const second = await send(ben, 'same key');
  await chat('group', 'title', group, 'Spring regatta');
  await send(ben, 'next key');

  await worker;
  assert.equal(first.posts, Math.ceil(MEMBERS / READERS_A_GRANT) + 1);
  assert.equal(second.posts, 1);
  assert.ok(second.postedBytes < 2_000);
});

test('the terminal reads that, answers, and gives the newcomer the history', async () => {
  assert.match(await chat('read', group), /Welcome.*first key.*same key.*next key/s);
  await chat('send', group, 'See you on Saturday');

  await sees(ben, 'See you on Saturday');
  await sees(ben, 'Welcome');
});
