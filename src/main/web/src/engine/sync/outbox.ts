/**
 * The send path. It takes messages from the persistent outbox, encrypts them with a key from `Sealer`, signs and posts
 * them, and passes the result to `Ingest`. The signed request is stored first, so that retries are idempotent. Runs
 * only in the leader: sequentially within a chat, and concurrently across chats.
 */
import { blake3 } from '@noble/hashes/blake3.js';
import { type ChatId, type MessageId, type Problem, Refusal, type Time } from '../../model';
import { hex, unbase64, utf8 } from '../base/bytes';
import { Cache } from '../base/cache';
import { reportIfUnexpected, tolerate } from '../base/errors';
import { computedList } from '../base/signals';
import { HOUR } from '../base/time';
import {
  type Delete,
  DELETE,
  encodeContent,
  type Fields,
  filesOf,
  messageKind,
  MOVED,
  NOT_FOR_READING,
  type Restore,
  RESTORE,
  TEXT,
  TIMER,
} from '../protocol/content';
import { latestTimer } from '../protocol/conversation/chat-timer';
import { mayRestore } from '../protocol/conversation/deletes';
import type { Posted } from '../protocol/conversation/posted';
import { MAX_ATTEMPTS } from '../protocol/conversation/repeats';
import { MAX_CONTENT, seal } from '../protocol/e2ee/sealed';
import { mayAmend, NOW } from '../protocol/conversation/chat-facts';
import { isAmendment } from '../protocol/conversation/responses';
import { encodeErasure, isErasure } from '../protocol/erasure';
import { encryptedFiles } from '../protocol/files/item';
import type { Previous } from '../protocol/items';
import { require, type WireMessage } from '../protocol/wire';
import { isHeld } from '../store/chat-state';
import type { Edit } from '../store/database';
import type { Chat, Message, Outgoing, Signed } from '../store/documents';
import type { Messages } from '../store/messages/messages';
import {
  changedBy,
  contentToSend,
  filesToSend,
  mapReferences,
  needsUpload,
  referencesOf,
  refusedAs,
  timerOf,
} from '../store/messages/outgoing';
import { viewOf } from '../store/messages/stored';
import type { Store } from '../store/store';
import { ChatJobs } from './chat-jobs';
import type { Chats } from './chats';
import { isPreconditionFailure, MAX_REFUSALS, type Snapshot } from './e2ee/audiences';
import { announcedSecret } from './e2ee/own-key';
import type { Sealer, Sharing } from './e2ee/sealer';
import type { Groups } from './groups';
import type { History } from './history';
import type { Ingest } from './ingest';
import { queueMentionHints, watchMentionHints } from './mention-hints';
import { ApiError, hasCode, Unreachable } from './node/api';
import { isRemoval, isRetryable, problemOf } from './node/problems';
import { contentOfRecord, fieldsOf, postMessage, signMessage } from './post';
import type { Session } from './session';
import type { StatusBoard } from './status';

/** How often to check whether the device's clock was corrected. */
const CLOCK_CHECK_MS = 30_000;

/** After this time the node is asked again whether it has a message's files. */
const UPLOAD_VALID_MS = HOUR;

/**
 * The backoff after a network failure, or after repeated precondition failures because the membership keeps changing.
 */
const BACKOFF_MS = 2_000;

/** How far an amendment is postdated to supersede another author's. Nodes reject a time that is much further ahead. */
export const MAX_POSTDATING_MS = 25_000;

/** The size of the header inside encrypted content: the type and two lengths. */
const FRAME_BYTES = 9;

export class Outbox {
  /** Maps recent outbox ids to final message ids, since another tab may still reference the former. */
  private readonly sentAs = new Cache<string, MessageId>(1_000);

  /** The end of a backoff that applies to all chats, on the monotonic clock. */
  private pausedUntil = 0;

  constructor(
    private readonly session: Session,
    private readonly board: StatusBoard,
    private readonly sealer: Sealer,
    private readonly groups: Groups,
    private readonly chats: Chats,
    private readonly messages: Messages,
    private readonly ingest: Ingest,
    private readonly history: History,
    private readonly listener: { sent(outgoing: Outgoing): void; unreachable(): void },
  ) {}

  private get table() {
    return this.session.store.tables.outgoing;
  }

