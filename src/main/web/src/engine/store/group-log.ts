/**
 * A local log of when this device learned of each change of a group or the roster. An op's author can choose its
 * timestamp, so timeline notices and undo rely on this log instead. Ops of the initial download have no entries.
 */
import type { Address, ChatId, Time } from '../../model';
import { required } from '../base/errors';
import { append } from '../base/lists';
import { MINUTE } from '../base/time';
import { type GroupState, hasEffect, isByNode, membershipsOf, membersOf, type Op, roleOf } from '../protocol/group';
import { compareHlc, isLimited, timeOf } from '../protocol/records';
import { removesAnother } from '../protocol/rules/bans';
import { Graph } from '../protocol/rules/graph';
import { keyChangesOf } from '../protocol/rules/key-changes';
import { resolved } from '../protocol/rules/resolve';
import type { AccessChange, Chat, Group, GroupLog, OpReceipt } from './documents';

/** Times closer than this are treated as simultaneous, since clocks differ and related ops arrive in any order. */
const TOLERANCE_MS = MINUTE;

/** When an op first took effect on this device. For an op of the first download, only its timestamp is known. */
export const receivedAt = ({ log }: Group, id: string, hlc: string | bigint): Time =>
  log?.receipts[id]?.received ?? timeOf(String(hlc));

/** The time up to which the user has read, written or deleted a chat. */
export const readUntil = (chat: Chat | undefined): Time =>
  Math.max(
    timeOf(chat?.position ?? '0'),
    timeOf(chat?.shown?.upTo ?? '0'),
    chat?.lastText?.ts ?? 0,
    chat?.deleted?.time ?? 0,
  );

export const isAboutMember = ({ op, role }: Op): boolean => (op === 'add' || op === 'remove') && !isLimited(role);

/** The ids of the joins that never made a member, because a removal that had not seen them revokes them. */
export function bannedJoins(state: GroupState, ops: readonly Op[]): Set<string> {
  const joins = new Set(
    state.memberships.flatMap(({ add, byLink, from, until }) => (byLink && from === until ? add : [])),
  );
  if (joins.size > 0) for (const { prev } of ops) prev?.forEach(id => joins.delete(id));
  return joins;
}

/**
 * Replaces the ops of a group, and logs what that changes.
 * @param read see {@link readUntil}
 */
export function withLoggedOps(id: ChatId, old: Group, ops: readonly Op[], now: Time, read: Time): Group {
  // Dropping a flood of ops bypasses the log, and resets the cursor.
  if (ops === old.ops && old.log && old.cursor) return old;
  const [before, after] = [resolved(old.ops), resolved(ops)];
  const log = old.log ?? (before && emptyLog(id, old.ops, 0));
  if (!log || !after) return { ...old, ops, log: log ?? (after && emptyLog(id, ops, now)) };

  const known = new Set(old.ops.map(({ op_id }) => op_id));
  const hadEffect = (op: Op): boolean => (before ? hasEffect(before, op) : known.has(op.op_id));
  const banned = bannedJoins(after, ops);
  const incoming = ops.filter(
    op => hasEffect(after, op) && !hadEffect(op) && !log.receipts[op.op_id] && !banned.has(op.op_id),
  );

  // A notice is shown at its op's timestamp only if that is after everything that the user may have seen.
  const latest = now + TOLERANCE_MS;
  const earliest = [
    ...old.ops.filter(hadEffect).map(op => log.receipts[op.op_id]?.shown ?? timeOf(op.hlc)),
    ...log.access.map(({ shown }) => shown),
  ].reduce((max, time) => (time <= latest ? Math.max(max, time) : max), Math.max(read + 1, log.since - TOLERANCE_MS));
  const end = Math.max(now, Math.min(earliest, latest));
  const lines = incoming
    .map(op => ({ op, shown: earliest <= timeOf(op.hlc) && timeOf(op.hlc) <= latest ? timeOf(op.hlc) : end }))
    .sort((a, b) => a.shown - b.shown || compareHlc(a.op.hlc, b.op.hlc));

  const receipts: Record<string, OpReceipt> = { ...log.receipts };
  const byLines = new Set(log.members);
  for (const { op, shown } of lines) {
    receipts[op.op_id] = { received: now, shown, wasMember: byLines.has(op.target) };
    if (isAboutMember(op)) byLines[op.op === 'add' ? 'add' : 'delete'](op.target);
  }

  const next = { ...log, ...snapshotOf(id, ops), receipts };
  const isRoster = after.create.kind === 'network';
  // Log the access changes that no op's notice explains. Roster ops have no notices.
  const gained = isRoster
    ? [...new Set([...without(next.members, log.members), ...without(log.out, next.out)])]
    : without(next.members, byLines);
  const lost = isRoster
    ? []
    : without(byLines, next.members).filter(user => !after.listed || user !== after.create.author);
  const times = { received: now, shown: Math.max(end, lines.at(-1)?.shown ?? 0) };
  const access = latestOfEach([
    ...log.access,
    ...gained.map(user => ({ user, hasAccess: true, ...times })),
    ...lost.map(user => ({ user, hasAccess: false, ...times })),
  ]);
  const removals = ops.filter(op => isBan(op, after) && (hadEffect(op) || op.op_id in receipts));
  const returned = isRoster ? [] : returnedMembers(log, after, ops, incoming, removals);
  return { ...old, ops, log: { ...next, access, returned } };
}

