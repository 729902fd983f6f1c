/**
 * Derives what the document of a chat says about its messages: the preview, the unread count, mentions and timers. It
 * does not matter in which order the messages were stored, or where they came from.
 */
import type { MessageId, Time } from '../../../model';
import { required } from '../../base/errors';
import { TEXT, TIMER } from '../../protocol/content';
import type { ChatFacts } from '../../protocol/conversation/chat-facts';
import { latestTimer } from '../../protocol/conversation/chat-timer';
import { isDeletedOrPurged } from '../../protocol/conversation/deletes';
import type { MessageView } from '../../protocol/conversation/message-view';
import { bySignedTime } from '../../protocol/conversation/posted';
import { orderAfter, orderOf } from '../../protocol/cursors';
import { isAmendable } from '../../protocol/extensions';
import { compareHlc, timeOf } from '../../protocol/records';
import { accepts, backInList, isBeforeJoining, isShown, isUnread, isVisible, unreadAfter } from '../chat-state';
import type { Chat, Message } from '../documents';
import type { Rows } from '../rows';
import { addressesUser, previewOf, viewOf } from './stored';

/** The cap on the unread count. */
export const MAX_UNREAD = 1_000;

/** How many mentions and timers the document of a chat keeps, and how many late texts. */
const KEPT = 16;
export const KEPT_LATE = 200;

/** A message that a transaction has written. */
export interface Saved {
  readonly before: Message | undefined;
  readonly after: Message;
  readonly view: MessageView;
  readonly due?: Time | undefined;
}

export class Summary {
  constructor(
    private readonly rows: Rows,
    private chat: Chat,
    private readonly facts: ChatFacts,
    private readonly now: Time,
  ) {}

  /** @param isStale whether something has changed that concerns the other messages too */
  async after(saved: readonly Saved[], isStale: boolean): Promise<Chat> {
    for (const one of saved) {
      if (!one.before || !isShown(one.before)) this.noteNew(one.after);
      this.count(one);
      this.noteDecrypted(one);
      await this.noteMention(one);
      this.noteTimer(one);
      this.noteReplyKeyboard(one);
      if (one.view.content?.type === TEXT && isAmendable(one.view.content)) this.change({ hasAmendable: true });
    }
    if (isStale) await this.recount();
    await this.choosePreview(saved, isStale);
    return this.chat;
  }

  private change(fields: Partial<Chat>): void {
    const isNew = Object.entries(fields).some(([name, value]) => this.chat[name as keyof Chat] !== value);
    if (isNew) this.chat = { ...this.chat, ...fields };
  }

  private isVisible(message: Message): boolean {
    return isVisible(this.chat, this.facts, message);
  }

  /** Whether a message has something to read. Unlike its view, this does not change when its timer expires. */
  private isReadable(message: Message): boolean {
    return this.isVisible(message) && !message.erased && !isDeletedOrPurged(message, message.changes ?? [], this.facts);
  }

  private isUnread(message: Message | undefined): boolean {
    if (!message || this.facts.wasSelf?.(message.author)) return false;
    return isUnread(this.chat, message, this.facts.self) && this.isReadable(message);
  }

  private noteNew(message: Message): void {
    const { id, hlc, author, local } = message;
    const { oldest = hlc, last, late = [], answered, accepted, listedUnread } = this.chat;
    this.change({ oldest: compareHlc(hlc, oldest) < 0 ? hlc : oldest });
    if (!this.isVisible(message)) return;
    const isOwn = author === this.facts.self;
    this.change({
      accepted: accepted || (isOwn && accepts(this.chat, hlc)),
      ...(!answered && last && (last.author === this.facts.self) !== isOwn && { answered: true }),
    });
    if (message.late && !this.isUnread(message)) this.change({ late: [...late, { id, hlc }].slice(-KEPT_LATE) });
    if (listedUnread && this.isUnread(message) && compareHlc(hlc, listedUnread.upTo) > 0)
      this.change({ listedUnread: { ...listedUnread, count: listedUnread.count + 1 } });
    const isNewest = compareHlc(hlc, last?.hlc ?? '0') > 0;
    if (isBeforeJoining(this.chat, message) || !(isNewest || message.late || this.isUnread(message))) return;
    // The user's own message does not unarchive a chat, which may have been archived while it was in the outbox.
    this.change(local ? { unlisted: false } : backInList(this.chat, this.now, message.late ? undefined : message));
  }

