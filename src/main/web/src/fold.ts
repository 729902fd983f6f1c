/** Removes case and accents, so that a search for "elise" finds "Élise". */
export const fold = (text: string): string => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
