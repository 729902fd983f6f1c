import { signal } from '@preact/signals';
import { isSingleChat } from './single-chat';
import { onViewportChange } from '../../workarounds';

const TWO_COLUMNS = matchMedia('(width >= 45rem)');
const THREE_COLUMNS = matchMedia('(width >= 68.75rem)');

const countColumns = (): 1 | 2 | 3 => (isSingleChat || !TWO_COLUMNS.matches ? 1 : THREE_COLUMNS.matches ? 3 : 2);

/** How many of list, chat and details fit side by side. */
export const columns = signal(countColumns());

for (const query of [TWO_COLUMNS, THREE_COLUMNS]) {
  query.addEventListener('change', () => (columns.value = countColumns()));
}

/**
 * Whether the primary pointer is a mouse. Other devices mostly have an on-screen keyboard, which hides half of a chat.
 */
export const hasMouse = matchMedia('(pointer: fine)').matches;

/**
 * Keeps the page above the keyboard of an iPhone. Other browsers shrink the page by themselves; Safari only shrinks the
 * visual viewport, and scrolls the page's header out of sight.
 */
export function followKeyboard(): void {
  const viewport = window.visualViewport;
  if (!viewport) return;
  const { style } = document.documentElement;
  const update = (): void => {
    // Zooming shrinks the visual viewport too, and must not move anything.
    const isCovered = viewport.scale < 1.01 && viewport.height < document.documentElement.clientHeight - 1;
    style.setProperty('--viewport-top', isCovered ? `${viewport.offsetTop}px` : '');
    style.setProperty('--viewport-height', isCovered ? `${viewport.height}px` : '');
  };
  onViewportChange(viewport, update);
}
