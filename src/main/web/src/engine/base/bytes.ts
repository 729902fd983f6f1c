import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { ExpectedError, required } from './errors';

export { bytesToHex as hex, concatBytes as concat, utf8ToBytes as utf8 };

export class Malformed extends ExpectedError {}

/** Returns the byte at an index that is known to be in range. */
export const byteAt = (bytes: Uint8Array, index: number): number => required(bytes[index], 'byte');

export function unhex(text: string): Uint8Array {
  const digits = text.startsWith('0x') ? text.slice(2) : text;
  try {
    return hexToBytes(digits);
  } catch {
    throw new Malformed('not hex');
  }
}

/** An unsigned integer, big-endian. */
export function uint(value: number | bigint | string, length: number): Uint8Array {
  return hexToBytes(
    BigInt(value)
      .toString(16)
      .padStart(2 * length, '0'),
  );
}

/** Prefixes bytes with their length in four bytes. */
export const sized = (bytes: Uint8Array): Uint8Array => concatBytes(uint(bytes.length, 4), bytes);

export const equal = (a: Uint8Array, b: Uint8Array): boolean =>
  a.length === b.length && a.every((byte, i) => byte === b[i]);

export function base64(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += 4_096)
    text += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + 4_096));
  return btoa(text);
}

export function unbase64(text: string): Uint8Array {
  let chars: string;
  try {
    chars = atob(text);
  } catch {
    throw new Malformed('not Base64');
  }
  const bytes = new Uint8Array(chars.length);
  for (let at = 0; at < chars.length; at++) bytes[at] = chars.charCodeAt(at);
  return bytes;
}

const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

export function fromUtf8(bytes: Uint8Array): string {
  try {
    return strict.decode(bytes);
  } catch {
    throw new Malformed('not UTF-8');
  }
}

export function fromJson(text: string): ReturnType<typeof JSON.parse> {
  try {
    return JSON.parse(text);
  } catch {
    throw new Malformed('not JSON');
  }
}

/** Reads bytes from left to right, and never beyond their end. */
export class Reader {
  position = 0;

  constructor(private readonly bytes: Uint8Array) {}

  get left(): number {
    return this.bytes.length - this.position;
  }

  take(length: number): Uint8Array {
    if (length > this.left) throw new Malformed('too short');
    this.position += length;
    return this.bytes.slice(this.position - length, this.position);
  }

  /** An unsigned integer of at most six bytes. */
  uint(length: number): number {
    return this.take(length).reduce((value, byte) => value * 256 + byte, 0);
  }

  /** Reads bytes written by {@link sized}. */
  sized(): Uint8Array {
    return this.take(this.uint(4));
  }

  rest(): Uint8Array {
    return this.take(this.left);
  }
}
