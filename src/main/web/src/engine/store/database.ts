/** The database of this browser: documents, and the messages of each chat in their order. */
import { type IDBPDatabase, openDB, type OpenDBCallbacks } from 'idb';
import type { MessageId, Time } from '../../model';
import { Activity } from '../base/activity';
import type { Environment } from '../base/environment';
import { OutdatedClient, OutdatedDatabase, required } from '../base/errors';
import { TEXT } from '../protocol/content';
import { LAST, orderOf } from '../protocol/cursors';
import { encryptedFiles } from '../protocol/files/item';
import { DatabaseConnection } from './database-connection';
import type { Change, Chat, Documents, DocumentType, Message, Outgoing } from './documents';
import { deleteUnsent, markSent } from './files';
import type { RowCipher, Sealed } from './row-cipher';
import { documentRow, Rows, shredCopies, type Waiting, waitingTag } from './rows';
import { isTooOld, type Schema, type StoredDocument, upgrade, VERSION, type Write } from './schema';
import { LOCK, Transactions } from './transactions';
import type { Lock, Vault } from './vault';

export interface Found<T extends DocumentType> {
  readonly number: number;
  readonly id: string;
  readonly value: Documents[T];
}

/** Maps the stored value of a document to the new one; the same object changes nothing, undefined deletes. */
export type Edit<T extends DocumentType> = (old: Documents[T] | undefined) => Documents[T] | undefined;

const PAGE = 500;

/** A sort position after all messages, including the hidden ones that sort after `LAST`. */
const VERY_LAST = LAST + LAST;

function found<T extends DocumentType>(cipher: RowCipher, row: StoredDocument): Found<T> {
  const [id, value] = cipher.open<[string, Documents[T]]>(row);
  return { number: required(row.number, 'number'), id, value };
}

const messagesIn = (cipher: RowCipher, rows: readonly Sealed[]): Message[] =>
  rows.map(row => cipher.open<Message>(row));

type Listeners = Pick<OpenDBCallbacks<Schema>, 'blocking' | 'terminated'>;

const isMissingOrTooOld = (version: number): boolean => version === 0 || isTooOld(version);

const ignoreRefusal = (e: unknown): Promise<undefined> =>
  e instanceof OutdatedDatabase ? Promise.resolve(undefined) : Promise.reject(e);

/** Fails with `OutdatedDatabase` if `isRefused` holds for the stored version, which is 0 without a database. */
async function openUnless(
  name: string,
  isRefused: (version: number) => boolean,
  listeners: Listeners,
): Promise<IDBPDatabase<Schema>> {
  let refusal: OutdatedDatabase | undefined;
  return openDB<Schema>(name, VERSION, {
    ...listeners,
    upgrade(opened, from, to, tx) {
      if (!isRefused(from)) return upgrade(opened, from, to, tx);
      refusal = new OutdatedDatabase(`the database has version ${from}`);
      tx.done.catch(() => undefined);
      tx.abort();
    },
  }).catch((e: Error) => {
    throw e.name === 'VersionError' ? new OutdatedClient('the database has a newer version') : (refusal ?? e);
  });
}

export class Database {
  private readonly transactions: Transactions;

  protected constructor(
    env: Environment,
    private readonly connection: DatabaseConnection,
    isReadOnly = false,
  ) {
    this.transactions = new Transactions(env, connection, isReadOnly);
  }

  private get db(): IDBPDatabase<Schema> {
    return this.connection.db;
  }

  get state(): DatabaseConnection['state'] {
    return this.connection.state;
  }

  /** @param closed is called when another tab deletes the database */
  static async open(env: Environment, name: string, closed: () => void): Promise<Database> {
    return Database.connect(env, name, isTooOld, newVersion =>
      // A null version means deletion. Otherwise a newer client in another tab is upgrading the database.
      newVersion === null ? closed() : globalThis.location?.reload(),
    );
  }

  /**
   * Opens the database for the service worker, which must not recreate it after a logout. Returns undefined if there is
   * none that can be migrated, and fails if it has a newer version.
   * @param closed is called when a tab deletes or upgrades the database
   */
  static async openExisting(env: Environment, name: string, closed: () => void): Promise<Database | undefined> {
    return Database.connect(env, name, isMissingOrTooOld, closed).catch(ignoreRefusal);
  }

  /** Opens and migrates the database, unless `isRefused` holds for its stored version. */
  private static async connect(
    env: Environment,
    name: string,
    isRefused: (version: number) => boolean,
    closed: (newVersion: number | null) => void,
  ): Promise<Database> {
    const listeners: Listeners = {
      blocking(_, newVersion) {
        database.close();
        closed(newVersion);
      },
      terminated: () => void connection.check(),
    };
    const reopen = () => openUnless(name, isMissingOrTooOld, listeners).catch(ignoreRefusal);
    const connection: DatabaseConnection = new DatabaseConnection(
      env,
      await openUnless(name, isRefused, listeners),
      reopen,
    );
    const database = new Database(env, connection);
    return database;
  }

  close(): void {
    this.transactions.close();
    this.connection.close();
  }

