/** Extracts the metadata of a chosen audio or video file, so that recipients can render it before downloading it. */
import { formatOf } from '../../../../file-format';
import type { NewFile } from '../../../../model';
import { thumbnailOf } from '../canvas';
import { thumbHashOf } from '../thumb-hash';

const HEAD_BYTES = 64;
const TIMEOUT_MS = 10_000;
const MAX_SIDE = 0xffff;
const MAX_MS = 0xffff_ffff;
/** A seek position beyond the end of any file. */
const FAR_SECONDS = 1e7;
const FRAME_TRIES = 30;
const FRAME_WAIT_MS = 100;

type Facts = Pick<NewFile, 'width' | 'height' | 'milliseconds' | 'preview' | 'thumbnail'>;

/** Reads a media file's metadata; undefined if this browser cannot play it. */
export async function probe(file: File): Promise<Facts | undefined> {
  const { kind, type } = formatOf(new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer()));
  if (kind !== 'playable') return undefined;
  const video = Object.assign(document.createElement('video'), { muted: true, playsInline: true, preload: 'auto' });
  video.src = URL.createObjectURL(new Blob([file], { type }));
  try {
    return await measure(video, file.type);
  } finally {
    URL.revokeObjectURL(video.src);
    video.removeAttribute('src');
    video.load();
  }
}

async function measure(video: HTMLVideoElement, declaredType: string): Promise<Facts | undefined> {
  const failed = new Promise<false>(resolve => {
    video.onerror = () => resolve(false);
    setTimeout(resolve, TIMEOUT_MS, false);
  });
  const happens = (type: string): Promise<boolean> =>
    Promise.race([
      failed,
      new Promise<true>(resolve => video.addEventListener(type, () => resolve(true), { once: true })),
    ]);
  const seek = (seconds: number): Promise<boolean> => ((video.currentTime = seconds), happens('seeked'));

  if (!(await happens('loadedmetadata'))) return undefined;
  const { videoWidth: width, videoHeight: height } = video;
  const isVideo = width > 0 && height > 0 && !declaredType.startsWith('audio/');
  // Seeks past the first frame, which is often black. In a recording without a duration, a seek may end without a
  // frame.
  const reachFrame = async (): Promise<boolean> =>
    Number.isFinite(video.duration)
      ? seek(Math.min(1, video.duration / 2))
      : video.readyState >= video.HAVE_CURRENT_DATA || happens('loadeddata');
  const still = isVideo && (await reachFrame()) ? await stillOf(video) : undefined;
  // A recording may not state its duration. The browser learns it at the end.
  if (!Number.isFinite(video.duration)) await seek(FAR_SECONDS);
  const seconds = Number.isFinite(video.duration) ? video.duration : 0;
  const milliseconds = Math.max(1, Math.min(MAX_MS, Math.round(1000 * seconds)));
  if (!isVideo) {
    // Without a video's codec, a browser plays only its audio. But audio in WebM or Ogg is declared as video too.
    const lacksCodec = /^video\/(?!webm|ogg)/.test(declaredType);
    return lacksCodec ? undefined : { width: 0, height: 0, milliseconds, preview: '' };
  }
  if (Math.max(width, height) > MAX_SIDE) return undefined;
  return { width, height, milliseconds, preview: '', ...still };
}

/**
 * Captures a video's preview and thumbnail; undefined if the frame stays blank. A browser may report a frame before it
 * can draw it.
 */
async function stillOf(video: HTMLVideoElement): Promise<Pick<Facts, 'preview' | 'thumbnail'> | undefined> {
  const { videoWidth: width, videoHeight: height } = video;
  for (let tries = 0; isBlank(video); tries++) {
    if (tries === FRAME_TRIES) return undefined;
    await new Promise(resolve => setTimeout(resolve, FRAME_WAIT_MS));
  }
  return { preview: thumbHashOf(video, width, height), thumbnail: await thumbnailOf(video, { width, height }) };
}

function isBlank(video: HTMLVideoElement): boolean {
  const context = Object.assign(document.createElement('canvas'), { width: 1, height: 1 }).getContext('2d')!;
  context.drawImage(video, 0, 0, 1, 1);
  return context.getImageData(0, 0, 1, 1).data[3] === 0;
}
