/** One transaction on the messages of a chat: it applies changes, erases, and keeps the chat's document in step. */
import type { MessageId, Time } from '../../../model';
import { append } from '../../base/lists';
import { DAY } from '../../base/time';
import { contentIn, DELETE, EDIT, filesOf, isChange, SHARED, targetsOf, TEXT, TIMER } from '../../protocol/content';
import { type ChatFacts, mayWrite } from '../../protocol/conversation/chat-facts';
import { latestTimer } from '../../protocol/conversation/chat-timer';
import { erasedOf, type MessageView } from '../../protocol/conversation/message-view';
import { bySignedTime, type Erased } from '../../protocol/conversation/posted';
import { GRANT } from '../../protocol/e2ee/grant';
import { KEY_REQUEST } from '../../protocol/e2ee/key-request';
import { compareHlc, timeOf } from '../../protocol/records';
import { isDeleted, isShown, isUnread } from '../chat-state';
import type { Change, Chat, Message } from '../documents';
import type { Rows } from '../rows';
import type { Written } from '../store';
import { changeOf, dueOf, firstReceived, idOf, isFetchedUnasked, mergeChanges, previewOf, remainsOf, textIn, viewOf } from './stored';

/** How many mentions and timers the document of a chat keeps. */
const KEPT = 16;
/** How many messages of a chat can wait for the device to fetch their files. */
const MAX_UNFETCHED = 200;
/** How many messages are read and written at the same time. */
const BATCH = 256;

interface Saved {
  readonly before: Message | undefined;
  readonly after: Message;
  readonly view: MessageView;
  readonly due?: Time | undefined;
}

/** The rows of different messages are independent, so no request waits for the answer to another. */
async function inBatches<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  for (let at = 0; at < items.length; at += BATCH) await Promise.all(items.slice(at, at + BATCH).map(work));
}

export class Update {
  private readonly saved: Saved[] = [];
  private readonly added = new Set<Message>();

  /** @param keptMs for how long a node may still deliver a message */
  constructor(
    private readonly rows: Rows,
    public chat: Chat,
    private readonly facts: ChatFacts,
    private readonly now: Time,
    private readonly keptMs: number,
  ) {}

  /** Stores messages. A stored message is replaced only by its decrypted version, and an erased one never. */
  async add(messages: readonly Message[]): Promise<void> {
    const changes = new Map<MessageId, Change[]>();
    const others = new Map<MessageId, Message>();
    const hasUndecrypted = await this.rows.hasUndecrypted();
    for (const message of messages.filter(one => !isDeleted(this.chat, one))) {
      const { id, type, closed } = message;
      const content = !closed && (isChange(type) || type === TIMER) ? contentIn(message) : undefined;
      if (closed || this.hasRow(message, content !== undefined)) {
        if (!closed || !others.has(id)) others.set(id, message);
        continue;
      }
      others.delete(id);
      if (hasUndecrypted) await this.remove(id);
      for (const target of targetsOf(content)) append(changes, target, changeOf(message, content!, target, this.now));
    }
    const hasWaiting = await this.rows.hasWaiting();
    await inBatches([...others.values()], async message => {
      if (await this.addMessage(message, changes.get(message.id) ?? [], hasWaiting)) changes.delete(message.id);
    });
    await inBatches([...changes], ([target, news]) => this.addChanges(target, news));
  }

  /** Whether a readable message is stored by itself. A change is stored with its target, and some count for nothing. */
  private hasRow({ type, author, hlc, encrypted }: Message, isWellFormed: boolean): boolean {
    if (type === TIMER) return isWellFormed && encrypted && this.chat.peer !== undefined;
    if (isChange(type) || type === SHARED || type === GRANT || type === KEY_REQUEST) return false;
    return this.chat.kind !== 'channel' || mayWrite(this.facts, author, hlc);
  }

  /** Removes the undecrypted version of a message that has no row of its own. */
  private async remove(id: MessageId): Promise<void> {
    const before = await this.rows.get(id);
    if (!before) return;
    await this.rows.delete(id);
    const after = remainsOf(before, { hasDisappeared: true });
    if (isShown(before)) this.saved.push({ before, after, view: this.viewOf(after) });
  }

