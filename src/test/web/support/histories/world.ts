/** Nodes, people and their devices, with one clock and one story. */
import { DAY } from 'engine/base/time';
import { entropyOf, signingKey } from 'engine/features/keys/words';
import { keySigner, type Signer } from 'engine/protocol/signing';
import { Api } from 'engine/sync/node/api';
import { TestEnvironment } from '../environment';
import type { Node } from '../nodes.mjs';
import { until } from '../wait.mjs';
import { Clock, SECOND } from './clock';
import { Corpus } from './corpus';
import type { Device } from './device';
import { Jvm } from './jvm';
import { KeyOracle } from './key-oracle';
import type { Exemption } from './guarantees';
import { HistoryLog, isColleague, type Key, keysOf, type Moment, type Person, type Room, type Text } from './record';
import { SecrecyOracle } from './secrecy-oracle';
import { Servers } from './servers';
import type { Action } from './steps';
import { TrafficOracle } from './traffic-oracle';
import type { Filter } from './wire';

/** What a line of the story concerns. A line about nothing concerns everybody. */
export interface About {
  readonly device?: Device | undefined;
  readonly node?: Node;
  readonly room?: Room | undefined;
  readonly text?: Text | undefined;
}

const STEP_MS = 30 * SECOND;
/** Then `settle` gives up, and the verdict says what is wrong. */
const MAX_STEPS = 20;
/** The real time for which a node may catch up with its peers. */
const CATCH_UP_MS = 15_000;

export class World {
  readonly record = new HistoryLog();
  readonly corpus = new Corpus(() => this.record.people.flatMap(keysOf));
  readonly keys = new KeyOracle(this);
  readonly secrecy = new SecrecyOracle(this);
  readonly traffic = new TrafficOracle(this);
  readonly servers: Servers;
  readonly jvm = new Jvm();
  readonly clock = new Clock(this.jvm, aheadMs => this.servers.moveClocks(aheadMs));
  /** What stands between all devices and the nodes. Healing leaves it. */
  readonly filters: Filter[] = [];
  /** What devices have reported as their defects. */
  readonly errors: { device: Device; error: unknown }[] = [];
  readonly story: (About & { round: number; line: string })[] = [];
  /** The story with all requests. */
  readonly log: string[] = [];
  /** The names of the texts that any passing verdict has exempted. */
  readonly exemptions = new Map<Exemption, Set<string>>();
  /** How often the oracle had findings, and looked again after a pause. */
  repeatedVerdicts = 0;
  /** How many requests a fault has hit. */
  requestsHit = 0;
  /** How many actions of each kind a fault has interrupted. */
  readonly interruptions = new Map<Action, number>();
  networkLink = '';
  /** The network's link with approval. */
  poster = '';
  private readonly began = this.clock.now();
  /** By recovery words, since deriving a key is slow. */
  private readonly signers = new Map<string, Signer>();

  constructor(nodes: number) {
    this.servers = new Servers(this, nodes);
  }

  get devices(): Device[] {
    return this.record.people.flatMap(person => person.devices);
  }

  get colleagues(): Person[] {
    return this.record.people.filter(isColleague);
  }

  /** The colleagues who have created no group. */
  get nonAdmins(): Person[] {
    return this.colleagues.filter(person => !this.groups.some(({ admin }) => admin === person));
  }

  get groups(): Room[] {
    return this.record.rooms.filter(room => room.admin);
  }

  /** Only a link of the network's admin lets a stranger in. */
  get groupsForNewcomers(): Room[] {
    return this.groups.filter(({ admin, link }) => link && admin === this.record.people[0]);
  }

  get moment(): Moment {
    return { round: this.record.round, time: this.clock.now() };
  }

  trace(line: string): string {
    this.log.push(`${new Date(this.clock.now() - this.began).toISOString().slice(11, 23)} ${line}`);
    return this.log.at(-1)!;
  }

  tell(line: string, about: About = {}): void {
    this.story.push({ round: this.record.round, line: this.trace(`* ${line}`).replace('* ', ''), ...about });
  }

  /** Returns a modified client with somebody's key. No fault affects it. */
  async apiOf({ recoveryWords: words }: Key, node: Node): Promise<Api> {
    if (!this.signers.has(words)) this.signers.set(words, keySigner(await signingKey(entropyOf(words))));
    return new Api(new TestEnvironment(this.clock.now), node.url, this.signers.get(words)!);
  }

  /** Lets days pass while all devices are off, and the nodes delete what has expired. The devices stay off. */
  async passDays(days: number): Promise<void> {
    this.tell(`${days} days pass, in which all devices are off`);
    this.devices.forEach(device => device.kill());
    await this.clock.skip(days * DAY);
    this.servers.expiredAt = this.clock.now();
    await this.servers.expire();
  }

  /** Ends all faults. */
  async heal(): Promise<void> {
    this.tell('all faults end');
    for (const node of this.servers.nodes) await this.servers.setClockError(node, 0);
    for (const node of this.servers.nodes) await this.servers.bringBack(node);
    for (const device of this.devices) await device.recover();
    await this.servers.outlastWrongClocks();
  }

  /** Lets the devices and the nodes finish what they can do without a timer. */
  async rest(): Promise<void> {
    await this.clock.quiet();
    await this.servers.converge();
    await this.quiet();
  }

  /** Waits until the devices are idle, and lets the key oracle sample their ops. */
  async quiet(): Promise<void> {
    await this.clock.quiet();
    await this.keys.sample();
  }

  /** Lets time pass until the devices that can be are connected, and none has written for `calmMs`. */
  async settle(calmMs = STEP_MS): Promise<void> {
    const isWaiting = (device: Device) =>
      device.isRunning && device.isOnline && isColleague(device.person) && (!device.isLive || device.app.isFetching);
    let began = this.clock.now();
    await this.rest();
    for (let steps = 0; steps < MAX_STEPS + calmMs / STEP_MS; steps++) {
      await this.clock.skip(STEP_MS);
      await this.rest();
      const isCalm = this.clock.now() - Math.max(began, this.servers.lastWrite) >= calmMs;
      if (!isCalm || this.devices.some(isWaiting)) continue;
      if (!(await this.awaitCaughtUp())) return;
      began = this.clock.now();
    }
  }

  /**
   * Pages share no keys while their node catches up with a peer, and the node reports the end of that
   * in real time. Returns whether it has waited for that report. A stream that a fault has silenced never gets it.
   */
  private async awaitCaughtUp(): Promise<boolean> {
    const isCatchingUp = () => this.devices.some(device => device.isLive && device.app.isCatchingUp);
    if (!isCatchingUp() || this.servers.mayHaveFutureRecords()) return false;
    const deadline = performance.now() + CATCH_UP_MS;
    await until(() => !isCatchingUp() || performance.now() > deadline, 'the end of the catch-up');
    return !isCatchingUp();
  }

  async end(): Promise<void> {
    this.devices.forEach(device => device.kill());
    this.clock.stop();
    await this.jvm.stop();
    await this.servers.stop();
  }
}
