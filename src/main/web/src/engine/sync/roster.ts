/** Fetches and verifies the roster's ops. */
import { type Address, type ChatId, Refusal } from '../../model';
import type { GroupState, Op } from '../protocol/group';
import type { Edit } from '../store/database';
import type { Person } from '../store/documents';
import type { User } from '../user';
import { isAddress, type WireOp } from '../protocol/wire';
import { KeyChanges, successorIn } from '../protocol/rules/key-changes';

const PAGE = 100;
const MAX_PAGES = 100;

const resolved = new WeakMap<readonly Op[], KeyChanges>();

export function changesOf(id: ChatId, state: GroupState, ops: readonly Op[]): KeyChanges {
  if (!resolved.has(ops)) resolved.set(ops, new KeyChanges(id, state, ops));
  return resolved.get(ops)!;
}

/** Fetches what is new in the roster, and stores what follows from it for the people whom the user knows. */
export async function verifyRoster(user: User): Promise<KeyChanges> {
  const { groups, network, session } = user;
  const { id } = network.roster ?? {};
  if (!id) throw new Refusal({ code: 'not_invited' });
  const leaves: WireOp[] = [];
  for (let pages = 0, after = ''; pages < MAX_PAGES; pages++) {
    const page = await session.api.get<{ ops: WireOp[]; next: unknown }>(`/network/successors?limit=${PAGE}${after}`);
    leaves.push(...page.ops.slice(0, 2 * PAGE));
    if (!isAddress(page.next)) break;
    after = `&after=${page.next}`;
  }
  await groups.fetchRoster(id);
  const { ops } = await groups.add(id, leaves);
  const changes = changesOf(id, groups.require(id, ops), ops);
  await store(user, changes);
  return changes;
}

async function store({ session, people, chats }: User, changes: KeyChanges): Promise<void> {
  const { person } = session.store.tables;
  const claims = changes.claimed.flatMap(old => {
    const succession = changes.successionOf(old);
    return succession ? { old, ...succession } : [];
  });
  const isKnown = (one: Address | undefined): boolean => one !== undefined && person.at(one).peek() !== undefined;
  // Each round goes one step further along the keys of a person.
  for (let left = claims, near; (near = left.filter(({ old, next }) => isKnown(old) || isKnown(next))).length > 0;) {
    const named = near.flatMap(({ old, next, confirmedBy }) => [old, next ?? old, confirmedBy ?? old]);
    for (const address of new Set(named)) if (!isKnown(address)) await people.change(address, old => old);
    session.background(people.askAll(named));
    const done = new Set(near);
    left = left.filter(claim => !done.has(claim));
  }
  const edits = new Map<Address, Edit<'person'>>();
  const blocked = new Set<Address>();
  for (const address of person.ids.peek()) {
    const known = person.at(address).peek()!;
    const out = changes.isOut(address) || (known.out && !changes.isMember(address)) || undefined;
    const succession = changes.successionOf(address);
    if (out === known.out && JSON.stringify(succession) === JSON.stringify(known.succession)) continue;
    edits.set(address, (old): Person => ({ ...old!, out, succession }));
    if (known.blocked && succession?.next !== known.succession?.next) blocked.add(address);
  }
  // A new key is no way around a block. The loop also visits what it adds.
  for (const address of blocked) {
    const { next } = changes.nextOf(address);
    if (!next || next === session.self) continue;
    blocked.add(next);
    await people.change(next, old => ({ ...old, blocked: true }));
    await chats.hideMessagesOf(next);
  }
  if (edits.size > 0) await person.changeAll(edits);
}

/** The cursor before an address, in a list that is ordered by address. */
export const addressBefore = (address: Address): Address =>
  `0x${(BigInt(address) - 1n).toString(16).padStart(40, '0')}`;

/** The successors that a key has named, by the node's word. */
export async function namedBy({ session }: User, old: Address): Promise<Address[]> {
  const { ops } = await session.api.get<{ ops: WireOp[] }>(`/network/successors?limit=1&after=${addressBefore(old)}`);
  return ops.filter(({ author }) => author === old).flatMap(op => successorIn(op) ?? []);
}
