/** Reads and writes the messages of one chat, within one transaction. */
import type { ChatId, MessageId, Time } from '../../model';
import { required } from '../base/errors';
import { filesOf, TEXT } from '../protocol/content';
import { LAST, orderOf } from '../protocol/cursors';
import { encryptedFiles, storedFileName } from '../protocol/files/item';
import type { Change, Chat, DocumentType, Message, SignedCopy } from './documents';
import { deleteNamed } from './files';
import { OUTBOX_SLOT, type RowCipher } from './row-cipher';
import type { StoredChanges, StoredDocument, StoredMessage, StoredSigned, Write, WriteTransaction } from './schema';
import { blockRow } from './search/blocks';
import { filterOf, haveSameFilter } from './search/filter';

/** How many messages to scan for the chat list's preview. */
const LOOK_BACK = 1_000;

/** The buffered changes of a message that has not arrived. */
export interface Waiting {
  readonly target: MessageId;
  readonly changes: readonly Change[];
  /** The id of another attempt to send the same text, which is stored in its place. */
  readonly storedAs?: MessageId | undefined;
}

/** Messages that are never shown are sorted after `LAST`, so that no page of a chat has to skip them. */
export const isNeverShown = ({ type, closed, erased }: Message): boolean =>
  closed ? type !== TEXT : erased?.hasDisappeared === true;

function messageRow(cipher: RowCipher, chat: number, message: Message, due: Time | undefined): StoredMessage {
  return {
    chat,
    order: (isNeverShown(message) ? LAST : '') + orderOf(message),
    ...(message.closed && { closed: chat }),
    ...(due !== undefined && { due }),
    tag: cipher.tag('message', message.id),
    ...cipher.seal(cipher.slotOf(message.id), message),
  };
}

export const waitingTag = (cipher: RowCipher, chat: number, target: MessageId): string =>
  cipher.tag('changes', `${chat} ${target}`);

/** Changes share their target's key slot, so that they are shredded with it. */
const waitingRow = (cipher: RowCipher, chat: number, waiting: Waiting, due: Time | undefined): StoredChanges => ({
  chat,
  ...(due !== undefined && { due }),
  tag: waitingTag(cipher, chat, waiting.target),
  ...cipher.seal(cipher.slotOf(waiting.target), waiting),
});

/** A signed copy shares its message's key slot, since the local chat keys could decrypt it. */
export const signedRow = (cipher: RowCipher, copy: SignedCopy): StoredSigned => ({
  tag: cipher.tag('message', copy.wire.msg_id),
  ts: copy.wire.ts,
  ...cipher.seal(cipher.slotOf(copy.wire.msg_id), copy),
});

/**
 * Builds a document's row. The id is stored inside, since the tag may be a hash. Only chats, their keys and the outbox
 * reveal messages.
 */
export function documentRow(cipher: RowCipher, type: DocumentType, id: string, value: unknown): StoredDocument {
  const slot = type === 'chat' || type === 'keys' ? cipher.slotOf(id) : type === 'outgoing' ? OUTBOX_SLOT : undefined;
  const sealed = slot === undefined ? { data: cipher.vault.seal([id, value]) } : cipher.seal(slot, [id, value]);
  return { type, tag: cipher.tag(type, id), ...sealed };
}

/** Re-encrypts every row with another cipher, and returns that cipher. */
export async function resealAll(tx: WriteTransaction, old: RowCipher, cipher: RowCipher): Promise<RowCipher> {
  for await (const cursor of tx.objectStore('documents')) {
    const { number, type } = cursor.value;
    await cursor.update({
      number: required(number, 'number'),
      ...documentRow(cipher, type, ...old.open<[string, unknown]>(cursor.value)),
    });
  }
  for await (const cursor of tx.objectStore('messages')) {
    const { chat, order, due } = cursor.value;
    await cursor.update({ ...messageRow(cipher, chat, old.open(cursor.value), due), order });
  }
  for await (const cursor of tx.objectStore('search'))
    await cursor.update(blockRow(cipher, cursor.value.chat, cursor.value.last, old.openBytes(cursor.value)));
  const changes = await tx.objectStore('changes').getAll();
  await tx.objectStore('changes').clear();
  for (const row of changes) await tx.objectStore('changes').put(waitingRow(cipher, row.chat, old.open(row), row.due));
  const signed = await tx.objectStore('signed').getAll();
  await tx.objectStore('signed').clear();
  for (const row of signed) await tx.objectStore('signed').put(signedRow(cipher, old.open(row)));
  return cipher;
}

/** Makes the earlier versions of the outbox, and of a chat's draft and preview, unreadable. */
export function shredCopies({ cipher, stale }: Write, chat: ChatId): void {
  stale.add(OUTBOX_SLOT).add(cipher.slotOf(chat));
}

export class Rows {
  /** The sort positions of the messages that were read or written. */
  private readonly places = new Map<MessageId, string>();

  constructor(
    readonly write: Write,
    readonly number: number,
  ) {}

  private get tx() {
    return this.write.tx;
  }

  private get cipher() {
    return this.write.cipher;
  }

  private get messages() {
    return this.tx.objectStore('messages');
  }

