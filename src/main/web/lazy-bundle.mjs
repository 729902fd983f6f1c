/**
 * A plugin for esbuild: what modules load later comes as one file instead of a dozen. Browsers open few connections to
 * a node, and the parts that several of them share would each be a file of its own.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, extname, join, resolve } from 'node:path';

const BUNDLE = 'lazy';
/** Languages stay apart: each user needs one. */
const DYNAMIC = /\bimport\(\s*'(\.[^']+)(?<!\.json)',?\s*\)/g;

const sourcesIn = directory =>
  readdirSync(directory, { withFileTypes: true }).flatMap(entry => {
    const path = join(directory, entry.name);
    return entry.isDirectory() ? sourcesIn(path) : /\.tsx?$/.test(path) ? [path] : [];
  });

export function bundleLazyModules(directory) {
  const modules = new Set();
  for (const source of sourcesIn(directory)) {
    for (const [, path] of readFileSync(source, 'utf8').matchAll(DYNAMIC)) modules.add(resolve(dirname(source), path));
  }
  const names = new Map([...modules].sort().map((module, i) => [module, `part${i}`]));
  return {
    name: BUNDLE,
    setup(build) {
      build.onResolve({ filter: new RegExp(`^${BUNDLE}$`) }, () => ({ path: BUNDLE, namespace: BUNDLE }));
      build.onLoad({ filter: /./, namespace: BUNDLE }, () => ({
        contents: [...names].map(([module, name]) => `export * as ${name} from ${JSON.stringify(module)};`).join('\n'),
        resolveDir: directory,
      }));
      build.onLoad({ filter: /\.tsx?$/, namespace: 'file' }, ({ path }) => ({
        contents: readFileSync(path, 'utf8').replace(
          DYNAMIC,
          (_, module) => `import('${BUNDLE}').then(all => all.${names.get(resolve(dirname(path), module))})`,
        ),
        loader: extname(path).slice(1),
      }));
    },
  };
}
