/**
 * Anti-entropy sync between this device and its node, for messages that no event has delivered. From newest to oldest,
 * it compares the digests of ranges, skips the equal ones, and passes the others' messages to `Ingest`. One step runs
 * per chat at a time.
 */
import { type ChatId, type MessageId, Refusal, type Time } from '../../model';
import { required } from '../base/errors';
import { TEXT } from '../protocol/content';
import { type Digest, digestOf, hlcOf, isBefore, isCursor, LAST, orderBefore } from '../protocol/cursors';
import { compareHlc, hlcAt, pathOf, timeOf } from '../protocol/records';
import { isHlc, require, type WireMessage } from '../protocol/wire';
import { withRecheck } from '../store/chat-state';
import type { Edit } from '../store/database';
import type { Chat } from '../store/documents';
import { inventoryOf } from '../store/inventory';
import type { Chats } from './chats';
import type { Groups } from './groups';
import { floorOf, hasAllUnread, isComplete, roundOf, syncedFrom } from './history-state';
import type { Ingest } from './ingest';
import { ApiError, type ErrorCode, hasCode } from './node/api';
import { isOpFailure, isRemoval } from './node/problems';
import type { Session } from './session';

const PAGE = 50;

/** How many of the newest messages a sender fetches to find a chat key that another member has created. */
const NEWEST = 20;

/** A node's limits on messages per page, and on chats per comparison. */
const LARGEST_PAGE = 500;
export const MAX_COMPARED = 256;

/** How many steps `fetchEarlier` may take to get past reactions, edits and deletes. */
const STEPS = 6;
/** Bounds a resync at a node that never ends its listing. */
const MAX_RESYNC_STEPS = 1_000;

/** A sanity limit on the ranges in a comparison, above what an honest node returns. */
const MAX_PARTS = 2_000;

interface MessagesPage {
  readonly messages: readonly WireMessage[];
  readonly next?: string | null;
}

interface WireComparison {
  readonly parts?: readonly (Digest & { readonly next: string | null })[];
  readonly new_ops?: boolean;
  readonly code?: ErrorCode;
  readonly reason?: string;
}

/** The node's digest of the messages in the cursor range `[from, before)`. */
interface Part extends Digest {
  readonly from: string;
  readonly before: string | undefined;
}

/** The node's range digests for a chat, valid for one sync round. */
interface Comparison {
  readonly round: string;
  /** The ranges, newest first. */
  readonly parts: readonly Part[];
  hasNewOps: boolean;
}

/** A chat, and the time from which on its messages are wanted. */
export interface Wanted {
  readonly id: ChatId;
  readonly since: Time;
}

export class History {
  private readonly comparisons = new Map<ChatId, Comparison>();
  private readonly steps = new Map<ChatId, Promise<MessagesPage | undefined>>();

  constructor(
    private readonly session: Session,
    private readonly groups: Groups,
    private readonly chats: Chats,
    private readonly ingest: Ingest,
  ) {}

  private get table() {
    return this.session.store.tables.chat;
  }

  private chat(id: ChatId): Chat {
    return this.table.peekRequired(id);
  }

  /** Fetches about `wanted` older texts, or all that remain. */
  async fetchEarlier(id: ChatId, wanted = PAGE): Promise<void> {
    let [fetched, texts] = [0, 0];
    for (let steps = 0; steps < STEPS && texts < wanted && !isComplete(this.session, this.chat(id)); steps++) {
      // Size the next page by the ratio of texts to all messages so far.
      const limit = Math.min(LARGEST_PAGE, Math.ceil(((wanted - texts) * (fetched + 1)) / (texts + 1)));
      const from = syncedFrom(this.session, this.chat(id));
      const page = await this.step({ id, since: floorOf(this.session, this.chat(id)) }, limit);
      // The step has skipped a range that is already stored.
      if (!page && from !== syncedFrom(this.session, this.chat(id))) return;
      fetched += page?.messages.length ?? 0;
      texts += page?.messages.filter(({ msg_type }) => msg_type === TEXT).length ?? 0;
    }
  }

  /** Compares a whole chat with the node and fetches what is missing, without waiting for the event stream. */
  async resync(id: ChatId): Promise<void> {
    await this.table.change(id, old => old && withRecheck(old));
    for (let steps = 0; steps < MAX_RESYNC_STEPS && !isComplete(this.session, this.chat(id)); steps++)
      await this.step({ id, since: floorOf(this.session, this.chat(id)) }, LARGEST_PAGE);
  }

