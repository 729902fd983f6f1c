/** The content of a user's identity blob: an encryption key and a name. */
import { concat, equal, fromUtf8, Malformed, Reader, uint, utf8 } from './bytes';
import { isUsable } from './e2ee/keys';
import { isName } from './names';

const PREFIX = Uint8Array.of(0xe2, 0xe1, 1);
const HEAD_BYTES = 3 + 4 + 32;
const NO_KEY = new Uint8Array(32);
const NAME = 1;
const FIRST_OF_KEYS = 128;
const MAX_APPLICATION_BYTES = 71;
export const MAX_NAME_BYTES = 64;

interface Item {
  readonly type: number;
  readonly value: Uint8Array;
}

export interface Identity {
  /** The number of the user's key, from 1; 0 if there was none yet. */
  readonly epoch: number;
  readonly key: Uint8Array;
  readonly items: readonly Item[];
}

export const NO_IDENTITY: Identity = { epoch: 0, key: NO_KEY, items: [] };

/** Parses a blob; undefined if it has another format. An incomplete item at its end is ignored. */
export function parseIdentity(blob: Uint8Array): Identity | undefined {
  const reader = new Reader(blob);
  const items: Item[] = [];
  if (blob.length < HEAD_BYTES || !equal(reader.take(3), PREFIX)) return undefined;
  const epoch = reader.uint(4);
  const key = reader.take(32);
  while (reader.left >= 2) {
    const type = reader.uint(1);
    const length = reader.uint(1);
    if (length > reader.left) break;
    items.push({ type, value: reader.take(length) });
  }
  return { epoch, key, items };
}

const itemBytes = ({ type, value }: Item): Uint8Array => concat(uint(type, 1), uint(value.length, 1), value);

export const encodeIdentity = ({ epoch, key, items }: Identity): Uint8Array =>
  concat(PREFIX, uint(epoch, 4), key, ...items.map(itemBytes));

/** The key to encrypt to; undefined if this user accepts no encrypted messages. */
export const keyOf = (identity: Identity | undefined): Uint8Array | undefined =>
  identity && isUsable(identity.key) ? identity.key : undefined;

/** The user's name; empty if it is missing or invalid. */
export function nameOf(identity: Identity | undefined): string {
  const value = identity?.items.find(item => item.type === NAME)?.value;
  if (!value || value.length > MAX_NAME_BYTES) return '';
  try {
    const name = fromUtf8(value);
    return isName(name) ? name : '';
  } catch {
    return '';
  }
}

/** The same identity with another name, or without one. */
export function withName(identity: Identity, name: string): Identity {
  const value = utf8(name);
  if (value.length > MAX_NAME_BYTES || (name && !isName(name))) throw new Malformed('not a name');
  const items = identity.items.filter(item => item.type !== NAME);
  if (name) items.push({ type: NAME, value });
  const application = items
    .filter(item => item.type < FIRST_OF_KEYS)
    .reduce((sum, item) => sum + 2 + item.value.length, 0);
  if (application > MAX_APPLICATION_BYTES) throw new Malformed('too many items');
  return { ...identity, items };
}
