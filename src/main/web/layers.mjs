// Checks that the engine imports only from the same or a lower layer, and that no files import each other in a circle.
// Imports of types and `import()` count too: node layers.mjs
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

/** The folders of the engine, from the bottom up. The files beside them are the top layer, which wires the others up. */
const LAYERS = ['base', 'browser', 'protocol', 'store', 'sync', 'features', 'views'];
const IMPORT = /\b(?:from|import)[\s(]+'(\.[^']*)'/g;

const engine = new URL('src/engine/', import.meta.url);
const files = readdirSync(engine, { recursive: true })
  .map(path => path.replaceAll('\\', '/'))
  .filter(path => path.endsWith('.ts'));

const layerOf = file => (file.includes('/') ? LAYERS.indexOf(file.split('/')[0]) : LAYERS.length);

const problems = [];
const checked = new Set();

/** @param path the files whose imports have led here */
function check(file, path) {
  if (path.includes(file)) problems.push(`a circle: ${[...path.slice(path.indexOf(file)), file].join(' -> ')}`);
  if (checked.has(file)) return;
  checked.add(file);
  if (layerOf(file) < 0) problems.push(`${file} is in no layer`);
  for (const [, relative] of readFileSync(new URL(file, engine), 'utf8').matchAll(IMPORT)) {
    const name = posix.join(posix.dirname(file), relative);
    if (name.startsWith('../ui/')) problems.push(`${file} imports ${name} from the interface`);
    const target = [name, `${name}.ts`, posix.join(name, 'index.ts')].find(one => files.includes(one));
    if (!target) continue;
    if (layerOf(target) > layerOf(file)) problems.push(`${file} imports ${target} from a higher layer`);
    else check(target, [...path, file]);
  }
}

for (const file of files) check(file, []);
for (const problem of problems) console.error(problem);
process.exitCode = problems.length > 0 ? 1 : 0;
