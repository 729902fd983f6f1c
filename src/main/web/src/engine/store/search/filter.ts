/** The Bloom filter of a message: a few bits that say which words it may have, who has written it, and whom it mentions. */
import type { Address } from '../../../model';
import { fragmentsOf, wordsOf } from '../../../search-words';
import { byteAt, hex } from '../../base/bytes';
import { contentIn, EDIT, RESPONSE, TEXT } from '../../protocol/content';
import { responseKind } from '../../protocol/extensions';
import type { Change, Message } from '../documents';

/** Bloom filter parameters for a false positive rate of about 1%. */
const BITS_PER_FRAGMENT = 10;
const HASHES = 5;
/** The size cap of a Bloom filter. Longer texts get more false positives. */
const MAX_FILTER_BYTES = 1_024;

export const authorFragment = (author: Address): string => `by ${author}`;
export const mentionFragment = (user: Address): string => `@${user}`;
/** Marks the texts with extension items, so that a feature can find its messages. */
export const EXTENSIONS_FRAGMENT = 'with extensions';

/** FNV-1a, mixed again for each bit. It needs no key: filters are encrypted, and a collision only costs a read. */
export function hashesOf(fragment: string): number[] {
  const hashes: number[] = [];
  let hash = 0x811c9dc5;
  for (let i = 0; i < fragment.length; i++) hash = Math.imul(hash ^ fragment.charCodeAt(i), 0x01000193);
  while (hashes.length < HASHES) hashes.push((hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d) + 1) >>> 2);
  return hashes;
}

/** Whether the filter at some place in `bytes` has the bits of these hashes. */
export function hasAll(bytes: Uint8Array, start: number, length: number, hashes: readonly number[]): boolean {
  for (const hash of hashes) if (!(byteAt(bytes, start + ((hash >> 3) % length)) & (1 << (hash & 7)))) return false;
  return true;
}

/** Returns the author's edits of a message. Edits by others are never valid. */
const editsOf = ({ author, changes = [] }: Message): Change[] =>
  changes.filter(one => one.type === EDIT && one.author === author);

/** The words of a message's amendments, such as a new title. */
const amendedWordsOf = ({ changes = [] }: Message): string[] =>
  changes.flatMap(({ content }) =>
    content.type === RESPONSE && content.text && responseKind(content.kind)?.isAmendment ? content.text : [],
  );

/** Serializes all inputs of a message's Bloom filter. */
const sourceOf = (message: Message): string =>
  JSON.stringify([
    message.text,
    message.control,
    message.closed,
    message.erased,
    editsOf(message).map(({ id }) => id),
    amendedWordsOf(message),
  ]);

/** Whether two versions of a message have the same filter. That is much cheaper than building it. */
export const haveSameFilter = (one: Message, other: Message): boolean => sourceOf(one) === sourceOf(other);

/**
 * Builds a message's Bloom filter in hex; empty if nothing is searchable. It covers the text and all its author's
 * edits, since a later op can change which is effective.
 */
export function filterOf(message: Message): string {
  const text = message.closed || message.erased ? undefined : contentIn(message);
  if (text?.type !== TEXT) return '';
  const edits = editsOf(message).flatMap(({ content }) => (content.type === EDIT ? content : []));
  const fragments = new Set([
    authorFragment(message.author),
    ...(text.extensions ? [EXTENSIONS_FRAGMENT] : []),
    ...[text, ...edits].flatMap(({ mentions = [] }) => mentions.map(({ user }) => mentionFragment(user))),
    ...[
      text.text,
      ...edits.map(edit => edit.text),
      ...amendedWordsOf(message),
      ...(text.files ?? []).map(({ name }) => name),
    ]
      .flatMap(wordsOf)
      .flatMap(fragmentsOf),
  ]);
  const bytes = new Uint8Array(Math.min(Math.ceil((fragments.size * BITS_PER_FRAGMENT) / 8), MAX_FILTER_BYTES));
  for (const fragment of fragments)
    for (const hash of hashesOf(fragment)) {
      const at = (hash >> 3) % bytes.length;
      bytes[at] = byteAt(bytes, at) | (1 << (hash & 7));
    }
  return hex(bytes);
}
