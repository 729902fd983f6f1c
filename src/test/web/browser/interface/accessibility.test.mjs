// Every screen fits its window, and axe finds no problem on it. PARLEY_SCREENS is a pattern for the names of screens.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { SCREENS } from '../screens/all.mjs';
import { ALL_LOOKS } from '../support/browser.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { applyLook, LOOKS, overflowing } from '../support/looks.mjs';

const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

async function violations(page) {
  const { violations, passes } = await page.evaluate(async source => {
    // oxlint-disable-next-line no-eval -- the page's policy allows no script tag
    if (!window.axe) (0, eval)(source);
    return window.axe.run(document, { resultTypes: ['violations'] });
  }, axe);
  assert.ok(passes.length > 5);
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(node => `${node.html} ${node.failureSummary}`)}`);
}

/** Axe is slow, and finds the same whatever the size of the text and its direction. */
const FOR_AXE = ['phone', 'phone-night', 'desktop', 'desktop-night'];
const EVERY = 5;

const wanted = new RegExp(process.env.PARLEY_SCREENS ?? '');

for (const [index, { name, query, steps }] of SCREENS.entries()) {
  if (!wanted.test(name) || (!ALL_LOOKS && index % EVERY !== 0)) continue;
  for (const phone of ALL_LOOKS ? [true, false] : [index % (2 * EVERY) === 0]) {
    test(`${name}: fits a ${phone ? 'phone' : 'desktop'} and is accessible`, ({ visit }) =>
      visit(query, { phone, bypassCSP: true }, async page => {
        await steps(page);
        for (const [lookName, look] of Object.entries(LOOKS)) {
          if (Boolean(look.phone) !== phone) continue;
          await applyLook(page, look);
          await expect.poll(() => overflowing(page), lookName).toStrictEqual([]);
          const checks = ALL_LOOKS ? FOR_AXE.includes(lookName) : ['phone-night', 'desktop'].includes(lookName);
          if (checks) {
            const found = await violations(page);
            assert.deepEqual(found, [], lookName);
          }
        }
      }));
  }
}
