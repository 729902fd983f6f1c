/** The item of a response, in its general and its short form. */
import type { Answer } from '../../model';
import { concat, hex, Reader, uint, unhex } from '../base/bytes';
import { encodeItem, findItem, findItems, Item } from './items';

const MAX_SUB_KEY_BYTES = 16;
const MAX_ITEM_BYTES = 255;
const HASH_BYTES = 32;
/** The short form stands for kind 0, an empty sub-key, and a payload of this size. */
const SHORT_PAYLOAD_BYTES = 2;

export interface ResponseItem extends Answer {
  /** The hash of the content that was responded to. */
  readonly hash: string;
}

/** Decodes a response. The short form takes precedence. Undefined if both forms are malformed. */
export function decodeResponseItem(control: Uint8Array): ResponseItem | undefined {
  const short = findItem(control, Item.shortResponse, SHORT_PAYLOAD_BYTES + HASH_BYTES);
  if (short) {
    const reader = new Reader(short);
    return { kind: 0, subKey: '', payload: hex(reader.take(SHORT_PAYLOAD_BYTES)), hash: hex(reader.rest()) };
  }
  const [value] = findItems(control, Item.response, 1);
  if (!value || value.length < 2) return undefined;
  const reader = new Reader(value);
  const [kind, length] = [reader.uint(1), reader.uint(1)];
  if (length > MAX_SUB_KEY_BYTES || reader.left < length + HASH_BYTES) return undefined;
  return { kind, subKey: hex(reader.take(length)), hash: hex(reader.take(HASH_BYTES)), payload: hex(reader.rest()) };
}

export function encodeResponseItem(item: ResponseItem): Uint8Array {
  const [subKey, hash, payload] = [unhex(item.subKey), unhex(item.hash), unhex(item.payload)];
  if (item.kind === 0 && subKey.length === 0 && payload.length === SHORT_PAYLOAD_BYTES)
    return encodeItem(Item.shortResponse, concat(payload, hash));
  const value = concat(uint(item.kind, 1), uint(subKey.length, 1), subKey, hash, payload);
  if (subKey.length > MAX_SUB_KEY_BYTES || value.length > MAX_ITEM_BYTES) throw new RangeError('response too long');
  return encodeItem(Item.response, value);
}
