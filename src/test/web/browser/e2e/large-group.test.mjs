// A large group with a page and a terminal in it. The test prints what each step costs the page.
import assert from 'node:assert/strict';
import { pathToFileURL } from 'node:url';
import { prepareScripts } from '../../runner/build.mjs';
import { terminalUser } from '../../support/nodes.mjs';
import { sizeOf } from '../../support/size.mjs';
import { until } from '../../support/wait.mjs';
import { story, test } from '../support/fixtures.ts';
import { openPage, row, sees, start, write } from '../support/user.mjs';

story();
// Tracing would distort the measurements.
test.use({ trace: 'off' });

const MAX_MEMBERS = 1_000;
const MEMBERS = sizeOf(20, MAX_MEMBERS);
const GRANTS = Math.ceil(MEMBERS / 16);
/** More than a step needs beside its grants, and far fewer than a full group has members. */
const FEW_REQUESTS = 100;
const [TEXT, GRANT, KEY_REQUEST] = [0, 17, 18];

let joinAll, server, ada, devTools, group, ben;

test.beforeAll(async ({ browser, nodes }) => {
  const [{ script }] = await prepareScripts([{ name: 'crowd', path: 'support/crowd.ts' }]);
  ({ joinAll } = await import(pathToFileURL(script).href));
  [server] = await nodes.privateNetwork({ club: {} });
  ada = await terminalUser(server);
  devTools = await browser.newBrowserCDPSession();
});
const requests = [];

const isPost = (request, type) =>
  request.url().endsWith(`/${group}/messages`) && request.postDataJSON()?.msg_type === type;

/** The CPU seconds of all pages, with their workers. */
async function cpuSeconds() {
  const { processInfo } = await devTools.send('SystemInfo.getProcessInfo');
  return processInfo.reduce((sum, { type, cpuTime }) => sum + (type === 'renderer' ? cpuTime : 0), 0);
}

/** Runs in the page, and notes its longest task and the boxes that come from workers. */
function watchCost() {
  const { Worker } = window;
  window.Worker = function (...parameters) {
    const worker = new Worker(...parameters);
    worker.addEventListener('message', ({ data }) => (window.cost.boxes += data.length ?? 0));
    return worker;
  };
  new PerformanceObserver(tasks => {
    window.cost.longestTaskMs = Math.max(window.cost.longestTaskMs, ...tasks.getEntries().map(one => one.duration));
  }).observe({ type: 'longtask' });
}

async function costOf(name, step) {
  await ben.evaluate(() => (window.cost = { boxes: 0, longestTaskMs: 0 }));
  const [cpu, began, before] = [await cpuSeconds(), performance.now(), requests.length];
  await step();
  const made = requests.slice(before);
  const [grants, texts] = [GRANT, TEXT].map(type => made.filter(request => isPost(request, type)));
  const cost = {
    seconds: Math.round(performance.now() - began) / 1000,
    cpuSeconds: Number(((await cpuSeconds()) - cpu).toFixed(2)),
    ...(await ben.evaluate(() => window.cost)),
    requests: made.length,
    grants: grants.length,
    texts: texts.length,
    postedBytes: [...grants, ...texts].reduce((sum, request) => sum + request.postData().length, 0),
  };
  console.log(name, JSON.stringify(cost));
  assert.ok(cost.requests - cost.grants < FEW_REQUESTS, made.map(request => request.url()).join('\n'));
  return cost;
}

const send = text =>
  costOf(text, async () => {
    await write(ben, text);
    await row(ben, text).getByRole('img', { name: 'Sent' }).waitFor();
  });

test(`${MEMBERS} people join by a link`, async ({ browser }) => {
  await ada.chat('join', server.firstLink);
  group = await ada.chat('group', 'create', 'Regatta', '--history');
  await ada.chat('send', group, 'Welcome');
  const link = await ada.chat('group', 'invite', group, '--uses', String(2 * MEMBERS));
  await joinAll(link, MEMBERS - 2);
  ben = await openPage(browser, link);
  ben.setDefaultTimeout(sizeOf(1, 5) * 60_000);
  ben.on('request', request => requests.push(request));
  await ben.evaluate(watchCost);

  await costOf('join', async () => {
    await start(ben, 'Ben');
    await ben.getByText(`${MEMBERS.toLocaleString('en')} members`).waitFor();
    await until(() => requests.some(request => isPost(request, KEY_REQUEST)), 'the key request');
  });

  if (MEMBERS === MAX_MEMBERS) await assert.rejects(joinAll(link, 1), { code: 'group_full' });
});

test('the page makes a key for all in a worker, and its next text is one small request', async () => {
  const first = await send('first key');
  const second = await send('same key');
  await costOf('new title', async () => {
    await ada.chat('group', 'title', group, 'Spring regatta');
    await ben.getByRole('heading', { name: 'Spring regatta' }).waitFor();
  });
  const third = await send('next key');

  for (const { boxes, grants, texts } of [first, third]) assert.deepEqual([boxes, grants, texts], [MEMBERS, GRANTS, 1]);
  assert.deepEqual([second.grants, second.texts], [0, 1]);
  assert.ok(second.postedBytes < 2_000);
});

test('the terminal reads that, answers, and gives the newcomer the history', async () => {
  await costOf('reading', async () => {
    const read = await ada.chat('read', group);
    assert.match(read, /Welcome.*first key.*same key.*next key/s);
    await ada.chat('send', group, 'See you on Saturday');

    await sees(ben, 'See you on Saturday');
    await sees(ben, 'Welcome');
  });
});
