/** How far back a device reads grants for a key that it lacks. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DAY } from 'engine/base/time';
import { hlcAt } from 'engine/protocol/records';
import type { FailedSearch } from 'engine/store/documents';
import { KeySearch } from 'engine/sync/e2ee/key-search';

const lost = [{ keyId: 'lost', hlc: hlcAt(100 * DAY) }];
const search = (previous: FailedSearch | undefined, round: string, day: number, secret = 'secret') =>
  new KeySearch(previous, secret, round, day * DAY);
const failed = search(undefined, '1', 100).outcome(lost);

test('a failed search is repeated in the same round only for another key or another secret', () => {
  assert.equal(search(failed, '1', 101).since(lost), Infinity);
  assert.equal(search(failed, '1', 101).outcome(lost), failed);
  assert.equal(search(failed, '1', 101).since([...lost, { keyId: 'new', hlc: hlcAt(101 * DAY) }]), 70 * DAY);
  assert.equal(search(failed, '1', 101, 'other').since(lost), 69 * DAY);
});

test('a new round reads old grants again, until a search has failed a week after the first', () => {
  const afterAWeek = search(failed, '2', 108);
  assert.equal(afterAWeek.since(lost), 69 * DAY);
  assert.equal(search(afterAWeek.outcome(lost), '3', 200).since(lost), 107 * DAY);
});

test('a search that was dated by a clock that was ahead is forgotten', () => {
  assert.equal(search(search(failed, '2', 900).outcome(lost), '3', 110).since(lost), 69 * DAY);
});

test('a new message that names an old key does not end the search for older messages', () => {
  const older = [...lost, { keyId: 'lost', hlc: hlcAt(40 * DAY) }];
  assert.equal(search(failed, '1', 100).since(older), 9 * DAY);
  assert.equal(search(search(failed, '1', 100).outcome(older), '1', 100).since(older), Infinity);
});
