import { type NewFile, Refusal } from '../../../model';
import { gifBlocks, gifStart, pictureIn } from '../../../picture';
import { blobOf, compressed, scaled, THUMBNAIL_BYTES, thumbnailOf } from './canvas';
import { probe } from './media/probe';
import { thumbHashOf } from './thumb-hash';
import { MAX_AUTOMATIC_BYTES } from './use-photo';

/** How much of a file is read to find a picture's header, which may follow its metadata. */
const HEAD_BYTES = 1024 * 1024;
/** The size limit of a picture before it is scaled down. */
export const MAX_PICTURE_BYTES = 100 * 1024 * 1024;
/**
 * The pixel limit for photos to send. It exceeds that for received ones, since phone cameras take very large photos.
 */
export const MAX_PIXELS = 200_000_000;
/** The longest side to which photos are scaled down, which suffices for a large screen. */
const MAX_SIDE = 1600;
/** Drawings and screenshots stay lossless (PNG) up to this size. */
const MAX_EXACT_BYTES = 400 * 1024;
const QUALITY = 0.85;

const ENDINGS: Record<string, string> = { 'image/jpeg': '.jpg', 'image/png': '.png', 'image/webp': '.webp' };

/**
 * Pictures are scaled down and re-encoded. That also strips their metadata, such as when and where they were taken.
 * Other files stay as they are, and are not read into memory.
 *
 * @param largest the size limit in bytes, above which a GIF becomes a still picture
 */
export async function prepareFile(file: File, largest: number): Promise<NewFile> {
  return (await asPicture(file, largest)) ?? { ...asDocument(file), ...(await probe(file)) };
}

const asDocument = (file: File): NewFile => ({
  name: file.name,
  blob: file,
  width: 0,
  height: 0,
  milliseconds: 0,
  preview: '',
});

async function asPicture(file: File, largest: number): Promise<NewFile | undefined> {
  const picture = pictureIn(await read(file.slice(0, HEAD_BYTES)), MAX_PIXELS);
  const mayBePicture = picture || (file.type.startsWith('image/') && file.type !== 'image/svg+xml');
  if (!mayBePicture || file.size > MAX_PICTURE_BYTES) return undefined;
  const drawn = await draw(file);
  if (!drawn || picture?.type !== 'image/gif' || file.size > Math.min(largest, MAX_AUTOMATIC_BYTES)) return drawn;
  // A GIF stays animated, unless it is too large for recipients to display.
  const frames = framesOf(await read(file));
  const gif = pictureIn(frames);
  if (!gif) return drawn;
  const blob = new Blob([frames as BlobPart]);
  return { ...drawn, name: file.name, blob, thumbnail: undefined, width: gif.width, height: gif.height };
}

async function read(file: Blob): Promise<Uint8Array> {
  // An unreadable file, such as a folder, is treated as empty.
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0)));
  if (bytes.length === 0) throw new Refusal({ code: 'file_unreadable' });
  return bytes;
}

/** Re-encodes a picture with a canvas; undefined if this browser cannot decode it. */
async function draw(file: File): Promise<NewFile | undefined> {
  const bitmap = await createImageBitmap(file).catch(() => undefined);
  if (!bitmap) return undefined;
  const canvas = scaled(bitmap, bitmap, MAX_SIDE / Math.max(bitmap.width, bitmap.height));
  bitmap.close();
  const blob = await encode(canvas, file.type === 'image/jpeg');
  const name = file.name.replace(/\.[^.]*$/, '') + (ENDINGS[blob.type] ?? '');
  const { width, height } = canvas;
  // Create a thumbnail only if it is much smaller than the picture.
  const thumbnail = blob.size > 2 * THUMBNAIL_BYTES ? await thumbnailOf(canvas, canvas, blob.size / 2) : undefined;
  return { name, blob, thumbnail, width, height, milliseconds: 0, preview: thumbHashOf(canvas, width, height) };
}

async function encode(canvas: HTMLCanvasElement, isPhoto: boolean): Promise<Blob> {
  if (isPhoto) return blobOf(canvas, 'image/jpeg', QUALITY);
  const exact = await blobOf(canvas, 'image/png');
  return exact.size <= MAX_EXACT_BYTES ? exact : compressed(canvas, QUALITY);
}

/** Strips the metadata of a GIF: keeps only its frames, their timing and the loop count. */
function framesOf(bytes: Uint8Array): Uint8Array {
  const isNeeded = (label: number | undefined, start: number): boolean =>
    label === undefined ||
    label === 0xf9 ||
    (label === 0xff && String.fromCharCode(...bytes.subarray(start + 3, start + 14)) === 'NETSCAPE2.0');
  const blocks = [...gifBlocks(bytes)].filter(({ label, start }) => isNeeded(label, start));
  const parts = [
    bytes.subarray(0, gifStart(bytes)),
    ...blocks.map(({ start, end }) => bytes.subarray(start, end)),
    Uint8Array.of(0x3b),
  ];
  const frames = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  parts.reduce((at, part) => (frames.set(part, at), at + part.length), 0);
  return frames;
}
