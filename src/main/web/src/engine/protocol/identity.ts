/** The content of a user's identity blob: a public key, a name, a picture and the mark of a bot. */
import { concat, equal, fromUtf8, Malformed, Reader, uint, utf8 } from '../base/bytes';
import { isUsable } from './e2ee/keys';
import { isName, skeleton } from './names';
import { hash } from './records';

const PREFIX = Uint8Array.of(0xe2, 0xe1);
const FORM = 3;
const LENGTH_BYTES = 2;
/** The item types of an identity. */
const NAME = 1;
const PICTURE = 2;
const BOT = 3;
const NAME_DIGEST = 4;
const PUBLIC_KEY = 128;
const PASSKEYS = 129;
const MAX_NAME_BYTES = 64;

interface Item {
  readonly type: number;
  readonly value: Uint8Array;
}

export interface Identity {
  /** The public encryption key; absent if the user has none, or it is invalid for HPKE. */
  readonly key?: Uint8Array | undefined;
  /** All other items. */
  readonly items: readonly Item[];
}

export const NO_IDENTITY: Identity = { items: [] };

/** Parses a blob; undefined if it has another format. An incomplete item at its end is ignored. */
export function parseIdentity(blob: Uint8Array): Identity | undefined {
  const form = equal(blob.subarray(0, 2), PREFIX) ? blob[2] : undefined;
  if (form !== FORM) return undefined;
  const items = itemsIn(blob.subarray(3));
  const key = items.find(({ type }) => type === PUBLIC_KEY)?.value;
  return { key: key && isUsable(key) ? key : undefined, items: items.filter(({ type }) => type !== PUBLIC_KEY) };
}

function itemsIn(bytes: Uint8Array): Item[] {
  const reader = new Reader(bytes);
  const items: Item[] = [];
  while (reader.left > LENGTH_BYTES) {
    const type = reader.uint(1);
    const length = reader.uint(LENGTH_BYTES);
    if (length > reader.left) break;
    items.push({ type, value: reader.take(length) });
  }
  return items;
}

export function encodeIdentity({ key, items }: Identity): Uint8Array {
  const all = [
    ...items.filter(({ type }) => type !== NAME_DIGEST),
    ...(key ? [{ type: PUBLIC_KEY, value: key }] : []),
    ...items.filter(({ type }) => type === NAME_DIGEST),
  ];
  return concat(
    PREFIX,
    uint(FORM, 1),
    ...all.flatMap(({ type, value }) => [uint(type, 1), uint(value.length, 2), value]),
  );
}

/** The key to encrypt to; undefined if this user accepts no encrypted messages. */
export const keyOf = (identity: Identity | undefined): Uint8Array | undefined => identity?.key;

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

/** Returns a copy of an identity with another name, or without one. */
export function withName(identity: Identity, name: string): Identity {
  const value = utf8(name);
  if (value.length > MAX_NAME_BYTES || (name && !isName(name))) throw new Malformed('not a name');
  return withItem(identity, NAME, value);
}

/** Hashes the skeleton of a name, so that names that look alike have the same digest. */
export const nameDigest = (name: string): Uint8Array => hash('parley/name/1', utf8(skeleton(name)));

/** Returns a copy of an identity whose blob ends with the digest of its name, by which newcomers find taken names. */
export function withNameDigest(identity: Identity): Identity {
  const name = nameOf(identity);
  return withItem(identity, NAME_DIGEST, name ? nameDigest(name) : new Uint8Array());
}

/** Whether a blob has a name, but does not end with a digest. Its value may vary with the version of Unicode. */
export const lacksNameDigest = (blob: Uint8Array): boolean =>
  nameOf(parseIdentity(blob)) !== '' && itemsIn(blob.subarray(3)).at(-1)?.type !== NAME_DIGEST;

/** The bytes of the user's picture, which are not checked yet. */
export const pictureOf = (identity: Identity | undefined): Uint8Array | undefined =>
  identity?.items.find(item => item.type === PICTURE)?.value;

/** Returns a copy of an identity with another picture. An empty array removes the picture. */
export const withPicture = (identity: Identity, picture: Uint8Array): Identity => withItem(identity, PICTURE, picture);

/** The encoded entries of the user's added passkeys. */
export const passkeyItemOf = (identity: Identity): Uint8Array =>
  identity.items.find(item => item.type === PASSKEYS)?.value ?? new Uint8Array();

export const withPasskeyItem = (identity: Identity, entries: Uint8Array): Identity =>
  withItem(identity, PASSKEYS, entries);

/** Whether the user declares itself a bot. */
export const isBot = (identity: Identity | undefined): boolean => !!identity?.items.some(item => item.type === BOT);

function withItem(identity: Identity, type: number, value: Uint8Array): Identity {
  const others = identity.items.filter(item => item.type !== type);
  return { ...identity, items: value.length > 0 ? [...others, { type, value }] : others };
}
