/** Letters that Unicode does not split into a plain letter and an accent. */
const PLAIN: Record<string, string> = { ı: 'i', ß: 'ss', ø: 'o', ł: 'l', đ: 'd', æ: 'ae', œ: 'oe', ς: 'σ' };

/** Removes case and accents, so that a search for "elise" finds "Élise". The search index depends on it. */
export const fold = (text: string): string =>
  text
    // Strip combining marks first, since normalization sorts each run of them in quadratic time.
    .replace(/\p{M}/gu, '')
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}ıßøłđæœς]/gu, letter => PLAIN[letter] ?? '');
