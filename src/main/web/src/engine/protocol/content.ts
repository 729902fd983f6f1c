/** What a message says. Beside its text that is in its `control`: items, encoded as type, length and value (TLV). */
import { MAX_FILES } from '../../file-format';
import type { Address, MessageId, Time } from '../../model';
import { concat, hex, Reader, uint, unbase64, unhex, utf8 } from '../base/bytes';
import { isOneEmoji } from './conversation/emoji';
import { decodeFileItem, decodeOldFileItem, encodeFileItem, type FileItem } from './files/item';
import { LATEST } from './records';

/** The longest text, in bytes, that can be encrypted with one file and all other items. */
export const MAX_TEXT = 42 * 1024;
/** Further mentions in a message stay plain text. */
export const MAX_MENTIONS = 64;
/** How many messages one delete can name. */
export const MAX_TARGETS = 16;

/** The types of messages. */
export const TEXT = 0;
export const REACTION = 11;
export const EDIT = 12;
export const DELETE = 13;
export const TIMER = 14;
/** Entries of the map that a user's devices share. */
export const SHARED = 16;

/** Whether messages of this type change other messages. */
export const isChange = (type: number): boolean => type === REACTION || type === EDIT || type === DELETE;

/** The types of items. `target` is the message that a text replies to, or that a change changes. */
const Item = {
  target: 1,
  oldFile: 2,
  file: 3,
  timer: 5,
  mention: 6,
  markdown: 7,
  forwarded: 8,
  repeats: 9,
  previous: 10,
} as const;

/** The address of `@all`. */
export const ALL: Address = `0x${'00'.repeat(20)}`;

/** A part of a text that names a user, in indexes of the string. `end` is exclusive. */
export interface Mention {
  readonly start: number;
  readonly end: number;
  readonly user: Address;
}

/** How to show a text. */
export interface Markup {
  readonly markdown?: boolean | undefined;
  /** Ordered by their place in the text. */
  readonly mentions?: readonly Mention[] | undefined;
}

/** The author's last text in the same chat, with its signed time. */
export interface Previous {
  readonly id: MessageId;
  readonly ts: Time;
}

/** What the id of a message derives from, beside its author. */
export interface Attempt {
  readonly digest: string;
  readonly ts: Time;
}

export interface Text extends Markup {
  readonly type: typeof TEXT;
  readonly text: string;
  readonly replyTo?: MessageId | undefined;
  /** Absent rather than empty. */
  readonly files?: readonly FileItem[] | undefined;
  readonly forwarded?: boolean | undefined;
  /** How many seconds after its signed time it disappears; absent or 0 for never. */
  readonly timer?: number | undefined;
  readonly previous?: Previous | undefined;
  /** The first attempt to send this text, if it had to be signed again. */
  readonly repeats?: Attempt | undefined;
}

export interface Reaction {
  readonly type: typeof REACTION;
  readonly target: MessageId;
  /** Empty to take the reaction back. */
  readonly emoji: string;
}

export interface Edit extends Markup {
  readonly type: typeof EDIT;
  readonly target: MessageId;
  readonly text: string;
}

export interface Delete {
  readonly type: typeof DELETE;
  readonly targets: readonly MessageId[];
}

/** Sets the timer of a dialog; 0 turns it off. */
export interface Timer {
  readonly type: typeof TIMER;
  readonly seconds: number;
}

export type Content = Text | Reaction | Edit | Delete | Timer;

/** The fields of a message that hold its content. */
export interface Fields {
  readonly type: number;
  readonly text: string;
  readonly control: Uint8Array;
}

const encode = (type: number, value: Uint8Array): Uint8Array => concat(uint(type, 1), uint(value.length, 1), value);

/** The values of the first items of a type. An incomplete item at the end is ignored. */
function findAll(control: Uint8Array, wanted: number, limit: number): Uint8Array[] {
  const values: Uint8Array[] = [];
  for (let at = 0; at + 2 <= control.length && values.length < limit;) {
    const end = at + 2 + control[at + 1]!;
    if (control[at] === wanted && end <= control.length) values.push(control.subarray(at + 2, end));
    at = end;
  }
  return values;
}

/** The value of the first item of a type, if it has this length. A malformed first item hides later ones. */
function find(control: Uint8Array, wanted: number, length: number): Uint8Array | undefined {
  const [value] = findAll(control, wanted, 1);
  return value?.length === length ? value : undefined;
}

const NOTHING = new Uint8Array();

export const encodeReplyTo = (id: MessageId | undefined): Uint8Array => (id ? encode(Item.target, unhex(id)) : NOTHING);

/** The id of the message that a text replies to; undefined if it is not a reply. */
export function decodeReplyTo(control: Uint8Array): MessageId | undefined {
  const value = find(control, Item.target, 32);
  return value && hex(value);
}

const encodeTimer = (seconds: number): Uint8Array => encode(Item.timer, uint(seconds, 4));

function decodeTimer(control: Uint8Array): number | undefined {
  const value = find(control, Item.timer, 4);
  return value && new Reader(value).uint(4);
}

/** An item of a hash and a signed time. */
function decodeDated(control: Uint8Array, item: number): Previous | undefined {
  const value = find(control, item, 40);
  if (!value) return undefined;
  const reader = new Reader(value);
  const [id, high, ts] = [hex(reader.take(32)), reader.uint(2), reader.uint(6)];
  return high > 0 || ts > LATEST ? undefined : { id, ts };
}

