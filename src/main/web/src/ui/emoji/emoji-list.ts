/** The emoji that the picker offers. They are fetched from the node when it is first opened. */
// oxlint-disable-next-line typescript/triple-slash-reference -- declarations of modules cannot be imported
/// <reference path="./modules.d.ts" />
import listUrl from 'emoji-list';
import { NotLoaded } from '../../engine/base/errors';
import { fold } from '../../fold';
import type { Language } from '../shared/texts';
import { createDrawingTest } from './drawable';

export interface Emoji {
  readonly emoji: string;
  /** Unicode's number of its category. */
  readonly group: number;
  readonly names: Readonly<Record<Language, string>>;
  /** More words that find it, in all languages. */
  readonly tags: string;
  /** Its forms for the five skin tones, from light to dark. */
  readonly tones?: readonly string[];
}

let loaded: readonly Emoji[] | undefined;

/** Leaves out what this system cannot draw. After a failure, the next call tries again. */
export async function loadEmoji(): Promise<readonly Emoji[]> {
  if (loaded) return loaded;
  const missing = (cause: unknown) => Promise.reject(new NotLoaded('the list of emoji is missing', { cause }));
  const response = await fetch(new URL(listUrl, import.meta.url)).catch(missing);
  if (!response.ok) throw new NotLoaded(`the list of emoji has the status ${response.status}`);
  const all = (await response.json().catch(missing)) as Emoji[];
  const canDraw = createDrawingTest();
  // Some emoji got their skin tones years after they were added.
  return (loaded = all
    .filter(({ emoji }) => canDraw(emoji))
    .map(entry => (entry.tones && !canDraw(entry.tones[0]!) ? { ...entry, tones: undefined } : entry)));
}

/** `tone` is 1 to 5, or 0 for none. */
export const withTone = ({ emoji, tones }: Emoji, tone: number): string => tones?.[tone - 1] ?? emoji;

/** Each word begins with a space. */
const wordsOf = (text: string): string => ` ${fold(text).replace(/[\s:,„“”-]+/g, ' ')}`;

const searchTexts = new WeakMap<Emoji, { names: string[]; all: string }>();

function searchTextOf(entry: Emoji) {
  if (!searchTexts.has(entry)) {
    const names = Object.values(entry.names).map(wordsOf);
    searchTexts.set(entry, { names, all: names.join('') + wordsOf(entry.tags) });
  }
  return searchTexts.get(entry)!;
}

/** The emoji whose names or tags, in any language, contain all words of a text. The best matches come first. */
export function searchEmoji(all: readonly Emoji[], text: string): Emoji[] {
  const phrase = wordsOf(text.trim());
  const words = phrase.split(' ').filter(Boolean);
  const rankOf = (entry: Emoji): number => {
    const { names, all } = searchTextOf(entry);
    if (names.includes(phrase)) return 0;
    if (names.some(name => `${name} `.includes(`${phrase} `))) return 1;
    if (`${all} `.includes(`${phrase} `)) return 2;
    return words.every(word => all.includes(` ${word}`)) ? 3 : 4;
  };
  return all
    .filter(entry => words.every(word => searchTextOf(entry).all.includes(word)))
    .map(entry => ({ entry, rank: rankOf(entry) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ entry }) => entry);
}
