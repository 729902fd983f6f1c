import { useEffect, useState } from 'preact/hooks';

const CLICK_GUARD_MS = 500;

/**
 * False for half a second after the component appeared or `shown` changed. A click in that time was meant for what was
 * there before.
 */
export function useIsSettled(shown: string | number): boolean {
  const [settled, setSettled] = useState<string | number>();
  useEffect(() => {
    const timer = setTimeout(() => setSettled(shown), CLICK_GUARD_MS);
    return () => clearTimeout(timer);
  }, [shown]);
  return settled === shown;
}

/**
 * Clickjacking protection: false for half a second after the component appeared or the window got the focus. A click
 * meant for another page must not reveal or delete a key.
 */
export function useClickGuard(): boolean {
  const [focusCount, setFocusCount] = useState(0);
  useEffect(() => {
    const count = (): void => setFocusCount(before => before + 1);
    addEventListener('focus', count);
    return () => removeEventListener('focus', count);
  }, []);
  return useIsSettled(focusCount);
}