  private async addMessage(message: Message, news: readonly Change[], hasWaiting: boolean): Promise<boolean> {
    const known = await this.rows.get(message.id);
    if (known && (!known.closed || message.closed === 'waiting' || message.closed === known.closed)) return false;
    const { id, ts, type, author } = message;
    // The next text names this one, and must not name one that will be gone.
    const isOwnText = type === TEXT && author === this.facts.self;
    if (isOwnText && this.viewOf(message).disappearsAt === undefined && ts >= (this.chat.lastText?.ts ?? 0))
      this.chat = { ...this.chat, lastText: { id, ts } };
    const waiting = hasWaiting ? await this.rows.waiting(message.id) : [];
    if (waiting.length > 0) await this.rows.putWaiting({ target: message.id, changes: [] });
    const changes = message.type === TEXT ? mergeChanges(known?.changes ?? waiting, news) : [];
    const saved = await this.save(known, this.withChanges(message, changes, [...(known?.changes ?? waiting), ...news]));
    if (saved.erased && waiting.some(({ type }) => type === EDIT)) this.rows.shred(id);
    // Older messages do not displace newer ones.
    const isWanted =
      (this.chat.unfetched?.length ?? 0) < MAX_UNFETCHED || compareHlc(saved.hlc, this.chat.last?.hlc ?? '0') >= 0;
    if (isWanted && !saved.local && filesOf(saved).some(isFetchedUnasked))
      this.chat = { ...this.chat, unfetched: [...(this.chat.unfetched ?? []), id].slice(-MAX_UNFETCHED) };
    this.added.add(saved);
    return true;
  }

  private async addChanges(target: MessageId, news: readonly Change[]): Promise<void> {
    const message = (await this.rows.get(target)) ?? this.erasedPreview(target, news);
    if (message && (message.type !== TEXT || message.erased)) return;
    const known = message ? (message.changes ?? []) : await this.rows.waiting(target);
    const changes = mergeChanges(known, news);
    if (!message) return changes === known ? undefined : this.wait(target, changes);
    const next = this.withChanges(message, changes, [...known, ...news]);
    if (changes !== known || next.replacedEdits?.length !== message.replacedEdits?.length)
      await this.save(message, next);
  }

  /** @param seen the changes from which `changes` were chosen */
  private withChanges(message: Message, changes: readonly Change[], seen: readonly Change[]): Message {
    const { self } = this.facts;
    const isReplacedEdit = ({ id, type, author }: Change): boolean =>
      type === EDIT && author === self && message.author === self && !changes.some(one => one.id === id);
    const replacedEdits = [
      ...new Set([...(message.replacedEdits ?? []), ...seen.filter(isReplacedEdit).map(({ id }) => id)]),
    ];
    return { ...message, ...(changes.length > 0 && { changes }), ...(replacedEdits.length > 0 && { replacedEdits }) };
  }

  /** The text of the preview, if only the node's list has brought it, and no node has it any longer. */
  private erasedPreview(target: MessageId, news: readonly Change[]): Message | undefined {
    const { id, author, hlc, encrypted = false } = this.chat.last ?? {};
    if (id !== target || !news.some(one => one.isErasure && one.author === author)) return undefined;
    return { id, author: author!, hlc: hlc!, ts: timeOf(hlc!), type: TEXT, text: '', control: '', encrypted };
  }

