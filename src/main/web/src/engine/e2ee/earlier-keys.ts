/** Requests and shares the keys of earlier messages. Only the user decides who gets them. */
import type { Address, ChatId, KeyOffer, MessageId, Period } from '../../model';
import { base64, concat, hex } from '../bytes';
import { isDeleted } from '../chat-state';
import { contentIn, DELETE, EDIT, targetsOf, TEXT } from '../content';
import { ASKS_FOR_KEYS, encodePeriod, GIVES_KEYS } from './key-messages';
import { isSealed, keyId, type MessageKey, open, parse } from './sealed';
import type { History } from '../history';
import type { Messages } from '../messages/messages';
import { newOutgoing } from '../messages/outgoing';
import { FOR_EVER_DAYS, keptDays } from '../network/state';
import type { Opener } from './opener';
import { pacer } from '../pace';
import { pathOf, timeOf } from '../records';
import type { Session } from '../session';
import type { Chat, Message } from '../store/documents';
import type { Contents } from '../views/contents';
import { controlOf, type WireMessage } from '../wire';

const PAGE = 500;
/** The newest 20,000 messages. */
const MAX_PAGES = 40;
/** How many keys of a chat outlive the user's secrets. */
export const MAX_KEPT_KEYS = 16_384;
const DAY = 86_400_000;
const KEYS_A_MESSAGE = 1_024;
/** All messages with the same key of a group are from one day. In a dialog, a key lasts until a side changes its own. */
const KEY_LIFETIME_MS = DAY;

interface UsedKey {
  readonly key: MessageKey;
  /** The messages that it decrypts. */
  readonly opens: Message[];
  /** Whether the message that introduced the key to a group is among them. */
  hasSlots: boolean;
}

export class EarlierKeys {
  constructor(
    private readonly session: Session,
    private readonly opener: Opener,
    private readonly history: History,
    private readonly messages: Messages,
    private readonly contents: Contents,
  ) {}

  private get chats() {
    return this.session.store.tables.chat;
  }

  /** Asks somebody for the keys of the messages in a chat that this device cannot decrypt. */
  async ask(id: ChatId, of: Address): Promise<void> {
    const times = (await this.session.store.closedMessages(id))
      .filter(({ type }) => type === 0)
      .map(({ hlc }) => timeOf(hlc));
    if (times.length === 0) return;
    // Older messages that this device has not fetched yet need keys too.
    const isComplete = this.history.completeFrom(this.chats.at(id).peek()!) === null;
    const bounds = times.reduce(({ from, to }, time) => ({ from: Math.min(from, time), to: Math.max(to, time) }), {
      from: Infinity,
      to: 0,
    });
    await this.send(id, of, ASKS_FOR_KEYS, encodePeriod({ ...bounds, ...(!isComplete && { from: 0 }) }));
    await this.chats.change(id, old => old && { ...old, asked: { ...old.asked, [of]: this.session.env.now() } });
  }

  /** Sends a message that nobody but `to` can read. */
  private async send(chat: ChatId, to: Address, type: number, control: Uint8Array): Promise<void> {
    const outgoing = newOutgoing(this.session.env, chat, { type, control: base64(control), to });
    await this.session.store.tables.outgoing.change(outgoing.id, () => outgoing);
  }

  async refuse(id: ChatId, whom: Address): Promise<void> {
    await this.chats.change(id, old => old && { ...old, asking: old.asking?.filter(({ by }) => by !== whom) });
  }

  /**
   * Collects the keys of the requested period, or all keys if there is no request, and the keys of the changes of those
   * texts. One key can decrypt many messages, also outside the period. The offer counts all of them. It has no key that
   * decrypts a deleted or disappearing text, or an edit of one.
   */
  async offer(id: ChatId, askedBy?: Address): Promise<KeyOffer> {
    const chat = this.chats.at(id).peek()!;
    const asked = chat.asking?.find(({ by }) => by === askedBy) ?? { from: 0, to: this.session.env.now() };
    const from = Math.max(asked.from, timeOf(chat.deleted?.upTo ?? '0'));
    const { to } = asked;
    const found = from <= to ? await this.keysSince(chat, chat.peer ? 0 : Math.max(0, from - KEY_LIFETIME_MS)) : [];
    const safe = await this.withoutSecrets(chat, found);
    const isAsked = ({ type, hlc }: Message): boolean => type === TEXT && from <= timeOf(hlc) && timeOf(hlc) <= to;
    const texts = new Set(
      safe.filter(({ opens }) => opens.some(isAsked)).flatMap(({ opens }) => opens.map(({ id }) => id)),
    );
    const offered = safe.filter(({ opens }) =>
      opens.some(one => texts.has(one.id) || targetsOf(contentIn(one)).some(target => texts.has(target))),
    );
    const opened = offered.flatMap(({ opens }) => opens).filter(({ type }) => type === TEXT);
    const keys = offered.map(({ key }) => key);
    return {
      messages: opened.length,
      since: opened.reduce((since, { ts }) => Math.min(since, ts), this.session.env.now()),
      give: reader => this.give(id, reader, keys),
    };
  }

