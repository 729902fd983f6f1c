/** The geometry of a zoomed photo. All points are in pixels from the middle of the stage. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The position of the photo's centre, and its scale. At scale 1 the photo just fits the stage. */
export interface Zoom extends Point {
  readonly scale: number;
}

export const WHOLE: Zoom = { x: 0, y: 0, scale: 1 };
export const MAX_SCALE = 8;

const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));

/** The size of a photo at scale 1. */
export function fitted(photo: Size, stage: Size): Size {
  const factor = Math.min(stage.width / photo.width, stage.height / photo.height);
  return { width: photo.width * factor, height: photo.height * factor };
}

/** Scales by `factor`, and moves what is at `from` to `to`. */
export function transformed(zoom: Zoom, factor: number, from: Point, to: Point): Zoom {
  const scale = clamp(zoom.scale * factor, 1, MAX_SCALE);
  const growth = scale / zoom.scale;
  return { scale, x: to.x + (zoom.x - from.x) * growth, y: to.y + (zoom.y - from.y) * growth };
}

/** Moves the photo so that it covers as much of the stage as it can. */
export function bounded({ x, y, scale }: Zoom, photo: Size, stage: Size): Zoom {
  const { width, height } = fitted(photo, stage);
  const freeX = Math.max(0, (width * scale - stage.width) / 2);
  const freeY = Math.max(0, (height * scale - stage.height) / 2);
  return { scale, x: clamp(x, -freeX, freeX), y: clamp(y, -freeY, freeY) };
}