  async chat(): Promise<Chat> {
    const stored = await this.tx.objectStore('documents').get(this.number);
    return this.cipher.open<[string, Chat]>(required(stored, 'chat'))[1];
  }

  async putChat(chat: Chat): Promise<void> {
    await this.tx
      .objectStore('documents')
      .put({ number: this.number, ...documentRow(this.cipher, 'chat', chat.id, chat) });
  }

  /** Reads a message. Scoped to this chat, since a change can reference any id. */
  async get(id: MessageId): Promise<Message | undefined> {
    const stored = await this.messages.index('tag').get(this.cipher.tag('message', id));
    if (stored?.chat !== this.number) return undefined;
    this.places.set(id, stored.order);
    return this.cipher.open<Message>(stored);
  }

  async hasUndecrypted(): Promise<boolean> {
    return (await this.messages.index('closed').getKey(this.number)) !== undefined;
  }

  /** Returns the newest `limit` undecrypted messages between two sort positions, oldest first. */
  async undecrypted(after: string, before: string, limit: number): Promise<Message[]> {
    const keys = await this.messages.index('closed').getAllKeys(this.number);
    const wanted = keys.filter(([, order]) => order > after && order < before).slice(-limit);
    const rows = await Promise.all(wanted.map(key => this.messages.get(key)));
    return rows.map(row => this.cipher.open<Message>(required(row, 'row')));
  }

  /** Returns the newest message that matches a predicate. */
  async newest(fits: (message: Message) => boolean): Promise<Message | undefined> {
    let cursor = await this.messages.openCursor(IDBKeyRange.bound([this.number, ''], [this.number, LAST]), 'prev');
    for (let read = 0; cursor && read < LOOK_BACK; read++, cursor = await cursor.continue()) {
      const message = this.cipher.open<Message>(cursor.value);
      if (fits(message)) return message;
    }
    return undefined;
  }

  /** Returns the newest `limit` messages, newest first. */
  async recent(limit: number): Promise<Message[]> {
    const found: Message[] = [];
    await this.newest(message => found.push(message) === limit);
    return found;
  }

  /** Up to `limit` messages after a sort position. */
  async after(order: string, limit: number): Promise<Message[]> {
    const rows = await this.messages.getAll(IDBKeyRange.bound([this.number, order], [this.number, LAST], true), limit);
    return rows.map(row => this.cipher.open<Message>(row));
  }

  /**
   * Stores a message. If it has an earlier version, `get` must have read that.
   * @param before that version; with it, a reaction or a response does not build the filter again
   */
  async put(message: Message, due: Time | undefined, before?: Message): Promise<void> {
    const row = messageRow(this.cipher, this.number, message, due);
    const old = this.places.get(message.id);
    if (old !== undefined && old !== row.order) await this.delete(message.id);
    this.places.set(message.id, row.order);
    if (old !== row.order || !before || !haveSameFilter(before, message)) this.index(row.order, filterOf(message));
    await this.messages.put(row);
  }

  /** Deletes a message that `get` has read. */
  async delete(id: MessageId): Promise<void> {
    const order = required(this.places.get(id), 'row');
    this.index(order, '');
    await this.messages.delete([this.number, order]);
    this.places.delete(id);
  }

  async reindex(id: MessageId): Promise<void> {
    const message = await this.get(id);
    if (message) this.index(required(this.places.get(id), 'row'), filterOf(message));
  }

  private index(order: string, filter: string): void {
    const { filters } = this.write;
    filters.set(this.number, (filters.get(this.number) ?? new Map<string, string>()).set(order, filter));
  }

  /** Deletes the files of a message, after it was erased or deleted. */
  async deleteFiles(chat: ChatId, message: Message): Promise<void> {
    for (const file of encryptedFiles(filesOf(message)))
      await deleteNamed(this.tx, storedFileName({ chat, author: message.author }, file));
  }

  /** Makes the earlier versions of a message, and of the changes that waited for it, unreadable. */
  shred(id: MessageId): void {
    this.write.stale.add(this.cipher.slotOf(id));
  }

  shredCopies(chat: ChatId): void {
    shredCopies(this.write, chat);
  }

  async hasWaiting(): Promise<boolean> {
    return (await this.tx.objectStore('changes').index('chat').getKey(this.number)) !== undefined;
  }

  async waiting(target: MessageId): Promise<Waiting> {
    const stored = await this.tx.objectStore('changes').get(waitingTag(this.cipher, this.number, target));
    return stored ? this.cipher.open<Waiting>(stored) : { target, changes: [] };
  }

  async allWaiting(): Promise<Waiting[]> {
    const all = await this.tx.objectStore('changes').index('chat').getAll(this.number);
    return all.map(row => this.cipher.open<Waiting>(row));
  }

  async putWaiting(waiting: Waiting, due?: Time): Promise<void> {
    const store = this.tx.objectStore('changes');
    await (waiting.changes.length === 0 && !waiting.storedAs
      ? store.delete(waitingTag(this.cipher, this.number, waiting.target))
      : store.put(waitingRow(this.cipher, this.number, waiting, due)));
  }
}
