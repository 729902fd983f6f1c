// The development server, on a copy of the page's sources.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { startDevServer } from '../dev/server.mjs';
import { directory, Node } from '../nodes.mjs';
import { CLIENT } from '../runner/build.mjs';
import { until } from '../wait.mjs';
import { launch } from './browser.mjs';
import { connected, openPage, start } from './user.mjs';

const sources = join(directory, 'src');
cpSync(join(CLIENT, 'src'), sources, { recursive: true });
const main = join(sources, 'main.tsx');
const original = readFileSync(main, 'utf8');

const [node, browser] = await Promise.all([new Node('local').start(), launch()]);
after(() => browser.close());
const { address } = await startDevServer({ nodeUrl: node.plainUrl, sources });
const page = await openPage(browser, address);

test('the page reaches the node through the proxy', async () => {
  await start(page, 'Ada');
  await connected(page);
});

test('a syntax error is reported, and the next edit reloads the page with its account', async ({ mock }) => {
  const errors = mock.method(console, 'error', () => {});
  writeFileSync(main, `${original} (`);
  await until(() => errors.mock.calls.some(call => call.arguments[0].includes('main.tsx')), 'the error');

  writeFileSync(main, `${original} root.dataset.edited = '';`);
  await page.locator('#parley[data-edited]').waitFor({ state: 'attached' });
  await connected(page);
});
