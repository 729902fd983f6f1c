/** Where a device places the lines of a group's ops. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DAY } from 'engine/base/time';
import type { Op } from 'engine/protocol/group';
import { hlcAt } from 'engine/protocol/records';
import type { Group } from 'engine/store/documents';
import { withLoggedOps } from 'engine/store/group-log';

const CHAT = 'c'.repeat(64);
const [ADA, BEN] = [`0x${'a'.repeat(40)}`, `0x${'b'.repeat(40)}`];
const [READ, NOW] = [5 * DAY, 10 * DAY];

let count = 0;
function byAda(op: Op['op'], target: string, ts: number, ...parents: Op[]): Op {
  const [id, prev] = [String(++count).padStart(64, 'e'), parents.map(({ op_id }) => op_id)];
  return { op, op_id: id, author: ADA, target, role: 'member', kind: 'group', ts, hlc: hlcAt(ts), prev };
}

const create = byAda('create', ADA, DAY);
const empty: Group = { ops: [], cursor: '', withheld: false };
const downloaded = withLoggedOps(CHAT, empty, [create], 2 * DAY, 0);
const receive = (group: Group, ...ops: Op[]) => withLoggedOps(CHAT, group, [...group.ops, ...ops], NOW, READ);
const shown = ({ log }: Group) => Object.values(log!.receipts).map(one => one.shown);

test('the first download has no entries', () => {
  const { log } = receive(empty, create, byAda('add', BEN, DAY, create));
  assert.deepEqual([log!.receipts, log!.access], [{}, []]);
});

test('an op keeps its place among the unread messages, and any other is shown at its receipt', () => {
  const places = [NOW - 1, READ + 1, READ, 0, NOW + DAY].flatMap(ts =>
    shown(receive(downloaded, byAda('add', BEN, ts, create))),
  );
  assert.deepEqual(places, [NOW - 1, READ + 1, NOW, NOW, NOW]);
});

test('a group that was stored without a log gets entries for new ops', () => {
  assert.deepEqual(shown(receive({ ...empty, ops: [create] }, byAda('add', BEN, 0, create))), [NOW]);
});

test('an op of the first download is logged when its missing parent arrives', () => {
  const parent = byAda('configure', ADA, DAY, create);
  assert.deepEqual(shown(receive(receive(empty, create, byAda('add', BEN, DAY, parent)), parent)), [NOW, NOW]);
});

test('an add that is dated before the removal that it follows does not leave the removal as the last line', () => {
  const add = byAda('add', BEN, 6 * DAY, create);
  const removal = byAda('remove', BEN, 8 * DAY, add);

  const { log } = receive(downloaded, add, removal, byAda('add', BEN, 7 * DAY, removal));

  assert.deepEqual(log!.access, [{ user: BEN, hasAccess: true, received: NOW, shown: NOW }]);
  assert.deepEqual(log!.returned, []);
});

test('a join is logged although its leave is backdated', () => {
  const link = { ...byAda('add', `0x${'d'.repeat(40)}`, DAY, create), role: 'invitation' } as const;
  const join = { ...byAda('add', BEN, 6 * DAY, link), author: link.target };
  const leave = { ...byAda('remove', BEN, DAY, join), author: BEN };

  assert.ok(join.op_id in receive(downloaded, link, join, leave).log!.receipts);
});
