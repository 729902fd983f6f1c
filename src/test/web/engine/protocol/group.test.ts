import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { hex } from 'engine/base/bytes';
import { type GroupState, memberSince, type Op, roleOf } from 'engine/protocol/group';
import { MAX_OPS, resolve } from 'engine/protocol/rules/resolve';
import { groupId, KINDS, opContent, opId, OPS, ROLES, signingString } from 'engine/protocol/records';
import { isSignedBy } from 'engine/protocol/signing';
import { vectors } from '../../support/vectors';

const examples = vectors('groups');

const op = (vector: any): Op => ({
  ...vector,
  op: OPS[vector.op_type],
  role: ROLES[vector.role],
  kind: KINDS[vector.kind],
});

const standings = (state: GroupState, user: string, times: string[]): string[] =>
  times.map(time => roleOf(state, user, BigInt(time)) ?? 'none');

function shuffled<T>(all: T[]): T[] {
  return all
    .map(one => ({ one, at: Math.random() }))
    .sort((a, b) => a.at - b.at)
    .map(({ one }) => one);
}

for (const group of examples.groups) {
  describe(`the published group "${group.name}"`, () => {
    test('ids and signatures derive from its ops', () => {
      const creates = group.ops.filter((vector: any) => vector.op_type === 0);
      for (const { author, kind, nonce } of creates)
        assert.equal(groupId(author, KINDS[kind] as 'group', nonce), group.chat_id);
      for (const vector of group.ops) {
        const content = opContent(group.chat_id, op(vector));
        assert.equal(hex(content), vector.content);
        assert.equal(opId(vector.author, vector.ts, content), vector.op_id);
        const text = signingString({ record: 'member', content }, vector.author, vector.ts, examples.node.peer_id);
        assert.ok(isSignedBy(vector.author, text, vector));
      }
    });

    test('its ops lead to the same members in any order', () => {
      const expected = group.result;
      const state = resolve(shuffled(group.ops.map(op)))!;
      assert.equal(state.title, expected.title);
      assert.deepEqual(state.heads, expected.heads);
      assert.deepEqual([...state.authorized].sort(), expected.counts);
      const members = Object.keys(expected.standings)
        .filter(user => roleOf(state, user))
        .sort();
      assert.deepEqual(
        members.map(address => ({ address, role: roleOf(state, address), since: String(memberSince(state, address)) })),
        expected.members,
      );
      for (const [user, changes] of Object.entries<[string, string][]>(expected.standings)) {
        assert.deepEqual(
          standings(
            state,
            user,
            changes.map(([time]) => time),
          ),
          changes.map(([, role]) => role),
        );
      }
    });
  });
}

/** A group whose ops form one chain, after the create of `creator`. */
function chain(length: number, fields: (i: number) => Partial<Op>): Op[] {
  const create: Op = {
    op_id: '0',
    op: 'create',
    author: 'creator',
    target: 'creator',
    role: 'admin',
    kind: 'group',
    ts: 0,
    hlc: '0',
  };
  return [
    create,
    ...Array.from({ length }, (_, i): Op => ({
      ...create,
      op_id: `${i + 1}`,
      op: 'add',
      prev: [`${i}`],
      ...fields(i),
    })),
  ];
}

for (const [what, fields, admins] of [
  ['the creator adds all admins', (i: number) => ({ target: `user ${i}` }), MAX_OPS],
  [
    'each admin adds the next',
    (i: number) => ({ author: i > 0 ? `user ${i - 1}` : 'creator', target: `user ${i}` }),
    MAX_OPS,
  ],
  [
    'each admin leaves',
    (i: number) =>
      i % 2 ? { op: 'remove' as const, author: `user ${i - 1}`, target: `user ${i - 1}` } : { target: `user ${i}` },
    2,
  ],
] as const) {
  test(`the longest history in which ${what} is resolved within the limit of work`, () => {
    assert.equal(resolve(chain(MAX_OPS - 1, fields))!.admins.length, admins);
  });
}

test('a history that needs too much work is rejected', () => {
  assert.equal(resolve(chain(6_000, i => ({ op: i % 2 ? 'remove' : 'add', target: 'user' }))), undefined);
});

test('a group without its create op is unknown', () => {
  assert.equal(resolve(examples.groups[0].ops.slice(1).map(op)), undefined);
});
