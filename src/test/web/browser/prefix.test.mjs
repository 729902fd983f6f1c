// The page below a path prefix, which a proxy strips. The node is at PARLEY_NODE.
import assert from 'node:assert/strict';
import { createServer, request } from 'node:http';
import { after, afterEach, before, test } from 'node:test';
import { launch, open } from './browser.mjs';

const node = new URL(process.env.PARLEY_NODE);

/** What the application that owns the origin serves by itself. */
const APPLICATION = new Map([
  ['/application', ['text/html', '<!doctype html><link rel="icon" href="data:,"><title>Application</title>']],
  ['/application.js', ['text/javascript', '']],
]);

/** The paths of requests that were neither for the application nor below a prefix. */
const strays = [];

let isDown = false;

/** Serves the node twice, below /one/ and /two/. */
const proxy = createServer((incoming, answer) => {
  if (isDown) return answer.destroy();
  const path = /^\/(?:one|two)(\/.*)/.exec(incoming.url)?.[1];
  if (!path) {
    const [type, body] = APPLICATION.get(incoming.url) ?? [];
    if (!type) strays.push(incoming.url);
    return answer.writeHead(type ? 200 : 404, { 'Content-Type': type ?? 'text/plain' }).end(body);
  }
  // A node on loopback answers only to its own name.
  const { origin: _, ...headers } = { ...incoming.headers, host: node.host };
  const outgoing = request(node, { path, method: incoming.method, headers }, response => {
    answer.writeHead(response.statusCode, response.headers);
    response.pipe(answer);
  });
  outgoing.on('error', () => answer.destroy());
  answer.on('close', () => outgoing.destroy());
  incoming.pipe(outgoing);
});

let browser;
let origin;
before(async () => {
  await new Promise(resolve => proxy.listen(0, '127.0.0.1', resolve));
  // Browsers allow service workers for this name, and the page makes invite links for it.
  origin = `http://chat.localhost:${proxy.address().port}`;
  browser = await launch();
});
afterEach(() => (isDown = false));
afterEach(() => Promise.all(browser.contexts().map(context => context.close())));
after(async () => {
  await browser?.close();
  proxy.close();
  proxy.closeAllConnections();
});

async function start(page, name) {
  await page.getByLabel('Your name').fill(name);
  await page.keyboard.press('Enter');
  await page.locator('.connection.live').waitFor();
}

async function write(page, text) {
  await page.locator('#composer').fill(text);
  await page.getByRole('button', { name: 'Send' }).click();
}

const sees = (page, text) => page.locator('.text', { hasText: text }).waitFor();

/** Registers a service worker, or gets its registration, and resolves to the state in which its installation ends. */
const installed = (page, script) =>
  page.evaluate(async script => {
    const { installing, waiting, active } = await navigator.serviceWorker.register(script);
    const worker = installing ?? waiting ?? active;
    while (!['activated', 'redundant'].includes(worker.state)) {
      await new Promise(resolve => worker.addEventListener('statechange', resolve, { once: true }));
    }
    return worker.state;
  }, script);

/** What the origin has in the browser. */
const stored = page =>
  page.evaluate(async () => ({
    workers: (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => new URL(scope).pathname).sort(),
    caches: (await caches.keys()).filter(name => !name.startsWith('notification')).sort(),
    databases: (await indexedDB.databases()).map(({ name }) => name).sort(),
  }));

const linksOf = page => page.locator('a[href], link[href]').evaluateAll(links => links.map(link => link.href));

test('two prefixes of one origin have a user each, and nothing leaves its prefix', async () => {
  const application = await open(browser, `${origin}/application`);
  await installed(application, '/application.js');
  await application.evaluate(async () => void (await caches.open('application')));
  const [ada, ken] = [await application.context().newPage(), await application.context().newPage()];
  const outside = [];
  const watch = (page, prefix) =>
    page.on('request', sent => sent.url().startsWith(origin + prefix) || outside.push(sent.url()));
  watch(ada, '/one/');
  watch(ken, '/two/');
  application.context().setDefaultTimeout(60_000);

  await ada.goto(`${origin}/one/`);
  await start(ada, 'Ada');
  const invitation = await ada.locator('.invitation code').textContent();
  assert.match(invitation, new RegExp(`^${origin}/one/#0x[0-9a-f]{40}$`));
  await ken.goto(invitation.replace('/one/', '/two/'));
  await ken.getByRole('heading', { name: 'Ada invites you' }).waitFor();
  await start(ken, 'Ken');
  await write(ken, 'Is the crane free?');
  await ada.locator('.strangers .row').click();
  await sees(ada, 'Is the crane free?');
  await write(ada, 'Until noon.');
  await sees(ken, 'Until noon.');

  assert.equal(await installed(application, '/one/worker.js'), 'activated');
  assert.equal(await installed(application, '/two/worker.js'), 'activated');
  assert.equal(await ada.getByText('A new version is ready.').count(), 0);
  assert.deepEqual(await stored(application), {
    workers: ['/', '/one/', '/two/'],
    caches: ['application', 'parley:/one/', 'parley:/two/'],
    databases: ['parley:/one/', 'parley:/two/'],
  });
  await ada.reload();
  await sees(ada, 'Until noon.');
  assert.equal(await ada.evaluate(() => navigator.serviceWorker.controller.scriptURL), `${origin}/one/worker.js`);

  const { url, data } = await (await ada.context().newCDPSession(ada)).send('Page.getAppManifest');
  const { start_url: startUrl, icons } = JSON.parse(data);
  const links = [startUrl, ...icons.map(({ src }) => src)].map(link => new URL(link, url).href);
  await ada.getByRole('button', { name: 'Settings' }).click();
  await ada.locator('a[href="#operator"]').waitFor();
  links.push(...(await linksOf(ada)));
  await ada.locator('a[href="#operator"]').click();
  await ada.locator('a[href*="docs/run"]').waitFor();
  links.push(...(await linksOf(ada)));
  assert.ok(links.includes(`${origin}/one/docs`));
  assert.deepEqual(
    links.filter(link => !link.startsWith(`${origin}/one/`)),
    [],
  );

  await ken.getByRole('button', { name: 'Settings' }).click();
  await ken.getByRole('button', { name: 'Remove from this browser' }).click();
  await ken.getByRole('button', { name: 'Remove everything' }).click();
  const left = { workers: ['/', '/one/'], caches: ['application', 'parley:/one/'], databases: ['parley:/one/'] };
  // The browser reports no end of the removal.
  for (let tries = 0; tries < 5_000; tries++) {
    if (!JSON.stringify(await stored(application)).includes('/two/')) break;
  }
  assert.deepEqual(await stored(application), left);
  assert.deepEqual([...outside, ...strays], []);

  // Without the node, the page comes from the worker's cache.
  isDown = true;
  await ada.goto(`${origin}/one/`);
  await ada.locator('.row', { hasText: 'Until noon.' }).waitFor();
});

test('the worker installs in place of one that another program has left below the prefix', async () => {
  const page = await open(browser, `${origin}/application`);
  assert.equal(await installed(page, '/one/docs/left-behind.js'), 'activated');
});
