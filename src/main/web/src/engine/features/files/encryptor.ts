/** Puts messages with files into the outbox, and encrypts their files there, slice by slice. */
import { MAX_FILES, SLICE_BYTES } from '../../../file-format';
import { type NewFile, type Problem, Refusal } from '../../../model';
import { hex, utf8 } from '../../base/bytes';
import { encodeContent, type Text } from '../../protocol/content';
import { MAX_CONTENT } from '../../protocol/e2ee/sealed';
import { isStorageFull, reportIfUnexpected, tolerate } from '../../base/errors';
import { contentToSend, isEncrypted } from '../../store/messages/outgoing';
import { pacer } from '../../base/pace';
import type { Session } from '../../sync/session';
import type { Outgoing } from '../../store/documents';
import { LIST } from '../../store/held';
import type { Budget } from './budget';
import type { HeldFiles } from './held-files';
import { type FileItem, fitted, heldName } from '../../protocol/files/item';
import { ID_BYTES, idOfBytes, indexesOf, pieceCount, sealPiece, sliceLength } from '../../protocol/files/pieces';

const ANY_ID = '00'.repeat(32);
/** The type and two lengths. */
const CONTENT_HEAD_BYTES = 9;

/** The message was taken out of the outbox. */
class Discarded extends Error {}

/** Refuses a message that could not be sent after its upload, with the items that it gets only then. */
function checkLength(outgoing: Outgoing): void {
  const files = outgoing.files!.map(file => ({ ...file, key: ANY_ID, id: ANY_ID }));
  const content = { ...(contentToSend(outgoing) as Text), files, timer: 1, previous: { id: ANY_ID, ts: 0 } };
  const bytes = CONTENT_HEAD_BYTES + utf8(outgoing.text).length + encodeContent(content).control.length;
  if (bytes > MAX_CONTENT) throw new Refusal({ code: 'too_long', bytes, limit: MAX_CONTENT });
}

export class Encryptor {
  /** The files that are not encrypted yet, by their message. They are never stored as they are. */
  private readonly blobs = new Map<string, readonly Blob[]>();
  private readonly running = new Map<string, Promise<void>>();

  constructor(
    private readonly session: Session,
    private readonly held: HeldFiles,
    private readonly budget: Budget,
  ) {}

  private get table() {
    return this.session.store.tables.outgoing;
  }

  /** A file that this tab has not encrypted yet. */
  blob(message: string, index: number): Blob | undefined {
    return this.blobs.get(message)?.[index];
  }

  /** Resolves when the message is in the outbox, so that the next one need not wait for a large file. */
  async add(message: Outgoing, chosen: readonly NewFile[], largest: number): Promise<void> {
    if (chosen.length > MAX_FILES) throw new Refusal({ code: 'too_many_files', limit: MAX_FILES });
    if (chosen.some(({ blob }) => blob.size === 0)) throw new Refusal({ code: 'file_unreadable' });
    if (chosen.some(({ blob }) => blob.size > largest)) throw new Refusal({ code: 'file_too_large', limit: largest });
    const files = chosen.map(file => ({ ...fitted({ ...file, size: file.blob.size }), key: '', id: '' }));
    const outgoing = { ...message, files };
    checkLength(outgoing);
    await this.start(
      outgoing.id,
      chosen.map(({ blob }) => blob),
      () => outgoing,
    ).catch(e => Promise.reject(isStorageFull(e) ? new Refusal({ code: 'file_no_space' }) : e));
  }

  /** Encrypts again after a failure, if this tab still has the files. Returns whether it has. */
  async retry(id: string): Promise<boolean> {
    if (this.table.at(id).peek()?.problem) await this.running.get(id);
    const blobs = this.blobs.get(id);
    if (blobs && !this.running.has(id)) await this.start(id, blobs, old => old && { ...old, problem: undefined });
    return blobs !== undefined;
  }

  /** Drops the files of messages that have left the outbox. */
  forgetDiscarded(): void {
    for (const id of this.blobs.keys()) if (!this.running.has(id) && !this.table.at(id).peek()) this.blobs.delete(id);
  }

  /** The lock is taken before the message is stored, so that no tab takes it for abandoned. */
  private start(id: string, blobs: readonly Blob[], edit: (old?: Outgoing) => Outgoing | undefined): Promise<void> {
    this.blobs.set(id, blobs);
    return new Promise((stored, failed) => {
      const work = this.exclusively(id, async () => {
        const outgoing = await this.budget.makingRoom(() => this.table.change(id, edit));
        stored();
        if (outgoing) await this.encrypt(outgoing, blobs);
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
      // Read from the disk, since the notice of the other tab may still be on its way.
      const found = await this.session.store.db.get('outgoing', id);
      this.table.putAll(new Map([[id, found]]));
      if (!found || found.value.problem || isEncrypted(found.value)) return;
      await this.fail(id, { code: 'file_lost' });
    });
  }

  /** Each attempt has new keys, so no key encrypts two versions of a file that has changed on the disk. */
  private async encrypt(outgoing: Outgoing, blobs: readonly Blob[]): Promise<void> {
    const { id } = outgoing;
    try {
      await this.held.deleteUnsent(id);
      const files: FileItem[] = [];
      for (const [index, file] of outgoing.files!.entries())
        files.push({ ...fitted(file), ...(await this.encryptFile(outgoing, file, blobs[index]!)) });
      await this.table.change(id, old => old && { ...old, files, problem: undefined });
      this.blobs.delete(id);
    } catch (e) {
      if (e instanceof Discarded) return;
      reportIfUnexpected(this.session.env, e);
      await this.held.deleteUnsent(id);
      await this.fail(id, { code: isStorageFull(e) ? 'file_no_space' : 'file_unreadable' });
    }
  }

  private async encryptFile({ id: message, chat }: Outgoing, file: FileItem, blob: Blob) {
    const { size } = file;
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
    await append(LIST, list, heldName(context, { ...file, key, id }));
    return { key, id };
  }

  private async fail(id: string, problem: Problem): Promise<void> {
    await this.table.change(id, old => (old && !isEncrypted(old) ? { ...old, problem } : old));
  }
}
