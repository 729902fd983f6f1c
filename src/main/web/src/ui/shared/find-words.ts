import { fold } from '../../fold';
import { indexIn, wantedBy, WORD } from '../../search-words';

export type Span = readonly [start: number, end: number];

/** The maximum number of highlighted matches in one text. */
const MARKED_WORDS = 100;

/** Where a text has the words that the user searched for. The spans are in order, and do not overlap. */
export function findWords(text: string, query: string): Span[] {
  const wanted = wantedBy(query).sort((a, b) => b.length - a.length);
  const spans: Span[] = [];
  for (const { 0: word, index } of text.matchAll(WORD)) {
    const folded = fold(word);
    const found = wanted.map(one => [indexIn(folded, one), one.length] as const).filter(([at]) => at >= 0);
    for (const [at, length] of found.sort(([a], [b]) => a - b)) {
      const [start, end] = [index + unfoldedIndex(word, at), index + unfoldedIndex(word, at + length)];
      if (start < end && start >= (spans.at(-1)?.[1] ?? 0)) spans.push([start, end]);
    }
    if (spans.length >= MARKED_WORDS) break;
  }
  return spans;
}

/** Folding changes the length of a text. This finds the place in `text` that has the given index in `fold(text)`. */
function unfoldedIndex(text: string, index: number): number {
  let [low, high] = [0, text.length];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (fold(text.slice(0, middle)).length <= index) low = middle;
    else high = middle - 1;
  }
  return low;
}
