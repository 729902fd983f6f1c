/** Summarizes a lost account for the admin who replaces it, and reverts a thief's ops. */
import type { Address, Time } from '../../../model';
import type { LostAccount, UndoPreview } from '../../../succession';
import { required, tolerate } from '../../base/errors';
import { membersOf } from '../../protocol/group';
import type { KeyChanges } from '../../protocol/rules/key-changes';
import type { Groups } from '../../sync/groups';
import { sendAndStoreOps } from '../../sync/op-sender';
import type { People } from '../../sync/people';
import type { Roster } from '../../sync/roster';
import { Directory, type DirectoryParts } from '../network/directory';
import { planUndo } from '../undo';

/** The maximum number of people whose names are verified. */
const MAX_NAMES = 256;

export interface LostAccountParts extends DirectoryParts {
  readonly roster: Roster;
  readonly people: People;
  readonly groups: Groups;
}

export async function describeLost(parts: LostAccountParts, key: Address): Promise<Omit<LostAccount, 'hasLiveLink'>> {
  const changes = await parts.roster.verify();
  const earlier = new Set<Address>();
  for (let old = changes.predecessorOf(key); old && !earlier.has(old); old = changes.predecessorOf(old))
    earlier.add(old);
  const keys = [key, ...changes.followersOf(key)];
  const others = keys.flatMap(one => changes.invitedBy(one)).filter(one => !keys.includes(one));
  const { log } = (await parts.session.store.tables.group.read(required(parts.roster.id, 'roster'))) ?? {};
  const admitted = new Map(log?.access.map(({ user, received }) => [user, received]));
  const invitees = (await Directory.of(parts).removable(others))
    .map(({ address, since_ts }) => ({ address, since: admitted.get(address) ?? since_ts }))
    .sort((a, b) => b.since - a.since);
  const named = [...earlier, ...keys, ...invitees.map(({ address }) => address)];
  await parts.people.askAll(named.slice(0, MAX_NAMES)).catch(tolerate(parts.session.env));
  const person = (address: Address) => parts.people.at(address).peek();
  return {
    earlier: [...earlier].map(old => ({ person: person(old), until: changes.successionOf(old)?.time ?? 0 })),
    wasAdmin: keys.some(one => changes.wasAdmin(one)),
    returnsAsAdmin: changes.endedAsAdmin(key),
    followers: keys.filter(one => one !== key && changes.isMember(one)).map(person),
    invitees: invitees.map(({ address, since }) => ({ person: person(address), since })),
  };
}

const formerAdminKeys = (changes: KeyChanges, key: Address, self: Address): Address[] =>
  [key, ...changes.followersOf(key, self)].filter(one => changes.wasAdmin(one));

/** Describes what `undoLost` would change. */
export async function previewUndoLost(parts: LostAccountParts, key: Address, since: Time): Promise<UndoPreview> {
  const { session, groups, people } = parts;
  const changes = await parts.roster.verify();
  const id = parts.roster.id ?? '';
  const roster = await groups.fetchOps(id);
  const state = groups.require(roster.ops);
  const admins = formerAdminKeys(changes, key, session.self);
  const results = admins.flatMap(admin => {
    const plan = planUndo(roster, state, session.self, admin, since, session.env.now());
    return plan ? membersOf(plan.after) : [];
  });
  const before = membersOf(state);
  const back = new Set(results.flatMap(after => [...after.keys()].filter(one => !before.has(one))));
  const gone = [...before.keys()].filter(one => results.some(after => !after.has(one)));
  await people.askAll([...back, ...gone].slice(0, MAX_NAMES)).catch(tolerate(session.env));
  const others = (keys: readonly Address[]) =>
    keys.filter(one => !admins.includes(one)).map(one => people.at(one).peek());
  return { back: others([...back]), gone: others(gone) };
}

/** Invalidates the ops that a key and its successors have signed as network admins. They must be removed already. */
export async function undoLost(parts: LostAccountParts, key: Address, since: Time): Promise<void> {
  const { session, groups } = parts;
  const { id } = required(parts.network.roster, 'roster');
  const changes = await parts.roster.verify();
  for (const admin of formerAdminKeys(changes, key, session.self)) {
    const roster = await groups.fetchOps(id);
    const plan = planUndo(roster, groups.require(roster.ops), session.self, admin, since, session.env.now());
    if (plan) await sendAndStoreOps(session, id, [plan.removal], plan.seen, { undo: true });
  }
}
