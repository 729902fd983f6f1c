/** Decrypts messages with the user's keys, the keys of earlier messages, and keys that others have shared. */
import type { Address, ChatId } from '../../model';
import { base64, hex, Malformed, unbase64, unhex } from '../bytes';
import { Cache } from '../cache';
import { SHARED } from '../content';
import { isBetweenOwnKeys } from '../devices/own-keys';
import { GIVES_KEYS, splitKeys } from './key-messages';
import {
  type Content,
  type Context,
  findKey,
  isSealed,
  keyId,
  type MessageKey,
  NewerVersion,
  open,
  parse,
  type Sealed,
} from './sealed';
import { isOutdated, keysOf } from './keyring';
import { keptDays } from '../network/state';
import { isOwn, type Session } from '../session';
import type { Account, Message } from '../store/documents';
import { controlOf, type WireMessage } from '../wire';

const DAY = 86_400_000;
const MAX_GIVEN = 2_048;
/** The most pages to search for one key, since a hostile node could send pages forever. */
const MAX_PAGES = 50;
/** The largest difference between a message's stamp and its signed time. */
const STAMP_ERROR_MS = 40_000;

/** A message whose `control` is still encrypted. */
export type Closed = Message & { readonly closed: NonNullable<Message['closed']> };

const isClosed = (message: Message): message is Closed => message.closed !== undefined;

export class Opener {
  /** An in-memory cache of message keys, by chat and key id. */
  private readonly known = new Cache<string, MessageKey>(10_000);
  /** The messages that wait for a key, by key id. */
  private readonly waiting = new Cache<string, readonly { readonly context: Context; readonly message: Closed }[]>(
    1_000,
  );
  /** The key lookups already made. One is enough, since a key that arrives later is learned then. */
  private readonly asked = new Cache<string, true>(1_000);
  /** Keys known to be meant only for others, by chat and key id. */
  private readonly foreign = new Cache<string, true>(10_000);
  /** For whom the user has sealed a key, by key id. */
  private readonly sealedFor = new Cache<string, readonly Address[]>(1_000);
  /** The `ownKeys` for which `asked` and `foreign` hold. */
  private triedKeys = '';

  constructor(private readonly session: Session) {}

  private get account(): Account {
    return this.session.store.tables.account.at('me').peek()!;
  }

  /** A text that changes whenever this device gets another key of the user. */
  get ownKeys(): string {
    return this.account.secrets.map(({ latest }) => latest).join();
  }

  /** Decrypts a message, and those that waited for its key. If that fails, `closed` has the reason. */
  async open(context: Context, message: Closed): Promise<Message[]> {
    try {
      const sealed = parse(unbase64(message.control), context);
      const key = this.find(sealed, context) ?? (await this.findEarlier(sealed, context));
      if (!key) return [this.wait(sealed, context, message)];
      const opened = this.opened(message, sealed, open(sealed, key, context));
      const given = opened.type === GIVES_KEYS ? await this.take(context, splitKeys(unbase64(opened.control))) : [];
      return [opened, ...given, ...(await this.learn(context, sealed.keyId, key))];
    } catch (e) {
      return [{ ...message, closed: reasonOf(e) }];
    }
  }

  /** Decrypts the newest message for the list, with known keys only. Its signature has not been verified. */
  preview(context: Context, message: Closed): Message {
    try {
      const sealed = parse(unbase64(message.control), context);
      const key = this.find(sealed, context);
      return key ? this.opened(message, sealed, open(sealed, key, context)) : this.withoutKey(sealed, context, message);
    } catch (e) {
      return { ...message, closed: reasonOf(e) };
    }
  }