  /** How the database is encrypted; undefined if it is not. */
  lock(): Promise<Lock | undefined> {
    return this.connection.run(() => this.db.get('lock', LOCK));
  }

  get vault(): Vault {
    return this.transactions.vault;
  }

  /** Deletes the rows whose keys cannot be read. Only the user may decide that, since the outbox is among them. */
  discardUnreadable(): Promise<void> {
    return this.transactions.discardUnreadable();
  }

  use(vault: Vault): void {
    this.transactions.use(vault);
  }

  /** Rotates the row keys of erased rows now. Otherwise that happens a moment after the erasure. */
  renewKeys(): Promise<void> {
    return this.transactions.renewKeys();
  }

  /** Re-encrypts everything for another vault. */
  seal(vault: Vault, lock: Lock | undefined): Promise<void> {
    return this.transactions.changeVault(vault, lock);
  }

  /** All documents of a type, in the order in which they were created. */
  all<T extends DocumentType>(type: T): Promise<Found<T>[]> {
    return this.transactions.read(async cipher =>
      (await this.db.getAllFromIndex('documents', 'type', type)).map(row => found<T>(cipher, row)),
    );
  }

  /** Like `all`, for several types in one transaction. */
  allOf(types: readonly DocumentType[]): Promise<Found<DocumentType>[][]> {
    return this.transactions.read(async cipher => {
      const index = this.db.transaction('documents').store.index('type');
      const rowsByType = await Promise.all(types.map(type => index.getAll(type)));
      return rowsByType.map(rows => rows.map(row => found(cipher, row)));
    });
  }

  get<T extends DocumentType>(type: T, id: string): Promise<Found<T> | undefined> {
    return this.transactions.read(async cipher => {
      const row = await this.db.getFromIndex('documents', 'tag', cipher.tag(type, id));
      return row && found<T>(cipher, row);
    });
  }

  /** Changes documents in one transaction, so concurrent tabs cannot interfere. Returns what is stored then, by id. */
  change<T extends DocumentType>(
    type: T,
    edits: ReadonlyMap<string, Edit<T>>,
  ): Promise<Map<string, Found<T> | undefined>> {
    return this.transactions.write(async write => {
      const results = new Map<string, Found<T> | undefined>();
      for (const [id, edit] of edits) results.set(id, await changeDocument(write, type, id, edit));
      return results;
    });
  }

  /** Raw read access, for lazily loaded modules such as the file store. */
  read<T>(work: (db: IDBPDatabase<Schema>, cipher: RowCipher) => Promise<T>): Promise<T> {
    return this.transactions.read(cipher => work(this.db, cipher));
  }

  /** Runs `work` in a write transaction. */
  write<T>(work: (write: Write) => Promise<T>): Promise<T> {
    return this.transactions.write(work);
  }

  /** Reads and writes the messages of a chat, and its document, in one transaction. */
  withRows<T>(chat: number, work: (rows: Rows) => Promise<T>): Promise<T> {
    return this.transactions.write(write => work(new Rows(write, chat)));
  }

