/** One transaction on the messages of a chat: it applies changes, erases, and keeps the chat's document in step. */
import type { MessageId, Time } from '../../../model';
import type { Environment } from '../../base/environment';
import { required } from '../../base/errors';
import { append } from '../../base/lists';
import { DAY } from '../../base/time';
import {
  contentIn,
  DELETE,
  EDIT,
  filesOf,
  messageKind,
  RESPONSE,
  targetsOf,
  TEXT,
  withTarget,
} from '../../protocol/content';
import type { ChatFacts } from '../../protocol/conversation/chat-facts';
import { erasedOf, type MessageView } from '../../protocol/conversation/message-view';
import type { Erased } from '../../protocol/conversation/posted';
import { areDuplicates, firstAttemptOf, MAX_ATTEMPTS } from '../../protocol/conversation/repeats';
import { counts } from '../../protocol/conversation/standing';
import { orderAfter } from '../../protocol/cursors';
import { questionOf } from '../../protocol/extensions';
import { roleOf } from '../../protocol/group';
import { compareHlc } from '../../protocol/records';
import { isCleared, isOfShownType, isUnread, unreadAfter } from '../chat-state';
import type { Change, Chat, Message } from '../documents';
import type { Rows, Waiting } from '../rows';
import { eraseSigned } from '../signed';
import type { Written } from '../store';
import { hasRow } from './shown';
import {
  authorsRecordsOf,
  changeOf,
  dueOf,
  firstReceived,
  idOf,
  isPrefetched,
  mergeChanges,
  textIn,
  tombstoneOf,
  viewOf,
} from './stored';
import { KEPT_LATE, MAX_UNREAD, type Saved, Summary } from './summary';

/** How many messages of a chat can wait for the device to fetch their files. */
const MAX_UNFETCHED = 200;
/** How many superseded edits of another user's text are remembered, for an admin's purge. */
const MAX_FOREIGN_EDITS = 16;
/** How many messages are read and written at the same time. */
const BATCH = 256;

/** Processes items in concurrent batches, since the rows of different messages are independent. */
async function inBatches<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  for (let at = 0; at < items.length; at += BATCH) await Promise.all(items.slice(at, at + BATCH).map(work));
}

const isDelete = ({ type }: Change): boolean => type === DELETE;

const retargeted = (change: Change, target: MessageId): Change => ({
  ...change,
  content: withTarget(change.content, target),
});

/** Whether a message is the decrypted version of a stored one, or tells why that cannot be decrypted. */
const improvesOn = ({ closed }: Message, known: Message): boolean =>
  known.closed !== undefined && closed !== 'waiting' && closed !== known.closed;

/** Returns the ids of all records that contain a message's text or that of its changes. */
const recordsOf = (...versions: Message[]): MessageId[] => [
  ...new Set(
    versions.flatMap(one => [
      ...authorsRecordsOf(one),
      ...(one.changes ?? []).filter(change => !isDelete(change)).map(({ id }) => id),
    ]),
  ),
];

export class Update {
  private readonly saved: Saved[] = [];
  private readonly added = new Set<Message>();
  private readonly unreadAfter: string;
  private isStale = false;

  /**
   * @param retentionMs for how long a node may still deliver a message
   * @param syncedAt when this device last had all messages of the node; 0 if that is unknown
   */
  constructor(
    private readonly env: Environment,
    readonly rows: Rows,
    public chat: Chat,
    private readonly facts: ChatFacts,
    private readonly now: Time,
    private readonly retentionMs: number,
    private readonly syncedAt: Time = 0,
  ) {
    this.unreadAfter = unreadAfter(chat);
  }

  /** Derives the preview and the counts from all messages again. */
  rederive(): void {
    this.isStale = true;
  }