  /** The ids of the messages that can be sent now. It is reactive. */
  private get ready(): string[] {
    const { account, chat } = this.session.store.tables;
    if (!announcedSecret(this.session)) return [];
    // The old key can no longer write in the groups that its lock-out leaves, so their messages wait for the new one.
    const plan = account.get('me')?.lockOut;
    const left = plan && (!plan.byLink || plan.isLocked) ? plan.groups : {};
    // A message waits for its uploads, and its replies and changes wait for it. Other messages overtake it.
    const waiting = new Set<string>();
    return this.table.ids.value.filter(id => {
      const one = this.table.getRequired(id);
      if (one.problem || isHeld(chat.get(one.chat), one) || chat.get(one.chat)?.joinLost || left[one.chat])
        return false;
      if (needsUpload(one) || referencesOf(one).some(other => waiting.has(other))) waiting.add(id);
      return !waiting.has(id);
    });
  }

  /** Sends what is ready while there is a connection, until `end`. No chat waits for another. */
  start(end: AbortSignal): void {
    const jobs = new ChatJobs(this.session, end, chat => this.sendAll(chat, end));
    const due = computedList(() => (this.board.isLive.value ? this.ready : []));
    let known: readonly string[] = [];
    const stop = due.subscribe(ids => {
      for (const id of ids.filter(one => !known.includes(one))) jobs.run(this.table.peekRequired(id).chat);
      known = ids;
    });
    end.addEventListener('abort', stop);
    watchMentionHints(this.session, this.messages, this.board.isLive, end);
  }

  /** Prepares the chat key while the user is typing. */
  async prepare(chat: Chat): Promise<void> {
    // Grants reveal that the user types, and the first one in a dialog would create that dialog for the other user.
    if (!chat.accepted || !this.chats.sendsReadReceipts || !(chat.peer ? chat.last : chat.role)) return;
    await this.sealer.prepare(chat, this.sharingOf(chat, { content: { type: TEXT, text: '' } }, []));
  }

  /**
   * Signs an entry that is not stored, in any tab. Returns a function that posts it once, with a request that outlives the
   * page.
   */
  async presign(outgoing: Outgoing): Promise<() => void> {
    const { session } = this;
    const chat = session.store.tables.chat.peekRequired(outgoing.chat);
    const signed = await this.sign(chat, outgoing);
    return () =>
      void postMessage(session, chat, signed, signed.conditions, { keepalive: true }).catch(tolerate(session.env));
  }

  /** Sends the messages of a chat in the order in which they were written. Returns when to try again. */
  private async sendAll(chat: ChatId, end: AbortSignal): Promise<number | undefined> {
    const { env } = this.session;
    const next = () => this.ready.map(id => this.table.peekRequired(id)).find(one => one.chat === chat);
    for (let outgoing; !end.aborted && this.board.isLive.peek() && (outgoing = next());) {
      if (this.pausedUntil > env.monotonic()) return this.pausedUntil - env.monotonic();
      const asked = this.session.store.tables.chat.at(chat).peek();
      try {
        await this.sendWhileRefused(outgoing);
        this.board.report('outbox', undefined);
      } catch (e) {
        if (asked?.role && hasCode(e, 'not_member')) await this.chats.refused(asked, isRemoval(e));
        const pause = await this.backoffAfter(e, outgoing);
        if (pause !== undefined) return pause;
      }
    }
    // The user may have deleted the message that had the problem.
    if (this.ready.length === 0) this.board.report('outbox', undefined);
    return undefined;
  }

  /** Handles a send error, and returns the chat's backoff; undefined if its next message can be sent at once. */
  private async backoffAfter(e: unknown, outgoing: Outgoing): Promise<number | undefined> {
    const { env, store } = this.session;
    if (e instanceof Unreachable || (hasCode(e, 'not_invited') && !isRemoval(e))) {
      this.listener.unreachable();
      return BACKOFF_MS;
    }
    // The message waits until this device has the user's new secret or key, or the node has the user's join again.
    if (!this.ready.includes(outgoing.id)) return reportIfUnexpected(env, e);
    if (isPreconditionFailure(e)) {
      this.board.report('outbox', { code: 'busy', until: env.now() + BACKOFF_MS });
      return BACKOFF_MS;
    }
    const problem = problemOf(env, e, store.tables.network.at('current').peek()?.roster?.settings.quota);
    const isOfDevice = problem.code === 'clock' || problem.code === 'storage_full';
    const pause = isOfDevice ? CLOCK_CHECK_MS : e instanceof ApiError && isRetryable(e) ? e.retryAfterMs : undefined;
    this.board.report('outbox', pause === undefined ? undefined : problem);
    if (pause === undefined) await this.fail(outgoing, problem);
    else this.pausedUntil = env.monotonic() + pause;
    return pause;
  }

