import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type Problem, Refusal } from '../model';
import { say } from './words';

export interface Action {
  readonly busy: boolean;
  readonly problem: Problem | null;
  /** True if it was done. What was refused is `problem`, until the next try. */
  run(work: () => Promise<unknown>): Promise<boolean>;
}

/** Something that takes a while and may be refused, one at a time. */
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
      setProblem(error instanceof Refusal ? error.problem : { code: 'refused', detail: String(error) });
      return false;
    } finally {
      setBusy(false);
    }
  };
  return { busy, problem, run };
}

export function Trouble({ of }: { of: Problem | null }): JSX.Element {
  return (
    <p class="trouble alarm" role="alert">
      {of && say(of)}
    </p>
  );
}
