/** The format of encrypted messages: the `control` of the record, and the plaintext inside it. */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import type { Address, ChatId } from '../../model';
import { concat, equal, fromUtf8, hex, Malformed, Reader, sized, uint, unhex, utf8 } from '../bytes';
import type { Random } from '../environment';
import { agree, derive, type InboxKey } from './keys';

export const VERSION = 1;
export const PREFIX = Uint8Array.of(0xe2, 0xe1);
const PAIR = 1;
const SLOTS = 2;
const EARLIER = 3;
const NAMED_BYTES = 4;
export const MAX_READERS = 256;
export const MAX_CONTENT = 45_056;

/** The chat and author of a message. Every key derivation includes them, so a copy cannot be decrypted elsewhere. */
export interface Context {
  readonly chat: ChatId;
  readonly author: Address;
  readonly dialog: boolean;
}

/** The plaintext of a message. */
export interface Content {
  readonly type: number;
  readonly text: string;
  readonly control: Uint8Array;
}

/** The 32 bytes that decrypt a message. */
export type MessageKey = Uint8Array;

interface Slot {
  readonly reader: Address;
  readonly named: Uint8Array;
  readonly box: Uint8Array;
}

/** How a reader obtains the message key. */
export type KeySource =
  | { readonly way: typeof PAIR; readonly from: Uint8Array; readonly to: Uint8Array }
  | { readonly way: typeof SLOTS; readonly from: Uint8Array; readonly slots: readonly Slot[] }
  /** The slots are in the author's earlier message with this signed time. */
  | { readonly way: typeof EARLIER; readonly ts: number };

export interface Sealed {
  readonly keyId: string;
  readonly source: KeySource;
  readonly salt: Uint8Array;
  readonly header: Uint8Array;
  readonly box: Uint8Array;
}

/** The message was encrypted in a newer format that this client does not know. */
export class NewerVersion extends Malformed {}

export const contextBytes = ({ chat, author }: Omit<Context, 'dialog'>): Uint8Array =>
  concat(unhex(chat), unhex(author));

export const keyId = (key: MessageKey): string => hex(derive(new Uint8Array(), key, 'id', [], 32));

/** The first 32 bytes are the cipher's key, the last 12 its nonce. */
export const cipher = (key: Uint8Array, aad?: Uint8Array) =>
  chacha20poly1305(key.subarray(0, 32), key.subarray(32), aad);

const bodyCipher = (key: MessageKey, salt: Uint8Array, context: Context, header: Uint8Array) =>
  cipher(derive(salt, key, 'message', [contextBytes(context)], 44), header);

/** Derives the key for messages from `from` to `to` in this chat; `own` is the key pair of either side. */
export function pairKey(own: InboxKey, from: Uint8Array, to: Uint8Array, context: Context): MessageKey {
  const shared = agree(own.private, equal(own.public, from) ? to : from);
  if (!shared) throw new Malformed('a key on which every secret agrees');
  return derive(new Uint8Array(), shared, 'pair', [from, to, contextBytes(context)], 32);
}

const slotCipher = (own: InboxKey, from: Uint8Array, to: Uint8Array, id: string, context: Context) =>
  cipher(derive(unhex(id), pairKey(own, from, to, context), 'slot', [], 44));

export const isSealed = (text: string, control: Uint8Array): boolean =>
  text === '' && control.length > 4 && equal(control.subarray(0, 2), PREFIX);

/** The length after padding, which hides the exact length of a message. */
export function padded(length: number): number {
  if (length > 1024) return Math.ceil(length / 1024) * 1024;
  let step = 64;
  while (step < length) step *= 2;
  return step;
}

export function encodeContent({ type, text, control }: Content): Uint8Array {
  const content = concat(uint(type, 1), sized(utf8(text)), sized(control));
  if (content.length > MAX_CONTENT) throw new Malformed('too long');
  return concat(content, new Uint8Array(padded(content.length) - content.length));
}

function decodeContent(bytes: Uint8Array): Content {
  const reader = new Reader(bytes);
  const content = { type: reader.uint(1), text: fromUtf8(reader.sized()), control: reader.sized() };
  if (reader.rest().some(byte => byte !== 0)) throw new Malformed('something behind the content');
  return content;
}