function without(all: Iterable<Address>, others: Iterable<Address>): Address[] {
  const excluded = new Set(others);
  return [...all].filter(user => !excluded.has(user));
}

/** Keeps only each user's latest gain and loss of access, since one op can change the access of all members. */
const latestOfEach = (changes: readonly AccessChange[]): AccessChange[] => [
  ...new Map(changes.map(change => [`${change.user} ${change.hasAccess}`, change])).values(),
];

function emptyLog(id: ChatId, ops: readonly Op[], since: Time): GroupLog {
  return { since, ...snapshotOf(id, ops), receipts: {}, access: [], returned: [] };
}

function snapshotOf(id: ChatId, ops: readonly Op[]): Pick<GroupLog, 'members' | 'out'> {
  const state = required(resolved(ops), 'state');
  if (state.create.kind !== 'network') return { members: [...membersOf(state).keys()], out: [] };
  const [roster, users] = [required(keyChangesOf(id, ops), 'roster'), [...state.byUser.keys()]];
  const out = new Set([...users.filter(user => roster.isOut(user)), ...roster.removed]);
  return { members: users.filter(user => roster.isMember(user)), out: [...out] };
}

const isBan = (op: Op, state: GroupState): boolean => removesAnother(op) && !isByNode(op, state);

/** The members with a removal from which none of their adds descends. A join descends from the add of its link. */
function returnedMembers(
  log: GroupLog,
  state: GroupState,
  ops: readonly Op[],
  incoming: readonly Op[],
  removals: readonly Op[],
): Address[] {
  const [members, former, isNew] = [membersOf(state), new Set(log.members), new Set(incoming)];
  const confirmed = incoming.flatMap(({ op, author, target }) =>
    op === 'add' && author !== target && state.admins.includes(author) ? target : [],
  );
  const returned = new Set(without(log.returned, confirmed).filter(user => members.has(user)));
  const overridden = removals.filter(op => members.has(op.target) && (isNew.has(op) || !former.has(op.target)));
  if (overridden.length === 0) return [...returned];
  const graph = new Graph(ops);
  const ancestors = new Map(
    [...new Set(overridden.map(({ target }) => target))].map(user => [
      user,
      graph.ancestorsOf(membershipsOf(state, user).map(({ add }) => required(graph.indexOf.get(add), 'op'))),
    ]),
  );
  for (const { op_id, target } of overridden)
    if (!required(ancestors.get(target), 'user').has(graph.indexOf.get(op_id) ?? ops.length)) returned.add(target);
  return [...returned];
}

/** The admissions to the network that made a reader of somebody who had been a member of a group for a while. */
export function admissionsOf(group: Group, state: GroupState, roster: readonly AccessChange[]): AccessChange[] {
  const { since = 0, receipts = {}, access = [] } = group.log ?? {};
  const changes = new Map<Address, { received: Time; shown: Time; wasMember: boolean; isMember: boolean }[]>();
  for (const op of group.ops) {
    const receipt = receipts[op.op_id];
    if (receipt && isAboutMember(op)) append(changes, op.target, { ...receipt, isMember: op.op === 'add' });
  }
  for (const one of access) append(changes, one.user, { ...one, wasMember: !one.hasAccess, isMember: one.hasAccess });
  return roster.filter(({ user, received }) => {
    const own = changes.get(user)?.sort((a, b) => a.received - b.received || a.shown - b.shown) ?? [];
    const past = own.filter(one => one.received <= received);
    const wasMember = past.at(-1)?.isMember ?? own[0]?.wasMember ?? roleOf(state, user) !== undefined;
    const entered = past.findLast(one => !one.wasMember)?.received ?? since;
    return wasMember && received - entered > TOLERANCE_MS;
  });
}
