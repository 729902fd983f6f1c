/** The message types: their numbers, their codecs, and a table of how each is stored and displayed. */
import type { Extensions, MessageId, Time } from '../../model';
import { concat, hex, uint, unbase64, unhex, utf8 } from '../base/bytes';
import { required } from '../base/errors';
import { isOneEmoji } from './conversation/emoji';
import { formatPreview, hasFormat } from './extensions';
import { encodeFileItem, encodeThumbnailItem, type FileItem } from './files/item';
import {
  decodeDated,
  decodeExtensions,
  decodeFiles,
  decodeMarkup,
  decodeReplyTo,
  decodeTimer,
  encodeItem,
  encodeMarkup,
  encodeReplyTo,
  encodeTimer,
  findItem,
  findItems,
  Item,
  type Markup,
  NOTHING,
  type Previous,
} from './items';
import { decodeResponseItem, encodeResponseItem, type ResponseItem } from './response-item';

/** The longest text, in bytes, that can be encrypted with one file and all other items. */
export const MAX_TEXT = 42 * 1024;
/** The maximum number of targets of one delete or restore. */
export const MAX_TARGETS = 16;
/** The longest text of a response, in bytes. */
const MAX_RESPONSE_TEXT = 3_000;

export const TEXT = 0;
/** The outer type of encrypted content that does not count as unread. */
export const NOT_FOR_READING = 3;
/** A step in linking a device, or in copying the history to it. */
export const LINKING = 9;
/** Says that a group continues as another one, whose id is its `control`. */
export const MOVED = 10;
export const REACTION = 11;
export const EDIT = 12;
export const DELETE = 13;
export const TIMER = 14;
/** Entries of the map that a user's devices share. */
export const SHARED = 16;
export const GRANT = 17;
export const KEY_REQUEST = 18;
export const RESPONSE = 19;
/** Carries the signed record of a pinned text or of its edit, so that it outlives the retention. */
export const RENEWAL = 20;
export const RESTORE = 22;

/** The inputs of a message id, apart from the author. */
export interface Attempt {
  readonly digest: string;
  readonly ts: Time;
}

export interface Text extends Markup {
  readonly type: typeof TEXT;
  readonly text: string;
  readonly replyTo?: MessageId | undefined;
  /** The attachments. The list is omitted if it would be empty. */
  readonly files?: readonly FileItem[] | undefined;
  readonly forwarded?: boolean | undefined;
  /** Whether the text passes every member's mute, as if it mentioned each of them. */
  readonly notifiesAll?: boolean | undefined;
  /** The seconds after the signed time at which the text disappears; absent or 0 for never. */
  readonly timer?: number | undefined;
  readonly previous?: Previous | undefined;
  /** The first attempt to send this text, if it had to be signed again. */
  readonly repeats?: Attempt | undefined;
  /** The items of feature modules. If a registered format decodes them, the text has no markup. */
  readonly extensions?: Extensions | undefined;
}

export interface Reaction {
  readonly type: typeof REACTION;
  readonly target: MessageId;
  /** The emoji, or empty to remove the reaction. */
  readonly emoji: string;
}

export interface Response extends ResponseItem {
  readonly type: typeof RESPONSE;
  readonly target: MessageId;
}

export interface Edit extends Markup {
  readonly type: typeof EDIT;
  readonly target: MessageId;
  readonly text: string;
  /** The edit's extension items, stored for forward compatibility. They do not replace those of the target. */
  readonly extensions?: Extensions | undefined;
}

export interface Delete {
  readonly type: typeof DELETE;
  readonly targets: readonly MessageId[];
  /** Whether it repeats another admin's delete, which a purge has taken off the nodes. */
  readonly isCopy?: boolean | undefined;
}

/** An admin's undo of what former admins have deleted. */
export interface Restore {
  readonly type: typeof RESTORE;
  readonly targets: readonly MessageId[];
}

/** Sets the timer of a dialog; 0 turns it off. */
interface Timer {
  readonly type: typeof TIMER;
  readonly seconds: number;
}

/** The decoded content of a message. When a type is added, the compiler flags each table that lacks an entry for it. */
export type Content = Text | Reaction | Response | Edit | Delete | Restore | Timer;

/** The types without a {@link Content}. The modules that use them read their bytes. */
type RawType =
  | typeof NOT_FOR_READING
  | typeof LINKING
  | typeof MOVED
  | typeof SHARED
  | typeof GRANT
  | typeof KEY_REQUEST
  | typeof RENEWAL;

