/** The sliding window of a chat's messages that is loaded for display. */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { ChatId, MessageId } from '../../model';
import { reportIfUnexpected } from '../base/errors';
import { LAST, orderAfter, orderOf, orderBefore } from '../protocol/cursors';
import type { Message } from '../store/documents';
import { isNeverShown } from '../store/rows';
import type { History } from '../sync/history';
import { isComplete, syncedFrom } from '../sync/history-state';
import type { Session } from '../sync/session';

export const STEP = 50;
/** How many messages a chat opens with: two screens of a phone. */
export const FIRST_STEP = 20;
const MAX = 300;
/** The maximum number of pages fetched for one step back. */
const MAX_PAGES = 5;
/** The page size when catching up on events that were missed while the chat was open. */
const MISSED_PAGE = 250;

export class Window {
  private readonly shown = signal<readonly Message[]>([]);
  private readonly before = signal<'more' | 'loading' | 'end'>('loading');
  private readonly after = signal(false);
  private readonly stop: () => void;
  private isCatchingUp = false;

  /** The messages in the window, oldest first. */
  readonly messages: ReadonlySignal<readonly Message[]> = this.shown;
  readonly earlier: ReadonlySignal<'more' | 'loading' | 'end'> = this.before;
  /** Whether there are newer messages than those shown. */
  readonly later: ReadonlySignal<boolean> = this.after;

  /** @param appended called with the messages that were appended, before they are rendered */
  constructor(
    private readonly session: Session,
    private readonly history: History,
    private readonly chat: ChatId,
    private readonly appended: (messages: readonly Message[]) => void,
  ) {
    this.stop = session.store.onMessages(written => {
      if (written.chat !== chat) return;
      this.replace(written.changed);
      this.add(written.added);
    });
  }

  close(): void {
    this.stop();
  }

  private get number(): number {
    return this.session.store.tables.chat.requiredNumber(this.chat);
  }

  private get first(): string {
    const first = this.shown.peek()[0];
    return first ? orderOf(first) : LAST;
  }

  /** Shows the newest local messages first, and then those fetched from the node. */
  async showNewest(count = STEP): Promise<void> {
    this.shown.value = await this.session.store.db.messagesBefore(this.number, LAST, count);
    this.after.value = false;
    await this.fill(this.first);
    this.before.value = 'more';
    if (this.shown.peek().length < count) await this.showEarlier();
  }

  /** Fetches the messages back to a sort position if this device lacks them, and shows none of them yet. */
  async fetchBackTo(order: string): Promise<void> {
    this.after.value = true;
    await this.fill(order);
  }

  async showEarlier(): Promise<void> {
    this.before.value = 'loading';
    const reached = await this.fill();
    const older = await this.session.store.db.messagesBefore(this.number, this.first, STEP);
    const all = merge(older, this.shown.peek());
    this.after.value ||= all.length > MAX;
    this.shown.value = all.slice(0, MAX);
    this.before.value = older.length === 0 && reached ? 'end' : 'more';
  }

  async showLater(): Promise<void> {
    const last = this.shown.peek().at(-1);
    if (!this.after.peek() || !last) return;
    const newer = await this.session.store.db.messagesAfter(this.number, orderOf(last), STEP);
    this.after.value = newer.length === STEP;
    this.shown.value = merge(this.shown.peek(), newer).slice(-MAX);
    this.before.value = 'more';
  }

  async show(id: MessageId): Promise<void> {
    if (this.shown.peek().some(message => message.id === id || message.local === id)) return;
    const message = await this.find(id);
    if (!message) return;
    const place = orderAfter(message.hlc);
    const before = await this.session.store.db.messagesBefore(this.number, place, STEP);
    const after = await this.session.store.db.messagesAfter(this.number, place, STEP);
    this.after.value = after.length === STEP;
    this.shown.value = merge(before, after);
    this.before.value = 'more';
  }

  /** Finds a stored message by its final id or its outbox id. */
  async find(id: MessageId): Promise<Message | undefined> {
    return (await this.session.store.db.message(this.number, id)) ?? (await this.sentAs(id));
  }

  /** Finds a message of the user by the id that it had in the outbox, for which the database has no index. */
  private async sentAs(local: MessageId): Promise<Message | undefined> {
    for await (const page of this.session.store.db.pagesBack(this.number)) {
      const found = page.find(message => message.local === local);
      if (found) return found;
    }
    return undefined;
  }