  /** Sends a message. After a precondition failure, it refreshes the audience and retries. */
  private async sendWhileRefused({ id, chat }: Outgoing): Promise<void> {
    const current = () => this.table.at(id).peek();
    for (let refusals = 1, outgoing; (outgoing = current()); refusals++) {
      try {
        return await this.sendOne(outgoing);
      } catch (e) {
        // Discard a message that is already erased or expired.
        if (hasCode(e, 'erased', 'expired')) return void (await discard(this.session, id, () => true));
        if (!isPreconditionFailure(e) || refusals >= MAX_REFUSALS) throw e;
        await this.revise(this.session.store.tables.chat.peekRequired(chat), id, e);
      }
    }
  }

  /** Updates a rejected message's preconditions if its key is still current. Otherwise it will be encrypted again. */
  private async revise(chat: Chat, id: string, refusal: ApiError): Promise<void> {
    const outgoing = this.table.at(id).peek();
    const signed = outgoing?.signed;
    await this.sealer.catchUp(chat, refusal, signed?.keyId);
    if (!signed) return;
    const isShared = this.sharingOf(chat, outgoing, await this.targetsOf(outgoing));
    const choice = await this.sealer.confirm(chat, signed.keyId ?? '', isShared).catch(tolerate(this.session.env));
    const isGood = choice && this.timerFor(chat, outgoing, choice.audience) === signed.timer;
    const revised = isGood ? { ...signed, conditions: choice.conditions } : undefined;
    await this.table.change(id, old => (old?.signed?.id === signed.id ? { ...old, signed: revised } : old));
  }

  /**
   * Marks an entry as failed. An edit or delete of the user's own message shows the failure at that message. Other
   * changes are rolled back, and the chat shows a notice.
   */
  private async fail(outgoing: Outgoing, problem: Problem): Promise<void> {
    const { id, chat, batch } = outgoing;
    const { store, self } = this.session;
    const [targetId] = changedBy(outgoing);
    const target = targetId && (await store.db.message(store.tables.chat.requiredNumber(chat), targetId));
    const change = refusedAs(outgoing) ?? (target && target.author !== self ? 'delete' : undefined);
    if (!change) return void (await this.table.change(id, old => old && { ...old, problem }));
    await store.tables.chat.change(chat, old => old && { ...old, refused: { change, problem } });
    const discarded = batch ? this.table.ids.peek().filter(one => this.table.peekRequired(one).batch === batch) : [id];
    await this.table.changeAll(new Map(discarded.map(one => [one, () => undefined])));
  }

