/**
 * Cursors and sort positions within a chat. A node's cursor is an HLC timestamp, optionally with a message id prefix.
 */
import { blake3 } from '@noble/hashes/blake3.js';
import type { MessageId } from '../../model';
import { hex, unhex } from '../base/bytes';

export const isCursor = (text: unknown): text is string =>
  typeof text === 'string' && /^(0|[1-9]\d{0,18})(-[0-9a-f]{8})?$/.test(text);

export const hlcOf = (cursor: string): string => cursor.replace(/-.*/s, '');

/** The sort position before all messages with this cursor. */
export const orderBefore = (cursor: string): string => cursor.replace(/^\d+/, hlc => hlc.padStart(19, '0'));

/** Whether a cursor is older than another. Undefined means the end of the chat. */
export const isBefore = (cursor: string | undefined, other: string | undefined): boolean =>
  cursor !== undefined && (other === undefined || orderBefore(cursor) < orderBefore(other));

/**
 * A message's sort position, in the node's order. A sender can choose the HLC timestamp, but not the 64-bit id prefix.
 */
export const orderOf = ({ hlc, id }: { readonly hlc: string; readonly id: MessageId }): string =>
  `${orderBefore(hlc)}-${id.slice(0, 16)}`;

/** The sort position after all messages. */
export const LAST = '~';

/** The sort position after all messages with this HLC timestamp. */
export const orderAfter = (hlc: string): string => orderBefore(hlc) + LAST;

/** The count and hash of a range of messages, which a device compares with the node's to detect differences. */
export interface Digest {
  readonly count: number;
  readonly hash: string;
}

/** @param orders the sort positions of the messages, in ascending order */
export function digestOf(orders: readonly string[]): Digest {
  const listed = orders.map(order => BigInt(order.slice(0, 19)).toString(16).padStart(16, '0') + order.slice(20));
  return { count: orders.length, hash: hex(blake3(unhex(listed.reverse().join('')), { dkLen: 16 })) };
}
