/** Chooses the target size of a video's compression. The transcoder is loaded on demand. */
import type { NewFile } from '../../../../model';
import { reportUnexpected } from '../../../shared/errors';
import type { Target } from './convert';

/** A video gets at most the pixels of 720p, at this many bits a second. With fewer pixels it gets fewer bits. */
const PIXELS = 1280 * 720;
const BITRATE = 2_000_000;
/** The lowest bit rate that still gives a watchable video. */
const MIN_BITRATE = 250_000;
/** The bit rate reserved for the audio track, which is usually copied. */
const SOUND_BITRATE = 200_000;
/** A safety factor, since encoders do not hit their target bit rate exactly. */
const MARGIN = 0.85;
/** A video is not compressed if it is at most this size, or at most this multiple of its expected compressed size. */
const SMALL_BYTES = 1_000_000;
const SMALL_FACTOR = 1.5;
/** The size limit of a compressed video, which some browsers hold in memory. */
const MAX_COPY_BYTES = 256 * 1024 * 1024;

const usualBitrate = ({ width, height }: NewFile): number =>
  Math.max(MIN_BITRATE, BITRATE * Math.min(1, (width * height) / PIXELS));

export function isWorthShrinking(video: NewFile, largest: number): boolean {
  const copyBytes = ((usualBitrate(video) + SOUND_BITRATE) * video.milliseconds) / 8_000;
  return video.blob.size > Math.min(largest, Math.max(SMALL_BYTES, SMALL_FACTOR * copyBytes));
}

/** Chooses the bit rate and resolution at which a video fits into `largest` bytes; undefined if it cannot fit. */
function targetOf(video: NewFile, largest: number): Target | undefined {
  const bytes = Math.min(largest, video.blob.size, MAX_COPY_BYTES);
  const bitrate = Math.round(
    Math.min(usualBitrate(video), (MARGIN * 8_000 * bytes) / video.milliseconds - SOUND_BITRATE),
  );
  if (bitrate < MIN_BITRATE) return undefined;
  const scale = Math.min(1, Math.sqrt((PIXELS * bitrate) / BITRATE / (video.width * video.height)));
  // H.264 needs even sides.
  const scaled = (side: number): number => 2 * Math.max(1, Math.round((side * scale) / 2));
  return { width: scaled(video.width), height: scaled(video.height), bitrate, bytes };
}

/** The tail of the conversion queue: videos are converted one at a time. */
let last: Promise<unknown> = Promise.resolve();

/**
 * A smaller copy in MP4, without the camera's metadata. Undefined if this browser cannot make one of at most `largest`
 * bytes, and at once after an abort.
 */
export async function shrink(
  video: NewFile,
  largest: number,
  progress: (part: number) => void,
  signal: AbortSignal,
): Promise<NewFile | undefined> {
  const target = targetOf(video, largest);
  if (!target || !('VideoEncoder' in globalThis)) return undefined;
  const aborted = new Promise<undefined>(resolve => signal.addEventListener('abort', () => resolve(undefined)));
  const before = last;
  const converted = before
    .then(async () => (await import('./convert')).convert(video.blob, target, progress, signal))
    .catch(reportUnexpected);
  const ended = Promise.race([converted, aborted]);
  last = before.then(() => ended);
  const blob = await ended;
  const { width, height } = target;
  return blob && { ...video, name: `${video.name.replace(/\.[^.]*$/, '')}.mp4`, blob, width, height };
}
