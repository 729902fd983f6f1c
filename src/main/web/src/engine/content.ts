/** The items that clients add to a text in its `control`, encoded as type, length and value (TLV). */
import type { Attachment, MessageId, Time } from '../model';
import { concat, fromUtf8, hex, Malformed, Reader, uint, unbase64, unhex, utf8 } from './bytes';
import { MAX_CONTENT } from './e2ee/sealed';
import { clean } from './names';

const MAX_ITEM = 255;

/** The longest text that can be encrypted, leaving room for a reply item, a file item and the framing. */
export const MAX_TEXT = MAX_CONTENT - 64 - (2 + MAX_ITEM);

/** The item with the id of the message that this one replies to. */
const REPLY_TO = 1;
const FILE = 2;

/** The type of messages that are parts of files. Nodes do not list them with the others. */
export const PART = 4;
export const PART_BYTES = 56 * 1024;
export const MAX_FILE = 2 * 1024 * 1024;

/** A file as a message describes it. */
export interface FileItem extends Attachment {
  /** In hex, like the hash. */
  readonly key: string;
  /** SHA-256 of the whole file. */
  readonly hash: string;
  /** When the first part was signed. */
  readonly since: Time;
}

export const partsOf = ({ size }: Pick<Attachment, 'size'>): number => Math.ceil(size / PART_BYTES);

const encode = (type: number, value: Uint8Array): Uint8Array => concat(uint(type, 1), uint(value.length, 1), value);

/** The value of the first item of a type. Malformed trailing bytes are ignored. */
function find(control: Uint8Array, wanted: number): Uint8Array | undefined {
  const reader = new Reader(control);
  try {
    while (reader.left > 0) {
      const type = reader.uint(1);
      const value = reader.take(reader.uint(1));
      if (type === wanted) return value;
    }
  } catch (e) {
    if (!(e instanceof Malformed)) throw e;
  }
  return undefined;
}

export const encodeReplyTo = (id: MessageId | undefined): Uint8Array =>
  id ? encode(REPLY_TO, unhex(id)) : new Uint8Array();

/** The id of the message that a text replies to; undefined if it is not a reply. */
export function decodeReplyTo(control: Uint8Array): MessageId | undefined {
  const value = find(control, REPLY_TO);
  return value?.length === 32 ? hex(value) : undefined;
}

const FIXED_BYTES = 80;

/** Sanitizes a file name: removes path separators, reserved characters, and characters that hide or reverse text. */
export const fileName = (name: string): string =>
  clean(name.replace(/[/\\:*?"<>|]/g, ' ')).replace(/^[. ]+|[. ]+$/g, '');

/** Encodes a name. A long name is shortened in the middle, to keep its extension. */
function nameBytes(name: string): Uint8Array {
  const letters = Array.from(name);
  while (utf8(letters.join('')).length > MAX_ITEM - FIXED_BYTES) letters.splice(Math.max(0, letters.length - 12), 1);
  return utf8(letters.join(''));
}

export const encodeFileItem = ({ key, hash, size, since, width, height, name }: FileItem): Uint8Array =>
  encode(
    FILE,
    concat(
      unhex(key),
      unhex(hash),
      uint(size, 4),
      uint(since, 8),
      uint(Math.min(width, 0xffff), 2),
      uint(Math.min(height, 0xffff), 2),
      nameBytes(name),
    ),
  );

/** The description of a message's file, without its key and hash. */
export function attachmentIn(control: string): Attachment | undefined {
  const file = decodeFileItem(unbase64(control));
  return file && { name: file.name, size: file.size, width: file.width, height: file.height };
}

/** The file attached to a message; undefined if there is none, or its item is invalid. */
export function decodeFileItem(control: Uint8Array): FileItem | undefined {
  const value = find(control, FILE);
  if (!value || value.length < FIXED_BYTES) return undefined;
  const reader = new Reader(value);
  const [key, hash, size] = [hex(reader.take(32)), hex(reader.take(32)), reader.uint(4)];
  const [high, since, width, height] = [reader.uint(2), reader.uint(6), reader.uint(2), reader.uint(2)];
  if (size === 0 || size > MAX_FILE || high > 0) return undefined;
  try {
    return { key, hash, size, since, width, height, name: fileName(fromUtf8(reader.rest())) };
  } catch {
    return undefined;
  }
}
