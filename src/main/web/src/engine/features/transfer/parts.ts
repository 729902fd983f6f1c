/**
 * The history is transferred in parts, each as files in the user's own dialog. Only one part is in memory at a time.
 */
import { required } from '../../base/errors';
import type { Files } from '../files/files';
import { SLICE_BYTES } from '../../../file-format';
import type { Address } from '../../../model';
import { concat, hex, unhex } from '../../base/bytes';
import { forEachConcurrently } from '../../base/lists';
import {
  idInList,
  idOfBytes,
  indexesOf,
  openPiece,
  pieceLength,
  recordSize,
  sealPiece,
} from '../../protocol/files/pieces';
import { dialogId } from '../../protocol/records';
import { isHash, require } from '../../protocol/wire';
import type { ChatAddress, Part, PartFile } from '../../store/documents';
import type { Session } from '../../sync/session';
import { MAX_RECORD_BYTES } from '../archive/records';
import { MAX_BULK_REQUESTS } from '../files/connections';
import { filePath } from '../files/file-api';

export const PART_BYTES = 2 * MAX_RECORD_BYTES;
export const MAX_PART_FILES = 64;

export const ownDialog = (self: Address): ChatAddress => ({ id: dialogId(self, self), kind: 'dm', peer: self });

interface Carrier {
  readonly session: Session;
  readonly files: Files;
}

const contextOf = ({ session: { self } }: Carrier) => ({ chat: ownDialog(self).id, author: self });

export const fileIds = (parts: readonly Part[]): string[] => parts.flatMap(({ files }) => files.map(({ id }) => id));

export function isPart(part: Part | undefined): part is Part {
  if (!Array.isArray(part?.files) || part.files.length > MAX_PART_FILES) return false;
  const isFile = (file?: PartFile) =>
    isHash(file?.id) && isHash(file.key) && Number.isInteger(file.size) && file.size > 0;
  const isShare = part.share >= 0 && part.share <= 1;
  return isShare && part.files.every(isFile) && part.files.reduce((sum, { size }) => sum + size, 0) <= PART_BYTES;
}

interface SealedFile {
  readonly file: PartFile;
  readonly list: Uint8Array;
  readonly pieces: readonly Uint8Array[];
}

const cut = (bytes: Uint8Array, size: number): Uint8Array[] =>
  Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) => bytes.subarray(at * size, (at + 1) * size));

/** Encrypts a part with new keys, as files of at most `largest` bytes. */
export const sealFiles = (parts: Carrier, part: Uint8Array, largest: number): SealedFile[] =>
  cut(part, largest).map(bytes => {
    const key = hex(parts.session.env.random(32));
    const pieces = cut(bytes, SLICE_BYTES).map((slice, index) => sealPiece(key, contextOf(parts), index, slice));
    const list = concat(...pieces.map(idOfBytes));
    return { file: { id: hex(idOfBytes(list)), key, size: bytes.length }, list, pieces };
  });

export async function upload(parts: Carrier, { file, list, pieces }: SealedFile, signal: AbortSignal): Promise<void> {
  const [{ api }, { self }] = [parts.files, parts.session];
  const [path, how] = [filePath(self, file.id), { isUrgent: false, signal }];
  await api.record(ownDialog(self), file.id, recordSize(file.size));
  await api.put(`${path}/list`, list, unhex(file.id), how);
  await forEachConcurrently(indexesOf(file.size), MAX_BULK_REQUESTS, at =>
    api.put(`${path}/pieces/${at}`, required(pieces[at], 'piece'), idInList(list, at), how),
  );
}

/** Downloads and decrypts a part. No third device has the keys, so the AEAD tags authenticate the sender. */
export async function download(parts: Carrier, { files }: Part, signal: AbortSignal): Promise<Uint8Array[]> {
  const pieces = files.flatMap(file => indexesOf(file.size).map(index => ({ file, index })));
  const slices: Uint8Array[] = [];
  await forEachConcurrently([...pieces.entries()], MAX_BULK_REQUESTS, async ([at, { file, index }]) => {
    const path = `${filePath(parts.session.self, file.id)}/pieces/${index}`;
    const piece = await parts.files.api.get(path, pieceLength(file.size, index), { isUrgent: false, signal });
    const slice = openPiece(file, contextOf(parts), index, piece);
    require(slice !== undefined, 'a piece');
    slices[at] = slice;
  });
  return slices;
}

/** Queues files for deletion from the nodes. */
export async function withdraw({ session: { store, self } }: Carrier, ids: readonly string[]): Promise<void> {
  if (ids.length > 0) await store.tables.withdrawal.changeAll(new Map(ids.map(id => [id, () => ownDialog(self)])));
}
