/** Enumerates the small op graphs in which two admins and a link decide about one user. */
import type { Op } from 'engine/protocol/group';
import type { OpRole } from 'engine/protocol/records';
import { writeTerms } from 'engine/protocol/terms';

export type Scope = 'closed' | 'listed' | 'roster';

const address = (digit: string): string => `0x${digit.repeat(40)}`;
/** The creator: in a listed group, the node. */
export const SENIOR = address('1');
export const JUNIOR = address('2');
export const LINK = address('3');
export const USER = address('4');

type Action = readonly [author: string, op: Op['op'], target: string, role: OpRole];

const JOIN: Action = [LINK, 'add', USER, 'member'];
/** Names only the create, so the user outranks the junior admin. */
const APPOINT: Action = [SENIOR, 'add', USER, 'admin'];
const ACTIONS: readonly Action[] = [
  JOIN,
  APPOINT,
  [USER, 'remove', USER, 'member'],
  [SENIOR, 'remove', USER, 'member'],
  [JUNIOR, 'remove', USER, 'member'],
  [SENIOR, 'add', USER, 'member'],
  [JUNIOR, 'add', USER, 'member'],
  [JUNIOR, 'add', LINK, 'invitation'],
  [SENIOR, 'remove', LINK, 'invitation'],
  [SENIOR, 'add', JUNIOR, 'member'],
];

/** Each graph begins with this chain. */
const PREFIX: readonly Action[] = [
  [SENIOR, 'create', SENIOR, 'admin'],
  [SENIOR, 'add', LINK, 'invitation'],
  [SENIOR, 'add', JUNIOR, 'admin'],
];

/** Whether `ancestor` can be reached from `op` by `prev`. */
export function isAfter(ops: readonly Op[], op: Op, ancestor: Op): boolean {
  return ops.some(one => op.prev!.includes(one.op_id) && (one === ancestor || isAfter(ops, one, ancestor)));
}

/** The id of an op is its index. Timestamps contradict the causal order, and some are equal. */
function append(scope: Scope, ops: readonly Op[], [author, op, target, role]: Action, parents: readonly Op[]): Op[] {
  const index = ops.length;
  const terms = index === 0 && scope === 'listed' ? writeTerms({ listed: new Uint8Array() }) : undefined;
  const kind = scope === 'roster' ? 'network' : 'group';
  const hlc = String(1 + ((2 * index) % 3));
  const prev = parents.map(({ op_id }) => op_id);
  return [...ops, { op_id: String(index), author, op, target, role, kind, prev, terms, ts: 1 + index, hlc }];
}

function possibleParents(ops: readonly Op[], action: Action): Op[][] {
  if (action === APPOINT) return [[ops[0]!]];
  if (action === JOIN) return ops.filter(({ op, target }) => op === 'add' && target === LINK).map(link => [link]);
  // Each antichain of the ops after the prefix stands for one set of ops that the author has seen.
  let antichains: Op[][] = [[]];
  for (const op of ops.slice(PREFIX.length)) {
    const extensible = antichains.filter(chain => !chain.some(one => isAfter(ops, op, one)));
    antichains = [...antichains, ...extensible.map(chain => [...chain, op])];
  }
  return antichains.map(chain => [ops[PREFIX.length - 1]!, ...chain]);
}

function* extensions(scope: Scope, ops: Op[], size: number, lastAction: number): Generator<Op[]> {
  if (size === 0) return yield ops;
  for (const [index, action] of ACTIONS.entries()) {
    for (const parents of possibleParents(ops, action)) {
      // Swapping two concurrent ops gives the same graph.
      const isDuplicate = index < lastAction && !parents.includes(ops.at(-1)!);
      if (!isDuplicate) yield* extensions(scope, append(scope, ops, action, parents), size - 1, index);
    }
  }
}

/** Returns every graph that has `size` ops after the prefix. */
export function graphsOf(scope: Scope, size: number): Op[][] {
  const prefix = PREFIX.reduce<Op[]>((ops, action) => append(scope, ops, action, ops.slice(-1)), []);
  return [...extensions(scope, prefix, size, 0)];
}