  /** Fetches the newest page of a chat, although events should have brought it: they may be late. */
  async fetchNewest(id: ChatId): Promise<void> {
    const { messages } = await this.session.api.get<MessagesPage>(`${pathOf(this.chat(id))}/messages?limit=${NEWEST}`);
    await this.ingest.take(id, messages.slice(0, NEWEST));
  }

  /** Fetches one of the user's messages, if the node lists it. */
  async fetchOwn(id: ChatId, message: MessageId): Promise<void> {
    const { api } = this.session;
    const record = await api
      .get<{ hlc: string }>(`/records/${message}`)
      .catch(e => (hasCode(e, 'not_found') ? undefined : Promise.reject(e)));
    if (!record) return;
    require(isHlc(record.hlc), 'an HLC timestamp');
    const period = `from_ts=${timeOf(record.hlc)}&to_ts=${timeOf(record.hlc) + 1}`;
    const page = await api.get<MessagesPage>(`${pathOf(this.chat(id))}/messages?limit=${LARGEST_PAGE}&${period}`);
    require(Array.isArray(page.messages), 'a page of messages');
    await this.ingest.take(
      id,
      page.messages.filter(({ msg_id }) => msg_id === message),
    );
  }

  /** Whether the next step is a comparison. Below the oldest stored message there is nothing to compare. */
  needsComparing(id: ChatId): boolean {
    const chat = this.chat(id);
    const from = syncedFrom(this.session, chat);
    if (this.comparisons.get(id)?.hasNewOps || this.partsLeft(chat).length > 0) return false;
    return from === undefined || (chat.oldest !== undefined && compareHlc(chat.oldest, hlcOf(from)) < 0);
  }

  /** Runs a chat's next sync step, or joins the running one. Returns the page, if one was fetched. */
  step(wanted: Wanted, limit: number, pause?: () => Promise<void>): Promise<MessagesPage | undefined> {
    const { id } = wanted;
    if (!this.steps.has(id)) {
      const step = this.takeStep(wanted, limit, pause).catch(async e => {
        await this.giveUpAfter(e, id);
        return undefined;
      });
      this.steps.set(
        id,
        step.finally(() => this.steps.delete(id)),
      );
    }
    return required(this.steps.get(id), 'step');
  }

  private async takeStep(
    wanted: Wanted,
    limit: number,
    pause?: () => Promise<void>,
  ): Promise<MessagesPage | undefined> {
    if (this.needsComparing(wanted.id)) return void (await this.compare([wanted]));
    const comparison = this.comparisons.get(wanted.id);
    let page: MessagesPage | undefined;
    if (comparison?.hasNewOps) {
      // An op that fails stops the sending, but the messages are still fetched.
      await this.groups.refresh(wanted.id).catch(e => (isOpFailure(e) ? undefined : Promise.reject(e)));
      comparison.hasNewOps = false;
    } else page = await this.fetchPage(wanted, limit, pause);
    await this.skipEqualParts([wanted.id]);
    return page;
  }

  /** Ends the sync round of a chat that cannot be read. Other errors may be transient, and are rethrown. */
  private async giveUpAfter(e: unknown, id: ChatId): Promise<void> {
    const chat = this.chat(id);
    if (hasCode(e, 'not_member')) await this.chats.refused(chat, isRemoval(e));
    else if (!(e instanceof Refusal && e.problem.code === 'group_too_large')) throw e;
    this.comparisons.delete(id);
    const synced = { round: roundOf(this.session, chat), from: '0' };
    await this.table.change(id, old => old && { ...old, synced });
  }

  /** Fetches the range digests of several chats in one request. The response may omit the last chats. */
  async compare(wanted: readonly Wanted[]): Promise<void> {
    const { api } = this.session;
    const asked = await Promise.all(wanted.map(one => this.question(one)));
    const answer = await api.post<{ node: string; chats: WireComparison[] }>('/compare', {
      chats: asked.map(({ body }) => body),
    });
    require(Array.isArray(answer.chats) && answer.chats.length > 0, 'a comparison');
    api.siblings.answered(answer.node);
    for (const [i, { chat, round, body }] of asked.slice(0, answer.chats.length).entries()) {
      const { parts, new_ops: hasNewOps, code, reason } = required(answer.chats[i], 'comparison');
      if (code) await this.giveUpAfter(new ApiError(403, code, '', 0, undefined, [], { reason }), chat.id);
      else this.comparisons.set(chat.id, { round, parts: partsOf(parts, body), hasNewOps: hasNewOps === true });
    }
    await this.skipEqualParts(wanted.map(({ id }) => id));
  }

