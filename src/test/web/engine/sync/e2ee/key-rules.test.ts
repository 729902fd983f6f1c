/** Which chat key a device writes with, and who may get one. Without a node. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Audience } from 'engine/protocol/e2ee/audience';
import { chooseKey, type HeldKey, mayShare } from 'engine/protocol/e2ee/key-rules';
import { withKeys } from 'engine/sync/e2ee/key-store';
import { vectors } from '../../../support/vectors';

const audience: Audience = {
  readers: new Set(['ada', 'ben']),
  removals: [],
  history: true,
  states: { shared: 'current', unshared: 'current' },
  knows: () => true,
};

const key: HeldKey = {
  id: 'key',
  bytes: new Uint8Array(),
  state: 'current',
  made: 0,
  shared: false,
  grant: 'grant',
  writers: ['ben'],
};

const writesWith = (held: HeldKey, chat = audience): boolean =>
  chooseKey([held], held.shared, chat, { self: 'ada', now: 0, messageDays: Infinity }) === held;

test('a key is not written with after a removal has changed the state', () => {
  const afterRemoval = { ...audience, states: { shared: 'next', unshared: 'next' } };
  for (const shared of [false, true]) {
    assert.equal(writesWith({ ...key, shared }), true);
    assert.equal(writesWith({ ...key, shared }, afterRemoval), false);
  }
});

test('a planted key is not written with until a reader has used it', () => {
  assert.equal(writesWith({ ...key, writers: undefined }), false);
  assert.equal(writesWith({ ...key, writers: ['mallory'] }), false);
  assert.equal(writesWith({ ...key, writers: ['mallory', 'ben'] }), true);
});

test('the admin of a channel writes only with a key that an admin has used', () => {
  assert.equal(writesWith(key, { ...audience, admins: ['ada'] }), false);
  assert.equal(writesWith(key, { ...audience, admins: ['ada', 'ben'] }), true);
});

const table = vectors('may-give');

for (const row of table.cases) {
  test(row.name, () => {
    const held = { ...key, shared: row.shared, writers: row.writers, awaits: row.awaits ?? undefined };
    const chat: Audience = {
      ...audience,
      readers: new Set(row.readers),
      history: row.history,
      knows: op => table.known_ops.includes(op),
    };
    assert.equal(mayShare(held, row.noted ?? undefined, table.to, chat), row.may_give);
  });
}

test('attack: a member who writes with countless keys evicts only her own oldest ones', () => {
  const used = (id: string, ...writers: string[]) => ({ id, key: '', writers });
  const honest = [used('own', 'ada'), used('common', 'eve', 'ben')];
  const flood = Array.from({ length: 9_000 }, (_, i) => used(`${i}`, 'eve'));

  const ids = withKeys(honest, flood).map(({ id }) => id);

  assert.equal(ids.length, 8_192);
  assert.deepEqual([ids[0], ids[1], ids.at(-1)], ['own', 'common', '8999']);
});