  /** Advances the read position, and remembers which of the texts up to it the user could not read yet. */
  async readUpTo(position: string, sendsReceipt: boolean): Promise<void> {
    const { chat, facts, now } = this;
    if (compareHlc(position, chat.position) <= 0) return;
    const passed = await this.rows.undecrypted(orderAfter(chat.position), orderAfter(position), MAX_UNREAD);
    // A text of an earlier membership is not unread, but the position would confirm it too.
    const isOfOwnMembership = ({ author, hlc }: Message): boolean =>
      author !== facts.self && !!facts.group && !!roleOf(facts.group, facts.self, BigInt(hlc));
    const waiting = passed
      .filter(one => one.closed === 'waiting' && hasRow(chat, one, facts))
      .filter(one => isUnread(chat, one, facts) || isOfOwnMembership(one))
      .map(({ id, hlc }) => ({ id, hlc, since: now }));
    // The user may have read past these texts while sending no receipts.
    const hasUnseen = chat.skipped?.length || chat.late?.length;
    this.chat = {
      ...chat,
      position,
      ...(!chat.untold && { told: (hasUnseen && chat.told) || chat.position }),
      ...(sendsReceipt && { untold: true }),
      ...(waiting.length > 0 && { skipped: [...(chat.skipped ?? []), ...waiting].slice(-KEPT_LATE) }),
    };
  }

  /** Stores messages. A stored message is replaced only by its decrypted version, and an erased one never. */
  async add(messages: readonly Message[]): Promise<void> {
    const changes = new Map<MessageId, Change[]>();
    const others = new Map<MessageId, Message>();
    const hasUndecrypted = await this.rows.hasUndecrypted();
    for (const message of messages.filter(one => !isCleared(this.chat, one))) {
      const { id, type, closed } = message;
      const { stored } = messageKind(type);
      const content = !closed && stored !== 'row' ? contentIn(message) : undefined;
      const isSetting = stored === 'setting' && content && message.encrypted && this.chat.peer;
      if (closed || stored === 'row' || isSetting) {
        if (!closed || !others.has(id)) others.set(id, message);
        continue;
      }
      others.delete(id);
      if (hasUndecrypted) await this.remove(id);
      if (
        message.isErasure &&
        type === DELETE &&
        message.author === this.facts.self &&
        counts('delete', message, this.facts)
      )
        await eraseSigned(this.rows.write, targetsOf(content));
      if (!content) continue;
      for (const target of targetsOf(content)) append(changes, target, changeOf(message, content, target, this.now));
    }
    const add = async (message: Message, hasWaiting: boolean): Promise<void> => {
      if (await this.addMessage(message, changes.get(message.id) ?? [], hasWaiting)) changes.delete(message.id);
    };
    // The attempts of one text share a row, so they are stored one after the other.
    const repeats = new Set([...others.values()].filter(one => !one.closed && firstAttemptOf(one)));
    const hasWaiting = await this.rows.hasWaiting();
    await inBatches(
      [...others.values()].filter(one => !repeats.has(one)),
      message => add(message, hasWaiting),
    );
    for (const message of repeats) await add(message, true);
    const byRow = await this.byStoredTarget(changes);
    await inBatches([...byRow], ([target, incoming]) => this.addChanges(target, incoming));
  }

  /** Removes an undecrypted message that turns out to need no row of its own. */
  private async remove(id: MessageId): Promise<void> {
    const before = await this.rows.get(id);
    if (!before) return;
    await this.rows.delete(id);
    const after = tombstoneOf(before, { hasDisappeared: true });
    if (isOfShownType(before)) this.saved.push({ before, after, view: this.viewOf(after) });
  }

