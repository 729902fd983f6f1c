/** Puts messages with files into the outbox, and encrypts their files there, slice by slice. */
import { MAX_FILES, MAX_THUMBNAIL_BYTES, SLICE_BYTES } from '../../../file-format';
import { type NewFile, type Problem, Refusal } from '../../../model';
import { hex, utf8 } from '../../base/bytes';
import { encodeContent, type Text } from '../../protocol/content';
import { MAX_CONTENT } from '../../protocol/e2ee/sealed';
import { isStorageFull, reportIfUnexpected, required, tolerate } from '../../base/errors';
import { filesToSend, isEncrypted, withFiles } from '../../store/messages/outgoing';
import { pacer } from '../../base/pace';
import type { Session } from '../../sync/session';
import type { Outgoing } from '../../store/documents';
import { LIST } from '../../store/files';
import type { Budget } from './budget';
import type { StoredFiles } from './stored-files';
import { type EncryptedFile, type FileItem, fitted, storedFileName } from '../../protocol/files/item';
import { ID_BYTES, idOfBytes, indexesOf, pieceCount, sealPiece, sliceLength } from '../../protocol/files/pieces';

const ANY_ID = '00'.repeat(32);
/** The size of the content header: the type and two lengths. */
const CONTENT_HEAD_BYTES = 9;

/** Thrown if the message was removed from the outbox during encryption. */
class Discarded extends Error {}

/** Creates the attachment metadata for a file that is not encrypted yet. */
function itemOf({ blob, thumbnail, ...about }: NewFile): FileItem {
  const item = { ...fitted({ ...about, size: blob.size }), key: '', id: '' };
  const size = thumbnail?.size ?? 0;
  return size > 0 && size <= MAX_THUMBNAIL_BYTES ? { ...item, thumbnail: { key: '', id: '', size } } : item;
}

/** Rejects, before the upload, a message that would be too long once its remaining items are added. */
function checkLength(outgoing: Outgoing): void {
  const named = <T extends EncryptedFile>(file: T): T => ({ ...file, key: ANY_ID, id: ANY_ID });
  const files = required(filesToSend(outgoing), 'files').map(file => ({
    ...named(file),
    ...(file.thumbnail && { thumbnail: named(file.thumbnail) }),
  }));
  const content = { ...(outgoing.content as Text), files, timer: 1, previous: { id: ANY_ID, ts: 0 } };
  const bytes = CONTENT_HEAD_BYTES + utf8(content.text).length + encodeContent(content).control.length;
  if (bytes > MAX_CONTENT) throw new Refusal({ code: 'too_long', bytes, limit: MAX_CONTENT });
}

export class Encryptor {
  /** The files that await encryption, by message. They stay in memory, since plaintext is never stored. */
  private readonly chosen = new Map<string, readonly NewFile[]>();
  private readonly running = new Map<string, Promise<void>>();

  constructor(
    private readonly session: Session,
    private readonly held: StoredFiles,
    private readonly budget: Budget,
  ) {}

  private get table() {
    return this.session.store.tables.outgoing;
  }

  /** A file that this tab has not encrypted yet. */
  blob(message: string, index: number, part?: 'thumbnail'): Blob | undefined {
    return this.chosen.get(message)?.[index]?.[part ?? 'blob'];
  }

  /** Resolves when the message is in the outbox, so that the next one need not wait for a large file. */
  async add(message: Outgoing, chosen: readonly NewFile[], largest: number): Promise<void> {
    if (chosen.length > MAX_FILES) throw new Refusal({ code: 'too_many_files', limit: MAX_FILES });
    if (chosen.some(({ blob }) => blob.size === 0)) throw new Refusal({ code: 'file_unreadable' });
    if (chosen.some(({ blob }) => blob.size > largest)) throw new Refusal({ code: 'file_too_large', limit: largest });
    const outgoing = withFiles(message, chosen.map(itemOf));
    checkLength(outgoing);
    await this.start(outgoing.id, chosen, () => outgoing).catch(e =>
      Promise.reject(isStorageFull(e) ? new Refusal({ code: 'file_no_space' }) : e),
    );
  }

  /** Retries a failed encryption. Returns false if this tab no longer has the files. */
  async retry(id: string): Promise<boolean> {
    if (this.table.at(id).peek()?.problem) await this.running.get(id);
    const chosen = this.chosen.get(id);
    if (chosen && !this.running.has(id)) await this.start(id, chosen, old => old && { ...old, problem: undefined });
    return chosen !== undefined;
  }

