/**
 * The text size of this device. It is kept in `localStorage`, which can be read before the first render, and while
 * the database is locked.
 */
import { effect, signal } from '@preact/signals';

/** The selectable factors of the system's text size. */
export const TEXT_SIZES = [1, 1.15, 1.3, 1.5, 2];

const STORAGE_KEY = 'parley-text-size';
/** The size of `-apple-system-body` at the default Dynamic Type setting. */
const IOS_BODY_PX = 17;
/** The largest scale at which the layout is tested. */
const MAX_SCALE = 2;

export const textSize = signal(1);

/** Accesses `localStorage`, unless it is blocked or full. A chosen size then lasts until the page is closed. */
function withStorage<T>(access: (storage: Storage) => T): T | undefined {
  try {
    return access(localStorage);
  } catch (error) {
    if (error instanceof DOMException) return undefined;
    throw error;
  }
}

export function setTextSize(size: number): void {
  textSize.value = size;
  withStorage(storage => storage.setItem(STORAGE_KEY, String(size)));
}

/** Measures Dynamic Type on iOS. Elsewhere the browser's default font size has the user's preference, and this is 1. */
function systemScale(): number {
  const probe = document.body.appendChild(document.createElement('span'));
  probe.className = 'system-text';
  const size = parseFloat(getComputedStyle(probe).fontSize);
  probe.remove();
  // Never scale down: macOS has a smaller body font, and an iPhone zooms in on fields with less than 16 px.
  return Math.max(1, size / IOS_BODY_PX);
}

/** Applies the text size, and follows changes in other tabs and in the system's settings. */
export function followTextSize(): void {
  const system = signal(1);
  const read = (): void => {
    const stored = Number(withStorage(storage => storage.getItem(STORAGE_KEY)));
    if (TEXT_SIZES.includes(stored)) textSize.value = stored;
    system.value = systemScale();
  };
  read();
  addEventListener('storage', read);
  document.addEventListener('visibilitychange', read);
  effect(() => {
    const scale = Math.min(MAX_SCALE, system.value * textSize.value);
    document.documentElement.style.setProperty('--text-scale', String(scale));
  });
}
