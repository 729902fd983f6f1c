// One browser and one sample server for the tests of a file.
import { after } from 'node:test';
import { launch, open } from '../browser.mjs';
import { serveSample } from '../sample-server.mjs';

const [server, browser] = await Promise.all([serveSample(), launch()]);
after(async () => {
  await browser.close();
  server.close();
});

/** Runs `steps` in a page of its own, without animations: they cost CPU time, and clicks wait for them. */
export async function visit(query, options, steps) {
  const page = await open(browser, server.address + query, { reducedMotion: 'reduce', ...options });
  await page.locator('#parley > *').first().waitFor();
  await steps(page);
  await page.context().close();
}

const isLoad = call => call.startsWith('load ');
const allCalls = page => page.evaluate(() => window.parley.calls);

/** Without the loads of files, which come whenever a photo is in view. */
export const calls = async page => (await allCalls(page)).filter(call => !isLoad(call));

export const loads = async page => (await allCalls(page)).filter(isLoad);
