/** The entries of the map that a user's devices share: their encoding, and the last-write-wins rule. */
import type { Time } from '../../model';
import { concat, hex, Malformed, Reader, uint, unhex } from '../base/bytes';
import { LATEST } from './records';

export const Kind = {
  accepted: 1,
  name: 2,
  verified: 3,
  blocked: 4,
  muted: 5,
  pinned: 6,
  archived: 7,
  deleted: 8,
  timer: 9,
  setting: 10,
  device: 11,
  formerSelf: 12,
  continuedAs: 13,
  markedUnread: 14,
  deletedMessage: 15,
} as const;

/** Entries dated further in the future are rejected, since no later change could supersede them. */
export const MAX_AHEAD_MS = 10 * 60_000;
const MAX_VALUE_BYTES = 1_024;
const MAX_MESSAGE_BYTES = 32_768;

/** An entry of the device map. Key and value are in lowercase hex, without `0x`. An empty value is a tombstone. */
export interface Entry {
  readonly kind: number;
  readonly key: string;
  readonly time: Time;
  readonly value: string;
}

/** Entries with the same id replace each other. */
export const idOf = ({ kind, key }: Pick<Entry, 'kind' | 'key'>): string => `${kind} ${key}`;

/** Last write wins. Ties are broken by the value, whose hex digits sort as its bytes do. */
export const supersedes = (one: Entry, other: Entry | undefined): boolean =>
  !other || one.time > other.time || (one.time === other.time && one.value > other.value);

function encode({ kind, key, time, value }: Entry): Uint8Array {
  return concat(
    uint(kind, 1),
    uint(key.length / 2, 1),
    unhex(key),
    uint(time, 8),
    uint(value.length / 2, 2),
    unhex(value),
  );
}

const sizeOf = ({ key, value }: Entry): number => 12 + (key.length + value.length) / 2;

export function encodeEntries(entries: readonly Entry[]): Uint8Array {
  const bytes = new Uint8Array(entries.reduce((sum, entry) => sum + sizeOf(entry), 0));
  let at = 0;
  for (const entry of entries) {
    bytes.set(encode(entry), at);
    at += sizeOf(entry);
  }
  return bytes;
}

/** Throws {@link Malformed} if an entry is cut off or breaks a limit. */
export function decodeEntries(bytes: Uint8Array): Entry[] {
  const reader = new Reader(bytes);
  const entries: Entry[] = [];
  while (reader.left > 0) {
    const [kind, key] = [reader.uint(1), hex(reader.take(reader.uint(1)))];
    const [high, time, length] = [reader.uint(2), reader.uint(6), reader.uint(2)];
    if (high > 0 || time > LATEST || length > MAX_VALUE_BYTES) throw new Malformed('an entry beyond the limits');
    entries.push({ kind, key, time, value: hex(reader.take(length)) });
  }
  return entries;
}

/** Returns the valid entries of a message, given its signed time. */
export function entriesIn({ text, control, ts }: { text: string; control: Uint8Array; ts: Time }): Entry[] {
  try {
    return text ? [] : decodeEntries(control).filter(({ time }) => time <= ts);
  } catch (e) {
    if (e instanceof Malformed) return [];
    throw e;
  }
}

/** Splits entries into groups that fit into one message each. */
export function inMessages<T extends Entry>(entries: readonly T[]): T[][] {
  const groups: T[][] = [];
  let group: T[] = [];
  let size = Infinity;
  for (const entry of entries) {
    if (size + sizeOf(entry) > MAX_MESSAGE_BYTES) {
      groups.push((group = []));
      size = 0;
    }
    group.push(entry);
    size += sizeOf(entry);
  }
  return groups;
}