  private opened({ closed: _, ...message }: Closed, { keyId: id, source }: Sealed, content: Content): Message {
    const outdated = source.way === 1 && isOutdated(this.account.secrets, source.to, message.ts);
    return {
      ...message,
      type: content.type,
      text: content.text,
      control: base64(content.control),
      ...(source.way === 2 && { readers: source.slots.map(({ reader }) => reader) }),
      ...(message.author === this.session.self && { sealedFor: this.sealedFor.get(id) }),
      ...(content.type === SHARED && { fromOwnDevice: isBetweenOwnKeys(this.session, source) }),
      ...(outdated && { oldKey: true }),
    };
  }

  /** A message waits only if its key is in an earlier message that was not seen yet. */
  private withoutKey({ keyId: id, source }: Sealed, context: Context, message: Closed): Closed {
    const place = `${context.chat} ${id}`;
    if (source.way === 2) this.foreign.set(place, true);
    return { ...message, closed: source.way === 3 && !this.foreign.has(place) ? 'waiting' : 'no_key' };
  }

  private wait(sealed: Sealed, context: Context, message: Closed): Closed {
    const closed = this.withoutKey(sealed, context, message);
    this.waiting.set(sealed.keyId, [...(this.waiting.get(sealed.keyId) ?? []), { context, message: closed }]);
    return closed;
  }

  /** Caches a key, and decrypts the messages that waited for it. */
  private async learn(context: Context, id: string, key: MessageKey): Promise<Message[]> {
    this.known.set(`${context.chat} ${id}`, key);
    const waiting = this.waiting.get(id) ?? [];
    this.waiting.delete(id);
    return (await Promise.all(waiting.map(one => this.open(one.context, one.message)))).flat();
  }

  /** Remembers the slots of the user's own messages, since later messages with the same key have none. */
  private noteSlots({ keyId: id, source }: Sealed, { author }: Context): void {
    if (source.way === 2 && author === this.session.self)
      this.sealedFor.set(
        id,
        source.slots.map(({ reader }) => reader),
      );
  }

  private find(sealed: Sealed, context: Context): MessageKey | undefined {
    this.noteSlots(sealed, context);
    if (this.triedKeys !== this.ownKeys) {
      this.triedKeys = this.ownKeys;
      this.asked.clear();
      this.foreign.clear();
    }
    return (
      this.known.get(`${context.chat} ${sealed.keyId}`) ??
      this.given(context.chat, sealed.keyId) ??
      this.findOwn(sealed, context)
    );
  }

  /** A group's earlier messages may have a slot for a former address of the user. */
  private findOwn(sealed: Sealed, context: Context): MessageKey | undefined {
    const keys = this.account.secrets.flatMap(keysOf);
    const key = findKey(sealed, context, this.session.self, keys);
    if (key || sealed.source.way !== 2) return key;
    const former = sealed.source.slots.find(({ reader }) => isOwn(this.session, reader));
    return former && findKey(sealed, context, former.reader, keys);
  }

  private given(chat: ChatId, id: string): MessageKey | undefined {
    const { given } = this.session.store.tables.chat.at(chat).peek() ?? {};
    const found = given?.find(one => one.id === id);
    return found && unhex(found.key);
  }

  /** A key that was kept when its secret was forgotten. */
  private async kept(chat: ChatId, id: string): Promise<MessageKey | undefined> {
    const found = (await this.session.store.tables.keys.read(chat))?.find(one => one.id === id);
    return found && unhex(found.key);
  }

  /** Stores keys of earlier messages that somebody shared, for this chat only. A wrong key decrypts nothing. */
  private async take(context: Context, keys: readonly MessageKey[]): Promise<Message[]> {
    const now = this.session.env.now();
    const until = now + (keptDays(this.session) + 1) * DAY;
    const given = new Map(keys.map(key => [keyId(key), { id: keyId(key), key: hex(key), until }]));
    await this.session.store.tables.chat.change(context.chat, old => {
      const kept = old?.given?.filter(({ id, until }) => until > now && !given.has(id)) ?? [];
      return old && { ...old, given: [...kept, ...given.values()].slice(-MAX_GIVEN) };
    });
    return this.openStored(context.chat, context.dialog, id => given.has(id));
  }