  /** Stores one message. Returns whether `incoming`, the changes that arrived with it, were stored too. */
  private async addMessage(message: Message, incoming: readonly Change[], hasWaiting: boolean): Promise<boolean> {
    const known = await this.rows.get(message.id);
    if (known && !improvesOn(message, known)) {
      if (known.erased) await eraseSigned(this.rows.write, [known.id]);
      const isOfOtherAttempt = known.attempts !== undefined && compareHlc(known.hlc, message.hlc) < 0;
      if (known.hlc !== message.hlc && !isOfOtherAttempt) await this.save(known, { ...known, hlc: message.hlc });
      return false;
    }
    const waiting = hasWaiting ? await this.rows.waiting(message.id) : { target: message.id, changes: [] };
    const earlier = known?.changes ?? waiting.changes;
    const first = message.closed ? undefined : firstAttemptOf(message);
    const twin = message.type === TEXT ? await this.duplicateOf(message, first, waiting) : undefined;
    // A text is sorted by its earliest attempt, whatever the order of arrival.
    const hlc = twin && compareHlc(twin.hlc, message.hlc) < 0 ? twin.hlc : message.hlc;
    if (twin && (message.closed || !twin.closed)) {
      await this.remove(message.id);
      // A text expires with its last attempt, since another device may receive only that one.
      const { ts, control, until } = this.outlasts(message, twin) ? message : twin;
      const merged = { ...twin, ts, control, until, hlc, local: twin.local ?? message.local };
      await this.saveText(twin, merged, [message.id], earlier);
      return false;
    }
    if (twin) await this.remove(twin.id);
    if (waiting.changes.length > 0 || waiting.storedAs) await this.rows.putWaiting({ target: message.id, changes: [] });
    const isFirstFree = first && (twin || !(await this.rows.get(first)));
    const attempts = [...(isFirstFree ? [first] : []), ...(message.attempts ?? []).filter(id => id !== first)];
    const next = { ...message, hlc, attempts: undefined, changes: undefined, ...(known && { late: known.late }) };
    const saved =
      message.type === TEXT
        ? await this.saveText(known, next, attempts, [
            ...earlier,
            ...(twin?.changes ?? (await this.misplacedResponses(message, waiting))),
            ...incoming,
          ])
        : await this.save(known, next);
    this.noteAdded(saved);
    return true;
  }

  /** Finds a stored attempt of the same text. An unreadable attempt is assumed to match. */
  private async duplicateOf(message: Message, first: MessageId | undefined, { storedAs }: Waiting) {
    const id = first ? ((await this.rows.waiting(first)).storedAs ?? first) : storedAs;
    const twin = id ? await this.rows.get(id) : undefined;
    if (twin?.type !== TEXT || twin.id === message.id || twin.erased?.hasDisappeared) return undefined;
    return message.closed || twin.closed || twin.erased || areDuplicates(message, twin) ? twin : undefined;
  }

  /** Returns the responses to a text that were attached to another text, which falsely claimed to repeat it. */
  private async misplacedResponses(message: Message, { storedAs }: Waiting): Promise<Change[]> {
    const text = storedAs && !message.closed ? contentIn(message) : undefined;
    const question = text?.type === TEXT && questionOf(text);
    if (!storedAs || !question) return [];
    const { changes = [] } = (await this.rows.get(storedAs)) ?? {};
    return changes.filter(({ content }) => content.type === RESPONSE && content.hash === question.hash);
  }

  private outlasts(message: Message, twin: Message): boolean {
    const endOf = (one: Message): Time => this.viewOf(one).disappearsAt ?? Infinity;
    return !message.closed && !twin.erased && endOf(message) > endOf(twin);
  }

  /** Stores a text with additional changes. It replaces its other attempts, and inherits their changes. */
  private async saveText(
    known: Message | undefined,
    text: Message,
    attempts: readonly MessageId[],
    incoming: readonly Change[],
  ) {
    const all = [...incoming];
    for (const target of attempts) {
      const { changes } = await this.rows.waiting(target);
      all.push(...changes);
      // The deletes stay, in case the attempt turns out to be another text.
      await this.rows.putWaiting({ target, changes: changes.filter(isDelete), storedAs: text.id });
      if (!changes.every(isDelete)) this.rows.shred(target);
    }
    const ids = [...new Set([...(text.attempts ?? []), ...attempts])].slice(0, MAX_ATTEMPTS);
    const own = all.map(change => retargeted(change, text.id));
    const named = { ...text, ...(ids.length > 0 && { attempts: ids }) };
    const changes = mergeChanges(text.changes ?? [], own, this.facts);
    const saved = await this.save(
      known,
      text.erased ? named : this.withChanges(named, changes, [...(text.changes ?? []), ...own]),
    );
    if (saved.erased)
      await eraseSigned(this.rows.write, [...attempts, ...own.filter(one => !isDelete(one)).map(({ id }) => id)]);
    if (saved.erased && own.some(({ type }) => type === EDIT)) this.rows.shred(text.id);
    return saved;
  }

