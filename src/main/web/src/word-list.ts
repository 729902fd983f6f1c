/** The words from which recovery words are chosen (BIP-39, English), and help with typing them. */
import { wordlist } from '@scure/bip39/wordlists/english.js';

export const WORD_COUNT = 12;

const SUGGESTIONS = 3;
const TYPOS = 2;
/** The prefix length that identifies a BIP-39 word uniquely. */
const UNIQUE_LETTERS = 4;

/** The words in a text, without the numbers and punctuation that may have been copied with them. */
export const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}+/gu) ?? [];

export const isWord = (word: string): boolean => wordlist.includes(word);

export const completions = (start: string): string[] =>
  wordlist.filter(word => word.startsWith(start)).slice(0, SUGGESTIONS);

/** The words that are closest to a misspelled one. */
export function corrections(typed: string): string[] {
  for (let typos = 1; typos <= TYPOS; typos++) {
    const found = wordlist.filter(word => isWithin(typos, typed, word));
    if (found.length > 0) return found.slice(0, SUGGESTIONS);
  }
  return completions(typed.slice(0, UNIQUE_LETTERS));
}

/** Whether two words are within an edit distance, counting substitutions, insertions, deletions and transpositions. */
function isWithin(typos: number, a: string, b: string): boolean {
  if (Math.abs(a.length - b.length) > typos) return false;
  if (!a || !b) return true;
  if (a[0] === b[0]) return isWithin(typos, a.slice(1), b.slice(1));
  const skips = (inA: number, inB: number): boolean => isWithin(typos - 1, a.slice(inA), b.slice(inB));
  return skips(1, 1) || skips(0, 1) || skips(1, 0) || (a[0] === b[1] && a[1] === b[0] && skips(2, 2));
}
