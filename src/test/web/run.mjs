// Runs the tests of the web client: node run.mjs [FILE…]. Those that need a node find its address in PARLEY_NODES,
// and those for a private network the link of its first admin in PARLEY_FIRST_LINK, or with two nodes in
// PARLEY_TWO_NODES_LINK.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const here = dirname(fileURLToPath(import.meta.url));
const client = join(here, '../../main/web');
const { checkTypes, install } = await import(pathToFileURL(join(client, 'build.mjs')).href);

install();
checkTypes(here);
const { build } = await import(pathToFileURL(join(client, 'node_modules/esbuild/lib/main.js')).href);
const directory = mkdtempSync(join(tmpdir(), 'parley-client-'));
const named = process.argv.slice(2).map(name => basename(name).replace(/(\.test)?(\.ts)?$/, '.test.ts'));
const files = named.length > 0 ? named : readdirSync(here).filter(name => name.endsWith('.test.ts'));
// All files run in one process, a suite each, so that the engine is loaded and compiled only once.
const suites = files.map(name => `describe('${name}', () => void require('./${name}'));`);
const bundle = join(directory, 'all.test.mjs');
try {
  await build({
    stdin: { contents: ["import { describe } from 'node:test';", ...suites].join('\n'), resolveDir: here },
    outfile: bundle,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node20',
    sourcemap: 'inline',
    nodePaths: [join(client, 'node_modules')],
    // The paths of tsconfig.json are for the compiler: they lead to another copy of some packages.
    tsconfigRaw: '{}',
    alias: {
      engine: join(client, 'src/engine'),
      model: join(client, 'src/model'),
      '@noble/hashes/scrypt.js': join(here, 'scrypt.ts'),
    },
    define: {
      VECTORS: JSON.stringify(join(here, '../resources/vectors')),
      SOURCES: JSON.stringify(join(client, 'src')),
    },
    logLevel: 'warning',
  });
  const { status } = spawnSync(process.execPath, ['--enable-source-maps', '--test-reporter=spec', bundle], {
    stdio: 'inherit',
  });
  process.exitCode = status ?? 1;
} finally {
  rmSync(directory, { recursive: true, force: true });
}
