/** The content of a user's identity blob: an encryption key, a name and a picture. */
import { concat, equal, fromUtf8, Malformed, Reader, uint, utf8 } from './bytes';
import { isUsable } from './e2ee/keys';
import { isName } from './names';

/** The byte after it says how many bytes the length of an item has: 1 or 2. */
const PREFIX = Uint8Array.of(0xe2, 0xe1);
const HEAD_BYTES = 3 + 4 + 32;
const NO_KEY = new Uint8Array(32);
const NAME = 1;
const PICTURE = 2;
const FIRST_OF_KEYS = 128;
/** The limits of the short form: for all items below `FIRST_OF_KEYS`, and for the blob. */
const SHORT_APPLICATION_BYTES = 71;
const SHORT_BYTES = 128;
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
  if (blob.length < HEAD_BYTES || !equal(reader.take(2), PREFIX)) return undefined;
  const lengthBytes = reader.uint(1);
  if (lengthBytes !== 1 && lengthBytes !== 2) return undefined;
  const epoch = reader.uint(4);
  const key = reader.take(32);
  while (reader.left > lengthBytes) {
    const type = reader.uint(1);
    const length = reader.uint(lengthBytes);
    if (length > reader.left) break;
    items.push({ type, value: reader.take(length) });
  }
  return { epoch, key, items };
}

const shortLength = (items: readonly Item[]): number => items.reduce((sum, { value }) => sum + 2 + value.length, 0);

/** Uses the short form if all items fit into it, since older clients read only that. */
export function encodeIdentity({ epoch, key, items }: Identity): Uint8Array {
  const isShort =
    HEAD_BYTES + shortLength(items) <= SHORT_BYTES &&
    shortLength(items.filter(({ type }) => type < FIRST_OF_KEYS)) <= SHORT_APPLICATION_BYTES;
  const lengthBytes = isShort ? 1 : 2;
  const parts = items.flatMap(({ type, value }) => [uint(type, 1), uint(value.length, lengthBytes), value]);
  return concat(PREFIX, uint(lengthBytes, 1), uint(epoch, 4), key, ...parts);
}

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
  } catch (e) {
    if (!(e instanceof Malformed)) throw e;
    return '';
  }
}

/** The same identity with another name, or without one. */
export function withName(identity: Identity, name: string): Identity {
  const value = utf8(name);
  if (value.length > MAX_NAME_BYTES || (name && !isName(name))) throw new Malformed('not a name');
  return withItem(identity, NAME, value);
}

/** The bytes of the user's picture, which are not checked yet. */
export const pictureOf = (identity: Identity | undefined): Uint8Array | undefined =>
  identity?.items.find(item => item.type === PICTURE)?.value;

/** The same identity with another picture; without one if it is empty. */
export const withPicture = (identity: Identity, picture: Uint8Array): Identity => withItem(identity, PICTURE, picture);

function withItem(identity: Identity, type: number, value: Uint8Array): Identity {
  const others = identity.items.filter(item => item.type !== type);
  return { ...identity, items: value.length > 0 ? [...others, { type, value }] : others };
}
