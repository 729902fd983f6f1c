/** The emoji that the picker offers. They are fetched from the node when it is first opened. */
// oxlint-disable-next-line typescript/triple-slash-reference -- declarations of modules cannot be imported
/// <reference path="./modules.d.ts" />
import listUrls from 'emoji-list';
import { NotLoaded } from '../../../engine/base/errors';
import { fold } from '../../../fold';
import { createDrawingTest } from './drawable';

export interface Emoji {
  readonly emoji: string;
  /** The emoji's Unicode group number. */
  readonly group: number;
  /** The emoji's names: in the user's language first, then in English. */
  readonly names: readonly string[];
  /** Further search keywords, in the user's language and in English. */
  readonly tags: string;
  /** The variants for the five skin tones, from light to dark. */
  readonly tones?: readonly string[];
}

const loaded = new Map<string, readonly Emoji[]>();

/** Loads the emoji that this system can render. Failures are not cached. */
export async function loadEmoji(language: string): Promise<readonly Emoji[]> {
  const listUrl = listUrls[new Intl.Locale(language).language] ?? listUrls.en;
  if (loaded.has(listUrl)) return loaded.get(listUrl)!;
  const missing = (cause: unknown) => Promise.reject(new NotLoaded('the list of emoji is missing', { cause }));
  const response = await fetch(new URL(listUrl, import.meta.url)).catch(missing);
  if (!response.ok) throw new NotLoaded(`the list of emoji has the status ${response.status}`);
  const all = (await response.json().catch(missing)) as Emoji[];
  const canDraw = createDrawingTest();
  // Some emoji got their skin tones years after they were added.
  const drawable = all
    .filter(({ emoji }) => canDraw(emoji))
    .map(entry => (entry.tones && !canDraw(entry.tones[0]!) ? { ...entry, tones: undefined } : entry));
  loaded.set(listUrl, drawable);
  return drawable;
}

/** `tone` is 1 to 5, or 0 for none. */
export const withTone = ({ emoji, tones }: Emoji, tone: number): string => tones?.[tone - 1] ?? emoji;

/** Normalizes a text for searching, with a space before each word for prefix matching. */
const wordsOf = (text: string): string => ` ${fold(text).replace(/[\s:,„“”-]+/g, ' ')}`;

const searchTexts = new WeakMap<Emoji, { names: string[]; all: string }>();

function searchTextOf(entry: Emoji) {
  if (!searchTexts.has(entry)) {
    const names = entry.names.map(wordsOf);
    searchTexts.set(entry, { names, all: names.join('') + wordsOf(entry.tags) });
  }
  return searchTexts.get(entry)!;
}

/** The emoji whose names or tags, in either language, contain all words of a text. The best matches come first. */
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