/** The fields of a message that hold its content. */
export interface Fields {
  readonly type: number;
  readonly text: string;
  readonly control: Uint8Array;
}

function decodeText(text: string, control: Uint8Array): Text | undefined {
  if (control.length === 0) return { type: TEXT, text };
  const files = decodeFiles(control);
  if (!text && files.length === 0) return undefined;
  const [replyTo, timer] = [decodeReplyTo(control), decodeTimer(control)];
  const [previous, first] = [decodeDated(control, Item.previous), decodeDated(control, Item.repeats)];
  const extended = decodeExtensions(control);
  const forwarded = findItem(control, Item.forwarded, 0) && ({ forwarded: true } as const);
  return {
    type: TEXT,
    text,
    ...(replyTo && { replyTo }),
    ...(files.length > 0 && { files }),
    ...(!hasFormat({ text, files, ...extended, ...forwarded }) && decodeMarkup(text, control)),
    ...forwarded,
    ...(findItem(control, Item.notifiesAll, 0) && { notifiesAll: true }),
    ...(timer && { timer }),
    ...(previous && { previous }),
    ...(first && { repeats: { digest: first.id, ts: first.ts } }),
    ...extended,
  };
}

function encodeText(content: Text): Encoded {
  const { text, replyTo, files = [], timer, forwarded, repeats, previous, extensions = '' } = content;
  return [
    text,
    encodeReplyTo(replyTo),
    ...files.map(file => encodeItem(Item.file, encodeFileItem(file))),
    ...files.map(file =>
      file.thumbnail ? encodeItem(Item.thumbnail, encodeThumbnailItem(file, file.thumbnail)) : NOTHING,
    ),
    timer ? encodeTimer(timer) : NOTHING,
    encodeMarkup(text, content),
    forwarded ? encodeItem(Item.forwarded, NOTHING) : NOTHING,
    repeats ? encodeItem(Item.repeats, concat(unhex(repeats.digest), uint(repeats.ts, 8))) : NOTHING,
    previous ? encodeItem(Item.previous, concat(unhex(previous.id), uint(previous.ts, 8))) : NOTHING,
    unbase64(extensions),
    content.notifiesAll ? encodeItem(Item.notifiesAll, NOTHING) : NOTHING,
  ];
}

function decodeTargets(control: Uint8Array): MessageId[] | undefined {
  const ids = findItems(control, Item.target, MAX_TARGETS).filter(value => value.length === 32);
  return ids.length > 0 ? ids.map(id => hex(id)) : undefined;
}

type Encoded = [text: string, ...items: Uint8Array[]];

/** The content fields that the chat list previews. */
type Previewed = Partial<Pick<Text, 'text' | 'markdown' | 'mentions' | 'files'> & Pick<Timer, 'seconds'>>;

/** How a device treats the readable messages of one type. */
interface MessageKind {
  /**
   * How the message is stored. `row`: in its own row. `setting`: likewise, but only if it is well-formed, encrypted and
   * in a dialog. `target`: in the rows of the messages that it changes. `none`: not with the chat's messages.
   */
  readonly stored: 'row' | 'setting' | 'target' | 'none';
  /** Whether the message is displayed. `silently`: yes, but its arrival is not announced. */
  readonly shown: 'yes' | 'silently' | 'no';
  /** Whether the message counts as unread. Nodes count too, so encryption does not hide its type. */
  readonly isUnread?: true;
  /** Whether non-admins may send this type in a channel. */
  readonly isResponse?: true;
}

interface Codec<C> {
  /** Undefined if the message is malformed. */
  decode(text: string, control: Uint8Array): C | undefined;
  encode(content: C): Encoded;
  preview?(content: C): Previewed;
}

type Targeting = { readonly target: MessageId } | { readonly targets: readonly MessageId[] };

/** The table entry for a content type. A change is stored with its target; any other displayed type needs a preview. */
type KindFor<C> = MessageKind &
  Codec<C> &
  (C extends Targeting
    ? { readonly stored: 'target'; readonly shown: 'no' }
    : { readonly stored: 'row' | 'setting' | 'none' } & ({ readonly shown: 'no' } | Required<Codec<C>>));

