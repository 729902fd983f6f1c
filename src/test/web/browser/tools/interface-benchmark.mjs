// Measures what the interface costs, with the sample engine: node interface-benchmark.mjs [CHECKOUT...]. Several
// checkouts of the repository take turns. ROUNDS in the environment is the number of turns.
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { launch, open } from '../support/browser.mjs';

const ROUNDS = Number(process.env.ROUNDS ?? 7);
const checkouts = process.argv.length > 2 ? process.argv.slice(2) : ['.'];

/** They wait inside the page, because Playwright's selectors would run on the thread that is measured. */
const STEPS = {
  'list of 1 000': page =>
    page.evaluate(async () => {
      window.parley.crowd(1000, 10_000);
      await window.waitFrames(3);
    }),
  'opening a chat of 10 000': page =>
    page.evaluate(async () => {
      [...document.querySelectorAll('li button')].find(row => row.textContent.includes('Person 1000')).click();
      while (!document.querySelector('.message')) await window.waitFrames(1);
      await window.waitFrames(3);
    }),
  'one arriving message': page =>
    page.evaluate(async () => {
      const { id, conversation } = window.parley.opened.value;
      window.parley.arrive(conversation.value.peer, id, 'A new message');
      // Long enough for its animation. To ask for frames would make the main thread take part in it.
      await new Promise(resolve => setTimeout(resolve, 300));
      await window.waitFrames(1);
    }),
  'typing 20 letters': async page => {
    for (const letter of 'twenty letters a day') {
      await page.keyboard.type(letter);
      await page.evaluate(() => window.waitFrames(1));
    }
  },
  'scrolling back 1 000 messages': page =>
    page.evaluate(async () => {
      const log = document.querySelector('.log');
      while (Number(/\d+/.exec(log.querySelector('.text').textContent)) > 9000) {
        log.scrollBy(0, -400);
        await window.waitFrames(2);
      }
    }),
};

/** Milliseconds of processor time on the page's main thread, for each step. */
async function measure(browser, address) {
  const page = await open(browser, address);
  await page.locator('main').waitFor();
  await page.evaluate(() => {
    window.waitFrames = async count => {
      while (count-- > 0) await new Promise(requestAnimationFrame);
    };
  });
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const cpu = async () => {
    const { metrics } = await devtools.send('Performance.getMetrics');
    return 1000 * metrics.find(({ name }) => name === 'TaskDuration').value;
  };
  const costs = [];
  for (const step of Object.values(STEPS)) {
    const before = await cpu();
    await step(page);
    costs.push((await cpu()) - before);
  }
  await page.context().close();
  return costs;
}

const median = values => values.toSorted((a, b) => a - b)[values.length >> 1];

const browser = await launch();
const builds = [];
try {
  for (const checkout of checkouts) {
    const { serveSample } = await import(pathToFileURL(resolve(checkout, 'src/test/web/browser/sample/server.mjs')));
    builds.push({ checkout, server: await serveSample(), rounds: [] });
  }
  for (let round = 0; round < ROUNDS; round++) {
    for (const { server, rounds } of builds) rounds.push(await measure(browser, server.address));
  }
  const row = step =>
    Object.fromEntries(
      builds.map(({ checkout, rounds }) => [checkout, Math.round(median(rounds.map(one => one[step])))]),
    );
  console.table(Object.fromEntries(Object.keys(STEPS).map((name, step) => [name, row(step)])));
} finally {
  await browser.close();
  for (const { server } of builds) server.close();
}
