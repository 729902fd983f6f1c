/**
 * The lock-out after a lost device: the old key hands its groups over to a new key, and retires itself. The new key then
 * joins by an admin's link, which an admin's old key makes itself. The plan is stored first and each step is idempotent,
 * so the work resumes after the tab was closed.
 */
import { type Address, type ChatId, Refusal } from '../../../model';
import { hex, unhex } from '../../base/bytes';
import { type Environment, sleep, within } from '../../base/environment';
import { reportIfUnexpected, required, tolerate } from '../../base/errors';
import { lastLeave, roleOf } from '../../protocol/group';
import { compareHlc } from '../../protocol/records';
import { resolved } from '../../protocol/rules/resolve';
import { keySigner } from '../../protocol/signing';
import { isHash } from '../../protocol/wire';
import type { LockOutPlan } from '../../store/documents';
import { GroupWriter } from '../../sync/group-writer';
import type { Groups } from '../../sync/groups';
import type { History } from '../../sync/history';
import { isComplete } from '../../sync/history-state';
import type { NetworkState } from '../../sync/network';
import { ApiError, hasCode } from '../../sync/node/api';
import { conversationPages } from '../../sync/node/conversations';
import { isTemporary } from '../../sync/node/problems';
import { storedOps } from '../../sync/op-sender';
import type { Roster } from '../../sync/roster';
import type { Session } from '../../sync/session';
import { newEntropy, signingKey } from '../keys/words';
import { explained } from '../network/invitations';
import { sendLeave } from '../network/leave';
import { consentOf } from '../network/offer';
import { useNewKey } from './carry-over';
import { HANDOVER_MS } from './groups';
import { addNextInRank, replaceOwnKey } from './own-successor';

export { useNewKey };

/** The timeout for fetching dialogs. It is short, since the thief keeps access meanwhile. */
const FETCH_MS = 10_000;
/** The deadline for all groups together. A thief can create any number of them, and can make their ops fail. */
export const GROUPS_MS = 30_000;
const RETRY_MS = 1_000;
const MAX_PAGES = 100;
const ATTEMPTS = 4;

const isRefused = (e: unknown): boolean => hasCode(e, 'not_invited');

const planOf = async (session: Session) => (await session.store.db.get('account', 'me'))?.value.lockOut;

/** Stores the new key, unless an earlier attempt has: some groups may know that one already. */
async function plan(session: Session, progress: Pick<LockOutPlan, 'byLink' | 'isLocked'>): Promise<LockOutPlan> {
  const account = await session.store.tables.account.change('me', old => {
    if (old?.address !== session.self) return old;
    return {
      ...old,
      lockOut: { entropy: hex(newEntropy(session.env.random)), groups: {}, ...old.lockOut, ...progress },
    };
  });
  if (!account?.lockOut) throw new Refusal({ code: 'refused', detail: 'the account has changed' });
  return account.lockOut;
}

/** Discards the new key of an unfinished join, unless a group has made it an admin. */
async function discardUnusedKey({ store }: Session): Promise<void> {
  const isUnused = (plan?: LockOutPlan) =>
    plan?.byLink && !plan.isLocked && !Object.values(plan.groups).includes('admin');
  await store.tables.account.change('me', old => (old && isUnused(old.lockOut) ? { ...old, lockOut: undefined } : old));
}

export interface LockOutParts {
  readonly session: Session;
  readonly network: NetworkState;
  readonly groups: Groups;
  readonly roster: Roster;
  readonly history: History;
}

export function lockOut(parts: LockOutParts): Promise<void> {
  return explained(parts.session.env, async () => {
    const known = await planOf(parts.session);
    if (!known || (known.byLink && !known.isLocked)) {
      await requireAllowed(parts);
      // An admin may have removed the key that an unfinished return has left in the roster.
      await discardUnusedKey(parts.session);
      await plan(parts.session, { byLink: false });
    }
    await resume(parts);
  });
}

/** Fails before any change if the node would reject the last step of the lock-out. */
async function requireAllowed({ session: { api }, network }: LockOutParts): Promise<void> {
  await network.update();
  if (!network.roster) throw new Refusal({ code: 'refused', detail: 'the node is not private' });
  await api.ownSigningTime();
}

