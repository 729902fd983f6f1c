import { test } from 'node:test';
import { checkAnyOrder } from '../../support/any-order';

const SEEDS = 100;

test('any order of records and facts ends in the state of a fresh store', async () => {
  for (let seed = 1; seed <= SEEDS; seed++) await checkAnyOrder(seed);
});
