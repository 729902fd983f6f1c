/**
 * Codecs between the fields of chats, people and settings and the entries of the device map. All functions are pure.
 */
import type { Address, ChatId, Settings, Time } from '../../../model';
import { byteAt, fromUtf8, hex, Malformed, Reader, uint, unhex, utf8 } from '../../base/bytes';
import { required } from '../../base/errors';
import { hlcOfDeletionKey, isCleared, keepsArchived, mutedUntil } from '../../store/chat-state';
import { TIMER } from '../../protocol/content';
import { latestTimer } from '../../protocol/conversation/chat-timer';
import { bySignedTime } from '../../protocol/conversation/posted';
import type { Deleted } from '../../store/chat/deletion';
import { DEFAULT_SETTINGS } from '../../store/default-settings';
import { clean } from '../../protocol/names';
import { compareHlc, dialogId, laterHlc, timeOf, LATEST } from '../../protocol/records';
import type { Chat, Person } from '../../store/documents';
import { type Entry, Kind, MAX_AHEAD_MS } from '../../protocol/shared-entries';

const MAX_NAME_BYTES = 256;
/** The maximum number of individual messages that a chat's deletion entry lists. */
const MAX_SINGLES = 32;

export interface Field<T> {
  readonly kind: number;
  /** The entry's key, if that is not the document's. */
  readonly key?: string;
  /** Encodes the field in hex; undefined if the document currently has no value to share. */
  read(document: T, now: Time): string | undefined;
  /** Applies an entry to the document. Throws {@link Malformed} if its value is invalid. */
  write(document: T, entry: Entry, now: Time): T;
  /**
   * The last-write-wins timestamp for a value that a device can also derive by itself, perhaps long after the user has
   * changed it elsewhere. By default a value counts as a choice made just now.
   */
  time?(document: T, replaced: Entry | undefined, now: Time): Time;
}

export const u64 = (value: number | string): string => hex(uint(value, 8));

export function readTime(reader: Reader): Time {
  const [high, time] = [reader.uint(2), reader.uint(6)];
  if (high > 0 || time > LATEST) throw new Malformed('not a time');
  return time;
}

export function readHlc(reader: Reader): string {
  const bytes = reader.take(8);
  if (byteAt(bytes, 0) > 0x7f) throw new Malformed('not a stamp');
  return String(BigInt(`0x${hex(bytes)}`));
}

/** Parses an entry's whole value; undefined for a tombstone. */
export function parse<T>({ value }: Entry, read: (reader: Reader) => T): T | undefined {
  if (!value) return undefined;
  const reader = new Reader(unhex(value));
  const result = read(reader);
  if (reader.left > 0) throw new Malformed('too long');
  return result;
}

export function readName(reader: Reader): string {
  if (reader.left > MAX_NAME_BYTES) throw new Malformed('too long');
  return clean(fromUtf8(reader.rest()));
}

/** Encodes a name, truncated on the assumption of four UTF-8 bytes per character. */
export const encodeName = (name: string): string => hex(utf8([...name].slice(0, MAX_NAME_BYTES / 4).join('')));

const optional = (value: number | string | undefined): string => (value === undefined ? '' : u64(value));

function readFlag({ value }: Entry): boolean {
  if (value && value !== '01') throw new Malformed('not a flag');
  return value !== '';
}

function encodeDeleted({ upTo, also }: Deleted, isBack: boolean): string {
  const singles = also.map(deletionKey => u64(hlcOfDeletionKey(deletionKey)) + deletionKey.replace(/.* 0x/, ''));
  return u64(upTo) + (isBack ? '01' : '00') + singles.sort().slice(-MAX_SINGLES).join('');
}

function readDeleted(reader: Reader) {
  const [upTo, isBack] = [readHlc(reader), reader.uint(1) === 1];
  const also: string[] = [];
  while (reader.left > 0 && also.length < MAX_SINGLES) also.push(`${readHlc(reader)} 0x${hex(reader.take(20))}`);
  return { upTo, isBack, also };
}

