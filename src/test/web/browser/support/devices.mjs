// The set-up of a story: node processes of one private network over HTTPS, and browsers with their profiles on disk.
//
//   const [a, b] = await httpsNodes.network('a', 'b');
//   const ada = await firstAdmin(a, 'Ada');
//   const ben = await join(await inviteFriend(ada.page), 'Ben', { at: b });
//   await a.kill();
//   await moveClocks(3 * DAY);
//   await ada.restart();
import { execFile, spawn } from 'node:child_process';
import { createHash, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { dirname, join as path } from 'node:path';
import { promisify } from 'node:util';
import { directory, environment, NodeProcess, privateNetwork } from '../../support/nodes.mjs';
import { program } from '../../support/programs.mjs';
import { onDisk } from './browser.mjs';
import { test as base } from './fixtures.ts';
import { joinAndMessageInviter, openPage, press } from './user.mjs';

export const DAY = 86_400_000;
const DOMAIN = 'parley.test';
const run = promisify(execFile);

/** PEM files for all names below parley.test. Nodes and browsers trust them. */
export const tls = { certificate: path(directory, 'certificate.pem'), key: path(directory, 'key.pem') };

const trustStore = path(directory, 'trusted.p12');
const hosts = path(directory, 'hosts');
const nodes = [];
const devices = [];
let aheadMs = 0;

/** Makes a browser trust the certificate, and find the names. It is complete once a test or a hook runs. */
export const browserFlags = [
  // WebRTC looks names up with a trailing dot.
  `--host-resolver-rules=MAP *.${DOMAIN} 127.0.0.1, MAP *.${DOMAIN}. 127.0.0.1`,
];

async function createCertificate() {
  await run(program('openssl'), [
    ...'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650'.split(' '),
    ...['-subj', `/CN=${DOMAIN}`, '-addext', `subjectAltName=DNS:*.${DOMAIN}`],
    ...['-keyout', tls.key, '-out', tls.certificate],
  ]);
  const publicKey = new X509Certificate(readFileSync(tls.certificate)).publicKey.export({
    type: 'spki',
    format: 'der',
  });
  browserFlags.push(`--ignore-certificate-errors-spki-list=${createHash('sha256').update(publicKey).digest('base64')}`);
}

/** Makes the nodes and commands trust the certificate, and find the names. */
async function configureJava() {
  const [java, ...flags] = JSON.parse(process.env.TEST_JAVA);
  await run(path(dirname(java), 'keytool'), [
    ...['-importcert', '-noprompt', '-file', tls.certificate, '-keystore', trustStore, '-storepass', 'parley'],
  ]);
  writeFileSync(hosts, '127.0.0.1 localhost\n');
  flags.push(
    `-Djdk.net.hosts.file=${hosts}`,
    '-Dvertx.disableDnsResolver=true',
    `-Djavax.net.ssl.trustStore=${trustStore}`,
    '-Djavax.net.ssl.trustStorePassword=parley',
  );
  process.env.TEST_JAVA = JSON.stringify([java, ...flags]);
}

const httpsNodes = { create: httpsNode, network, balancedNetwork };

/** @type {ReturnType<typeof base.extend<{}, { httpsNodes: typeof httpsNodes }>>} */
export const test = base.extend({
  httpsNodes: [
    async ({ nodes: _jvm }, use) => {
      await createCertificate();
      await configureJava();
      await use(httpsNodes);
    },
    { scope: 'worker', auto: true },
  ],
});

/** A name below parley.test that leads to this machine, for nodes and browsers. */
export function hostName(name) {
  writeFileSync(hosts, `127.0.0.1 ${name}.${DOMAIN}\n`, { flag: 'a' });
  return `${name}.${DOMAIN}`;
}

/** Makes a name unknown to the nodes and commands that start from now on. */
export function removeHostName(name) {
  writeFileSync(hosts, readFileSync(hosts, 'utf8').replaceAll(`127.0.0.1 ${name}.${DOMAIN}\n`, ''));
}

async function tryToListen(port) {
  const server = createServer().listen(port, '127.0.0.1').unref();
  return (await once(server, 'listening').catch(() => false)) && server;
}

/**
 * A port below those that the system gives to connections, so that it is still free after a restart. To reserve it
 * against other stories, this process listens on the port that is 10 000 lower until it ends.
 */
async function freePort() {
  for (;;) {
    const port = 20_000 + Math.floor(Math.random() * 10_000);
    const server = (await tryToListen(port - 10_000)) && (await tryToListen(port));
    if (server) return once(server.close(), 'close').then(() => port);
  }
}

/** A node with a name below parley.test, which is yet to be started. */
async function httpsNode(name, settings = {}) {
  const [domain, port] = [hostName(name), await freePort()];
  const node = new NodeProcess(name, {
    PARLEY_DOMAIN: domain,
    PARLEY_HTTP_URL: `https://${domain}:${port}`,
    PARLEY_HTTP_PORT: await freePort(),
    PARLEY_HTTPS_HOST: '127.0.0.1',
    PARLEY_HTTPS_PORT: port,
    PARLEY_HTTPS_REDIRECT_PORT: 0,
    PARLEY_HTTPS_CERTIFICATE: tls.certificate,
    PARLEY_HTTPS_KEY: tls.key,
    ...settings,
  });
  nodes.push(node);
  await node.setClock(aheadMs);
  return node;
}

/** Starts a private network of such nodes. */
async function network(...names) {
  return privateNetwork(...(await Promise.all(names.map(name => httpsNode(name)))));
}

/** Three nodes of one network behind Caddy with `conf/Caddyfile`. `url` is the address of their page. */
async function balancedNetwork(name) {
  const origin = `https://${hostName(name)}:${await freePort()}`;
  const settings = {
    PARLEY_HTTP_URL: origin,
    PARLEY_HTTP_TRUST_FORWARDED_FOR: true,
    PARLEY_HTTP_DRAIN_SECONDS: 1,
    PARLEY_HTTP_POOL_SECRET: 'the secret of the nodes in this story',
  };
  const pool = [];
  for (const one of 'abc') pool.push(new NodeProcess(one, { ...settings, PARLEY_HTTP_PORT: await freePort() }));
  nodes.push(...pool);
  const hostOf = node => `127.0.0.1:${node.settings.PARLEY_HTTP_PORT}`;

  const file = path(directory, 'Caddyfile');
  const site = readFileSync(new URL('../../../../../conf/Caddyfile', import.meta.url), 'utf8')
    .replace(/10\.0\.0\.(\d):3000/g, (_, number) => hostOf(pool[number - 1]))
    .replace('chat.example.org {', `${origin} {\nbind 127.0.0.1\ntls ${tls.certificate} ${tls.key}`);
  writeFileSync(file, `{\nadmin off\nauto_https disable_redirects\n}\n${site}`);
  const env = { ...environment, XDG_CONFIG_HOME: directory, XDG_DATA_HOME: directory };
  const log = openSync(path(process.env.TEST_REPORTS, 'caddy.log'), 'a');
  spawn(program('caddy'), ['run', '--config', file], { env, stdio: ['ignore', log, log] });

  for (const [i, node] of pool.entries()) {
    // Nodes with a public URL do not publish their loopback addresses.
    node.settings.PARLEY_P2P_BOOTSTRAP = pool
      .flatMap(other => (other === node ? [] : `http://${hostOf(other)}`))
      .join();
    await (i === 0 ? node.start() : pool[0].add(node));
    await node.ready();
  }
  return { url: `${origin}/`, nodes: pool };
}

/** Runs in a page or a worker. Timers are not affected. */
function setClock(ms) {
  const isMoved = 'aheadMs' in globalThis;
  globalThis.aheadMs = ms;
  if (isMoved) return;
  const now = Date.now;
  Date.now = () => now() + globalThis.aheadMs;
  globalThis.Date = new Proxy(Date, {
    construct: (target, given, subclass) => Reflect.construct(target, given.length ? given : [Date.now()], subclass),
  });
}

/** The time on the story's clocks. */
export const now = () => Date.now() + aheadMs;

/** Moves the clocks of all nodes and browsers ahead, also of those that start later. */
export async function moveClocks(ms) {
  aheadMs += ms;
  await Promise.all([...nodes, ...devices].map(one => one.setClock(aheadMs)));
}

/** A browser with a profile of its own. `page` is its tab. */
class Device {
  page;

  constructor(options) {
    this.options = options;
    this.profile = path(directory, `profile-${devices.length}`);
  }

  get context() {
    return this.page?.context();
  }

  /** Starts the browser, and opens an address: by default the page that it opened first. */
  async open(address = this.home) {
    this.home ??= address.split('#')[0];
    this.page = await openPage(onDisk(this.profile, browserFlags), 'about:blank', this.options);
    this.context.on('serviceworker', worker => worker.evaluate(setClock, aheadMs).catch(() => undefined));
    await this.setClock();
    await this.page.goto(address);
    return this.page;
  }

  async close() {
    await this.context?.close();
    this.page = undefined;
  }

  /** Ends the browser and starts it again. `page` is another one afterwards. */
  async restart() {
    await this.close();
    return this.open();
  }

  async setClock() {
    if (!this.context || aheadMs === 0) return;
    await this.context.addInitScript(setClock, aheadMs);
    const running = [...this.context.pages(), ...this.context.serviceWorkers()];
    await Promise.all(running.map(one => one.evaluate(setClock, aheadMs).catch(() => undefined)));
  }

  /** Resolves when the page would start without its node. */
  async installed() {
    await this.page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  }
}

/** Opens an address in a new browser. The options are those of `openPage`, such as `phone` and `permissions`. */
export async function device(address, options = {}) {
  const one = new Device(options);
  devices.push(one);
  await one.open(address);
  return one;
}

/** Another browser with a copy of a device's profile, as a thief has it. Both start anew. */
export async function copyOf(original) {
  const copy = new Device(original.options);
  devices.push(copy);
  await original.close();
  cpSync(original.profile, copy.profile, { recursive: true });
  await Promise.all([original.open(), copy.open(original.home)]);
  return copy;
}

/** The device of somebody who has opened the first link of the network. */
export async function firstAdmin(node, name, options) {
  const admin = await device(node.firstLink, options);
  await admin.page.getByLabel('Your name').fill(name);
  await admin.page.getByLabel('Name of your club, family or company').fill('Riverside');
  await press(admin.page, 'Continue');
  await admin.page.getByRole('heading', { name: /Welcome to .Riverside/ }).waitFor();
  return admin;
}

/** The device of somebody who has joined by a link; with `at`, at another node than the link's. */
export async function join(link, name, { at, ...options } = {}) {
  const newcomer = await device(at ? at.url + new URL(link).hash : link, options);
  await joinAndMessageInviter(newcomer.page, name);
  return newcomer;
}

/** Copies the club's link, as an admin. */
export async function inviteFriend(page) {
  await press(page, 'New chat');
  await page.getByRole('region', { name: 'New chat' }).getByRole('button', { name: 'Invite people' }).click();
  await press(page, 'Copy link');
  await page.getByText('Link copied').waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('Escape');
  return link;
}

/** The texts of the messages that the open chat shows. */
export const texts = async page =>
  (await page.locator('.message .words').allTextContents()).map(text => text.replace(/\d\d:\d\d$/, ''));
