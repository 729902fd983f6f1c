/**
 * A plugin for esbuild that finds the languages in `src/texts`, and checks their placeholders and plural forms. Each
 * translation becomes a file of its own. `ui/shared/modules.d.ts` describes the modules that it makes.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const FOLDER = fileURLToPath(new URL('src/texts', import.meta.url));

/**
 * The languages whose texts a native speaker has written or reviewed. The list is not in the files, where a translator
 * would copy it along with the texts.
 */
const REVIEWED = ['en'];

/** Whether a text belongs to the operator's dashboard. Few people see those, so they are not in the initial bundle. */
const isForOperator = key => key.startsWith('operator.');

/** Whether a text replaces another on a hosted page, which alone loads those. */
const isForHosted = key => key.startsWith('hosted.');

const formsOf = text => (typeof text === 'string' ? [text] : Object.values(text));
/** Lists the placeholders that a caller fills. Every text may use or omit `{club}`. */
const placeholdersIn = form => form.replaceAll('{club}', '').match(/\{[^{}]*\}?|\}/g) ?? [];

const select = (texts, isWanted) => Object.fromEntries(Object.entries(texts).filter(entry => isWanted(...entry)));

/** Lists the placeholder errors of a translation. A plural form may spell its number out. */
function mistakesIn(text, english) {
  const originals = formsOf(english).map(placeholdersIn);
  const isOptional = name =>
    originals.some(names => !names.includes(name)) || (name === '{count}' && typeof text !== 'string');
  return formsOf(text)
    .map(placeholdersIn)
    .flatMap(found => [
      ...found.filter(name => !originals.flat().includes(name)).map(name => `has ${name}`),
      ...originals[0].filter(name => !found.includes(name) && !isOptional(name)).map(name => `lacks ${name}`),
    ]);
}

/** Lists the plural forms that a translation lacks. Those for fractions and millions may be left to `other`. */
function missingFormsIn(text, english, locale) {
  if (typeof english === 'string') return [];
  const rules = new Intl.PluralRules(locale);
  const needed = new Set(Array.from({ length: 200 }, (_, count) => rules.select(count)));
  const forms = typeof text === 'string' ? ['other'] : Object.keys(text);
  return [...needed].filter(form => !forms.includes(form)).map(form => `lacks the plural form "${form}"`);
}

/** Filters out the empty and obsolete texts that translation tools leave in a file. */
function usable(file, locale, texts, english) {
  const isComplete = text => formsOf(text).every(Boolean) && (typeof text === 'string' || 'other' in text);
  const kept = select(texts, (key, text) => key in english && isComplete(text));
  const mistakes = Object.entries(kept).flatMap(([key, text]) =>
    [...mistakesIn(text, english[key]), ...missingFormsIn(text, english[key], locale)].map(
      mistake => `${file}: "${key}" ${mistake}`,
    ),
  );
  if (mistakes.length > 0) throw new Error(mistakes.join('\n'));
  return kept;
}

/** Reads all languages of a folder, English first. A regional variant falls back to its base language. */
export function readLanguages(folder = FOLDER) {
  const read = file => JSON.parse(readFileSync(join(folder, file), 'utf8'));
  const english = read('en.json');
  const others = readdirSync(folder).filter(file => file.endsWith('.json') && file !== 'en.json');
  const files = ['en.json', ...others.sort()].map(file => {
    const locale = new Intl.Locale(basename(file, '.json').replaceAll('_', '-'));
    return { locale, texts: usable(file, locale, read(file), english) };
  });
  return files.map(({ locale, texts }) => {
    const tag = locale.baseName;
    const name = new Intl.DisplayNames(tag, { type: 'language', languageDisplay: 'standard' }).of(tag);
    return {
      tag,
      name: name[0].toLocaleUpperCase(tag) + name.slice(1),
      direction: (locale.getTextInfo?.() ?? locale.textInfo).direction,
      isReviewed: REVIEWED.includes(tag),
      texts: { ...files.find(one => one.locale.baseName === locale.language)?.texts, ...texts },
    };
  });
}

/** Returns what esbuild loads for each module, by its name. */
function languageModules() {
  const all = readLanguages();
  const [english, ...translations] = all;
  const json = (texts, loader) => ({ contents: JSON.stringify(texts), loader });
  const list = [
    ...translations.map(({ tag }, index) => `import file${index + 1} from 'texts:${tag}';`),
    'export default [',
    ...all.map(
      ({ texts: _, ...facts }, index) => `{ ...${JSON.stringify(facts)}, ${index ? `file: file${index}` : ''} },`,
    ),
    '];',
  ];
  return new Map([
    ['languages', { contents: list.join('\n') }],
    [
      'english',
      json(
        select(english.texts, key => !isForOperator(key) && !isForHosted(key)),
        'json',
      ),
    ],
    ['english-operator', json(select(english.texts, isForOperator), 'json')],
    ['english-hosted', json(select(english.texts, isForHosted), 'json')],
    ...translations.map(({ tag, texts }) => [tag, json(texts, 'file')]),
  ]);
}

export const languageFiles = {
  name: 'languages',
  setup(build) {
    let modules;
    build.onStart(() => {
      modules = languageModules();
    });
    // esbuild names the output file after this path.
    build.onResolve({ filter: /^texts:/ }, ({ path }) => ({
      path: `${path.replace(':', '-')}.json`,
      namespace: 'texts',
      pluginData: path.split(':')[1],
    }));
    build.onLoad({ filter: /./, namespace: 'texts' }, ({ pluginData }) => modules.get(pluginData));
  },
};
