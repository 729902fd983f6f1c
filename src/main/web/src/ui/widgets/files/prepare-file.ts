import { type NewFile, Refusal } from '../../../model';
import { pictureIn } from '../../../picture';
import { blobOf, compressed, scaled, THUMBNAIL_BYTES, thumbnailOf } from './canvas';
import { probe } from './media/probe';
import { stripMetadata } from './strip-metadata';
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
/** The number of pixels to which photos are scaled down, which suffices for a large screen. */
const TARGET_PIXELS = 1600 * 1200;
/** The shorter side is not scaled below this, so that a long screenshot stays readable. */
const MIN_SIDE = 1080;
/** The largest canvas of Safari on iOS. */
const MAX_CANVAS_PIXELS = 16_000_000;
/** The longest side that WebP can encode. */
const MAX_SIDE = 16_383;
/** Drawings and screenshots stay lossless (PNG) up to this size. */
const MAX_EXACT_BYTES = 400 * 1024;
const QUALITY = 0.85;

const ENDINGS: Record<string, string> = { 'image/jpeg': '.jpg', 'image/png': '.png', 'image/webp': '.webp' };

/**
 * Pictures are scaled down, and lose their metadata, such as when and where they were taken. Other files stay as they
 * are, and are not read into memory.
 *
 * @param largest the size limit in bytes, above which a GIF becomes a still picture
 */
export async function prepareFile(file: File, largest: number): Promise<NewFile> {
  return (await asPicture(file, largest)) ?? prepareOriginal(file);
}

/** Leaves any file as it is. Sounds and videos are measured, so that recipients can play them. */
export async function prepareOriginal(file: File): Promise<NewFile> {
  // Refuses an empty or unreadable file.
  await read(file.slice(0, 1));
  return { ...asDocument(file), ...(await probe(file)) };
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
  if (!drawn || !picture) return drawn;
  // A GIF stays animated, unless it is too large for recipients to display.
  const isGif = picture.type === 'image/gif';
  if (file.size > (isGif ? Math.min(largest, MAX_AUTOMATIC_BYTES) : drawn.blob.size)) return drawn;
  const blob = stripMetadata(await read(file), picture.type);
  const stripped = pictureIn(await read(blob));
  if (!stripped) return drawn;
  const { width, height } = stripped;
  if (isGif) return { ...drawn, name: file.name, blob, thumbnail: undefined, width, height };
  if (Math.max(width, height) > MAX_SIDE || (await previewOf(blob)) !== drawn.preview) return drawn;
  const thumbnail = blob.size > 2 * THUMBNAIL_BYTES ? drawn.thumbnail : undefined;
  return { ...drawn, name: nameOf(file, blob), blob, thumbnail, width, height };
}

/** The preview of a picture. It differs from the original's if the lost metadata had turned the picture upright. */
async function previewOf(picture: Blob): Promise<string | undefined> {
  const canvas = await scaledDown(picture);
  return canvas && thumbHashOf(canvas, canvas.width, canvas.height);
}

const nameOf = (file: File, { type }: Blob): string => file.name.replace(/\.[^.]*$/, '') + (ENDINGS[type] ?? '');

async function read(file: Blob): Promise<Uint8Array<ArrayBuffer>> {
  // An unreadable file, such as a folder, is treated as empty.
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0)));
  if (bytes.length === 0) throw new Refusal({ code: 'file_unreadable' });
  return bytes;
}

/** Draws a picture within the pixel limits; undefined if this browser cannot decode it. */
async function scaledDown(picture: Blob): Promise<HTMLCanvasElement | undefined> {
  const bitmap = await createImageBitmap(picture).catch(() => undefined);
  if (!bitmap) return undefined;
  const { width, height } = bitmap;
  const wanted = Math.max(Math.sqrt(TARGET_PIXELS / (width * height)), MIN_SIDE / Math.min(width, height));
  const possible = Math.min(Math.sqrt(MAX_CANVAS_PIXELS / (width * height)), MAX_SIDE / Math.max(width, height));
  const canvas = scaled(bitmap, bitmap, Math.min(wanted, possible));
  bitmap.close();
  return canvas;
}

/** Re-encodes a picture with a canvas; undefined if this browser cannot decode it. */
async function draw(file: File): Promise<NewFile | undefined> {
  const canvas = await scaledDown(file);
  if (!canvas) return undefined;
  const blob = await encode(canvas, file.type === 'image/jpeg');
  const name = nameOf(file, blob);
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
