/** Reports a failing history, and shrinks its file. */
import { basename, join, relative } from 'node:path';
import { inspect } from 'node:util';
import { replay } from './history';
import { GuaranteeViolation } from './oracle';
import { OUTPUT, readHistory, writeHistory } from './recording';
import { shrink } from './shrink';
import type { Step } from './steps';

export interface Failure {
  readonly file: string;
  /** The first violation. A shrunk history must still have it. */
  readonly violation: string;
}

export const replayCommand = (file: string): string =>
  `PARLEY_HISTORY=${relative('.', file)} node src/test/web/run.mjs --timeout=10 random/histories`;

/** Returns the first line of an error, without the ports, ids and times that differ between runs. */
const summaryOf = (error: string): string => error.split('\n')[0]!.replace(/\w*\d\w*/g, '#');

/** Returns the kinds of violation in a failure, such as "lost text" or "different chat". */
function violationsIn(error: unknown): string[] {
  if (!(error instanceof GuaranteeViolation)) return [summaryOf(String(error))];
  return error.findings.map(({ kind, what, text, room }) => {
    if (kind === 'error') return summaryOf(what);
    if (text) return `${kind} text`;
    return room ? `${kind} chat` : `${kind} device`;
  });
}

export function reportFailure(file: string, error: unknown): Failure {
  console.log(`FAILED ${basename(file)}: ${error instanceof GuaranteeViolation ? error.message : inspect(error)}`);
  return { file, violation: violationsIn(error)[0]! };
}

/**
 * Writes the smallest failing history to a new file, and returns a report. The replay that is running when the budget
 * ends is completed.
 */
export async function shrinkFailure({ file, violation }: Failure, budgetMs: number): Promise<string> {
  const deadline = performance.now() + budgetMs;
  const { setup, steps: original } = readHistory(file);
  const shrunkFile = join(OUTPUT, `${basename(file, '.jsonl')}.shrunk.jsonl`);

  async function stillFails(steps: readonly Step[]): Promise<boolean> {
    const violations = await replay('shrink', { setup, steps }).then((): string[] => [], violationsIn);
    console.log(`${steps.length} steps: ${[...new Set(violations)].join(', ') || 'passed'}`);
    return violations.includes(violation);
  }

  console.log(`Shrinking "${violation}" into ${shrunkFile}`);
  const { outcome, steps } = await shrink(original, {
    stillFails,
    save: steps => writeHistory(shrunkFile, { setup, steps }),
    isTimeUp: () => performance.now() >= deadline,
  });
  const result = steps ? `shrunk from ${original.length} to ${steps.length} steps` : 'kept the full recording';
  return `${violation}: ${result} (${outcome}). To replay: ${replayCommand(steps ? shrunkFile : file)}`;
}
