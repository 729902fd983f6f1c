/** The database of this browser: documents, and the messages of each chat in their order. */
import { sha256 } from '@noble/hashes/sha2.js';
import { type DBSchema, type IDBPDatabase, type IDBPTransaction, openDB } from 'idb';
import { hex } from '../bytes';
import type { Documents, DocumentType, Message } from './documents';
import { type Lock, OPEN_GENERATION, openVault, type Vault } from './vault';

interface StoredDocument {
  readonly number?: number;
  readonly type: DocumentType;
  readonly tag: string;
  readonly data: unknown;
}

interface StoredMessage {
  /** The number of the chat's document. */
  readonly chat: number;
  readonly order: string;
  /** The chat's number again, set only while the message is undecrypted (for the index). */
  readonly closed?: number;
  readonly tag: string;
  readonly data: unknown;
}

interface StoredFile {
  readonly number?: number;
  readonly tag: string;
  readonly data: Uint8Array;
}

interface Schema extends DBSchema {
  documents: { key: number; value: StoredDocument; indexes: { type: string; tag: string } };
  messages: { key: [number, string]; value: StoredMessage; indexes: { tag: string; closed: number } };
  files: { key: number; value: StoredFile; indexes: { tag: string } };
  lock: { key: string; value: Lock };
}

const STORES = ['documents', 'messages', 'files', 'lock'] as const;

type WriteTransaction = IDBPTransaction<Schema, typeof STORES, 'readwrite'>;

export interface Found<T extends DocumentType> {
  readonly number: number;
  readonly id: string;
  readonly value: Documents[T];
}

/** Maps the stored value of a document to the new one; the same object changes nothing, undefined deletes. */
export type Edit<T extends DocumentType> = (old: Documents[T] | undefined) => Documents[T] | undefined;

/** Another tab has changed or removed the encryption of the database. */
export class VaultChanged extends Error {}

const LOCK = 'lock';
const PAGE = 500;
/** Above this number, the oldest files are deleted. */
const MAX_FILES = 300;

/** Sorts messages as the node does. */
export const orderOf = ({ hlc, id }: Pick<Message, 'hlc' | 'id'>): string =>
  `${hlc.padStart(19, '0')}-${id.slice(0, 8)}`;
export const LAST = '~';
/** The sort position after all messages with this hlc. */
export const orderAfter = (hlc: string): string => hlc.padStart(19, '0') + LAST;

export class Database {
  private vault: Vault = openVault;

  private constructor(private readonly db: IDBPDatabase<Schema>) {}

  /** @param closed is called when another tab deletes the database */
  static async open(name: string, closed: () => void): Promise<Database> {
    const db = await openDB<Schema>(name, 2, {
      upgrade(created, version) {
        created
          .createObjectStore('files', { keyPath: 'number', autoIncrement: true })
          .createIndex('tag', 'tag', { unique: true });
        if (version > 0) return;
        const documents = created.createObjectStore('documents', { keyPath: 'number', autoIncrement: true });
        documents.createIndex('type', 'type');
        documents.createIndex('tag', 'tag', { unique: true });
        const messages = created.createObjectStore('messages', { keyPath: ['chat', 'order'] });
        messages.createIndex('tag', 'tag', { unique: true });
        messages.createIndex('closed', 'closed');
        created.createObjectStore('lock');
      },
      blocking() {
        db.close();
        closed();
      },
    });
    return new Database(db);
  }

  close(): void {
    this.db.close();
  }

  /** How the database is encrypted; undefined if it is not. */
  lock(): Promise<Lock | undefined> {
    return this.db.get('lock', LOCK);
  }

  use(vault: Vault): void {
    this.vault = vault;
  }

  private tag(type: DocumentType | 'message' | 'file', id: string): string {
    return this.vault.tag(`${type} ${id}`);
  }

