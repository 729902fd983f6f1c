import { useEffect, useRef } from 'preact/hooks';
import { type Loaded, useLoad } from './use-load';

/** Loads data as `useLoad` does, and polls while the tab is visible. */
export function usePolled<T>(load: () => Promise<T>, inputs: readonly unknown[], intervalMs: number): Loaded<T> {
  const running = useRef(0);
  const loaded = useLoad(() => {
    running.current++;
    return load().finally(() => running.current--);
  }, inputs);
  useEffect(() => {
    // Skip a poll while a request is running, since a new one would discard its response.
    const poll = (): void => void (!document.hidden && running.current === 0 && loaded.reload());
    const timer = setInterval(poll, intervalMs);
    document.addEventListener('visibilitychange', poll);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', poll);
    };
  }, []);
  return loaded;
}