  private async sendOne(outgoing: Outgoing): Promise<void> {
    const chat = this.session.store.tables.chat.at(outgoing.chat).peek();
    if (!chat) throw new Refusal({ code: 'not_member' });
    if (!chat.peer) await this.groups.requireApplied(chat.id);
    // A change's target precedes it in the outbox, so a target that is still there has failed.
    const [target] = changedBy(outgoing);
    const unsent = target ? this.table.at(target).peek() : undefined;
    if (unsent && outgoing.content.type === DELETE)
      return discard(this.session, unsent.id, () => true).then(() => undefined);
    if (unsent?.problem) throw new Refusal(unsent.problem);
    // After a failover, the new node may not have the uploaded files.
    const { switched = 0 } = this.session.store.tables.nodes.at('current').peek() ?? {};
    if (outgoing.uploaded && outgoing.uploaded < switched && switched <= this.session.env.now())
      return void (await this.table.change(outgoing.id, old => old && { ...old, uploaded: undefined }));
    const delivered = await deliveredAttemptOf(this.session.store, outgoing);
    if (delivered) return this.finish(outgoing, delivered);
    const { signed } = outgoing;
    let wire = signed && (await this.mayResend(chat, outgoing, signed)) && (await this.sendAgain(chat, signed));
    if (!wire) {
      // A new attempt could reach people who have joined since, or override a newer change from another device.
      const arrived = await this.fetchArrivedAttempt(chat, outgoing);
      if (arrived) return this.finish(outgoing, arrived);
      if (filesToSend(outgoing) && this.session.env.now() - (outgoing.uploaded ?? 0) > UPLOAD_VALID_MS)
        return void (await this.table.change(
          outgoing.id,
          old => old && { ...old, signed: undefined, uploaded: undefined },
        ));
      await this.requireRole(outgoing, NOW);
      const withdraws = await this.filesDeletedBy(this.withSentIds(outgoing));
      const fresh = await this.sign(chat, outgoing);
      // If another tab has signed the message first, its version is sent.
      const stored = await this.table.change(outgoing.id, old =>
        old && old.signed?.id === outgoing.signed?.id ? withAttempt({ ...old, withdraws }, chat, fresh) : old,
      );
      if (!stored?.signed) return;
      wire = await postMessage(this.session, chat, stored.signed, stored.signed.conditions);
    }
    await this.ingest.take(chat.id, [wire]);
    // A node with a fast clock may have dated the user's promotion after this change.
    await this.requireRole(outgoing, wire.hlc);
    await this.finish(outgoing, wire.msg_id);
  }

  /** Nodes cannot check an admin's change, and readers would silently ignore one whose author has lost the role. */
  private async requireRole(outgoing: Outgoing, hlc: string): Promise<void> {
    const { type } = outgoing.content;
    if (!isErasure(outgoing.content) && !isAmendment(contentToSend(outgoing))) return;
    const facts = await this.messages.loadFacts(outgoing.chat);
    const change = { author: facts.self, hlc };
    const isAllowed = (target: Message): boolean =>
      type === RESTORE
        ? mayRestore(facts, change, target)
        : (type === DELETE && target.author === facts.self) || mayAmend(facts, change, target);
    if (!(await this.targetsOf(outgoing)).every(isAllowed)) throw new Refusal({ code: 'not_admin' });
  }

  /**
   * Whether a signed message's key is still current. The device checks this itself, since a dishonest node ignores
   * preconditions.
   */
  private async mayResend(chat: Chat, outgoing: Outgoing, { keyId }: Signed): Promise<boolean> {
    // A former member cannot encrypt again, but a resend reveals whether the message has arrived.
    if (!keyId || !(chat.peer || chat.role)) return true;
    const isShared = this.sharingOf(chat, outgoing, await this.targetsOf(outgoing));
    return Boolean(await this.sealer.confirm(chat, keyId, isShared));
  }

  /** Returns the id of an earlier attempt that the node has, after storing its record for re-upload. */
  private async fetchArrivedAttempt(chat: Chat, outgoing: Outgoing): Promise<MessageId | undefined> {
    // The node confirms a record only to its author, so a former key's attempts must be found in the history.
    if (outgoing.formerAttempts && chat.role) await this.history.resync(chat.id);
    const arrived = await this.storedAtNode(attemptsIn(outgoing));
    for (const id of arrived) await this.history.fetchOwn(chat.id, id);
    // Asks again if nothing was fetched, since the node may have been restored from a backup meanwhile.
    return (await deliveredAttemptOf(this.session.store, outgoing)) ?? (await this.storedAtNode(arrived))[0];
  }

  private async storedAtNode(ids: readonly MessageId[]): Promise<MessageId[]> {
    if (ids.length === 0) return [];
    const { api } = this.session;
    const { messages: missing } = await api.post<{ messages: MessageId[] }>('/records/missing', { messages: ids });
    require(Array.isArray(missing), 'a list of ids');
    return ids.filter(id => !missing.includes(id));
  }

  /**
   * Sends a signed message again with its first time and bytes, so that it has the same id at every node. Undefined if it
   * is too old for that, and must be signed anew.
   */
  private async sendAgain(chat: Chat, signed: Signed): Promise<WireMessage | undefined> {
    const { api } = this.session;
    await api.node(true);
    const write = await api.signAgain(signed.write, 'message', contentOfRecord(chat, fieldsOf(signed)));
    return postMessage(this.session, chat, { ...signed, write }, signed.conditions).catch(e =>
      hasCode(e, 'stale_timestamp') ? undefined : Promise.reject(e),
    );
  }

