/** Draws and encodes copies of photos, and of the frames of videos. */
import { MAX_THUMBNAIL_BYTES } from '../../../file-format';
import { Refusal } from '../../../model';

/** A thumbnail covers this size, which is that of a bubble on a screen with twice the pixels. */
const THUMBNAIL_WIDTH = 584;
const THUMBNAIL_HEIGHT = 390;
/** The pixel limit for the thumbnail of a very long picture, which would otherwise have too many bytes. */
const THUMBNAIL_PIXELS = 700_000;
/** The target size of a thumbnail. The quality is lowered step by step until it fits, or the last step is reached. */
export const THUMBNAIL_BYTES = 30_000;
const THUMBNAIL_QUALITIES = [0.75, 0.6, 0.45, 0.3];

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Draws a scaled copy of an image, without ever enlarging it. */
export function scaled(source: CanvasImageSource, { width, height }: Size, factor: number): HTMLCanvasElement {
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.round(width * Math.min(1, factor)));
  canvas.height = Math.max(1, Math.round(height * Math.min(1, factor)));
  const context = canvas.getContext('2d')!;
  context.imageSmoothingQuality = 'high';
  context.drawImage(source, 0, 0, canvas.width, canvas.height);
  return canvas;
}

export const blobOf = (canvas: HTMLCanvasElement, type: string, quality?: number): Promise<Blob> =>
  new Promise((resolve, reject) =>
    canvas.toBlob(blob => (blob ? resolve(blob) : reject(new Refusal({ code: 'file_unreadable' }))), type, quality),
  );

/** Encodes a canvas as WebP, or else as JPEG on a white background. */
export async function compressed(canvas: HTMLCanvasElement, quality: number): Promise<Blob> {
  const webp = await blobOf(canvas, 'image/webp', quality);
  // Browsers without a WebP encoder return PNG instead.
  if (webp.type === 'image/webp') return webp;
  const context = canvas.getContext('2d')!;
  context.globalCompositeOperation = 'destination-over';
  context.fillStyle = '#fff';
  context.fillRect(0, 0, canvas.width, canvas.height);
  return blobOf(canvas, 'image/jpeg', quality);
}

/** Creates a thumbnail; undefined if it would exceed `largest` bytes. */
export async function thumbnailOf(
  source: CanvasImageSource,
  size: Size,
  largest = Infinity,
): Promise<Blob | undefined> {
  const covering = Math.max(THUMBNAIL_WIDTH / size.width, THUMBNAIL_HEIGHT / size.height);
  const canvas = scaled(source, size, Math.min(covering, Math.sqrt(THUMBNAIL_PIXELS / (size.width * size.height))));
  let blob!: Blob;
  for (const quality of THUMBNAIL_QUALITIES) {
    blob = await compressed(canvas, quality);
    if (blob.size <= THUMBNAIL_BYTES) break;
  }
  return blob.size <= Math.min(MAX_THUMBNAIL_BYTES, largest) ? blob : undefined;
}
