/**
 * A plugin for esbuild that makes the emoji picker's list from the package emojibase-data. The list becomes a file of
 * its own, and the module `emoji-list` exports its URL. `ui/emoji/emoji-list.ts` reads the format.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const LANGUAGES = ['en', 'de'];
/** Skin tones and hair styles on their own. */
const COMPONENTS = 2;

const pathOf = language => fileURLToPath(new URL(`node_modules/emojibase-data/${language}/data.json`, import.meta.url));

/** The form that keyboards send, so that equal reactions are counted together. The package adds needless selectors. */
const standardForm = ({ emoji }) => emoji.replace(/(\p{Emoji_Presentation})\uFE0F/gu, '$1');

export function listEmoji() {
  const lists = LANGUAGES.map(language => JSON.parse(readFileSync(pathOf(language), 'utf8')));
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
        names: Object.fromEntries(LANGUAGES.map((language, index) => [language, translations[index].label])),
        tags: [...new Set(translations.flatMap(({ tags = [] }) => tags))].join(' '),
        tones: tones?.map(standardForm),
      };
    });
}

export const emojiList = {
  name: 'emoji-list',
  setup(build) {
    // The path gives the file its name, and tells the build whose licence to list.
    const path = 'node_modules/emojibase-data/emoji.json';
    build.onResolve({ filter: /^emoji-list$/ }, () => ({ path, namespace: 'emoji' }));
    build.onLoad({ filter: /./, namespace: 'emoji' }, () => ({
      contents: JSON.stringify(listEmoji()),
      loader: 'file',
    }));
  },
};
