import { fold } from '../../fold';

export type Span = readonly [start: number, end: number];

/** Where a text first has the words that the user searched for, whatever their case and accents. */
export function findWords(text: string, words: string): Span | undefined {
  const wanted = fold(words.trim());
  const at = fold(text).indexOf(wanted);
  return at < 0 || !wanted ? undefined : [unfoldedIndex(text, at), unfoldedIndex(text, at + wanted.length)];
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