  private async sign(chat: Chat, unsent: Outgoing): Promise<Signed> {
    const { api, env, self } = this.session;
    // The clock must be corrected before a key or the end of a timer is dated.
    await api.signingTime();
    const outgoing = this.withSentIds(unsent);
    const { type } = outgoing.content;
    const targets = await this.targetsOf(outgoing);
    if (isErasure(outgoing.content)) return this.signErasure(chat, outgoing.content, targets);

    // Nodes accept any message from a channel's non-admins, but clients would show only responses.
    if (chat.kind === 'channel' && chat.role === 'member' && !messageKind(type).isResponse)
      throw new Refusal({ code: 'not_admin' });
    const choice = await this.sealer.choose(chat, this.sharingOf(chat, outgoing, targets));
    const timer = this.timerFor(chat, outgoing, choice.audience);
    const { text, control } = encode(outgoing, timer, chat.lastText);
    const bytes = utf8(text).length + control.length + FRAME_BYTES;
    if (bytes > MAX_CONTENT) throw new Refusal({ code: 'too_long', bytes, limit: MAX_CONTENT });
    const until = outgoing.heartbeatUntil ?? (timer ? env.now() + timer * 1000 : this.endOf(chat, targets));
    const { key, conditions } = choice;
    const sealed = seal(key, { chat: chat.id, author: self }, { type, text, control }, env.random);
    const revealsType = messageKind(type).isUnread || outgoing.heartbeatUntil !== undefined;
    const fields = { msg_type: revealsType ? type : NOT_FOR_READING, text: '', control: sealed, until };
    await this.sealer.use(chat, choice);
    const signed = await signMessage(this.session, chat, fields, this.replacedBy(chat, outgoing, targets[0]));
    return { ...signed, keyId: key.id, timer, conditions };
  }

  private async signErasure(chat: Chat, content: Delete | Restore, targets: readonly Message[]): Promise<Signed> {
    const needsRole = content.type === RESTORE || targets.some(({ author }) => author !== this.session.self);
    // The preconditions reveal a change of roles that this device has missed.
    const conditions = needsRole ? (await this.sealer.audienceOf(chat)).conditions : undefined;
    const attempts = targets.flatMap(target => target.attempts ?? []);
    return { ...(await signMessage(this.session, chat, encodeErasure(content, attempts))), conditions };
  }

  /** Returns the stored targets of a change. */
  private async targetsOf(outgoing: Outgoing): Promise<Message[]> {
    const { db, tables } = this.session.store;
    const { chat } = outgoing;
    const targets = changedBy(this.withSentIds(outgoing));
    const found = await Promise.all(targets.map(id => db.message(tables.chat.requiredNumber(chat), id)));
    return found.flatMap(message => message ?? []);
  }

  /** The timer of a text in seconds; else 0. A text that was written to disappear does so, even if the timer is off now. */
  private timerFor(chat: Chat, { content }: Pick<Outgoing, 'content'>, audience: Snapshot): number {
    return content.type === TEXT ? content.timer || (audience.timer ?? timerOf(chat, this.session.env.now())) : 0;
  }

  /**
   * Decides whether to use a shared key. While history is on, later members may read texts without a timer, and their
   * changes.
   */
  private sharingOf(chat: Chat, outgoing: Pick<Outgoing, 'content'>, targets: readonly Message[]): Sharing {
    if (outgoing.content.type === TEXT) return audience => audience.history && !this.timerFor(chat, outgoing, audience);
    // Whoever may read an event must learn of its amendments, even of those that are sent while history is off.
    const isForAllReaders = isAmendment(contentToSend(outgoing));
    return ({ history }) => (history || isForAllReaders) && !chat.peer && targets.some(({ shared }) => shared);
  }

  /** When the last of these texts disappears; undefined if any is permanent. */
  private endOf({ id }: Chat, texts: readonly Message[]): Time | undefined {
    const [facts, now] = [this.messages.facts(id), this.session.env.now()];
    const end = Math.max(...texts.map(text => viewOf(text, facts, now).disappearsAt ?? Infinity));
    return Number.isFinite(end) ? end : undefined;
  }