/** Encrypts a message; the result is the `control` of its record. */
export function seal(
  key: MessageKey,
  source: KeySource,
  context: Context,
  content: Content,
  random: Random,
): Uint8Array {
  const salt = random(16);
  const header = concat(PREFIX, uint(VERSION, 1), uint(source.way, 1), unhex(keyId(key)), encodeSource(source), salt);
  return concat(header, bodyCipher(key, salt, context, header).encrypt(encodeContent(content)));
}

function encodeSource(source: KeySource): Uint8Array {
  switch (source.way) {
    case PAIR:
      return concat(source.from, source.to);
    case SLOTS:
      return concat(
        source.from,
        uint(source.slots.length, 2),
        ...source.slots.flatMap(slot => [unhex(slot.reader), slot.named, slot.box]),
      );
    case EARLIER:
      return uint(source.ts, 8);
  }
}

export const pairSource = (from: Uint8Array, to: Uint8Array): KeySource => ({ way: PAIR, from, to });
export const earlierSource = (ts: number): KeySource => ({ way: EARLIER, ts });

/** Encrypts the key for each reader; the author must be among them. */
export function slotSource(
  key: MessageKey,
  own: InboxKey,
  readers: ReadonlyMap<Address, Uint8Array>,
  context: Context,
): KeySource {
  if (readers.size > MAX_READERS) throw new Malformed('too many readers');
  const id = keyId(key);
  const slots = [...readers.keys()].sort().map(reader => {
    const to = readers.get(reader)!;
    return { reader, named: to.slice(0, NAMED_BYTES), box: slotCipher(own, own.public, to, id, context).encrypt(key) };
  });
  return { way: SLOTS, from: own.public, slots };
}

export function parse(control: Uint8Array, context: Context): Sealed {
  const reader = new Reader(control);
  if (!equal(reader.take(2), PREFIX)) throw new Malformed('not encrypted');
  const version = reader.uint(1);
  const way = reader.uint(1);
  if (version !== VERSION || way < PAIR || way > EARLIER) throw new NewerVersion('an unknown version');
  if ((way === PAIR) !== context.dialog) throw new Malformed('a form of other chats');
  const id = hex(reader.take(32));
  const source = readSource(way, reader);
  const salt = reader.take(16);
  return { keyId: id, source, salt, header: control.slice(0, reader.position), box: reader.rest() };
}

function readSource(way: number, reader: Reader): KeySource {
  if (way === PAIR) return pairSource(reader.take(32), reader.take(32));
  if (way === EARLIER) return earlierSource(Number(BigInt(`0x${hex(reader.take(8))}`)));
  const from = reader.take(32);
  const count = reader.uint(2);
  if (count > MAX_READERS) throw new Malformed('too many readers');
  const slots: Slot[] = [];
  for (let i = 0; i < count; i++) {
    const slot = { reader: `0x${hex(reader.take(20))}`, named: reader.take(NAMED_BYTES), box: reader.take(48) };
    if (i > 0 && slots[i - 1]!.reader >= slot.reader) throw new Malformed('readers out of order');
    slots.push(slot);
  }
  return { way: SLOTS, from, slots };
}

/** Recovers the message key with the reader's own keys; undefined if the message was not encrypted for them. */
export function findKey(
  { keyId: id, source }: Sealed,
  context: Context,
  self: Address,
  keys: readonly InboxKey[],
): MessageKey | undefined {
  if (source.way === PAIR) {
    const own = keys.find(key => equal(key.public, source.from) || equal(key.public, source.to));
    return own && pairKey(own, source.from, source.to, context);
  }
  if (source.way === EARLIER) return undefined;
  const slot = source.slots.find(({ reader }) => reader === self);
  if (!slot) return undefined;
  for (const own of keys.filter(key => equal(key.public.subarray(0, NAMED_BYTES), slot.named))) {
    try {
      return slotCipher(own, source.from, own.public, id, context).decrypt(slot.box);
    } catch {
      // Another key with the same prefix.
    }
  }
  return undefined;
}

/** Decrypts a message; throws {@link Malformed} if the key or context is wrong, or the message was altered. */
export function open(sealed: Sealed, key: MessageKey, context: Context): Content {
  if (keyId(key) !== sealed.keyId) throw new Malformed('not the key that the message names');
  let content: Uint8Array;
  try {
    content = bodyCipher(key, sealed.salt, context, sealed.header).decrypt(sealed.box);
  } catch {
    throw new Malformed('altered');
  }
  return decodeContent(content);
}
