// Serves the interface with sample people, under the policy that the node sends.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { lowerCss, TARGET } from '../../../../main/web/baseline.mjs';
import { emojiList } from '../../../../main/web/emoji.mjs';
import { drawIcons } from '../../../../main/web/icons.mjs';
import { languageFiles } from '../../../../main/web/languages.mjs';
import { CLIENT, loadEsbuild } from '../../runner/build.mjs';

const here = dirname(fileURLToPath(import.meta.url));

export const POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "connect-src 'self'",
  "img-src 'self' data: blob:",
  "media-src 'self' blob:",
  "manifest-src 'self'",
  "worker-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
  'trusted-types parley-worker',
].join('; ');

const ICONS = drawIcons();

const TYPES = {
  js: 'text/javascript',
  json: 'application/json',
  css: 'text/css',
  png: 'image/png',
  svg: 'image/svg+xml',
  webmanifest: 'application/manifest+json',
};

/** The options of esbuild for a page that is served from memory. */
export const PAGE_OPTIONS = {
  outdir: '/client',
  write: false,
  bundle: true,
  splitting: true,
  format: 'esm',
  target: TARGET,
  jsx: 'automatic',
  jsxImportSource: 'preact',
  nodePaths: [join(CLIENT, 'node_modules')],
  // The paths of tsconfig.json are for the compiler: they lead to another copy of some packages.
  tsconfigRaw: '{}',
  alias: {
    engine: join(CLIENT, 'src/engine'),
    model: join(CLIENT, 'src/model'),
    operator: join(CLIENT, 'src/operator'),
    ui: join(CLIENT, 'src/ui'),
  },
  plugins: [emojiList, languageFiles, lowerCss],
  logLevel: 'warning',
};

/** Returns the files that need no bundling, by URL path. */
export async function staticFiles() {
  const files = new Map();
  files.set('/', await readFile(join(CLIENT, 'public/index.html')));
  for (const name of ['manifest.webmanifest', 'iphone.webmanifest'])
    files.set(`/client/${name}`, await readFile(join(CLIENT, 'public', name)));
  files.set('/favicon.svg', await readFile(join(CLIENT, '../resources/web/favicon.svg')));
  for (const [name, bytes] of Object.entries(ICONS)) files.set(`/client/${name}`, bytes);
  return files;
}

export function sendFile(response, path, content) {
  response.statusCode = content ? 200 : 404;
  response.setHeader('Content-Type', TYPES[path.split('.').at(-1)] ?? 'text/html');
  response.setHeader('Content-Security-Policy', POLICY);
  response.end(content);
}

/** Resolves to its `address`, and `close`. `script` is what the page runs. */
export async function serveSample(script = 'page.ts') {
  const { build } = await loadEsbuild();
  const entryPoints = { main: join(here, script), style: join(CLIENT, 'src/style.css') };
  const { outputFiles } = await build({ ...PAGE_OPTIONS, entryPoints });
  const files = await staticFiles();
  for (const { path, contents } of outputFiles) files.set(path, contents);
  const server = createServer((request, response) => {
    const path = new URL(request.url, 'http://localhost').pathname;
    sendFile(response, path, files.get(path));
  });
  await new Promise(resolve => server.listen(0, '127.0.0.1', resolve));
  return { address: `http://127.0.0.1:${server.address().port}/`, close: () => server.close() };
}