function encodeMarkup(text: string, { markdown, mentions = [] }: Markup): Uint8Array {
  const items = [...mentions]
    .sort((a, b) => a.start - b.start)
    .slice(0, MAX_MENTIONS)
    .map(({ start, end, user }) => {
      const [offset, length] = [utf8(text.slice(0, start)).length, utf8(text.slice(start, end)).length];
      return encode(Item.mention, concat(uint(offset, 2), uint(length, 2), unhex(user)));
    });
  return concat(...items, markdown ? encode(Item.markdown, NOTHING) : NOTHING);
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

/** Drops mentions that are empty, leave the text, cut a character or overlap an earlier one. */
function decodeMentions(text: string, control: Uint8Array): Mention[] {
  const values = findAll(control, Item.mention, MAX_MENTIONS).filter(value => value.length === 24);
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

function decodeMarkup(text: string, control: Uint8Array): Markup {
  const mentions = decodeMentions(text, control);
  return { ...(find(control, Item.markdown, 0) && { markdown: true }), ...(mentions.length > 0 && { mentions }) };
}

/** The files of a text. Malformed items are left out, and the item of earlier versions counts only without others. */
export function decodeFiles(control: Uint8Array): FileItem[] {
  const files = findAll(control, Item.file, MAX_FILES).flatMap(value => decodeFileItem(value) ?? []);
  return files.length > 0 ? files : findAll(control, Item.oldFile, 1).flatMap(value => decodeOldFileItem(value) ?? []);
}

function decodeText(text: string, control: Uint8Array): Text | undefined {
  if (control.length === 0) return { type: TEXT, text };
  const files = decodeFiles(control);
  if (!text && files.length === 0) return undefined;
  const [replyTo, timer] = [decodeReplyTo(control), decodeTimer(control)];
  const [previous, first] = [decodeDated(control, Item.previous), decodeDated(control, Item.repeats)];
  return {
    type: TEXT,
    text,
    ...(replyTo && { replyTo }),
    ...(files.length > 0 && { files }),
    ...decodeMarkup(text, control),
    ...(find(control, Item.forwarded, 0) && { forwarded: true }),
    ...(timer && { timer }),
    ...(previous && { previous }),
    ...(first && { repeats: { digest: first.id, ts: first.ts } }),
  };
}

/** Parses a text, a change or a timer; undefined if the message has another type or is malformed. */
export function decodeContent({ type, text, control }: Fields): Content | undefined {
  switch (type) {
    case TEXT:
      return decodeText(text, control);
    case REACTION: {
      const target = decodeReplyTo(control);
      return target && (!text || isOneEmoji(text)) ? { type, target, emoji: text } : undefined;
    }
    case EDIT: {
      const target = decodeReplyTo(control);
      return target ? { type, target, text, ...decodeMarkup(text, control) } : undefined;
    }
    case DELETE: {
      const ids = findAll(control, Item.target, MAX_TARGETS).filter(value => value.length === 32);
      return ids.length > 0 ? { type, targets: ids.map(id => hex(id)) } : undefined;
    }
    case TIMER: {
      const seconds = decodeTimer(control);
      return seconds === undefined ? undefined : { type, seconds };
    }
    default:
      return undefined;
  }
}

/** {@link decodeContent} for a stored message, whose control is in base64. */
export const contentIn = ({
  type,
  text,
  control,
}: {
  type: number;
  text: string;
  control: string;
}): Content | undefined => decodeContent({ type, text, control: control ? unbase64(control) : NOTHING });

/** The files of a stored message. */
export const filesOf = ({ type, control, closed }: { type: number; control: string; closed?: unknown }): FileItem[] =>
  closed || !control || type !== TEXT ? [] : decodeFiles(unbase64(control));

export function encodeContent(content: Content): Fields {
  const fields = (text: string, ...items: Uint8Array[]): Fields => ({
    type: content.type,
    text,
    control: concat(...items),
  });
  switch (content.type) {
    case TEXT: {
      const { text, replyTo, files = [], timer, forwarded, repeats, previous } = content;
      return fields(
        text,
        encodeReplyTo(replyTo),
        ...files.map(file => encode(Item.file, encodeFileItem(file))),
        timer ? encodeTimer(timer) : NOTHING,
        encodeMarkup(text, content),
        forwarded ? encode(Item.forwarded, NOTHING) : NOTHING,
        repeats ? encode(Item.repeats, concat(unhex(repeats.digest), uint(repeats.ts, 8))) : NOTHING,
        previous ? encode(Item.previous, concat(unhex(previous.id), uint(previous.ts, 8))) : NOTHING,
      );
    }
    case REACTION:
      return fields(content.emoji, encodeReplyTo(content.target));
    case EDIT:
      return fields(content.text, encodeReplyTo(content.target), encodeMarkup(content.text, content));
    case DELETE:
      return fields('', ...content.targets.map(encodeReplyTo));
    case TIMER:
      return fields('', encodeTimer(content.seconds));
  }
}

/** The ids of the messages that a content changes; empty unless it is a reaction, an edit or a delete. */
export function targetsOf(content: Content | undefined): readonly MessageId[] {
  if (content?.type === DELETE) return content.targets;
  return content?.type === REACTION || content?.type === EDIT ? [content.target] : [];
}
