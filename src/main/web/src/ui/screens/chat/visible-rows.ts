import { isFramed } from '../../shared/frame';

/** The rows of the log, one for each entry. */
export const rowsOf = (scroller: HTMLElement): HTMLCollection => scroller.querySelector('ol')!.children;

/** The indexes of the first visible row, and of the first one below the visible rows. */
export function visibleRange(scroller: HTMLElement): [from: number, to: number] {
  const rows = rowsOf(scroller);
  const { top, bottom } = scroller.getBoundingClientRect();
  return [firstWhere(rows, box => box.bottom > top), firstWhere(rows, box => box.top >= bottom)];
}

export const visibleRows = (scroller: HTMLElement): Element[] => [...rowsOf(scroller)].slice(...visibleRange(scroller));

/** Tracks which rows are in the top window's viewport, which may show only a part of a frame. */
export class RowsOnScreen {
  private readonly onScreen = new WeakSet<Element>();
  private readonly observer: IntersectionObserver;

  constructor(onChange: () => void) {
    this.observer = new IntersectionObserver(entries => {
      for (const { target, isIntersecting } of entries) {
        if (isIntersecting) this.onScreen.add(target);
        else this.onScreen.delete(target);
      }
      onChange();
    });
  }

  /** In a frame, a row that is asked about for the first time counts as off screen until the next `onChange`. */
  has(row: Element): boolean {
    if (!isFramed) return true;
    this.observer.observe(row);
    return this.onScreen.has(row);
  }

  stop(): void {
    this.observer.disconnect();
  }
}

/** Finds the first matching row by binary search, since it runs in each frame during scrolling. */
function firstWhere(rows: HTMLCollection, matches: (box: DOMRect) => boolean): number {
  let [low, high] = [0, rows.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (matches(rows[middle]!.getBoundingClientRect())) high = middle;
    else low = middle + 1;
  }
  return low;
}
