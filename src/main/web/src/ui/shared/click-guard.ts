import { useEffect, useState } from 'preact/hooks';

const CLICK_GUARD_MS = 500;

/**
 * Clickjacking protection: false for half a second after the component appeared or the window got the focus. A click
 * meant for another page must not reveal or delete a key.
 */
export function useClickGuard(): boolean {
  const [clickable, setClickable] = useState(false);
  useEffect(() => {
    let timer = 0;
    const wait = (): void => {
      setClickable(false);
      clearTimeout(timer);
      timer = window.setTimeout(() => setClickable(true), CLICK_GUARD_MS);
    };
    wait();
    addEventListener('focus', wait);
    return () => {
      clearTimeout(timer);
      removeEventListener('focus', wait);
    };
  }, []);
  return clickable;
}
