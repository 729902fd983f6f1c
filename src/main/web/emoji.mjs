/**
 * A plugin for esbuild that makes the emoji picker's lists from the package emojibase-data, one for each language that
 * it knows. Each list becomes a file of its own, and the module `emoji-list` exports their URLs.
 * `ui/widgets/emoji/emoji-list.ts` reads the format.
 */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { readLanguages } from './languages.mjs';

/** The emojibase group of bare skin tones and hair styles. */
const COMPONENTS = 2;

const pathOf = language => fileURLToPath(new URL(`node_modules/emojibase-data/${language}/data.json`, import.meta.url));

/**
 * Normalizes an emoji to the form that keyboards send, so that equal reactions are counted together. The package adds
 * redundant variation selectors.
 */
const standardForm = ({ emoji }) => emoji.replace(/(\p{Emoji_Presentation})\uFE0F/gu, '$1');

/** Lists the emoji of a language. English keywords are always included for the search. */
export function listEmoji(language = 'en') {
  const lists = [...new Set([language, 'en'])].map(one => JSON.parse(readFileSync(pathOf(one), 'utf8')));
  const byCode = lists.map(list => new Map(list.map(entry => [entry.hexcode, entry])));
  return lists[0]
    .filter(({ group }) => group !== undefined && group !== COMPONENTS)
    .sort((a, b) => a.order - b.order)
    .map(entry => {
      const translations = byCode.map(entries => entries.get(entry.hexcode));
      // Left out are pairs of people with two different tones.
      const tones = entry.skins?.filter(({ tone }) => typeof tone === 'number').sort((a, b) => a.tone - b.tone);
      return {
        emoji: standardForm(entry),
        group: entry.group,
        names: translations.map(({ label }) => label),
        tags: [...new Set(translations.flatMap(({ tags = [] }) => tags))].join(' '),
        tones: tones?.map(standardForm),
      };
    });
}

export const emojiList = {
  name: 'emoji-list',
  setup(build) {
    const all = readLanguages().map(({ tag }) => new Intl.Locale(tag).language);
    const known = [...new Set(all)].filter(language => existsSync(pathOf(language)));
    const imports = known.map(language => `import ${language}_ from 'emoji-list:${language}';`);
    const urls = known.map(language => `${language}: ${language}_`);
    const lists = new Map(known.map(language => [language, JSON.stringify(listEmoji(language))]));
    // The path gives a file its name, and tells the build whose licence to list.
    build.onResolve({ filter: /^emoji-list(:|$)/ }, ({ path }) => ({
      path: `node_modules/emojibase-data/${path}/emoji.json`,
      namespace: 'emoji',
      pluginData: path.split(':')[1],
    }));
    build.onLoad({ filter: /./, namespace: 'emoji' }, ({ pluginData: language }) =>
      language
        ? { contents: lists.get(language), loader: 'file' }
        : { contents: `${imports.join('')} export default { ${urls.join()} };` },
    );
  },
};
