/**
 * Checks exhaustively that both resolvers and the node's incremental update agree on small op graphs, and that a
 * removal holds in all of them. `GraphResolverService.java` is the other side.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, test } from 'node:test';
import { type GroupState, membershipsOf, type Op } from 'engine/protocol/group';
import { resolve } from 'engine/protocol/rules/resolve';
import { connectToSharedJvm } from '../../support/nodes.mjs';
import { graphsOf, isAfter, JUNIOR, LINK, type Scope, SENIOR, USER } from '../../support/small-graphs';

const directory = mkdtempSync(join(tmpdir(), 'graphs-'));
const socket = connectToSharedJvm();
socket.write(`graphs\n${JSON.stringify({ directory })}\n`);
const answers = createInterface(socket)[Symbol.asyncIterator]();

after(async () => {
  await once(socket.end(), 'close');
  rmSync(directory, { recursive: true });
});

const isRemoval = ({ op, author, target }: Op): boolean => op === 'remove' && target === USER && author !== USER;
const isJoin = ({ author }: Op): boolean => author === LINK;

/** Resolves a graph in both languages. Java computes the ids, which decide seniority. */
async function resolveEverywhere(graph: readonly Op[]): Promise<[Op[], GroupState]> {
  socket.write(`${JSON.stringify(graph)}\n`);
  const { ids, ...java } = JSON.parse((await answers.next()).value!);
  const ops = graph.map(op => ({ ...op, op_id: ids[op.op_id], prev: op.prev!.map(index => ids[index]) }));
  const state = resolve(ops)!;
  const memberships = state.memberships.map(({ add, from, until, endedBy }) => [
    add,
    `${from} to ${endedBy ? `${until} by ${endedBy.op_id}` : 'open'}`,
  ]);
  assert.deepEqual(java, {
    authorized: [...state.authorized].sort(),
    heads: state.heads,
    memberships: Object.fromEntries(memberships),
    storeAgrees: true,
  });
  return [ops, state];
}

/** Returns why an add survives an authorized removal; undefined if it must not. */
function exception(scope: Scope, ops: readonly Op[], state: GroupState, removal: Op, add: Op): string | undefined {
  if (isAfter(ops, removal, add)) return add.role === 'admin' && removal.author === JUNIOR ? 'seniority' : undefined;
  if (!isJoin(add)) return 'unseen add';
  if (scope === 'roster') return 'locked out by the roster';
  if (scope === 'closed') return isAfter(ops, add, removal) ? 'newer link' : undefined;
  if (removal.author === SENIOR) return 'removed by the node';
  const adds = ops.filter(one => one.op === 'add' && one.target === USER && !isJoin(one));
  return adds.some(one => state.authorized.has(one.op_id) && isAfter(ops, one, removal)) ? 'added again' : undefined;
}

/** Asserts that exactly the excepted adds survive, and returns their exceptions. */
function checkRemovals(scope: Scope, ops: readonly Op[], state: GroupState): string[] {
  const removals = ops.filter(op => isRemoval(op) && state.authorized.has(op.op_id));
  return membershipsOf(state, USER).flatMap(membership => {
    const add = ops.find(({ op_id }) => op_id === membership.add)!;
    const exceptions = removals.flatMap(removal => exception(scope, ops, state, removal, add) ?? []);
    const { endedBy } = membership;
    if (endedBy && !isRemoval(endedBy)) return [];
    assert.equal(!endedBy, exceptions.length === removals.length, endedBy ? 'wrongly removed' : 'still a member');
    return endedBy ? [] : exceptions;
  });
}

const EXCEPTIONS: Record<Scope, string[]> = {
  closed: ['newer link', 'seniority', 'unseen add'],
  listed: ['added again', 'removed by the node', 'seniority', 'unseen add'],
  roster: ['locked out by the roster', 'seniority', 'unseen add'],
};

for (const scope of ['closed', 'listed', 'roster'] as const) {
  test(`a removal holds in every small graph: ${scope}`, async t => {
    const largest = scope === 'roster' ? [] : graphsOf(scope, 4).filter(ops => ops.some(isJoin) && ops.some(isRemoval));
    const graphs = [...[1, 2, 3].flatMap(size => graphsOf(scope, size)), ...largest];
    const reached = new Set<string>();
    for (const graph of graphs) {
      try {
        checkRemovals(scope, ...(await resolveEverywhere(graph))).forEach(one => reached.add(one));
      } catch (error) {
        graph.forEach(op => t.diagnostic(JSON.stringify(op)));
        throw error;
      }
    }
    assert.deepEqual([...reached].sort(), EXCEPTIONS[scope]);
    t.diagnostic(`${graphs.length} graphs`);
  });
}
