/** The state of groups, computed from their signed ops. The node's member lists are not trusted. */
import { type ChatId, Refusal } from '../../model';
import { required } from '../base/errors';
import { isRecordFailure } from '../base/isolation';
import { keepValid } from '../base/pace';
import { type GroupState, MAX_HEADS, membershipsOf, type Op } from '../protocol/group';
import { isSigned } from '../protocol/rules/reupload';
import { MAX_OPS, mergeOps, resolved, withoutFlood } from '../protocol/rules/resolve';
import { checkOp, require, signedOpOf, type WireOp } from '../protocol/wire';
import type { Group } from '../store/documents';
import { readUntil, withLoggedOps } from '../store/group-log';
import { hasCode } from './node/api';
import { isRemoval } from './node/problems';
import type { Session } from './session';
import { noteUnprocessed } from './unprocessed';

interface OpsPage {
  readonly heads: readonly string[];
  readonly ops: readonly WireOp[];
  readonly cursor: string;
  readonly next: string | null;
}

const NOTHING: Group = { ops: [], cursor: '', withheld: false };
const MAX_PAGES = 50;
/** The maximum number of nodes for which an op cursor holds a position. */
const MAX_LISTING_NODES = 15;

const hasSameListing = (one: Group, other: Group): boolean =>
  (['cursor', 'isCursorOld', 'withheld', 'heads', 'hasFailedOp'] as const).every(field => one[field] === other[field]);

const hasSameOps = (ops: readonly Op[], others: readonly Op[]): boolean =>
  ops.length === others.length &&
  ops.every((op, i) => {
    const other = others[i];
    return op.op_id === other?.op_id && op.hlc === other.hlc && isSigned(op) === isSigned(other);
  });

export class Groups {
  private readonly fetching = new Map<ChatId, Promise<Group>>();

  /** @param stored is called after ops were stored, or the node has listed them */
  constructor(
    private readonly session: Session,
    private readonly stored: (chat: ChatId) => Promise<unknown> = async () => undefined,
  ) {}

  /**
   * The state computed from the ops on this device, which are fetched only if it has none. Undefined if there is no such
   * group, or it is too large.
   */
  async state(chat: ChatId): Promise<GroupState | undefined> {
    return resolved(((await this.session.store.tables.group.read(chat)) ?? (await this.fetch(chat))).ops);
  }

  /** Fetches a group's current state. Fails if the node is unreachable, or withholds ops that it references. */
  async current(chat: ChatId): Promise<GroupState> {
    const { ops, withheld } = await this.refresh(chat);
    const state = this.require(ops);
    if (withheld) throw new Refusal({ code: 'node_withholds' });
    return state;
  }

  /** Fails while this device cannot apply one of a group's ops. */
  async requireApplied(chat: ChatId): Promise<void> {
    if ((await this.session.store.tables.group.read(chat))?.hasFailedOp) await this.refresh(chat);
  }

  /** Like `resolved`, but fails with the reason if there is no state. */
  require(ops: readonly Op[]): GroupState {
    const state = resolved(ops);
    if (!state) throw new Refusal(this.isTooLarge(ops) ? { code: 'group_too_large' } : { code: 'node_withholds' });
    return state;
  }

  isTooLarge(ops: readonly Op[]): boolean {
    return !resolved(ops) && ops.some(({ op }) => op === 'create');
  }

  /** Fetches the ops that this device is missing. Concurrent calls share one request. */
  fetch(chat: ChatId): Promise<Group> {
    let under = this.fetching.get(chat);
    if (!under) {
      under = this.fetchNew(chat).finally(() => this.fetching.delete(chat));
      this.fetching.set(chat, under);
    }
    return under;
  }

  /** Like `fetch`, but waits for a running request and starts a new one: the running one may miss the latest op. */
  async refresh(chat: ChatId): Promise<Group> {
    await this.fetching.get(chat)?.catch(() => undefined);
    return this.fetch(chat);
  }

  /**
   * Checks a node's claim that the user was removed. A restored node may have an earlier removal but not the later add.
   * For a purged group it has no ops at all.
   */
  async confirmRemoval(chat: ChatId): Promise<boolean> {
    const { api, self, store } = this.session;
    const state = resolved((await store.tables.group.read(chat))?.ops ?? []);
    const adds = state ? membershipsOf(state, self).flatMap(({ add, until }) => (until === undefined ? add : [])) : [];
    if (!state || adds.length === 0) return true;
    const asked = [state.create.op_id, ...adds.slice(-MAX_HEADS)];
    const { ops: missing } = await api.post<{ ops: string[] }>('/records/missing', { ops: asked });
    require(Array.isArray(missing), 'a list of ids');
    if (missing.length > 0) return missing.includes(state.create.op_id);
    // The add may have been re-uploaded since the rejection.
    return api.get(`/groups/${chat}/ops?limit=1`).then(
      () => false,
      e => (hasCode(e, 'not_member') ? isRemoval(e) : Promise.reject(e)),
    );
  }

