/** The search tokenizer. A change here or in `fold` needs a migration in `schema.ts` that rebuilds the index. */
import { fold } from './fold';

/**
 * Scripts that join words: without spaces as Chinese does, or to their articles as Arabic does; and emoji. A row of
 * these characters is one word, and any part of it is found. Other words are found by their beginnings.
 */
const JOINING =
  '\\p{sc=Han}\\p{sc=Hira}\\p{sc=Kana}ー\\p{sc=Thai}\\p{sc=Lao}\\p{sc=Khmer}\\p{sc=Mymr}\\p{sc=Tibt}\\p{sc=Arab}\\p{sc=Hebr}\\p{So}';
const JOINED = new RegExp(`^[${JOINING}]`, 'u');
export const WORD = new RegExp(`[${JOINING}][${JOINING}\\p{M}]*|(?:(?![${JOINING}])[\\p{L}\\p{N}\\p{M}])+`, 'gu');

const PREFIX_LENGTHS = [2, 3, 4, 6, 8];
const MAX_QUERY_CHARS = 500;

/** Tokenizes a text, with case and accents folded. */
export const wordsOf = (text: string): string[] => fold(text).match(WORD) ?? [];

/** Tokenizes a query. A text matches if it contains all its words. */
export const wantedBy = (query: string): string[] => [...new Set(wordsOf(query.slice(0, MAX_QUERY_CHARS)))];

/** Returns the offset at which a folded word matches a query word, or -1. */
export const indexIn = (word: string, wanted: string): number =>
  word.startsWith(wanted) ? 0 : JOINED.test(word) ? word.indexOf(wanted) : -1;

/** The fragments of a word that are indexed. A word that matches a query word contains all of that word's fragments. */
export const fragmentsOf = (word: string): string[] =>
  JOINED.test(word)
    ? word.split('').flatMap((character, at) => [character, word.slice(at, at + 2)])
    : PREFIX_LENGTHS.filter(length => length <= word.length).map(length => word.slice(0, length));
