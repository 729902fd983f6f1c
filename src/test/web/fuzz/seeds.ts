/** A search runs for PARLEY_FUZZ_SECONDS, with the seeds from PARLEY_FUZZ_SEED on. */
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { SECOND } from '../support/histories/clock';
import { wholeNumberIn } from '../support/histories/variables';

/** A prime, so that the shards begin with different setups. */
const SEEDS_PER_SHARD = 1_000_003;

const FIRST_SEED =
  (wholeNumberIn('PARLEY_FUZZ_SEED') ?? randomInt(1_000_000_000)) +
  SEEDS_PER_SHARD * (wholeNumberIn('TEST_SHARD') ?? 0);

export const SEARCH_MS = (wholeNumberIn('PARLEY_FUZZ_SECONDS') ?? 60) * SECOND;

/** Yields at least one seed. */
export function* seedsUntil(deadline: number): Generator<number> {
  let seed = FIRST_SEED;
  do yield seed++;
  while (performance.now() < deadline);
}

/** The seeds that have failed each check. A search goes on after a failure, which may hide others. */
export class FailingSeeds {
  private readonly byCheck = new Map<string, number[]>();

  /** Returns whether it is the check's first failure. */
  add(check: string, seed: number): boolean {
    return this.byCheck.getOrInsert(check, []).push(seed) === 1;
  }

  assertNone(file: string): void {
    const lines = [...this.byCheck].map(([check, seeds]) => `${seeds.length} × ${check} (seeds ${seeds.join(', ')})`);
    const repeat = `PARLEY_FUZZ_SEED=SEED PARLEY_FUZZ_SECONDS=0 node src/test/web/run.mjs ${file}`;
    if (lines.length > 0) assert.fail(['some seeds fail', ...lines.sort(), `To repeat one: ${repeat}`].join('\n'));
  }
}
