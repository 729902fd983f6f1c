/** The outbox: sends the user's messages, even much later, and never twice. */
import type { MessageId, Problem, Time } from '../model';
import { Refusal } from '../model';
import type { Environment } from './environment';
import { isExpected, isStorageFull, NotLoaded } from './errors';
import { ApiError, Unreachable } from './node/api';
import { base64, unbase64 } from './bytes';
import { Cache } from './cache';
import { isHeld } from './chat-state';
import type { Chats } from './chats';
import { DELETE, encodeContent, filesOf, REACTION, TEXT, TIMER } from './content';
import { latestTimer } from './conversation/chat-timer';
import type { Messages } from './messages/messages';
import { contentToSend, filesToSend, needsUpload, timerOf } from './messages/outgoing';
import { messageContent, messageId, pathOf } from './records';
import type { Sealer } from './e2ee/sealer';
import type { Session } from './session';
import type { Edit } from './store/database';
import type { Chat, Outgoing, Signed } from './store/documents';

/** The type of records whose encrypted content does not count as unread. */
export const NOT_FOR_READING = 3;

/** How often to check whether the device's clock was corrected. */
const CLOCK_CHECK_MS = 30_000;

/** After this time the node is asked again whether it has a message's files. */
const UPLOAD_VALID_MS = 3_600_000;

interface Sent {
  readonly hlc: string;
}

export type Outcome =
  /** Only failed messages are left. */
  | 'done'
  /** The node does not answer. */
  | 'unreachable'
  /** The node accepts nothing now, or the device's clock is wrong: try again later. */
  | { readonly problem: Problem; readonly retryMs: number };

export class Outbox {
  /** The ids of the latest messages, by those that they had in the outbox. Another tab may still name these. */
  private readonly sentAs = new Cache<string, MessageId>(1_000);

  constructor(
    private readonly session: Session,
    private readonly sealer: Sealer,
    private readonly chats: Chats,
    private readonly messages: Messages,
  ) {}

  private get table() {
    return this.session.store.tables.outgoing;
  }

  /** The ids of the messages that can be sent now. It is reactive. */
  get ready(): string[] {
    const { chat } = this.session.store.tables;
    // A message waits for its files, and its replies and changes wait for it. All others pass it.
    const waiting = new Set<string | undefined>();
    return this.table.ids.value.filter(id => {
      const one = this.table.get(id)!;
      if (one.problem || isHeld(chat.get(one.chat), one)) return false;
      if (needsUpload(one) || waiting.has(one.replyTo) || one.targets?.some(target => waiting.has(target)))
        waiting.add(id);
      return !waiting.has(id);
    });
  }

  /** Sends all messages that are ready, in the order in which they were written. */
  async send(): Promise<Outcome> {
    const tried = new Set<string>();
    for (let id; (id = this.ready.find(one => !tried.has(one)));) {
      tried.add(id);
      const outgoing = this.table.at(id).peek()!;
      try {
        await this.sendOne(outgoing);
      } catch (e) {
        if (e instanceof Unreachable) return 'unreachable';
        const problem = problemOf(
          this.session.env,
          e,
          this.session.store.tables.network.at('current').peek()?.roster?.settings.quota,
        );
        if (problem.code === 'clock' || problem.code === 'storage_full') return { problem, retryMs: CLOCK_CHECK_MS };
        if (e instanceof ApiError && isRetryable(e)) return { problem, retryMs: e.retryAfterMs };
        await this.fail(outgoing, problem);
      }
    }
    return 'done';
  }

  /**
   * A failed edit or delete of the user's own message stays, and shows at that message. Other changes have no place to
   * show a failure, so they are taken back, and the chat says so.
   */
  private async fail({ id, chat, type, targets }: Outgoing, problem: Problem): Promise<void> {
    const { store, self } = this.session;
    const target = targets && (await store.db.message(store.tables.chat.numberOf(chat)!, targets[0]!));
    const stays = type !== TIMER && type !== REACTION && (target?.author ?? self) === self;
    if (!stays) {
      const change = type === TIMER ? 'timer' : type === REACTION ? 'reaction' : 'delete';
      await store.tables.chat.change(chat, old => old && { ...old, refused: { change, problem } });
    }
    await this.table.change(id, old => (old && stays ? { ...old, problem } : undefined));
  }

