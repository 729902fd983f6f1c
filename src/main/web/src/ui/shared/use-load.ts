import { useEffect, useState } from 'preact/hooks';
import type { Problem } from '../../model';
import { problemOf } from './errors';

export interface Loaded<T> {
  /** The latest result. It stays while the next one loads, and after a failure. */
  readonly value?: T;
  readonly problem: Problem | null;
  readonly reload: () => void;
}

/** Loads data, and reloads it when one of `inputs` changes. Stale responses are discarded. */
export function useLoad<T>(load: () => Promise<T>, inputs: readonly unknown[]): Loaded<T> {
  const [state, setState] = useState<Omit<Loaded<T>, 'reload'>>({ problem: null });
  const [attempt, setAttempt] = useState(0);
  useEffect(() => {
    let wanted = true;
    load().then(
      value => wanted && setState({ value, problem: null }),
      error => {
        const problem = problemOf(error);
        if (wanted) setState(({ value }) => ({ value, problem }));
      },
    );
    return () => void (wanted = false);
  }, [...inputs, attempt]);
  return { ...state, reload: () => setAttempt(count => count + 1) };
}
