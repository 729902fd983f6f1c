/** Collapses long messages, so that an author cannot make a row tall enough to block the UI. */
import type { Block, Run } from '../../../engine/protocol/conversation/markdown';

/** How much of a long text is shown before "Read more". */
const FIRST_LINES = 20;
const FIRST_CHARACTERS = 1_000;
/**
 * A text is collapsed only if it exceeds the limits by this factor, so that "Read more" never hides just a few words.
 */
const LONG = 1.5;
/** The maximum number of lines. Further line breaks are shown as spaces. */
const MAX_LINES = 1_000;

const LINE_BREAK = /\r\n|[\n\v\f\r\u0085\u2028\u2029]/;

/** Gives a text one kind of line break, and at most one blank line in a row. */
export function tidy(text: string): string {
  const lines = text.split(LINE_BREAK).filter((line, index, all) => line.trim() || all[index - 1]?.trim());
  return (lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES), lines.slice(MAX_LINES).join(' ')] : lines).join(
    '\n',
  );
}

/** Normalizes the line breaks of Markdown blocks, as `tidy` does. Code keeps its blank lines. */
export function tidyBlocks<M>(blocks: readonly Block<M>[]): Block<M>[] {
  let lines = 0;
  const tidyRun = (run: Run<M>, isCode: boolean): Run<M> => {
    const text = run.text.replace(/\r$/, '').split(LINE_BREAK).join('\n');
    const compact = isCode ? text : text.replace(/\n\s*\n/g, '\n\n');
    return { ...run, text: compact.replace(/\n/g, () => (++lines > MAX_LINES ? ' ' : '\n')) };
  };
  return blocks.map(block => ({ ...block, runs: block.runs.map(run => tidyRun(run, block.kind === 'code')) }));
}

/** What is shown of a long text before "Read more"; undefined if the text is not long. */
export function beginningOf(text: string): string | undefined {
  const lines = text.split('\n');
  if (lines.length <= LONG * FIRST_LINES && text.length <= LONG * FIRST_CHARACTERS) return undefined;
  const beginning = lines.slice(0, FIRST_LINES).join('\n').slice(0, FIRST_CHARACTERS);
  // The cut may have split a surrogate pair.
  return beginning.replace(/\p{Surrogate}$/u, '').trimEnd();
}
