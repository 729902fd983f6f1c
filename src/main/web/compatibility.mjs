// Finds the APIs and CSS features in a bundle that a browser of the baseline lacks, according to MDN's compatibility data.
// A bundle has no types, so a method counts as supported if any interface has a supported member of that name.
import { createRequire } from 'node:module';
import { parse } from 'acorn';
import { ancestor } from 'acorn-walk';
import * as csstree from 'css-tree';
import { BASELINE } from './baseline.mjs';

const { api, css, javascript } = createRequire(import.meta.url)('@mdn/browser-compat-data');

function isAtMost(version, limit) {
  const [[major, minor = 0], [maxMajor, maxMinor = 0]] = [version, limit].map(one =>
    one.replace('≤', '').split('.').map(Number),
  );
  return major < maxMajor || (major === maxMajor && minor <= maxMinor);
}

/** A prefix counts, since the build adds those of CSS. */
const isInBrowser = (statements, version) =>
  [statements ?? []]
    .flat()
    .some(
      ({ version_added: added, version_removed: removed, flags, alternative_name: other }) =>
        added && !flags && !other && isAtMost(added, version) && !(removed && isAtMost(removed, version)),
    );

const isSupported = ({ __compat: { support } }) =>
  Object.entries(BASELINE).every(([browser, version]) => isInBrowser(support[browser], version));

/** Looks up a feature. Names such as `constructor` must not find what every object inherits. */
const child = (parent, name) =>
  parent && Object.hasOwn(parent, name) && parent[name].__compat ? parent[name] : undefined;

const lacks = feature => feature !== undefined && !isSupported(feature);

/** The features of all interfaces, by the name of the member. */
const MEMBERS = new Map();
for (const owner of [...Object.values(api), ...Object.values(javascript.builtins)])
  for (const name of Object.keys(owner).filter(one => child(owner, one)))
    MEMBERS.set(name, [...(MEMBERS.get(name) ?? []), owner[name]]);

const globalOf = name => child(javascript.builtins, name) ?? child(api, name) ?? child(api.Window, name);

/** The interfaces of well-known objects. */
const INSTANCES = { navigator: api.Navigator, document: api.Document, window: api.Window, globalThis: api.Window };

function memberOf(owner, name) {
  if (Object.hasOwn(INSTANCES, owner))
    return child(INSTANCES[owner], name) ?? (INSTANCES[owner] === api.Window ? globalOf(name) : undefined);
  return child(child(api, owner), `${name}_static`) ?? child(child(javascript.builtins, owner), name);
}

/** Returns the unsupported features of scripts that share their objects, such as `URL.canParse` or `.toSorted`. */
export function unsupportedInScripts(sources) {
  const [found, used, defined] = [new Set(), new Set(), new Set()];
  const define = ({ key, computed }) => computed || defined.add(key.name ?? key.value);
  const visitors = {
    Identifier: ({ name }) => name.length > 3 && lacks(globalOf(name)) && found.add(name),
    Property: define,
    PropertyDefinition: define,
    MethodDefinition: define,
    MemberExpression(node, parents) {
      const { object, property, computed } = node;
      if (computed) return;
      const owner = object.name ?? object.property?.name;
      const member = owner && memberOf(owner, property.name);
      const parent = parents.at(-2);
      if (lacks(member)) found.add(`${owner}.${property.name}`);
      else if (parent.type === 'AssignmentExpression' && parent.left === node) defined.add(property.name);
      else if (!member) used.add(property.name);
    },
  };
  for (const source of sources) ancestor(parse(source, { ecmaVersion: 'latest', sourceType: 'module' }), visitors);
  for (const name of used) if (!defined.has(name) && MEMBERS.get(name)?.every(lacks)) found.add(`.${name}`);
  return found;
}

/** The functions of CSS, which the data nests below their types. */
const FUNCTIONS = new Map();
function collectFunctions(parent) {
  for (const name of Object.keys(parent).filter(one => one !== '__compat')) {
    if (parent[name].__compat?.description?.includes(`<code>${name}()</code>`)) FUNCTIONS.set(name, parent[name]);
    collectFunctions(parent[name]);
  }
}
collectFunctions(css.types);

