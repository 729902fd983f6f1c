/** One attachment of a message: its download state and access to its content. */
import { type ReadonlySignal, signal } from '@preact/signals';
import { formatOf, SLICE_BYTES } from '../../../file-format';
import { type ChatFile, type FileState, type Format, Refusal } from '../../../model';
import { concat } from '../../base/bytes';
import type { Environment } from '../../base/environment';
import { reportIfUnexpected, tolerate } from '../../base/errors';
import { forEachConcurrently } from '../../base/lists';
import { backOff } from '../../base/retry';
import { indexesOf, sliceLength } from '../../protocol/files/pieces';
import type { Status } from '../../store/status';
import type { Budget } from './budget';
import { MAX_BULK_REQUESTS, SMALL_FILE_BYTES } from './connections';
import { type Downloads, type Need, Unavailable } from './downloads';
import { type StoredFiles, nameOf, type Source } from './stored-files';

/** The size limit for displaying a picture, which is validated in memory. A larger one can only be saved. */
const MAX_PICTURE_BYTES = 64 * 1024 * 1024;
/** The maximum number of consecutive retries for a piece after a connection failure. */
const RECONNECTS = 4;
/** The maximum number of retries for a piece that the node does not have yet: about a minute in total. */
const READ_WAITS = 7;

export interface Parts {
  readonly env: Environment;
  readonly downloads: Downloads;
  readonly held: StoredFiles;
  readonly budget: Budget;
  readonly status: ReadonlySignal<Status>;
  readonly end: AbortSignal;
  /** How often this tab has connected to the node. */
  connections(): number;
  /** Called when a loaded file has no subscribers. */
  idle(file: MessageFile): void;
  /** Called when a player has read from a file. */
  played(source: Source): void;
}

const bytesOf = async (blob: Blob): Promise<Uint8Array> => new Uint8Array(await blob.arrayBuffer());

/** Detects a file's format. A picture is checked in full, since any frame of a GIF can be too large. */
async function formatOfWhole(blob: Blob): Promise<Format> {
  const first = await bytesOf(blob.slice(0, SLICE_BYTES));
  const format = formatOf(first);
  const mayBePicture = format.kind === 'picture' || (first[0] === 0xff && first[1] === 0xd8);
  if (!mayBePicture || blob.size === first.length) return format;
  return formatOf(blob.size > MAX_PICTURE_BYTES ? new Uint8Array() : await bytesOf(blob));
}

function reasonOf(env: Environment, e: unknown): 'gone' | 'damaged' | 'offline' | 'no_space' {
  reportIfUnexpected(env, e);
  // Anything else is an error of the browser's storage.
  if (!(e instanceof Unavailable)) return 'no_space';
  return e.reason === 'arriving' || e.reason === 'busy' ? 'offline' : e.reason;
}

export const isInterrupted = (state: FileState): boolean => state.state === 'failed' && state.reason === 'offline';

function refuse(env: Environment, e: unknown): never {
  const reason = reasonOf(env, e);
  throw new Refusal({ code: reason === 'offline' ? reason : `file_${reason}` });
}

export class MessageFile implements ChatFile {
  isWatched = false;
  readonly state = signal<FileState>(
    { state: 'absent', stored: false },
    {
      watched: () => void (this.isWatched = true),
      unwatched: () => {
        this.isWatched = false;
        // Deferred to a microtask, since signals must not be written in this callback.
        queueMicrotask(() => this.state.peek().state === 'here' && !this.isWatched && this.parts.idle(this));
      },
    },
  );
  private loading: AbortController | undefined;

  /**
   * @param size the file's size as the message claims it
   * @param locate finds the file's item, or its bytes if they need no decryption. Rejects with `Unavailable`.
   */
  constructor(
    private readonly size: number,
    private readonly locate: () => Promise<Source | Blob>,
    private readonly parts: Parts,
  ) {}

  get isLoading(): boolean {
    return this.loading !== undefined;
  }

  /** Checks whether a file that is not loaded is completely stored on this device. */
  async refresh(): Promise<void> {
    const found = await this.locate().catch(tolerate(this.parts.env));
    const held = found instanceof Blob ? undefined : found && (await this.parts.held.find(found));
    const stored = found instanceof Blob || (held !== undefined && held.bytes === held.size);
    const state = this.state.peek();
    if (state.state === 'absent' && state.stored !== stored) this.state.value = { state: 'absent', stored };
  }

