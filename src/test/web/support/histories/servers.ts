/** The nodes of a history, and what can go wrong with them. */
import { cpSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { DAY } from 'engine/base/time';
import { MAX_POSTDATING_MS } from 'engine/sync/outbox';
import { directory, Node, privateNetwork, quickCommand } from '../nodes.mjs';
import { until } from '../wait.mjs';
import { SECOND } from './clock';
import type { Moment } from './record';
import type { World } from './world';

/** Nodes leave the records of the last ten seconds to gossip. */
const LIVE_EDGE_MS = 11 * SECOND;
const OPS_DOMAIN = 1;
const MESSAGE_DAYS = 365;

/**
 * Copies a folder that is in use. Returns false if a file has appeared, vanished or grown meanwhile. Such a copy mixes
 * two states, as no crash does: its high-water mark may be ahead of its write-ahead log, which a node reports as a loss.
 */
function copyUnlessChanged(from: string, to: string): boolean {
  const withSize = (name: string) => `${name} ${statSync(join(from, name)).size}`;
  const list = () => readdirSync(from, { recursive: true, encoding: 'utf8' }).map(withSize).join();
  rmSync(to, { recursive: true, force: true });
  try {
    const before = list();
    cpSync(from, to, { recursive: true });
    return list() === before;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
    throw error;
  }
}

export class Servers {
  readonly nodes: Node[];
  /** When a node last stored something. */
  lastWrite = 0;
  /** When all nodes last deleted what had expired. */
  expiredAt = 0;
  /** They reach no other node. */
  readonly isolated = new Set<Node>();
  /** They reach nobody, so they might as well be off. */
  private readonly down = new Set<Node>();
  /** The node that is being killed. */
  private dying: Node | undefined;
  private readonly kills = new Map<Node, number>();
  private readonly clockErrors = new Map<Node, number>();
  /** The latest time that a node's wrong clock has shown. */
  private furthestTime = 0;
  private readonly backups = new Map<Node, { folder: string; since: Moment }>();
  /** For the files of the nodes and the devices. */
  readonly folder = mkdtempSync(join(directory, 'history-'));

  constructor(
    private readonly world: World,
    count: number,
  ) {
    this.nodes = ['A', 'B', 'C'].slice(0, count).map(name => {
      const data = join(this.folder, name);
      const settings = { PARLEY_DATA: data, PARLEY_P2P_SYNC_INTERVAL: '1s', PARLEY_STORE_DURABILITY: 'never' };
      return Object.assign(new Node(name, settings), { data });
    });
  }

  async start(): Promise<void> {
    await privateNetwork(...this.nodes);
    await this.nodes[0]!.keepMessagesFor(MESSAGE_DAYS);
    for (const node of this.nodes) Reflect.deleteProperty(node.keepPorts().settings, 'PARLEY_JOIN');
    this.lastWrite = this.world.clock.now();
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map(node => node.stop()));
    rmSync(this.folder, { recursive: true });
  }

  at(url: string): Node {
    return this.nodes.find(node => `${url}/`.startsWith(node.url))!;
  }

  isReachable(node: Node): boolean {
    return !this.down.has(node) && node !== this.dying;
  }

  /** Whether another node is reachable. */
  canSpare(node: Node): boolean {
    return this.nodes.some(other => other !== node && this.isReachable(other));
  }

  /** The time before which all messages have expired. */
  get cutoff(): number {
    return Math.floor(this.expiredAt / DAY - MESSAGE_DAYS) * DAY;
  }

  /** Returns how far a node's clock is ahead of the world's. */
  clockErrorOf(node: Node): number {
    return this.clockErrors.get(node) ?? 0;
  }

  moveClocks(aheadMs: number): Promise<unknown> {
    return Promise.all(this.nodes.map(node => node.setClock(aheadMs + this.clockErrorOf(node))));
  }

  async setClockError(node: Node, ms: number): Promise<void> {
    const previous = this.clockErrorOf(node);
    if (ms === previous) return;
    this.world.tell(`node ${node.name} has a clock that is off by ${ms / SECOND} s`);
    this.clockErrors.set(node, ms);
    if (Math.abs(ms) > MAX_POSTDATING_MS) this.world.record.roundsWithWrongClock.add(this.world.record.round);
    await node.setClock(node.aheadMs - previous + ms);
    this.furthestTime = Math.max(this.furthestTime, this.world.clock.now() + previous);
  }

  /** Skips past all timestamps from the future. The nodes must agree on the ops before that. */
  async outlastWrongClocks(): Promise<void> {
    const { clock } = this.world;
    if (clock.now() >= this.furthestTime) return;
    await this.world.rest();
    await clock.skip(Math.max(0, this.furthestTime - clock.now()) + LIVE_EDGE_MS);
  }

  /** Cuts a node off from the other nodes. Its users still reach it. */
  async isolate(node: Node): Promise<void> {
    this.world.tell(`node ${node.name} loses the other nodes`);
    this.isolated.add(node);
    await this.link(node);
  }

  async takeDown(node: Node): Promise<void> {
    this.world.tell(`node ${node.name} goes away`);
    this.down.add(node);
    this.isolated.add(node);
    this.cutStreams(node);
    await this.link(node);
  }

  async bringBack(node: Node): Promise<void> {
    if (!this.isolated.delete(node)) return;
    this.world.tell(`node ${node.name} is reachable for all again`);
    this.down.delete(node);
    await this.link(node);
  }

  async backUp(node: Node): Promise<void> {
    this.world.tell(`node ${node.name} is backed up`);
    const backup = { folder: mkdtempSync(join(this.folder, 'backup-')), since: this.world.moment };
    await quickCommand(['backup', '--data', node.data, '--to', backup.folder]);
    this.backups.set(node, backup);
  }

  restore(node: Node): Promise<void> {
    const { folder, since } = this.backups.get(node)!;
    return this.lose(node, since, 'is restored from its last backup', async () => {
      rmSync(node.data, { recursive: true });
      await quickCommand(['restore', '--from', folder, '--data', node.data]);
    });
  }

  /**
   * Restarts a node from its files as they are now, as after a SIGKILL. The nodes share a JVM, so this one still shuts
   * down, but devices get no more answers, and what it writes meanwhile is discarded.
   */
  async kill(node: Node): Promise<void> {
    this.world.tell(`node ${node.name} is killed, and starts again`);
    this.kills.set(node, this.killsOf(node) + 1);
    this.dying = node;
    this.cutStreams(node);
    const image = join(this.folder, 'killed');
    await until(() => copyUnlessChanged(node.data, image), `a consistent copy of node ${node.name}`);
    await node.stop();
    rmSync(node.data, { recursive: true });
    renameSync(image, node.data);
    await node.start();
    this.dying = undefined;
    await this.link(node);
  }

  killsOf(node: Node): number {
    return this.kills.get(node) ?? 0;
  }

  private cutStreams(node: Node): void {
    for (const { streams } of this.world.devices.flatMap(device => device.apps))
      streams.forEach(stream => stream.node === node.name && stream.cut());
  }

  /** The node keeps its key, and starts without any record. */
  loseDisk(node: Node): Promise<void> {
    // Each later start reports the same loss, until a peer has had equal records.
    Object.assign(node.settings, { EXPECTED_ERROR: 'there is no database in|some acknowledged records are missing' });
    return this.lose(node, { round: 0, time: 0 }, 'loses its database', async () =>
      rmSync(join(node.data, 'db'), { recursive: true }),
    );
  }

  private async lose(node: Node, since: Moment, what: string, change: () => Promise<void>): Promise<void> {
    this.world.tell(`node ${node.name} ${what}`);
    await node.stop();
    this.world.record.losses.push({ node, since, ...this.world.moment });
    await change();
    await node.start();
    this.lastWrite = this.world.clock.now();
    await this.link(node);
  }

  /** Blocks or connects a node and each of the others, by what is isolated now. */
  private async link(node: Node): Promise<void> {
    const idOf = ({ peerAddress }: Node) => peerAddress.split('/p2p/')[1];
    for (const other of this.nodes.filter(one => one !== node)) {
      const command = this.isolated.has(node) || this.isolated.has(other) ? 'block' : 'unblock';
      await Promise.all([node.ask(command, idOf(other)), other.ask(command, idOf(node))]);
      if (command === 'unblock') await node.ask('dial', other.peerAddress);
    }
  }

  /** Each node deletes expired records by a timer of its own, which does not follow the skipped time. */
  async expire(nodes = this.nodes): Promise<void> {
    for (const command of ['confirm', 'expire']) await Promise.all(nodes.map(node => node.ask(command)));
  }

  mayHaveFutureRecords(nodes = this.nodes): boolean {
    return (
      this.world.clock.now() < this.furthestTime + LIVE_EDGE_MS || nodes.some(node => this.clockErrorOf(node) !== 0)
    );
  }

  /** Waits until the nodes that reach each other hold the same records, and have updated their listed groups. */
  async converge(): Promise<void> {
    const { clock } = this.world;
    const linked = this.nodes.filter(node => !this.isolated.has(node));
    await until(async () => {
      const askAll = (command: string) => Promise.all(linked.map(node => node.ask(command)));
      if ((await askAll('upkeep')).some(tasks => tasks !== '0')) return false;
      // Nodes refuse records from the future, except for ops.
      const hasFuture = this.mayHaveFutureRecords(linked);
      const digests = (await askAll('digest')).map(roots => (hasFuture ? roots.split(', ')[OPS_DOMAIN] : roots));
      if (new Set(digests).size <= 1) return true;
      if (clock.now() - this.lastWrite < LIVE_EDGE_MS) await clock.skip(LIVE_EDGE_MS);
      await this.expire(linked);
      return false;
    }, 'the same records at all nodes');
  }
}
