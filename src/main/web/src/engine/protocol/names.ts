/** Sanitizes names and titles, and detects lookalikes. */
import { signal } from '@preact/signals';

/**
 * Control characters, invisible ones, and those that reverse text; the joiners U+200C and U+200D are part of some
 * scripts.
 */
const HIDDEN = /[\p{Cc}\p{Cs}\p{Co}\p{Zl}\p{Zp}]|(?![\u200c\u200d])\p{Cf}/gu;

/** The Hangul fillers and the blank Braille pattern: they look like spaces, but Unicode does not count them as such. */
const BLANK = /[\u115f\u1160\u2800\u3164\uffa0]/g;

/** Makes untrusted text a single line, without characters that could hide or reverse the text around it. */
export const clean = (text: string): string =>
  text.replace(HIDDEN, ' ').replace(BLANK, ' ').replace(/\s+/gu, ' ').trim();

/** Whether a name is valid: not empty, trimmed, and without hidden characters. */
export const isName = (text: string): boolean => text !== '' && text === text.trim() && !text.match(HIDDEN);

/** Letters of other alphabets that look like Latin ones, in lower case. */
const HOMOGLYPHS = new Map(
  [
    'aаαɑ',
    'bьв',
    'cсϲ',
    'dԁ',
    'eеєҽ',
    'gɡ',
    'hһн',
    'iіιıӏl1|',
    'jјϳ',
    'kкκ',
    'mм',
    'nոп',
    'oоοօ0ᴏ',
    'pрρ',
    'qԛ',
    'rг',
    'sѕ',
    'tтτ',
    'uυսᴜ',
    'vνѵ',
    'wԝω',
    'xхχ',
    'yуγүʏ',
    'zᴢ',
  ].flatMap(lookalikesIn),
);

/** Capitals of other alphabets that look like Latin ones, although their lower case does not. */
const CAPITALS = new Map(
  'AᎪꓮ BΒᏴꓐ CᏟꓚ DᎠꓓ EΕᎬꓰ FϜꓝ GԌᏀꓖ HΗᎻꓧ Iǀꓲ JᎫꓙ KᏦꓗ LᏞꓡ MΜϺᎷꓟ NΝꓠ Oꓳ PᏢꓑ RᎡᏒꓣ SՏᏚꓢ TᎢꓔ Uꓴ VᏙꓦ WᎳᏔꓪ Xꓫ YΥᎩꓬ ZΖᏃꓜ'
    .split(' ')
    .flatMap(lookalikesIn),
);

/** Pairs the letters of a group with its first one, which is Latin. */
function lookalikesIn(group: string): [string, string][] {
  return [...group.slice(1)].map(other => [other, group.charAt(0)]);
}

/** The skeleton of a name: names that look alike have the same one. A note or a symbol at the end makes no new name. */
export const skeleton = (name: string): string =>
  lettersOf(name).replace(/(?<=[\p{L}\p{N}])[\p{S}\p{P}]*(\p{Ps}.*)?$/u, '');

/** Maps the characters of a name to those that they look like. */
function lettersOf(name: string): string {
  const letters = name
    .normalize('NFKD')
    .replace(BLANK, '')
    .replace(/[\p{M}\p{Cf}\p{Default_Ignorable_Code_Point}\s]/gu, '')
    // Ignore trailing punctuation, which is easy to overlook.
    .replace(/(.)[\p{P}\p{Sk}]+$/u, '$1')
    .replace(/\P{ASCII}/gu, letter => CAPITALS.get(letter) ?? letter)
    .toLowerCase();
  return Array.from(letters, letter => HOMOGLYPHS.get(letter) ?? letter)
    .join('')
    .replace(/rn/g, 'm')
    .replace(/vv/g, 'w');
}

/** The skeletons of reserved names: the UI's own placeholders for names, and the word in its "(you)" suffix. */
const ENGLISH = {
  names: ['You', 'Unknown person', 'Blocked person', 'Deleted account', 'Note to self'].map(skeleton),
  marks: ['you'],
};
const reserved = signal(ENGLISH);

/**
 * Reserves the UI's placeholder names in the user's language. Those of other languages mislead nobody, and may be real
 * names.
 */
export function reserveNames(names: readonly string[], mark: string): void {
  reserved.value = {
    names: [...ENGLISH.names, ...names.map(name => skeleton(name).replace(/\p{P}/gu, ''))],
    marks: [...ENGLISH.marks, lettersOf(mark).replace(/\p{P}/gu, '')],
  };
}

/** These patterns are applied to skeletons, in which 0 has become o, and 1 has become i. */
const ADDRESS = /^ox[a-foi\d]{6}|\.\.[a-foi\d]{4}/;
const TAG = /[#♯⌗][oi\p{Nd}]{4,}[^a-z]*$/u;
const IN_BRACKETS = /\p{Ps}([^\p{Ps}\p{Pe}]*)/gu;

/**
 * Whether a name is invisible or could spoof the UI: a reserved name, also before a colon, a part of a shortened
 * address, a numeric tag, or the suffix "(you)".
 */
export function isMisleading(name: string): boolean {
  const letters = lettersOf(name);
  const { names, marks } = reserved.value;
  const words = [/:.*|[^a-z\d]/g, /:.*|[^\p{L}\d]/gu].map(others => letters.replace(others, ''));
  if (letters === '' || words.some(word => names.includes(word))) return true;
  if ([...letters.matchAll(IN_BRACKETS)].some(([, word]) => marks.some(mark => mark === word))) return true;
  return ADDRESS.test(letters) || TAG.test(letters);
}
