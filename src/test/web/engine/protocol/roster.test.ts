/** What the page concludes from a roster's ops, also from those that only a hostile node would store. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hex, uint } from 'engine/base/bytes';
import { groupAudience } from 'engine/protocol/e2ee/audience';
import type { Op } from 'engine/protocol/group';
import { hlcAt, type OpRole } from 'engine/protocol/records';
import { resolve } from 'engine/protocol/rules/resolve';
import { KeyChanges } from 'engine/protocol/rules/key-changes';
import { type TermValues, writeTerms } from 'engine/protocol/terms';

const EMPTY = new Uint8Array();

/** The ops of a group. Names stand for addresses. */
class Group {
  readonly ops: Op[] = [];

  constructor(private readonly kind: Op['kind']) {}

  /** Without `prev`, the op is after all others. */
  sign(author: string, op: Op['op'], target: string, role: OpRole, prev = this.ops, terms: TermValues = {}): Op {
    const ts = this.ops.length + 1;
    const fields = { op_id: hex(uint(ts, 32)), ts, hlc: hlcAt(ts), terms: writeTerms(terms) };
    this.ops.push({ ...fields, author, op, target, role, kind: this.kind, prev: prev.map(({ op_id }) => op_id) });
    return this.ops.at(-1)!;
  }

  join(link: Op, newcomer: string, role: OpRole = 'member'): Op {
    return this.sign(link.target, 'add', newcomer, role, [link]);
  }
}

/** A roster with Ada as its admin. */
class Roster extends Group {
  constructor() {
    super('network');
    this.sign('root', 'create', 'root', 'admin', []);
    this.sign('root', 'add', 'ada', 'admin');
  }

  link(name: string, terms: TermValues = {}): Op {
    return this.sign('ada', 'add', name, 'invitation', this.ops, terms);
  }

  get keys(): KeyChanges {
    return new KeyChanges('network', resolve(this.ops)!, this.ops);
  }
}

test('attack: a hostile node’s link does not bring a removed key back, but an admin’s add does', () => {
  const roster = new Roster();
  const node = roster.sign('ada', 'add', 'node', 'node');
  roster.join(roster.link('first'), 'eve');
  roster.sign('ada', 'remove', 'eve', 'member');

  roster.join(roster.sign('node', 'add', 'second', 'invitation', [node]), 'eve');

  assert.ok(roster.keys.isOut('eve'));
  roster.sign('ada', 'add', 'eve', 'member');
  assert.ok(roster.keys.isMember('eve'));
});

test('attack: leaving first does not escape a removal', () => {
  const roster = new Roster();
  const link = roster.link('link');
  roster.sign('eve', 'remove', 'eve', 'member', [roster.join(link, 'eve')]);

  roster.join(link, 'eve');

  assert.ok(roster.keys.isOut('eve'));
});

test('attack: a node’s second key goes with it after its link has ended, and a node that it has only named stays', () => {
  const roster = new Roster();
  const link = roster.link('link', { forNodes: EMPTY });
  roster.join(roster.link('other', { forNodes: EMPTY }), 'honest', 'node');
  for (const node of ['hostile', 'twin', 'honest']) roster.join(link, node, 'node');
  roster.sign('ada', 'remove', 'link', 'invitation');

  assert.deepEqual(roster.keys.nodesWith('hostile'), ['twin']);
});

test('attack: a link for an admin makes one admin, also after it has ended, and no second one', () => {
  const roster = new Roster();
  const link = roster.link('link', { admin: EMPTY });
  roster.join(roster.link('plain'), 'ben');
  roster.join(link, 'una');
  roster.sign('ada', 'remove', 'link', 'invitation');
  assert.deepEqual([roster.keys.promisedBy('ada'), roster.keys.promisedBy('root')], [['una'], []]);
  roster.sign('ada', 'add', 'una', 'admin');
  const second = roster.link('second', { admin: EMPTY });
  roster.join(second, 'vic');
  roster.sign('ada', 'add', 'vic', 'admin');

  roster.join(second, 'eve');

  assert.deepEqual(roster.keys.promisedBy('ada'), []);
});

test('attack: a demoted admin does not end as an admin by a leave with an early date', () => {
  const roster = new Roster();
  roster.sign('root', 'add', 'eve', 'admin');
  const demotion = roster.sign('root', 'add', 'eve', 'member');

  Object.assign(roster.sign('eve', 'remove', 'eve', 'member', [demotion]), { ts: 1, hlc: hlcAt(1) });

  assert.deepEqual([roster.keys.endedAsAdmin('eve'), roster.keys.endedAsAdmin('ada')], [false, true]);
});

test('attack: a link for an admin promotes nobody who was in the network before', () => {
  const roster = new Roster();
  roster.sign('ada', 'add', 'eve', 'member');

  roster.join(roster.link('link', { admin: EMPTY }), 'eve');

  assert.deepEqual(roster.keys.promisedBy('ada'), []);
});

test('who has come only by a link with approval is out, until an admin adds them or they use another link', () => {
  const roster = new Roster();
  const poster = roster.link('poster', { approval: EMPTY });
  const all = ['ben', 'cem', 'dora', 'eve'];
  for (const one of all) roster.join(poster, one);

  roster.sign('ada', 'add', 'ben', 'member');
  roster.join(roster.link('plain'), 'cem');
  roster.sign('ada', 'remove', 'eve', 'member');

  const { keys } = roster;
  assert.deepEqual(
    [all.filter(one => keys.isWaiting(one)), all.filter(one => keys.isMember(one))],
    [['dora'], ['ben', 'cem']],
  );
});

test('attack: a node, a stranger and somebody who waits read nothing in a listed group, and a void join ends its key', () => {
  const [ben, cem, waiting, stranger] = ['0x01', '0x02', '0x03', '0x04'] as const;
  const roster = new Roster();
  const link = roster.link('link');
  roster.sign('ada', 'add', ben, 'member');
  roster.join(roster.link('poster', { approval: EMPTY }), waiting);
  roster.join(link, cem);
  const group = new Group('group');
  group.sign('node', 'create', 'node', 'admin', [], { listed: EMPTY });
  const open = group.sign('node', 'add', 'open', 'invitation');
  for (const one of [ben, cem, waiting, stranger]) group.join(open, one);
  const before = groupAudience(resolve(group.ops)!, roster.keys);

  roster.sign(
    'ada',
    'remove',
    'link',
    'invitation',
    roster.ops.filter(({ author }) => author !== 'link'),
  );

  const after = groupAudience(resolve(group.ops)!, roster.keys);
  assert.deepEqual([[...before.readers], [...after.readers]], [[ben, cem], [ben]]);
  assert.notDeepEqual(after.states, before.states);
});