const running = new WeakMap<Session, Promise<void>>();

/** Resumes a stored lock-out plan. */
export function resume(parts: LockOutParts): Promise<void> {
  if (!running.has(parts.session))
    running.set(
      parts.session,
      executePlan(parts).finally(() => running.delete(parts.session)),
    );
  return required(running.get(parts.session), 'lock-out');
}

function executePlan(parts: LockOutParts): Promise<void> {
  const { store, api, self, env } = parts.session;
  return store.tabs.exclusively('lock-out', async () => {
    const stored = await planOf(parts.session);
    if (!stored || (stored.byLink && !stored.isLocked) || store.tables.account.at('me').peek()?.address !== self)
      return;
    const key = await signingKey(unhex(stored.entropy));
    const next = keySigner(key);
    try {
      await within(env, FETCH_MS, fetchDialogs(parts));
      await within(env, GROUPS_MS, handOverAll(parts, next.address));
      await withRetries(env, () => leaveRoster(parts, key));
    } catch (e) {
      // The leave may have been committed although its response was lost.
      if (!((isRefused(e) || hasCode(e, 'not_member')) && (await isRetired(parts.session)))) throw e;
    }
    const isAdmitted = await withRetries(env, () => api.signedBy(next).get('/network')).then(
      () => true,
      e => (isRefused(e) ? false : Promise.reject(e)),
    );
    if (isAdmitted) return useNewKey(store, stored);
    await plan(parts.session, { byLink: true, isLocked: true });
    await parts.roster.applyStoredOps();
  });
}

/** Asks the node whether the old key is retired. A removed key can no longer retire itself, and needs a link too. */
async function isRetired(session: Session): Promise<boolean> {
  const reason = await withRetries(session.env, () => session.api.get('/network')).then(
    () => undefined,
    e => (hasCode(e, 'not_invited') ? e.members['reason'] : Promise.reject(e)),
  );
  if (reason === 'removed') await plan(session, { byLink: true });
  return reason === 'replaced';
}

/** Retries `work`, since a burst of requests can hit the node's rate limit. */
async function withRetries(env: Environment, work: () => Promise<unknown>): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return void (await work());
    } catch (e) {
      if (!(e instanceof ApiError && isTemporary(e)) || attempt === ATTEMPTS) throw e;
      await sleep(env, e.retryAfterMs);
    }
  }
}

/**
 * Downloads the dialogs, newest pages first, while the old key still works. Nodes serve a dialog only to its two keys.
 */
async function fetchDialogs({ session, history }: LockOutParts): Promise<void> {
  const { chat, outgoing } = session.store.tables;
  const until = session.env.now() + FETCH_MS;
  // A text without a response may have arrived, and the new key must not repeat it.
  for (const { chat: id, attempts } of outgoing.peekAll())
    if (attempts && chat.at(id).peek()?.peer) await history.resync(id).catch(tolerate(session.env));
  const isIncomplete = (id: ChatId): boolean => !isComplete(session, chat.peekRequired(id));
  let left = chat
    .peekAll()
    .filter(({ peer, last }) => peer && last)
    .sort((a, b) => b.time - a.time)
    .map(({ id }) => id);
  while ((left = left.filter(isIncomplete)).length > 0) {
    for (const id of left) {
      if (session.env.now() > until) return;
      await history.fetchEarlier(id).catch(e => {
        reportIfUnexpected(session.env, e);
        left = left.filter(one => one !== id);
      });
    }
  }
}

/** The groups and channels that the node lists, also those that this device has not heard of yet. */
async function groupsOf(session: Session): Promise<ChatId[]> {
  const ids: ChatId[] = [];
  let pages = 0;
  for await (const { conversations } of conversationPages(session.api)) {
    ids.push(...conversations.filter(one => one.kind !== 'dm' && isHash(one.chat_id)).map(one => one.chat_id));
    if (++pages === MAX_PAGES) break;
  }
  return ids;
}

