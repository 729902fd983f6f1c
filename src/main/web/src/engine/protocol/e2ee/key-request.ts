/** The wire format of a key request: an unencrypted message that lists the chat keys that its author is missing. */
import { byteAt, concat, hex, uint, unhex } from '../../base/bytes';

export const MAX_REQUESTED_KEYS = 64;
export const MAX_ANSWERS = 64;

export interface KeyRequest {
  /** How many people should answer; 0 withdraws the author's earlier request. */
  readonly answers: number;
  readonly keyIds: readonly string[];
}

export const encodeKeyRequest = ({ answers, keyIds }: KeyRequest): Uint8Array =>
  concat(uint(answers, 1), ...keyIds.map(unhex));

/** Parses a key request; undefined if it is malformed. */
export function parseKeyRequest(control: Uint8Array): KeyRequest | undefined {
  const count = (control.length - 1) / 32;
  if (!Number.isInteger(count) || count > MAX_REQUESTED_KEYS) return undefined;
  const keyIds = Array.from({ length: count }, (_, i) => hex(control.subarray(1 + 32 * i, 33 + 32 * i)));
  return { answers: byteAt(control, 0), keyIds };
}