const KINDS = {
  [TEXT]: {
    stored: 'row',
    shown: 'yes',
    isUnread: true,
    decode: decodeText,
    encode: encodeText,
    preview: content => ({ ...content, text: formatPreview(content) ?? content.text }),
  },
  [NOT_FOR_READING]: { stored: 'row', shown: 'no' },
  [LINKING]: { stored: 'row', shown: 'no' },
  [MOVED]: { stored: 'row', shown: 'yes' },
  [REACTION]: {
    stored: 'target',
    shown: 'no',
    isResponse: true,
    decode(emoji, control) {
      const target = decodeReplyTo(control);
      return target && (!emoji || isOneEmoji(emoji)) ? { type: REACTION, target, emoji } : undefined;
    },
    encode: ({ emoji, target }) => [emoji, encodeReplyTo(target)],
  },
  [RESPONSE]: {
    stored: 'target',
    shown: 'no',
    isResponse: true,
    decode(text, control) {
      const [target, item] = [decodeReplyTo(control), decodeResponseItem(control)];
      const hasText = text !== '' && utf8(text).length <= MAX_RESPONSE_TEXT;
      return target && item ? { type: RESPONSE, target, ...item, ...(hasText && { text }) } : undefined;
    },
    encode: response => [response.text ?? '', encodeReplyTo(response.target), encodeResponseItem(response)],
  },
  [EDIT]: {
    stored: 'target',
    shown: 'no',
    decode(text, control) {
      const target = decodeReplyTo(control);
      return target
        ? { type: EDIT, target, text, ...decodeMarkup(text, control), ...decodeExtensions(control) }
        : undefined;
    },
    encode: edit => [
      edit.text,
      encodeReplyTo(edit.target),
      encodeMarkup(edit.text, edit),
      unbase64(edit.extensions ?? ''),
    ],
  },
  [DELETE]: {
    stored: 'target',
    shown: 'no',
    decode(_, control) {
      const targets = decodeTargets(control);
      return targets && { type: DELETE, targets, ...(findItem(control, Item.forwarded, 0) && { isCopy: true }) };
    },
    encode: ({ targets, isCopy }) => [
      '',
      ...targets.map(encodeReplyTo),
      isCopy ? encodeItem(Item.forwarded, NOTHING) : NOTHING,
    ],
  },
  [RESTORE]: {
    stored: 'target',
    shown: 'no',
    decode(_, control) {
      const targets = decodeTargets(control);
      return targets && { type: RESTORE, targets };
    },
    encode: ({ targets }) => ['', ...targets.map(encodeReplyTo)],
  },
  [TIMER]: {
    stored: 'setting',
    shown: 'silently',
    decode(_, control) {
      const seconds = decodeTimer(control);
      return seconds === undefined ? undefined : { type: TIMER, seconds };
    },
    encode: ({ seconds }) => ['', encodeTimer(seconds)],
    preview: ({ seconds }) => ({ seconds }),
  },
  [SHARED]: { stored: 'none', shown: 'no' },
  [GRANT]: { stored: 'none', shown: 'no' },
  [KEY_REQUEST]: { stored: 'none', shown: 'no' },
  [RENEWAL]: { stored: 'none', shown: 'no' },
} as const satisfies { [C in Content as C['type']]: KindFor<C> } & Record<RawType, MessageKind>;

type Kinds = typeof KINDS;

/** The message types that the UI displays. */
export type ShownType = { [Type in keyof Kinds]: Kinds[Type]['shown'] extends 'no' ? never : Type }[keyof Kinds];

/** Messages of unknown types are hidden, but stored for forward compatibility. */
const UNKNOWN: MessageKind = { stored: 'row', shown: 'no' };

export const messageKind = (type: number): MessageKind & Partial<Codec<Content>> =>
  KINDS[type as keyof Kinds] ?? UNKNOWN;

/** Undefined if the message is malformed, or its type has no {@link Content}. */
export const decodeContent = ({ type, text, control }: Fields): Content | undefined =>
  messageKind(type).decode?.(text, control);

export function encodeContent(content: Content): Fields {
  const [text, ...items] = required(messageKind(content.type).encode?.(content), 'codec');
  return { type: content.type, text, control: concat(...items) };
}

/** The ids of the messages that a content changes. */
export const targetsOf = (content: Content | undefined): readonly MessageId[] =>
  !content ? [] : 'targets' in content ? content.targets : 'target' in content ? [content.target] : [];

/** Returns a copy of a change with this single target. */
export const withTarget = (change: Content, target: MessageId): Content =>
  'targets' in change ? { ...change, targets: [target] } : 'target' in change ? { ...change, target } : change;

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

export const filesOf = ({ type, control, closed }: { type: number; control: string; closed?: unknown }): FileItem[] =>
  closed || !control || type !== TEXT ? [] : decodeFiles(unbase64(control));