  load(): void {
    if (this.loading || this.state.peek().state === 'here') return;
    const { signal } = (this.loading = new AbortController());
    const connections = this.parts.connections();
    const show = (state: FileState): void => void (signal.aborted || (this.state.value = state));
    show({ state: 'loading', done: 0, of: this.size });
    const finish = (state: FileState): void => {
      if (signal.aborted) return;
      this.loading = undefined;
      if (isInterrupted(state) && this.parts.connections() > connections) return this.load();
      this.state.value = state;
      if (state.state === 'here' && !this.isWatched) this.parts.idle(this);
    };
    this.whole(signal, show)
      .then(async blob => {
        const format = await formatOfWhole(blob);
        finish({ state: 'here', file: blob.slice(0, blob.size, format.type), format });
      })
      .catch(e => finish({ state: 'failed', reason: reasonOf(this.parts.env, e) }));
  }

  cancel(): void {
    this.stop({ state: 'absent', stored: false });
    this.refresh().catch(tolerate(this.parts.env));
  }

  /** Ends a download, and drops the bytes in memory. */
  stop(state: FileState): void {
    this.loading?.abort();
    this.loading = undefined;
    this.state.value = state;
  }

  /** Returns the whole file without changing `state`. Rejects with a `Refusal`. */
  async blob(): Promise<Blob> {
    const state = this.state.peek();
    return state.state === 'here' ? state.file : this.whole(this.parts.end).catch(e => refuse(this.parts.env, e));
  }

  async format(): Promise<Format> {
    const state = this.state.peek();
    return state.state === 'here' ? state.format : formatOf(await this.read(0, SLICE_BYTES));
  }

  read(from: number, to: number): Promise<Uint8Array> {
    return this.range(Math.max(0, from), to).catch(e => refuse(this.parts.env, e));
  }

  private async range(from: number, to: number): Promise<Uint8Array> {
    const { end, downloads } = this.parts;
    const state = this.state.peek();
    const source = state.state === 'here' ? state.file : await this.withRetries(this.locate, end);
    if (source instanceof Blob) return bytesOf(source.slice(from, to));
    const first = Math.floor(from / SLICE_BYTES);
    const wanted = indexesOf(Math.min(to, source.item.size)).slice(first);
    const parts: Uint8Array[] = [];
    await forEachConcurrently(wanted, MAX_BULK_REQUESTS, async index => {
      const { bytes } = await this.withRetries(() => downloads.slice(source, index, 'urgent'), end);
      const start = index * SLICE_BYTES;
      parts[index - first] = bytes.subarray(Math.max(0, from - start), to - start);
    });
    this.parts.played(source);
    return concat(...parts);
  }

  /** Loads the whole file. Each slice becomes a Blob at once, which the browser may move out of memory. */
  private async whole(signal: AbortSignal, show?: (state: FileState) => void): Promise<Blob> {
    const { downloads, budget, held } = this.parts;
    let done = 0;
    const waiting = show && (() => show({ state: 'arriving', done, of: this.size }));
    const source = await this.withRetries(this.locate, signal, waiting);
    if (source instanceof Blob) return source;
    const { size } = source.item;
    const need: Need = size > SMALL_FILE_BYTES ? 'bulk' : 'urgent';
    const parts: Blob[] = [];
    await budget.whileLoading(nameOf(source), async () => {
      await forEachConcurrently(indexesOf(size), MAX_BULK_REQUESTS, async index => {
        const slice = await this.withRetries(() => downloads.slice(source, index, need), signal, waiting);
        // A small file is shown even if the device cannot keep it.
        if (!slice.isKept && need === 'bulk') throw new Unavailable('no_space');
        parts[index] = new Blob([slice.bytes as BlobPart]);
        done += sliceLength(size, index);
        show?.({ state: 'loading', done, of: size });
      });
      await held.touch(source).catch(tolerate(this.parts.env));
    });
    return new Blob(parts);
  }

  /**
   * Retries a step after transient failures.
   * @param waiting called while the node is missing a piece. If it is given, that wait is unbounded.
   */
  private async withRetries<T>(step: () => Promise<T>, signal: AbortSignal, waiting?: () => void): Promise<T> {
    for (let failures = 0; ; failures++) {
      if (signal.aborted || this.parts.end.aborted) throw new Unavailable('offline');
      try {
        return await step();
      } catch (e) {
        if (!(e instanceof Unavailable)) throw e;
        const isTransient =
          e.reason === 'offline'
            ? failures < RECONNECTS && this.parts.status.peek().state !== 'offline'
            : (e.reason === 'arriving' || e.reason === 'busy') && (waiting !== undefined || failures < READ_WAITS);
        if (!isTransient) throw e;
        if (e.reason === 'arriving') waiting?.();
        await backOff(this.parts.env, failures, signal, e.retryMs);
      }
    }
  }
}
