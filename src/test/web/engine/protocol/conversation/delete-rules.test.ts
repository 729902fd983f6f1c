/** What a modified client cannot do to an admin's delete. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hex, uint } from 'engine/base/bytes';
import { DELETE, RESTORE, TEXT } from 'engine/protocol/content';
import { messageView } from 'engine/protocol/conversation/message-view';
import type { Op } from 'engine/protocol/group';
import { hlcAt } from 'engine/protocol/records';
import { resolve } from 'engine/protocol/rules/resolve';
import type { Change } from 'engine/store/documents';
import { mergeChanges } from 'engine/store/messages/stored';
import { plainFacts } from '../../../support/plain-facts';

const [ADA, BEN] = [`0x${'a'.repeat(40)}`, `0x${'b'.repeat(40)}`];
const [PROMOTED, DEMOTED] = [100, 200];

const idAt = (ts: number): string => hex(uint(ts, 32));

const opAt = (ts: number, fields: Pick<Op, 'op' | 'target' | 'role' | 'prev'>): Op => ({
  ...fields,
  op_id: idAt(ts),
  author: ADA,
  kind: 'group',
  ts,
  hlc: hlcAt(ts),
});

const group = resolve([
  opAt(1, { op: 'create', target: ADA, role: 'admin' }),
  opAt(PROMOTED, { op: 'add', target: BEN, role: 'admin', prev: [idAt(1)] }),
  opAt(DEMOTED, { op: 'add', target: BEN, role: 'member', prev: [idAt(PROMOTED)] }),
]);
const FACTS = plainFacts(ADA, { group });

const recordAt = (ts: number, author: string) => ({ id: idAt(ts), author, ts, hlc: hlcAt(ts), encrypted: true });

const TEXT_OF_ADA = { ...recordAt(10, ADA), type: TEXT, content: { type: TEXT, text: 'a' } } as const;

const byBen = (type: typeof DELETE | typeof RESTORE, ts: number): Change => ({
  ...recordAt(ts, BEN),
  type,
  content: { type, targets: [TEXT_OF_ADA.id] },
  receivedAt: ts,
});

function stateAfter(changes: readonly Change[], facts = FACTS): string {
  const stored = changes.reduce<readonly Change[]>((known, one) => mergeChanges(known, [one], facts), []);
  return messageView(TEXT_OF_ADA, stored, facts, 1_000).state;
}

test('void deletes before and after an admin’s term do not displace his valid one', () => {
  const deletes = [PROMOTED - 1, PROMOTED + 1, DEMOTED + 1].map(ts => byBen(DELETE, ts));

  assert.equal(stateAfter(deletes), 'hidden');
});

test('a thief’s restore does not take effect when the stolen key is retired', () => {
  const changes = [byBen(DELETE, PROMOTED + 1), byBen(RESTORE, PROMOTED + 2)];

  assert.equal(
    stateAfter(changes, { ...FACTS, retiredSince: key => (key === BEN ? PROMOTED + 3 : undefined) }),
    'hidden',
  );
});
