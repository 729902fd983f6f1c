/** Requests and shares the keys of earlier messages. Only the user decides who gets them. */
import type { Address, ChatId, KeyOffer } from '../../model';
import { base64, concat, hex, random } from '../bytes';
import { isDeleted } from '../chat-state';
import { ASKS_FOR_KEYS, encodePeriod, GIVES_KEYS, LATEST, type Period } from './key-messages';
import { isSealed, type MessageKey, parse } from './sealed';
import type { History } from '../history';
import type { Opener } from './opener';
import { pathOf, timeOf } from '../records';
import type { Session } from '../session';
import type { Chat } from '../store/documents';
import { controlOf, type WireMessage } from '../wire';

const PAGE = 500;
/** The newest 20,000 messages of a period. */
const MAX_PAGES = 40;
const KEYS_A_MESSAGE = 1_024;
/** All messages with the same key of a group are from one day. In a dialog, each message has its own key. */
const KEY_LIFETIME_MS = 86_400_000;

interface UsedKey {
  readonly key: MessageKey;
  /** The messages that it decrypts. */
  readonly opens: Pick<WireMessage, 'author' | 'hlc' | 'ts'>[];
  /** Whether the message that introduced the key is among them. */
  hasFirst: boolean;
}

export class EarlierKeys {
  constructor(
    private readonly session: Session,
    private readonly opener: Opener,
    private readonly history: History,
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
    await this.chats.change(id, old => old && { ...old, asked: { ...old.asked, [of]: Date.now() } });
  }

  /** Sends a message that nobody but `to` can read. */
  private async send(chat: ChatId, to: Address, type: number, control: Uint8Array): Promise<void> {
    const id = hex(random(32));
    const outgoing = { id, chat, type, text: '', control: base64(control), to, plain: false, time: Date.now() };
    await this.session.store.tables.outgoing.change(id, () => outgoing);
  }

  async refuse(id: ChatId, whom: Address): Promise<void> {
    await this.chats.change(id, old => old && { ...old, asking: old.asking?.filter(({ by }) => by !== whom) });
  }

  /**
   * Collects the keys of the requested period, or all keys if there is no request. One key can decrypt many messages,
   * also outside the period. The offer counts all of them, and has no key that decrypts a deleted message.
   */
  async offer(id: ChatId, askedBy?: Address): Promise<KeyOffer> {
    const chat = this.chats.at(id).peek()!;
    const asked = chat.asking?.find(({ by }) => by === askedBy) ?? { from: 0, to: Date.now() };
    const from = Math.max(asked.from, timeOf(chat.deleted?.upTo ?? '0'));
    const { to } = asked;
    const margin = chat.kind === 'dm' ? 0 : KEY_LIFETIME_MS;
    const around = { from: Math.max(0, from - margin), to: Math.min(LATEST, to + margin) };
    const offered = (from <= to ? await this.keysIn(chat, around) : []).filter(
      ({ opens }) =>
        opens.some(({ hlc }) => from <= timeOf(hlc) && timeOf(hlc) <= to) &&
        !opens.some(message => isDeleted(chat, message)),
    );
    const opened = offered.flatMap(({ opens }) => opens);
    const keys = offered.map(({ key }) => key);
    return {
      messages: opened.length,
      since: opened.reduce((since, { ts }) => Math.min(since, ts), Date.now()),
      give: reader => this.give(id, reader, keys),
    };
  }

  /**
   * Fetches the texts of a period from the node, newest first, and returns the keys that decrypt them. If there are too
   * many to fetch, a key whose first message was not reached is left out: it decrypts more than was counted.
   */
  private async keysIn(chat: Chat, { from, to }: Period): Promise<UsedKey[]> {
    const found = new Map<string, UsedKey>();
    let next: string | undefined = '';
    for (let pages = 0; pages < MAX_PAGES && next !== undefined; pages++) {
      const query = `limit=${PAGE}&from_ts=${from}&to_ts=${to}${next && `&after=${next}`}`;
      const page: { messages: WireMessage[]; next?: string | null } = await this.session.api.get(
        `${pathOf(chat)}/messages?${query}`,
      );
      for (const wire of page.messages) await this.addKeyOf(chat, wire, found);
      next = page.next ?? undefined;
    }
    return [...found.values()].filter(({ hasFirst }) => hasFirst || next === undefined);
  }

  private async addKeyOf(chat: Chat, wire: WireMessage, found: Map<string, UsedKey>): Promise<void> {
    const { author, hlc, ts } = wire;
    const control = controlOf(wire);
    if (wire.msg_type !== 0 || !isSealed(wire.text, control)) return;
    const context = { chat: chat.id, author, dialog: chat.kind === 'dm' };
    const key = await this.opener.keyOf(context, control);
    if (!key) return;
    const { keyId, source } = parse(control, context);
    const used = found.get(keyId) ?? { key, opens: [], hasFirst: false };
    used.opens.push({ author, hlc, ts });
    used.hasFirst ||= source.way !== 3;
    found.set(keyId, used);
  }

  private async give(id: ChatId, to: Address, keys: readonly MessageKey[]): Promise<void> {
    for (let from = 0; from < keys.length; from += KEYS_A_MESSAGE) {
      await this.send(id, to, GIVES_KEYS, concat(...keys.slice(from, from + KEYS_A_MESSAGE)));
    }
    await this.refuse(id, to);
  }
}
