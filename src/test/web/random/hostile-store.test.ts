/** Fixed seeds of the store fuzzer. `fuzz/store.test.ts` searches with fresh ones. */
import { test } from 'node:test';
import { searchStore } from '../support/hostile/store/search';

const SEEDS = 12;

test('a store shows, keeps and erases what the ledger says, whatever a member sends', async () => {
  for (let seed = 1; seed <= SEEDS; seed++) await searchStore(seed);
});

test('a text whose repeat is deleted before its key arrives is erased', async () => {
  await searchStore(853_952_362);
});
