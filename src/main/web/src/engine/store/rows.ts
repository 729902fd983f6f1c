/** Reads and writes the messages of one chat, within one transaction. */
import type { MessageId, Time } from '../../model';
import { unbase64 } from '../bytes';
import { decodeFileItem, TEXT } from '../content';
import type { Change, Chat, Message, Outgoing } from './documents';
import { LAST, orderOf, type StoredMessage, tagOf, type WriteTransaction } from './schema';
import type { Vault } from './vault';

/** How far back to look for a message to show in the list. */
const LOOK_BACK = 1_000;

/** What is stored about a message that has not arrived. */
export interface Waiting {
  readonly target: MessageId;
  readonly changes: readonly Change[];
}

/** The SHA-256 of a message's file. */
export const fileOf = ({ type, control, closed }: Message): string | undefined =>
  closed || !control || type !== TEXT ? undefined : decodeFileItem(unbase64(control))?.hash;

/** Messages that are never shown are sorted after `LAST`, so that no page of a chat has to skip them. */
export const isAside = ({ type, closed, erased }: Message): boolean =>
  closed ? type !== TEXT : erased?.hasDisappeared === true;

export function rowOf(vault: Vault, chat: number, message: Message, due: Time | undefined): StoredMessage {
  const file = fileOf(message);
  return {
    chat,
    order: (isAside(message) ? LAST : '') + orderOf(message),
    ...(message.closed && { closed: chat }),
    ...(due !== undefined && { due }),
    ...(file && { file: tagOf(vault, 'file', file) }),
    tag: tagOf(vault, 'message', message.id),
    data: vault.seal(message),
  };
}

/** Whether a stored message or one in the outbox, of any chat, has this file. */
export async function isFileUsed(tx: WriteTransaction, vault: Vault, hash: string): Promise<boolean> {
  if (
    await tx
      .objectStore('messages')
      .index('file')
      .getKey(tagOf(vault, 'file', hash))
  )
    return true;
  const outbox = await tx.objectStore('documents').index('type').getAll('outgoing');
  return outbox.some(({ data }) => (vault.open(data) as [string, Outgoing])[1].file?.hash === hash);
}

export async function deleteUnusedFile(tx: WriteTransaction, vault: Vault, hash: string): Promise<void> {
  const number = await tx
    .objectStore('files')
    .index('tag')
    .getKey(tagOf(vault, 'file', hash));
  if (number !== undefined && !(await isFileUsed(tx, vault, hash))) await tx.objectStore('files').delete(number);
}

export class Rows {
  /** The sort positions of the messages that were read or written. */
  private readonly places = new Map<MessageId, string>();

  constructor(
    private readonly tx: WriteTransaction,
    private readonly vault: Vault,
    private readonly number: number,
  ) {}

  private get messages() {
    return this.tx.objectStore('messages');
  }

  async chat(): Promise<Chat> {
    const stored = await this.tx.objectStore('documents').get(this.number);
    return (this.vault.open(stored!.data) as [string, Chat])[1];
  }

  async putChat(chat: Chat): Promise<void> {
    const [tag, data] = [tagOf(this.vault, 'chat', chat.id), this.vault.seal([chat.id, chat])];
    await this.tx.objectStore('documents').put({ number: this.number, type: 'chat', tag, data });
  }

  /** A message of this chat. That of another chat is not found, since a change can name any id. */
  async get(id: MessageId): Promise<Message | undefined> {
    const stored = await this.messages.index('tag').get(tagOf(this.vault, 'message', id));
    if (stored?.chat !== this.number) return undefined;
    this.places.set(id, stored.order);
    return this.vault.open(stored.data) as Message;
  }

  async hasUndecrypted(): Promise<boolean> {
    return (await this.messages.index('closed').getKey(this.number)) !== undefined;
  }

  /** The newest message that fits. */
  async newest(fits: (message: Message) => boolean): Promise<Message | undefined> {
    let cursor = await this.messages.openCursor(IDBKeyRange.bound([this.number, ''], [this.number, LAST]), 'prev');
    for (let read = 0; cursor && read < LOOK_BACK; read++, cursor = await cursor.continue()) {
      const message = this.vault.open(cursor.value.data) as Message;
      if (fits(message)) return message;
    }
    return undefined;
  }

  /** Stores a message. If it has an earlier version, `get` must have read that. */
  async put(message: Message, due: Time | undefined): Promise<void> {
    const row = rowOf(this.vault, this.number, message, due);
    const old = this.places.get(message.id);
    if (old !== undefined && old !== row.order) await this.messages.delete([this.number, old]);
    this.places.set(message.id, row.order);
    await this.messages.put(row);
  }

  /** Deletes a message that `get` has read. */
  async delete(id: MessageId): Promise<void> {
    await this.messages.delete([this.number, this.places.get(id)!]);
    this.places.delete(id);
  }

  deleteUnusedFile(hash: string): Promise<void> {
    return deleteUnusedFile(this.tx, this.vault, hash);
  }

  async hasWaiting(): Promise<boolean> {
    return (await this.tx.objectStore('changes').index('chat').getKey(this.number)) !== undefined;
  }

  async waiting(target: MessageId): Promise<readonly Change[]> {
    const stored = await this.tx.objectStore('changes').get(waitingTag(this.vault, this.number, target));
    return stored ? (this.vault.open(stored.data) as Waiting).changes : [];
  }

  async allWaiting(): Promise<Waiting[]> {
    const all = await this.tx.objectStore('changes').index('chat').getAll(this.number);
    return all.map(({ data }) => this.vault.open(data) as Waiting);
  }

  async putWaiting(waiting: Waiting, due?: Time): Promise<void> {
    const [store, tag] = [this.tx.objectStore('changes'), waitingTag(this.vault, this.number, waiting.target)];
    await (waiting.changes.length === 0
      ? store.delete(tag)
      : store.put({ chat: this.number, ...(due !== undefined && { due }), tag, data: this.vault.seal(waiting) }));
  }
}

export const waitingTag = (vault: Vault, chat: number, target: MessageId): string =>
  tagOf(vault, 'changes', `${chat} ${target}`);
