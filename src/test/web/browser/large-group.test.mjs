// The page makes a chat key for a large group. With MEMBERS=1000 its output says what that costs.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from '../../../main/web/node_modules/esbuild/lib/main.js';
import { directory, Node } from '../nodes.mjs';
import { launch } from './browser.mjs';
import { addressOf, openPage, openRequest, press, start, write } from './user.mjs';

const MEMBERS = Number(process.env.MEMBERS ?? 20);

async function loadCrowd() {
  const pathOf = relative => fileURLToPath(new URL(relative, import.meta.url));
  const outfile = join(directory, 'crowd.mjs');
  await build({
    ...{ entryPoints: [pathOf('crowd.ts')], outfile, bundle: true, platform: 'node', format: 'esm', tsconfigRaw: '{}' },
    alias: { engine: pathOf('../../../main/web/src/engine') },
    nodePaths: [pathOf('../../../main/web/node_modules')],
  });
  return import(pathToFileURL(outfile).href);
}

test('a worker seals the boxes of a new key, and the members read the message', async context => {
  const [node, browser, { crowdWith }] = await Promise.all([new Node('crowd').start(), launch(), loadCrowd()]);
  context.after(() => browser.close());
  const page = await openPage(browser, node.url);
  await start(page, 'Ada');
  const address = await addressOf(page);
  await press(page, 'Back');
  const read = await crowdWith(node.url, address, MEMBERS);
  await openRequest(page, 'Crowd');
  await press(page, 'Accept');
  await page.evaluate(() => {
    const { Worker } = window;
    window.cost = { boxes: 0, longestTaskMs: 0 };
    window.Worker = function (url) {
      const worker = new Worker(url);
      worker.addEventListener('message', ({ data }) => (window.cost.boxes += data.length));
      return worker;
    };
    new PerformanceObserver(tasks => {
      window.cost.longestTaskMs = Math.max(window.cost.longestTaskMs, ...tasks.getEntries().map(one => one.duration));
    }).observe({ type: 'longtask' });
  });
  let bytes = 0;
  page.on('request', request => request.url().endsWith('/messages') && (bytes += request.postData()?.length ?? 0));

  for (const text of ['With a new key', 'With the same key']) {
    const [began, before] = [performance.now(), bytes];
    await write(page, text);
    await page.locator('.message', { hasText: text }).getByRole('img', { name: 'Sent' }).waitFor();
    console.log(`${text}: ${Math.round(performance.now() - began)} ms, ${bytes - before} bytes`);
  }

  const cost = await page.evaluate(() => window.cost);
  console.log(`longest task of the page: ${cost.longestTaskMs} ms`);
  assert.equal(cost.boxes, MEMBERS);
  assert.deepEqual(await read(), ['With a new key', 'With the same key']);
});