  /** Drops the files of messages that have left the outbox. */
  forgetDiscarded(): void {
    for (const id of this.chosen.keys()) if (!this.running.has(id) && !this.table.at(id).peek()) this.chosen.delete(id);
  }

  /** Acquires the lock before storing the message, so that no other tab considers the message abandoned. */
  private start(id: string, chosen: readonly NewFile[], edit: (old?: Outgoing) => Outgoing | undefined): Promise<void> {
    this.chosen.set(id, chosen);
    return new Promise((stored, failed) => {
      const work = this.exclusively(id, async () => {
        const outgoing = await this.budget.makingRoom(() => this.table.change(id, edit));
        stored();
        if (outgoing) await this.encrypt(outgoing, chosen);
      }).finally(() => {
        this.running.delete(id);
        this.forgetDiscarded();
      });
      this.session.background(work.catch(tolerate(this.session.env)));
      this.running.set(id, work.catch(failed));
    });
  }

  private exclusively(id: string, work: () => Promise<void>): Promise<void> {
    return this.session.store.tabs.exclusively(`encrypt-${id}`, work);
  }

  /** Waits until the tab that has a message's files has encrypted them. If that tab was closed, the message fails. */
  async settle(id: string): Promise<void> {
    await this.running.get(id);
    await this.exclusively(id, async () => {
      // Read from disk, since the other tab's change notification may not have arrived yet.
      const found = await this.session.store.db.get('outgoing', id);
      this.table.putAll(new Map([[id, found]]));
      if (!found || found.value.problem || isEncrypted(found.value)) return;
      await this.fail(id, { code: 'file_lost' });
    });
  }

  /** Each attempt uses fresh keys, which prevents key reuse if the file has changed on disk. */
  private async encrypt(outgoing: Outgoing, chosen: readonly NewFile[]): Promise<void> {
    const { id } = outgoing;
    try {
      await this.held.deleteUnsent(id);
      const files: FileItem[] = [];
      for (const [index, file] of required(filesToSend(outgoing), 'files').entries()) {
        const { blob, thumbnail } = required(chosen[index], 'file');
        files.push({
          ...fitted(file),
          ...(await this.encryptFile(outgoing, file, blob)),
          ...(file.thumbnail && {
            thumbnail: await this.encryptFile(outgoing, file.thumbnail, required(thumbnail, 'thumbnail')),
          }),
        });
      }
      await this.table.change(id, old => old && { ...withFiles(old, files), problem: undefined });
      this.chosen.delete(id);
    } catch (e) {
      if (e instanceof Discarded) return;
      reportIfUnexpected(this.session.env, e);
      await this.held.deleteUnsent(id);
      await this.fail(id, { code: isStorageFull(e) ? 'file_no_space' : 'file_unreadable' });
    }
  }

  private async encryptFile({ id: message, chat }: Outgoing, { size }: EncryptedFile, blob: Blob) {
    const [key, context] = [hex(this.session.env.random(32)), { chat, author: this.session.self }];
    const number = await this.budget.makingRoom(() => this.held.begin(message, chat, size));
    const append = async (index: number, bytes: Uint8Array, name?: string): Promise<void> => {
      if (!number || !(await this.budget.makingRoom(() => this.held.append(number, index, bytes, name))))
        throw new Discarded();
    };
    const list = new Uint8Array(ID_BYTES * pieceCount(size));
    const pause = pacer(this.session.env);
    for (const index of indexesOf(size)) {
      const part = blob.slice(index * SLICE_BYTES, (index + 1) * SLICE_BYTES);
      // The user may have changed or deleted the file.
      const slice = await part.arrayBuffer().then(
        buffer => new Uint8Array(buffer),
        () => undefined,
      );
      if (slice?.length !== sliceLength(size, index)) throw new Refusal({ code: 'file_unreadable' });
      const piece = sealPiece(key, context, index, slice);
      list.set(idOfBytes(piece), ID_BYTES * index);
      await append(index, piece);
      await pause();
    }
    const id = hex(idOfBytes(list));
    await append(LIST, list, storedFileName(context, { key, id, size }));
    return { key, id, size };
  }

  private async fail(id: string, problem: Problem): Promise<void> {
    await this.table.change(id, old => (old && !isEncrypted(old) ? { ...old, problem } : old));
  }
}
