/** Typing indicators. They are never stored, and are disabled together with read receipts. */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { Address, ChatId, Time } from '../../model';
import { Cache } from '../base/cache';
import type { Cancel } from '../base/environment';
import { tolerate } from '../base/errors';
import type { People } from '../sync/people';
import { pathOf, signalContent } from '../protocol/records';
import type { Session } from '../sync/session';
import { computedFor } from '../base/signals';
import { checkSignal, type WireSignal } from '../protocol/wire';

const SHOWN_MS = 7_000;
/** The minimum interval between typing signals. Nodes ignore one signed within 3 seconds of the previous one. */
const THROTTLE_MS = 4_000;
const FRESH_MS = 30_000;
/** The maximum number of people shown as typing, across all chats. */
const MAX_TYPING = 64;
const REMEMBERED = 1_000;

interface Typist {
  readonly chat: ChatId;
  readonly author: Address;
  readonly ts: Time;
}

export class Typing {
  /** The people who are typing in a chat, earliest first. The list keeps its identity while it is unchanged. */
  readonly in: (chat: ChatId) => ReadonlySignal<readonly Address[]> = computedFor((id, old) => {
    const now = this.typists.value
      .filter(({ chat, author }) => chat === id && this.isOn && !this.people.at(author).value.blocked)
      .map(({ author }) => author);
    return old?.join() === now.join() ? old : now;
  });

  /** The people who are typing, each in at most one chat. */
  private readonly typists = signal<readonly Typist[]>([]);
  /** The signed time of each person's last signal or message. A signal may arrive after its message, or twice. */
  private readonly latest = new Cache<Address, Time>(REMEMBERED);
  private readonly timers = new Map<Address, Cancel>();
  private sentAt = 0;

  constructor(
    private readonly session: Session,
    private readonly people: People,
  ) {
    const { store } = session;
    store.tabs.subscribe(({ typing }) => typing && this.show(typing));
    store.onMessages(({ added }) => added.forEach(({ author, ts }) => this.wrote(author, ts)));
  }

  stop(): void {
    this.timers.forEach(cancelTimer => cancelTimer());
  }

  private get isOn(): boolean {
    return this.session.store.tables.settings.get('settings')?.tellReads ?? true;
  }

  /** Sends a typing indicator. It is throttled, and never retried. */
  send(id: ChatId): void {
    const { api, store, self } = this.session;
    const chat = store.tables.chat.at(id).peek();
    if (!this.isOn || !chat?.accepted || chat.kind === 'channel' || chat.peer === self) return;
    if (Math.abs(this.session.env.now() - this.sentAt) < THROTTLE_MS) return;
    this.sentAt = this.session.env.now();
    api
      .prepare('POST', `${pathOf(chat)}/signal`, {}, 'signal', signalContent(id, chat.peer))
      .then(write => api.write(write))
      .catch(tolerate(this.session.env));
  }

  /** Handles a typing indicator from the node, and forwards it to the other tabs. Throws if it is forged. */
  take(wire: WireSignal): void {
    const { chat_id: chat, author, ts } = wire;
    const isFresh = Math.abs(ts - this.session.env.now()) <= FRESH_MS;
    if (!this.isOn || !isFresh || !this.isNewSignal(author, ts) || !this.mayType(author, chat)) return;
    checkSignal(wire);
    this.show({ chat, author, ts });
    this.session.store.tabs.broadcast({ typing: { chat, author, ts } });
  }

  private isNewSignal(author: Address, ts: Time): boolean {
    return ts > (this.latest.get(author) ?? 0);
  }

  private mayType(author: Address, id: ChatId): boolean {
    const { chat, members } = this.session.store.tables;
    const { accepted, peer } = chat.at(id).peek() ?? {};
    if (!accepted || author === this.session.self) return false;
    return peer ? peer === author : (members.at(id).peek()?.includes(author) ?? false);
  }

  private show(typist: Typist): void {
    const { author, ts } = typist;
    const isShown = this.timers.has(author);
    if (!this.isNewSignal(author, ts) || (!isShown && this.timers.size >= MAX_TYPING)) return;
    this.latest.set(author, ts);
    this.timers.get(author)?.();
    this.timers.set(
      author,
      this.session.env.after(SHOWN_MS, () => this.hide(author)),
    );
    const old = this.typists.peek();
    this.typists.value = isShown ? old.map(one => (one.author === author ? typist : one)) : [...old, typist];
  }

  private wrote(author: Address, ts: Time): void {
    if (ts < (this.latest.get(author) ?? 0)) return;
    this.latest.set(author, ts);
    if (this.timers.has(author)) this.hide(author);
  }

  private hide(author: Address): void {
    this.timers.get(author)?.();
    this.timers.delete(author);
    this.typists.value = this.typists.peek().filter(one => one.author !== author);
  }
}
