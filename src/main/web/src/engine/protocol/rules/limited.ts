/** Decides which limited ops are authorized: the joins that an invitation has signed. */
import type { Address } from '../../../model';
import { append } from '../../base/lists';
import type { Op } from '../group';
import { addressIn, hasFlag, Term } from '../terms';
import { isAdd, type Authorities } from './admins';
import type { Graph } from './graph';

/** An authorized add of an invitation or a node. */
interface LimitedAdd {
  /** The member on whose behalf the link was made, or else the add's author. */
  readonly maker: Address;
  /** The indexes of the admins' ops that terminate this add. */
  readonly terminators: readonly number[];
}

export interface Limited {
  /** The authorized adds of invitations and nodes, by op index. */
  readonly adds: ReadonlyMap<number, LimitedAdd>;
  /** The authorized limited ops, each with the add that authorizes it. */
  readonly ops: ReadonlyMap<number, LimitedAdd>;
}

const isForNodes = (op: Op, isRoster: boolean): boolean =>
  isRoster && isAdd(op, 'invitation') && hasFlag(op, Term.forNodes);

/** Returns the member on whose behalf an admin has signed a link. */
export const inviterOf = (op: Op, isRoster: boolean): Address | undefined =>
  isRoster && isAdd(op, 'invitation') ? addressIn(op, Term.inviter) : undefined;

/** Whether an add lets its key sign an op. The add of a node permits none. */
export function permits(add: Op, op: Op, isRoster: boolean): boolean {
  const role = isForNodes(add, isRoster) ? 'node' : 'member';
  return add.role === 'invitation' && add.target === op.author && op.target !== op.author && isAdd(op, role);
}

/** Authorizes the limited ops in one pass, since each depends only on the admins' ops and on its single parent. */
export function authorizeLimitedOps(graph: Graph, authorities: Authorities): Limited {
  const isRoster = graph.opAt(0).kind === 'network';

  const possibleEnds = new Map<Address, number[]>();
  graph.ops.forEach((op, i) => {
    if (authorities[i] !== undefined && (op.op === 'remove' || isAdd(op, 'member'))) append(possibleEnds, op.target, i);
  });

  function describe(add: Op, index: number): LimitedAdd {
    const endsOf = (key: Address, isEnd: (op: Op) => boolean): number[] =>
      (possibleEnds.get(key) ?? []).filter(i => graph.isAfter(i, index) && isEnd(graph.opAt(i)));
    const removals = endsOf(add.target, ({ op, role }) => op === 'remove' && role === add.role);
    if (add.role === 'node') return { maker: add.author, terminators: removals };
    const asker = inviterOf(add, isRoster);
    const maker = asker ?? add.author;
    const terminators = [
      ...removals,
      ...endsOf(add.author, ({ role }) => role !== 'invitation'),
      ...(asker ? endsOf(maker, ({ op, role }) => op === 'remove' && role !== 'invitation') : []),
    ];
    return { maker, terminators };
  }

  const adds = new Map<number, LimitedAdd>();
  const ops = new Map<number, LimitedAdd>();
  graph.ops.forEach((op, i) => {
    if (authorities[i] === undefined) {
      const [named = -1] = op.prev?.length === 1 ? graph.named(op) : [];
      const add = adds.get(named);
      if (!add || !permits(graph.opAt(named), op, isRoster) || !add.terminators.every(end => graph.isAfter(end, i)))
        return;
      ops.set(i, add);
    }
    if (isAdd(op, 'invitation') || (isRoster && isAdd(op, 'node'))) adds.set(i, describe(op, i));
  });
  return { adds, ops };
}
