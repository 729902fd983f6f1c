import type { ComponentChildren } from 'preact';
import type { Span } from '../../shared/find-words';

/** A part of a text, with the spans in it marked. `slice` gives the characters between two indexes. */
export function withMarks(
  slice: (from: number, to: number) => string,
  [from, to]: Span,
  spans: readonly Span[],
): ComponentChildren {
  const parts: ComponentChildren[] = [];
  for (const [start, end] of spans.filter(([start, end]) => start < to && end > from)) {
    const [first, last] = [Math.max(from, start), Math.min(to, end)];
    parts.push(slice(from, first), <mark>{slice(first, last)}</mark>);
    from = last;
  }
  return parts.length > 0 ? [...parts, slice(from, to)] : slice(from, to);
}
