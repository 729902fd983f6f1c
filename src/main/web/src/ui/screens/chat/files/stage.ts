import { computed, signal } from '@preact/signals';
import { bounded, fitted, MAX_SCALE, type Point, type Size, transformed, WHOLE, type Zoom } from './zoom';

/** A pointer that moves less than this counts as a tap. */
const SLOP_PX = 10;
const SWIPE_PX = 56;
const PULL_TO_CLOSE_PX = 96;
const DOUBLE_TAP_MS = 300;
const DOUBLE_TAP_PX = 40;
const DOUBLE_TAP_SCALE = 2.5;
/** The wheel delta that doubles the zoom. */
const WHEEL_PX = 300;
/** The rubber-band factor for a swipe beyond the first or last photo. */
const RESISTANCE = 0.25;

const MIDDLE: Point = { x: 0, y: 0 };

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);
const between = (a: Point, b: Point): Point => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });

/** 1 leads to the next photo, -1 to the previous one. */
export type Step = 1 | -1;

/** The step to the photo that lies to the right (`side` is 1) or to the left (-1). */
export const stepTo = (side: Step): Step => (document.dir === 'rtl' ? -side : side) as Step;

export interface StageActions {
  canTurn(step: Step): boolean;
  turn(step: Step): void;
  close(): void;
  /** A single tap of a finger. */
  tap(): void;
}

/** The photo viewer's gesture handling: maps touch, mouse and wheel input to zooming, paging and closing. */
export class Stage {
  readonly zoom = signal<Zoom>(WHOLE);
  /** How far a swipe or a pull has moved the photos. */
  readonly offset = signal<Point>(MIDDLE);
  /** Whether the photo is following a finger or the wheel, and so must not be animated. */
  readonly isFollowing = signal(false);
  readonly canZoomIn = computed(() => this.zoom.value.scale < MAX_SCALE);
  readonly canZoomOut = computed(() => this.zoom.value.scale > 1);

  element: HTMLElement | null = null;
  /** The size of the current photo; undefined while it is not shown. */
  photo: Size | undefined;

  private readonly pointers = new Map<number, Point>();
  private gesture: 'tap' | 'swipe' | 'pull' | 'zoom' = 'tap';
  private start = MIDDLE;
  private lastTap: (Point & { time: number }) | undefined;
  private tapTimer = 0;
  private usesMouse = false;
  private wasClicked = false;

  constructor(private readonly actions: { readonly current: StageActions }) {}

  readonly handlers = {
    onPointerDown: (event: PointerEvent) => this.press(event),
    onPointerMove: (event: PointerEvent) => this.move(event),
    onPointerUp: (event: PointerEvent) => this.lift(event),
    onPointerCancel: (event: PointerEvent) => this.lift(event),
    onWheel: (event: WheelEvent) => this.wheel(event),
    onClick: (event: MouseEvent) => this.click(event),
  };

  reset(): void {
    this.isFollowing.value = false;
    this.zoom.value = WHOLE;
  }

  zoomBy(factor: number, at = MIDDLE): void {
    this.isFollowing.value = false;
    this.transform(factor, at, at);
  }

  panBy(x: number, y: number): void {
    this.isFollowing.value = false;
    this.transform(1, MIDDLE, { x, y });
  }

  private get box(): DOMRect {
    return this.element!.getBoundingClientRect();
  }

  private pointOf({ clientX, clientY }: MouseEvent): Point {
    const { x, y, width, height } = this.box;
    return { x: clientX - x - width / 2, y: clientY - y - height / 2 };
  }

  private transform(factor: number, from: Point, to: Point): void {
    if (this.photo) this.zoom.value = bounded(transformed(this.zoom.peek(), factor, from, to), this.photo, this.box);
  }

