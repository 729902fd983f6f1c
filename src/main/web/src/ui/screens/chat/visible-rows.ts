/** The rows of the log, one for each entry. */
export const rowsOf = (scroller: HTMLElement): HTMLCollection => scroller.querySelector('ol')!.children;

/** The indexes of the first visible row, and of the first one below the visible rows. */
export function visibleRange(scroller: HTMLElement): [from: number, to: number] {
  const rows = rowsOf(scroller);
  const { top, bottom } = scroller.getBoundingClientRect();
  return [firstWhere(rows, box => box.bottom > top), firstWhere(rows, box => box.top >= bottom)];
}

export const visibleRows = (scroller: HTMLElement): Element[] => [...rowsOf(scroller)].slice(...visibleRange(scroller));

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
