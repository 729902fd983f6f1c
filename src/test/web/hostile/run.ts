/** Runs one seed in a new world: rounds of hostile records and honest actions, each ending with the oracles. */
import { inspect } from 'node:util';
import { until } from '../wait.mjs';
import { MINUTE, SECOND } from '../histories/clock';
import type { Device } from '../histories/device';
import { inWorld } from '../histories/oracle';
import { SeededRandom } from '../histories/seeded-random';
import type { Tab } from '../histories/tab';
import { anotherDevice, found } from '../histories/user-actions';
import type { World } from '../histories/world';
import { Attacker } from './attacker';
import { Corpus } from './corpus';
import type { Draw } from './draw';
import { MESSAGES } from './generators';
import { ACTIONS, planEvent, Visit, write } from './honest';
import { Ledger, type Room } from './ledger';
import { type Finding, Oracles } from './oracles';

const STEPS_PER_ROUND = 100;
/** On how many devices and chats an honest action is tried, since most do not offer it. */
const ATTEMPTS = 6;
const PROBES = 20;
const REPEATS = 24;
/** Before a device counts as lacking something, it gets more time than any backoff takes. */
const PATIENCE_MS = 10 * MINUTE;
const REPORTED_STEPS = 25;

export class Violation extends Error {
  /** Each as "oracle: check". */
  readonly checks: readonly string[];

  constructor(seed: number, findings: ReadonlyMap<string, string>, steps: readonly string[]) {
    const lines = [...findings].map(([check, details]) => `${check}\n  ${details}`);
    const heading = `The steps before the first finding; seed-${seed}.log has all:`;
    super([`Seed ${seed} fails.`, ...lines, heading, ...steps.map(step => `  ${step}`)].join('\n'));
    this.checks = [...findings.keys()];
  }
}

class Run {
  readonly oracles: Oracles;
  /** The first finding of each check. */
  private readonly findings = new Map<string, string>();
  private lastSteps: readonly string[] = [];
  /** The counts at the last check of the records. */
  private checked = { entries: 0, changes: 0, actions: 0 };
  /**
   * Each seed leaves out half of the types, and has its own correlation (swarm testing). So a frequent failure does not
   * hide the others.
   */
  private readonly types: string[];
  private readonly correlation: number;

  constructor(
    private readonly seed: number,
    private readonly world: World,
    private readonly corpus: Corpus,
    private readonly ledger: Ledger,
    private readonly attacker: Attacker,
  ) {
    this.oracles = new Oracles(world, ledger, corpus, attacker.address);
    this.types = Object.entries(MESSAGES)
      .filter(([type]) => type === '0' || new SeededRandom(`${seed} type ${type}`).oneIn(2))
      .flatMap(([type, [weight]]) => Array<string>(weight).fill(type));
    this.correlation = new SeededRandom(`${seed} correlation`).pick([0, 70, 100])!;
  }

  private draw(name: string, room: Room, entries = this.corpus.entries): Draw {
    return this.attacker.draw(`${this.seed} ${name} values`, { room, entries, correlation: this.correlation });
  }

