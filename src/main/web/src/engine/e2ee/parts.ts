/** Parts of files. Each is encrypted with the file's own key, which is in the message that the file is attached to. */
import { concat, equal, Reader, uint, unhex } from '../bytes';
import { PART_BYTES } from '../content';
import { derive } from './keys';
import { cipher, type Context, contextBytes, keyId, type MessageKey, PREFIX, VERSION } from './sealed';

const WAY = 4;
const STEP = 1024;

const partCipher = (
  key: MessageKey,
  { chat, author }: Omit<Context, 'dialog'>,
  index: Uint8Array,
  header: Uint8Array,
) => cipher(derive(new Uint8Array(), key, 'part', [contextBytes({ chat, author }), index], 44), header);

const headerOf = (id: string, index: Uint8Array): Uint8Array =>
  concat(PREFIX, uint(VERSION, 1), uint(WAY, 1), unhex(id), index);

/** The `control` of the record with a part of a file. */
export function sealPart(
  key: MessageKey,
  context: Omit<Context, 'dialog'>,
  file: Uint8Array,
  number: number,
): Uint8Array {
  const index = uint(number, 2);
  const bytes = file.subarray(number * PART_BYTES, (number + 1) * PART_BYTES);
  const padded = new Uint8Array(Math.ceil(bytes.length / STEP) * STEP);
  padded.set(bytes);
  const header = headerOf(keyId(key), index);
  return concat(header, partCipher(key, context, index, header).encrypt(padded));
}

/** Decrypts a part; undefined if it belongs to another file or fails authentication. */
export function openPart(
  key: MessageKey,
  context: Omit<Context, 'dialog'>,
  control: Uint8Array,
): { readonly number: number; readonly bytes: Uint8Array } | undefined {
  try {
    const reader = new Reader(control);
    const beginning = reader.take(PREFIX.length + 2 + 32);
    const index = reader.take(2);
    const header = headerOf(keyId(key), index);
    if (!equal(beginning, header.subarray(0, beginning.length))) return undefined;
    return { number: new Reader(index).uint(2), bytes: partCipher(key, context, index, header).decrypt(reader.rest()) };
  } catch {
    return undefined; // Truncated or altered.
  }
}
