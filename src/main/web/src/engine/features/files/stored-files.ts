/**
 * The local file store. Pieces stay encrypted as on the wire, and their keys exist only in their message's row. Erasing
 * a message therefore crypto-shreds whatever the browser leaves of its files.
 */
import type { ChatId, MessageId, Time } from '../../../model';
import { required } from '../../base/errors';
import type { Database } from '../../store/database';
import type { Message } from '../../store/documents';
import { deleteStoredFiles, deleteUnsent, LIST } from '../../store/files';
import type { StoredFile, Write } from '../../store/schema';
import type { Store } from '../../store/store';
import { type EncryptedFile, type FileContext, storedFileName } from '../../protocol/files/item';
import { recordSize } from '../../protocol/files/pieces';

/** A file of a message that is stored, or in the outbox. */
export interface Source extends FileContext {
  readonly item: EncryptedFile;
  /** The message's id; absent while the message is in the outbox. */
  readonly message?: MessageId;
  /** When the message was sent. */
  readonly time: Time;
}

export const nameOf = (source: Source): string => storedFileName(source, source.item);

export class StoredFiles {
  /** Counts the pieces that this tab has fetched and stored. */
  stored = 0;
  private readonly db: Database;

  constructor(private readonly store: Store) {
    this.db = store.db;
  }

  private numberOf(chat: ChatId): number {
    return this.store.tables.chat.requiredNumber(chat);
  }

  all(): Promise<StoredFile[]> {
    return this.db.read(db => db.getAll('held'));
  }

  find(source: Source): Promise<StoredFile | undefined> {
    return this.db.read(db => db.getFromIndex('held', 'name', nameOf(source)));
  }

  /** Reads a stored piece, or the list of piece hashes if the index is `LIST`. */
  get(source: Source, index: number): Promise<Uint8Array | undefined> {
    return this.db.read(async db => {
      const tx = db.transaction(['held', 'pieces']);
      const number = await tx.objectStore('held').index('name').getKey(nameOf(source));
      return number === undefined ? undefined : tx.objectStore('pieces').get([number, index]);
    });
  }

  /**
   * Stores a verified piece or list, unless its message was erased during the download.
   * @param isAsked whether the user wants the file now
   */
  put(source: Source, index: number, bytes: Uint8Array, isAsked: boolean): Promise<void> {
    return this.db.write(async write => {
      const name = nameOf(source);
      const known = await write.tx.objectStore('held').index('name').get(name);
      if (!known && !(await hasMessage(write, source.message))) return;
      this.stored++;
      const { chat, item, time } = source;
      const file = known ?? {
        name,
        chat: this.numberOf(chat),
        size: recordSize(item.size),
        bytes: 0,
        time,
        used: time,
      };
      await addPiece(write, isAsked ? usedNow(file, this.store.env.now()) : file, index, bytes);
    });
  }

  /** Marks a file as opened by the user, so that it is evicted later than others. */
  touch(source: Source): Promise<void> {
    return this.db.write(async ({ tx }) => {
      const file = await tx.objectStore('held').index('name').get(nameOf(source));
      if (file) await tx.objectStore('held').put(usedNow(file, this.store.env.now()));
    });
  }

  /** Deletes files, except those of unsent messages. */
  delete(files: readonly StoredFile[]): Promise<void> {
    return this.db.write(async ({ tx }) => {
      for (const { number, unsent } of files) if (!unsent) await deleteStoredFiles(tx, required(number, 'number'));
    });
  }

  /** Creates an empty file for an outbox message, and returns its number; undefined if the message was discarded. */
  begin(outgoing: string, chat: ChatId, size: number): Promise<number | undefined> {
    return this.db.write(async ({ tx, cipher }) => {
      if (!(await tx.objectStore('documents').index('tag').getKey(cipher.tag('outgoing', outgoing)))) return undefined;
      const file = { chat: this.numberOf(chat), unsent: outgoing, size: recordSize(size), bytes: 0, used: 0 };
      return tx.objectStore('held').add(usedNow({ ...file, time: this.store.env.now() }, this.store.env.now()));
    });
  }

  /**
   * Appends a piece to a new file, or completes the file with its hash list and name. Returns false if it was deleted.
   */
  append(number: number, index: number, bytes: Uint8Array, name?: string): Promise<boolean> {
    return this.db.write(async write => {
      const file = await write.tx.objectStore('held').get(number);
      if (file) await addPiece(write, { ...file, ...(name && { name }) }, index, bytes);
      return file !== undefined;
    });
  }

  /** Deletes the encrypted files of an outbox message. */
  deleteUnsent(outgoing: string): Promise<void> {
    return this.db.write(({ tx }) => deleteUnsent(tx, outgoing));
  }
}

const usedNow = (file: StoredFile, now: Time): StoredFile => ({ ...file, used: now, wasOpened: true });

async function hasMessage({ tx, cipher }: Write, id: MessageId | undefined): Promise<boolean> {
  const row = id && (await tx.objectStore('messages').index('tag').get(cipher.tag('message', id)));
  return !!row && !cipher.open<Message>(row).erased;
}

export async function addPiece({ tx }: Write, file: StoredFile, index: number, bytes: Uint8Array): Promise<void> {
  const pieces = tx.objectStore('pieces');
  if (file.number !== undefined && (await pieces.getKey([file.number, index]))) return;
  const number = await tx.objectStore('held').put({ ...file, bytes: file.bytes + (index === LIST ? 0 : bytes.length) });
  await pieces.put(bytes, [number, index]);
}
