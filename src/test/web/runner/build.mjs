// Builds what the tests need.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { install, newest, SOURCES } from '../../../main/web/build.mjs';
import { languageFiles } from '../../../main/web/languages.mjs';

const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));
export const CLIENT = join(ROOT, 'src/main/web');
export const TESTS = join(ROOT, 'src/test/web');
export const TARGET = join(ROOT, 'target');
export const REPORTS = join(TARGET, 'web-reports');
const BUNDLES = join(TARGET, 'web-tests');

export function loadEsbuild() {
  install();
  return import(pathToFileURL(join(CLIENT, 'node_modules/esbuild/lib/main.js')).href);
}

/** Bundles TypeScript of the tests, for Node.js unless the options of esbuild say otherwise. */
export async function bundle(options) {
  const { build } = await loadEsbuild();
  await build({
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    sourcemap: true,
    // c8 would count code that is not in the bundle as covered.
    treeShaking: !process.env.NODE_V8_COVERAGE,
    nodePaths: [join(CLIENT, 'node_modules')],
    // The paths of tsconfig.json are for the compiler: they lead to another copy of some packages.
    tsconfigRaw: '{}',
    alias: {
      engine: join(CLIENT, 'src/engine'),
      model: join(CLIENT, 'src/model'),
      '@noble/hashes/scrypt.js': join(TESTS, 'support/scrypt.ts'),
    },
    define: {
      VECTORS: JSON.stringify(join(TESTS, '../resources/vectors')),
      SOURCES: JSON.stringify(join(CLIENT, 'src')),
    },
    plugins: [languageFiles],
    logLevel: 'warning',
    ...options,
  });
}

/** A plugin for esbuild that replaces the engine's secp256k1 with fast-signatures.ts. */
export const fastSignatures = {
  name: 'fast-signatures',
  setup(build) {
    build.onResolve({ filter: /^@noble\/curves\/secp256k1/ }, ({ importer }) =>
      importer.startsWith(join(CLIENT, 'src')) ? { path: join(TESTS, 'support/fast-signatures.ts') } : undefined,
    );
  },
};

/** Tests of attacks and of vectors use the cryptography that is shipped. */
const needsRealSignatures = ({ name, path }) =>
  name.endsWith('attacks') || readFileSync(join(TESTS, path), 'utf8').includes("/support/vectors'");

/** Returns the files, each with the `script` that Node.js runs: TypeScript is bundled. */
export async function prepareScripts(files) {
  const isTypeScript = ({ path }) => path.endsWith('.ts');
  const bundleFiles = (selected, plugins) =>
    bundle({
      entryPoints: selected.filter(isTypeScript).map(({ name, path }) => ({ in: join(TESTS, path), out: name })),
      outdir: BUNDLES,
      outExtension: { '.js': '.mjs' },
      // In a single bundle, c8 would count a lazy module that is never loaded as covered.
      splitting: Boolean(process.env.NODE_V8_COVERAGE),
      plugins,
    });
  const exact = files.filter(needsRealSignatures);
  const others = files.filter(file => !exact.includes(file));
  await bundleFiles(exact, [languageFiles]);
  await bundleFiles(others, [languageFiles, fastSignatures]);
  return files.map(file => ({
    ...file,
    script: isTypeScript(file) ? join(BUNDLES, `${file.name}.mjs`) : join(TESTS, file.path),
  }));
}

const isNewer = (output, inputs) => existsSync(output) && Math.max(...inputs.map(newest)) < newest(output);

/**
 * Returns the JVM flags that load the node and the Java test classes. They name the fat jar if it is up to date.
 * Otherwise only the changed classes are compiled, which takes seconds instead of minutes.
 */
export function prepareClasses({ servesPage }) {
  const sources = ['pom.xml', 'src/main/java', 'src/main/resources', 'src/test/java'].map(path => join(ROOT, path));
  if (servesPage) sources.push(...SOURCES);

  const jar = join(TARGET, 'parley.jar');
  const tests = join(TARGET, 'test-classes');
  if (isNewer(jar, sources) && existsSync(join(tests, 'dev'))) {
    const archive = join(TARGET, 'class-archive/parley.jsa');
    const flags = ['-cp', [jar, tests].join(delimiter)];
    return isNewer(archive, [jar]) ? [`-XX:SharedArchiveFile=${archive}`, ...flags] : flags;
  }

  const classPath = join(TARGET, 'incremental/class-path.txt');
  if (!isNewer(classPath, sources)) {
    const command = 'mvn -B -ntp -q -Pincremental process-test-classes';
    console.log(`Compiling what has changed, which takes minutes the first time: ${command}`);
    if (spawnSync(command, { cwd: ROOT, stdio: 'inherit', shell: true }).status !== 0) process.exit(1);
  }
  return ['-cp', readFileSync(classPath, 'utf8')];
}
