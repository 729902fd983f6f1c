/**
 * Replays each history in `recorded`, or only the file in PARLEY_HISTORY. With PARLEY_SHRINK_MINUTES, a
 * history that fails is also shrunk. `fuzz/histories.test.ts` searches for new ones.
 */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { test } from 'node:test';
import { MINUTE } from '../support/histories/clock';
import { reportFailure, shrinkFailure } from '../support/histories/failure';
import { replay } from '../support/histories/history';
import { readHistory, RECORDED } from '../support/histories/recording';
import { wholeNumberIn } from '../support/histories/variables';

const SHRINK_MINUTES = wholeNumberIn('PARLEY_SHRINK_MINUTES');
const FILES = process.env.PARLEY_HISTORY
  ? [resolve(process.env.PARLEY_HISTORY)]
  : readdirSync(RECORDED).map(name => join(RECORDED, name));

for (const file of FILES) {
  const name = basename(file, '.jsonl');
  test(`the history ${name} passes the oracle`, async () => {
    const { executed, skipped } = await replay(name, readHistory(file)).catch(async error => {
      if (!SHRINK_MINUTES) throw error;
      throw new Error(await shrinkFailure(reportFailure(file, error), SHRINK_MINUTES * MINUTE));
    });
    console.log(`${executed} steps executed, ${skipped.length} skipped`);
    // A random recording may skip steps, but a regression test that does so no longer tests what it was kept for.
    if (dirname(file) === RECORDED)
      assert.equal(skipped.length, 0, `skipped steps:\n${skipped.map(step => JSON.stringify(step)).join('\n')}`);
  });
}
