// Serves the page from its sources, proxies all other requests to a node, and reloads open pages after an edit.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { newest } from '../../../main/web/build.mjs';
import { PAGE_OPTIONS, sendFile, staticFiles } from '../browser/sample/server.mjs';
import { CLIENT, loadEsbuild } from '../runner/build.mjs';

/** Polling costs little. The watch mode of esbuild can take two seconds to notice an edit. */
const POLL_MS = 100;

/** The page polls too: an event stream in each tab would use up the browser's six connections to the server. */
const reloadScript = version => `
  setInterval(async () => {
    const response = await fetch('/dev/version').catch(() => undefined);
    if (response?.ok && (await response.text()) !== '${version}') location.reload();
  }, ${POLL_MS});`;

/** Keeps the large video converter out of the page's bundle, as the real build does. */
const separateConverter = {
  name: 'separate-converter',
  setup: build => build.onResolve({ filter: /\/convert$/ }, () => ({ path: './convert.js', external: true })),
};

/** Returns the incremental build of the page, and those of the other scripts by URL path. */
async function createBuilds(sources) {
  const { context } = await loadEsbuild();
  const options = {
    ...PAGE_OPTIONS,
    absWorkingDir: sources,
    splitting: false,
    // With no FILES, the service worker caches nothing, so it never serves an outdated page.
    define: { BOX_WORKER: '"client/box-worker.js"', FILES: '{}', CONVERTER: '""' },
  };
  const script = (entryPoint, more) => context({ ...options, entryPoints: [entryPoint], ...more });
  return {
    page: await context({
      ...options,
      entryPoints: ['main.tsx', 'style.css'],
      plugins: [...options.plugins, separateConverter],
    }),
    // They are built on request, so that a reload does not wait for them.
    scripts: new Map([
      ['/worker.js', await script('worker.ts', { format: 'iife', footer: { js: 'skipWaiting();' } })],
      ['/client/box-worker.js', await script('box-worker.ts', { format: 'iife' })],
      ['/client/convert.js', await script('ui/widgets/files/media/convert.ts')],
    ]),
  };
}

async function sendScript(response, path, build) {
  // After a failure, which esbuild prints, the response is a 404.
  const result = await build.rebuild().catch(() => undefined);
  sendFile(response, path, result?.outputFiles.find(file => file.path.endsWith('.js')).contents);
}

/** Returns the content of each file of the page by its URL path. */
async function buildFiles(page) {
  const { outputFiles } = await page.rebuild();
  const files = await staticFiles();
  for (const { path, contents } of outputFiles) files.set(path, contents);
  const version = randomUUID();
  files.set('/', String(files.get('/')).replace('</head>', '<script src="/dev/reload.js"></script></head>'));
  files.set('/dev/reload.js', reloadScript(version));
  files.set('/dev/version', version);
  return files;
}

function proxy(nodeUrl, incoming, response) {
  const { url: path, method, headers } = incoming;
  const outgoing = request(nodeUrl, { path, method, headers }, answer => {
    response.writeHead(answer.statusCode, answer.headers);
    pipeline(answer, response, () => {});
  });
  outgoing.on('error', () => response.destroy());
  response.on('close', () => outgoing.destroy());
  incoming.pipe(outgoing);
}

/** Resolves to the `address` of the page. The server runs until the process ends. */
export async function startDevServer({ nodeUrl, port = 0, sources = join(CLIENT, 'src') }) {
  if (new URL(nodeUrl).protocol !== 'http:') throw new Error(`The node's URL must begin with http://: ${nodeUrl}`);
  const lastEdit = () => Math.max(newest(sources), newest(join(CLIENT, 'public')));
  const { page, scripts } = await createBuilds(sources);
  let builtEdit = lastEdit();
  let files = await buildFiles(page);

  async function rebuildIfEdited() {
    const edit = lastEdit();
    if (edit === builtEdit) return;
    builtEdit = edit;
    const start = performance.now();
    files = await buildFiles(page);
    console.log(`Rebuilt in ${Math.round(performance.now() - start)} ms`);
  }

  async function watch() {
    for (;;) {
      await delay(POLL_MS);
      await rebuildIfEdited().catch(error => console.error(`The page keeps its last version. ${error.message}`));
    }
  }

  const server = createServer((incoming, response) => {
    const [path] = incoming.url.split('?');
    if (files.has(path)) sendFile(response, path, files.get(path));
    else if (scripts.has(path)) void sendScript(response, path, scripts.get(path));
    else proxy(nodeUrl, incoming, response);
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  void watch();
  return { address: `http://127.0.0.1:${server.address().port}/` };
}
