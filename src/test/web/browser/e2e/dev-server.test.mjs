// The development server, on a copy of the page's sources.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startDevServer } from '../../dev/server.mjs';
import { CLIENT } from '../../runner/build.mjs';
import { directory } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { story, test } from '../support/fixtures.ts';
import { connected, openPage, start } from '../support/user.mjs';

story();

const sources = join(directory, 'src');
const main = join(sources, 'main.tsx');

let original, page;
test.beforeAll(async ({ browser, nodes }) => {
  cpSync(join(CLIENT, 'src'), sources, { recursive: true });
  original = readFileSync(main, 'utf8');
  const node = await nodes.start('local');
  const { address } = await startDevServer({ nodeUrl: node.plainUrl, sources });
  page = await openPage(browser, address);
});

test('the page reaches the node through the proxy', async () => {
  await start(page, 'Ada');
  await connected(page);
});

test('a syntax error is reported, and the next edit reloads the page with its account', async ({ cleanup }) => {
  const errors = [];
  const { error } = console;
  console.error = text => errors.push(text);
  cleanup.defer(() => void (console.error = error));
  writeFileSync(main, `${original} (`);
  await until(() => errors.some(text => text.includes('main.tsx')), 'the error');

  writeFileSync(main, `${original} root.dataset.edited = '';`);
  await page.locator('#parley[data-edited]').waitFor({ state: 'attached' });
  await connected(page);
});
