import { useEffect, useMemo, useState } from 'preact/hooks';

const CLICK_GUARD_MS = 500;

/**
 * False for half a second after the component appeared or `shown` changed. A click in that time was meant for what was
 * there before.
 */
export function useIsSettled(shown: string | number): boolean {
  // A new object for each change, so that the return to an earlier value counts too.
  const version = useMemo(() => ({}), [shown]);
  const [settled, setSettled] = useState<object>();
  useEffect(() => {
    const timer = setTimeout(() => setSettled(version), CLICK_GUARD_MS);
    return () => clearTimeout(timer);
  }, [version]);
  return settled === version;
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
