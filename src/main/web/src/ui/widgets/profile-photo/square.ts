/** Cuts a square out of a photo, and shrinks it until it fits into a profile. */
import { Refusal } from '../../../model';
import { MAX_PROFILE_BYTES, pictureIn } from '../../../picture';
import { MAX_PICTURE_BYTES, MAX_PIXELS } from '../files/prepare-file';

/** A square in a photo: its centre in pixels, and how many times it fits into the shorter side. */
export interface Crop {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

/**
 * The sizes and qualities that are tried until a profile picture fits its limit. At the smallest size, even noise does.
 */
const SIDES = [256, 192, 160, 128, 96, 64, 40];
const QUALITIES = [0.8, 0.65, 0.5];
/** The longest side of a photo during cropping. A larger one is scaled down once, so that dragging stays smooth. */
const WORKING_SIDE = 1_600;

export async function openPhoto(file: File): Promise<HTMLCanvasElement> {
  if (file.size > MAX_PICTURE_BYTES) throw new Refusal({ code: 'file_too_large', limit: MAX_PICTURE_BYTES });
  const header = pictureIn(new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0))), Infinity);
  // Phones also have formats whose header is not known here.
  const isPhoto = header ? header.width * header.height <= MAX_PIXELS : /^image\/(avif|hei[cf])$/.test(file.type);
  const bitmap = isPhoto && (await createImageBitmap(file).catch(() => undefined));
  if (!bitmap) throw new Refusal({ code: 'file_unreadable' });
  const scale = Math.min(1, WORKING_SIDE / Math.max(bitmap.width, bitmap.height));
  const canvas = newCanvas(Math.ceil(bitmap.width * scale), Math.ceil(bitmap.height * scale));
  contextOf(canvas).drawImage(bitmap, 0, 0, canvas.width, canvas.height);
  bitmap.close();
  return canvas;
}

const newCanvas = (width: number, height = width): HTMLCanvasElement =>
  Object.assign(document.createElement('canvas'), { width, height });

/** Paints the canvas white, since a JPEG cannot be transparent. */
function contextOf(canvas: HTMLCanvasElement): CanvasRenderingContext2D {
  const context = canvas.getContext('2d')!;
  context.imageSmoothingQuality = 'high';
  context.fillStyle = '#fff';
  context.fillRect(0, 0, canvas.width, canvas.height);
  return context;
}

export const sideOf = (photo: HTMLCanvasElement, zoom: number): number => Math.min(photo.width, photo.height) / zoom;

/** Moves a crop until it is inside the photo. */
export function inside(photo: HTMLCanvasElement, { x, y, zoom }: Crop): Crop {
  const half = sideOf(photo, zoom) / 2;
  const clamp = (at: number, length: number): number => Math.max(half, Math.min(at, length - half));
  return { x: clamp(x, photo.width), y: clamp(y, photo.height), zoom };
}

export function drawCrop(photo: HTMLCanvasElement, { x, y, zoom }: Crop, to: HTMLCanvasElement): void {
  const side = sideOf(photo, zoom);
  contextOf(to).drawImage(photo, x - side / 2, y - side / 2, side, side, 0, 0, to.width, to.height);
}

/** Encodes the largest version that fits: as WebP, or as JPEG where the browser cannot write that. */
export async function shrink(photo: HTMLCanvasElement, crop: Crop): Promise<Uint8Array> {
  const type = (await encode(newCanvas(1), 'image/webp', 1))?.type === 'image/webp' ? 'image/webp' : 'image/jpeg';
  // Firefox does not smooth what it shrinks to less than half, so this goes in steps.
  let larger = newCanvas(2 * SIDES[0]!);
  drawCrop(photo, crop, larger);
  for (const side of SIDES) {
    const canvas = newCanvas(side);
    contextOf(canvas).drawImage(larger, 0, 0, side, side);
    for (const quality of QUALITIES) {
      const blob = await encode(canvas, type, quality);
      if (blob && blob.size <= MAX_PROFILE_BYTES) return new Uint8Array(await blob.arrayBuffer());
    }
    if (side === SIDES[0]) larger = canvas;
  }
  throw new Refusal({ code: 'file_unreadable' });
}

const encode = (canvas: HTMLCanvasElement, type: string, quality: number): Promise<Blob | null> =>
  new Promise(resolve => canvas.toBlob(resolve, type, quality));