  /**
   * Keeps the changes of a message that is not here: deletes for ever, the others while it can still arrive. An edit by
   * somebody who has also deleted the message can never be shown, so it goes at once.
   */
  private wait(target: MessageId, all: readonly Change[]): Promise<void> {
    const deleters = new Set(all.filter(({ type }) => type === DELETE).map(({ author }) => author));
    const isVoid = ({ type, author }: Change): boolean => type === EDIT && deleters.has(author);
    const isExpired = ({ type, receivedAt }: Change): boolean =>
      type !== DELETE && receivedAt + this.keptMs <= this.now;
    const changes = all.filter(one => !isVoid(one) && !isExpired(one));
    if (all.some(isVoid)) this.rows.shred(target);
    const due = firstReceived(changes.filter(({ type }) => type !== DELETE)) + this.keptMs;
    return this.rows.putWaiting({ target, changes }, due === Infinity ? undefined : due);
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
        await this.wait(id, await this.rows.waiting(id));
        continue;
      }
      const after = await this.save(message, message, knowsAdmins, this.now + DAY);
      if (!after.erased && erasedOf(this.viewOf(after))) unconfirmed.push(id);
    }
    return unconfirmed;
  }

  /** Erases a text that another device has erased. */
  async erase(id: MessageId, erased: Erased): Promise<void> {
    const message = await this.rows.get(id);
    if (message?.type !== TEXT || message.erased) return;
    await this.rows.deleteFiles(this.chat.id, message);
    await this.save(message, remainsOf(message, erased), true);
  }

  private viewOf(message: Message): MessageView {
    return viewOf(message, this.facts, this.now);
  }

  private async save(before: Message | undefined, next: Message, knowsAdmins = false, retryAt = this.now) {
    const view = this.viewOf(next);
    const erased = !view.admin || knowsAdmins ? erasedOf(view) : undefined;
    const after = erased ? remainsOf(next, erased) : next;
    const due = dueOf(after, view, this.now, retryAt);
    await this.rows.put(after, due);
    if (erased && !before?.erased) {
      if (before) this.rows.shred(after.id);
      this.rows.shredCopies(this.chat.id);
    }
    if (erased) await this.rows.deleteFiles(this.chat.id, next);
    this.saved.push({ before, after, view, due });
    return after;
  }

  /** Makes the preview show the stored version of its message, which may have changed since it was read. */
  async checkPreview(): Promise<void> {
    const { last } = this.chat;
    const message = last?.id && (await this.rows.get(last.id));
    if (message) await this.follow(message, this.viewOf(message));
  }

  /** Updates the chat's document in memory, and says what was written. */
  async finish(): Promise<Written> {
    for (const one of this.saved) {
      this.chat = this.withTimer(this.withMention(this.withoutUnread(this.chat, one), one), one);
      await this.follow(one.after, one.view);
    }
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
    return before === after ? view.state !== 'shown' : !!after.erased || textIn(this.viewOf(before!)) !== textIn(view);
  }

  private async follow({ author, hlc, ...rest }: Message, view: MessageView): Promise<void> {
    const { last } = this.chat;
    if (last?.hlc !== hlc || last.author !== author || (last.id ?? rest.id) !== rest.id) return;
    if (view.state !== 'disappeared') {
      const next = previewOf({ author, hlc, ...rest }, view);
      if (JSON.stringify(next) !== JSON.stringify(last)) this.chat = { ...this.chat, last: next };
      return;
    }
    const earlier = await this.rows.newest(
      one =>
        isShown(one) &&
        !this.facts.blocked(one.author) &&
        !isDeleted(this.chat, one) &&
        this.viewOf(one).state !== 'disappeared',
    );
    this.chat = {
      ...this.chat,
      last: earlier && previewOf(earlier, this.viewOf(earlier)),
      time: earlier ? timeOf(earlier.hlc) : this.chat.time,
    };
  }

  private withoutUnread(chat: Chat, { before, view }: Saved): Chat {
    if (view.state !== 'disappeared') return chat;
    const wasCounted =
      before && isShown(before) && isUnread(chat, before, this.facts.self) && !this.facts.blocked(before.author);
    return { ...chat, hasDisappeared: true, unread: Math.max(0, chat.unread - (wasCounted ? 1 : 0)) };
  }

  private withMention(chat: Chat, { after, view }: Saved): Chat {
    const { author, hlc } = after;
    const { mentions = [] } = chat;
    const others = mentions.filter(one => one.hlc !== hlc || one.author !== author);
    const counts = view.mentionsUser && isUnread(chat, after, this.facts.self) && !this.facts.blocked(author);
    if (counts === others.length < mentions.length) return chat;
    const all = counts ? [...others, { author, hlc }].sort((a, b) => compareHlc(a.hlc, b.hlc)) : others;
    return { ...chat, mentions: all.slice(-KEPT) };
  }

  private withTimer(chat: Chat, { after: { id, ts }, view: { content } }: Saved): Chat {
    if (content?.type !== TIMER) return chat;
    const all = [...(chat.timers ?? []).filter(one => one.id !== id), { id, ts, content }].sort(bySignedTime);
    const from = Math.max(0, all.indexOf(latestTimer(all, this.now)!));
    return { ...chat, timers: all.slice(from, from + KEPT) };
  }
}
