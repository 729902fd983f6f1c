import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type Problem } from '../../model';
import { describeProblem } from '../shared/descriptions';
import { problemOf } from '../shared/errors';

export interface Action {
  readonly busy: boolean;
  readonly problem: Problem | null;
  /** Returns true on success. After a failure, `problem` is set until the next run. */
  run(work: () => Promise<unknown>): Promise<boolean>;
}

/** The state of an async action that may fail. Only one runs at a time. */
export function useAction(): Action {
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<Problem | null>(null);
  const run = async (work: () => Promise<unknown>): Promise<boolean> => {
    if (busy) return false;
    setBusy(true);
    setProblem(null);
    try {
      await work();
      return true;
    } catch (error) {
      setProblem(problemOf(error));
      return false;
    } finally {
      setBusy(false);
    }
  };
  return { busy, problem, run };
}

/** Overrides the default error message for a problem. */
export type Describe = (problem: Problem) => string;

export function ErrorMessage({
  of,
  describe = describeProblem,
}: {
  of: Problem | null;
  describe?: Describe;
}): JSX.Element {
  return (
    <p class="error-message alarm" role="alert">
      {of && describe(of)}
    </p>
  );
}