  /** Retries the stored undecrypted messages of a chat after the user's keys have changed. */
  async openAgain(chat: ChatId, dialog: boolean): Promise<Message[]> {
    const opened = await this.openStored(chat, dialog);
    for (const { author, control } of opened.filter(({ type }) => type === GIVES_KEYS)) {
      try {
        opened.push(...(await this.take({ chat, author, dialog }, splitKeys(unbase64(control)))));
      } catch (e) {
        if (!(e instanceof Malformed)) throw e;
      }
    }
    return opened;
  }

  /** Retries the stored undecrypted messages with the known keys. */
  private async openStored(
    chat: ChatId,
    dialog: boolean,
    mayOpen: (keyId: string) => boolean = () => true,
  ): Promise<Message[]> {
    const closed = (await this.session.store.closedMessages(chat))
      .filter(isClosed)
      .filter(one => one.closed === 'no_key' || one.closed === 'waiting');
    return closed.flatMap(message => {
      const context = { chat, author: message.author, dialog };
      const sealed = parse(unbase64(message.control), context);
      if (!mayOpen(sealed.keyId)) return [];
      const opened = this.preview(context, message);
      if (isClosed(opened)) return [];
      // The messages come oldest first, and later ones may use the same key.
      this.known.set(`${chat} ${sealed.keyId}`, this.find(sealed, context)!);
      return [opened];
    });
  }

  /** The key that decrypts a message; undefined if this user cannot read it. */
  async keyOf(context: Context, control: Uint8Array): Promise<MessageKey | undefined> {
    try {
      const sealed = parse(control, context);
      const key =
        this.find(sealed, context) ??
        (await this.kept(context.chat, sealed.keyId)) ??
        (await this.findEarlier(sealed, context));
      // Verifies the key by decrypting, since anybody can copy a key id from another chat.
      if (key) open(sealed, key, context);
      if (key) this.known.set(`${context.chat} ${sealed.keyId}`, key);
      return key;
    } catch (e) {
      if (!(e instanceof Malformed)) throw e;
      return undefined;
    }
  }

  /** Fetches the author's earlier message with the slots for this key, and recovers the key from it. */
  private async findEarlier({ keyId: id, source }: Sealed, context: Context): Promise<MessageKey | undefined> {
    if (source.way !== 3) return undefined;
    const { ts } = source;
    const place = `${context.chat} ${context.author} ${ts}`;
    if (this.asked.has(place)) return undefined;
    const wire = await this.fetchSealed(context, ts);
    this.asked.set(place, true);
    if (!wire) return undefined;
    const sealed = parse(controlOf(wire), context);
    if (sealed.keyId !== id) return undefined;
    this.noteSlots(sealed, context);
    const key = this.findOwn(sealed, context);
    if (!key) this.foreign.set(`${context.chat} ${id}`, true);
    return key;
  }

  /** Fetches the author's encrypted message with this signed time. */
  private async fetchSealed({ chat, author }: Context, ts: number): Promise<WireMessage | undefined> {
    const path = `/groups/${chat}/messages?limit=500&from_ts=${ts - STAMP_ERROR_MS}&to_ts=${ts + STAMP_ERROR_MS}`;
    for (let pages = 0, next: string | null = ''; pages < MAX_PAGES && next !== null; pages++) {
      const page: { messages: WireMessage[]; next: string | null } = await this.session.api.get(
        `${path}${next && `&after=${next}`}`,
      );
      const wire = page.messages.find(
        one => one.author === author && one.ts === ts && isSealed(one.text, controlOf(one)),
      );
      if (wire) return wire;
      next = page.next ?? null;
    }
    return undefined;
  }
}

function reasonOf(e: unknown): Closed['closed'] {
  if (!(e instanceof Malformed)) throw e;
  return e instanceof NewerVersion ? 'newer_version' : 'damaged';
}
