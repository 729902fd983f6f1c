/** Reads decrypted slices of files from local storage, or else from the node. Concurrent downloads are deduplicated. */
import type { ReadonlySignal } from '@preact/signals';
import { Refusal } from '../../../model';
import { equal, Malformed, unhex } from '../../base/bytes';
import { Cache } from '../../base/cache';
import { ExpectedError, isStorageFull } from '../../base/errors';
import { ID_BYTES, idInList, idOfBytes, openPiece, pieceCount, pieceLength } from '../../protocol/files/pieces';
import { LIST } from '../../store/files';
import type { Status } from '../../store/status';
import { ApiError, hasCode, Unreachable } from '../../sync/node/api';
import { isRetryable } from '../../sync/node/problems';
import type { Session } from '../../sync/session';
import type { Budget } from './budget';
import { type FileApi, filePath } from './file-api';
import { type StoredFiles, nameOf, type Source } from './stored-files';

/** For this long after a message, its missing file is assumed to be still replicating to the node. */
export const LATE_MS = 10 * 60_000;
/** The size of the slice cache. A media player reads the same piece many times. */
const CACHED_SLICES = 16;
const CACHED_LISTS = 16;

/**
 * A slice cannot be read. `arriving`: the node will probably receive it. `busy`: the node asks the client to back off.
 */
export class Unavailable extends ExpectedError {
  constructor(
    readonly reason: 'gone' | 'damaged' | 'offline' | 'no_space' | 'arriving' | 'busy',
    readonly retryMs = 0,
  ) {
    super(reason);
  }
}

/** The priority of a download: needed on screen, a large download by the user, or a prefetch. */
export type Need = 'urgent' | 'bulk' | 'automatic';

interface Slice {
  readonly bytes: Uint8Array;
  /** False if the piece could not be stored for lack of space. */
  readonly isKept: boolean;
}

/**
 * Verifies bytes against their hash. Every reader has the file key, so decryption alone does not authenticate the
 * author.
 */
function verified(bytes: Uint8Array, id: Uint8Array): Uint8Array {
  if (!equal(idOfBytes(bytes), id)) throw new Unavailable('damaged');
  return bytes;
}

export class Downloads {
  private readonly slices = new Cache<string, Slice>(CACHED_SLICES);
  private readonly lists = new Cache<string, Uint8Array>(CACHED_LISTS);
  private readonly running = new Map<string, Promise<unknown>>();

  constructor(
    private readonly session: Session,
    private readonly api: FileApi,
    private readonly held: StoredFiles,
    private readonly budget: Budget,
    private readonly status: ReadonlySignal<Status>,
    private readonly end: AbortSignal,
  ) {}

  /** Clears the in-memory caches, after files were deleted from the device. */
  forget(): void {
    this.slices.clear();
    this.lists.clear();
  }

  /** Returns one decrypted slice. Rejects with {@link Unavailable} or a storage error. */
  async slice(source: Source, index: number, need: Need): Promise<Slice> {
    const key = `${nameOf(source)} ${index}`;
    const cached = this.slices.get(key);
    if (cached?.isKept) return cached;
    const slice = await this.once(key, () => this.getSlice(source, index, need));
    if (need === 'urgent') this.slices.set(key, slice);
    return slice;
  }

  /**
   * Deduplicates a download. Callers in this tab share the promise; another tab waits, and then reads the stored
   * result.
   */
  private once<T>(key: string, get: () => Promise<T>): Promise<T> {
    if (!this.running.has(key)) {
      const result = this.session.store.tabs.exclusively(`piece-${key}`, get).finally(() => this.running.delete(key));
      this.running.set(key, result);
    }
    return this.running.get(key) as Promise<T>;
  }

  private async getSlice(source: Source, index: number, need: Need): Promise<Slice> {
    const { item } = source;
    const stored = await this.held.get(source, index);
    const known = stored && openPiece(item, source, index, stored);
    if (known) return { bytes: known, isKept: true };
    // The stored piece is corrupt, so delete the file.
    if (stored) await this.held.find(source).then(file => file && this.held.delete([file]));
    const fetched = this.fetch(source, `pieces/${index}`, pieceLength(item.size, index), need);
    // Fetch the hash list in parallel with the piece. For a single-piece file, the list is just that piece's hash.
    const ended = fetched.catch(() => undefined);
    const list = await this.list(source, need, () =>
      pieceCount(item.size) === 1
        ? fetched.then(idOfBytes)
        : this.fetch(source, 'list', ID_BYTES * pieceCount(item.size), need),
    ).finally(() => ended);
    const piece = verified(await fetched, idInList(list, index));
    const bytes = openPiece(item, source, index, piece);
    if (!bytes) throw new Unavailable('damaged');
    return { bytes, isKept: await this.keep(source, index, piece, need) };
  }

  private async list(source: Source, need: Need, fetch: () => Promise<Uint8Array>): Promise<Uint8Array> {
    const name = nameOf(source);
    const get = async (): Promise<Uint8Array> => {
      let list = await this.held.get(source, LIST);
      if (!list) {
        list = verified(await fetch(), unhex(source.item.id));
        await this.keep(source, LIST, list, need);
      }
      this.lists.set(name, list);
      return list;
    };
    return this.lists.get(name) ?? this.once(name, get);
  }

  private fetch(source: Source, part: string, length: number, need: Need): Promise<Uint8Array> {
    return this.api
      .get(`${filePath(source.author, source.item.id)}/${part}`, length, {
        isUrgent: need === 'urgent',
        signal: this.end,
      })
      .catch(e => Promise.reject(this.explain(e, source)));
  }

  private explain(e: unknown, { time }: Source): unknown {
    if (e instanceof Malformed) return new Unavailable('damaged');
    if (e instanceof Unreachable || e instanceof Refusal) return new Unavailable('offline');
    if (!(e instanceof ApiError)) return e;
    if (isRetryable(e)) return new Unavailable('busy', e.retryAfterMs);
    const mayCome = this.session.env.now() - time < LATE_MS || this.status.peek().catchingUp;
    return new Unavailable(hasCode(e, 'piece_missing') || (hasCode(e, 'no_file') && mayCome) ? 'arriving' : 'gone');
  }

  /** Stores a downloaded piece. A prefetch never evicts other files from a full storage. */
  private async keep(source: Source, index: number, bytes: Uint8Array, need: Need): Promise<boolean> {
    const put = () => this.held.put(source, index, bytes, need !== 'automatic');
    try {
      await (need === 'automatic' ? put() : this.budget.makingRoom(put));
      return true;
    } catch (e) {
      if (isStorageFull(e)) return false;
      throw e;
    }
  }
}
