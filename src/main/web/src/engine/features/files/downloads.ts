/** Gets the slices of files: from this device, or else from the node, each piece once. */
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

/** A node may get the record of a file this much later than its message. */
export const LATE_MS = 10 * 60_000;
/** A player reads the same piece many times. */
const CACHED_SLICES = 16;
const CACHED_LISTS = 16;

/** Why a slice cannot be had. `arriving`: the node will probably get it. `busy`: it asks for a pause. */
export class Unavailable extends ExpectedError {
  constructor(
    readonly reason: 'gone' | 'damaged' | 'offline' | 'no_space' | 'arriving' | 'busy',
    readonly retryMs = 0,
  ) {
    super(reason);
  }
}

/** Who waits for a slice: the screen, the user's download of a large file, or nobody. */
export type Need = 'urgent' | 'bulk' | 'automatic';

export interface Slice {
  readonly bytes: Uint8Array;
  /** False if the device had no room for its piece. */
  readonly isKept: boolean;
}

/** Every reader has the key, so only the hash proves that the bytes are the author's. */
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

  /** Drops what is in memory, after files were deleted from the device. */
  forget(): void {
    this.slices.clear();
    this.lists.clear();
  }

  /** Rejects with {@link Unavailable}, or with an error of the storage. */
  async slice(source: Source, index: number, need: Need): Promise<Slice> {
    const key = `${nameOf(source)} ${index}`;
    const cached = this.slices.get(key);
    if (cached?.isKept) return cached;
    const slice = await this.once(key, () => this.getSlice(source, index, need));
    if (need === 'urgent') this.slices.set(key, slice);
    return slice;
  }

  /** Readers in this tab share the result. Another tab waits, and then finds it on the device. */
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
    // The browser has damaged it.
    if (stored) await this.held.find(source).then(file => file && this.held.delete([file]));
    const fetched = this.fetch(source, `pieces/${index}`, pieceLength(item.size, index), need);
    // The list travels beside the piece. A file of one piece needs no request for it: its list is that piece's id.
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

  /** Only a file that the user wants may push others out of a full storage. */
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
