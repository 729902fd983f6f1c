/**
 * A plugin for esbuild that joins the modules behind `import()` into a few bundles. Left alone, esbuild makes a file of
 * each, and of each part that several of them share; but browsers open only a few connections to a node.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, extname, join, relative, resolve, sep } from 'node:path';

/** The entry modules of the initial bundle. */
const FIRST = ['ui/app', 'ui/uncaught-errors', 'engine/index'];

/**
 * The lazy bundles, in the order in which users need them. A module belongs to the first whose pattern matches its
 * path.
 */
const BUNDLES = [
  // The modules that every signed-in user needs at startup.
  [
    'chats',
    /^ui\/(main-layout|hosted)|^engine\/(user|sync\/e2ee|features\/(actions\/(messages|look-up)|files|keys\/new-account|push\/subscription))/,
  ],
  ['screens', /^(?!.*(operator|screens\/admin$|\/calls\/))/],
  ['calls', /\/calls\/(?!operator)/],
  ['operator', /operator|screens\/admin$/],
];

const DYNAMIC = /\bimport\(\s*'(\.[^']+)',?\s*\)/g;

const sourcesIn = directory =>
  readdirSync(directory, { withFileTypes: true }).flatMap(entry => {
    const path = join(directory, entry.name);
    return entry.isDirectory() ? sourcesIn(path) : /\.tsx?$/.test(path) ? [path] : [];
  });

/** @param apart the file names of the separately built scripts, by module */
export function bundleLazyModules(directory, apart) {
  const moduleOf = (source, path) => relative(directory, resolve(dirname(source), path)).replaceAll(sep, '/');
  const imported = sourcesIn(directory).flatMap(source =>
    [...readFileSync(source, 'utf8').matchAll(DYNAMIC)].map(([, path]) => moduleOf(source, path)),
  );
  const modules = [...new Set(imported)].filter(module => !apart[module]).sort();
  const bundleOf = module => BUNDLES.findIndex(([, pattern]) => pattern.test(module));
  const nameOf = module => `part${modules.indexOf(module)}`;

  // A bundle that cannot be fetched fails with `NotLoaded`, which is an expected error.
  const handlerImport = `import { notLoaded as bundleNotLoaded } from ${JSON.stringify(join(directory, 'engine/base/errors'))};`;

  /** Each bundle imports all earlier ones, so that esbuild does not split shared code into further chunks. */
  const contentsOf = bundle =>
    [
      ...[...FIRST, ...modules.filter(module => bundleOf(module) < bundle)].map(module => `import './${module}';`),
      ...modules
        .filter(module => bundleOf(module) === bundle)
        .map(module => `export * as ${nameOf(module)} from './${module}';`),
    ].join('\n');

  return {
    name: 'lazy-bundle',
    setup(build) {
      build.onResolve({ filter: /^bundle:/ }, ({ path }) => ({ path: path.split(':')[1], namespace: 'bundle' }));
      build.onResolve({ filter: /^apart:/ }, ({ path }) => ({ path: `./${path.split(':')[1]}`, external: true }));
      build.onLoad({ filter: /./, namespace: 'bundle' }, ({ path }) => ({
        contents: contentsOf(BUNDLES.findIndex(([name]) => name === path)),
        resolveDir: directory,
      }));
      build.onLoad({ filter: /\.tsx?$/, namespace: 'file' }, ({ path }) => {
        const source = readFileSync(path, 'utf8');
        const changed = source.replace(DYNAMIC, (_, target) => {
          const module = moduleOf(path, target);
          if (apart[module]) return `import('apart:${apart[module]}').catch(bundleNotLoaded)`;
          return `import('bundle:${BUNDLES[bundleOf(module)][0]}').then(all => all.${nameOf(module)}, bundleNotLoaded)`;
        });
        return { contents: changed === source ? source : changed + handlerImport, loader: extname(path).slice(1) };
      });
    },
  };
}