/** Hands over all groups, starting with those that the user has administered longest, which may have no other admin. */
async function handOverAll(parts: LockOutParts, next: Address): Promise<void> {
  const { chat } = parts.session.store.tables;
  const led = chat
    .peekAll()
    .filter(({ role }) => role === 'admin')
    .sort((a, b) => compareHlc(a.joined ?? '0', b.joined ?? '0'));
  const { env } = parts.session;
  const until = env.monotonic() + GROUPS_MS;
  const listed = await groupsOf(parts.session).catch(tolerate(env, []));
  const queue = [...new Set([...led.map(({ id }) => id), ...[...listed].reverse()])].map(id => ({ id, due: 0 }));
  // A failed group is retried after all others. If it is left behind, its admins can still add the new key.
  for (const { id, due } of queue) {
    if (due > env.monotonic()) await sleep(env, due - env.monotonic());
    if (env.monotonic() >= until) return;
    await handOver(parts, id, next).catch(e => {
      if (e instanceof DOMException || isRefused(e)) throw e;
      reportIfUnexpected(env, e);
      const retry = env.monotonic() + (e instanceof ApiError ? e.retryAfterMs : RETRY_MS);
      if (isTemporary(e) && retry < until) queue.push({ id, due: retry });
    });
  }
}

async function handOver({ session, groups }: LockOutParts, id: ChatId, next: Address): Promise<void> {
  const writer = new GroupWriter(session, groups);
  const state = groups.require((await groups.refresh(id)).ops);
  // A listed group's node removes the old key. A leave would keep the new key from rejoining.
  if (state.listed) return;
  const isAdmin = state.admins.includes(session.self);
  if (isAdmin && roleOf(state, next) !== 'admin')
    await addNextInRank(session, { id, kind: state.create.kind }, state, next);
  await note(session, { [id]: isAdmin ? 'admin' : 'waiting' });
  await writer.leave(id);
}

async function note({ store }: Session, groups: LockOutPlan['groups']): Promise<void> {
  await store.tables.account.change('me', old =>
    old?.lockOut ? { ...old, lockOut: { ...old.lockOut, groups: { ...old.lockOut.groups, ...groups } } } : old,
  );
}

async function leaveRoster({ session, network, roster }: LockOutParts, key: Uint8Array): Promise<void> {
  const { id, role } = await network.refresh();
  const next = keySigner(key);
  if (role === 'admin') {
    await roster.refresh();
    await replaceOwnKey(session, id, key).catch(e => {
      // A thief who obstructs the replacement must not keep the old key alive by that.
      if (!(e instanceof ApiError) || isTemporary(e)) throw e;
    });
  }
  const consent = await consentOf(next, id, session.self);
  const terms = { successor: unhex(next.address), consent };
  await sendLeave(session, { id, role }, terms).catch(async e => {
    if (role !== 'admin' || !hasCode(e, 'stale_prev')) throw e;
    // A thief signs ops faster than the leave can reference them. It then keeps only the joins that it names.
    await roster.refresh();
    const parents = (await storedOps(session, id))
      .filter(({ target }) => target === next.address)
      .map(({ op_id }) => op_id);
    await sendLeave(session, { id, role }, terms, { undo: true, parents });
  });
}

/** Replaces the stored new key, which an admin has removed after an unfinished join. Its roles in groups are lost. */
export async function renewPlannedKey({ store, env }: Session): Promise<void> {
  await store.tables.account.change('me', old => {
    if (!old?.lockOut) return old;
    const groups = Object.fromEntries(Object.keys(old.lockOut.groups).map(id => [id, 'waiting' as const]));
    return { ...old, lockOut: { ...old.lockOut, entropy: hex(newEntropy(env.random)), groups } };
  });
}

/**
 * Stores the plan for an admin's replacement link: the new key, and the groups that a thief has left in the user's
 * name.
 */
export async function planByLink(session: Session): Promise<LockOutPlan> {
  const stored = await plan(session, { byLink: true });
  const { chat, group } = session.store.tables;
  const left: Record<ChatId, 'waiting'> = {};
  for (const id of chat.ids.peek().filter(id => !chat.peekRequired(id).peer && !chat.peekRequired(id).listed)) {
    const ops = (await group.read(id))?.ops ?? [];
    const state = resolved(ops);
    const leave = state && lastLeave(state, ops, session.self);
    if (leave && session.env.now() - leave.ts < HANDOVER_MS && !stored.groups[id]) left[id] = 'waiting';
  }
  await note(session, left);
  return stored;
}
