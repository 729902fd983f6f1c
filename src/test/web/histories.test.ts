/** What was sent arrives, in random histories of people and faults. `docs/internals/testing.md` says how to run more. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from 'node:util';
import { nodesOf, runHistory } from './histories/history';
import { BrokenPromise } from './histories/judge';
import { sizeOf } from './size.mjs';

const ROUNDS = Number(process.env.PARLEY_ROUNDS ?? sizeOf(2, 4));

/** From a list such as `1-40,77`. */
const SEEDS = (process.env.PARLEY_SEEDS ?? sizeOf('3-4', '1-60')).split(',').flatMap(range => {
  const [first, last = first] = range.split('-').map(Number) as [number, number?];
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
});

const failed: number[] = [];
const totals = new Map<string, number>();
const count = (what: string, more: number) => totals.set(what, (totals.get(what) ?? 0) + more);

// A failure would end the file, so the last test reports them all.
for (const seed of SEEDS)
  test(`history ${seed} (nodes: ${nodesOf(seed)}) comes to its end`, async () => {
    try {
      const { texts, changes, votes, pins, deliveries, losses, exceptions } = await runHistory(seed, ROUNDS);
      count('texts', texts);
      count('edits, reactions and deletes', changes);
      count('votes', votes);
      count('pins', pins);
      count('texts on devices', deliveries);
      count('restores and lost disks', losses);
      exceptions.forEach((names, excuse) => count(`texts with the exception "${excuse}"`, names.size));
    } catch (error) {
      failed.push(seed);
      console.log(`FAILED seed ${seed}: ${error instanceof BrokenPromise ? error.message : inspect(error)}`);
    }
  });

test('no history breaks the promise', () => {
  totals.forEach((total, what) => console.log(`${String(total).padStart(7)} ${what}`));
  const again = `PARLEY_SEEDS=${failed} PARLEY_ROUNDS=${ROUNDS} node src/test/web/run.mjs histories`;
  assert.ok(failed.length === 0, `seeds ${failed} break the promise. To repeat: ${again}`);
});
