/** Signs and sends the user's ops, for groups whose ops this device has. */
import { type Address, type ChatId, Refusal } from '../../model';
import { sleep } from '../base/environment';
import { required, tolerate } from '../base/errors';
import { orderAfter } from '../protocol/cursors';
import { type GroupState, MAX_HEADS, membershipsOf, type Op, roleOf } from '../protocol/group';
import { hlcAt, timeOf } from '../protocol/records';
import { type TermValues, writeTerms } from '../protocol/terms';
import { IN_TRANSIT_MS } from '../store/chat-state';
import type { Message } from '../store/documents';
import { signedSince } from '../store/signed';
import type { Groups } from './groups';
import { hasCode } from './node/api';
import { type Change, type SendOptions, sendOps, storedOps } from './op-sender';
import type { Session } from './session';

/** Nodes tolerate this much clock skew. */
const MAX_WAIT_MS = 30_000;
/** How many of a group's messages from the future are searched. */
const MAX_SEARCHED = 1_000;

const endsRole = (state: GroupState, { op, role, target }: Change): boolean =>
  op === 'remove' || (op === 'add' && role === 'member' && roleOf(state, target) === 'admin');

export class GroupWriter {
  constructor(
    private readonly session: Session,
    private readonly groups: Groups,
  ) {}

  /** Creates a group; the first of the `changes` is the create op. */
  create(chat: ChatId, changes: readonly Change[]): Promise<void> {
    return this.send(chat, changes, []);
  }

  /** Fetches the current state of a group, and applies changes to it. */
  async change(
    chat: ChatId,
    changesOf: (state: GroupState) => readonly Change[],
    namesOf = (state: GroupState, ops: readonly Op[]) => this.seen(state, ops),
  ): Promise<void> {
    for (let attempt = 0; ; attempt++) {
      const { ops } = await this.groups.refresh(chat);
      const state = this.groups.require(ops);
      try {
        const changes = changesOf(state);
        const removed = new Set(changes.filter(change => endsRole(state, change)).map(({ target }) => target));
        await this.awaitRecordsOf(removed, chat);
        return await this.send(chat, changes, namesOf(state, ops), { endsRole: removed.size > 0 });
      } catch (e) {
        // Retries once if somebody else changed the group in the meantime.
        if (!hasCode(e, 'stale_prev') || attempt > 0) throw e;
      }
    }
  }

  /**
   * Waits until the node's clock has passed the newest text or delete of those who are removed or demoted. The node
   * dates the op, and readers ignore what follows it without the role.
   */
  private async awaitRecordsOf(removed: ReadonlySet<Address>, chat: ChatId): Promise<void> {
    const { api, env, store } = this.session;
    const number = store.tables.chat.numberOf(chat);
    if (removed.size === 0 || number === undefined) return;
    await api.ownSigningTime();
    const now = env.now();
    const records: Pick<Message, 'author' | 'hlc'>[] = await store.db.messagesAfter(
      number,
      orderAfter(hlcAt(now)),
      MAX_SEARCHED,
    );
    // Deletes are stored with their targets, which can be old. Their signed copies are sorted by time.
    for await (const page of signedSince(store.db, now - IN_TRANSIT_MS))
      records.push(...page.map(({ wire }) => wire).filter(({ chat_id, erases }) => chat_id === chat && erases));
    const waitMs = records
      .filter(({ author }) => removed.has(author))
      .reduce((longest, { hlc }) => Math.max(longest, timeOf(hlc) - now), 0);
    if (waitMs > MAX_WAIT_MS) throw new Refusal({ code: 'texts_ahead', ms: waitMs });
    if (waitMs > 0) await sleep(env, waitMs);
  }

  /** Sets terms of a group, such as its description or its pins. */
  configure(chat: ChatId, valuesOf: (state: GroupState) => TermValues): Promise<void> {
    const target = this.session.self;
    return this.change(chat, state => [
      { op: 'configure', target, role: 'member', kind: state.create.kind, terms: writeTerms(valuesOf(state)) },
    ]);
  }

  /**
   * Changes the title or some of its terms, and keeps the rest. The timer and the history are not repeated. They stay in
   * effect anyway, and repeating them could undo the change that another admin makes at the same time.
   */
  retitle(chat: ChatId, { title, ...values }: { readonly title?: string } & TermValues): Promise<void> {
    return this.change(chat, ({ create: { kind }, titled, title: same }) => {
      const ofCreate = { responses: undefined, listed: undefined, inviter: undefined };
      const terms = writeTerms({ ...ofCreate, timer: undefined, history: undefined, ...values }, titled.terms);
      const target = this.session.self;
      return [{ op: 'set_title', target, role: 'member', kind, title: title ?? same, ...(terms && { terms }) }];
    });
  }

  /**
   * Leaves a group. The op references the user's own adds, since a join by link need not be an ancestor of any head. If
   * the group is too large to resolve, the node supplies the ids.
   */
  async leave(chat: ChatId): Promise<void> {
    const { self, api, store } = this.session;
    const leave = (kind: Change['kind']): Change[] => [{ op: 'remove', target: self, role: 'member', kind }];
    // Only an admin can reference more than `MAX_HEADS` ops, by signing a chain of ops.
    const names = (heads: readonly string[], adds: readonly string[], isAdmin: boolean): string[] =>
      isAdmin ? [...heads, ...adds] : [...new Set([...adds, ...heads])].slice(0, MAX_HEADS);
    try {
      await this.change(
        chat,
        ({ create }) => leave(create.kind),
        (state, ops) => {
          const adds = membershipsOf(state, self).flatMap(({ add, until }) => (until === undefined ? add : []));
          return names(this.seen(state, ops), adds, state.admins.includes(self));
        },
      );
    } catch (e) {
      if (!(e instanceof Refusal && ['group_too_large', 'op_failed'].includes(e.problem.code))) throw e;
      const page = await api.get<{ heads: string[]; own_adds: string[] }>(`/groups/${chat}/invitations?limit=1`);
      const create = (await store.tables.group.read(chat))?.ops.find(({ op }) => op === 'create');
      const { kind } = required(create, 'op');
      await this.send(chat, leave(kind), names(page.heads, page.own_adds, false));
    }
  }

  /**
   * The `prev` of a new op: the heads and, if there is room, the user's newest op, so that a node cannot roll that op
   * back.
   */
  private seen(state: GroupState, ops: readonly Op[]): string[] {
    const own = ops
      .filter(({ author, op_id }) => author === this.session.self && state.authorized.has(op_id))
      .sort((a, b) => b.ts - a.ts)[0];
    const heads = state.heads.slice(0, MAX_HEADS);
    const all = own && heads.length < MAX_HEADS ? [...new Set([...heads, own.op_id])] : heads;
    return [...all].sort();
  }

  /** Sends a chain of ops that descends from all of `seen`, and updates the local ops. */
  async send(
    chat: ChatId,
    changes: readonly Change[],
    seen: readonly string[],
    options: SendOptions = {},
  ): Promise<void> {
    const known = await storedOps(this.session, chat);
    // Store the ops at once, so that they can be re-uploaded even if their events never arrive.
    await this.groups.arrived(chat, await sendOps(this.session.api, chat, changes, seen, { ...options, known }));
    // The change has taken effect, so this must not fail it. A user who has just left may not even read the ops.
    await this.groups.refresh(chat).catch(tolerate(this.session.env));
  }
}
