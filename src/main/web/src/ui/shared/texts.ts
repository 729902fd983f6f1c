import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { notLoaded } from '../../engine/base/errors';
import en from '../../texts/en.json';

type Plural = { one: string; other: string };
/** The texts of another language: the same keys. */
export type Translation<T> = { [K in keyof T]: T[K] extends string ? string : Plural };
type Texts = Translation<typeof en>;

export type Key = keyof Texts;

/** One file for each language; English is always there. */
const LANGUAGES = {
  en: { name: 'English', load: () => Promise.resolve<Texts>(en) },
  de: {
    name: 'Deutsch',
    load: async (): Promise<Texts> =>
      (await import('../../texts/de.json', { with: { type: 'json' } }).catch(notLoaded)).default,
  },
};

export type Language = keyof typeof LANGUAGES;
export const languages = Object.entries(LANGUAGES).map(([code, { name }]) => ({ code: code as Language, name }));

const texts = signal<Texts>(en);
export const language = signal<Language>('en');

/** For dates and numbers: the user's country may write them in its own way. */
export const locale = computed(() => navigator.languages.find(tag => tag.startsWith(language.value)) ?? language.value);

/** Cached for each language, since creating them costs much more than using them. */
const numbers = computed(() => new Intl.NumberFormat(locale.value));
const plurals = computed(() => new Intl.PluralRules(language.value));

export function preferred(wanted: readonly string[]): Language {
  const known = wanted.map(tag => tag.slice(0, 2).toLowerCase()).find(code => code in LANGUAGES);
  return (known as Language | undefined) ?? 'en';
}

export async function setLanguage(next: Language): Promise<void> {
  texts.value = await LANGUAGES[next].load();
  language.value = next;
  // The service worker has no document.
  if (globalThis.document) document.documentElement.lang = next;
}

/** Bidi isolation: an inserted value keeps its own direction, and cannot reverse the text around it. */
const isolate = (value: string | number): string =>
  typeof value === 'number' ? numbers.value.format(value) : `\u2068${value}\u2069`;

/** Splits a filled text, so that the inserted names are at the odd indexes. Names cannot contain these characters. */
export const splitAtValues = (text: string): string[] => text.split(/[\u2068\u2069]/);

export const fill = (text: string, values: Record<string, string | number>): string =>
  text.replace(/\{(\w+)\}/g, (_, name: string) => isolate(values[name] ?? ''));

/** Creates a translation function, which looks up a key in the user's language. `count` selects singular or plural. */
export const createTranslator =
  <T extends { [K in keyof T]: string | Plural }>(texts: ReadonlySignal<T>) =>
  (key: keyof T, values: Record<string, string | number> = {}): string => {
    const found: string | Plural = texts.value[key];
    const text =
      typeof found === 'string'
        ? found
        : found[plurals.value.select(Number(values['count'])) === 'one' ? 'one' : 'other'];
    return fill(text, values);
  };

export const t = createTranslator(texts);

/** A text with elements in it: `richText(t('invites', { name: ELEMENT }), <b>Ada</b>)`. */
export const richText = (text: string, ...elements: ComponentChildren[]): ComponentChildren[] =>
  text.split(ELEMENT).flatMap((part, index) => [part, elements[index]]);

/** Stands for an element in `richText`. Names cannot contain it, because it is a control character. */
export const ELEMENT = '\0';
