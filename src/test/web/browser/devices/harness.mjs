// The set-up of a story: node processes of one private network over HTTPS, and browsers with their profiles on disk.
// PARLEY_JAVA has the words that start Java with Parley and its tests on the class path, as JSON. Whatever a story
// starts ends with it.
//
//   const [a, b] = await network('a', 'b');
//   const ada = await firstAdmin(a, 'Ada');
//   const ben = await join(await inviteFriend(ada.page), 'Ben', { at: b });
//   await a.kill();
//   await moveClocks(3 * DAY);
//   await ada.restart();
import { execFile, spawn } from 'node:child_process';
import { createHash, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join as path } from 'node:path';
import { createInterface } from 'node:readline';
import { after, afterEach } from 'node:test';
import { promisify } from 'node:util';
import { onDisk } from '../browser.mjs';
import { openPage, press, start } from '../user.mjs';

export const DAY = 86_400_000;
const DOMAIN = 'parley.test';
const run = promisify(execFile);

/** A directory for the story's files. With PARLEY_KEEP it stays, with the nodes' logs and pictures after each test. */
export const directory = mkdtempSync(path(tmpdir(), 'parley-devices-'));

/** PEM files for all names below parley.test. Nodes and browsers trust them. */
export const tls = { certificate: path(directory, 'certificate.pem'), key: path(directory, 'key.pem') };

const [java, ...javaFlags] = JSON.parse(process.env.PARLEY_JAVA);
const trustStore = path(directory, 'trusted.p12');
const hosts = path(directory, 'hosts');
const nodes = [];
const devices = [];
const balancers = [];
let aheadMs = 0;

await run('openssl', [
  ...'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650'.split(' '),
  ...['-subj', `/CN=${DOMAIN}`, '-addext', `subjectAltName=DNS:*.${DOMAIN}`],
  ...['-keyout', tls.key, '-out', tls.certificate],
]);
await run(path(dirname(java), 'keytool'), [
  ...['-importcert', '-noprompt', '-file', tls.certificate, '-keystore', trustStore, '-storepass', 'parley'],
]);
writeFileSync(hosts, '127.0.0.1 localhost\n');

const publicKey = new X509Certificate(readFileSync(tls.certificate)).publicKey.export({ type: 'spki', format: 'der' });
const browserFlags = [
  `--host-resolver-rules=MAP *.${DOMAIN} 127.0.0.1`,
  `--ignore-certificate-errors-spki-list=${createHash('sha256').update(publicKey).digest('base64')}`,
];
javaFlags.push(
  `-Djdk.net.hosts.file=${hosts}`,
  '-Dvertx.disableDnsResolver=true',
  `-Djavax.net.ssl.trustStore=${trustStore}`,
  '-Djavax.net.ssl.trustStorePassword=parley',
);
const environment = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^PARLEY_|_proxy$/i.test(name)));

afterEach(async ({ name }) => {
  if (!process.env.PARLEY_KEEP) return;
  for (const [i, { page }] of devices.entries())
    await page?.screenshot({ path: path(directory, `${name.replace(/\W+/g, '-')}-${i}.png`) }).catch(() => undefined);
});

after(async () => {
  for (const balancer of balancers) balancer.kill('SIGKILL');
  await Promise.all([...devices.map(one => one.close()), ...nodes.map(node => node.kill())]);
  if (process.env.PARLEY_KEEP) console.log(`the story's files are in ${directory}`);
  else rmSync(directory, { recursive: true, force: true, maxRetries: 3 });
});

/** A name below parley.test that leads to this machine, for nodes and browsers. */
export function hostName(name) {
  writeFileSync(hosts, `127.0.0.1 ${name}.${DOMAIN}\n`, { flag: 'a' });
  return `${name}.${DOMAIN}`;
}

/** A port below those that the system gives to connections, so that it is still free after a restart. */
async function freePort() {
  for (;;) {
    const port = 20_000 + Math.floor(Math.random() * 10_000);
    const server = createServer().listen(port, '127.0.0.1');
    if (await once(server, 'listening').catch(() => false)) return once(server.close(), 'close').then(() => port);
  }
}