  private async sendOne(outgoing: Outgoing): Promise<void> {
    const chat = this.session.store.tables.chat.at(outgoing.chat).peek();
    if (!chat) throw new Refusal({ code: 'not_member' });
    // Its target comes first in the outbox, so it has failed if it is still there.
    const unsent = outgoing.targets && this.table.at(outgoing.targets[0]!).peek();
    if (unsent && outgoing.type === DELETE) return discard(this.session, unsent.id, () => true).then(() => undefined);
    if (unsent?.problem) throw new Refusal(unsent.problem);
    // Another node may lack the files.
    const { switched = 0 } = this.session.store.tables.nodes.at('current').peek() ?? {};
    if (outgoing.uploaded && outgoing.uploaded < switched && switched <= this.session.env.now())
      return void (await this.table.change(outgoing.id, old => old && { ...old, uploaded: undefined }));
    let { signed } = outgoing;
    let hlc = signed && (await this.sendAgain(chat, signed));
    if (!hlc) {
      if (filesToSend(outgoing) && this.session.env.now() - (outgoing.uploaded ?? 0) > UPLOAD_VALID_MS)
        return void (await this.table.change(
          outgoing.id,
          old => old && { ...old, signed: undefined, uploaded: undefined },
        ));
      const withdraws = await this.filesDeletedBy(this.withSentIds(outgoing));
      const fresh = await this.sign(chat, outgoing);
      // If another tab has signed the message first, its version is sent.
      const stored = await this.table.change(
        outgoing.id,
        old => old && (old.signed?.id === outgoing.signed?.id ? { ...old, signed: fresh, withdraws } : old),
      );
      if (!stored) return;
      signed = stored.signed!;
      hlc = (await this.session.api.write<Sent>(signed.write)).hlc;
    }
    await this.keep(outgoing, signed!, hlc);
  }

  /**
   * Resends a signed message with its first time and bytes, so that it has the same id at every node. Returns its hlc if
   * a node has it, undefined if it is too old and must be signed anew.
   */
  private async sendAgain(chat: Chat, { write, id }: Signed): Promise<string | undefined> {
    const { api } = this.session;
    const { msg_type, text, control = '' } = JSON.parse(write.body);
    const bytes = messageContent({ ...chat, chat_id: chat.id, msg_type, text, control: unbase64(control) });
    await api.node(true);
    try {
      return (await api.write<Sent>(await api.signAgain(write, 'message', bytes))).hlc;
    } catch (e) {
      if (!(e instanceof ApiError && e.code === 'stale_timestamp')) throw e;
    }
    try {
      // Another node may have received and forwarded it.
      return (await this.session.api.get<Sent>(`/records/${id}`)).hlc;
    } catch (e) {
      if (e instanceof ApiError && e.code === 'not_found') return undefined;
      throw e;
    }
  }

  private async sign(chat: Chat, outgoing: Outgoing): Promise<Signed> {
    const { type, text, plain, to } = outgoing;
    await this.session.api.node(this.session.api.isClockWrong);
    if (this.session.api.isClockWrong) throw new Refusal({ code: 'clock', ms: this.session.api.clockErrorMs });
    const content = contentToSend({
      ...this.withSentIds(outgoing),
      // A text that was written to disappear does so, even if the timer was turned off since.
      timer: type === TIMER ? outgoing.timer : outgoing.timer || timerOf(chat, this.session.env.now()),
    });
    const control = content
      ? encodeContent(content.type === TEXT ? { ...content, previous: chat.lastText } : content).control
      : unbase64(outgoing.control);
    const sealed = await this.sealer.seal(chat, { type, text, control }, plain, to);
    const message = sealed
      ? { msg_type: type === 0 ? 0 : NOT_FOR_READING, text: '', control: sealed.control }
      : { msg_type: type, text, control };
    const bytes = messageContent({ ...message, chat_id: chat.id, kind: chat.kind, peer: chat.peer });
    const body = { ...message, control: message.control.length > 0 ? base64(message.control) : undefined };
    const replaced = await this.replacedBy(chat, this.withSentIds(outgoing));
    const write = await this.session.api.prepare('POST', `${pathOf(chat)}/messages`, body, 'message', bytes, replaced);
    const id = messageId(this.session.self, write.ts, bytes);
    return { write, id, control: base64(control), encrypted: sealed !== undefined, sealedFor: sealed?.sealedFor };
  }

  private withSentIds(outgoing: Outgoing): Outgoing {
    const sent = (id: string): MessageId => this.sentAs.get(id) ?? id;
    const { replyTo, targets } = outgoing;
    return { ...outgoing, replyTo: replyTo && sent(replyTo), targets: targets?.map(sent) };
  }

  /** The signed time of what a change or a timer replaces; 0 if nothing. */
  private async replacedBy(chat: Chat, { type, targets }: Outgoing): Promise<Time> {
    const { store, self } = this.session;
    if (type === TIMER) return latestTimer(chat.timers ?? [], this.session.env.now())?.ts ?? 0;
    const target = targets && (await store.db.message(store.tables.chat.numberOf(chat.id)!, targets[0]!));
    const own = target?.changes?.filter(one => one.author === self && one.type === type) ?? [];
    return Math.max(0, ...own.map(({ ts }) => ts));
  }