  /** The sort position of the stored message that is a whole step before the window; the lowest one without it. */
  private async oneStepBack(): Promise<string> {
    const older = await this.session.store.db.messagesBefore(this.number, this.first, STEP);
    return older[0] && older.length === STEP ? orderOf(older[0]) : '';
  }

  /**
   * Fetches the messages back to a sort position, or else one step before the window, if this device may lack some.
   * Returns whether nothing more can be fetched.
   */
  private async fill(order?: string, texts = STEP): Promise<boolean> {
    const { chat } = this.session.store.tables;
    for (let pages = 0; pages < MAX_PAGES; pages++) {
      const stored = chat.peekRequired(this.chat);
      if (isComplete(this.session, stored)) return true;
      const from = syncedFrom(this.session, stored);
      if (from !== undefined && orderBefore(from) <= (order ?? (await this.oneStepBack()))) return false;
      try {
        await this.history.fetchEarlier(this.chat, texts);
      } catch (e) {
        reportIfUnexpected(this.session.env, e);
        return true; // Offline: only the stored messages are available.
      }
    }
    return false;
  }

  private replace(changed: readonly Message[]): void {
    const known = new Set(this.shown.peek().map(({ id }) => id));
    const here = changed.filter(({ id }) => known.has(id));
    if (here.length > 0) this.shown.value = merge(this.shown.peek(), here).filter(isKept);
  }

  /** Inserts the messages that fall within the window, or at an end of the chat that the window includes. */
  private add(messages: readonly Message[]): void {
    const known = this.shown.peek();
    const first = known[0] && orderOf(known[0]);
    const newest = known.at(-1);
    const last = newest && orderOf(newest);
    const isAfter = (message: Message): boolean => last === undefined || orderOf(message) > last;
    const isOfOthers = (message: Message): boolean => message.author !== this.session.self;
    if (
      last &&
      !this.after.peek() &&
      messages.some(one => isAfter(one) && isOfOthers(one)) &&
      this.mayHaveGapAfter(last)
    )
      this.session.background(this.catchUp(last));
    const fitting = messages.filter(message =>
      isAfter(message)
        ? !this.after.peek() && !(this.isCatchingUp && isOfOthers(message))
        : (first !== undefined && orderOf(message) >= first) || this.before.peek() === 'end',
    );
    if (fitting.length === 0) return;
    const all = merge(known, fitting).filter(isKept);
    this.shown.value = all.slice(-MAX);
    if (all.length > MAX && this.before.peek() === 'end') this.before.value = 'more';
    this.appended(fitting.filter(isAfter));
  }

  /** Whether events were missed, and the chat was not compared back to a sort position since. */
  private mayHaveGapAfter(order: string): boolean {
    const stored = this.session.store.tables.chat.peekRequired(this.chat);
    const from = syncedFrom(this.session, stored);
    const isOpening = this.before.peek() === 'loading';
    return !isOpening && !isComplete(this.session, stored) && (from === undefined || orderBefore(from) > order);
  }

  /** Extends the window after its last message without a gap, which would mark unfetched messages as read. */
  private async catchUp(last: string): Promise<void> {
    if (this.isCatchingUp) return;
    this.isCatchingUp = true;
    try {
      await this.fill(last, MISSED_PAGE);
      const newer = await this.session.store.db.messagesAfter(this.number, last, STEP);
      // The window may have moved meanwhile.
      if (!this.shown.peek().some(message => orderOf(message) === last)) return;
      this.after.value = newer.length === STEP;
      const older = this.shown.peek().filter(message => orderOf(message) <= last);
      this.shown.value = merge(older, newer).slice(-MAX);
      this.appended(newer);
    } finally {
      this.isCatchingUp = false;
    }
  }
}

/** The window omits the messages that are never shown, as database pages do. */
const isKept = (message: Message): boolean => !isNeverShown(message);

/** Merges two lists in order; for duplicates, `others` wins. */
function merge(messages: readonly Message[], others: readonly Message[]): Message[] {
  const all = new Map([...messages, ...others].map(message => [message.id, message]));
  return [...all.values()].sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1));
}
