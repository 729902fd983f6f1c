/** Signs changes of groups, and sends them until the node has answered. */
import { type ChatId, Refusal } from '../model';
import { ApiError, type OpResult, Unreachable } from './node/api';
import { type GroupState, MAX_HEADS, type Op } from './group';
import type { Groups } from './groups';
import { type OpFields, opContent, opId } from './records';
import type { Session } from './session';
import type { Signature } from './signing';

const ATTEMPTS = 4;
const PAUSE_MS = 1_000;
/** The maximum number of ops in one request. */
const BATCH = 100;

type SignedOp = OpFields & Signature & { readonly ts: number };
/** A requested change; `prev` is added when it is signed. */
export type Change = Omit<OpFields, 'prev'>;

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
  async change(chat: ChatId, changesOf: (state: GroupState) => readonly Change[]): Promise<void> {
    for (let attempt = 0; ; attempt++) {
      const { ops } = await this.groups.refresh(chat);
      const state = this.groups.require(chat, ops);
      try {
        return await this.send(chat, changesOf(state), this.seen(state, ops));
      } catch (e) {
        // Retries once if somebody else changed the group in the meantime.
        if (!(e instanceof ApiError && e.code === 'stale_prev') || attempt > 0) throw e;
      }
    }
  }

  /** Leaves a group. If it is too large to resolve, the op names the heads that the node reports. */
  async leave(chat: ChatId): Promise<void> {
    const leave = (kind: Change['kind']): Change[] => [
      { op: 'remove', target: this.session.self, role: 'member', kind },
    ];
    try {
      await this.change(chat, ({ create }) => leave(create.kind));
    } catch (e) {
      if (!(e instanceof Refusal && e.problem.code === 'group_too_large')) throw e;
      const { heads, kind } = await this.session.api.get<{ heads: string[]; kind: Change['kind'] }>(
        `/groups/${chat}/members?limit=1`,
      );
      await this.send(chat, leave(kind), heads.slice(0, MAX_HEADS).sort());
    }
  }

  /**
   * The `prev` of a new op: the heads and, if there is room, the user's newest op, so that a node cannot roll that op
   * back.
   */
  private seen(state: GroupState, ops: readonly Op[]): string[] {
    const own = ops
      .filter(({ author, op_id }) => author === this.session.self && state.counting.has(op_id))
      .sort((a, b) => b.ts - a.ts)[0];
    const heads = state.heads.slice(0, MAX_HEADS);
    const all = own && heads.length < MAX_HEADS ? [...new Set([...heads, own.op_id])] : heads;
    return [...all].sort();
  }

  /** Signs and sends a chain of ops: each has the previous one as its `prev`. */
  async send(chat: ChatId, changes: readonly Change[], seen: readonly string[], undo = false): Promise<void> {
    const { peer_id: node } = await this.session.api.node();
    let prev = seen;
    for (let at = 0; at < changes.length; at += BATCH) {
      const ops: SignedOp[] = [];
      for (const change of changes.slice(at, at + BATCH)) {
        const op = change.op === 'create' ? change : { ...change, prev };
        const content = opContent(chat, op);
        const ts = Date.now();
        ops.push({ ...op, ts, ...(await this.session.api.sign({ record: 'member', content }, ts, node)) });
        prev = [opId(this.session.self, ts, content)];
      }
      await this.post(chat, { ops, ...(undo && { undo }) });
    }
    await this.groups.refresh(chat).catch(e => {
      // A user who has just left may not read the ops any more.
      if (!(e instanceof ApiError && e.code === 'not_member')) throw e;
    });
  }

  /**
   * Sends ops, and retries with the same signed ops. Newly signed ones would have other ids, and both sets might be
   * stored.
   */
  private async post(chat: ChatId, body: { readonly ops: readonly SignedOp[] }): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        const { results } = await this.session.api.post<{ results: readonly OpResult[] }>(`/groups/${chat}/ops`, body);
        const rejected = results.find(({ status }) => status === 'rejected');
        if (rejected)
          throw new ApiError(
            409,
            rejected.code ?? 'refused',
            'a part of the change was rejected',
            0,
            undefined,
            results,
          );
        return;
      } catch (e) {
        if (!(e instanceof Unreachable) || attempt === ATTEMPTS) throw e;
        await new Promise(resolve => setTimeout(resolve, attempt * PAUSE_MS));
      }
    }
  }
}
