// Serves the interface with sample people, under the policy that the node sends.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { emojiList } from '../../../main/web/emoji.mjs';
import { drawIcons } from '../../../main/web/icons.mjs';
import { languageFiles } from '../../../main/web/languages.mjs';

const here = dirname(fileURLToPath(import.meta.url));
const client = join(here, '../../../main/web');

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

const TYPES = {
  js: 'text/javascript',
  json: 'application/json',
  css: 'text/css',
  png: 'image/png',
  svg: 'image/svg+xml',
  webmanifest: 'application/manifest+json',
};

async function bundle(script) {
  const { build } = await import(pathToFileURL(join(client, 'node_modules/esbuild/lib/main.js')).href);
  const { outputFiles } = await build({
    entryPoints: { main: join(here, script), style: join(client, 'src/style.css') },
    outdir: '/client',
    write: false,
    bundle: true,
    splitting: true,
    format: 'esm',
    target: 'es2022',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    nodePaths: [join(client, 'node_modules')],
    // The paths of tsconfig.json are for the compiler: they lead to another copy of some packages.
    tsconfigRaw: '{}',
    alias: {
      engine: join(client, 'src/engine'),
      model: join(client, 'src/model'),
      operator: join(client, 'src/operator'),
      ui: join(client, 'src/ui'),
    },
    plugins: [emojiList, languageFiles],
    logLevel: 'warning',
  });
  return new Map(outputFiles.map(file => [file.path, file.contents]));
}

/** Resolves to its `address`, and `close`. `script` is what the page runs. */
export async function serveSample(script = 'page.ts') {
  const files = await bundle(script);
  files.set('/', await readFile(join(client, 'public/index.html')));
  for (const name of ['manifest.webmanifest', 'iphone.webmanifest'])
    files.set(`/client/${name}`, await readFile(join(client, 'public', name)));
  files.set('/favicon.svg', await readFile(join(client, '../resources/web/favicon.svg')));
  for (const [name, bytes] of Object.entries(drawIcons())) files.set(`/client/${name}`, bytes);
  const server = createServer((request, response) => {
    const path = new URL(request.url, 'http://localhost').pathname;
    const file = files.get(path);
    response.statusCode = file ? 200 : 404;
    response.setHeader('Content-Type', TYPES[path.split('.').at(-1)] ?? 'text/html');
    response.setHeader('Content-Security-Policy', POLICY);
    response.end(file);
  });
  await new Promise(resolve => server.listen(0, '127.0.0.1', resolve));
  return { address: `http://127.0.0.1:${server.address().port}/`, close: () => server.close() };
}
