// Measures how much CPU it takes to open a long chat, with and without changes: node changes-benchmark.mjs
// The page and its database are real. There is no node, so the chats open from the device.
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';

const MESSAGES = Number(process.env.MESSAGES ?? 10_000);
const ROUNDS = Number(process.env.ROUNDS ?? 7);
/** How long the page gets to finish what it does after a step. */
const SETTLE_MS = 1_000;

const here = dirname(fileURLToPath(import.meta.url));
const { install } = await import(pathToFileURL(join(here, '../../../../main/web/build.mjs')).href);
install();
install(join(here, '..'));
const { launch, open } = await import('../support/browser.mjs');
const { serveSample } = await import('../sample/server.mjs');

const median = values => values.toSorted((a, b) => a - b)[values.length >> 1];

const server = await serveSample('long-chats.ts');
const browser = await launch();
try {
  const page = await open(browser, `${server.address}?fill`);
  await page.evaluate(count => window.fill(count), MESSAGES);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const cpu = async () =>
    1000 * (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime').value;
  const times = { Plain: [], Changed: [] };
  for (let round = 0; round < ROUNDS; round++) {
    for (const name of Object.keys(times)) {
      await page.goto('about:blank');
      await page.goto(server.address);
      const { x, y } = await page.locator('.chat-row', { hasText: name }).boundingBox();
      await sleep(SETTLE_MS);
      const began = await cpu();
      await page.mouse.click(x + 100, y + 20);
      await page.waitForFunction(() => document.querySelectorAll('.message').length > 40, undefined, { polling: 200 });
      await sleep(SETTLE_MS);
      times[name].push(Math.round((await cpu()) - began));
      console.error(`round ${round + 1}, ${name}: ${times[name].at(-1)} ms`);
    }
  }
  console.log(`${MESSAGES} messages, Chromium ${browser.version()}, medians of ${ROUNDS} rounds`);
  console.log(`without changes: ${median(times.Plain)} ms of CPU (${times.Plain.join(', ')})`);
  console.log(`with ${MESSAGES / 2} changes: ${median(times.Changed)} ms of CPU (${times.Changed.join(', ')})`);
  console.log(`ratio: ${(median(times.Changed) / median(times.Plain)).toFixed(2)}`);
} finally {
  await browser.close();
  server.close();
}