/** Marks messages as deleted. `deleting` makes the device erase them, also after a crash. */
function withDeleted(chat: Chat, entry: Entry): Chat {
  const theirs = parse(entry, readDeleted);
  // Ignore a timestamp in the future: it would hide upcoming messages, and a deletion is irreversible.
  if (!theirs || timeOf(theirs.upTo) > entry.time + MAX_AHEAD_MS) return chat;
  const upTo = laterHlc(theirs.upTo, chat.deleted?.upTo ?? '0');
  const also = [...new Set([...(chat.deleted?.also ?? []), ...theirs.also])].filter(
    deletionKey => compareHlc(hlcOfDeletionKey(deletionKey), upTo) > 0,
  );
  const isKnown = upTo === chat.deleted?.upTo && also.length === chat.deleted.also.length;
  const deleted = isKnown ? chat.deleted : { upTo, also, time: Math.max(entry.time, (chat.deleted?.time ?? 0) + 1) };
  const last = chat.last && !isCleared({ deleted }, chat.last) ? chat.last : undefined;
  const hasJoinedSince = chat.role !== undefined && timeOf(chat.joined ?? '0') > entry.time;
  const next = {
    ...chat,
    deleted,
    last,
    unlisted: !last && !hasJoinedSince && !(theirs.isBack && theirs.upTo === upTo),
    ...(!last && { unread: 0, late: undefined }),
  };
  return isKnown ? next : { ...next, deleting: { before: next, outgoing: [] } };
}

/** The shared fields of a chat, in the order in which they are applied. */
export const CHAT_FIELDS: readonly Field<Chat>[] = [
  {
    kind: Kind.accepted,
    read: ({ accepted, peer, joined }) => (accepted && (peer || joined) ? u64(joined ?? 0) : undefined),
    write(chat, entry) {
      const joined = parse(entry, readHlc);
      if (chat.accepted || !joined || compareHlc(joined, chat.joined ?? '0') < 0) return chat;
      return { ...chat, accepted: true, time: chat.last ? chat.time : entry.time };
    },
    time: ({ joined, time }, _, now) => Math.min(now, joined ? timeOf(joined) : time),
  },
  {
    kind: Kind.muted,
    read: chat => optional(Math.min(LATEST, Math.round(mutedUntil(chat))) || undefined),
    write(chat, entry) {
      const until = parse(entry, readTime) ?? false;
      return { ...chat, muted: until === LATEST || until };
    },
  },
  {
    kind: Kind.pinned,
    read: ({ pinned }) => optional(pinned),
    write(chat, entry) {
      const pinned = parse(entry, readTime);
      return { ...chat, pinned, archived: chat.archived && pinned === undefined };
    },
  },
  {
    kind: Kind.archived,
    read: ({ archivedUpTo }) => optional(archivedUpTo),
    write(chat, entry, now) {
      const archivedUpTo = parse(entry, readHlc);
      const stays = (hlc: string) => mutedUntil(chat) > now || !chat.last || keepsArchived(chat, hlc, chat.last);
      const archived = archivedUpTo !== undefined && chat.pinned === undefined && stays(archivedUpTo);
      return { ...chat, archivedUpTo, archived };
    },
  },
  {
    kind: Kind.markedUnread,
    read: ({ markedUnread }) => (markedUnread ? '01' : ''),
    write: (chat, entry) => ({ ...chat, markedUnread: readFlag(entry) }),
  },
  {
    kind: Kind.deleted,
    read: ({ deleted, unlisted }) => deleted && encodeDeleted(deleted, !unlisted),
    write: withDeleted,
    time: ({ deleted }, replaced) => Math.max(required(deleted, 'deletion').time, replaced?.time ?? 0),
  },
  {
    kind: Kind.timer,
    read({ timers = [] }, now) {
      const timer = latestTimer(timers, now);
      return timer?.content?.type === TIMER
        ? u64(timer.ts) + timer.id + hex(uint(timer.content.seconds, 4))
        : undefined;
    },
    write(chat, entry) {
      const timer = parse(entry, reader => ({
        ts: readTime(reader),
        id: hex(reader.take(32)),
        content: { type: TIMER, seconds: reader.uint(4) } as const,
      }));
      if (!timer || !chat.peer || chat.timers?.some(({ id }) => id === timer.id)) return chat;
      return { ...chat, timers: [...(chat.timers ?? []), timer].sort(bySignedTime) };
    },
    time: ({ timers = [] }, _, now) => required(latestTimer(timers, now), 'timer').ts,
  },
];