  /** Decodes a document. Its id is stored inside it, because the tag may be a hash. */
  private found<T extends DocumentType>(stored: StoredDocument): Found<T> {
    const [id, value] = this.vault.open(stored.data) as [string, Documents[T]];
    return { number: stored.number!, id, value };
  }

  /** All documents of a type, in the order in which they were created. */
  async all<T extends DocumentType>(type: T): Promise<Found<T>[]> {
    return (await this.db.getAllFromIndex('documents', 'type', type)).map(stored => this.found<T>(stored));
  }

  async get<T extends DocumentType>(type: T, id: string): Promise<Found<T> | undefined> {
    const stored = await this.db.getFromIndex('documents', 'tag', this.tag(type, id));
    return stored && this.found<T>(stored);
  }

  /** Changes documents in one transaction, so concurrent tabs cannot interfere. Returns what is stored then, by id. */
  async change<T extends DocumentType>(
    type: T,
    edits: ReadonlyMap<string, Edit<T>>,
  ): Promise<Map<string, Found<T> | undefined>> {
    return this.write(async tx => {
      const results = new Map<string, Found<T> | undefined>();
      for (const [id, edit] of edits) results.set(id, await this.changeOne(tx, type, id, edit));
      return results;
    });
  }

  private async changeOne<T extends DocumentType>(
    tx: WriteTransaction,
    type: T,
    id: string,
    edit: Edit<T>,
  ): Promise<Found<T> | undefined> {
    const documents = tx.objectStore('documents');
    const tag = this.tag(type, id);
    const stored = await documents.index('tag').get(tag);
    const old = stored && this.found<T>(stored);
    const value = edit(old?.value);
    if (value === old?.value) return old;
    if (value === undefined) {
      await documents.delete(old!.number);
      return undefined;
    }
    const document = { type, tag, data: this.vault.seal([id, value]) };
    const number = await documents.put(old ? { ...document, number: old.number } : document);
    return { number, id, value };
  }

  /** Stores messages and returns the new ones. A stored message is replaced only by its decrypted version. */
  async addMessages(chat: number, messages: readonly Message[]): Promise<Message[]> {
    return this.write(async tx => {
      const store = tx.objectStore('messages');
      const added: Message[] = [];
      for (const message of messages) {
        const tag = this.tag('message', message.id);
        const known = await store.index('tag').get(tag);
        if (known && (message.closed || !(this.vault.open(known.data) as Message).closed)) continue;
        if (known) await store.delete([known.chat, known.order]);
        await store.put({
          chat,
          order: orderOf(message),
          ...(message.closed && { closed: chat }),
          tag,
          data: this.vault.seal(message),
        });
        added.push(message);
      }
      return added;
    });
  }

  async deleteMessages(chat: number, messages: readonly Message[]): Promise<void> {
    await this.write(tx => Promise.all(messages.map(one => tx.objectStore('messages').delete([chat, orderOf(one)]))));
  }

  /** The messages of a chat that could not be decrypted yet. */
  async closedMessages(chat: number): Promise<Message[]> {
    return (await this.db.getAllFromIndex('messages', 'closed', chat)).map(
      ({ data }) => this.vault.open(data) as Message,
    );
  }

  /** A message of a chat. That of another chat is not found, since a reply can name any id. */
  async message(chat: number, id: string): Promise<Message | undefined> {
    const stored = await this.db.getFromIndex('messages', 'tag', this.tag('message', id));
    return stored?.chat === chat ? (this.vault.open(stored.data) as Message) : undefined;
  }

  /** A file by its SHA-256 in hex. */
  async file(hash: string): Promise<Uint8Array | undefined> {
    const stored = await this.db.getFromIndex('files', 'tag', this.tag('file', hash));
    return stored && this.vault.openBytes(stored.data);
  }

  async hasFile(hash: string): Promise<boolean> {
    return (await this.db.getKeyFromIndex('files', 'tag', this.tag('file', hash))) !== undefined;
  }