  private count({ before, after }: Saved): void {
    const { unread, late } = this.chat;
    this.change({ unread: Math.max(0, unread + Number(this.isUnread(after)) - Number(this.isUnread(before))) });
    if (late?.some(({ id }) => id === after.id) && !this.isReadable(after))
      this.change({ late: late.filter(({ id }) => id !== after.id) });
  }

  /** A text that the user has read past while it was waiting for its key becomes unread. */
  private noteDecrypted({ after }: Saved): void {
    const { id, hlc, closed } = after;
    const { skipped, late = [] } = this.chat;
    if (closed === 'waiting' || !skipped?.some(one => one.id === id)) return;
    this.change({ skipped: skipped.filter(one => one.id !== id) });
    if (closed || !this.isReadable(after)) return;
    this.change({
      ...backInList(this.chat, this.now),
      late: [...late.filter(one => one.id !== id), { id, hlc }].slice(-KEPT_LATE),
    });
  }

  private async recount(): Promise<void> {
    const newer = await this.rows.after(orderAfter(unreadAfter(this.chat)), 2 * MAX_UNREAD);
    this.change({ unread: newer.filter(message => this.isUnread(message)).length });
    for (const { id } of this.chat.late ?? []) {
      const message = await this.rows.get(id);
      if (!message || !this.isReadable(message))
        this.change({ late: required(this.chat.late, 'late').filter(one => one.id !== id) });
    }
  }

  private async choosePreview(saved: readonly Saved[], isStale: boolean): Promise<void> {
    const { last } = this.chat;
    const latest = [...new Map(saved.map(({ after }) => [after.id, after])).values()];
    const hasMoved = latest.some(one => one.id === last?.id && (one.hlc !== last.hlc || !this.isVisible(one)));
    const fits = (one: Message): boolean => this.isVisible(one) && this.viewOf(one).state !== 'disappeared';
    if (isStale || hasMoved) return this.preview(await this.rows.newest(fits));
    const newer = latest.filter(one => (!last || orderOf(one) >= orderOf(last)) && this.isVisible(one));
    if (newer.length > 0) this.preview(newer.reduce((a, b) => (orderOf(a) > orderOf(b) ? a : b)));
  }

  private preview(message: Message | undefined): void {
    const last = message && previewOf(message, this.viewOf(message));
    if (JSON.stringify(last) !== JSON.stringify(this.chat.last))
      this.change({ last, time: last ? timeOf(last.hlc) : this.chat.time });
  }

  private viewOf(message: Message): MessageView {
    return viewOf(message, this.facts, this.now);
  }

  /** A reply to one of the user's messages counts as a mention. */
  private async noteMention({ after, view }: Saved): Promise<void> {
    const { author, hlc } = after;
    const { mentions = [] } = this.chat;
    const others = mentions.filter(one => one.hlc !== hlc || one.author !== author);
    const find = async (id: MessageId) => this.rows.get((await this.rows.waiting(id)).storedAs ?? id);
    const counts = this.isUnread(after) && (await addressesUser(view, this.facts, find));
    if (counts === others.length < mentions.length) return;
    const all = counts ? [...others, { author, hlc }].sort((a, b) => compareHlc(a.hlc, b.hlc)) : others;
    this.change({ mentions: all.slice(-KEPT) });
  }

  private noteReplyKeyboard({ after, view: { content } }: Saved): void {
    if (content?.type !== TEXT || !content.keyboard?.kind || !this.isVisible(after)) return;
    const { id, hlc, author } = after;
    const all = [...(this.chat.replyKeyboards ?? []), { id, hlc, author }].sort((a, b) => compareHlc(a.hlc, b.hlc));
    const newest = all.filter(one => one === all.findLast(other => other.author === one.author));
    this.change({ replyKeyboards: newest.slice(-KEPT) });
  }

  private noteTimer({ after: { id, ts }, view: { content } }: Saved): void {
    if (content?.type !== TIMER) return;
    const all = [...(this.chat.timers ?? []).filter(one => one.id !== id), { id, ts, content }].sort(bySignedTime);
    const latest = latestTimer(all, this.now);
    const from = latest ? all.indexOf(latest) : 0;
    this.change({ timers: all.slice(from, from + KEPT) });
  }
}
