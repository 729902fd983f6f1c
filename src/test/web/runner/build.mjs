// Builds what the tests need.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { install, newest, SOURCES } from '../../../main/web/build.mjs';
import { languageFiles } from '../../../main/web/languages.mjs';

const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));
const CLIENT = join(ROOT, 'src/main/web');
export const TESTS = join(ROOT, 'src/test/web');
export const TARGET = join(ROOT, 'target');
export const REPORTS = join(TARGET, 'web-reports');
const BUNDLES = join(TARGET, 'web-tests');

/** Bundles TypeScript of the tests, for Node.js unless the options of esbuild say otherwise. */
export async function bundle(options) {
  install();
  const { build } = await import(pathToFileURL(join(CLIENT, 'node_modules/esbuild/lib/main.js')).href);
  await build({
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node20',
    sourcemap: true,
    // A coverage report must see the code that no test calls.
    treeShaking: !process.env.NODE_V8_COVERAGE,
    nodePaths: [join(CLIENT, 'node_modules')],
    // The paths of tsconfig.json are for the compiler: they lead to another copy of some packages.
    tsconfigRaw: '{}',
    alias: {
      engine: join(CLIENT, 'src/engine'),
      model: join(CLIENT, 'src/model'),
      '@noble/hashes/scrypt.js': join(TESTS, 'scrypt.ts'),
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

/** Returns the files, each with the `script` that Node.js runs: TypeScript is bundled. */
export async function prepareScripts(files) {
  const isTypeScript = ({ path }) => path.endsWith('.ts');
  if (!files.every(isTypeScript)) install(join(TESTS, 'browser'));
  await bundle({
    entryPoints: files.filter(isTypeScript).map(({ name, path }) => ({ in: join(TESTS, path), out: name })),
    outdir: BUNDLES,
    outExtension: { '.js': '.mjs' },
  });
  return files.map(file => ({
    ...file,
    script: isTypeScript(file) ? join(BUNDLES, `${file.name}.mjs`) : join(TESTS, file.path),
  }));
}

/** Builds the jar and the Java tests, unless they are newer than their sources. */
export function buildJar({ servesPage }) {
  const [jar, tests] = [join(TARGET, 'parley.jar'), join(TARGET, 'test-classes/dev')];
  const sources = ['pom.xml', 'src/main/java', 'src/main/resources', 'src/test/java'].map(path => join(ROOT, path));
  if (servesPage) sources.push(...SOURCES);
  if ([jar, tests].every(existsSync) && Math.max(...sources.map(newest)) < newest(jar)) return;
  console.log('Building the node: mvn -DskipTests package');
  const { status } = spawnSync('mvn -B -ntp -q -DskipTests package', { cwd: ROOT, stdio: 'inherit', shell: true });
  if (status !== 0) process.exit(1);
}
