/** The layout of the database. Only keys and indexes are readable without the vault; `data` is sealed. */
import type { DBSchema, IDBPDatabase, IDBPTransaction } from 'idb';
import type { Time } from '../../model';
import type { DocumentType, Message } from './documents';
import type { Lock, Vault } from './vault';

export interface StoredDocument {
  readonly number?: number;
  readonly type: DocumentType;
  readonly tag: string;
  readonly data: unknown;
}

export interface StoredMessage {
  /** The number of the chat's document. */
  readonly chat: number;
  readonly order: string;
  /** The chat's number again, set only while the message is undecrypted (for the index). */
  readonly closed?: number;
  /** When it may have to be erased. */
  readonly due?: Time;
  /** The tag of its file. */
  readonly file?: string;
  readonly tag: string;
  readonly data: unknown;
}

/** The changes of a message that this device does not have. */
export interface StoredChanges {
  readonly chat: number;
  /** When the first of them expires. */
  readonly due?: Time;
  readonly tag: string;
  readonly data: unknown;
}

interface StoredFile {
  readonly number?: number;
  readonly tag: string;
  readonly data: Uint8Array;
}

export interface Schema extends DBSchema {
  documents: { key: number; value: StoredDocument; indexes: { type: string; tag: string } };
  messages: {
    key: [number, string];
    value: StoredMessage;
    indexes: { tag: string; closed: number; due: Time; file: string };
  };
  changes: { key: string; value: StoredChanges; indexes: { chat: number; due: Time } };
  files: { key: number; value: StoredFile; indexes: { tag: string } };
  lock: { key: string; value: Lock };
  /** The steps of an upgrade that need the vault, until they are done. */
  upgrades: { key: 'messages'; value: true };
}

export const VERSION = 3;
export const STORES = ['documents', 'messages', 'changes', 'files', 'lock', 'upgrades'] as const;

export type WriteTransaction = IDBPTransaction<Schema, typeof STORES, 'readwrite'>;

export function upgrade(
  db: IDBPDatabase<Schema>,
  from: number,
  _: unknown,
  tx: IDBPTransaction<Schema, (typeof STORES)[number][], 'versionchange'>,
): void {
  if (from < 1) {
    const documents = db.createObjectStore('documents', { keyPath: 'number', autoIncrement: true });
    documents.createIndex('type', 'type');
    documents.createIndex('tag', 'tag', { unique: true });
    const messages = db.createObjectStore('messages', { keyPath: ['chat', 'order'] });
    messages.createIndex('tag', 'tag', { unique: true });
    messages.createIndex('closed', 'closed');
    db.createObjectStore('lock');
  }
  if (from < 2)
    db.createObjectStore('files', { keyPath: 'number', autoIncrement: true }).createIndex('tag', 'tag', {
      unique: true,
    });
  tx.objectStore('messages').createIndex('due', 'due');
  tx.objectStore('messages').createIndex('file', 'file');
  const changes = db.createObjectStore('changes', { keyPath: 'tag' });
  changes.createIndex('chat', 'chat');
  changes.createIndex('due', 'due');
  const upgrades = db.createObjectStore('upgrades');
  if (from > 0) void upgrades.put(true, 'messages');
}

export const tagOf = (vault: Vault, type: DocumentType | 'message' | 'changes' | 'file', id: string): string =>
  vault.tag(`${type} ${id}`);

/** Sorts messages as the node does. */
export const orderOf = ({ hlc, id }: Pick<Message, 'hlc' | 'id'>): string =>
  `${hlc.padStart(19, '0')}-${id.slice(0, 8)}`;
export const LAST = '~';
/** The sort position after all messages with this hlc. */
export const orderAfter = (hlc: string): string => hlc.padStart(19, '0') + LAST;