  /** The ids of the user's files that a delete takes with it. They must be read before it erases their messages. */
  private async filesDeletedBy({
    chat,
    type,
    targets = [],
    withdraws,
  }: Outgoing): Promise<readonly string[] | undefined> {
    if (type !== DELETE || withdraws) return withdraws;
    const { store, self } = this.session;
    const found = await Promise.all(targets.map(id => store.db.message(store.tables.chat.numberOf(chat)!, id)));
    const files = found.flatMap(message => (message?.author === self ? filesOf(message) : []));
    return files.flatMap(({ id, isOld }) => (isOld ? [] : id));
  }

  /** Moves a sent message from the outbox to the chat's history. */
  private async keep({ id: local, chat, type, text, to }: Outgoing, signed: Signed, hlc: string): Promise<void> {
    const {
      write: { ts },
      id,
      control,
      encrypted,
      sealedFor,
    } = signed;
    if (!to) this.sealer.accepted(chat, ts);
    const message = { id, author: this.session.self, ts, hlc, type, text, control, encrypted, sealedFor, local };
    this.sentAs.set(local, id);
    await this.messages.add(chat, [message]);
    await this.chats.received(chat, [message], false);
    for (const later of this.table.ids.peek()) {
      const { replyTo, targets } = this.table.at(later).peek() ?? {};
      if (replyTo === local || targets?.includes(local))
        await this.table.change(later, old => old && this.withSentIds(old));
    }
    await this.table.change(local, () => undefined);
  }
}

/** The ids of the changes in the outbox that target a message. */
export const changesOf = ({ store: { tables } }: Session, target: MessageId): string[] =>
  tables.outgoing.ids.peek().filter(id => tables.outgoing.at(id).peek()!.targets?.includes(target));

/** Takes a message out of the outbox if `mayGo` says so, and its changes with it. Returns whether it is gone. */
export async function discard(session: Session, id: string, mayGo: (outgoing: Outgoing) => boolean): Promise<boolean> {
  let goes = false;
  await session.store.tables.outgoing.changeAll(
    new Map<string, Edit<'outgoing'>>([
      [
        id,
        old => {
          goes = old !== undefined && mayGo(old);
          return goes ? undefined : old;
        },
      ],
      ...changesOf(session, id).map((change): [string, Edit<'outgoing'>] => [change, old => (goes ? undefined : old)]),
    ]),
  );
  return goes;
}

/** Whether a request must be signed again. */
const isOutdated = ({ code }: ApiError): boolean => code === 'stale_timestamp' || code === 'wrong_node';

/** Whether the same request can succeed later. */
export const isRetryable = (e: ApiError): boolean =>
  isOutdated(e) ||
  ['rate_limited', 'overloaded', 'unavailable', 'not_ready', 'store_timeout', 'internal'].includes(e.code);

export const isTemporary = (e: unknown): boolean =>
  e instanceof Unreachable || (e instanceof ApiError && isRetryable(e));

/** What the node says in `detail` when it refuses a write for lack of space. */
const DISK_FULL = 'the disk is nearly full';

/**
 * Converts an error to a problem that the page can show. An unexpected error is reported too.
 * @param quota the user's quota in bytes, for errors of messages
 */
export function problemOf(env: Environment, e: unknown, quota = 0): Problem {
  if (!isExpected(e)) {
    env.report(e);
    return { code: 'unexpected' };
  }
  if (e instanceof Refusal) return e.problem;
  if (e instanceof Unreachable || e instanceof NotLoaded) return { code: 'offline' };
  if (isStorageFull(e)) return { code: 'storage_full' };
  if (!(e instanceof ApiError)) return { code: 'refused', detail: String(e) };
  switch (e.code) {
    case 'rate_limited':
    case 'overloaded':
      return { code: 'busy', until: env.now() + e.retryAfterMs };
    case 'not_ready':
    case 'unavailable':
      return { code: e.detail.includes(DISK_FULL) ? 'node_full' : 'node_unavailable' };
    case 'store_timeout':
      return { code: 'node_unavailable' };
    case 'not_member':
    case 'not_admin':
    case 'group_busy':
    case 'group_frozen':
    case 'node_removed':
    case 'disk_low':
      return { code: e.code };
    case 'not_invited':
      return { code: e.code, ...(e.members['reason'] === 'replaced' && { replaced: true }) };
    case 'too_many_invitations':
      return { code: 'replaced_today' };
    case 'quota_exceeded':
      return { code: e.code, limit: quota };
    case 'stale_prev':
      return { code: 'group_changed' };
    default:
      return { code: 'refused', detail: e.detail, ...(e.requestId && { requestId: e.requestId }) };
  }
}
