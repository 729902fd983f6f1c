/**
 * Derives what the document of a chat says about its messages: the preview, the latest reaction, the unread count,
 * mentions, reply keyboards, timers and moves. It adds what is new, and reads the stored messages again when that cannot
 * tell the result. A message whose content cannot be derived is left out, so that it does not fail the transaction.
 */
import type { MessageId, Time } from '../../../model';
import type { Environment } from '../../base/environment';
import { required } from '../../base/errors';
import { deriveIsolated } from '../../base/isolation';
import { contentIn, REACTION, TEXT, TIMER } from '../../protocol/content';
import type { ChatFacts } from '../../protocol/conversation/chat-facts';
import { latestTimer } from '../../protocol/conversation/chat-timer';
import { isDeletedOrPurged } from '../../protocol/conversation/deletes';
import type { MessageView } from '../../protocol/conversation/message-view';
import { bySignedTime } from '../../protocol/conversation/posted';
import { orderAfter, orderOf } from '../../protocol/cursors';
import { isAmendable } from '../../protocol/extensions';
import { compareHlc, timeOf } from '../../protocol/records';
import { accepts, backInList, isBeforeJoining, isOfShownType, isUnread, unreadAfter } from '../chat-state';
import type { Preview } from '../chat/summary';
import type { Chat, Message } from '../documents';
import type { Rows } from '../rows';
import { hasRow, offeredBy, shownOf } from './shown';
import { addressesUser, previewOf, viewOf } from './stored';

/** The cap on the unread count. */
export const MAX_UNREAD = 1_000;

/** How many mentions and timers the document of a chat keeps, and how many late texts. */
const KEPT = 16;
export const KEPT_LATE = 200;
/** Among how many of a chat's newest messages a reaction is shown in the list. */
const RECENT = 30;

/** A message that a transaction has written. */
export interface Saved {
  readonly before: Message | undefined;
  readonly after: Message;
  readonly view: MessageView;
  readonly due?: Time | undefined;
}

const newestOf = <T extends { readonly hlc: string }>(all: T[]): T[] =>
  all.sort((a, b) => compareHlc(a.hlc, b.hlc)).slice(-KEPT);

/** Whether a text was posted to set or remove a reply keyboard, and is not erased. */
function hasReplyKeyboard(message: Message): boolean {
  const content = message.type === TEXT && message.control && !message.closed ? contentIn(message) : undefined;
  return content?.type === TEXT && Boolean(content.keyboard?.kind);
}

export class Summary {
  constructor(
    private readonly rows: Rows,
    private chat: Chat,
    private readonly facts: ChatFacts,
    private readonly now: Time,
    private readonly env: Environment,
  ) {}

  /** @param isStale whether something has changed that concerns the other messages too */
  async after(saved: readonly Saved[], isStale: boolean): Promise<Chat> {
    let needsRecount = isStale;
    for (const one of saved) {
      this.noteMove(one.after);
      if (!one.before || !isOfShownType(one.before)) this.noteNew(one.after);
      this.count(one);
      this.noteDecrypted(one);
      if (!(await this.noteMention(one))) needsRecount = true;
      this.noteTimer(one);
      await this.noteReplyKeyboard(one);
      if (one.view.content?.type === TEXT && isAmendable(one.view.content)) this.change({ hasAmendable: true });
    }
    if (needsRecount) await this.recount();
    const previous = this.chat.last;
    await this.choosePreview(saved, isStale);
    const hasReceded = compareHlc(this.chat.last?.hlc ?? '0', previous?.hlc ?? '0') < 0;
    if (isStale || hasReceded || this.chat.reaction || saved.some(({ after }) => this.mayHaveReactions(after)))
      await this.chooseReaction();
    return this.chat;
  }

  private change(fields: Partial<Chat>): void {
    const isNew = Object.entries(fields).some(([name, value]) => this.chat[name as keyof Chat] !== value);
    if (isNew) this.chat = { ...this.chat, ...fields };
  }

  private hasRow(message: Message): boolean {
    return hasRow(this.chat, message, this.facts);
  }

  /** Whether a message has something to read. Unlike its view, this does not change when its timer expires. */
  private isReadable(message: Message): boolean {
    return this.hasRow(message) && !message.erased && !isDeletedOrPurged(message, message.changes ?? [], this.facts);
  }

  private isUnread(message: Message | undefined): boolean {
    return !!message && isUnread(this.chat, message, this.facts) && this.isReadable(message);
  }

  private noteNew(message: Message): void {
    const { id, hlc, author, local } = message;
    const { oldest = hlc, last, late = [], answered, accepted, listedUnread } = this.chat;
    this.change({ oldest: compareHlc(hlc, oldest) < 0 ? hlc : oldest });
    if (!this.hasRow(message)) return;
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
    // The mentions beyond these messages are kept as they are.
    const end = newer[2 * MAX_UNREAD - 1]?.hlc;
    const mentions = this.chat.mentions?.filter(({ hlc }) => end !== undefined && compareHlc(hlc, end) > 0) ?? [];
    for (const message of newer)
      if (await this.isMention(message)) mentions.push({ author: message.author, hlc: message.hlc });
    if (JSON.stringify(newestOf(mentions)) !== JSON.stringify(this.chat.mentions ?? []))
      this.change({ mentions: newestOf(mentions) });
    for (const { id } of this.chat.late ?? []) {
      const message = await this.rows.get(id);
      if (!message || !this.isReadable(message))
        this.change({ late: required(this.chat.late, 'late').filter(one => one.id !== id) });
    }
  }

