/** Reads and posts renewals: copies of the signed records of a pinned text and of its last edit. */
import type { Address, MessageId, Time } from '../../../model';
import { fromJson, hex, unhex } from '../../base/bytes';
import { keepValid } from '../../base/pace';
import { MINUTE } from '../../base/time';
import { EDIT, NOT_FOR_READING, RENEWAL } from '../../protocol/content';
import { isBefore, isCursor } from '../../protocol/cursors';
import { pathOf, timeOf } from '../../protocol/records';
import { checkMessage, require, signedMessageOf, type WireMessage } from '../../protocol/wire';
import { IN_TRANSIT_MS } from '../../store/chat-state';
import type { ChatAddress, Message } from '../../store/documents';
import { cutoffOf } from '../../sync/history-state';
import { postUnshown } from '../../sync/post';
import type { Session } from '../../sync/session';

const PAGE = 50;
/**
 * Bounds the pagination against a hostile node. Within the default quota, no member can bury a pin under so many pages.
 */
const MAX_PAGES = 50_000;
/** The memory limit for one pin's renewals. Only records by the pinned text's author count towards it. */
const MAX_BYTES = 16_000_000;
const RECORD_BYTES = 512;

/** A signed record that the node has, and when the node got its newest copy. */
export interface Copy {
  readonly record: WireMessage;
  readonly posted: Time;
}

/**
 * A pseudo-recipient derived from a pin, by which a node can filter that pin's renewals. Nobody has its private key.
 */
const addressOf = (pin: MessageId): Address => `0x${pin.slice(0, 40)}`;

/** A pseudo-recipient that marks a copy of an author's record, so that a purge of the author covers it. */
const copyMarkOf = (author: Address): Address => `0x${hex(unhex(author).map(byte => ~byte))}`;

export class Renewals {
  constructor(
    private readonly session: Session,
    private readonly chat: ChatAddress,
  ) {}

  /**
   * Returns the renewed text of a pin and its author's renewed changes. Encryption hides which of those are edits.
   * @param author the text's author, if known locally
   */
  async of(pin: MessageId, author: Address | undefined): Promise<Copy[]> {
    author ??= await this.authorOf(pin);
    if (!author) return [];
    const copies = new Map<MessageId, Copy>();
    let bytes = 0;
    for await (const copy of this.copiesFor(pin)) {
      const { msg_id: id, msg_type: type, text, control = '' } = copy.record;
      const isChange = copy.record.author === author && (type === NOT_FOR_READING || type === EDIT);
      if (copies.has(id) || !(id === pin || (isChange && bytes < MAX_BYTES))) continue;
      copies.set(id, copy);
      bytes += text.length + control.length + RECORD_BYTES;
    }
    return [...copies.values()];
  }

  private async authorOf(pin: MessageId): Promise<Address | undefined> {
    for await (const { record } of this.copiesFor(pin)) if (record.msg_id === pin) return record.author;
    return undefined;
  }

  /** The verified records in the renewals of a pin, the newest copy first. */
  private async *copiesFor(pin: MessageId): AsyncGenerator<Copy> {
    const { env, self } = this.session;
    // Skip renewals from before the retention cutoff, which could have outlived the delete of their text.
    for await (const page of this.pages(`to=${addressOf(pin)}&from_ts=${cutoffOf(this.session)}`)) {
      const copies: Copy[] = [];
      await keepValid(env, page, renewal => {
        require(renewal.msg_type === RENEWAL, 'a renewal');
        // An expiring copy would stop honest devices from posting one that lasts.
        require(!renewal.until, 'a lasting renewal');
        const record = this.verified(fromJson(renewal.text));
        checkMessage(renewal, self);
        // A node has checked only the renewal's date.
        require(record.ts <= renewal.ts + MINUTE && timeOf(record.hlc) <= timeOf(renewal.hlc), 'a record of the past');
        copies.push({ record, posted: renewal.ts });
      });
      yield* copies;
    }
  }

  /** Fetches the original signed record from the node, since devices do not store other users' signatures. */
  async original({ id, ts }: Pick<Message, 'id' | 'ts'>): Promise<Copy | undefined> {
    for await (const page of this.pages(`from_ts=${Math.max(0, ts - IN_TRANSIT_MS)}&to_ts=${ts + IN_TRANSIT_MS}`)) {
      const record = page.find(({ msg_id }) => msg_id === id);
      if (record) return { record: this.verified(record), posted: record.ts };
    }
    return undefined;
  }

  async post(pin: MessageId, record: WireMessage): Promise<void> {
    const to = [addressOf(pin), copyMarkOf(record.author)].sort();
    const fields = { msg_type: RENEWAL, text: JSON.stringify(record), control: new Uint8Array(), to };
    await postUnshown(this.session, this.chat, fields, {});
  }

  private verified(record: WireMessage | null): WireMessage {
    require(record?.chat_id === this.chat.id && record.kind === this.chat.kind, 'a record of this chat');
    checkMessage(record, this.session.self);
    return signedMessageOf(record);
  }

  /** Lists messages of the chat, the newest first. */
  private async *pages(filter: string): AsyncGenerator<WireMessage[]> {
    let after: string | undefined;
    for (let page = 0; page < MAX_PAGES; page++) {
      const { messages, next } = await this.session.api.get<{ messages: WireMessage[]; next?: unknown }>(
        `${pathOf(this.chat)}/messages?${filter}&limit=${PAGE}${after ? `&after=${after}` : ''}`,
      );
      require(Array.isArray(messages) && messages.length <= 2 * PAGE, 'a page of messages');
      yield messages;
      if (!isCursor(next)) return;
      require(isBefore(next, after), 'a cursor out of order');
      after = next;
    }
  }
}
