// oxlint-disable-next-line typescript/triple-slash-reference -- declarations of modules cannot be imported
/// <reference path="./modules.d.ts" />
import { batch, computed, signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import english from 'texts:english';
import languages, { type Language } from 'texts:languages';
import { pageBase } from '../../base-url';
import { NotLoaded } from '../../engine/base/errors';
import { reserveNames } from '../../engine/protocol/names';
import type en from '../../texts/en.json';
import { isHosted } from './single-chat';

type Plural = { readonly [form in Intl.LDMLPluralRule]?: string } & { readonly other: string };
type Texts = { readonly [key: string]: string | Plural };
type Values = Record<string, string | number>;

export type Key = Exclude<keyof typeof en, `${'operator' | 'hosted'}.${string}`>;

export { languages };

/** The texts of the user's language. They may be incomplete, and are empty for English. */
const translation = signal<Texts>({});
/** The tag of the user's language. */
export const language = signal('en');

/** The value of `{club}` in every text; undefined while the device does not know the private network's name. */
export const clubName = signal<string | undefined>(undefined);

const withoutRegion = (tag: string): string => tag.split('-')[0]!.toLowerCase();

/** The locale for dates and numbers, which includes the user's region. */
export const locale = computed(
  () => navigator.languages.find(tag => withoutRegion(tag) === withoutRegion(language.value)) ?? language.value,
);

/** The `Intl` formatters, cached per language because they are expensive to create. */
const numbers = computed(() => new Intl.NumberFormat(locale.value));
const plurals = computed(() => new Intl.PluralRules(language.value));
const englishPlurals = new Intl.PluralRules('en');

/** Picks the first available preferred language: an exact match, else the base language, else another region. */
export function preferred(wanted: readonly string[]): Language {
  const found = wanted.flatMap(
    one =>
      languages.find(({ tag }) => tag.toLowerCase() === one.toLowerCase()) ??
      languages.find(({ tag }) => tag === withoutRegion(one)) ??
      languages.filter(({ tag }) => withoutRegion(tag) === withoutRegion(one)),
  );
  return found[0] ?? languages[0];
}

async function fetchTexts(url: URL): Promise<Texts> {
  const missing = (cause: unknown) => Promise.reject(new NotLoaded('the texts are missing', { cause }));
  const response = await fetch(url).catch(missing);
  if (!response.ok) throw new NotLoaded(`the texts have the status ${response.status}`);
  return response.json().catch(missing);
}

/** The most recently requested language, which guards against out-of-order downloads. */
let latest: Language = languages[0];

/** @param base the node's base URL */
export async function setLanguage(next: Language, base = pageBase()): Promise<void> {
  latest = next;
  if (next.tag === language.peek()) return;
  const texts = next.file ? await fetchTexts(new URL(`client/${next.file}`, base)) : {};
  if (next !== latest) return;
  batch(() => {
    translation.value = texts;
    language.value = next.tag;
    reserveNames(
      [t('message.you'), t('person.unknown'), t('person.blocked'), t('person.deleted'), t('self')],
      t('member.you'),
    );
  });
  // The service worker has no document.
  if (globalThis.document) Object.assign(document.documentElement, { lang: next.tag, dir: next.direction });
}

/** Bidi isolation: an inserted value keeps its own direction, and cannot reverse the text around it. */
const isolate = (value: string | number): string =>
  typeof value === 'number' ? numbers.value.format(value) : `\u2068${value}\u2069`;

/** Splits a filled text, so that the inserted names are at the odd indexes. Names cannot contain these characters. */
export const splitAtValues = (text: string): string[] => text.split(/[\u2068\u2069]/);

const club = (): string => (clubName.value ? isolate(clubName.value) : t('club.unknown'));

/** Fills in the placeholders. The users of a hosted page know it by the application's name. */
export const fill = (text: string, values: Values): string =>
  (isHosted && clubName.value ? text.replaceAll('Parley', '{club}') : text).replace(/\{(\w+)\}/g, (_, name: string) =>
    name === 'club' && !values[name] ? club() : isolate(values[name] ?? ''),
  );

/** Looks up a key in the user's language, or else in `fallback`, which is English. `count` selects a plural form. */
export function translate(key: string, values: Values, fallback: Texts): string {
  const translated = translation.value[key];
  const text: string | Plural = translated ?? fallback[key]!;
  if (typeof text === 'string') return fill(text, values);
  const form = (translated ? plurals.value : englishPlurals).select(Number(values['count']));
  return fill(text[form] ?? text.other, values);
}

let hostedTexts: Texts = {};

/** Makes each text `hosted.KEY` replace the text `KEY`. */
export const preferHostedTexts = (inEnglish: Texts): void => void (hostedTexts = inEnglish);

export const t = (key: Key, values: Values = {}): string =>
  `hosted.${key}` in hostedTexts ? translate(`hosted.${key}`, values, hostedTexts) : translate(key, values, english);

/** A text with elements in it: `richText(t('invites', { name: ELEMENT }), <b>Ada</b>)`. */
export const richText = (text: string, ...elements: ComponentChildren[]): ComponentChildren[] =>
  text.split(ELEMENT).flatMap((part, index) => [part, elements[index]]);

/** Stands for an element in `richText`. Names cannot contain it, because it is a control character. */
export const ELEMENT = '\0';
