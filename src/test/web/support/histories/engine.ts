/** The page's engine as a function of its globals, so that each tab has its own network, disk and neighbours. */
import 'fake-indexeddb/auto';
import { setMaxListeners } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import type { clocksOf } from 'engine/base/environment';
import type { openParley } from 'engine/index';
import type { Database } from 'engine/store/database';
import type { PushReader } from 'engine/views/push/push-reader';
import type { receiveInBackground } from 'engine/worker-replica';
import { secp256k1 } from '../fast-signatures';

declare const SOURCES: string;

const NAMES = ['fetch', 'indexedDB', 'BroadcastChannel', 'navigator', 'addEventListener'] as const;

export type Globals = Record<(typeof NAMES)[number], unknown>;

// Many parts of the engine listen for its end.
setMaxListeners(50);

const require = createRequire(join(SOURCES, 'engine/index.ts'));
const { outputFiles } = require('esbuild').buildSync({
  stdin: {
    contents: ['index', 'store/database', 'base/environment', 'worker-replica', 'views/push/push-reader']
      .map(name => `export * from './engine/${name}';`)
      .join(''),
    resolveDir: SOURCES,
  },
  bundle: true,
  write: false,
  platform: 'node',
  format: 'cjs',
  target: 'node26',
  supported: { 'dynamic-import': false },
  // All tabs share these, with their precomputed tables.
  external: ['@noble/*', '@scure/*', '@panva/*', '@preact/*', 'hpke'],
  logLevel: 'error',
});

/** Stack traces name the lines of this text. */
export const ENGINE: string = outputFiles[0].text;

const run = compileFunction(ENGINE, ['module', 'require', 'globalThis', ...NAMES], { filename: 'engine.js' });

const libraries = (name: string) => (name === '@noble/curves/secp256k1.js' ? { secp256k1 } : require(name));

export interface Engine {
  readonly openParley: typeof openParley;
  readonly receiveInBackground: typeof receiveInBackground;
  readonly PushReader: typeof PushReader;
  readonly Database: typeof Database;
  readonly clocksOf: typeof clocksOf;
}

export function engineWith(globals: Partial<Globals>): Engine {
  const module = { exports: {} as Engine };
  run(module, libraries, globals, ...NAMES.map(name => globals[name]));
  return module.exports;
}