  private noteAdded(saved: Message): void {
    const { id, ts, type, author } = saved;
    // The user's next text references `lastText`, which therefore must not be one that disappears.
    const isOwnText = type === TEXT && author === this.facts.self && !saved.erased?.hasDisappeared;
    if (isOwnText && this.viewOf(saved).disappearsAt === undefined && ts >= (this.chat.lastText?.ts ?? 0))
      this.chat = { ...this.chat, lastText: { id, ts } };
    // When the prefetch queue is full, older messages do not displace newer ones.
    const isWanted =
      (this.chat.unfetched?.length ?? 0) < MAX_UNFETCHED || compareHlc(saved.hlc, this.chat.last?.hlc ?? '0') >= 0;
    if (isWanted && !saved.local && filesOf(saved).some(isPrefetched))
      this.chat = { ...this.chat, unfetched: [...(this.chat.unfetched ?? []), id].slice(-MAX_UNFETCHED) };
    this.added.add(saved);
  }

  /** Redirects the changes of a send attempt to the attempt that is actually stored. */
  private async byStoredTarget(changes: Map<MessageId, Change[]>): Promise<Map<MessageId, Change[]>> {
    if (changes.size === 0 || !(await this.rows.hasWaiting())) return changes;
    const byRow = new Map<MessageId, Change[]>();
    await inBatches([...changes], async ([target, incoming]) => {
      const { storedAs = target } = await this.rows.waiting(target);
      for (const change of incoming) append(byRow, storedAs, retargeted(change, storedAs));
      if (storedAs !== target) for (const change of incoming.filter(isDelete)) append(byRow, target, change);
    });
    return byRow;
  }

  private async addChanges(target: MessageId, incoming: readonly Change[]): Promise<void> {
    const message = await this.rows.get(target);
    if (message?.erased) return this.addToTombstone(message, incoming);
    if (message && message.type !== TEXT) return;
    const waiting = message ? undefined : await this.rows.waiting(target);
    const known = message?.changes ?? waiting?.changes ?? [];
    const dated = incoming.map(one => (message && isDelete(one) ? { ...one, postedAfter: this.syncedAt } : one));
    const changes = mergeChanges(known, dated, this.facts);
    if (!message) return changes === known ? undefined : this.wait({ ...required(waiting, 'row'), changes });
    const next = this.withChanges(message, changes, [...known, ...incoming]);
    if (changes !== known || next.replacedEdits?.length !== message.replacedEdits?.length)
      await this.save(message, next);
  }

  /** An erased text keeps no changes. Its author's delete only replaces the name of the admin who was faster. */
  private async addToTombstone(tombstone: Message, incoming: readonly Change[]): Promise<void> {
    await eraseSigned(
      this.rows.write,
      incoming.filter(one => !isDelete(one)).map(({ id }) => id),
    );
    const changes = incoming.filter(one => isDelete(one) && one.author === tombstone.author);
    if (tombstone.erased?.admin && changes.length > 0) await this.save(tombstone, { ...tombstone, changes });
  }

  /** @param seen the changes from which `changes` were chosen */
  private withChanges(message: Message, changes: readonly Change[], seen: readonly Change[]): Message {
    const isReplacedEdit = ({ id, type, author }: Change): boolean =>
      type === EDIT && author === message.author && !changes.some(one => one.id === id);
    const replacedEdits = [
      ...new Set([...(message.replacedEdits ?? []), ...seen.filter(isReplacedEdit).map(({ id }) => id)]),
    ].slice(0, message.author === this.facts.self ? undefined : MAX_FOREIGN_EDITS);
    return { ...message, ...(changes.length > 0 && { changes }), ...(replacedEdits.length > 0 && { replacedEdits }) };
  }

