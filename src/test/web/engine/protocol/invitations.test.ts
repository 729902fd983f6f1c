/** Links and nodes in the rules of groups. */
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { base64, hex, Malformed, Reader, unhex } from 'engine/base/bytes';
import { type GroupState, membersOf, type Op } from 'engine/protocol/group';
import { JoinLink } from 'engine/features/network/link';
import { codeIn } from 'engine/features/network/pending-link';
import { hash, KINDS, opContent, opId, OPS, ROLES } from 'engine/protocol/records';
import { MAX_OPS, resolve, withoutFlood } from 'engine/protocol/rules/resolve';
import { addressOf } from 'engine/protocol/signing';
import { checkOp, type WireOp } from 'engine/protocol/wire';
import { randomHistory, resolveSlowly } from '../../support/slow-rules';
import { vectors } from '../../support/vectors';

const examples = vectors('invitations');

const wireOf = (vector: any): WireOp => ({
  ...vector,
  op: OPS[vector.op_type],
  role: ROLES[vector.role],
  kind: KINDS[vector.kind],
  terms: vector.terms === undefined ? undefined : base64(unhex(vector.terms)),
  origin: examples.node.peer_id,
});

function rolesOf(state: GroupState) {
  const having = (role: string) => state.grants.filter(one => one.role === role && one.until === undefined);
  const people = (role: string) => [...membersOf(state)].flatMap(([user, has]) => (has === role ? user : [])).sort();
  const keys = (role: string) => [...new Set(having(role).map(({ user }) => user))].sort();
  return { admin: people('admin'), member: people('member'), invitation: keys('invitation'), node: keys('node') };
}

for (const { name, chat_id: chat, ops: published, result } of examples.groups) {
  test(`the published story "${name}" leads to its result, also without the ops that clients don't get`, () => {
    const ops: WireOp[] = published.map(wireOf);
    ops.forEach(op => checkOp(op, chat));
    for (const some of [ops.toReversed(), ops.filter(({ op_id }) => !result.unlisted.includes(op_id))]) {
      const state = resolve(some)!;
      assert.deepEqual(
        [state.title, state.heads, [...state.authorized].sort(), rolesOf(state)],
        [result.title, result.heads, result.counts, result.roles],
      );
    }
  });
}

/** Reads the CBOR of a record, with bytes in hex. */
function decode(reader: Reader): any {
  const head = reader.uint(1);
  const short = head & 31;
  const value = short < 24 ? BigInt(short) : BigInt(`0x${hex(reader.take(1 << (short - 24)))}`);
  const length = Number(value);
  switch (head >> 5) {
    case 0:
      return Number.isSafeInteger(length) ? length : String(value);
    case 2:
      return hex(reader.take(length));
    case 3:
      return new TextDecoder().decode(reader.take(length));
    case 4:
      return Array.from({ length }, () => decode(reader));
    default:
      return Object.fromEntries(Array.from({ length }, () => [decode(reader), decode(reader)]));
  }
}

function signedOp(encoded: string): WireOp & { chat_id: string } {
  const record = decode(new Reader(unhex(encoded)));
  const op = wireOf({ ...record, author: `0x${record.author}`, target: `0x${record.target}`, sig_version: record.sv });
  const isKnown = op.op && op.role && op.kind;
  const id = isKnown ? opId(op.author, op.ts, opContent(record.chat_id, op)) : record.chat_id;
  return { ...op, op_id: id, chat_id: record.chat_id };
}

test('the published malformed ops are refused, although they are signed', () => {
  const { encoded: good, chat_id: chat } = examples.groups[0].ops[2];
  checkOp(signedOp(good), chat);
  for (const { name, encoded } of examples.refused) {
    const op = signedOp(encoded);
    assert.throws(() => checkOp(op, op.chat_id), Malformed, name);
  }
});