  private press(event: PointerEvent): void {
    this.usesMouse = false;
    if (event.button !== 0 || this.pointers.size === 2 || (event.target as Element).closest('button')) return;
    this.usesMouse = event.pointerType === 'mouse';
    this.element!.setPointerCapture(event.pointerId);
    this.start = this.pointOf(event);
    this.pointers.set(event.pointerId, this.start);
    this.gesture = this.pointers.size === 1 ? 'tap' : 'zoom';
    this.offset.value = MIDDLE;
    clearTimeout(this.tapTimer);
  }

  private move(event: PointerEvent): void {
    const from = this.pointers.get(event.pointerId);
    if (!from) return;
    const to = this.pointOf(event);
    const [x, y] = [to.x - this.start.x, to.y - this.start.y];
    if (this.gesture === 'tap') {
      if (Math.hypot(x, y) < SLOP_PX) return;
      this.gesture = this.canZoomOut.peek() ? 'zoom' : Math.abs(x) > Math.abs(y) ? 'swipe' : 'pull';
    }
    this.pointers.set(event.pointerId, to);
    this.isFollowing.value = true;
    if (this.gesture === 'swipe') {
      this.offset.value = { x: this.actions.current.canTurn(stepTo(x < 0 ? 1 : -1)) ? x : x * RESISTANCE, y: 0 };
    } else if (this.gesture === 'pull') {
      this.offset.value = { x: 0, y: Math.max(0, y) };
    } else {
      const other = [...this.pointers.values()].find(point => point !== to);
      if (!other) return this.transform(1, from, to);
      const factor = Math.max(1, distance(to, other)) / Math.max(1, distance(from, other));
      this.transform(factor, between(from, other), between(to, other));
    }
  }

  private lift(event: PointerEvent): void {
    if (!this.pointers.delete(event.pointerId) || this.pointers.size > 0) return;
    const { x, y } = this.offset.peek();
    this.isFollowing.value = false;
    this.offset.value = MIDDLE;
    if (event.type === 'pointercancel') return;
    if (this.gesture === 'tap') this.tap(event);
    else if (y > PULL_TO_CLOSE_PX) this.actions.current.close();
    else if (Math.abs(x) > SWIPE_PX) this.actions.current.turn(stepTo(x < 0 ? 1 : -1));
  }

  private tap({ timeStamp: time }: PointerEvent): void {
    if (this.usesMouse) return;
    const { lastTap, start } = this;
    const isDouble = lastTap && time - lastTap.time < DOUBLE_TAP_MS && distance(start, lastTap) < DOUBLE_TAP_PX;
    this.lastTap = isDouble ? undefined : { ...start, time };
    if (isDouble) this.toggleZoom();
    else this.tapTimer = window.setTimeout(() => this.actions.current.tap(), DOUBLE_TAP_MS);
  }

  /** Handles mouse clicks: a double click toggles the zoom, and a single click beside the photo closes the viewer. */
  private click({ detail: clicks }: MouseEvent): void {
    if (!this.usesMouse || this.gesture !== 'tap' || !this.photo) return;
    // The first half of a double click may have opened the viewer.
    if (clicks === 2 && this.wasClicked) return this.toggleZoom();
    this.wasClicked = true;
    const { width, height } = fitted(this.photo, this.box);
    const isBeside = Math.abs(this.start.x) > width / 2 || Math.abs(this.start.y) > height / 2;
    if (clicks === 1 && isBeside && !this.canZoomOut.peek()) this.actions.current.close();
  }

  private toggleZoom(): void {
    if (this.canZoomOut.peek()) this.reset();
    else this.zoomBy(DOUBLE_TAP_SCALE, this.start);
  }

  private wheel(event: WheelEvent): void {
    event.preventDefault();
    // A pinch on a touchpad is a wheel with Ctrl and small steps.
    const pixels = event.deltaY * (event.deltaMode === 0 ? 1 : 30) * (event.ctrlKey ? 4 : 1);
    const at = this.pointOf(event);
    this.isFollowing.value = true;
    this.transform(2 ** (-pixels / WHEEL_PX), at, at);
  }
}
