import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Anchor } from './menu';

const LONG_PRESS_MS = 400;
/** The touch slop: a finger that moves less than this counts as stationary. */
const SLOP_PX = 10;

interface Gestures {
  /** The CSS selector of the items. Swipeable items need `touch-action: pan-y pinch-zoom`. */
  readonly selector: string;
  /** A long press, a right click, or the menu key. */
  readonly onMenu: (item: HTMLElement, anchor: Anchor) => void;
  /** A finger moves sideways. The distance is in pixels, and positive in the direction of reading. */
  readonly onSwipe?: (item: HTMLElement, distance: number) => void;
  /** The finger was lifted. If the browser took the gesture over, the distance is 0. */
  readonly onSwipeEnd?: (item: HTMLElement, distance: number) => void;
}

/** Recognizes long presses and swipes on the items of a list, with one listener for all of them. */
export function useGestures(list: RefObject<HTMLElement | null>, gestures: Gestures): void {
  const latest = useRef(gestures);
  latest.current = gestures;
  useEffect(() => {
    const element = list.current!;
    const itemOf = ({ target }: Event) => (target as Element).closest<HTMLElement>(latest.current.selector);
    let finger: Finger | undefined;
    element.onpointerdown = event => {
      finger?.cancel();
      const item = itemOf(event);
      finger =
        item && event.pointerType !== 'mouse' && event.isPrimary ? new Finger(item, event, latest.current) : undefined;
    };
    // Cancel `touchmove`, or Chromium turns a quick swipe into an invisible fling that swallows the next tap.
    element.addEventListener('touchmove', event => finger?.isSwiping && event.cancelable && event.preventDefault(), {
      passive: false,
    });
    element.oncontextmenu = event => {
      const item = itemOf(event);
      if (!item) return;
      if (finger?.isDown) {
        // Android also fires `contextmenu` for a long press, possibly before the timer.
        event.preventDefault();
        finger.longPress();
      } else if (!wantsBrowserMenu(event, item)) {
        event.preventDefault();
        latest.current.onMenu(item, { x: event.clientX, y: event.clientY });
      }
    };
    return () => finger?.cancel();
  }, []);
}

/** Whether to leave the context menu to the browser, as for a link or selected text. */
function wantsBrowserMenu({ target }: Event, item: HTMLElement): boolean {
  const selection = getSelection();
  const hasSelection = selection?.isCollapsed === false && selection.containsNode(item, true);
  return hasSelection || (target as Element).closest('a[href]') !== null;
}

/** Whether a touch is on a part that scrolls horizontally, such as a code block, and so must not start a swipe. */
function scrollsSideways(part: Element | null, item: HTMLElement): boolean {
  if (!part || part === item) return false;
  const scrolls = part.scrollWidth > part.clientWidth && getComputedStyle(part).overflowX === 'auto';
  return scrolls || scrollsSideways(part.parentElement, item);
}

/** Follows one finger from the moment when it touches an item. */
class Finger {
  private state: 'resting' | 'swiping' | 'pressed' | 'lifted' = 'resting';
  private readonly listeners = new AbortController();
  private readonly timer = setTimeout(() => this.longPress(), LONG_PRESS_MS);
  private readonly direction = document.dir === 'rtl' ? -1 : 1;

  constructor(
    private readonly item: HTMLElement,
    private readonly start: PointerEvent,
    private readonly gestures: Gestures,
  ) {
    const listen = (type: 'pointermove' | 'pointerup' | 'pointercancel', handle: (event: PointerEvent) => void) =>
      addEventListener(type, event => event.pointerId === start.pointerId && handle(event), this.listeners);
    listen('pointermove', event => this.move(event));
    listen('pointerup', event => this.lift(this.distanceOf(event)));
    listen('pointercancel', () => this.cancel());
  }

  get isDown(): boolean {
    return this.state !== 'lifted';
  }

  get isSwiping(): boolean {
    return this.state === 'swiping';
  }

  longPress(): void {
    if (this.state !== 'resting') return;
    this.state = 'pressed';
    ignoreNextClick();
    this.gestures.onMenu(this.item, this.item);
  }

  cancel(): void {
    this.lift(0);
  }

  private distanceOf(event: PointerEvent): number {
    return (event.clientX - this.start.clientX) * this.direction;
  }

  private move(event: PointerEvent): void {
    const distance = this.distanceOf(event);
    const vertical = Math.abs(event.clientY - this.start.clientY);
    if (this.state === 'resting' && Math.hypot(distance, vertical) > SLOP_PX) {
      if (vertical >= Math.abs(distance) || scrollsSideways(this.start.target as Element, this.item))
        return this.cancel();
      this.state = 'swiping';
      ignoreNextClick();
    }
    if (this.state === 'swiping') this.gestures.onSwipe?.(this.item, distance);
  }

  private lift(distance: number): void {
    const wasSwiping = this.state === 'swiping';
    this.state = 'lifted';
    clearTimeout(this.timer);
    this.listeners.abort();
    if (wasSwiping) this.gestures.onSwipeEnd?.(this.item, distance);
  }
}

/**
 * Suppresses the click that lifting the finger may cause after a gesture, which would hit whatever has appeared under
 * it.
 */
export function ignoreNextClick(): void {
  const listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  const stop = (): void => listeners.abort();
  const ignore = (event: MouseEvent): void => {
    stop();
    // Clicks from keyboards and screen readers have a `detail` of 0.
    if (event.detail === 0) return;
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener('click', ignore, options);
  addEventListener('pointerdown', stop, options);
}