describe('a link', () => {
  const { code, url, lead, address } = examples.link;

  test('has the published key and lead', () => {
    const link = JoinLink.parse(codeIn(`Join us: ${url}.`)!);
    assert.deepEqual([link.form, link.lead, link.address], ['group', lead, address]);
    assert.equal(link.url('https://club.example/'), url);
  });

  test('is derived as the protocol says', () => {
    const key = unhex(examples.users[0].private);
    const secret = hash('parley/link-secret/1', key, unhex(`02${lead}00000000000003e8`)).slice(0, 16);
    const expected = addressOf(hash('parley/link/1', unhex(`02${hex(secret)}${lead}`)));
    assert.equal(JoinLink.derive(key, 'group', lead.padEnd(64, 'f'), 1_000).address, expected);
  });

  test('that is cut off, too long or of an unknown form is invalid', () => {
    for (const damaged of ['', 'A', '!', code.slice(0, -1), code.slice(0, -3), `${code}AA`, `B${code.slice(1)}`]) {
      assert.throws(() => JoinLink.parse(damaged), { problem: { code: 'link_invalid' } }, damaged);
    }
  });
});

test('random histories lead to the same as by the slow rules', () => {
  let byLinks = 0;
  for (let seed = 1; seed <= 700; seed++) {
    const ops = randomHistory(seed * 1_000_003);
    const { authorized, heads, grants } = resolve(ops.toReversed())!;
    const times = grants.map(({ add, from, until }) => [add, Number(from), Number(until ?? Infinity)]);
    assert.deepEqual({ authorized: [...authorized], heads, grants: times }, resolveSlowly(ops), `seed ${seed}`);
    byLinks += grants.filter(({ byLink }) => byLink).length;
  }
  assert.ok(byLinks > 400, `only ${byLinks} limited ops count`);
});

const op = (op_id: string, author: string, fields: Partial<Op>, ...prev: string[]): Op => ({
  op_id,
  op: 'add',
  author,
  target: author,
  role: 'member',
  kind: 'group',
  ts: 0,
  hlc: '1',
  prev,
  ...fields,
});
const create = op('create', 'ada', { op: 'create', role: 'admin' });
const link = op('link', 'ada', { target: 'key', role: 'invitation' }, 'create');
const joins = (length: number): Op[] =>
  Array.from({ length }, (_, i) => op(`join ${i}`, 'key', { target: `user ${i}` }, 'link'));
const revocation = (after: string): Op => op('end', 'ada', { op: 'remove', target: 'key', role: 'invitation' }, after);

test('10 000 joins, and a revocation that keeps them, are resolved within the limit of work', context => {
  const ops = [create, link, ...joins(10_000)];
  let last = 'link';
  for (let at = 2; at < 10_002; at += 15) {
    const named = ops.slice(at, Math.min(at + 15, 10_002)).map(({ op_id }) => op_id);
    ops.push(op(`configure ${at}`, 'ada', { op: 'configure' }, last, ...named));
    last = `configure ${at}`;
  }
  const began = performance.now();
  const state = resolve([...ops, revocation(last)])!;
  context.diagnostic(`${Math.round(performance.now() - began)} ms`);

  assert.deepEqual([membersOf(state).size, state.heads], [10_001, ['end']]);
  assert.equal(membersOf(resolve([...ops.slice(0, 10_002), revocation('link')])!).size, 1);
});

test('a flood of joins can be dropped without forgetting a removal or a leave', () => {
  const own = [
    create,
    link,
    op('add ben', 'ada', { target: 'ben' }, 'link'),
    op('add cem', 'ada', { target: 'cem' }, 'add ben'),
    op('remove ben', 'ada', { op: 'remove', target: 'ben' }, 'add cem', 'join 0'),
    op('cem leaves', 'cem', { op: 'remove' }, 'add cem'),
    op('user 1 leaves', 'user 1', { op: 'remove' }, 'join 1'),
  ];

  const kept = withoutFlood([...own, ...joins(MAX_OPS)]);

  assert.deepEqual([...membersOf(resolve([...kept, joins(2)[1]!])!).keys()], ['ada', 'user 0']);
});