  /** The messages of a chat that could not be decrypted yet, oldest first. */
  undecryptableMessages(chat: number): Promise<Message[]> {
    return this.transactions.read(async cipher => {
      const rows = await this.db.getAllFromIndex('messages', 'closed', chat);
      return messagesIn(cipher, rows).sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1));
    });
  }

  /** The numbers of the chats that have undecrypted messages. */
  chatsWithUndecrypted(): Promise<Set<number>> {
    return this.transactions.read(async () => {
      const chats = new Set<number>();
      let cursor = await this.db.transaction('messages').store.index('closed').openKeyCursor(null, 'nextunique');
      for (; cursor; cursor = await cursor.continue()) chats.add(cursor.key);
      return chats;
    });
  }

  get activity(): Activity {
    return this.transactions.activity;
  }

  /** Returns the stored changes whose target message has not arrived. */
  waitingChanges(chat: number, target: MessageId): Promise<readonly Change[]> {
    return this.transactions.read(async cipher => {
      const row = await this.db.get('changes', waitingTag(cipher, chat, target));
      return row ? cipher.open<Waiting>(row).changes : [];
    });
  }

  /** The ids of some messages that may have to be erased by now, or whose waiting changes expire, by chat. */
  due(now: Time): Promise<Map<number, MessageId[]>> {
    return this.transactions.read(async cipher => {
      const ids = new Map<number, MessageId[]>();
      for (const store of ['messages', 'changes'] as const) {
        for (const row of await this.db.getAllFromIndex(store, 'due', IDBKeyRange.upperBound(now), PAGE)) {
          const value = cipher.open<Message | Waiting>(row);
          ids.set(row.chat, [...(ids.get(row.chat) ?? []), 'id' in value ? value.id : value.target]);
        }
      }
      return ids;
    });
  }

  /** When the next message may have to be erased. */
  nextDue(): Promise<Time | undefined> {
    return this.transactions.read(
      async () => (await this.db.transaction('messages').store.index('due').openKeyCursor())?.key,
    );
  }

  /**
   * Finds a message by its id or that of another send attempt. Scoped to one chat, since a reply can reference any id.
   */
  message(chat: number, id: string): Promise<Message | undefined> {
    return this.transactions.read(async cipher => {
      const rowOf = (id: string) => this.db.getFromIndex('messages', 'tag', cipher.tag('message', id));
      let row = await rowOf(id);
      const waiting = !row && (await this.db.get('changes', waitingTag(cipher, chat, id)));
      const { storedAs } = waiting ? cipher.open<Waiting>(waiting) : {};
      if (storedAs) row = await rowOf(storedAs);
      return row?.chat === chat ? cipher.open<Message>(row) : undefined;
    });
  }

  anyMessage(id: string): Promise<Message | undefined> {
    return this.transactions.read(async cipher => {
      const row = await this.db.getFromIndex('messages', 'tag', cipher.tag('message', id));
      return row && cipher.open<Message>(row);
    });
  }

  /** Up to `limit` messages of a chat before a position, oldest first. */
  messagesBefore(chat: number, before: string, limit: number): Promise<Message[]> {
    return this.transactions.read(async cipher => {
      const rows: Sealed[] = [];
      const range = IDBKeyRange.bound([chat, ''], [chat, before], false, true);
      let cursor = await this.db.transaction('messages').store.openCursor(range, 'prev');
      while (cursor && rows.length < limit) {
        rows.push(cursor.value);
        cursor = await cursor.continue();
      }
      return messagesIn(cipher, rows.reverse());
    });
  }

  /** The messages of a chat after a position, oldest first; at most `limit` if that is given. */
  messagesAfter(chat: number, after: string, limit?: number): Promise<Message[]> {
    const range = IDBKeyRange.bound([chat, after], [chat, LAST], true);
    return this.transactions.read(async cipher => messagesIn(cipher, await this.db.getAll('messages', range, limit)));
  }

  /** The messages of a chat before a position, in pages from the newest to the oldest. */
  async *pagesBack(chat: number, before = LAST): AsyncGenerator<Message[]> {
    for (;;) {
      const page = await this.messagesBefore(chat, before, PAGE);
      const [oldest] = page;
      if (!oldest) return;
      yield page;
      before = orderOf(oldest);
    }
  }

  /** All that is stored of a chat in pages, also the messages that are never shown. */
  async *allPages(chat: number): AsyncGenerator<Message[]> {
    for (let after = ''; ;) {
      const range = IDBKeyRange.bound([chat, after], [chat, VERY_LAST], true);
      const { page, last } = await this.transactions.read(async cipher => {
        const rows = await this.db.getAll('messages', range, PAGE);
        return { page: messagesIn(cipher, rows), last: rows.at(-1)?.order };
      });
      if (last === undefined) return;
      yield page;
      after = last;
    }
  }
}

export async function changeDocument<T extends DocumentType>(
  write: Write,
  type: T,
  id: string,
  edit: Edit<T>,
): Promise<Found<T> | undefined> {
  const { tx, cipher } = write;
  const documents = tx.objectStore('documents');
  const stored = await documents.index('tag').get(cipher.tag(type, id));
  const old = stored && found<T>(cipher, stored);
  const value = edit(old?.value);
  if (value === old?.value) return old;
  if (value === undefined) {
    const deleted = required(old, 'document');
    await documents.delete(deleted.number);
    if (type === 'outgoing') await cleanUpAfter(write, deleted.value as Outgoing);
    return undefined;
  }
  // The undo state contains a deleted chat's preview and draft, so shred it when the deletion completes.
  if (type === 'chat' && (old?.value as Chat | undefined)?.deleting && !(value as Chat).deleting)
    shredCopies(write, id);
  const row = documentRow(cipher, type, id, value);
  const number = await documents.put(old ? { ...row, number: old.number } : row);
  return { number, id, value };
}

/**
 * Cleans up after a message leaves the outbox. A sent message keeps its files; any other is erased, and its files are
 * withdrawn. A signed message that has not failed may have reached the node, so its files stay there.
 */
async function cleanUpAfter(write: Write, outgoing: Outgoing): Promise<void> {
  const { tx, cipher } = write;
  const { id, chat, content, announced, withdraws = [], signed, problem } = outgoing;
  const files = content.type === TEXT ? content.files : undefined;
  const isSent = signed && !problem;
  if (!isSent) shredCopies(write, chat);
  if (files) {
    const row = signed && (await tx.objectStore('messages').index('tag').get(cipher.tag('message', signed.id)));
    if (row && !cipher.open<Message>(row).erased) await markSent(tx, id);
    else await deleteUnsent(tx, id).then(() => shredCopies(write, chat));
  }
  const withdrawn = isSent ? withdraws : announced ? encryptedFiles(required(files, 'files')).map(({ id }) => id) : [];
  const stored = withdrawn.length > 0 && (await tx.objectStore('documents').index('tag').get(cipher.tag('chat', chat)));
  if (!stored) return;
  const { kind, peer } = found<'chat'>(cipher, stored).value;
  for (const fileId of withdrawn) await changeDocument(write, 'withdrawal', fileId, () => ({ id: chat, kind, peer }));
}
