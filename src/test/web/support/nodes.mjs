// Real nodes for a test file. They start empty, and end with the file.
//
//   const local = await new Node('local').start();
//   const [a, b] = await privateNetwork(new Node('a'), new Node('b'));
//   await converged(a, b);
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, openSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { until } from './wait.mjs';

/** For the data of nodes, and the files of commands. */
export const directory = mkdtempSync(join(tmpdir(), 'nodes-'));

/** Returns the program and the arguments that run a main class of the node or of the Java tests. */
export function javaCommand(mainClass, ...words) {
  const [java, ...flags] = JSON.parse(process.env.TEST_JAVA);
  return [java, [...flags, mainClass, ...words]];
}

/** For other programs: without the developer's own settings. A kept key would outlive its test. */
export const environment = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^PARLEY_|_proxy$/i.test(name))),
  PARLEY_KEEP_KEY: '0',
};

/** Starts a command of `parley`. The promise has the process as `child`. */
export const startCommand = (words, variables = {}) =>
  promisify(execFile)(...javaCommand('dev.parley.cli.Main', ...words), {
    env: { ...environment, ...variables },
    cwd: directory,
  });

/** Runs a command with standard input or more environment variables, and returns its output. */
export async function parleyWith({ input = '', variables = {} }, ...words) {
  const running = startCommand(words, variables);
  running.child.stdin.end(input);
  return (await running).stdout.trim();
}

export const parley = (...words) => parleyWith({}, ...words);

export const connectToSharedJvm = () => connect(Number(process.env.TEST_NODE_SERVER), '127.0.0.1').setNoDelay();

/** Like `parleyWith`, but in the JVM of the nodes, which saves a second or two. Paths must be absolute. */
export async function quickCommand(words, variables = {}) {
  const socket = connectToSharedJvm();
  socket.write(`command\n${JSON.stringify({ words, variables })}\n`);
  const { code, out, err } = await json(socket);
  if (code !== 0) throw new Error(`parley ${words.join(' ')}: ${err}`);
  return out.trim();
}

/** A new user of the terminal. `chat` runs `parley chat …` at that node. */
export async function terminalUser(node) {
  const folder = mkdtempSync(join(directory, 'terminal-'));
  const run = (...words) =>
    quickCommand([...words, '--key', join(folder, 'key.json')], { PARLEY_PASSPHRASE: 'secret' });
  const [address] = (await run('key', 'new', '--light')).split('\n');
  const command =
    name =>
    (...words) =>
      run(name, ...words, '--node', node.plainUrl);
  return { address, chat: command('chat'), network: command('network') };
}

/** A node in the JVM that all test files share. `SteeredNode.java` is the other side. */
export class Node {
  /** The address of its page, with a slash at the end. */
  url = '';
  /** Its address without TLS and without the slash. */
  plainUrl = '';
  peerAddress = '';
  /** Lets the first admin into a private network. */
  firstLink = '';
  operatorCode = '';
  /** How far its clock is ahead. */
  aheadMs = 0;
  #input;
  #answers;

  constructor(name, settings = {}) {
    this.name = name;
    this.data = join(directory, name);
    this.settings = {
      // A test fails if anything is in this log.
      ERROR_LOG: process.env.TEST_NODE_ERRORS,
      PARLEY_DATA: this.data,
      PARLEY_NODE_NAME: name,
      // Most tests look at the chats that they have made themselves.
      PARLEY_FIRST_GROUP: '',
      PARLEY_HTTP_PORT: 0,
      PARLEY_HTTP_INSTANCES: 1,
      PARLEY_HTTP_LIMITS_ADDRESS_RATE: 0,
      PARLEY_HTTP_LIMITS_IP_RATE: 0,
      PARLEY_P2P_LISTEN: '/ip4/127.0.0.1/tcp/0',
      ...settings,
    };
  }

  /** Returns the streams to and from the node. */
  launch() {
    const socket = connectToSharedJvm();
    socket.write(`${this.aheadMs}\n${JSON.stringify(this.settings)}\n`);
    return [socket, socket];
  }

