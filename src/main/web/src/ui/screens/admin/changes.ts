import { signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { showToast } from '../../components/toast';
import { describeProblem } from '../../shared/descriptions';
import { problemOf } from '../../shared/errors';
import { type Loaded, useLoad } from '../../shared/use-load';

const POLL_MS = 10_000;

/** Counts the admin's changes. The cards load their data again after each. */
export const changes = signal(0);

export const markChanged = (): void => void changes.value++;

/** Waits for a change, and says `done` in a toast. A change that fails may have happened in part. */
export async function change(action: Promise<unknown>, done: string): Promise<void> {
  await action.finally(markChanged);
  showToast(done);
}

/** Shows an error in a toast, for a change that has no sheet of its own. */
export const showError = (error: unknown): void => showToast(describeProblem(problemOf(error)));

/** Loads data after each change, and polls while the tab is visible, since other admins make changes too. */
export function usePolled<T>(load: () => Promise<T>, inputs: readonly unknown[] = []): Loaded<T> {
  const running = useRef(0);
  const loaded = useLoad(() => {
    running.current++;
    return load().finally(() => running.current--);
  }, [changes.value, ...inputs]);
  useEffect(() => {
    // Skip a poll while a request is running, since a new one would discard its response.
    const poll = (): void => void (!document.hidden && running.current === 0 && loaded.reload());
    const timer = setInterval(poll, POLL_MS);
    document.addEventListener('visibilitychange', poll);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', poll);
    };
  }, []);
  return loaded;
}
