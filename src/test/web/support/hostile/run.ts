/**
 * Runs one seed in a new world. A round of hostile records and honest actions ends with the oracles. Then the attacker's
 * standing changes, and she goes on for another round.
 */
import { inspect } from 'node:util';
import { JoinLink } from 'engine/features/network/link';
import { codeIn } from 'engine/features/network/pending-link';
import { DELETE, EDIT, REACTION, RESPONSE } from 'engine/protocol/content';
import { until } from '../wait.mjs';
import { MINUTE, SECOND } from '../histories/clock';
import type { Device } from '../histories/device';
import { inWorld } from '../histories/oracle';
import { SeededRandom } from '../histories/seeded-random';
import { pageOf, type Tab } from '../histories/tab';
import { anotherDevice, found } from '../histories/user-actions';
import type { World } from '../histories/world';
import { Attacker } from './attacker';
import type { Draw, Scene } from './draw';
import { ACTIONS, askPoll, planEvent, Visit, write } from './honest';
import { Ledger, type Room } from './ledger';
import { type Finding, Oracles } from './oracles';
import { series, typesOf } from './series';
import { type ChangeOfStanding, CHANGES_OF_STANDING, setBlocked } from './standing';

const STEPS_PER_ROUND = 70;
/** On how many devices and chats an honest action is tried, since most do not offer it. */
const ATTEMPTS = 6;
const PROBES = 20;
const REPEATS = 24;
/** Before a device counts as lacking something, it gets more time than any backoff takes. */
const PATIENCE_MS = 10 * MINUTE;
const REPORTED_STEPS = 25;
/** After her standing has changed, each of these types gets this much more weight. */
const CHANGES = [REACTION, EDIT, DELETE, RESPONSE];
const CHANGE_WEIGHT = 5;
/** After 8 days an admin's deletes are final, after 40 the chat keys are old, and after 400 the nodes have no texts. */
const PAUSE_DAYS = [1, 8, 40, 200, 400];

