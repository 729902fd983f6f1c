// Builds the web client: node build.mjs [DIRECTORY]. Does nothing if the output is newer than all sources.
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { lowerCss, TARGET } from './baseline.mjs';
import { emojiList } from './emoji.mjs';
import { drawIcons } from './icons.mjs';
import { languageFiles } from './languages.mjs';
import { bundleLazyModules } from './lazy-bundle.mjs';

const home = dirname(fileURLToPath(import.meta.url));

const MAVEN_TARGET = resolve(home, '../../../target');

const FAVICON = '../resources/web/favicon.svg';

/** The inputs of the build, for the up-to-date check. */
export const SOURCES = [
  'src',
  'public',
  'licences',
  'package-lock.json',
  'baseline.mjs',
  'build.mjs',
  'compatibility.mjs',
  'emoji.mjs',
  'icons.mjs',
  'languages.mjs',
  'lazy-bundle.mjs',
  'tsconfig.json',
  FAVICON,
].map(name => join(home, name));

/** The time of the last change in a file or a directory. */
export const newest = path => {
  const found = statSync(path);
  return found.isDirectory()
    ? Math.max(found.mtimeMs, ...readdirSync(path).map(name => newest(join(path, name))))
    : found.mtimeMs;
};

/** Installs the packages of a directory's lock file, unless they are there. */
export function install(directory = home) {
  const [major] = process.versions.node.split('.');
  if (Number(major) < 26) throw new Error(`the web client needs Node.js 26 or newer, here is ${process.version}`);
  const installed = join(directory, 'node_modules', '.installed-from');
  const lock = readFileSync(join(directory, 'package-lock.json'), 'utf8');
  if (existsSync(installed) && readFileSync(installed, 'utf8') === lock) return;
  const npm = process.platform === 'win32' ? 'npm.cmd' : 'npm';
  execFileSync(npm, ['ci', '--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund'], {
    cwd: directory,
    stdio: ['ignore', 'ignore', 'inherit'],
    shell: npm === 'npm.cmd',
  });
  writeFileSync(installed, lock);
}

/** Type-checks a directory that has a tsconfig.json. */
export function checkTypes(directory) {
  const compiler = join(home, 'node_modules/typescript/bin/tsc');
  if (spawnSync(process.execPath, [compiler, '-p', directory], { stdio: 'inherit' }).status !== 0) process.exit(1);
}

const LICENCE_FILES = ['LICENSE', 'LICENSE.md', 'LICENSE.txt', 'license'];

/** The licences of the packages that the client contains parts of. */
function licences(inputs) {
  const packages = new Set(
    Object.keys(inputs).flatMap(path => path.match(/node_modules\/((?:@[^/]+\/)?[^/]+)/)?.[1] ?? []),
  );
  return [...packages]
    .sort()
    .map(name => {
      const read = file => readFileSync(join(home, 'node_modules', name, file), 'utf8');
      const has = file => existsSync(join(home, 'node_modules', name, file));
      const { version, license } = JSON.parse(read('package.json'));
      // Some packages leave the text of their licence out, and the MPL asks for a notice that leads to the source code.
      const kept = join(home, 'licences', `${name}.txt`);
      const text = existsSync(kept) ? readFileSync(kept, 'utf8') : read(LICENCE_FILES.find(has));
      return `${name} ${version} (${license})\n\n${text.trim()}\n`;
    })
    .join('\n\n');
}

const hashOf = path => createHash('sha256').update(readFileSync(path)).digest('base64');

const isMap = name => name.endsWith('.map');

/** Source maps are for reading a user's diagnostics. They stay out of the jar. */
function moveSourceMaps(directory) {
  const maps = join(MAVEN_TARGET, 'source-maps');
  mkdirSync(maps, { recursive: true });
  for (const name of readdirSync(directory).filter(isMap)) {
    copyFileSync(join(directory, name), join(maps, name));
    rmSync(join(directory, name));
  }
}

/** Files that are shorter than this are served uncompressed. */
const MIN_GZIP_BYTES = 1024;

/** Writes the compressed copy of a file, and returns its line of `files.txt`: its name and its ETag. */
function prepareForServing(directory, name) {
  const content = readFileSync(join(directory, name));
  if (content.length >= MIN_GZIP_BYTES) writeFileSync(join(directory, `${name}.gz`), gzipSync(content, { level: 9 }));
  return `${name} ${createHash('sha256').update(content).digest('hex').slice(0, 24)}\n`;
}

async function checkCompatibility(directory, style) {
  const { compatibilityProblems } = await import('./compatibility.mjs');
  const read = name => readFileSync(join(directory, name), 'utf8');
  const scripts = readdirSync(directory).filter(name => name.endsWith('.js'));
  const problems = compatibilityProblems(scripts.map(read), read(style));
  if (problems.length === 0) return;
  console.error([...problems, 'See src/main/web/compatibility.mjs.'].join('\n'));
  process.exit(1);
}

