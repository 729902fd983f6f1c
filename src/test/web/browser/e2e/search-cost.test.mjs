// What a search costs in a real browser, compared with reading all messages.
import assert from 'node:assert/strict';
import { sizeOf } from '../../support/size.mjs';
import { serveSample } from '../sample/server.mjs';
import { open } from '../support/browser.mjs';
import { test } from '../support/fixtures.ts';

// Tracing would distort the measurements.
test.use({ trace: 'off' });

const MESSAGES = sizeOf(2_000, 100_000);
/** With few messages, the fixed costs decide. */
const LARGEST_SHARE = sizeOf(Infinity, 0.1);

test('the first result takes a tenth of the CPU of reading all messages, also if it is the oldest', async ({
  browser,
  cleanup,
}) => {
  const server = await serveSample('search-cost.ts');
  cleanup.defer(server.close);
  const page = await open(browser, server.address, { expectedErrors: /404/ });
  await page.evaluate(count => window.fill(count), MESSAGES);
  await page.reload();
  await page.evaluate(() => window.start());
  const session = await browser.newBrowserCDPSession();
  /** In milliseconds, of all processes: the database has its own. */
  const cpu = async () =>
    (await session.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, one) => sum + 1000 * one.cpuTime, 0);
  const costOf = async (expected, ...call) => {
    await page.requestGC();
    const before = await cpu();
    const result = await page.evaluate(...call);
    assert.equal(result, expected);
    return Math.round((await cpu()) - before);
  };

  const all = await costOf(MESSAGES, () => window.readAll());
  const common = await costOf(true, () => window.search('the'));
  const rare = [];
  for (const text of ['code boathouse', 'boathouse', '4711', 'zebra'])
    rare.push(await costOf(text !== 'zebra', text => window.search(text), text));

  console.log(`CPU for ${MESSAGES} messages, in ms: reading all ${all}; a common word ${common}; rare words ${rare}`);
  // One measurement alone varies too much.
  const mean = rare.reduce((sum, cost) => sum + cost) / rare.length;
  assert.ok(Math.max(common, mean) <= all * LARGEST_SHARE);
});
