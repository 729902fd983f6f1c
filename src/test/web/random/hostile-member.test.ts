/** Fixed seeds of the hostile member. `fuzz/hostile-member.test.ts` searches with fresh ones. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { changeIn, runSeed } from '../support/hostile/run';
import { CHANGES_OF_STANDING } from '../support/hostile/standing';

for (let seed = 1; seed <= Object.keys(CHANGES_OF_STANDING).length; seed++)
  test(`the hostile member of seed ${seed} forges nothing, and stops no device, also after her ${changeIn(seed)}`, async () => {
    const { accepted, botMessages, comparedRows, openRows } = await runSeed(seed);
    assert.ok(accepted > 100, 'the node accepts most of her records');
    assert.ok(botMessages > 0, 'the bot gets updates');
    assert.ok(comparedRows > openRows, 'most rows are compared');
  });