  private async fetchNew(chat: ChatId): Promise<Group> {
    // Skip the roster, which is not a chat and may have far too many ops.
    const { roster } = this.session.store.tables.network.at('current').peek() ?? {};
    return chat === roster?.id ? NOTHING : this.fetchOps(chat);
  }

  /** Fetches the new ops of a group or of the roster, without treating it as a chat. */
  async fetchOps(chat: ChatId): Promise<Group> {
    const { group } = this.session.store.tables;
    const known = (await group.read(chat)) ?? NOTHING;
    const fetched = await this.fetchAfter(chat, known);
    const { heads = fetched.heads } = known;
    if (heads === fetched.heads || !this.isTooLarge(known.ops)) return fetched;
    // An admin's new op may have invalidated a flood of joins, which the node then no longer lists.
    const rest = await group.change(chat, old => old && { ...old, ops: withoutFlood(old.ops), cursor: '' });
    return this.fetchAfter(chat, required(rest, 'group'));
  }

  private async fetchAfter(chat: ChatId, known: Group): Promise<Group> {
    let { cursor } = known;
    let heads: readonly string[] = [];
    // Behind a load balancer, each node lists all ops once.
    const ops = new Map<string, WireOp>();
    const maxPages = () => MAX_PAGES * (this.session.api.siblings.exist ? MAX_LISTING_NODES : 1);
    for (let pages = 0; pages < maxPages() && ops.size < MAX_PAGES * 500; pages++) {
      const page = await this.session.api.get<OpsPage>(
        `/groups/${chat}/ops?limit=500${cursor ? `&after=${cursor}` : ''}`,
      );
      for (const op of page.ops) ops.set(op.op_id, op);
      heads = page.heads;
      cursor = page.cursor;
      if (!page.next) break;
    }
    return this.add(chat, [...ops.values()], old => {
      const state = resolved(old.ops);
      const withheld = state !== undefined && !heads.every(head => state.complete.has(head));
      // Reset the cursor if ops were withheld, or it would skip them forever.
      const listing = { cursor: withheld ? '' : cursor, withheld, heads: heads.slice(0, MAX_HEADS).join() };
      return { ...old, ...listing, isCursorOld: undefined, hasFailedOp: undefined };
    });
  }

  /** Stores ops from events, and the user's own, without advancing the cursor. */
  async arrived(chat: ChatId, ops: readonly WireOp[]): Promise<Group> {
    const before = (await this.session.store.tables.group.read(chat)) ?? NOTHING;
    return this.add(chat, ops, group =>
      group.ops.length > before.ops.length ? { ...group, isCursorOld: true } : group,
    );
  }

  /** Stores the ops with valid signatures, and drops the others. A known op adopts the node's HLC timestamp. */
  async add(chat: ChatId, ops: readonly WireOp[], edit: (group: Group) => Group = group => group): Promise<Group> {
    const group = await this.session.store.tables.group.read(chat);
    const known = new Map(group?.ops.map(op => [op.op_id, op]));
    const isNew = ({ op_id: id, hlc }: WireOp): boolean => {
      const old = known.get(id);
      // Ignore new ops beyond `MAX_OPS`, which could not be resolved anyway.
      return old ? !isSigned(old) || old.hlc !== hlc : known.size <= MAX_OPS;
    };
    const proven = (await keepValid(this.session.env, ops.filter(isNew), op => checkOp(op, chat))).map(signedOpOf);
    try {
      return await this.apply(chat, group, proven, edit);
    } catch (e) {
      if (!isRecordFailure(e)) throw e;
      this.session.env.report(e);
      // Skipping an op could give keys to somebody whom it removes. Without a cursor, each sender fetches all ops first.
      await this.session.store.tables.group.change(chat, old => old && { ...old, cursor: '', hasFailedOp: true });
      await noteUnprocessed(
        this.session,
        chat,
        proven.map(({ op_id }) => op_id),
      );
      throw new Refusal({ code: 'op_failed' });
    }
  }

  private async apply(
    chat: ChatId,
    group: Group | undefined,
    proven: readonly WireOp[],
    edit: (group: Group) => Group,
  ): Promise<Group> {
    const { group: table, chat: chats } = this.session.store.tables;
    if (!group || proven.length > 0 || !hasSameListing(edit(group), group))
      group = await table.change(chat, (old = NOTHING) => {
        // Reuse the list in memory if it is unchanged, since its resolved state is memoized.
        const cached = table.at(chat).peek()?.ops;
        const before = cached && hasSameOps(cached, old.ops) ? { ...old, ops: cached } : old;
        const read = readUntil(chats.at(chat).peek());
        return edit(withLoggedOps(chat, before, mergeOps(before.ops, proven), this.session.env.now(), read));
      });
    await this.stored(chat);
    return group;
  }
}
