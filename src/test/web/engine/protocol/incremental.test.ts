/** The fast path for one new op must give exactly the state of the full resolver. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { unhex } from 'engine/base/bytes';
import type { GroupState, Op } from 'engine/protocol/group';
import { Graph } from 'engine/protocol/rules/graph';
import { mergeOps, resolve, resolved } from 'engine/protocol/rules/resolve';
import { writeTerms } from 'engine/protocol/terms';
import { sizeOf } from '../../support/size.mjs';
import { graphsOf, JUNIOR, LINK, type Scope, USER } from '../../support/small-graphs';

/** The order of these collections has a meaning. */
const ordered = (state: GroupState | undefined) =>
  state && { ...state, authorized: [...state.authorized], byUser: [...state.byUser] };

function checkEachPrefix(all: readonly Op[]): void {
  let ops: readonly Op[] = [];
  for (const op of all) {
    ops = mergeOps(ops, [op]);
    assert.deepEqual(ordered(resolved(ops)), ordered(resolve(ops)));
  }
}

/** Mostly ordinary ops. Some are concurrent, unauthorized or late, and a key may have several roles. */
function randomHistory(scope: Scope, seed: number): Op[] {
  const below = (bound: number): number => (seed = (seed * 48_271) % 2_147_483_647) % bound;
  const pick = <T>(items: readonly T[]): T => items[below(items.length)]!;
  const ops = graphsOf(scope, 0)[0]!;
  while (ops.length < 20) {
    const { grants, heads } = resolve(ops)!;
    const signer = pick(grants.filter(({ role }) => role !== 'member' || below(4) === 0));
    const isAdmin = signer.role === 'admin';
    const op = below(isAdmin || signer.role === 'member' ? 2 : 8) === 0 ? 'remove' : 'add';
    const known = op === 'remove' || below(3) === 0 ? pick([signer, ...grants]) : undefined;
    const usual = op === 'remove' ? known!.role : signer.role === 'node' ? 'invitation' : 'member';
    const seen = ops.filter(() => below(3) === 0).map(({ op_id }) => op_id);
    ops.push({
      ...ops[0]!,
      op_id: `${below(100)}-${ops.length}`,
      op,
      author: signer.user,
      target: known?.user ?? `0x${String(ops.length).padStart(40, '0')}`,
      role: below(isAdmin ? 2 : 6) === 0 ? pick(['admin', 'member', 'invitation', 'node'] as const) : usual,
      prev:
        below(8) === 0
          ? [pick(ops).op_id]
          : isAdmin
            ? [...new Set([...heads, ...(below(2) ? seen : [])])]
            : [signer.add],
      terms: pick([
        undefined,
        undefined,
        writeTerms({ inviter: unhex(pick(grants).user) }),
        writeTerms({ forNodes: new Uint8Array() }),
      ]),
      hlc: String(1 + below(9)),
    });
  }
  return below(3) === 0 ? [...ops.splice(0, 3 + below(16)), ...ops.slice(1), ops[0]!] : ops;
}

for (const scope of ['closed', 'listed', 'roster'] as const) {
  test(`the fast path agrees with the full resolver in every small graph: ${scope}`, () => {
    graphsOf(scope, sizeOf(2, 3)).forEach(checkEachPrefix);
  });

  test(`the fast path agrees with the full resolver in random histories: ${scope}`, () => {
    for (let seed = 1; seed <= sizeOf(20, 1_500); seed++) checkEachPrefix(randomHistory(scope, seed));
  });

  test(`a join, an approval, a removal and the end of a link build no graph: ${scope}`, ({ mock }) => {
    let ops: readonly Op[] = graphsOf(scope, 0)[0]!;
    resolved(ops);
    const named = mock.method(Graph.prototype, 'named');

    for (const [author, op, target, role, ...prev] of [
      [LINK, 'add', USER, 'member', '1'],
      [JUNIOR, 'add', USER, 'member', '2'],
      [JUNIOR, 'remove', USER, 'member', '3', '4'],
      [JUNIOR, 'remove', LINK, 'invitation', '5'],
    ] as const)
      ops = mergeOps(ops, [{ ...ops[1]!, op_id: String(ops.length), author, op, target, role, prev }]);

    assert.deepEqual([...resolved(ops)!.terminators], ['6', '5']);
    assert.equal(named.mock.callCount(), 0);
  });
}