export const PERSON_FIELDS: readonly Field<Person>[] = [
  {
    kind: Kind.name,
    read: ({ nickname = '' }) => encodeName(nickname),
    write: (person, entry) => ({ ...person, nickname: parse(entry, readName) || undefined }),
  },
  {
    kind: Kind.verified,
    read: ({ checked }) => optional(checked),
    write: (person, entry) => ({ ...person, checked: parse(entry, readTime) }),
  },
  {
    kind: Kind.blocked,
    read: ({ blocked }) => (blocked ? '01' : ''),
    write: (person, entry) => ({ ...person, blocked: readFlag(entry) }),
  },
  {
    kind: Kind.formerSelf,
    read: ({ formerSelf }) => (formerSelf ? '01' : undefined),
    write: (person, { value }) => (value === '01' ? { ...person, formerSelf: true } : person),
  },
  {
    kind: Kind.continuedAs,
    read: ({ continuedAs = '' }) => continuedAs.slice(2),
    write: (person, entry) => ({ ...person, continuedAs: parse(entry, reader => `0x${hex(reader.take(20))}`) }),
  },
];

/** @param choices each value of the setting, with its form in an entry */
function setting<K extends keyof Settings>(
  key: string,
  name: K,
  choices: readonly (readonly [Settings[K], unknown])[],
): Field<Partial<Settings>> {
  const values = new Map(choices.map(([choice, json]) => [choice, hex(utf8(JSON.stringify(json)))]));
  return {
    kind: Kind.setting,
    key: hex(utf8(key)),
    read: ({ [name]: choice = DEFAULT_SETTINGS[name] }) =>
      choice === DEFAULT_SETTINGS[name] ? '' : values.get(choice as Settings[K]),
    write(settings, { value }) {
      const choice = value ? [...values].find(([, known]) => known === value)?.[0] : DEFAULT_SETTINGS[name];
      if (choice === undefined) throw new Malformed('an unknown choice');
      return { ...settings, [name]: choice };
    },
  };
}

const plain = <T>(...choices: T[]) => choices.map(choice => [choice, choice] as const);

/** The language setting. Unknown language tags are kept, since another device may support them. */
const LANGUAGE_FIELD: Field<Partial<Settings>> = {
  kind: Kind.setting,
  key: hex(utf8('language')),
  read: ({ language }) => (language ? hex(utf8(JSON.stringify(language))) : ''),
  write(settings, { value }) {
    const language = value && /^"([a-z]{2,3}(-[a-zA-Z\d]{2,8}){0,3})"$/.exec(fromUtf8(unhex(value)))?.[1];
    if (language === undefined) throw new Malformed('no language tag');
    return { ...settings, language };
  },
};

export const SETTING_FIELDS: readonly Field<Partial<Settings>>[] = [
  setting('read_receipts', 'tellReads', plain(true, false)),
  setting('enter_sends', 'enterSends', plain(true, false)),
  setting('single_keys', 'singleKeys', plain(true, false)),
  setting('relay_calls', 'relayCalls', plain(true, false)),
  setting('notification_text', 'notifyWithText', plain(true, false)),
  LANGUAGE_FIELD,
  setting('skin_tone', 'skinTone', plain(0, 1, 2, 3, 4, 5)),
  setting('theme', 'theme', [
    ['day', 'light'],
    ['night', 'dark'],
  ]),
];

/** Parses an entry's key as an address, if it is one. */
export const addressIn = (key: string): Address | undefined => (key.length === 40 ? `0x${key}` : undefined);

/** Returns the id of the chat that an entry's key refers to, if any. */
export function chatIn(key: string, self: Address): ChatId | undefined {
  const peer = addressIn(key);
  return peer ? dialogId(self, peer) : key.length === 64 ? key : undefined;
}
