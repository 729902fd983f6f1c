/** The database of this browser: documents, and the messages of each chat in their order. */
import { sha256 } from '@noble/hashes/sha2.js';
import { type IDBPDatabase, openDB } from 'idb';
import type { MessageId, Time } from '../../model';
import { hex } from '../bytes';
import type { Change, Documents, DocumentType, Message, Outgoing } from './documents';
import { deleteUnusedFile, isFileUsed, rowOf, Rows, type Waiting, waitingTag } from './rows';
import {
  LAST,
  orderOf,
  type Schema,
  type StoredDocument,
  STORES,
  tagOf,
  upgrade,
  VERSION,
  type WriteTransaction,
} from './schema';
import { type Lock, OPEN_GENERATION, openVault, type Vault } from './vault';

export { LAST, orderAfter, orderOf } from './schema';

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

/** Sorts after the messages that are kept aside, too. */
const VERY_LAST = LAST + LAST;

export class Database {
  private vault: Vault = openVault;

  private constructor(private readonly db: IDBPDatabase<Schema>) {}

  /** @param closed is called when another tab deletes the database */
  static async open(name: string, closed: () => void): Promise<Database> {
    const db = await openDB<Schema>(name, VERSION, {
      upgrade,
      blocking(_, newVersion) {
        db.close();
        // With a version, a newer page in another tab upgrades the database.
        if (newVersion === null) closed();
        else globalThis.location?.reload();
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
    return tagOf(this.vault, type, id);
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
      const file = type === 'outgoing' && (old!.value as Outgoing).file;
      if (file) await deleteUnusedFile(tx, this.vault, file.hash);
      return undefined;
    }
    const document = { type, tag, data: this.vault.seal([id, value]) };
    const number = await documents.put(old ? { ...document, number: old.number } : document);
    return { number, id, value };
  }

  /** Reads and writes the messages of a chat, and its document, in one transaction. */
  withRows<T>(chat: number, work: (rows: Rows) => Promise<T>): Promise<T> {
    return this.write(tx => work(new Rows(tx, this.vault, chat)));
  }

  /** The messages of a chat that could not be decrypted yet, oldest first. */
  async closedMessages(chat: number): Promise<Message[]> {
    return (await this.db.getAllFromIndex('messages', 'closed', chat))
      .map(({ data }) => this.vault.open(data) as Message)
      .sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1));
  }

  /** The changes of a message that this device does not have. */
  async waitingChanges(chat: number, target: MessageId): Promise<readonly Change[]> {
    const stored = await this.db.get('changes', waitingTag(this.vault, chat, target));
    return stored ? (this.vault.open(stored.data) as Waiting).changes : [];
  }

  /** The ids of some messages that may have to be erased by now, or whose waiting changes expire, by chat. */
  async due(now: Time): Promise<Map<number, MessageId[]>> {
    const found = new Map<number, MessageId[]>();
    for (const store of ['messages', 'changes'] as const) {
      for (const { chat, data } of await this.db.getAllFromIndex(store, 'due', IDBKeyRange.upperBound(now), PAGE)) {
        const value = this.vault.open(data) as Message | Waiting;
        found.set(chat, [...(found.get(chat) ?? []), 'id' in value ? value.id : value.target]);
      }
    }
    return found;
  }

  /** When the next message may have to be erased. */
  async nextDue(): Promise<Time | undefined> {
    return (await this.db.transaction('messages').store.index('due').openKeyCursor())?.key;
  }

  /** Whether an earlier version has stored the messages, without applying their changes. */
  async hasOldMessages(): Promise<boolean> {
    return (await this.db.get('upgrades', 'messages')) === true;
  }

  async markUpgraded(): Promise<void> {
    await this.write(tx => tx.objectStore('upgrades').delete('messages'));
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

  /** @param ifUsed stores it only if a message has it: the message may have been erased during the download */
  async addFile(hash: string, bytes: Uint8Array, ifUsed = false): Promise<void> {
    const file = { tag: this.tag('file', hash), data: this.vault.sealBytes(bytes) };
    await this.write(async tx => {
      const files = tx.objectStore('files');
      if (await files.index('tag').getKey(file.tag)) return;
      if (ifUsed && !(await isFileUsed(tx, this.vault, hash))) return;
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

  /** All that is stored of a chat in pages, also the messages that are never shown. */
  async *allPages(chat: number): AsyncGenerator<Message[]> {
    for (let after = ''; ;) {
      const rows = await this.db.getAll('messages', IDBKeyRange.bound([chat, after], [chat, VERY_LAST], true), PAGE);
      if (rows.length === 0) return;
      yield rows.map(({ data }) => this.vault.open(data) as Message);
      after = rows.at(-1)!.order;
    }
  }

  /** Re-encrypts everything for another vault. */
  async seal(vault: Vault, lock: Lock | undefined): Promise<void> {
    const old = this.vault;
    await this.write(async tx => {
      for (let cursor = await tx.objectStore('documents').openCursor(); cursor; cursor = await cursor.continue()) {
        const [id, value] = old.open(cursor.value.data) as [string, unknown];
        await cursor.update({
          ...cursor.value,
          tag: tagOf(vault, cursor.value.type, id),
          data: vault.seal([id, value]),
        });
      }
      for (let cursor = await tx.objectStore('messages').openCursor(); cursor; cursor = await cursor.continue()) {
        const message = old.open(cursor.value.data) as Message;
        const { chat, order, due } = cursor.value;
        await cursor.update({ ...rowOf(vault, chat, message, due), order });
      }
      const changes = await tx.objectStore('changes').getAll();
      await tx.objectStore('changes').clear();
      for (const stored of changes) {
        const waiting = old.open(stored.data) as Waiting;
        const tag = waitingTag(vault, stored.chat, waiting.target);
        await tx.objectStore('changes').put({ ...stored, tag, data: vault.seal(waiting) });
      }
      for (let cursor = await tx.objectStore('files').openCursor(); cursor; cursor = await cursor.continue()) {
        const bytes = old.openBytes(cursor.value.data);
        await cursor.update({
          ...cursor.value,
          tag: tagOf(vault, 'file', hex(sha256(bytes))),
          data: vault.sealBytes(bytes),
        });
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
