/** Who reads a chat now, and the hash of that to which a chat key is bound. Everything here is pure. */
import type { Address } from '../../../model';
import { concat, hex, sized, unhex } from '../../base/bytes';
import { type GroupState, membersOf } from '../group';
import { hash, isLimited } from '../records';
import type { KeyChanges } from '../rules/key-changes';

/** Nodes and clients let nobody into a group of this size. */
export const MAX_MEMBERS = 1_000;
/** Joins at different nodes can be concurrent, so a group can grow somewhat larger. */
export const MAX_READERS = 1_200;

export interface Audience {
  /** In ascending order. Nobody who is out of the network is among them. */
  readonly readers: ReadonlySet<Address>;
  /** Set in a channel. */
  readonly admins?: readonly Address[] | undefined;
  /** The ids of the ops that may have shut somebody out, the heads first. */
  readonly removals: readonly string[];
  /** Whether new members see earlier messages. */
  readonly history: boolean;
  /** The state that a key must have to be written with. A dialog has none for shared keys. */
  readonly states: { readonly unshared?: string; readonly shared?: string };
  /** Whether this device has an op with all that came before it. */
  knows(op: string): boolean;
}

const stateOf = (kind: number, ...parts: Uint8Array[]): string =>
  hex(hash('parley/state/1', Uint8Array.of(kind), ...parts));

/** @param publicKeys of both users; no key fits while one of them has none */
export function dialogAudience(publicKeys: ReadonlyMap<Address, Uint8Array | undefined>): Audience {
  const readers = [...publicKeys.keys()].sort();
  const parts = readers.flatMap(reader => [unhex(reader), publicKeys.get(reader)]);
  const states = parts.every(part => part !== undefined) ? { unshared: stateOf(0, ...parts) } : {};
  return { readers: new Set(readers), removals: [], history: false, states, knows: () => false };
}

/**
 * The heads cover all that admins have done. No head need follow a leave, a step down or an op of the roster, so
 * those are named one by one, the newest first.
 */
function removalsOf(group: GroupState, roster: KeyChanges | undefined): string[] {
  const leaves = group.grants.flatMap(({ role, endedBy }) =>
    !isLimited(role) && endedBy && endedBy.author === endedBy.target ? endedBy : [],
  );
  const ops = [...leaves, ...(roster?.removals ?? [])].sort((a, b) => b.ts - a.ts || (a.op_id < b.op_id ? 1 : -1));
  return [...new Set([...group.heads, ...ops.map(({ op_id }) => op_id)])];
}

/** The members of a listed group who are no people of the network, although no op of the roster has shut them out. */
function strangersIn(group: GroupState, roster: KeyChanges | undefined): Address[] {
  if (!group.listed || !roster) return [];
  return [...membersOf(group).keys()].filter(
    one => !roster.isMember(one) && !roster.isRetired(one) && !roster.isRemoved(one),
  );
}

/** @param others members who are out of the network by other evidence than `roster` */
export function groupAudience(
  group: GroupState,
  roster: KeyChanges | undefined,
  others: readonly Address[] = [],
): Audience {
  const gone = new Set([...others, ...strangersIn(group, roster)]);
  const readers = [...membersOf(group).keys()].filter(one => !roster?.isOut(one) && !gone.has(one)).sort();
  // No op says that they are gone, but no key that they have may fit any longer.
  const removals = [...removalsOf(group, roster), ...[...gone].map(one => one.slice(2).padStart(64, '0')).sort()];
  const named = new Set(removals);
  const removalBytes = sized(unhex(removals.join('')));
  return {
    readers: new Set(readers),
    admins: group.create.kind === 'channel' ? group.admins : undefined,
    removals,
    history: group.history,
    states: { unshared: stateOf(1, concat(...readers.map(unhex))), shared: stateOf(2, removalBytes) },
    knows: op => named.has(op) || group.complete.has(op) || roster?.has(op) === true,
  };
}
