// The page below a path prefix, which a proxy strips.
import assert from 'node:assert/strict';
import { createServer, request } from 'node:http';
import { launch } from '../support/browser.mjs';
import { expect } from '../support/expect.mjs';
import { independentTests, OPEN, test } from '../support/fixtures.ts';
import {
  chatRow,
  copyInviteLink,
  openAdvanced,
  openPage,
  openRequest,
  press,
  sees,
  start,
  write,
} from '../support/user.mjs';

independentTests();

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

let node, browser;
let origin;
test.beforeAll(async ({ nodes }) => {
  node = new URL((await nodes.start('open', OPEN)).url);
  await new Promise(resolve => proxy.listen(0, '127.0.0.1', resolve));
  // The page makes no invite links for localhost, and service workers need a secure origin.
  origin = `http://chat.test:${proxy.address().port}`;
  browser = await launch({
    full: true,
    flags: ['--host-resolver-rules=MAP chat.test 127.0.0.1', `--unsafely-treat-insecure-origin-as-secure=${origin}`],
  });
});
test.afterEach(() => (isDown = false));
test.afterAll(async () => {
  await browser?.close();
  proxy.close();
  proxy.closeAllConnections();
});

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
  const application = await openPage(browser, `${origin}/application`);
  await installed(application, '/application.js');
  await application.evaluate(async () => void (await caches.open('application')));
  const [ada, ken] = [await application.context().newPage(), await application.context().newPage()];
  const outside = [];
  const watch = (page, prefix) =>
    page.on('request', sent => sent.url().startsWith(origin + prefix) || outside.push(sent.url()));
  watch(ada, '/one/');
  watch(ken, '/two/');

  await ada.goto(`${origin}/one/`);
  await start(ada, 'Ada');
  const invitation = await copyInviteLink(ada);
  assert.match(invitation, new RegExp(`^${origin}/one/#0x[0-9a-f]{40}$`));
  await ken.goto(invitation.replace('/one/', '/two/'));
  await ken.getByRole('heading', { name: /Ada.* invites you/ }).waitFor();
  await start(ken, 'Ken');
  await write(ken, 'Is the crane free?');
  await openRequest(ada, 'Is the crane free?');
  await sees(ada, 'Is the crane free?');
  await press(ada, 'Accept');
  await write(ada, 'Until noon.');
  await sees(ken, 'Until noon.');

  const firstState = await installed(application, '/one/worker.js');
  assert.equal(firstState, 'activated');
  const secondState = await installed(application, '/two/worker.js');
  assert.equal(secondState, 'activated');
  await expect(ada.getByText('A new version is ready.')).toHaveCount(0);
  await expect
    .poll(() => stored(application))
    .toStrictEqual({
      workers: ['/', '/one/', '/two/'],
      caches: ['application', 'parley:/one/', 'parley:/two/'],
      databases: ['parley:/one/', 'parley:/two/'],
    });
  await ada.reload();
  await sees(ada, 'Until noon.');
  await expect
    .poll(() => ada.evaluate(() => navigator.serviceWorker.controller.scriptURL))
    .toBe(`${origin}/one/worker.js`);

  const { url, data } = await (await ada.context().newCDPSession(ada)).send('Page.getAppManifest');
  const { start_url: startUrl, icons } = JSON.parse(data);
  const links = [startUrl, ...icons.map(({ src }) => src)].map(link => new URL(link, url).href);
  await press(ada, 'Settings');
  await press(ada, 'Help');
  await ada.getByRole('link', { name: 'All documentation' }).waitFor();
  links.push(...(await linksOf(ada)));
  await openAdvanced(ada);
  await press(ada, 'Server status');
  await ada.locator('a[href*="docs/run"]').waitFor();
  links.push(...(await linksOf(ada)));
  assert.ok(links.includes(`${origin}/one/docs`));
  assert.deepEqual(
    links.filter(link => !link.startsWith(`${origin}/one/`)),
    [],
  );

  await openAdvanced(ken);
  await press(ken, 'Log out on this device');
  await press(ken, 'Delete and log out');
  const left = { workers: ['/', '/one/'], caches: ['application', 'parley:/one/'], databases: ['parley:/one/'] };
  // The browser reports no end of the removal.
  await expect.poll(() => stored(application)).toStrictEqual(left);
  assert.deepEqual([...outside, ...strays], []);

  // Without the node, the page comes from the worker's cache.
  isDown = true;
  await ada.goto(`${origin}/one/`);
  await chatRow(ada, 'Until noon.').waitFor();
});

test('the worker installs in place of one that another program has left below the prefix', async () => {
  const page = await openPage(browser, `${origin}/application`);
  const state = await installed(page, '/one/docs/left-behind.js');
  assert.equal(state, 'activated');
});