/** Runs a command of `parley`, and returns its output. Its clock is never moved. */
export const parley = (...words) => parleyWithInput('', ...words);

export async function parleyWithInput(input, ...words) {
  const env = { ...environment, PARLEY_KEEP_KEY: '0' };
  const running = run(java, [...javaFlags, 'dev.parley.cli.Main', ...words], { env, cwd: directory });
  running.child.stdin.end(input);
  return (await running).stdout.trim();
}

class Node {
  #process;
  #lines;

  constructor(name, port, plainPort, settings) {
    /** The address of its page. */
    this.url = `https://${hostName(name)}:${port}/`;
    /** The same node without TLS, for programs of the test. */
    this.plainUrl = `http://127.0.0.1:${plainPort}`;
    this.data = path(directory, name);
    this.settings = {
      PARLEY_DATA: this.data,
      PARLEY_NODE_NAME: name,
      PARLEY_DOMAIN: `${name}.${DOMAIN}`,
      PARLEY_HTTP_URL: this.url.slice(0, -1),
      PARLEY_HTTP_PORT: plainPort,
      PARLEY_HTTP_INSTANCES: 1,
      PARLEY_HTTP_LIMITS_ADDRESS_RATE: 0,
      PARLEY_HTTP_LIMITS_IP_RATE: 0,
      PARLEY_HTTPS_HOST: '127.0.0.1',
      PARLEY_HTTPS_PORT: port,
      PARLEY_HTTPS_REDIRECT_PORT: 0,
      PARLEY_HTTPS_CERTIFICATE: tls.certificate,
      PARLEY_HTTPS_KEY: tls.key,
      PARLEY_P2P_LISTEN: '/ip4/127.0.0.1/tcp/0',
      ...settings,
    };
  }

  log() {
    return readFileSync(`${this.data}.log`, 'utf8');
  }

  /** Starts it, also again after `kill` or `stop`. */
  async start() {
    this.#process = spawn(java, [...javaFlags, 'dev.parley.cli.SteeredNode', String(aheadMs)], {
      env: { ...environment, ...this.settings },
      stdio: ['pipe', 'pipe', openSync(`${this.data}.log`, 'a')],
    });
    this.#lines = createInterface({ input: this.#process.stdout })[Symbol.asyncIterator]();
    const { value } = await this.#lines.next();
    if (!value?.startsWith('ready')) throw new Error(`the node did not start: ${this.log()}`);
    this.firstLink = value.split(' ')[1];
    return this;
  }

  /** Resolves when it tells a load balancer that it is ready. */
  async ready() {
    while (!(await fetch(`${this.plainUrl}/health/ready`)).ok) await new Promise(resolve => setTimeout(resolve, 200));
  }

  kill() {
    return this.#end(process => process.kill('SIGKILL'));
  }

  /** Stops it in order. */
  stop() {
    return this.#end(process => process.stdin.end());
  }

  async #end(how) {
    const process = this.#process;
    this.#process = undefined;
    if (!process || process.exitCode !== null) return;
    how(process);
    await once(process, 'exit');
  }

  /** Its connections stay open and get no answer, as when a machine loses its power. */
  freeze() {
    this.#process.kill('SIGSTOP');
  }

  thaw() {
    this.#process.kill('SIGCONT');
  }

  async setClock() {
    this.#process?.stdin.write(`${aheadMs}\n`);
    if (this.#process) await this.#lines.next();
  }

  /** Restarts it, and waits until it has deleted what has expired by the moved clock. That takes a minute. */
  async expire() {
    await this.stop();
    const before = this.log().length;
    await this.start();
    this.#process.stdin.write('confirm\n');
    await this.#lines.next();
    for (let seconds = 0; !/deleted \d+ expired records/.test(this.log().slice(before)); seconds++) {
      if (seconds === 120) throw new Error(`nothing has expired: ${this.log()}`);
      await new Promise(resolve => setTimeout(resolve, 1_000));
    }
  }

  /** A link of the root key, which the first node has. Make it before the clocks move. */
  async invite(...flags) {
    const output = await parley('network', 'invite', '--data', this.data, '--node', this.plainUrl, ...flags);
    return output.match(/https:\S+/)[0];
  }
}

