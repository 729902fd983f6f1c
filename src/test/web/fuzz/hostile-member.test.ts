/** Runs the hostile member with fresh seeds. */
import { test } from 'node:test';
import { runSeed, Violation } from '../support/hostile/run';
import { FailingSeeds, SEARCH_MS, seedsUntil } from './seeds';

test('a hostile member forges nothing, and stops no device', async () => {
  const failing = new FailingSeeds();
  for (const seed of seedsUntil(performance.now() + SEARCH_MS)) {
    // Printed first, because a crash or a hang ends this process.
    console.log(`Seed ${seed}`);
    try {
      console.log(`Seed ${seed} passes: ${JSON.stringify(await runSeed(seed))}`);
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      console.log(error.message);
      for (const check of error.checks) failing.add(check, seed);
    }
  }
  failing.assertNone('fuzz/hostile-member');
});