  async setUp(): Promise<void> {
    const { world, ledger, attacker } = this;
    const [ada, ben, cem, dora] = world.devices as [Device, Device, Device, Device];
    const add = (id: string, name: string, kind: Room['kind'], devices: Device[], role: Room['attackerRole']) =>
      ledger.rooms.push({ id, name, kind, members: new Set(devices.map(({ person }) => person)), attackerRole: role });
    const createGroup = async (name: string, devices: Device[], role: Room['attackerRole']) => {
      const [{ app }, ...others] = devices as [Device, ...Device[]];
      const members = [...others.map(({ person }) => person.address), ...(role === 'member' ? [attacker.address] : [])];
      add((await app.finish(app.createGroup(name, members, this.seed % 2 === 0)))!, name, 'group', devices, role);
    };
    const { conversations } = (ada.app as Tab).parley;
    const general = await until(() => conversations.value.find(({ listed }) => listed), 'General');
    add(general.id, 'General', 'group', world.devices, 'member');
    await createGroup('Club', this.seed % 3 === 0 ? [dora, ada, ben] : [ben, ada, dora], 'member');
    await createGroup('Board', [cem, ben, dora], 'stranger');
    await ben.app.finish(ben.app.startDialog(dora.person.address));
    const dialog = await dora.app.finish(dora.app.startDialog(ben.person.address));
    add(dialog!, 'the dialog of Ben and Dora', 'dm', [ben, dora], 'stranger');
    await world.clock.quiet();

    const rng = new SeededRandom(`${this.seed} setup`);
    for (const room of ledger.rooms) for (const action of [write, planEvent]) await this.act(ben, room, rng, action);
    await attacker.startDialog(rng.pick(world.record.people)!);
    for (const group of [1, 2]) await attacker.found(this.draw(`group ${group}`, ledger.rooms[0]!));
  }

  private async act(device: Device, room: Room, rng: SeededRandom, action: (visit: Visit) => Promise<void>) {
    await this.world.clock.quiet();
    const chat = await device.app.open(room.id);
    if (chat) await action(new Visit(this.ledger, device, room, chat, this.attacker.address, rng));
    await this.world.clock.quiet();
    await this.corpus.update();
  }

  /** Each step has its own dice, so another timing changes no later choice. */
  private async step(name: string): Promise<void> {
    const { world, ledger, attacker } = this;
    const rng = new SeededRandom(`${this.seed} ${name}`);
    const draw = () => this.draw(name, this.targetRoom(rng));
    const kind = rng.pickFrom({
      message: [70, 'message'],
      op: [8, 'op'],
      group: [1, 'group'],
      action: [19, 'action'],
      pause: [2, 'pause'],
    });
    if (kind === 'message') return attacker.send(draw(), rng.pick(this.types)!);
    if (kind === 'op') return attacker.sendOp(this.draw(name, this.targetRoom(rng, ['admin'])));
    if (kind === 'group') return attacker.found(draw());
    if (kind === 'pause') return this.pause();
    const [action, before] = [rng.pickFrom(ACTIONS), ledger.actions];
    for (let attempt = 0; attempt < ATTEMPTS && ledger.actions === before; attempt++) {
      const device = rng.pick(world.devices)!;
      const room = rng.pick(
        ledger.rooms.filter(({ id, members }) => members.has(device.person) && device.app.rowOf(id)),
      );
      if (room) await this.act(device, room, rng, action);
    }
  }

  /** She seldom tries a chat where she lacks the role, since the node refuses that. */
  private targetRoom(rng: SeededRandom, roles: readonly Room['attackerRole'][] = ['admin', 'member']): Room {
    const { rooms } = this.ledger;
    return (
      (!rng.oneIn(20) && rng.pick(rooms.filter(({ attackerRole }) => roles.includes(attackerRole)))) || rng.pick(rooms)!
    );
  }

  private async pause(): Promise<void> {
    await this.world.clock.quiet();
    await this.world.clock.skip(7 * SECOND);
    await this.world.clock.quiet();
    await this.corpus.update();
  }

  private async round(round: number): Promise<void> {
    for (let step = 0; step < STEPS_PER_ROUND; step++) await this.step(`${round} ${step}`);
    await this.check();
  }

  /** While nobody else acts, she looks for a record that makes a device sign something, and then repeats it. */
  private async flood(round: number): Promise<void> {
    const { corpus, attacker } = this;
    for (let probe = 0; probe < PROBES; probe++) {
      const name = `${round} probe ${probe}`;
      const rng = new SeededRandom(`${this.seed} ${name}`);
      const [room, type, entries] = [this.targetRoom(rng), rng.pick(this.types)!, [...corpus.entries]];
      const send = () => attacker.send(this.draw(name, room, entries), type).then(() => this.pause());
      await send();
      if (corpus.entries.slice(entries.length).every(({ wire }) => wire.author === attacker.address)) continue;
      this.note(this.checkRecords());
      for (let repeat = 0; repeat < REPEATS; repeat++) await send();
      break;
    }
    this.note(this.checkRecords());
  }

