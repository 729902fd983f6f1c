/** Requests and shares the keys of earlier messages. Only the user decides who gets them. */
import type { Address, ChatId, KeyOffer, Time } from '../../model';
import { base64, concat, hex, random } from '../bytes';
import { ASKS_FOR_KEYS, encodePeriod, GIVES_KEYS, type Period } from './key-messages';
import { isSealed, keyId, type MessageKey } from './sealed';
import type { History } from '../history';
import type { Opener } from './opener';
import { timeOf } from '../records';
import type { Session } from '../session';
import type { Chat } from '../store/documents';
import { controlOf, type WireMessage } from '../wire';

const PAGE = 500;
/** The newest 20,000 messages of a period. */
const MAX_PAGES = 40;
const KEYS_A_MESSAGE = 1_024;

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
   * Collects the requested keys, or all keys if there is no request. Only keys that decrypt a message of this chat are
   * included.
   */
  async offer(id: ChatId, askedBy?: Address): Promise<KeyOffer> {
    const chat = this.chats.at(id).peek()!;
    const period = chat.asking?.find(({ by }) => by === askedBy) ?? { from: 0, to: Date.now() };
    const keys = new Map<string, MessageKey>();
    let messages = 0;
    let since: Time = Date.now();
    for await (const wire of this.texts(chat, period)) {
      const key = await this.opener.keyOf(
        { chat: id, author: wire.author, dialog: chat.kind === 'dm' },
        controlOf(wire),
      );
      if (!key) continue;
      keys.set(keyId(key), key);
      messages++;
      since = Math.min(since, wire.ts);
    }
    return { messages, since, give: to => this.give(id, to, [...keys.values()]) };
  }

  /** Fetches the encrypted texts of a period from the node. */
  private async *texts(chat: Chat, { from, to }: Period): AsyncGenerator<WireMessage> {
    const place = chat.kind === 'dm' ? `/dialogs/${chat.peer}` : `/groups/${chat.id}`;
    for (let pages = 0, next: string | undefined = ''; pages < MAX_PAGES && next !== undefined; pages++) {
      const query = `limit=${PAGE}&from_ts=${from}&to_ts=${to}${next && `&after=${next}`}`;
      const page: { messages: WireMessage[]; next?: string | null } = await this.session.api.get(
        `${place}/messages?${query}`,
      );
      yield* page.messages.filter(wire => wire.msg_type === 0 && isSealed(wire.text, controlOf(wire)));
      next = page.next ?? undefined;
    }
  }

  private async give(id: ChatId, to: Address, keys: readonly MessageKey[]): Promise<void> {
    for (let from = 0; from < keys.length; from += KEYS_A_MESSAGE) {
      await this.send(id, to, GIVES_KEYS, concat(...keys.slice(from, from + KEYS_A_MESSAGE)));
    }
    await this.refuse(id, to);
  }
}