export function changeIn(seed: number): ChangeOfStanding {
  const changes = Object.keys(CHANGES_OF_STANDING) as ChangeOfStanding[];
  return changes[seed % changes.length]!;
}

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
  private checked = { entries: 0, occasions: 0, actions: 0 };
  private types: string[];
  private readonly correlation: number;

  constructor(
    private readonly seed: number,
    private readonly world: World,
    private readonly ledger: Ledger,
    private readonly attacker: Attacker,
  ) {
    this.oracles = new Oracles(world, ledger, attacker.address);
    this.types = typesOf(new SeededRandom(`${seed} types`));
    this.correlation = new SeededRandom(`${seed} correlation`).pick([0, 70, 100])!;
  }

  private draw(name: string, room: Room, sources: Partial<Pick<Scene, 'entries' | 'target'>> = {}): Draw {
    const scene = { entries: this.world.corpus.entries, correlation: this.correlation, ...sources };
    return this.attacker.draw(`${this.seed} ${name} values`, room, scene);
  }

  async setUp(): Promise<void> {
    const { world, ledger, attacker, seed } = this;
    const rng = new SeededRandom(`${seed} setup`);
    const [ada, ben, cem, dora] = world.devices as [Device, Device, Device, Device];
    const add = (id: string, name: string, kind: Room['kind'], devices: Device[], attackerRole: Room['attackerRole']) =>
      ledger.rooms.push({
        ...{ id, name, kind, attackerRole, seniorAdmin: kind === 'group' ? devices[0] : undefined },
        ...{ members: new Set(devices.map(({ person }) => person)), formerMembers: new Set() },
      });
    const createGroup = async (name: string, devices: Device[], role: Room['attackerRole']) => {
      const [{ app }, ...others] = devices as [Device, ...Device[]];
      const members = [
        ...others.map(({ person }) => person.address),
        ...(role === 'stranger' ? [] : [attacker.address]),
      ];
      const id = (await app.finish(app.createGroup(name, members, role !== 'stranger' && seed % 2 === 0)))!;
      if (role === 'admin') await app.finish(app.setRole(id, attacker.address, role));
      add(id, name, 'group', devices, role);
    };
    const { conversations } = (ada.app as Tab).parley;
    const general = await until(() => conversations.value.find(({ listed }) => listed), 'General');
    add(general.id, 'General', 'group', world.devices, 'member');
    const role = changeIn(seed) === 'demotion' || rng.oneIn(3) ? 'admin' : 'member';
    await createGroup('Club', seed % 3 === 0 ? [dora, ada, ben] : [ben, ada, dora], role);
    await createGroup('Board', [cem, ben, dora], 'stranger');
    await ben.app.finish(ben.app.startDialog(dora.person.address));
    const dialog = await dora.app.finish(dora.app.startDialog(ben.person.address));
    add(dialog!, 'the dialog of Ben and Dora', 'dm', [ben, dora], 'stranger');
    await world.clock.quiet();

    for (const room of ledger.rooms)
      for (const action of [write, askPoll, planEvent]) await this.act(ben, room, rng, action);
    await attacker.startDialog(rng.pick(world.record.people)!);
    await attacker.found(this.draw('group', ledger.rooms[0]!));
  }

  private async act(device: Device, room: Room, rng: SeededRandom, action: (visit: Visit) => Promise<void>) {
    await this.world.clock.quiet();
    const chat = await device.app.open(room.id);
    if (chat) await action(new Visit(this.ledger, device, room, chat, this.attacker.address, rng));
    await this.world.clock.quiet();
    await this.world.corpus.update();
  }

  /** Each step has its own dice, so another timing changes no later choice. */
  private async step(name: string): Promise<void> {
    const { world, ledger, attacker } = this;
    const rng = new SeededRandom(`${this.seed} ${name}`);
    const kind = rng.pickFrom({
      messages: [30, 'messages'],
      op: [7, 'op'],
      group: [1, 'group'],
      action: [20, 'action'],
      pause: [2, 'pause'],
    });
    if (kind === 'messages') return this.sendSeries(name, rng);
    if (kind === 'op') return this.sendOp(name, rng);
    if (kind === 'group') {
      if (attacker.cutOffAt === undefined) await attacker.found(this.draw(name, this.targetRoom(rng)));
      return;
    }
    if (kind === 'pause') return this.pause();
    const [action, before] = [rng.pickFrom(ACTIONS), ledger.actions];
    for (let attempt = 0; attempt < ATTEMPTS && ledger.actions === before; attempt++) {
      const device = rng.pick(world.devices)!;
      const room = rng.pick(
        ledger.rooms.filter(one => ledger.mayWrite(one, device.person) && device.app.rowOf(one.id)),
      );
      if (room) await this.act(device, room, rng, action);
    }
  }

  private async sendSeries(name: string, rng: SeededRandom): Promise<void> {
    const { world, attacker } = this;
    const room = this.targetRoom(rng);
    const scene = { entries: world.corpus.entries, chat: room.id, attacker: attacker.address };
    let number = 0;
    for (const { type, target } of series(rng, this.types, scene))
      await attacker.send(room, this.draw(`${name} ${number++}`, room, { target }), type);
  }

  /** At her second node she signs only ops that are unauthorized, since the ledger cannot follow concurrent ones. */
  private async sendOp(name: string, rng: SeededRandom): Promise<void> {
    const { ledger, attacker } = this;
    const groups = ledger.rooms.filter(
      ({ kind, hasAttackerLostRole }) => kind === 'group' && (attacker.cutOffAt === undefined || hasAttackerLostRole),
    );
    const room = rng.pick(rng.narrow(groups, [[20, ({ attackerRole }) => attackerRole === 'admin']]));
    if (room) await attacker.sendOp(room, this.draw(name, room));
  }

  /** Mostly a chat of honest people, as in a club. She seldom tries one that she is not in, since the node refuses that. */
  private targetRoom(rng: SeededRandom): Room {
    const wantsHers = rng.oneIn(4);
    return rng.pick(
      rng.narrow(this.ledger.rooms, [
        [2, ({ hasAttackerLostRole = false }) => hasAttackerLostRole],
        [20, ({ attackerRole, isHers = false }) => attackerRole !== 'stranger' && isHers === wantsHers],
        [2, ({ kind }) => kind === 'group'],
      ]),
    )!;
  }

  private async pause(): Promise<void> {
    await this.world.clock.quiet();
    await this.world.clock.skip(7 * SECOND);
    await this.world.clock.quiet();
    await this.world.corpus.update();
  }

  private async round(round: number): Promise<void> {
    for (let step = 0; step < STEPS_PER_ROUND; step++) await this.step(`${round} ${step}`);
  }

  /** While nobody else acts, she looks for a record that makes a device sign something, and then repeats it. */
  private async flood(): Promise<void> {
    const { attacker } = this;
    const { corpus } = this.world;
    for (let probe = 0; probe < PROBES; probe++) {
      const name = `probe ${probe}`;
      const rng = new SeededRandom(`${this.seed} ${name}`);
      const [room, type, entries] = [this.targetRoom(rng), rng.pick(this.types)!, [...corpus.entries]];
      const send = () => attacker.send(room, this.draw(name, room, { entries }), type).then(() => this.pause());
      await send();
      if (corpus.entries.slice(entries.length).every(({ wire }) => wire.author === attacker.address)) continue;
      this.note(this.checkRecords());
      for (let repeat = 0; repeat < REPEATS; repeat++) await send();
      break;
    }
    this.note(this.checkRecords());
  }

  /** She goes on at a node that does not know of the change, and backdates records. A block leaves her at her node. */
  private async changeStanding(): Promise<void> {
    const { world, ledger, attacker } = this;
    const change = changeIn(this.seed);
    if (change !== 'block') await attacker.cutOff();
    await world.clock.skip(SECOND);
    await CHANGES_OF_STANDING[change]({ world, ledger, attacker: attacker.address });
    ledger.occasions += ledger.rooms.length;
    await world.settle();
    const rng = new SeededRandom(`${this.seed} after the change`);
    for (const room of ledger.rooms) if (room.seniorAdmin) await this.act(room.seniorAdmin, room, rng, write);
    this.types = [...this.types, ...CHANGES.flatMap(type => Array<string>(CHANGE_WEIGHT).fill(String(type)))];
  }

  /** The group that she is not in gets a link, which leaks to her. From now on it shares its history. */
  private async openBoard(): Promise<void> {
    const { ledger, attacker } = this;
    const room = ledger.rooms.find(({ name }) => name === 'Board')!;
    const { app } = room.seniorAdmin!;
    await app.finish(pageOf(room.seniorAdmin!).groups.setHistory(room.id, true));
    const link = JoinLink.parse(codeIn((await app.finish(app.makeLink(room.id)))!)!);
    const ops = (await app.storedOps([room.id]))[room.id]!;
    await attacker.reuploadJoin(room, link, ops.find(({ target }) => target === link.address)!.op_id);
    ledger.occasions++;
  }

  /** Devices run some code only after days. What was only in memory must not matter either. */
  private async passDays(name: string): Promise<void> {
    const { world, ledger } = this;
    await world.rest();
    await world.passDays(new SeededRandom(`${this.seed} ${name}`).pick(PAUSE_DAYS)!);
    await world.heal();
    await world.settle();
    this.attacker.forgetKeys();
    ledger.occasions += ledger.rooms.length;
  }

  /** It gets all from the node. */
  private async addDevice(): Promise<void> {
    const { world, ledger } = this;
    const rng = new SeededRandom(`${this.seed} device`);
    world.record.round++;
    await anotherDevice(rng.pick(world.devices)!, rng.oneIn(3) ? 'Java' : 'page', world.servers.nodes[0]!);
    ledger.occasions += ledger.rooms.length;
  }

  private async liftBlocks(): Promise<void> {
    const { world, ledger, attacker } = this;
    for (const { devices } of [...ledger.blockedSince.keys()])
      await setBlocked({ world, ledger, attacker: attacker.address }, devices[0]!, false);
  }

  private async check(): Promise<void> {
    const { world, oracles } = this;
    await world.heal();
    await world.settle();
    await world.corpus.update();
    const ofBots = await oracles.checkBots();
    let findings = await oracles.checkDevices();
    if (findings.length > 0 && world.errors.length === 0) {
      await world.settle(PATIENCE_MS);
      findings = await oracles.checkDevices();
    }
    await world.corpus.update();
    this.note([...this.checkRecords(), ...ofBots, ...findings]);
  }

  private checkRecords(): Finding[] {
    const { ledger, checked } = this;
    const { corpus } = this.world;
    this.checked = { entries: corpus.entries.length, occasions: ledger.occasions, actions: ledger.actions };
    return this.oracles.checkRecords({
      entries: corpus.entries.slice(checked.entries),
      honestActions: ledger.actions - checked.actions,
      occasions: ledger.occasions - checked.occasions,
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
  async run(): Promise<void> {
    const { world } = this;
    const phases = [
      () => this.round(1),
      () => this.check(),
      () => this.flood(),
      () => this.passDays('first pause'),
      () => this.openBoard(),
      () => this.changeStanding(),
      () => this.round(2),
      () => this.check(),
      () => this.liftBlocks(),
      () => this.passDays('second pause'),
      () => this.addDevice(),
      () => this.check(),
    ];
    try {
      for (const phase of phases) if (world.errors.length === 0) await phase();
      this.note(this.oracles.checkErrors());
    } catch (error) {
      const details = inspect([error, ...world.errors.slice(0, 1).map(one => one.error)]);
      this.note([{ oracle: 'availability', check: 'a step throws or never ends', details }]);
    }
    if (this.findings.size > 0) throw new Violation(this.seed, this.findings, this.lastSteps);
  }
}

/** Returns what the seed has exercised, or throws a `Violation`. */
export const runSeed = (seed: number) =>
  inWorld(`seed-${seed}`, changeIn(seed) === 'block' ? 1 : 2, async world => {
    const { nodes } = world.servers;
    nodes[0]!.settings.PARLEY_FIRST_GROUP = 'General';
    world.jvm.hasGateways = true;
    await found(world, { Ada: 'page', Ben: 'page', Cem: 'page', Dora: 'Java', Mallory: 'page' }, nodes.slice(0, 1));
    // Mallory has used the page only to join.
    const mallory = world.record.people.pop()!;
    mallory.devices[0]!.kill();
    world.corpus.addReader(mallory);

    const ledger = new Ledger();
    const attacker = await Attacker.of(mallory, world, ledger);
    const run = new Run(seed, world, ledger, attacker);
    await run.setUp();
    await run.run();
    return { change: changeIn(seed), accepted: attacker.accepted, ...run.oracles.counts };
  });