/** Starts a node. Without PARLEY_JOIN in its settings, it founds a network. */
export async function startNode(name, settings = {}) {
  nodes.push(new Node(name, await freePort(), await freePort(), settings));
  return nodes.at(-1).start();
}

/** Founds a network at the first node, and lets the others join it. */
export async function network(first, ...others) {
  const all = [await startNode(first)];
  for (const name of others) all.push(await startNode(name, { PARLEY_JOIN: await all[0].invite('--for-node') }));
  return all;
}

/** Three nodes of one network behind Caddy with `conf/Caddyfile`. `url` is the address of their page. */
export async function balancedNetwork(name) {
  const origin = `https://${hostName(name)}:${await freePort()}`;
  const settings = {
    PARLEY_DOMAIN: '',
    PARLEY_HTTPS_CERTIFICATE: '',
    PARLEY_HTTPS_KEY: '',
    PARLEY_HTTP_URL: origin,
    PARLEY_HTTP_TRUST_FORWARDED_FOR: true,
    PARLEY_HTTP_POOL_SECRET: 'the secret of the nodes in this story',
  };
  const pool = [];
  for (const one of 'abc') pool.push(new Node(one, await freePort(), await freePort(), settings));
  nodes.push(...pool);

  const file = path(directory, 'Caddyfile');
  const site = readFileSync(new URL('../../../../../conf/Caddyfile', import.meta.url), 'utf8')
    .replace(/10\.0\.0\.(\d):3000/g, (_, number) => new URL(pool[number - 1].plainUrl).host)
    .replace('chat.example.org {', `${origin} {\nbind 127.0.0.1\ntls ${tls.certificate} ${tls.key}`);
  writeFileSync(file, `{\nadmin off\nauto_https disable_redirects\n}\n${site}`);
  const env = { ...environment, XDG_CONFIG_HOME: directory, XDG_DATA_HOME: directory };
  const log = openSync(path(directory, 'caddy.log'), 'a');
  balancers.push(spawn('caddy', ['run', '--config', file], { env, stdio: ['ignore', log, log] }));

  for (const [i, node] of pool.entries()) {
    // Nodes with a public URL do not publish their loopback addresses.
    node.settings.PARLEY_P2P_BOOTSTRAP = pool.flatMap(other => (other === node ? [] : other.plainUrl)).join();
    if (i > 0) node.settings.PARLEY_JOIN = await pool[0].invite('--for-node');
    await (await node.start()).ready();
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
  await Promise.all([...nodes, ...devices].map(one => one.setClock()));
}

/** A browser with a profile of its own. `page` is its tab, and `page.errors` has what went wrong there. */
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
  await admin.page.getByLabel('Name of your team or club').fill('Riverside');
  await press(admin.page, 'Create network');
  await admin.page.getByRole('heading', { name: /Welcome to .Riverside/ }).waitFor();
  return admin;
}

/** The device of somebody who has joined by a link; with `at`, at another node than the link's. */
export async function join(link, name, { at, ...options } = {}) {
  const newcomer = await device(at ? at.url + new URL(link).hash : link, options);
  await start(newcomer.page, name);
  return newcomer;
}

/** A link that leads to the network, and to a dialog with the page's user. */
export async function inviteFriend(page) {
  await press(page, 'New chat');
  await press(page, 'Invite a friend');
  await press(page, 'Copy link');
  await page.getByText('Link copied').waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('Escape');
  return link;
}

/** The texts of the messages that the open chat shows. */
export const texts = async page =>
  (await page.locator('.message .words').allTextContents()).map(text => text.replace(/\d\d:\d\d$/, ''));

/** What went wrong in pages, without requests that failed. */
export const failures = (...all) =>
  all.flatMap(({ page }) => page.errors).filter(error => !error.startsWith('Failed to load resource'));