  private async choosePreview(saved: readonly Saved[], isStale: boolean): Promise<void> {
    const { last } = this.chat;
    const latest = [...new Map(saved.map(({ after }) => [after.id, after])).values()];
    const hasMoved = latest.some(one => one.id === last?.id && (one.hlc !== last.hlc || !this.hasRow(one)));
    if (isStale || hasMoved) return this.previewNewest();
    const newer = latest.filter(one => (!last || orderOf(one) >= orderOf(last)) && this.hasRow(one));
    if (newer.length === 0) return;
    const newest = newer.reduce((a, b) => (orderOf(a) > orderOf(b) ? a : b));
    const preview = deriveIsolated(this.env, () => this.previewOf(newest));
    return preview ? this.setPreview(preview) : this.previewNewest();
  }

  private async previewNewest(): Promise<void> {
    const shownPreview = (one: Message) => this.shownOf(one) && deriveIsolated(this.env, () => this.previewOf(one));
    const newest = await this.rows.newest(one => shownPreview(one) !== undefined);
    this.setPreview(newest && shownPreview(newest));
  }

  private previewOf(message: Message): Preview {
    return previewOf(message, viewOf(message, this.facts, this.now));
  }

  private setPreview(last: Preview | undefined): void {
    if (JSON.stringify(last) !== JSON.stringify(this.chat.last))
      this.change({ last, time: last ? timeOf(last.hlc) : this.chat.time });
  }

  private mayHaveReactions({ author, changes }: Message): boolean {
    return !!changes?.some(({ type }) => type === REACTION) && this.facts.isMine(author);
  }

  private async chooseReaction(): Promise<void> {
    const texts = (await this.rows.recent(RECENT)).filter(one => this.mayHaveReactions(one));
    const reaction = texts
      .flatMap(text => this.shownOf(text)?.reactions.reactors ?? [])
      .filter(({ user, hlc }) => !this.facts.isMine(user) && compareHlc(hlc, this.chat.last?.hlc ?? '0') > 0)
      .map(({ user, hlc, emoji }) => ({ author: user, hlc, emoji }))
      .sort((a, b) => compareHlc(a.hlc, b.hlc))
      .at(-1);
    if (JSON.stringify(reaction) !== JSON.stringify(this.chat.reaction)) this.change({ reaction });
  }

  private shownOf(message: Message): MessageView | undefined {
    return deriveIsolated(this.env, () => shownOf(this.chat, message, this.facts, this.now));
  }

  /** Whether an unread message mentions the user, or replies to one of her messages. */
  private async isMention(message: Message, view?: MessageView): Promise<boolean> {
    const find = async (id: MessageId) => this.rows.get((await this.rows.waiting(id)).storedAs ?? id);
    // Only a text with items or an edit can address the user.
    const mayAddress = message.control !== '' || message.changes !== undefined;
    if (!mayAddress || !this.isUnread(message)) return false;
    const derived = view ?? deriveIsolated(this.env, () => viewOf(message, this.facts, this.now));
    return derived !== undefined && addressesUser(derived, this.facts, find);
  }

  /** Adds a new mention. Returns false if the mentions must be found again. */
  private async noteMention({ before, after, view }: Saved): Promise<boolean> {
    const { mentions = [], unread } = this.chat;
    // An unread reply may have been stored before this text of the user.
    const isNewTarget = !before || before.attempts !== after.attempts;
    if (unread > 0 && isNewTarget && !this.facts.peer && this.facts.isMine(after.author)) return false;
    const { author, hlc } = before ?? after;
    const wasListed = mentions.some(one => one.hlc === hlc && one.author === author);
    if (!(await this.isMention(after, view))) return !wasListed;
    if (!wasListed) this.change({ mentions: newestOf([...mentions, { author, hlc: after.hlc }]) });
    return !wasListed || hlc === after.hlc;
  }

  /** The keyboards depend on no facts: whether such a text is shown is decided when it is read. */
  private async noteReplyKeyboard({ after }: Saved): Promise<void> {
    const { replyKeyboards = [] } = this.chat;
    const known = replyKeyboards.find(({ author }) => author === after.author);
    const setsKeyboard = hasReplyKeyboard(after);
    if (known?.id !== after.id && !(setsKeyboard && compareHlc(after.hlc, known?.hlc ?? '0') > 0)) return;
    const text = setsKeyboard
      ? after
      : await this.rows.newest(
          one => one.author === after.author && deriveIsolated(this.env, () => hasReplyKeyboard(one)) === true,
        );
    const own = text ? [{ id: text.id, hlc: text.hlc, author: text.author }] : [];
    this.change({ replyKeyboards: newestOf([...replyKeyboards.filter(one => one !== known), ...own]) });
  }

  private noteMove(message: Message): void {
    const { author, hlc } = message;
    const to = offeredBy(message);
    if (!to || this.chat.peer) return;
    const { moves = [] } = this.chat;
    const known = moves.find(one => one.author === author);
    if (known && (known.to === to ? known.hlc === hlc : compareHlc(known.hlc, hlc) > 0)) return;
    const move = { author, hlc, to, isOwn: this.facts.isMine(author) };
    this.change({ moves: [...moves.filter(one => one !== known), move].sort((a, b) => compareHlc(a.hlc, b.hlc)) });
  }

  private noteTimer({ after: { id, ts }, view: { content } }: Saved): void {
    if (content?.type !== TIMER) return;
    const all = [...(this.chat.timers ?? []).filter(one => one.id !== id), { id, ts, content }].sort(bySignedTime);
    const latest = latestTimer(all, this.now);
    const from = latest ? all.indexOf(latest) : 0;
    this.change({ timers: all.slice(from, from + KEPT) });
  }
}
