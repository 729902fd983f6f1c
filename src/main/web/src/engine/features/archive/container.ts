/**
 * The encrypted container of an archive: a header, then authenticated chunks whose reordering or truncation is
 * detected.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { Refusal } from '../../../model';
import { concat, equal, Malformed, Reader, uint, unhex, utf8 } from '../../base/bytes';
import { derive } from '../../protocol/e2ee/keys';
import { cipher } from '../../protocol/e2ee/sealed';
import type { Random } from '../../base/environment';
import { ByteQueue } from './byte-queue';

const MAGIC = utf8('parley-archive-2');
const RESERVED_BYTES = 3;
const HEADER_BYTES = 71;
const CHECKSUM_BYTES = 4;
const CHUNK_BYTES = 65_536;
const SEALED_BYTES = CHUNK_BYTES + 16;
/** The batch size for reading chunks and for wrapping them in Blobs, which the browser can move to disk. */
const CHUNKS_AT_ONCE = 16;

const checksumOf = (bytes: Uint8Array): Uint8Array => sha256(bytes).subarray(0, CHECKSUM_BYTES);

function keysOf(salt: Uint8Array, secret: Uint8Array) {
  const derived = derive(salt, secret, 'archive', [], 48);
  return { key: derived.subarray(0, 32), check: derived.subarray(32) };
}

const chunkCipher = (key: Uint8Array, index: number, isLast: boolean) =>
  cipher(concat(key, uint(index, 11), uint(Number(isLast), 1)));

export async function encrypt(
  content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  backupKey: string,
  random: Random,
): Promise<Blob> {
  const salt = random(32);
  const { key, check } = keysOf(salt, unhex(backupKey));
  const header = concat(MAGIC, new Uint8Array(RESERVED_BYTES), salt, check);
  const [queue, blobs, sealed] = [new ByteQueue(), [] as Blob[], [header, checksumOf(header)]];
  let index = 0;
  for await (const bytes of content) {
    queue.add(bytes);
    while (queue.length > CHUNK_BYTES) sealed.push(chunkCipher(key, index++, false).encrypt(queue.take(CHUNK_BYTES)));
    if (sealed.length >= CHUNKS_AT_ONCE) blobs.push(new Blob(sealed.splice(0) as BlobPart[]));
  }
  sealed.push(chunkCipher(key, index, true).encrypt(queue.take(queue.length)));
  return new Blob([...blobs, ...(sealed as BlobPart[])], { type: 'application/octet-stream' });
}

const read = (file: Blob, from: number, length: number): Promise<Uint8Array> =>
  file
    .slice(from, from + length)
    .arrayBuffer()
    .then(
      buffer => new Uint8Array(buffer),
      () => Promise.reject(new Refusal({ code: 'file_unreadable' })),
    );

export const isArchive = async (file: Blob): Promise<boolean> => equal(await read(file, 0, MAGIC.length), MAGIC);

async function headerOf(file: Blob) {
  const header = await read(file, 0, HEADER_BYTES);
  const fields = header.subarray(0, HEADER_BYTES - CHECKSUM_BYTES);
  if (!equal(checksumOf(fields), header.subarray(fields.length))) throw new Refusal({ code: 'archive_damaged' });
  const reader = new Reader(fields.subarray(MAGIC.length + RESERVED_BYTES));
  return { salt: reader.take(32), check: reader.rest() };
}

/** Returns the key of the chunks; undefined if the archive was saved with none of these backup keys. */
export async function unlock(file: Blob, backupKeys: readonly string[]): Promise<Uint8Array | undefined> {
  const { salt, check } = await headerOf(file);
  return backupKeys.map(one => keysOf(salt, unhex(one))).find(keys => equal(keys.check, check))?.key;
}

/**
 * Decrypts an archive as a stream. Throws {@link Malformed} at the first invalid chunk.
 * @param progress receives the fraction of the file that was read
 */
export async function* decrypt(
  file: Blob,
  key: Uint8Array,
  progress: (share: number) => void = () => undefined,
): AsyncGenerator<Uint8Array> {
  const count = Math.max(1, Math.ceil((file.size - HEADER_BYTES) / SEALED_BYTES));
  let buffer: Uint8Array = new Uint8Array();
  for (let index = 0; index < count; index++) {
    const at = (index % CHUNKS_AT_ONCE) * SEALED_BYTES;
    if (at === 0) buffer = await read(file, HEADER_BYTES + index * SEALED_BYTES, CHUNKS_AT_ONCE * SEALED_BYTES);
    yield open(key, index, index === count - 1, buffer.subarray(at, at + SEALED_BYTES));
    progress((index + 1) / count);
  }
}

function open(key: Uint8Array, index: number, isLast: boolean, chunk: Uint8Array): Uint8Array {
  try {
    return chunkCipher(key, index, isLast).decrypt(chunk);
  } catch {
    throw new Malformed(`chunk ${index}`);
  }
}
