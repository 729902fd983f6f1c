/** The blurred previews of photos and videos: https://evanw.github.io/thumbhash/. This module is loaded lazily. */
import { rgbaToDataURL, rgbaToThumbHash, thumbHashToRGBA } from 'thumbhash';
import { base64, unbase64 } from '../../../engine/base/bytes';

/** The size to which a picture is scaled before hashing. More pixels would not improve the blurred preview. */
const SIDE = 48;
const HEADER_BYTES = 5;

/** The preview of a picture with this size, in base64. */
export function thumbHashOf(source: CanvasImageSource, width: number, height: number): string {
  const scaled = (side: number): number => Math.max(1, Math.round((side * SIDE) / Math.max(width, height)));
  const canvas = Object.assign(document.createElement('canvas'), { width: scaled(width), height: scaled(height) });
  const context = canvas.getContext('2d')!;
  context.imageSmoothingQuality = 'high';
  context.drawImage(source, 0, 0, canvas.width, canvas.height);
  const { data } = context.getImageData(0, 0, canvas.width, canvas.height);
  return base64(rgbaToThumbHash(canvas.width, canvas.height, data));
}

/** A `data:` URL with at most 32 by 32 pixels, whatever the bytes are; undefined if they give no picture. */
export function previewUrl(preview: string): string | undefined {
  const hash = unbase64(preview);
  if (hash.length < HEADER_BYTES) return undefined;
  const { w, h, rgba } = thumbHashToRGBA(hash);
  return w > 0 && h > 0 ? rgbaToDataURL(w, h, rgba) : undefined;
}