  private async question({ id, since }: Wanted) {
    const chat = this.chat(id);
    const [round, after] = [roundOf(this.session, chat), syncedFrom(this.session, chat)];
    // The first step of a sync round also detects ops that no event has delivered.
    const ops = chat.peer || after ? undefined : ((await this.session.store.tables.group.read(id))?.cursor ?? '');
    return {
      chat,
      round,
      body: { ...(chat.peer ? { peer: chat.peer } : { chat_id: id }), from_ts: since, after, ops },
    };
  }

  /** The compared ranges that the current sync round has not processed yet. */
  private partsLeft(chat: Chat): Part[] {
    const { round, parts = [] } = this.comparisons.get(chat.id) ?? {};
    const from = syncedFrom(this.session, chat);
    return round === roundOf(this.session, chat) ? parts.filter(part => isBefore(part.from, from)) : [];
  }

  private async skipEqualParts(ids: readonly ChatId[]): Promise<void> {
    const edits = new Map<ChatId, Edit<'chat'>>();
    for (const id of ids) {
      const comparison = this.comparisons.get(id);
      if (!comparison || comparison.hasNewOps) continue;
      const parts = this.partsLeft(this.chat(id));
      let range: Pick<Part, 'before' | 'from'> | undefined;
      for (const part of parts) {
        if (!(await this.isEqual(id, part))) break;
        range = { before: (range ?? part).before, from: part.from };
      }
      if (range) edits.set(id, old => old && this.withSynced(old, comparison.round, range));
    }
    if (edits.size > 0) await this.table.changeAll(edits);
  }

  private async isEqual(id: ChatId, part: Part): Promise<boolean> {
    const { from, before } = orderRangeOf(part);
    const { count, hash } = digestOf(
      await inventoryOf(this.session.store.db, this.table.requiredNumber(id), from, before),
    );
    return count === part.count && hash === part.hash;
  }

  private async fetchPage({ id, since }: Wanted, limit: number, pause?: () => Promise<void>): Promise<MessagesPage> {
    const chat = this.chat(id);
    const [round, before] = [roundOf(this.session, chat), syncedFrom(this.session, chat)];
    const page = await this.session.api.get<MessagesPage>(
      `${pathOf(chat)}/messages?limit=${limit}&from_ts=${since}${before ? `&after=${before}` : ''}`,
    );
    require(Array.isArray(page.messages) && page.messages.length <= 2 * LARGEST_PAGE, 'a page of messages');
    const range = rangeOf(page.next, before, since);
    const edit = (old: Chat): Chat => this.withSynced(old, round, range);
    await this.ingest.take(id, page.messages, { range: orderRangeOf(range), edit, ...(pause && { pause }) });
    return page;
  }

  /** Marks a range as synced, if it is contiguous with the synced range of the current round. */
  private withSynced(chat: Chat, round: string, { from, before }: Pick<Part, 'from' | 'before'>): Chat {
    const known = syncedFrom(this.session, chat);
    if (round !== roundOf(this.session, chat) || isBefore(before, known) || !isBefore(from, known)) return chat;
    const next = { ...chat, synced: { round, from } };
    return hasAllUnread(this.session, next) ? { ...next, listedUnread: undefined } : next;
  }
}

/** The range of a page or a part. Without `next` it reaches back to the time that was asked for. */
function rangeOf(next: unknown, before: string | undefined, since: Time): Pick<Part, 'from' | 'before'> {
  const from = next ?? hlcAt(since);
  require(isCursor(from) && isBefore(from, before), 'a cursor out of order');
  return { from, before };
}

const orderRangeOf = ({ from, before }: Pick<Part, 'from' | 'before'>) => ({
  from: orderBefore(from),
  before: before === undefined ? LAST : orderBefore(before),
});

function partsOf(
  wires: WireComparison['parts'],
  asked: { readonly after: string | undefined; readonly from_ts: Time },
): Part[] {
  require(Array.isArray(wires) && wires.length > 0 && wires.length <= MAX_PARTS, 'the parts of a comparison');
  let before = asked.after;
  return wires.map(({ count, hash, next }) => {
    const range = rangeOf(next, before, asked.from_ts);
    before = range.from;
    return { ...range, count, hash };
  });
}