  private withSentIds(outgoing: Outgoing): Outgoing {
    return mapReferences(outgoing, id => this.sentAs.get(id) ?? id);
  }

  /** The signed time of the message that a change or timer setting supersedes; 0 if there is none. */
  private replacedBy(chat: Chat, outgoing: Outgoing, target: Message | undefined): Time {
    const [{ type }, now] = [outgoing.content, this.session.env.now()];
    if (type === TIMER) return latestTimer(chat.timers ?? [], now)?.ts ?? 0;
    const competes = ({ author, content, ts }: Posted): boolean =>
      author === this.session.self ||
      (isAmendment(contentToSend(outgoing)) && isAmendment(content) && ts < now + MAX_POSTDATING_MS);
    const { changes = [] } = target ?? {};
    return Math.max(0, ...changes.filter(one => one.type === type && competes(one)).map(({ ts }) => ts));
  }

  /** Returns the user's files that a delete withdraws. They must be read before the delete erases their messages. */
  private async filesDeletedBy({ chat, content, withdraws }: Outgoing): Promise<readonly string[] | undefined> {
    if (content.type !== DELETE || withdraws) return withdraws;
    const { store, self } = this.session;
    const found = await Promise.all(
      content.targets.map(id => store.db.message(store.tables.chat.requiredNumber(chat), id)),
    );
    const files = found.flatMap(message => (message?.author === self ? filesOf(message) : []));
    return encryptedFiles(files).map(({ id }) => id);
  }

  /** Removes a sent message from the outbox, and rewrites later entries to reference its final id. */
  private async finish(outgoing: Outgoing, sent: MessageId): Promise<void> {
    const { id: local, chat, content } = outgoing;
    const { db, tables } = this.session.store;
    if (content.type === TEXT && (content.mentions?.length || content.replyTo || content.notifiesAll))
      await queueMentionHints(this.session, chat, sent);
    this.listener.sent(outgoing);
    this.sentAs.set(local, (await db.message(tables.chat.requiredNumber(chat), sent))?.id ?? sent);
    for (const later of this.table.ids.peek()) {
      const entry = this.table.at(later).peek();
      if (entry && referencesOf(entry).includes(local))
        await this.table.change(later, old => old && this.withSentIds(old));
    }
    await this.table.change(local, () => undefined);
  }
}

/** The ids of an entry's attempts. Earlier versions listed only those of texts. */
const attemptsIn = ({ attempts, signed }: Outgoing): readonly MessageId[] => attempts ?? (signed ? [signed.id] : []);

/** Records a new send attempt. It keeps the first attempt, which the repeats of a text must reference. */
function withAttempt(outgoing: Outgoing, chat: Chat, signed: Signed): Outgoing {
  const { first = { digest: hex(blake3(contentOfRecord(chat, fieldsOf(signed)))), ts: signed.write.ts } } = outgoing;
  return { ...outgoing, signed, first, attempts: [...attemptsIn(outgoing).slice(0, MAX_ATTEMPTS - 1), signed.id] };
}

/** Encodes an entry's content. A text of maximum length has room for only one of the items `previous` and `repeats`. */
function encode({ content, first: repeats }: Outgoing, timer: number, previous: Previous | undefined): Fields {
  if (content.type === MOVED) return { ...content, control: unbase64(content.control) };
  if (content.type !== TEXT) return encodeContent(content);
  const fields = encodeContent({ ...content, timer, previous, repeats });
  const fits = utf8(fields.text).length + fields.control.length + FRAME_BYTES <= MAX_CONTENT;
  return fits || !repeats ? fields : encodeContent({ ...content, timer, repeats });
}

/** Returns the id of an attempt, also by a former key, that this device has stored with a row of its own. */
export async function deliveredAttemptOf({ db, tables }: Store, outgoing: Outgoing): Promise<MessageId | undefined> {
  const { chat, attempts = [], formerAttempts = [] } = outgoing;
  for (const id of [...formerAttempts, ...attempts])
    if (await db.message(tables.chat.requiredNumber(chat), id)) return id;
  return undefined;
}

/** The ids of the changes in the outbox that target a message. */
export const changesOf = ({ store: { tables } }: Session, target: MessageId): string[] =>
  tables.outgoing.ids.peek().filter(id => changedBy(tables.outgoing.peekRequired(id)).includes(target));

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
