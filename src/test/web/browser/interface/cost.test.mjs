import assert from 'node:assert/strict';
import { chat } from '../screens/steps.mjs';
import { test } from '../support/fixtures.ts';

// Tracing would distort the measurements.
test.use({ trace: 'off' });

test('a thousand conversations, and ten thousand messages in one, cost little', async ({ visit }) => {
  await visit('', {}, async page => {
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
    const cpu = async () => {
      const { metrics } = await devtools.send('Performance.getMetrics');
      return 1000 * metrics.find(({ name }) => name === 'TaskDuration').value;
    };
    /** Milliseconds of processor time on the page's main thread. */
    const cost = async work => {
      const before = await cpu();
      await work();
      return (await cpu()) - before;
    };
    const list = await cost(async () => {
      await page.evaluate(() => window.parley.crowd(1000, 10_000));
      await page.locator('.chat-row', { hasText: 'Person 1000' }).waitFor();
    });
    const opening = await cost(() => chat('Person 1000')(page));
    const typing = await cost(() => page.keyboard.type('twenty letters a day'));
    assert.ok(
      list < 400 && opening < 400 && typing < 700,
      `list ${list} ms, opening ${opening} ms, typing ${typing} ms`,
    );
  });
});

test('scrolling back through ten thousand messages keeps the scroll position', async ({ visit }) => {
  await visit('', {}, async page => {
    await page.evaluate(() => window.parley.crowd(1, 10_000));
    await chat('Person 1')(page);
    const places = await page.evaluate(async () => {
      const log = document.querySelector('.log');
      const isVisible = message => message.getBoundingClientRect().bottom > log.getBoundingClientRect().top;
      const first = () =>
        Number(/\d+/.exec([...log.querySelectorAll('.message')].find(isVisible).querySelector('.text').textContent)[0]);
      const seen = [];
      for (let step = 0; step < 20; step++) {
        log.scrollBy(0, -2000);
        for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
        seen.push(first());
      }
      return seen;
    });
    const steps = places.slice(1).map((place, index) => places[index] - place);
    assert.ok(
      steps.every(step => step >= 0 && step < 60),
      `went from message to message: ${places}`,
    );
    assert.ok(places.at(-1) < 9500, `got no further than ${places.at(-1)}`);

    await page.locator('#composer').fill('Back at the end');
    await page.keyboard.press('Enter');
    await page.locator('.message', { hasText: 'Back at the end' }).waitFor();
    await page.getByRole('button', { name: 'Go to the newest message' }).waitFor({ state: 'detached' });
  });
});
