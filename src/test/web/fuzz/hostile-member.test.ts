/** Runs the hostile member for PARLEY_FUZZ_SECONDS, with the seeds from PARLEY_FUZZ_SEED on. */
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { test } from 'node:test';
import { SECOND } from '../histories/clock';
import { wholeNumberIn } from '../histories/variables';
import { runSeed, Violation } from '../hostile/run';

const FIRST_SEED = wholeNumberIn('PARLEY_FUZZ_SEED') ?? randomInt(1_000_000_000);
const SEARCH_MS = (wholeNumberIn('PARLEY_FUZZ_SECONDS') ?? 60) * SECOND;
const ROUNDS = 4;

test('a hostile member forges nothing, and stops no device', async () => {
  const deadline = performance.now() + SEARCH_MS;
  const seedsByCheck = new Map<string, number[]>();
  for (let seed = FIRST_SEED; performance.now() < deadline; seed++) {
    // Printed first, because a crash or a hang ends this process.
    console.log(`Seed ${seed}`);
    try {
      const { accepted, botMessages } = await runSeed(seed, ROUNDS);
      console.log(`Seed ${seed} passes, with ${accepted} hostile records, and ${botMessages} messages for the bot.`);
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      console.log(error.message);
      for (const check of error.checks) seedsByCheck.set(check, [...(seedsByCheck.get(check) ?? []), seed]);
    }
  }
  const lines = [...seedsByCheck].map(([check, seeds]) => `${seeds.length} × ${check} (seeds ${seeds.join(', ')})`);
  const repeat = 'PARLEY_FUZZ_SEED=SEED PARLEY_FUZZ_SECONDS=1 node src/test/web/run.mjs fuzz/hostile-member';
  if (lines.length > 0) assert.fail(['some seeds fail', ...lines.sort(), `To repeat one: ${repeat}`].join('\n'));
});
