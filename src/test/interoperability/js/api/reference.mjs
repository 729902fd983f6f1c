// Presses "Test Request" on the page /api as a person would, alone and in a sandboxed frame: sends a message and lists it.
// Arguments: the node's address, the path of a Chromium.
import { strict as assert } from 'node:assert';
import { chromium } from 'playwright-core';

const [node, executablePath] = process.argv.slice(2);
const FRAME = '<iframe sandbox="allow-scripts" src="/api" style="width: 1200px; height: 800px"></iframe>';

/** Sends a request as the page proposes it; gives the node's response. */
async function send(page, place, operation) {
  await place.locator('.show-api-client-button', { hasText: `(${operation})` }).click();
  const answer = page.waitForResponse(response => response.request().headers()['x-sig'] !== undefined);
  await place.getByRole('button', { name: /Send \w+ request to/i }).click();
  const response = await answer;
  assert.match(await place.locator('#sent').textContent(), /What was signedp2p-mes-1/);
  await place.locator('.app-exit-button:visible').click();
  return response;
}

async function tryIn(page, place) {
  assert.equal((await send(page, place, 'post /dialogs/{peer}/messages')).status(), 202);
  await place.getByRole('button', { name: /^List messages of a dialog/ }).click();
  const list = await send(page, place, 'get /dialogs/{peer}/messages');
  assert.equal((await list.json()).messages.length, 1);
}

const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu', '--disable-software-rasterizer'] });
try {
  const page = await browser.newPage({ viewport: { width: 1300, height: 900 } });
  await page.goto(node + '/api');
  await tryIn(page, page);
  await page.route('**/framed', route => route.fulfill({ contentType: 'text/html', body: FRAME }));
  await page.goto(node + '/framed');
  await tryIn(page, page.frameLocator('iframe'));
} finally {
  await browser.close();
}