  /** Starts it, also again after a stop. */
  async start() {
    const [input, output] = this.launch();
    this.#input = input;
    this.#answers = createInterface(output)[Symbol.asyncIterator]();
    Object.assign(this, JSON.parse(await this.#answer()));
    this.url = `${this.settings.PARLEY_HTTP_URL ?? this.plainUrl}/`;
    return this;
  }

  /** Makes it come back at the same ports after a stop. */
  keepPorts() {
    this.settings.PARLEY_HTTP_PORT = new URL(this.plainUrl).port;
    this.settings.PARLEY_P2P_LISTEN = this.peerAddress.split('/p2p/')[0];
    return this;
  }

  get isRunning() {
    return this.#input !== undefined;
  }

  async stop() {
    this.#input.end();
    this.#input = undefined;
    await this.#answers.next();
  }

  async #answer() {
    const { value = 'error: it has ended' } = await this.#answers.next();
    if (value.startsWith('error: ')) throw new Error(`node ${this.name}: ${value}`);
    return value;
  }

  /** Sends a command of `SteeredNode`, and returns the answer. */
  ask(...words) {
    this.#input.write(`${words.join(' ')}\n`);
    return this.#answer();
  }

  async setClock(aheadMs) {
    this.aheadMs = aheadMs;
    if (this.isRunning) await this.ask('clock', aheadMs);
  }

  /** Resolves when it tells a load balancer that it is ready. */
  ready() {
    return until(async () => (await fetch(`${this.plainUrl}/health/ready`)).ok, `node ${this.name} to be ready`);
  }

  /** Runs `parley network …` with the root key, which the first node has. The clock of a command is never moved. */
  manage(...words) {
    return parley('network', ...words, '--data', this.data, '--node', this.plainUrl);
  }

  /** Sets the retention of this node's private network. */
  keepMessagesFor(days) {
    return quickCommand(['network', 'set', '--message-days', `${days}`, '--data', this.data, '--node', this.plainUrl]);
  }

  /** Starts another node, which joins the network of this one. */
  async add(node) {
    const invite = ['network', 'invite', '--for-node', '--data', this.data, '--node', this.plainUrl];
    node.settings.PARLEY_JOIN = await quickCommand(invite);
    return node.start();
  }
}

/** A node in a JVM of its own, which can be killed. */
export class NodeProcess extends Node {
  #process;
  #log = join(process.env.TEST_REPORTS, `${this.name}.log`);

  launch() {
    this.#process = spawn(...javaCommand('dev.parley.system.fixtures.SteeredNode', String(this.aheadMs)), {
      cwd: directory,
      env: { ...environment, ...this.settings },
      stdio: ['pipe', 'pipe', openSync(this.#log, 'a')],
    });
    return [this.#process.stdin, this.#process.stdout];
  }

  async kill() {
    this.#process.kill('SIGKILL');
    await once(this.#process, 'exit');
    await this.stop();
  }

  /** Its connections stay open and get no answer, as when a machine loses its power. */
  freeze() {
    this.#process.kill('SIGSTOP');
  }

  thaw() {
    this.#process.kill('SIGCONT');
  }

  /** Restarts it, and waits until it has deleted what has expired by the moved clock. */
  async expire() {
    const log = () => readFileSync(this.#log, 'utf8');
    await this.stop();
    const before = log().length;
    await this.start();
    await this.ask('confirm');
    await this.ask('expire');
    await until(() => /deleted \d+ expired records/.test(log().slice(before)), 'records to expire');
  }
}

/**
 * Starts nodes: the first founds a private network, and the others join it. Resolves when each lists the URLs of all:
 * a node publishes its own by a timer, and a device that comes earlier has no node to go on at.
 * @type {<T extends Node[]>(...nodes: T) => Promise<T>}
 */
export const privateNetwork = async (first, ...others) => {
  first.settings.PARLEY_ACCESS = 'private';
  await first.start();
  for (const node of others) await first.add(node);
  const nodes = [first, ...others];
  const listsAll = async ({ plainUrl }) => {
    const status = await quickCommand(['network', 'status', '--json', '--data', first.data, '--node', plainUrl]);
    return JSON.parse(status).nodes.filter(({ url }) => url).length === nodes.length;
  };
  if (others.length > 0) for (const node of nodes) await until(() => listsAll(node), `all URLs at node ${node.name}`);
  return nodes;
};

/** Waits until these nodes hold the same records. */
export const converged = (...nodes) =>
  until(
    async () => new Set(await Promise.all(nodes.map(node => node.ask('digest')))).size === 1,
    `the same records at ${nodes.map(({ name }) => name).join(', ')}`,
  );
