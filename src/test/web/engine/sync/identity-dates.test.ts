/** Which identity a device uses when one of them is dated in the future. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { base64, utf8 } from 'engine/base/bytes';
import { DAY, HOUR, MINUTE } from 'engine/base/time';
import { newPerson, withIdentity } from 'engine/sync/people';

const NOW = 1_800_000_000_000;

/** Fetches identities, each given as its signed time and the time of the fetch. Returns the time of the one in use. */
const inUseAfter = (...fetches: [signedIn: number, fetchedIn?: number][]): number =>
  fetches.reduce(
    (known, [signedIn, fetchedIn = 0]) =>
      withIdentity(known, { blob: base64(utf8(String(signedIn))), ts: NOW + signedIn }, NOW + fetchedIn),
    newPerson('0x'),
  ).ts - NOW;

test('one of the future replaces no sound one until its time has come', () => {
  assert.equal(inUseAfter([-DAY], [HOUR]), -DAY);
  assert.equal(inUseAfter([-DAY], [HOUR], [HOUR, HOUR]), HOUR);
});

test('a successor with an earlier date replaces one of the future, also much later', () => {
  assert.equal(inUseAfter([HOUR], [MINUTE, DAY]), MINUTE);
});

test('a node cannot use one of the future to bring back an old one', () => {
  assert.equal(inUseAfter([HOUR], [-DAY]), HOUR);
  assert.equal(inUseAfter([HOUR], [HOUR, DAY], [MINUTE, DAY]), HOUR);
});

test('a node cannot make a sound identity provisional by putting its clock back', () => {
  assert.equal(inUseAfter([0], [0, -2 * MINUTE], [-HOUR, DAY]), 0);
  assert.equal(inUseAfter([0], [-HOUR, -HOUR]), 0);
});
