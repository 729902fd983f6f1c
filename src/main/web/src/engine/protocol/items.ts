/** The items in the `control` of a message, each encoded as type, length and value (TLV). */
import { MAX_FILES } from '../../file-format';
import type { Address, EncodedKeyboard, Extensions, MessageId, Time } from '../../model';
import { base64, byteAt, concat, hex, Reader, uint, unbase64, unhex, utf8 } from '../base/bytes';
import { decodeFileItem, type FileItem, withThumbnails } from './files/item';
import { LATEST } from './records';

/** The maximum number of mentions in a message. Further ones stay plain text. */
export const MAX_MENTIONS = 64;

/** The types of the core items. `target` is the message that a text replies to, or that a change changes. */
export const Item = {
  target: 1,
  file: 3,
  thumbnail: 4,
  timer: 5,
  mention: 6,
  markdown: 7,
  forwarded: 8,
  repeats: 9,
  previous: 10,
  shortResponse: 13,
  response: 14,
  notifiesAll: 19,
  keyboard: 21,
} as const;

const CORE_ITEMS: ReadonlySet<number> = new Set(Object.values(Item));

/** The address of `@all`. */
export const ALL: Address = `0x${'00'.repeat(20)}`;

/** A part of a text that names a user, in indexes of the string. `end` is exclusive. */
export interface Mention {
  readonly start: number;
  readonly end: number;
  readonly user: Address;
}

/** What an edit replaces together with the words: the Markdown flag, the mentions and a bot's keyboard. */
export interface Markup {
  readonly markdown?: boolean | undefined;
  /** The mentions, in text order. */
  readonly mentions?: readonly Mention[] | undefined;
  readonly keyboard?: EncodedKeyboard | undefined;
}

/** The author's last text in the same chat, with its signed time. */
export interface Previous {
  readonly id: MessageId;
  readonly ts: Time;
}

export const encodeItem = (type: number, value: Uint8Array): Uint8Array =>
  concat(uint(type, 1), uint(value.length, 1), value);

/** The values of the first items of a type. An incomplete item at the end is ignored. */
export function findItems(control: Uint8Array, wanted: number, limit: number): Uint8Array[] {
  const values: Uint8Array[] = [];
  for (let at = 0; at + 2 <= control.length && values.length < limit;) {
    const end = at + 2 + byteAt(control, at + 1);
    if (control[at] === wanted && end <= control.length) values.push(control.subarray(at + 2, end));
    at = end;
  }
  return values;
}

/** The value of the first item of a type, if it has this length. A malformed first item hides later ones. */
export function findItem(control: Uint8Array, wanted: number, length: number): Uint8Array | undefined {
  const [value] = findItems(control, wanted, 1);
  return value?.length === length ? value : undefined;
}

/** All complete items that are not core items, unchanged. The size limit of a message bounds them. */
export function decodeExtensions(control: Uint8Array): { extensions?: Extensions } {
  const bytes: number[] = [];
  for (let at = 0; at + 2 <= control.length;) {
    const end = at + 2 + byteAt(control, at + 1);
    if (!CORE_ITEMS.has(byteAt(control, at)) && end <= control.length) bytes.push(...control.subarray(at, end));
    at = end;
  }
  return bytes.length > 0 ? { extensions: base64(Uint8Array.from(bytes)) } : {};
}

export const NOTHING = new Uint8Array();

export const encodeReplyTo = (id: MessageId | undefined): Uint8Array =>
  id ? encodeItem(Item.target, unhex(id)) : NOTHING;

/** The id of the message that a text replies to; undefined if it is not a reply. */
export function decodeReplyTo(control: Uint8Array): MessageId | undefined {
  const value = findItem(control, Item.target, 32);
  return value && hex(value);
}

export const encodeTimer = (seconds: number): Uint8Array => encodeItem(Item.timer, uint(seconds, 4));

export function decodeTimer(control: Uint8Array): number | undefined {
  const value = findItem(control, Item.timer, 4);
  return value && new Reader(value).uint(4);
}

/** Decodes an item that consists of a hash and a signed time. */
export function decodeDated(control: Uint8Array, item: number): Previous | undefined {
  const value = findItem(control, item, 40);
  if (!value) return undefined;
  const reader = new Reader(value);
  const [id, high, ts] = [hex(reader.take(32)), reader.uint(2), reader.uint(6)];
  return high > 0 || ts > LATEST ? undefined : { id, ts };
}

export function encodeMarkup(text: string, { markdown, mentions = [], keyboard }: Markup): Uint8Array {
  const items = [...mentions]
    .sort((a, b) => a.start - b.start)
    .slice(0, MAX_MENTIONS)
    .map(({ start, end, user }) => {
      const [offset, length] = [utf8(text.slice(0, start)).length, utf8(text.slice(start, end)).length];
      return encodeItem(Item.mention, concat(uint(offset, 2), uint(length, 2), unhex(user)));
    });
  return concat(...items, markdown ? encodeItem(Item.markdown, NOTHING) : NOTHING, ...keyboardItems(keyboard));
}

/** The web client offers no keyboard, but it copies a bot's edits into archives. */
function* keyboardItems(keyboard: EncodedKeyboard | undefined): Generator<Uint8Array> {
  const bytes = keyboard ? concat(uint(keyboard.kind, 1), unbase64(keyboard.rows)) : NOTHING;
  for (let at = 0; at < bytes.length; at += 255) yield encodeItem(Item.keyboard, bytes.subarray(at, at + 255));
}

/** For each offset in the UTF-8 of a text, the index in the string; -1 inside a character. */
function indexesOf(text: string): Int32Array {
  const bytes = utf8(text);
  const indexes = new Int32Array(bytes.length + 1).fill(-1);
  let index = 0;
  bytes.forEach((byte, offset) => {
    if ((byte & 0xc0) === 0x80) return;
    indexes[offset] = index;
    index += byte >= 0xf0 ? 2 : 1;
  });
  indexes[bytes.length] = index;
  return indexes;
}

/** Drops mentions that are empty, out of bounds, split a character or overlap an earlier one. */
function decodeMentions(text: string, control: Uint8Array): Mention[] {
  const values = findItems(control, Item.mention, MAX_MENTIONS).filter(value => value.length === 24);
  if (values.length === 0) return [];
  const indexes = indexesOf(text);
  const mentions: Mention[] = [];
  for (const value of values) {
    const reader = new Reader(value);
    const offset = reader.uint(2);
    const [start, end] = [indexes[offset] ?? -1, indexes[offset + reader.uint(2)] ?? -1];
    if (start < 0 || end <= start || mentions.some(other => start < other.end && other.start < end)) continue;
    mentions.push({ start, end, user: `0x${hex(reader.rest())}` });
  }
  return mentions.sort((a, b) => a.start - b.start);
}

export function decodeMarkup(text: string, control: Uint8Array): Markup {
  const mentions = decodeMentions(text, control);
  const keyboard = concat(...findItems(control, Item.keyboard, Infinity));
  return {
    ...(findItem(control, Item.markdown, 0) && { markdown: true }),
    ...(mentions.length > 0 && { mentions }),
    ...(keyboard.length > 0 && { keyboard: { kind: byteAt(keyboard, 0), rows: base64(keyboard.subarray(1)) } }),
  };
}

/** The files of a text. Malformed items are left out. */
export function decodeFiles(control: Uint8Array): FileItem[] {
  const files = findItems(control, Item.file, MAX_FILES).flatMap(value => decodeFileItem(value) ?? []);
  return withThumbnails(files, findItems(control, Item.thumbnail, MAX_FILES));
}
