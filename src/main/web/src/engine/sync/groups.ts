/** The state of groups, computed from their signed ops. The node's member lists are not trusted. */
import { type ChatId, Refusal } from '../../model';
import { tolerate } from '../base/errors';
import { type GroupState, MAX_HEADS, type Op } from '../protocol/group';
import { keepValid } from '../base/pace';
import { MAX_OPS, resolve, withoutFlood } from '../protocol/rules/resolve';
import type { Session } from './session';
import type { Group } from '../store/documents';
import { checkOp, opOf, type WireOp } from '../protocol/wire';

interface OpsPage {
  readonly heads: readonly string[];
  readonly ops: readonly WireOp[];
  readonly cursor: string;
  readonly next: string | null;
}

const NOTHING: Group = { ops: [], cursor: '', withheld: false };
const MAX_PAGES = 50;
/** A cursor in the ops has a position for so many nodes. */
const MAX_LISTING_NODES = 15;

export class Groups {
  private readonly resolved = new WeakMap<readonly Op[], { readonly state: GroupState | undefined }>();
  private readonly fetching = new Map<ChatId, Promise<Group>>();

  constructor(private readonly session: Session) {}

  /**
   * The state computed from the ops on this device; undefined if there are none, or the group is too large. It may be
   * outdated, so it must not decide who gets a key: use `current` for that.
   */
  async state(chat: ChatId): Promise<GroupState | undefined> {
    const known = await this.session.store.tables.group.read(chat);
    if (!known) return this.resolve((await this.fetch(chat)).ops);
    // Events may have been missed since an earlier era. Without an answer, the known ops are the best that this device
    // has.
    return this.resolve(
      (known.era === this.era ? known : await this.fetch(chat).catch(tolerate(this.session.env, known))).ops,
    );
  }

  /** Asks the node for the present state. Fails if the node does not answer, or withholds ops that it names. */
  async current(chat: ChatId): Promise<GroupState> {
    const { ops, withheld } = await this.refresh(chat);
    const state = this.require(chat, ops);
    if (withheld) throw new Refusal({ code: 'node_withholds', chat });
    return state;
  }

  /** Like `resolve`, but fails with the reason if there is no state. */
  require(chat: ChatId, ops: readonly Op[]): GroupState {
    const state = this.resolve(ops);
    if (!state)
      throw new Refusal(this.isTooLarge(ops) ? { code: 'group_too_large' } : { code: 'node_withholds', chat });
    return state;
  }

  isTooLarge(ops: readonly Op[]): boolean {
    return !this.resolve(ops) && ops.some(({ op }) => op === 'create');
  }

  private get era(): string | undefined {
    return this.session.store.tables.node.at('current').peek()?.era;
  }

  resolve(ops: readonly Op[]): GroupState | undefined {
    let known = this.resolved.get(ops);
    if (!known) {
      known = { state: resolve(ops) };
      this.resolved.set(ops, known);
    }
    return known.state;
  }

  /** Asks the node for ops that this device lacks. */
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

  private async fetchNew(chat: ChatId): Promise<Group> {
    const { group, network } = this.session.store.tables;
    // The roster is no conversation, and may have far too many ops.
    if (chat === network.at('current').peek()?.roster?.id) return NOTHING;
    const known = (await group.read(chat)) ?? NOTHING;
    const fetched = await this.fetchAfter(chat, known);
    const { heads = fetched.heads } = known;
    if (heads === fetched.heads || !this.isTooLarge(known.ops)) return fetched;
    // An admin has acted, and may have made a flood of joins void. Then the node no longer lists them.
    const rest = await group.change(chat, old => old && { ...old, ops: withoutFlood(old.ops), cursor: '' });
    return this.fetchAfter(chat, rest!);
  }

  /** The roster's ops, which only say who has a new key and who is out. */
  async fetchRoster(id: ChatId): Promise<Group> {
    return this.fetchAfter(id, (await this.session.store.tables.group.read(id)) ?? NOTHING);
  }

  private async fetchAfter(chat: ChatId, known: Group): Promise<Group> {
    const { era } = this;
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
      const state = this.resolve(old.ops);
      const withheld = state !== undefined && !heads.every(head => state.complete.has(head));
      // If ops were withheld, the cursor would skip them for ever.
      return { ...old, cursor: withheld ? '' : cursor, era, withheld, heads: heads.slice(0, MAX_HEADS).join() };
    });
  }

  /** Stores the ops with valid signatures, and drops the others. */
  async add(chat: ChatId, ops: readonly WireOp[], edit: (group: Group) => Group = group => group): Promise<Group> {
    const known = new Set((await this.session.store.tables.group.read(chat))?.ops.map(op => op.op_id));
    // More ops cannot be resolved anyway.
    const news = known.size > MAX_OPS ? [] : ops.filter(op => !known.has(op.op_id));
    const proven = (await keepValid(this.session.env, news, op => checkOp(op, chat))).map(opOf);
    const changed = await this.session.store.tables.group.change(chat, old => {
      const group = old ?? NOTHING;
      const ids = new Set(group.ops.map(op => op.op_id));
      // A node may list an op twice.
      const added = proven.filter(op => !ids.has(op.op_id) && ids.add(op.op_id));
      return edit(added.length > 0 ? { ...group, ops: [...group.ops, ...added] } : group);
    });
    return changed!;
  }
}
