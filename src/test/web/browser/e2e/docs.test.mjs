// The documentation of a node in a browser.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { ALL_LOOKS, DESKTOP, open, PHONE } from '../support/browser.mjs';
import { expect } from '../support/expect.mjs';
import { independentTests, test } from '../support/fixtures.ts';

independentTests();

let docs;
test.beforeAll(async ({ nodes }) => {
  const node = await nodes.start('local');
  docs = `${node.url}docs`;
});

const LOOKS = [
  { size: PHONE, colorScheme: 'dark' },
  { size: DESKTOP, colorScheme: 'light' },
];

async function visit(browser, path, options, steps) {
  const page = await open(browser, docs + path, options);
  await steps(page);
  await page.context().close();
}

test('axe finds no accessibility problem', async ({ browser }) => {
  const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
  await visit(browser, '', { bypassCSP: true }, async page => {
    const [phone, desktop] = LOOKS;
    for (const [path, open, looks] of [
      ['', '', LOOKS],
      ['/reference/settings', '/', [desktop]],
      ['/build/client', '?', [phone]],
    ]) {
      await page.goto(docs + path);
      await page.evaluate(axe);
      if (open) await page.keyboard.press(open);
      for (const { size, colorScheme } of ALL_LOOKS ? LOOKS : looks) {
        await page.setViewportSize(size);
        await page.emulateMedia({ colorScheme });
        const { violations, passes } = await page.evaluate(() =>
          window.axe.run(document, { resultTypes: ['violations'] }),
        );
        assert.ok(passes.length > 10);
        assert.deepEqual(
          violations.map(({ id, nodes }) => `${path} ${colorScheme}: ${id}: ${nodes.map(node => node.html)}`),
          [],
        );
      }
    }
  });
});

test('navigation and search work with the keyboard', async ({ browser }) => {
  await visit(browser, '', {}, async page => {
    const title = await page.title();
    await page.keyboard.press('ArrowRight');
    await page.waitForURL(/docs\/\w+\/[\w-]+$/);
    await page.keyboard.press('ArrowLeft');
    await page.waitForURL(docs);
    await expect(page).toHaveTitle(title);

    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Keys' }).waitFor();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);

    await page.keyboard.press('/');
    await page.keyboard.type('retention_days');
    await page.locator('dialog li').first().waitFor();
    await page.keyboard.press('Enter');
    await page.waitForURL(/found=retention_days/);
    await page.locator('main mark').first().waitFor();
    await expect(page.locator('main mark').first()).toHaveText(/^retention_days$/i);
    await page.keyboard.press('Escape');
    await expect(page.locator('main mark')).toHaveCount(0);
  });
});

test('the search says when it finds nothing, and takes markup as text', async ({ browser }) => {
  await visit(browser, '?found=%3Cimg+src%3Dx%3E+node', {}, async page => {
    await page.keyboard.press('s');
    await page.getByRole('searchbox').fill('<qqzzq>');
    await page.getByText('Nothing found for “<qqzzq>”').waitFor();
    await page.getByRole('searchbox').fill('<img src=x onerror=alert(1)> backup');
    await page.locator('dialog li').first().waitFor();
    await expect(page.locator('img[src=x]')).toHaveCount(0);
  });
});

test('a table breaks no name on a desktop, and names its columns on a phone', async ({ browser }) => {
  await visit(browser, '/reference/metrics', {}, async page => {
    const lines = cells => cells.map(cell => cell.getClientRects().length);
    const names = page.locator('td:first-child code');
    await expect.poll(async () => Math.max(...(await names.evaluateAll(lines)))).toBe(1);

    await page.setViewportSize(PHONE);

    const label = cell => getComputedStyle(cell, '::before').content;
    await expect.poll(() => page.locator('td:nth-child(3)').first().evaluate(label)).toContain('labels');
  });
});

test('examples name the node that the page comes from', async ({ browser }) => {
  await visit(browser, '/build/client', {}, async page => {
    await expect(page.locator('main')).toContainText(`url = '${new URL(docs).origin}'`);
  });
});

test('without scripts every page can be reached and read on a phone', async ({ browser }) => {
  await visit(browser, '', { phone: true, javaScriptEnabled: false }, async page => {
    await page.getByRole('button', { name: 'Contents' }).click();
    await page.locator('#tree summary').first().click();
    await page.locator('#tree details a').first().click();
    await page.waitForURL(/docs\/\w+\/[\w-]+$/);
  });
  await visit(browser, '', { phone: true }, async page => {
    const pages = await page.locator('#tree a[href*="/docs/"]').evaluateAll(links => links.map(link => link.href));
    assert.ok(pages.length > 20);
    const widths = [980, 500, PHONE.width];
    for (const address of pages) {
      await page.goto(address, { waitUntil: 'domcontentloaded' });
      // Each page begins with the width of the one before it, which saves a layout.
      for (const width of widths.reverse()) {
        await page.setViewportSize({ width, height: PHONE.height });
        await expect
          .poll(() => page.evaluate(() => document.documentElement.scrollWidth), address)
          .toBeLessThanOrEqual(width);
      }
    }
  });
});
