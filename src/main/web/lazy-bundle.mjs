/**
 * A plugin for esbuild: what modules load later comes as one file instead of a dozen. Browsers open few connections to a
 * node, and the parts that several of them share would each be a file of its own.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, extname, join, resolve } from 'node:path';

const TOGETHER = 'everything-later';
/** Languages stay apart: each user needs one. */
const DYNAMIC = /\bimport\(\s*'(\.[^']+)(?<!\.json)',?\s*\)/g;

const sourcesIn = directory =>
  readdirSync(directory, { withFileTypes: true }).flatMap(entry => {
    const path = join(directory, entry.name);
    return entry.isDirectory() ? sourcesIn(path) : /\.tsx?$/.test(path) ? [path] : [];
  });

export function loadTogether(directory) {
  const modules = new Set();
  for (const source of sourcesIn(directory)) {
    for (const [, path] of readFileSync(source, 'utf8').matchAll(DYNAMIC)) modules.add(resolve(dirname(source), path));
  }
  const names = new Map([...modules].sort().map((module, i) => [module, `part${i}`]));
  return {
    name: TOGETHER,
    setup(build) {
      build.onResolve({ filter: new RegExp(`^${TOGETHER}$`) }, () => ({ path: TOGETHER, namespace: TOGETHER }));
      build.onLoad({ filter: /./, namespace: TOGETHER }, () => ({
        contents: [...names].map(([module, name]) => `export * as ${name} from ${JSON.stringify(module)};`).join('\n'),
        resolveDir: directory,
      }));
      build.onLoad({ filter: /\.tsx?$/, namespace: 'file' }, ({ path }) => ({
        contents: readFileSync(path, 'utf8').replace(
          DYNAMIC,
          (_, module) => `import('${TOGETHER}').then(all => all.${names.get(resolve(dirname(path), module))})`,
        ),
        loader: extname(path).slice(1),
      }));
    },
  };
}