/** Returns a feature's name and its data. */
function cssFeatureOf(node, property) {
  switch (node.type) {
    case 'Atrule':
      return [`@${node.name}`, child(css['at-rules'], node.name)];
    case 'Feature':
      return [`(${node.name})`, child(css['at-rules'].media, node.name)];
    case 'PseudoClassSelector':
    case 'PseudoElementSelector':
      return [`:${node.name}`, child(css.selectors, node.name)];
    case 'NestingSelector':
      return ['&', css.selectors.nesting];
    case 'Declaration':
      return [node.property, child(css.properties, node.property)];
    case 'Identifier': {
      const owner = child(css.properties, property);
      return lacks(owner) ? [] : [`${property}: ${node.name}`, child(owner, node.name)];
    }
    case 'Function':
      return [`${node.name}()`, FUNCTIONS.get(node.name)];
    case 'Dimension':
      return [node.unit, child(css.types.length, node.unit)];
    default:
      return [];
  }
}

/** Returns the unsupported features of a style sheet, such as `:has`. What is inside of `@supports` is left out. */
export function unsupportedInCss(source) {
  const found = new Set();
  csstree.walk(csstree.parse(source, { parseCustomProperty: true }), function (node) {
    if (node.type === 'Atrule' && node.name === 'supports') return csstree.walk.skip;
    const [name, feature] = cssFeatureOf(node, this.declaration?.property);
    if (lacks(feature)) found.add(name);
    return undefined;
  });
  return found;
}

/** What may be missing, each with what happens then. The code must test for it, or the browser must ignore it. */
const OPTIONAL = {
  'The page tests for it, and hides or skips what needs it.': [
    'navigator.canShare',
    'navigator.setAppBadge',
    'navigator.share',
    'navigator.userActivation',
    'navigator.vibrate',
    'navigator.wakeLock',
    'PublicKeyCredential.isConditionalMediationAvailable',
    'PublicKeyCredential.signalUnknownCredential',
    '.getAuthenticatorData',
    '.getDisplayMedia',
    '.hasBeenActive',
    '.lastChance',
    '.readText',
  ],
  'The page or a library tests for it, and has a fallback.': [
    'AbortSignal.any',
    'Error.captureStackTrace',
    'globalThis.Temporal',
    'globalThis.trustedTypes',
    'SuppressedError',
    'Symbol.asyncDispose',
    'Symbol.dispose',
    'Uint8Array.fromHex',
    '.createPolicy',
    '.decapsulateBits',
    '.encapsulateBits',
    '.moveBefore',
    '.resizable',
    '.yield',
    '.ZonedDateTime',
  ],
  'Without WebCodecs, a video is sent unconverted.': [
    'AudioData',
    'AudioDecoder',
    'AudioDecoder.isConfigSupported',
    'AudioEncoder',
    'AudioEncoder.isConfigSupported',
    'EncodedAudioChunk',
    'EncodedVideoChunk',
    'VideoDecoder',
    'VideoDecoder.isConfigSupported',
    'VideoEncoder',
    'VideoEncoder.isConfigSupported',
    'VideoFrame',
    '.decodeQueueSize',
    '.encodeQueueSize',
    '.identifier',
    '.resize',
    '.transferToFixedLength',
  ],
  'The browser ignores it, and the page only looks plainer or draws more.': [
    '-webkit-tap-highlight-color',
    '-webkit-touch-callout',
    ':-moz-progress-bar',
    ':-moz-range-thumb',
    ':-webkit-progress-bar',
    ':-webkit-progress-value',
    ':-webkit-search-cancel-button',
    ':-webkit-slider-thumb',
    'contain-intrinsic-block-size',
    'content-visibility',
    'cursor: default',
    'cursor: grab',
    'cursor: grabbing',
    'cursor: move',
    'cursor: pointer',
    'overflow-anchor',
    'resize',
    'scrollbar-width',
    'text-wrap',
  ],
};

/** Returns what is wrong with the files of a build. */
export function compatibilityProblems(scripts, styles) {
  const found = [...unsupportedInScripts(scripts), ...unsupportedInCss(styles)];
  const optional = Object.values(OPTIONAL).flat();
  return [
    ...found.filter(name => !optional.includes(name)).map(name => `${name} is missing in a browser of the baseline`),
    ...optional.filter(name => !found.includes(name)).map(name => `${name} need no longer be listed as optional`),
  ];
}
