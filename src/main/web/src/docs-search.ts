/** The search of the documentation. The build bundles it on its own, and `SearchIndex` serves it with the pages. */
import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';

/** A page as `SearchIndex` writes it. Its first section is the text below its title. */
type Page = [address: string, chapter: string, sections: [anchor: string, title: string, text: string][]];

interface Section {
  id: number;
  address: string;
  title: string;
  /** The title of the section's page, or the chapter for the first section of a page. */
  parent: string;
  text: string;
  weight: number;
}

const MAX_WORDS = 12;

/** Ranking weights by page. A guide wins a close match against the specification, and overview pages rank lowest. */
const WEIGHTS: [RegExp, number][] = [
  // The table of contents.
  [/\b(docs|index\.html)$/, 0.25],
  [/\b(glossary|conformance|protocol\/(demos|direct))(\.html)?$/, 0.5],
  [/\breference\/commands(\.html)?$/, 0.6],
  [/\breference\/limits(\.html)?$/, 1],
  // Members search in everyday words, which also occur on every technical page.
  [/\bstart\/(client|chatting|organizers|account)(\.html)?$/, 1.2],
  [/\b(protocol|reference)\/[^/]+$/, 0.75],
  [/\b(internals|build)\/[^/]+$/, 0.9],
];

const STOP_WORDS = new Set(
  `a about am an and any are as at be been but by can could did do does for from had has have how i if in into is it
  its me my of on or our s should so t than that the their them then there these they this to us was we were what
  when where which who why will with would you your`.split(/\s+/),
);

/** The words of each line are indexed and searched as one term. */
const SYNONYMS = [
  'server node',
  'person people user member somebody someone',
  'admin administrator',
  'remove delete erase kick ban',
  'gone dead die died dies',
  'authentication auth authn',
  'authorization authz rbac acl',
  'sync synchronization synchronisation',
  'deduplication dedup dedupe duplicate',
  'corrupt damaged',
  'recovery recover',
  'verify verification',
  'discovery discover',
  'delivery deliver',
  'deploy deployment',
  'resolution resolve',
  'malicious hostile dishonest',
  'database db',
  'quick quickstart',
  'specification spec',
  'kubernetes k8s',
  'multiple several multi',
  'skew drift',
  'lost lose forgot forgotten',
  'stolen steal stole theft',
  'hacked compromised',
  'largest max maximum biggest',
  'large big',
  'upgrade update',
  'move migrate',
  'setting config configuration configure',
  'picture photo image',
  'passphrase password',
  'https tls ssl',
  'certificate cert',
  'memory ram',
  'device phone mobile smartphone',
  'invite invitation',
  'keep kept',
  'ever forever',
  'cannot cant',
];

/** Stems a word. "Authorization" is a special case, since Porter's algorithm would reduce it to "author". */
const stemOf = (word: string): string => (/^authori[sz]/.test(word) ? 'authoriz' : stemmer(word));

const FIRST_SYNONYM = new Map(
  SYNONYMS.map(line => line.split(' ').map(stemOf)).flatMap(stems => stems.map(stem => [stem, stems[0]!] as const)),
);

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? [];

/** Tokenizes a text so that a name such as `file_days` is also found by its parts. */
const wordsAndPartsOf = (text: string): string[] =>
  wordsOf(text).flatMap(word => (word.includes('_') ? [word, ...word.split('_').filter(Boolean)] : word));

function termOf(word: string): string | null {
  if (STOP_WORDS.has(word)) return null;
  const stem = stemOf(word);
  return FIRST_SYNONYM.get(stem) ?? stem;
}

/** The edit distance for fuzzy matching. Two edits turn a short word into an unrelated one: "threat" into "three". */
function typoTolerance(term: string): number | false {
  if (term.length < 4) return false;
  return term.length < 9 ? 1 : 2;
}

function sectionsOf(pages: Page[]): Section[] {
  return pages
    .flatMap(([address, chapter, sections]) =>
      sections.map(([anchor, title, text], i) => ({
        address: i === 0 ? address : `${address}#${anchor}`,
        title,
        parent: i === 0 ? chapter : sections[0]![1],
        text,
        weight: WEIGHTS.find(([path]) => path.test(address))?.[1] ?? 1,
      })),
    )
    .map((section, id) => ({ id, ...section }));
}

/** Indexes the pages, and returns a function that finds sections: the best first, each with the words that matched. */
export function index(pages: Page[]): (query: string, limit: number) => (Section & { words: string[] })[] {
  const sections = sectionsOf(pages);
  const terms = new Map<string, string | null>();
  const cachedTermOf = (word: string): string | null => {
    if (!terms.has(word)) terms.set(word, termOf(word));
    return terms.get(word) ?? null;
  };
  const engine = new MiniSearch<Section>({
    fields: ['title', 'parent', 'text'],
    tokenize: wordsAndPartsOf,
    processTerm: cachedTermOf,
  });
  engine.addAll(sections);
  const known = new Set(terms.values());

  return (query, limit) =>
    engine
      .search(query, {
        tokenize: text => wordsOf(text).slice(0, MAX_WORDS),
        processTerm: termOf,
        boost: { title: 2.5, parent: 0.5 },
        boostDocument: id => sections[id]!.weight,
        // A word that no page has is probably unfinished or mistyped.
        prefix: term => !known.has(term),
        fuzzy: term => !known.has(term) && typoTolerance(term),
      })
      .slice(0, limit)
      .map(result => {
        const section = sections[result.id]!;
        const words = new Set(wordsAndPartsOf(`${section.title} ${section.text}`));
        return { ...section, words: [...words].filter(word => result.terms.includes(cachedTermOf(word) ?? '')) };
      });
}
