/**
 * The wire format of a key grant: a message that distributes chat keys, with one HPKE ciphertext (box) per recipient.
 */
import type { Address } from '../../../model';
import { concat, hex, Malformed, Reader, sized, uint, unhex } from '../../base/bytes';
import { hash } from '../records';
import { type ChatKey, KEY_BYTES, parseKey } from './chat-key';
import { BOX_OVERHEAD, openBox } from './hpke';
import { type Context, contextBytes } from './sealed';

export const MAX_SEEN = 128;
/** The maximum number of chat keys for one recipient of a key grant. */
export const MAX_GRANTED_KEYS = 256;

interface Grant {
  /** A prefix of the removal ops that the grant's author knew: see `Audience.removals`. */
  readonly seen: readonly string[];
  /** One ciphertext per recipient, in the order of the message's `to`. */
  readonly boxes: readonly Uint8Array[];
}

const encodeSeen = (seen: readonly string[]): Uint8Array => concat(uint(seen.length, 1), ...seen.map(unhex));

/**
 * The HPKE `info`, which binds a ciphertext to its grant, so that it cannot be replayed by another author or with other
 * `seen` ops.
 */
export const grantInfo = (context: Context, reader: Address, seen: readonly string[]): Uint8Array =>
  hash('parley/grant/1', contextBytes(context), unhex(reader), encodeSeen(seen));

export const encodeGrant = ({ seen, boxes }: Grant): Uint8Array => concat(encodeSeen(seen), ...boxes.map(sized));

export function parseGrant(control: Uint8Array, addressees: number): Grant {
  const reader = new Reader(control);
  const count = reader.uint(1);
  if (count > MAX_SEEN) throw new Malformed('too many ops');
  const seen = Array.from({ length: count }, () => hex(reader.take(32)));
  const boxes = Array.from({ length: addressees }, () => reader.sized());
  if (reader.left > 0) throw new Malformed('something behind the boxes');
  return { seen, boxes };
}

/** Decrypts a reader's part of a key grant, and returns the valid keys; none if decryption fails. */
export async function openGrant(
  { seen, boxes }: Grant,
  context: Context,
  to: readonly Address[],
  reader: Address,
  privateKey: Uint8Array,
): Promise<ChatKey[]> {
  const box = boxes[to.indexOf(reader)];
  const count = ((box?.length ?? 0) - BOX_OVERHEAD) / KEY_BYTES;
  if (!box || !Number.isInteger(count) || count < 1 || count > MAX_GRANTED_KEYS) return [];
  const keys = await openBox(privateKey, grantInfo(context, reader, seen), box);
  if (!keys) return [];
  const all = Array.from({ length: count }, (_, i) => keys.slice(i * KEY_BYTES, (i + 1) * KEY_BYTES));
  return all.flatMap(bytes => parseKey(bytes) ?? []);
}