  /** What was only in memory must not matter, and a new device gets all from the node. */
  private async restart(): Promise<void> {
    const { world } = this;
    const rng = new SeededRandom(`${this.seed} restart`);
    world.tell('All devices restart');
    for (const device of world.devices) {
      device.kill();
      await device.start();
    }
    await anotherDevice(rng.pick(world.devices)!, rng.oneIn(3) ? 'Java' : 'page', world.servers.nodes[0]!);
    this.ledger.membershipChanges += this.ledger.rooms.length;
    await this.check();
  }

  private async check(): Promise<void> {
    const { world, oracles } = this;
    await world.settle();
    await this.corpus.update();
    const ofBots = await oracles.checkBots();
    let findings = await oracles.checkDevices();
    if (findings.length > 0 && world.errors.length === 0) {
      await world.settle(PATIENCE_MS);
      findings = await oracles.checkDevices();
    }
    await this.corpus.update();
    this.note([...this.checkRecords(), ...ofBots, ...findings]);
  }

  private checkRecords(): Finding[] {
    const { corpus, ledger, checked } = this;
    this.checked = { entries: corpus.entries.length, changes: ledger.membershipChanges, actions: ledger.actions };
    return this.oracles.checkRecords({
      entries: corpus.entries.slice(checked.entries),
      honestActions: ledger.actions - checked.actions,
      membershipChanges: ledger.membershipChanges - checked.changes,
    });
  }

  private note(findings: readonly Finding[]): void {
    if (this.findings.size === 0) this.lastSteps = this.world.story.slice(-REPORTED_STEPS).map(({ line }) => line);
    for (const { oracle, check, details } of findings) {
      const name = `${oracle}: ${check}`;
      if (!this.findings.has(name)) this.findings.set(name, details);
      this.world.trace(`${name}: ${details}`);
    }
  }

  /** Goes on after a finding, since it may hide others, unless a device has stopped. */
  async run(rounds: number): Promise<void> {
    const { world } = this;
    try {
      for (let round = 1; round <= rounds && world.errors.length === 0; round++) {
        await this.round(round);
        if (world.errors.length === 0) await this.flood(round);
      }
      if (world.errors.length === 0) await this.restart();
    } catch (error) {
      const details = inspect([error, ...world.errors.slice(0, 1).map(one => one.error)]);
      this.note([{ oracle: 'availability', check: 'a step throws or never ends', details }]);
    }
    if (this.findings.size > 0) throw new Violation(this.seed, this.findings, this.lastSteps);
  }
}

/** Returns how many hostile records the node has accepted and how many messages the bot has got, or throws a `Violation`. */
export const runSeed = (seed: number, rounds: number): Promise<{ accepted: number; botMessages: number }> =>
  inWorld(`seed-${seed}`, 1, async world => {
    const [corpus, ledger] = [new Corpus(), new Ledger()];
    world.servers.nodes[0]!.settings.PARLEY_FIRST_GROUP = 'General';
    world.jvm.hasGateways = true;
    await found(world, { Ada: 'page', Ben: 'page', Cem: 'page', Dora: 'Java', Mallory: 'page' });
    // Mallory has used the page only to join.
    const mallory = world.record.people.pop()!;
    mallory.devices[0]!.kill();
    for (const person of [...world.record.people, mallory]) corpus.addReader(person);
    world.filters.push(corpus.observe);

    const attacker = await Attacker.of(mallory, world, corpus, ledger);
    const run = new Run(seed, world, corpus, ledger, attacker);
    await run.setUp();
    await run.run(rounds);
    return { accepted: attacker.accepted, botMessages: run.oracles.botMessages };
  });
