/** The vocabulary of the texts. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

/** The directory of the client's sources; set by run.mjs. */
declare const SOURCES: string;

type Texts = Record<string, string | { one: string; other: string }>;

const read = (path: string): string => readFileSync(join(SOURCES, path), 'utf8');
const allTextsOf = (tag: string): Texts => JSON.parse(read(`texts/${tag}.json`));
/** The texts for people who chat, without those of the admin's pages. */
const textsOf = (tag: string): Texts =>
  Object.fromEntries(Object.entries(allTextsOf(tag)).filter(([key]) => !key.startsWith('operator.')));
const TEXTS = { en: textsOf('en'), de: textsOf('de') };

const PLACEHOLDER = /\{\w+\}/g;
const SOFT_HYPHEN = '\u00ad';

/** Only Settings → Advanced may use these words. Each comes with what to say instead. */
const AVOIDED: Record<keyof typeof TEXTS, readonly (readonly [word: RegExp, instead: string])[]> = {
  en: [
    [/\bkeys?\b/i, 'account, device or recovery words'],
    [/0x/, 'a name'],
    [/\bconversations?\b/i, 'chat'],
    [/\bpictures?\b/i, 'photo'],
    [/\binvitations?\b/i, 'invite link'],
    [/\baddress(es)?\b/i, 'link or account'],
  ],
  de: [
    // "verschlüsselt" and "Verschlüsselung" are fine.
    [/(?<!ver|ent)schlüssel/i, 'Konto, Gerät or Wiederherstellungswörter'],
    [/0x/, 'a name'],
    [/unterhaltung|konversation|gespräch/i, 'Chat'],
    [/\bbild(e?s|ern?)?\b/i, 'Foto'],
    [/\beinladung(en)?\b/i, 'Einladungslink'],
    [/adresse/i, 'Link or Konto'],
  ],
};

/** These speak of a server's address on the web, which everybody knows, and not of an account's. */
const WEB_ADDRESS = /^(newAddress\b|move\.hint$)/;

const formsOf = (text: Texts[string]): string[] => (typeof text === 'string' ? [text] : Object.values(text));

/** Matches "node" and "network". All texts say "server" and the club's name instead. */
const NODE_OR_NETWORK = {
  en: /\bnodes?\b|network/i,
  de: /knoten|netz/i,
  es: /\bnodos?\b|\bred(es)?\b/i,
  fr: /n(œ|oe)ud|réseau/i,
  'pt-BR': /(?<!\p{L})(nós?|redes?)(?!\p{L})/iu,
  ar: /عقد|شبك/,
};

/** Only whoever has started a local node sees its first screen. */
const isForEngineers = (key: string): boolean => key.startsWith('local.');

/** Matches a command such as `parley node`, and a setting such as `network.name`. */
const LITERAL = /\bparley [a-z]+|\b[a-z]\w*(\.[a-z]\w*)+/g;

for (const [language, avoided] of Object.entries(NODE_OR_NETWORK)) {
  test(`${language}.json never says "node" or "network"`, () => {
    const found = Object.entries(allTextsOf(language)).filter(([key, text]) => {
      if (isForEngineers(key)) return false;
      const words = formsOf(text).join(' ').replace(LITERAL, '').replace(/\p{M}/gu, '').replaceAll(SOFT_HYPHEN, '');
      return avoided.test(words) || NODE_OR_NETWORK.en.test(words);
    });
    assert.deepEqual(found, []);
  });
}

for (const language of ['en', 'de'] as const) {
  test(`${language}.json uses technical words only in the advanced settings`, () => {
    const found = Object.entries(TEXTS[language])
      .filter(([key]) => !key.startsWith('advanced.') && !isForEngineers(key))
      .flatMap(([key, text]) => {
        const all = formsOf(text).join(' ').replace(PLACEHOLDER, '').replaceAll(SOFT_HYPHEN, '');
        const words = WEB_ADDRESS.test(key) ? all.replace(/address|adresse/gi, '') : all;
        return AVOIDED[language]
          .filter(([word]) => word.test(words))
          .map(([word, instead]) => `${key} says "${word.exec(words)![0]}"; say ${instead}`);
      });
    assert.deepEqual(found, []);
  });
}

/** The keys of events, such as "You added Ada", are put together from several parts. */
const EVENTS = /^(you|they|me)\./;
/** A feature's format and API are its model, and so name the variable parts of its keys. */
const FEATURE_MODEL = /features.\w+.(format|api)\.ts$/;

test('the sources use every text', () => {
  const code = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    .filter(path => /\.tsx?$/.test(path) && (!/^engine|operator|admin.server/.test(path) || FEATURE_MODEL.test(path)))
    .map(read)
    .join('\n');
  const literals = new Set(code.match(/(?<=['"])[\w.]+(?=['"])/g));
  // A template such as `problem.${code}` stands for the keys whose variable part is a literal somewhere.
  const templates = [...code.matchAll(/`([\w.]+\.)\$\{[^}]+\}([\w.]*)`/g)];
  const fitsTemplate = (key: string): boolean =>
    templates.some(
      ([, start = '', end = '']) =>
        key.startsWith(start) && key.endsWith(end) && literals.has(key.slice(start.length, key.length - end.length)),
    );
  // A single word may also name an icon or a role, so it counts only inside a call of `t` or as a label.
  const isNamed = (key: string): boolean =>
    key.includes('.') ? literals.has(key) : new RegExp(`\\b(t\\([^)]*|label: )'${key}'`).test(code);
  // A text of a hosted page is used in place of the one whose key follows the prefix.
  const isReplacement = (key: string): boolean => key.startsWith('hosted.') && key.slice('hosted.'.length) in TEXTS.en;
  assert.deepEqual(
    Object.keys(TEXTS.en).filter(
      key => !isReplacement(key) && !isNamed(key) && !fitsTemplate(key) && !EVENTS.test(key),
    ),
    [],
  );
});
