/** Searches a device's message store with fresh seeds: against the ledger, and against itself in another order. */
import { test } from 'node:test';
import { checkAnyOrder } from '../support/any-order';
import { searchStore } from '../support/hostile/store/search';
import { FailingSeeds, SEARCH_MS, seedsUntil } from './seeds';

/** The first line of an error, without the ids and numbers that differ between seeds. */
const checkOf = ({ message }: Error): string => message.split('\n')[0]!.replace(/\w*\d\w*/g, '#');

test('a store agrees with the ledger, in any order of arrival', async () => {
  const failing = new FailingSeeds();
  const totals = { seeds: 0, records: 0 };
  for (const seed of seedsUntil(performance.now() + SEARCH_MS)) {
    totals.seeds++;
    try {
      await checkAnyOrder(seed);
      totals.records += await searchStore(seed);
    } catch (error) {
      if (failing.add(checkOf(error as Error), seed)) console.log((error as Error).message);
    }
  }
  console.log(`${totals.seeds} seeds, with ${totals.records} records`);
  failing.assertNone('fuzz/store');
});
