/** Reads and posts renewals: copies of the signed records of a pinned text and of its last edit. */
import type { Address, MessageId, Time } from '../../../model';
import { fromJson } from '../../base/bytes';
import { keepValid, pacer } from '../../base/pace';
import { EDIT, NOT_FOR_READING, RENEWAL } from '../../protocol/content';
import { isCursor } from '../../protocol/cursors';
import { pathOf } from '../../protocol/records';
import { checkMessage, require, signedMessageOf, type WireMessage } from '../../protocol/wire';
import { IN_TRANSIT_MS } from '../../store/chat-state';
import type { ChatAddress, Message } from '../../store/documents';
import { cutoffOf } from '../../sync/history-state';
import { postUnshown } from '../../sync/post';
import type { Session } from '../../sync/session';

const PAGE = 50;
/** Any member can post junk renewals, and a hostile node could send pages for ever. */
const MAX_PAGES = 200;
const MAX_BYTES = 16_000_000;

/** A signed record that the node has, and when the node got its newest copy. */
export interface Copy {
  readonly record: WireMessage;
  readonly posted: Time;
}

/** Nobody has the key of this address. It only makes a node list the renewals of one pin apart from all else. */
const addressOf = (pin: MessageId): Address => `0x${pin.slice(0, 40)}`;

export class Renewals {
  constructor(
    private readonly session: Session,
    private readonly chat: ChatAddress,
  ) {}

  /**
   * Returns the renewed text of a pin, and the renewed changes by its author. Which of those are edits is encrypted.
   * @param author if the device has the text
   */
  async of(pin: MessageId, author: Address | undefined): Promise<Copy[]> {
    const { env, self } = this.session;
    const copies = new Map<MessageId, Copy>();
    const take = (renewal: WireMessage): void => {
      checkMessage(renewal, self);
      require(renewal.msg_type === RENEWAL, 'a renewal');
      const record = this.verified(fromJson(renewal.text));
      if (!copies.has(record.msg_id)) copies.set(record.msg_id, { record, posted: renewal.ts });
    };
    // A renewal from before the cutoff could have outlived the delete of its text.
    await keepValid(env, await this.list(`to=${addressOf(pin)}&from_ts=${cutoffOf(this.session)}`), take, pacer(env));
    const text = copies.get(pin);
    const changes = [...copies.values()]
      .filter(({ record }) => record.author === (text?.record.author ?? author))
      .filter(({ record }) => record.msg_type === NOT_FOR_READING || record.msg_type === EDIT);
    return text ? [text, ...changes] : changes;
  }

  /** Fetches a record from its own place in the chat, since devices store no signatures of others. */
  async original({ id, ts }: Pick<Message, 'id' | 'ts'>): Promise<Copy | undefined> {
    const around = await this.list(`from_ts=${Math.max(0, ts - IN_TRANSIT_MS)}&to_ts=${ts + IN_TRANSIT_MS}`);
    const record = around.find(({ msg_id }) => msg_id === id);
    return record && { record: this.verified(record), posted: record.ts };
  }

  async post(pin: MessageId, record: WireMessage): Promise<void> {
    const fields = { msg_type: RENEWAL, text: JSON.stringify(record), control: new Uint8Array(), to: [addressOf(pin)] };
    await postUnshown(this.session, this.chat, fields, {});
  }

  private verified(record: WireMessage | null): WireMessage {
    require(record?.chat_id === this.chat.id && record.kind === this.chat.kind, 'a record of this chat');
    checkMessage(record, this.session.self);
    return signedMessageOf(record);
  }

  /** Lists messages of the chat, the newest first. */
  private async list(filter: string): Promise<WireMessage[]> {
    const all: WireMessage[] = [];
    for (let [pages, bytes, after] = [0, 0, '']; pages < MAX_PAGES && bytes < MAX_BYTES; pages++) {
      const { messages, next } = await this.session.api.get<{ messages: WireMessage[]; next?: unknown }>(
        `${pathOf(this.chat)}/messages?${filter}&limit=${PAGE}${after}`,
      );
      require(Array.isArray(messages) && messages.length <= 2 * PAGE, 'a page of messages');
      all.push(...messages);
      bytes += JSON.stringify(messages).length;
      if (!isCursor(next)) break;
      after = `&after=${next}`;
    }
    return all;
  }
}
