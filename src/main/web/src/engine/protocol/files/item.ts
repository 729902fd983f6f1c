/** The message items that reference attachments. Unlike the rest of this folder, they are in the initial bundle. */
import { SLICE_BYTES } from '../../../file-format';
import type { Address, Attachment, ChatId } from '../../../model';
import { base64, concat, fromUtf8, hex, Malformed, Reader, uint, unbase64, unhex, utf8 } from '../../base/bytes';
import { clean } from '../names';
import { hash } from '../records';

const MAX_PIECES = 8_192;
export const MAX_FILE_BYTES = MAX_PIECES * SLICE_BYTES;
const MAX_PREVIEW_BYTES = 32;
const MAX_NAME_BYTES = 146;
const THUMBNAIL_ITEM_BYTES = 98;

/** The data needed to download and decrypt a file or a thumbnail. */
export interface EncryptedFile {
  /** The file key in hex. The key and the id are empty in the outbox until the file is encrypted. */
  readonly key: string;
  /** The file id: the hash of the list of piece hashes. */
  readonly id: string;
  /** The plaintext size in bytes. */
  readonly size: number;
}

export interface FileItem extends Attachment, EncryptedFile {
  readonly thumbnail?: EncryptedFile;
}

/** The chat and the author of a message with files. */
export interface FileContext {
  readonly chat: ChatId;
  readonly author: Address;
}

/**
 * Lists the files and thumbnails of some attachments. All code that stores, uploads or deletes files uses this list.
 */
export const encryptedFiles = (items: readonly FileItem[]): EncryptedFile[] =>
  items.flatMap(item => (item.thumbnail ? [item, item.thumbnail] : [item]));

/**
 * The local storage name of a file. It is derived from the file key too, so it cannot be linked to an erased message.
 */
export const storedFileName = ({ chat, author }: FileContext, { key, id, size }: EncryptedFile): string =>
  hex(hash('parley/held-file/1', unhex(key), unhex(id), uint(size, 4), unhex(chat), unhex(author)));

export const attachmentOf = ({
  name,
  size,
  width,
  height,
  milliseconds,
  preview,
  thumbnail,
}: Attachment): Attachment => ({
  name,
  size,
  width,
  height,
  milliseconds,
  preview,
  ...(thumbnail && { thumbnail: { size: thumbnail.size } }),
});

/** Sanitizes a file name: removes path separators, reserved characters, and characters that hide or reverse text. */
export const fileName = (name: string): string =>
  clean(name.replace(/[/\\:*?"<>|]/g, ' ')).replace(/^[. ]+|[. ]+$/g, '');

/** A long name is shortened in the middle, to keep its extension. */
function shortened(name: string): string {
  const all = Array.from(name);
  const letters = all.length > 2 * MAX_NAME_BYTES ? [...all.slice(0, MAX_NAME_BYTES), ...all.slice(-11)] : all;
  while (utf8(letters.join('')).length > MAX_NAME_BYTES) letters.splice(Math.max(0, letters.length - 12), 1);
  return letters.join('');
}

const within = (value: number, largest: number): number => Math.max(0, Math.min(Math.round(value) || 0, largest));

type Description = Omit<Attachment, 'thumbnail'>;

/** Limits a file's metadata to what an item can encode. */
export const fitted = ({ name, size, width, height, milliseconds, preview }: Description): Description => ({
  name: shortened(fileName(name)),
  size,
  width: within(width, 0xffff),
  height: within(height, 0xffff),
  milliseconds: within(milliseconds, 0xffffffff),
  preview: unbase64(preview).length > MAX_PREVIEW_BYTES ? '' : preview,
});

export function encodeFileItem(file: FileItem): Uint8Array {
  const { name, size, width, height, milliseconds, preview } = fitted(file);
  const small = unbase64(preview);
  return concat(
    unhex(file.key),
    unhex(file.id),
    uint(size, 4),
    uint(width, 2),
    uint(height, 2),
    uint(milliseconds, 4),
    uint(small.length, 1),
    small,
    utf8(name),
  );
}

export const encodeThumbnailItem = (file: FileItem, { key, id, size }: EncryptedFile): Uint8Array =>
  concat(unhex(file.id), unhex(key), unhex(id), uint(size, 2));

/** Attaches to each file the first valid thumbnail item that references it. */
export function withThumbnails(files: readonly FileItem[], values: readonly Uint8Array[]): FileItem[] {
  const thumbnails = new Map<string, EncryptedFile>();
  for (const value of values.filter(({ length }) => length === THUMBNAIL_ITEM_BYTES)) {
    const reader = new Reader(value);
    const [file, key, id, size] = [hex(reader.take(32)), hex(reader.take(32)), hex(reader.take(32)), reader.uint(2)];
    if (size > 0 && !thumbnails.has(file)) thumbnails.set(file, { key, id, size });
  }
  return files.map(file => {
    const thumbnail = thumbnails.get(file.id);
    return thumbnail ? { ...file, thumbnail } : file;
  });
}

function decoding(value: Uint8Array, read: (reader: Reader) => FileItem | undefined): FileItem | undefined {
  try {
    return read(new Reader(value));
  } catch (e) {
    if (e instanceof Malformed) return undefined;
    throw e;
  }
}

/** Undefined if the item is malformed. */
export const decodeFileItem = (value: Uint8Array): FileItem | undefined =>
  decoding(value, reader => {
    const [key, id, size] = [hex(reader.take(32)), hex(reader.take(32)), reader.uint(4)];
    const [width, height, milliseconds] = [reader.uint(2), reader.uint(2), reader.uint(4)];
    const [preview, name] = [reader.take(reader.uint(1)), reader.rest()];
    if (size === 0 || size > MAX_FILE_BYTES || preview.length > MAX_PREVIEW_BYTES || name.length > MAX_NAME_BYTES)
      return undefined;
    return { key, id, size, width, height, milliseconds, preview: base64(preview), name: fileName(fromUtf8(name)) };
  });
