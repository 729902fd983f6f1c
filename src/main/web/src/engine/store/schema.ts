/** The IndexedDB schema. Only keys and indexes are readable without the vault; `data` is encrypted. */
import type { DBSchema, IDBPDatabase, IDBPTransaction } from 'idb';
import type { Time } from '../../model';
import type { DocumentType, NodeState } from './documents';
import type { RowCipher, Sealed } from './row-cipher';
import type { Lock } from './vault';

export interface StoredDocument extends Sealed {
  readonly number?: number;
  readonly type: DocumentType;
  readonly tag: string;
}

export interface StoredMessage extends Sealed {
  /** The number of the chat's document. */
  readonly chat: number;
  readonly order: string;
  /** The chat's number again, set only while the message is undecrypted (for the index). */
  readonly closed?: number;
  /** When the message may have to be erased. */
  readonly due?: Time;
  readonly tag: string;
}

/** The buffered changes whose target message has not arrived. */
export interface StoredChanges extends Sealed {
  readonly chat: number;
  /** When the first of the changes expires. */
  readonly due?: Time;
  readonly tag: string;
}

/** See `search/blocks.ts`. */
export interface StoredBlock extends Sealed {
  readonly chat: number;
  readonly last: string;
}

/** See `inventory.ts`. */
interface InventoryEntry {
  readonly chat: number;
  readonly order: string;
  readonly invalid?: 1;
}

/** See `signed.ts`. */
export interface StoredSigned extends Sealed {
  readonly tag: string;
  readonly ts: Time;
}

/** The metadata of a locally stored file. It contains no secrets, so it is not encrypted. */
export interface StoredFile {
  readonly number?: number;
  /** See `storedFileName`. Absent while the file is being encrypted. */
  readonly name?: string;
  /** The number of the chat's document. */
  readonly chat: number;
  /** The id of the file's message, while that is in the outbox. */
  readonly unsent?: string;
  /** `size` is the total length of the file's pieces, and `bytes` that of the stored ones. */
  readonly size: number;
  readonly bytes: number;
  /** When the file was sent, or put into the outbox. */
  readonly time: Time;
  /** The LRU time: when the user last opened the file, or else when it was sent. */
  readonly used: Time;
  readonly wasOpened?: boolean;
}

interface KeyState {
  /** Changes with each rotation of the row keys, so that other tabs reload them. */
  readonly version: string;
  /** The key slots that need rotating, because a row in them was erased. */
  readonly stale: readonly number[];
}

export interface Schema extends DBSchema {
  documents: { key: number; value: StoredDocument; indexes: { type: string; tag: string; slot: number } };
  messages: {
    key: [number, string];
    value: StoredMessage;
    indexes: { tag: string; closed: number; due: Time; slot: number };
  };
  changes: { key: string; value: StoredChanges; indexes: { chat: number; due: Time; slot: number } };
  search: { key: [number, string]; value: StoredBlock; indexes: { slot: number } };
  inventory: { key: [number, string]; value: InventoryEntry; indexes: { invalid: 1 } };
  signed: { key: string; value: StoredSigned; indexes: { ts: Time; slot: number } };
  held: { key: number; value: StoredFile; indexes: { name: string; unsent: string } };
  /** File pieces, encrypted as on the nodes, by file number and piece index. */
  pieces: { key: [number, number]; value: Uint8Array };
  /** The keys of the rows. A browser keeps a Blob in a file of its own, and deletes that file with the Blob. */
  keyFile: { key: typeof CURRENT; value: Blob | Uint8Array };
  keyState: { key: typeof CURRENT; value: KeyState };
  lock: { key: string; value: Lock };
}

export const CURRENT = 'current';
export const SEALED_STORES = ['documents', 'messages', 'changes', 'search', 'signed'] as const;
export const STORES = [...SEALED_STORES, 'inventory', 'held', 'pieces', 'keyFile', 'keyState', 'lock'] as const;

export type WriteTransaction = IDBPTransaction<Schema, typeof STORES, 'readwrite'>;

export interface Write {
  readonly tx: WriteTransaction;
  readonly cipher: RowCipher;
  /** Collects the key slots in which the transaction erases something. */
  readonly stale: Set<number>;
  /** The pending writes to the search index, by chat and sort position. An empty filter removes the entry. */
  readonly filters: Map<number, Map<string, string>>;
}

type UpgradeTransaction = IDBPTransaction<Schema, (typeof STORES)[number][], 'versionchange'>;

type Step = (db: IDBPDatabase<Schema>, tx: UpgradeTransaction) => void;

/** The oldest version that is upgraded. */
const OLDEST = 11;

/**
 * The schema migrations. The first creates the oldest supported version. Append one to change the schema, or when
 * earlier versions drop records that this one reads: see `sync/reprocess.ts`. Each prevents a rollback in browsers.
 */
const STEPS: readonly Step[] = [
  db => {
    const documents = db.createObjectStore('documents', { keyPath: 'number', autoIncrement: true });
    documents.createIndex('type', 'type');
    documents.createIndex('tag', 'tag', { unique: true });
    documents.createIndex('slot', 'slot');
    const messages = db.createObjectStore('messages', { keyPath: ['chat', 'order'] });
    messages.createIndex('tag', 'tag', { unique: true });
    for (const name of ['closed', 'due', 'slot'] as const) messages.createIndex(name, name);
    const changes = db.createObjectStore('changes', { keyPath: 'tag' });
    for (const name of ['chat', 'due', 'slot'] as const) changes.createIndex(name, name);
    const held = db.createObjectStore('held', { keyPath: 'number', autoIncrement: true });
    held.createIndex('name', 'name', { unique: true });
    held.createIndex('unsent', 'unsent');
    for (const name of ['pieces', 'keyFile', 'keyState', 'lock'] as const) db.createObjectStore(name);

    db.createObjectStore('inventory', { keyPath: ['chat', 'order'] }).createIndex('invalid', 'invalid');
    const signed = db.createObjectStore('signed', { keyPath: 'tag' });
    signed.createIndex('ts', 'ts');
    signed.createIndex('slot', 'slot');
    db.createObjectStore('search', { keyPath: ['chat', 'last'] }).createIndex('slot', 'slot');
  },
];

export const VERSION = OLDEST + STEPS.length - 1;

/** Whether an earlier version of the web client has processed the stored records. */
export const needsReprocessing = (node: NodeState | undefined): boolean =>
  node !== undefined && node.processedWith !== VERSION;

export const isTooOld = (version: number): boolean => version > 0 && version < OLDEST;

export function upgrade(db: IDBPDatabase<Schema>, from: number, to: number | null, tx: UpgradeTransaction): void {
  const stepsUpTo = (version: number): number => Math.max(0, version - OLDEST + 1);
  for (const step of STEPS.slice(stepsUpTo(from), stepsUpTo(to ?? VERSION))) step(db, tx);
}
