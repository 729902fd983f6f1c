import type { Parley } from '../../model';

/**
 * People see one numbered list of recovery words. It is the words of the signing key (24, or 12 from the terminal),
 * followed by those of the encryption key.
 */
export const WORDS_PER_KEY = 24;

/** The words in a text, without the numbers and punctuation that may have been copied with them. */
export const wordsIn = (text: string): string[] => text.match(/\p{L}+/gu) ?? [];

/** The words of both keys. A list that is too short for two keys is taken as the signing key alone. */
export function splitWords(words: readonly string[]): [signing: string, encryption: string] {
  const cut = words.length > WORDS_PER_KEY ? words.length - WORDS_PER_KEY : words.length;
  return [words.slice(0, cut).join(' '), words.slice(cut).join(' ')];
}

/** Safari deletes a site's data after seven days without a visit, so the reminder returns well before that. */
const PUT_OFF_MS = 3 * 86_400_000;

export const putOffReminder = (parley: Parley): void => parley.change({ remindAfter: Date.now() + PUT_OFF_MS });