  /**
   * Stores the keys of a period that may be given, before the secrets that they derive from are forgotten. It drops
   * those that open a deleted or disappearing text, also if they were kept before.
   */
  async keep(id: ChatId, { from, to }: Period): Promise<void> {
    const chat = this.chats.at(id).peek()!;
    const since = Math.max(0, from - KEY_LIFETIME_MS);
    const found = chat.last && timeOf(chat.last.hlc) >= since ? await this.keysSince(chat, since, to) : [];
    if (found.length === 0) return;
    const days = Math.max(keptDays(this.session), (await this.session.api.node()).message_days || FOR_EVER_DAYS);
    const seen = new Set(found.map(({ key }) => keyId(key)));
    const safe = (await this.withoutSecrets(chat, found)).reverse().map(({ key, opens }) => ({
      id: keyId(key),
      key: hex(key),
      until: opens[0]!.ts + (days + 1) * DAY,
    }));
    const now = this.session.env.now();
    await this.session.store.tables.keys.change(id, (old = []) => {
      const kept = [...old.filter(one => !seen.has(one.id)), ...safe].filter(({ until }) => until > now);
      return kept.length > 0 ? kept.slice(-MAX_KEPT_KEYS) : undefined;
    });
  }

  private async withoutSecrets(chat: Chat, keys: readonly UsedKey[]): Promise<UsedKey[]> {
    const { db } = this.session.store;
    const number = this.chats.numberOf(chat.id)!;
    const fetched = new Map(keys.flatMap(({ opens }) => opens.map(one => [one.id, one])));
    await this.messages.loadFacts(chat.id);
    /** An unknown text counts as secret: it may have had a timer. */
    const isSecret = async (id: MessageId): Promise<boolean> => {
      const stored = await db.message(number, id);
      const text = (stored?.closed ? undefined : stored) ?? fetched.get(id);
      if (!text || isDeleted(chat, text)) return true;
      const changes = stored ? stored.changes : await db.waitingChanges(number, id);
      const { state, disappearsAt } = this.contents.view(chat.id, { ...text, changes });
      return state !== 'shown' || disappearsAt !== undefined;
    };
    const opensSecret = async ({ opens }: UsedKey): Promise<boolean> => {
      for (const message of opens) {
        const texts = message.type === TEXT ? [message.id] : message.type === EDIT ? targetsOf(contentIn(message)) : [];
        if (texts[0] && (await isSecret(texts[0]))) return true;
      }
      return false;
    };
    const safe: UsedKey[] = [];
    for (const key of keys) if (!(await opensSecret(key))) safe.push(key);
    return safe;
  }

  /**
   * Fetches the messages since a time from the node, newest first, and returns the keys that decrypt them. It stores the
   * deletes among them, which this device may not have seen.
   */
  private async keysSince(chat: Chat, from: number, to?: number): Promise<UsedKey[]> {
    const pause = pacer(this.session.env);
    const found = new Map<string, UsedKey>();
    let next: string | undefined = '';
    let oldest: readonly WireMessage[] = [];
    for (let pages = 0; pages < MAX_PAGES && next !== undefined; pages++) {
      const page: { messages: WireMessage[]; next?: string | null } = await this.session.api.get(
        `${pathOf(chat)}/messages?limit=${PAGE}&from_ts=${from}${to ? `&to_ts=${to}` : ''}${next && `&after=${next}`}`,
      );
      const deletes: WireMessage[] = [];
      for (const wire of page.messages) {
        if ((await this.addKeyOf(chat, wire, found)) === DELETE) deletes.push(wire);
        await pause();
      }
      await this.history.take(chat.id, deletes);
      next = page.next ?? undefined;
      oldest = page.messages;
    }
    if (next === undefined) return [...found.values()];
    // A key that was in use before the oldest page decrypts more than was checked.
    const ids = new Set(oldest.map(({ msg_id }) => msg_id));
    return [...found.values()].filter(({ opens, hasSlots }) => (chat.peer ? !ids.has(opens.at(-1)!.id) : hasSlots));
  }

  /** Returns the inner type of the message, or the outer one if it cannot be decrypted. */
  private async addKeyOf(chat: Chat, wire: WireMessage, found: Map<string, UsedKey>): Promise<number> {
    const { msg_id: id, author, hlc, ts, msg_type: type, text } = wire;
    const control = controlOf(wire);
    const context = { chat: chat.id, author, dialog: chat.kind === 'dm' };
    const key = isSealed(text, control) && (await this.opener.keyOf(context, control));
    if (!key) return type;
    const sealed = parse(control, context);
    const content = open(sealed, key, context);
    const used = found.get(sealed.keyId) ?? { key, opens: [], hasSlots: false };
    used.opens.push({ id, author, hlc, ts, ...content, control: base64(content.control), encrypted: true });
    used.hasSlots ||= sealed.source.way === 2;
    found.set(sealed.keyId, used);
    return content.type;
  }

  private async give(id: ChatId, to: Address, keys: readonly MessageKey[]): Promise<void> {
    for (let from = 0; from < keys.length; from += KEYS_A_MESSAGE) {
      await this.send(id, to, GIVES_KEYS, concat(...keys.slice(from, from + KEYS_A_MESSAGE)));
    }
    await this.refuse(id, to);
  }
}
