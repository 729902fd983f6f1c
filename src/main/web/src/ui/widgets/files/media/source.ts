/** The sources of a media player: blobs and streams. */
import { SLICE_BYTES } from '../../../../file-format';
import { type ChatFile, type FileState, type Problem, Refusal } from '../../../../model';
import { reportUnexpected } from '../../../shared/errors';
import type { Failed } from '../file-state';
import { hasWorker, Stream } from './stream';

/** `unplayable`: the file is no sound or video, or none that this browser plays. */
export type Failure = Failed['reason'] | 'unplayable';

export interface Source {
  readonly url: string;
  /** Called after a media error. Returns a fallback source, or the reason for the failure. */
  recover(): Promise<Source | Failure>;
}

/** Opens a media source, whose URL is valid until `signal` aborts. */
export type Opener = (signal: AbortSignal) => Promise<Source | Failure>;

/** WebKitGTK fails to open about one in ten large blobs while the machine is busy. */
const BLOB_RETRIES = 4;

export function blobSource(blob: Blob, signal: AbortSignal): Source {
  const url = URL.createObjectURL(blob);
  signal.addEventListener('abort', () => URL.revokeObjectURL(url));
  let retries = BLOB_RETRIES;
  const source: Source = { url, recover: async () => (retries-- > 0 ? source : 'unplayable') };
  return source;
}

/** The size limit for playing a stored file from a blob, which covers the longest voice message. */
const BLOB_BYTES = 16 * 1024 * 1024;

/**
 * Whether to play a file from a blob instead of streaming it. Firefox cannot seek far ahead in a streamed recording
 * without an index.
 */
const isAvailableLocally = (state: FileState, size: number): boolean =>
  size <= SLICE_BYTES || state.state === 'here' || (state.state === 'absent' && state.stored && size <= BLOB_BYTES);

/** Streams a message's file if it can. A file whose first bytes are not those of a playable format gets no URL. */
export async function fileSource(file: ChatFile, size: number, signal: AbortSignal): Promise<Source | Failure> {
  try {
    const [{ kind, type }, canStream] = await Promise.all([
      file.format(),
      !isAvailableLocally(file.state.peek(), size) && hasWorker(),
    ]);
    if (kind !== 'playable') return 'unplayable';
    if (!canStream) return await wholeFile(file, type, signal);
    const stream = new Stream(file, size, type, signal);
    const recover = async (): Promise<Source | Failure> => {
      if (!stream.wasAsked) return wholeFile(file, type, signal);
      return stream.error ? failureOf(stream.error) : 'unplayable';
    };
    return { url: stream.url, recover };
  } catch (error) {
    reportUnexpected(error);
    return failureOf(error);
  }
}

async function wholeFile(file: ChatFile, type: string, signal: AbortSignal): Promise<Source | Failure> {
  if (signal.aborted) return 'offline';
  const isLoading = ({ state }: FileState): boolean => state === 'loading' || state === 'arriving';
  // The player cancels only a download that it has started itself.
  const isOwn = !isLoading(file.state.peek());
  const cancel = (): void => void (isOwn && isLoading(file.state.peek()) && file.cancel());
  file.load();
  signal.addEventListener('abort', cancel);
  let stop!: () => void;
  const end = await new Promise<FileState>(resolve => {
    stop = file.state.subscribe(state => isLoading(state) || resolve(state));
  });
  stop();
  signal.removeEventListener('abort', cancel);
  if (end.state === 'here' && !signal.aborted) return blobSource(new Blob([end.file], { type }), signal);
  return end.state === 'failed' ? end.reason : 'offline';
}

const FAILURES: Partial<Record<Problem['code'], Failure>> = {
  file_gone: 'gone',
  file_damaged: 'damaged',
  file_no_space: 'no_space',
};

const failureOf = (error: unknown): Failure => (error instanceof Refusal && FAILURES[error.problem.code]) || 'offline';