async function build(directory) {
  const list = join(directory, 'files.txt');
  if (existsSync(list) && Math.max(...SOURCES.map(newest)) < statSync(list).mtimeMs) return;
  install();
  checkTypes(home);
  const { build: bundle } = await import('esbuild');
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });

  const options = {
    absWorkingDir: home,
    bundle: true,
    minify: true,
    // Inline licence comments are smaller than the default, which lists the path of each file that has one.
    legalComments: 'inline',
    format: 'esm',
    charset: 'utf8',
    target: TARGET,
    assetNames: '[name]-[hash]',
    metafile: true,
    sourcemap: 'external',
    logLevel: 'warning',
  };
  const { metafile: boxWorker } = await bundle({
    ...options,
    entryPoints: ['src/box-worker.ts'],
    entryNames: '[name]-[hash]',
    format: 'iife',
    outdir: directory,
  });
  const { metafile: converter } = await bundle({
    ...options,
    entryPoints: ['src/ui/widgets/files/media/convert.ts'],
    entryNames: '[name]-[hash]',
    outdir: directory,
  });
  // The page does not load this script: `SearchIndex` serves it with the documentation.
  const { metafile: docsSearch } = await bundle({
    ...options,
    entryPoints: ['src/docs-search.ts'],
    format: 'iife',
    globalName: 'DocsSearch',
    outdir: directory,
  });
  const [boxWorkerName, converterName] = [boxWorker, converter].map(({ outputs }) =>
    basename(Object.keys(outputs).find(path => !isMap(path))),
  );
  const define = { BOX_WORKER: JSON.stringify(`client/${boxWorkerName}`) };
  const { metafile } = await bundle({
    ...options,
    define,
    entryPoints: ['src/main.tsx', 'src/style.css'],
    entryNames: '[name]-[hash]',
    chunkNames: '[name]-[hash]',
    splitting: true,
    outdir: directory,
    jsx: 'automatic',
    jsxImportSource: 'preact',
    plugins: [
      bundleLazyModules(join(home, 'src'), { 'ui/widgets/files/media/convert': converterName }),
      emojiList,
      languageFiles,
      lowerCss,
    ],
  });
  const outputs = Object.entries(metafile.outputs)
    .filter(([path]) => !isMap(path))
    .map(([path, output]) => ({
      name: basename(path),
      source: output.entryPoint,
      imports: output.imports.filter(({ kind }) => kind === 'import-statement').map(({ path }) => basename(path)),
    }));
  const built = source => outputs.find(output => output.source === source);
  const inputs = { ...metafile.inputs, ...converter.inputs, ...docsSearch.inputs };
  writeFileSync(join(directory, 'licences.txt'), licences(inputs));
  const others = readdirSync(join(home, 'public')).filter(name => name !== 'index.html');
  const icons = drawIcons();
  for (const [name, bytes] of Object.entries(icons)) writeFileSync(join(directory, name), bytes);
  const names = [
    ...outputs.map(output => output.name),
    boxWorkerName,
    converterName,
    ...others,
    ...Object.keys(icons),
  ].sort();
  for (const name of others) copyFileSync(join(home, 'public', name), join(directory, name));

  const main = built('src/main.tsx');
  const style = built('src/style.css');
  // Without the integrity hash, a tampered script would run for as long as the browser's HTTP cache keeps it.
  const checked = name => `"client/${name}" integrity="sha256-${hashOf(join(directory, name))}"`;
  // Preloading lets the browser fetch the main script's imports in parallel with it.
  const preloads = main.imports.map(name => `  <link rel="modulepreload" href=${checked(name)}>\n  `);
  const index = readFileSync(join(home, 'public/index.html'), 'utf8')
    .replace('"client/main.js"', checked(main.name))
    .replace('"client/style.css"', checked(style.name))
    .replace('</head>', `${preloads.join('')}</head>`);
  writeFileSync(join(directory, 'index.html'), index);

  const hashes = { '': hashOf(join(directory, 'index.html')), 'favicon.svg': hashOf(join(home, FAVICON)) };
  // The browser fetches the list of emoji when the picker is first opened.
  for (const name of names.filter(name => !/^emoji-\w+\.json$/.test(name)))
    hashes[`client/${name}`] = hashOf(join(directory, name));
  await bundle({
    ...options,
    entryPoints: ['src/worker.ts'],
    plugins: [languageFiles],
    format: 'iife',
    outdir: directory,
    define: { ...define, FILES: JSON.stringify(hashes), CONVERTER: JSON.stringify(`client/${converterName}`) },
  });
  moveSourceMaps(directory);
  await checkCompatibility(directory, style.name);
  writeFileSync(list, ['worker.js', ...names].map(name => prepareForServing(directory, name)).join(''));
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const directory = resolve(process.argv[2] ?? join(MAVEN_TARGET, 'web-client'));
  if (!directory.startsWith(MAVEN_TARGET + sep)) {
    console.error(`The build empties its directory, so that must be below ${MAVEN_TARGET}, unlike ${directory}.`);
    process.exit(2);
  }
  await build(directory);
  console.log(`The web client is in ${directory}`);
}
