import { signal } from '@preact/signals';
import { isFramed } from './frame';
import { hasMouse } from './viewport';

const topWindow = window.top!;

/** Whether a part of the page is in the top window's viewport. */
let isOnScreen = !isFramed;

/** Whether the user is looking at this page. A desktop shows windows that nobody looks at; a phone does not. */
export const isInFront = (): boolean =>
  document.visibilityState === 'visible' && isOnScreen && (!hasMouse || topWindow.document.hasFocus());

/** `isInFront` as a signal. It can be stale while another frame of the host's page has the focus. */
export const hasAttention = signal(isInFront());

const update = (): void => void (hasAttention.value = isInFront());
document.addEventListener('visibilitychange', update);
addEventListener('focus', update);
addEventListener('blur', update);

if (isFramed) {
  new IntersectionObserver(entries => {
    isOnScreen = entries.at(-1)!.isIntersecting;
    update();
  }).observe(document.documentElement);
  // The top window's listeners would keep a removed frame in memory.
  const listeners = new AbortController();
  for (const type of ['focus', 'blur']) topWindow.addEventListener(type, update, listeners);
  addEventListener('pagehide', () => listeners.abort());
}
