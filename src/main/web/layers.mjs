// Checks the imports of the web client: node layers.mjs. Imports of types and `import()` count too.
// - The engine imports only from the same or a lower layer, never from the UI, and without cycles.
// - A folder of the UI imports only from those before it in `UI_FOLDERS`.
// - Only the registry imports from the folders of a feature.
// - Only the rules and the store decide whether a record counts.
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

/** The folders of the engine, from the bottom up. The files beside them are the top layer, which wires the others up. */
const LAYERS = ['base', 'browser', 'protocol', 'store', 'sync', 'features', 'views'];
/** The folders of the UI, from the bottom up. The files beside them are the top layer, which wires the others up. */
const UI_FOLDERS = [
  // Texts, routes and hooks, which render nothing.
  ['shared'],
  // Controls that know no feature and no screen.
  ['components'],
  // What several screens and features show.
  ['widgets/status'],
  ['widgets/recovery'],
  ['widgets/people'],
  ['widgets/text'],
  ['widgets/emoji'],
  ['widgets/files'],
  ['widgets/profile-photo'],
  ['widgets/messages'],
  ['widgets/search'],
  ['widgets/notifications'],
  ['widgets/invitations'],
  ['widgets/club'],
  ['features', 'registry'],
  ['screens/admin'],
  ['screens/welcome'],
  ['screens/settings'],
  ['screens/new-chat'],
  ['screens/chat'],
  ['screens/list'],
];
const IMPORT = /\b(?:from|import)[\s(]+'(\.[^']*)'/g;
const SUFFIXES = ['', '.ts', '.tsx', '/index.ts', '/index.tsx'];

/** Names from which a caller could assemble its own conditions, with the folders that must not use them. */
const RESTRICTED = [
  { name: /\bhasRow\b/, isBarred: file => !file.startsWith('engine/store/'), instead: 'shownOf' },
  { name: /import \{[^}]*\bviewOf\b/, isBarred: file => /^(engine\/views|ui)\//.test(file), instead: 'shownOf' },
  { name: /\bfacts\.(retiredSince|isBlocked)\b/, isBarred: file => !file.endsWith('/standing.ts'), instead: 'counts' },
];

const root = new URL('src/', import.meta.url);
const files = readdirSync(root, { recursive: true })
  .map(path => path.replaceAll('\\', '/'))
  .filter(path => /\.(tsx?|css)$/.test(path));

const importsOf = file =>
  [...readFileSync(new URL(file, root), 'utf8').matchAll(IMPORT)].flatMap(([, relative]) => {
    const name = posix.join(posix.dirname(file), relative);
    return SUFFIXES.map(suffix => name + suffix).find(one => files.includes(one)) ?? [];
  });

const isRegistry = file => file.startsWith('registry/');
const isUi = file => file.startsWith('ui/') || ['registry/ui.ts', 'registry/notifications.ts'].includes(file);
const isEngine = file => file.startsWith('engine/') || (isRegistry(file) && file.endsWith('.ts') && !isUi(file));
const folderOf = file => file.match(/^(?:engine|ui)\/features\/([^/]+)\//)?.[1];

/** A feature is a folder from which the registry imports more than the interfaces in a `feature.ts`. */
const registered = files.filter(isRegistry).flatMap(importsOf);
const features = new Set(registered.flatMap(file => (file.endsWith('/feature.ts') ? [] : (folderOf(file) ?? []))));

function layerOf(file) {
  const isFormat = features.has(folderOf(file)) && file.endsWith('/format.ts');
  if (isFormat || file === 'registry/formats.ts') return LAYERS.indexOf('protocol');
  if (isRegistry(file)) return LAYERS.indexOf('features');
  const [, folder, rest] = file.split('/');
  return rest ? LAYERS.indexOf(folder) : LAYERS.length;
}

/** Returns the index in `UI_FOLDERS`. A feature's `notification.ts` is lower, since the service worker uses it too. */
function uiLayerOf(file) {
  const isNotification = file === 'registry/notifications.ts' || /^ui\/features\/[^/]+\/notification\.ts$/.test(file);
  const path = isNotification ? 'widgets/notifications/' : file.replace(/^ui\//, '');
  if (!path.includes('/')) return UI_FOLDERS.length;
  return UI_FOLDERS.findIndex(folders => folders.some(folder => path.startsWith(`${folder}/`)));
}

const problems = [];
const checked = new Set();

/** @param path the import chain that has led to this file, for cycle detection */
function checkLayers(file, path) {
  if (path.includes(file)) problems.push(`import cycle: ${[...path.slice(path.indexOf(file)), file].join(' -> ')}`);
  if (checked.has(file)) return;
  checked.add(file);
  if (layerOf(file) < 0) problems.push(`${file} is in no layer`);
  for (const target of importsOf(file)) {
    if (isUi(target)) problems.push(`${file} imports ${target} from the UI`);
    if (!isEngine(target)) continue;
    if (layerOf(target) > layerOf(file)) problems.push(`${file} imports ${target} from a higher layer`);
    else checkLayers(target, [...path, file]);
  }
}

function checkUiLayers(file) {
  if (uiLayerOf(file) < 0) problems.push(`${file} is in no layer`);
  for (const target of importsOf(file).filter(isUi))
    if (uiLayerOf(target) > uiLayerOf(file)) problems.push(`${file} imports ${target} from a higher layer`);
}

function checkFeatures(file) {
  for (const target of importsOf(file))
    if (features.has(folderOf(target)) && folderOf(target) !== folderOf(file))
      problems.push(`${file} imports ${target}, but only the registry may import a feature`);
}

function checkNames(file) {
  const source = readFileSync(new URL(file, root), 'utf8');
  for (const { name, isBarred, instead } of RESTRICTED)
    if (isBarred(file) && name.test(source)) problems.push(`${file} must use ${instead} instead of ${name}`);
}

for (const file of files) {
  checkNames(file);
  if (isEngine(file)) checkLayers(file, []);
  if (isUi(file)) checkUiLayers(file);
  if (!isRegistry(file)) checkFeatures(file);
}
for (const problem of problems) console.error(problem);
process.exitCode = problems.length > 0 ? 1 : 0;
