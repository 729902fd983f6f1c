/** Uploads file records and their pieces to the node. */
import { required } from '../../base/errors';
import type { Transfer } from './file-api';
import { type ChatId, Refusal } from '../../../model';
import { unhex } from '../../base/bytes';
import { forEachConcurrently } from '../../base/lists';
import type { EncryptedFile } from '../../protocol/files/item';
import { idInList, indexesOf, recordSize, sliceLength } from '../../protocol/files/pieces';
import type { ChatAddress } from '../../store/documents';
import { LIST } from '../../store/files';
import type { OwnFile, UploadAgain } from '../../sync/reupload';
import { Unreachable } from '../../sync/node/api';
import type { Session } from '../../sync/session';
import { MAX_BULK_REQUESTS, MAX_SMALL_REQUESTS } from './connections';
import { EVERYTHING, type FileApi, filePath, type MissingPieces } from './file-api';
import type { StoredFiles } from './stored-files';

interface UploadParts {
  readonly session: Session;
  readonly api: FileApi;
  readonly held: StoredFiles;
}

interface UploadOptions {
  /** Whether an earlier attempt may have uploaded a part of the files. */
  readonly isAnnounced: boolean;
  /** Receives the number of bytes uploaded so far. */
  readonly progress?: (bytes: number) => void;
  /** Is called after each piece. */
  readonly advanced?: () => void;
}

/** Sends all file records first, so that an album over the quota is rejected before any piece is uploaded. */
export async function uploadFiles(
  { session: { self }, api, held }: UploadParts,
  chat: ChatAddress,
  files: readonly EncryptedFile[],
  transfer: Transfer,
  { isAnnounced, progress, advanced }: UploadOptions,
): Promise<void> {
  const pathOf = ({ id }: EncryptedFile): string => filePath(self, id);
  const read = async (item: EncryptedFile, index: number): Promise<Uint8Array> => {
    const bytes = await held.get({ chat: chat.id, author: self, item, time: 0 }, index);
    if (!bytes) throw new Refusal({ code: 'file_lost' });
    return bytes;
  };
  const forEachFile = (work: (file: EncryptedFile, at: number) => Promise<void>): Promise<void> =>
    forEachConcurrently([...files.entries()], MAX_SMALL_REQUESTS, ([at, file]) => work(file, at));
  const lacking: MissingPieces[] = [];
  await forEachFile(async (file, at) => {
    transfer.signal.throwIfAborted();
    const known = isAnnounced ? await api.lacking(pathOf(file)) : undefined;
    if (!known) await api.record(chat, file.id, recordSize(file.size));
    lacking[at] = known ?? EVERYTHING;
  });
  const pieces = files.flatMap((file, at) =>
    indexesOf(file.size).flatMap(index => (required(lacking[at], 'file').piece(index) ? { file, index } : [])),
  );
  const size = files.reduce((sum, file) => sum + file.size, 0);
  let done = pieces.reduce((sum, { file, index }) => sum - sliceLength(file.size, index), size);
  progress?.(done);
  const lists = new Map<EncryptedFile, Uint8Array>();
  await forEachFile(async (file, at) => {
    const list = await read(file, LIST);
    lists.set(file, list);
    if (required(lacking[at], 'file').list) await api.put(`${pathOf(file)}/list`, list, unhex(file.id), transfer);
  });
  await forEachConcurrently(
    pieces,
    transfer.isUrgent ? MAX_SMALL_REQUESTS : MAX_BULK_REQUESTS,
    async ({ file, index }) => {
      await api.put(
        `${pathOf(file)}/pieces/${index}`,
        await read(file, index),
        idInList(required(lists.get(file), 'list'), index),
        transfer,
      );
      advanced?.();
      progress?.((done += sliceLength(file.size, index)));
    },
  );
  // Behind a load balancer, a node may have died with pieces that no other node has fetched.
  await forEachFile(async file => {
    const { list, piece } = (await api.lacking(pathOf(file))) ?? EVERYTHING;
    if (list || indexesOf(file.size).some(piece)) throw new Unreachable('pieces were lost');
  });
}

/** Returns a function that re-uploads files that a node has lost, sequentially. */
export function reuploader(parts: UploadParts, end: AbortSignal): UploadAgain {
  const { session, held } = parts;
  const queued = new Set<string>();
  let last = Promise.resolve();
  const upload = async ({ chat, item }: OwnFile, done: () => void): Promise<void> => {
    const stored = session.store.tables.chat.peekRequired(chat);
    await uploadFiles(parts, stored, [item], { isUrgent: false, signal: end }, { isAnnounced: true }).finally(() =>
      queued.delete(item.id),
    );
    if (queued.size === 0) done();
  };
  return async (files, done) => {
    const chats: ChatId[] = [];
    for (const file of files) {
      const here = await held.find({ ...file, author: session.self, time: 0 });
      if (!here || here.bytes < here.size) continue;
      chats.push(file.chat);
      if (queued.has(file.item.id)) continue;
      queued.add(file.item.id);
      const work = last.then(() => upload(file, done));
      session.background(work);
      last = work.catch(() => undefined);
    }
    return chats;
  };
}
