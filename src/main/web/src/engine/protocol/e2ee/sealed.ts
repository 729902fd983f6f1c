/** The format of encrypted messages: the `control` of the record, and the plaintext inside it. */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import type { Address, ChatId } from '../../../model';
import { concat, equal, fromUtf8, hex, Malformed, Reader, sized, uint, unhex, utf8 } from '../../base/bytes';
import type { Random } from '../../base/environment';
import { type ChatKey, keyId } from './chat-key';
import { derive } from './keys';

const PREFIX = Uint8Array.of(0xe2, 0xe1);
const VERSION = 2;
export const MAX_CONTENT = 45_056;

/** The chat and author of a message. Its cipher's key derives from them, so a copy cannot be decrypted elsewhere. */
export interface Context {
  readonly chat: ChatId;
  readonly author: Address;
}

export interface Content {
  readonly type: number;
  readonly text: string;
  readonly control: Uint8Array;
}

export interface Sealed {
  readonly shared: boolean;
  readonly keyId: string;
  readonly salt: Uint8Array;
  readonly header: Uint8Array;
  readonly box: Uint8Array;
}

/** The message was encrypted in a format that this client does not read. */
export class OtherVersion extends Malformed {
  constructor(readonly isNewer: boolean) {
    super('another version');
  }
}

export const contextBytes = ({ chat, author }: Context): Uint8Array => concat(unhex(chat), unhex(author));

/** The first 32 bytes are the cipher's key, the last 12 its nonce. */
export const cipher = (key: Uint8Array, aad?: Uint8Array) =>
  chacha20poly1305(key.subarray(0, 32), key.subarray(32), aad);

const bodyCipher = (key: ChatKey, salt: Uint8Array, context: Context, header: Uint8Array) =>
  cipher(derive(salt, key.bytes, 'message', [contextBytes(context)], 44), header);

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
export function seal(key: ChatKey, context: Context, content: Content, random: Random): Uint8Array {
  const salt = random(16);
  const header = concat(PREFIX, Uint8Array.of(VERSION, Number(key.shared)), unhex(keyId(key, context.chat)), salt);
  return concat(header, bodyCipher(key, salt, context, header).encrypt(encodeContent(content)));
}

export function parse(control: Uint8Array): Sealed {
  const reader = new Reader(control);
  if (!equal(reader.take(2), PREFIX)) throw new Malformed('not encrypted');
  const version = reader.uint(1);
  if (version !== VERSION) throw new OtherVersion(version > VERSION);
  const [shared, id, salt] = [reader.uint(1), hex(reader.take(32)), reader.take(16)];
  if (shared > 1) throw new Malformed('neither shared nor not');
  return { shared: shared === 1, keyId: id, salt, header: control.slice(0, reader.position), box: reader.rest() };
}

/** Decrypts a message; throws {@link Malformed} if the key or context is wrong, or the message was altered. */
export function open(sealed: Sealed, key: ChatKey, context: Context): Content {
  if (keyId(key, context.chat) !== sealed.keyId || key.shared !== sealed.shared)
    throw new Malformed('not the key that the message names');
  let content: Uint8Array;
  try {
    content = bodyCipher(key, sealed.salt, context, sealed.header).decrypt(sealed.box);
  } catch {
    throw new Malformed('altered');
  }
  return decodeContent(content);
}