  async deleteFile(hash: string): Promise<void> {
    await this.write(async tx => {
      const number = await tx.objectStore('files').index('tag').getKey(this.tag('file', hash));
      if (number !== undefined) await tx.objectStore('files').delete(number);
    });
  }

  async addFile(hash: string, bytes: Uint8Array): Promise<void> {
    const file = { tag: this.tag('file', hash), data: this.vault.sealBytes(bytes) };
    await this.write(async tx => {
      const files = tx.objectStore('files');
      if (await files.index('tag').getKey(file.tag)) return;
      await files.add(file);
      if ((await files.count()) > MAX_FILES) await files.delete((await files.openKeyCursor())!.key);
    });
  }

  /** Up to `limit` messages of a chat before a position, oldest first. */
  async messagesBefore(chat: number, before: string, limit: number): Promise<Message[]> {
    const messages: Message[] = [];
    const range = IDBKeyRange.bound([chat, ''], [chat, before], false, true);
    let cursor = await this.db.transaction('messages').store.openCursor(range, 'prev');
    while (cursor && messages.length < limit) {
      messages.push(this.vault.open(cursor.value.data) as Message);
      cursor = await cursor.continue();
    }
    return messages.reverse();
  }

  /** The messages of a chat after a position, oldest first; at most `limit` if that is given. */
  async messagesAfter(chat: number, after: string, limit?: number): Promise<Message[]> {
    const range = IDBKeyRange.bound([chat, after], [chat, LAST], true);
    return (await this.db.getAll('messages', range, limit)).map(({ data }) => this.vault.open(data) as Message);
  }

  /** All messages of a chat, in pages from the newest to the oldest. */
  async *pagesBack(chat: number): AsyncGenerator<Message[]> {
    let before = LAST;
    for (;;) {
      const page = await this.messagesBefore(chat, before, PAGE);
      if (page.length === 0) return;
      yield page;
      before = orderOf(page[0]!);
    }
  }

  /** Re-encrypts everything for another vault. */
  async seal(vault: Vault, lock: Lock | undefined): Promise<void> {
    const old = this.vault;
    const tags = (type: DocumentType | 'message' | 'file', id: string): string => vault.tag(`${type} ${id}`);
    await this.write(async tx => {
      for (let cursor = await tx.objectStore('documents').openCursor(); cursor; cursor = await cursor.continue()) {
        const [id, value] = old.open(cursor.value.data) as [string, unknown];
        await cursor.update({ ...cursor.value, tag: tags(cursor.value.type, id), data: vault.seal([id, value]) });
      }
      for (let cursor = await tx.objectStore('messages').openCursor(); cursor; cursor = await cursor.continue()) {
        const message = old.open(cursor.value.data) as Message;
        await cursor.update({ ...cursor.value, tag: tags('message', message.id), data: vault.seal(message) });
      }
      for (let cursor = await tx.objectStore('files').openCursor(); cursor; cursor = await cursor.continue()) {
        const bytes = old.openBytes(cursor.value.data);
        await cursor.update({ ...cursor.value, tag: tags('file', hex(sha256(bytes))), data: vault.sealBytes(bytes) });
      }
      await (lock ? tx.objectStore('lock').put(lock, LOCK) : tx.objectStore('lock').delete(LOCK));
    });
    this.vault = vault;
  }

  /**
   * Runs a write transaction. It fails if another tab has replaced the vault, since the old one might write plaintext.
   */
  private async write<T>(work: (tx: WriteTransaction) => Promise<T>): Promise<T> {
    const tx = this.db.transaction(STORES, 'readwrite');
    try {
      const lock = await tx.objectStore('lock').get(LOCK);
      if ((lock?.generation ?? OPEN_GENERATION) !== this.vault.generation) throw new VaultChanged();
      const result = await work(tx);
      await tx.done;
      return result;
    } catch (e) {
      tx.done.catch(() => undefined);
      try {
        tx.abort();
      } catch {
        // The transaction has already ended.
      }
      throw e;
    }
  }
}