  /**
   * Buffers the changes whose target is missing: deletes forever, others while the target can still arrive. An edit by
   * somebody who has also deleted the message can never be shown, and is dropped.
   */
  private wait({ target, changes: all, storedAs }: Waiting): Promise<void> {
    const deletes = all.filter(one => one.type === DELETE && counts('delete', one, this.facts));
    const deleters = new Set(deletes.map(({ author }) => author));
    const isVoid = ({ type, author }: Change): boolean => type === EDIT && deleters.has(author);
    const isExpired = ({ type, receivedAt }: Change): boolean =>
      type !== DELETE && receivedAt + this.retentionMs <= this.now;
    const changes = all.filter(one => !isVoid(one) && !isExpired(one));
    if (all.some(isVoid)) this.rows.shred(target);
    const due = firstReceived(changes.filter(({ type }) => type !== DELETE)) + this.retentionMs;
    return this.rows.putWaiting({ target, changes, storedAs }, due === Infinity ? undefined : due);
  }

  /**
   * Erases what is due of these messages and of their waiting changes. Returns those that an admin's delete would erase.
   * @param knowsAdmins whether the node has just confirmed who is an admin; only then are those erased too
   */
  async review(ids: readonly MessageId[], knowsAdmins: boolean): Promise<MessageId[]> {
    const unconfirmed: MessageId[] = [];
    for (const id of ids) {
      const message = await this.rows.get(id);
      if (!message) {
        await this.wait(await this.rows.waiting(id));
        continue;
      }
      const after = await this.save(message, message, knowsAdmins, this.now + DAY);
      if (!after.erased && erasedOf(this.viewOf(after))) unconfirmed.push(id);
    }
    return unconfirmed;
  }

  /** Schedules the erasure of stored messages anew, after a change of the facts on which their views depend. */
  async reevaluate(ids: readonly MessageId[]): Promise<void> {
    await inBatches([...new Set(ids)], async id => {
      const message = await this.rows.get(id);
      if (message) await this.save(message, message);
    });
  }

  /** Erases a text that another device has erased, or that the user has deleted for themselves. */
  async erase(id: MessageId, erased: Erased): Promise<void> {
    const message = await this.rows.get(id);
    if (message?.type !== TEXT || (message.erased && !erased.hasDisappeared)) return;
    await this.rows.deleteFiles(this.chat.id, message);
    await this.save(message, tombstoneOf(message, erased), true);
  }

  private viewOf(message: Message): MessageView {
    return viewOf(message, this.facts, this.now);
  }

  private async save(before: Message | undefined, next: Message, knowsAdmins = false, retryAt = this.now) {
    const view = this.viewOf(next);
    const erased = !view.isRevocable || knowsAdmins ? erasedOf(view) : undefined;
    const after = erased ? tombstoneOf(next, erased) : next;
    const due = dueOf(after, view, this.now, retryAt);
    await this.rows.put(after, due, before);
    if (erased && !before?.erased) {
      if (before) this.rows.shred(after.id);
      this.rows.shredCopies(this.chat.id);
    }
    if (erased) await this.rows.deleteFiles(this.chat.id, next);
    if (erased) await eraseSigned(this.rows.write, recordsOf(before ?? next, next));
    this.saved.push({ before, after, view, due });
    return after;
  }

  /** Updates the chat's document in memory, and returns a summary of the writes. */
  async finish(): Promise<Written> {
    const isStale = this.isStale || unreadAfter(this.chat) !== this.unreadAfter;
    this.chat = await new Summary(this.rows, this.chat, this.facts, this.now, this.env).after(this.saved, isStale);
    const changed = this.saved.filter(({ after }) => !this.added.has(after));
    const due = this.saved.reduce((first, { due = Infinity }) => Math.min(first, due), Infinity);
    return {
      chat: this.chat.id,
      added: [...this.added],
      changed: changed.map(({ after }) => after),
      outdated: changed.filter(one => this.isOutdated(one)).map(({ after }) => idOf(after)),
      due: due === Infinity ? undefined : due,
    };
  }

  private isOutdated({ before, after, view }: Saved): boolean {
    return before === after
      ? view.state !== 'shown'
      : !!after.erased || textIn(this.viewOf(required(before, 'message'))) !== textIn(view);
  }
}
