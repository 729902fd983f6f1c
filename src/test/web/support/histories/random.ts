/** Generates a random history. Its seed decides the choices, but not the timing. */
import { ACTIONS, type Chooser } from './actions';
import type { Device } from './device';
import { SeededRandom, type Table } from './seeded-random';
import { DEVICE_FAULTS, NETWORK_FAULTS, NODE_FAULTS } from './faults';
import type { Person } from './record';
import type { Setup, Step } from './steps';
import type { World } from './world';

const ROUNDS = 4;
const CHOICES_PER_ROUND = 100;
const AIMED_CHOICES_PER_ROUND = 30;
/** How many things people try to do while an aimed fault lasts, at least and at most. */
const [MIN_CHAT, MAX_CHAT] = [5, 12];

/** Every third seed has a lone node. */
const NODES = [3, 1, 2] as const;

/** The weights for every fourth seed: fewer texts, and many more changes of members and losses. */
const STORMY = {
  ...{ text: 30, burst: 2, restore: 5, backup: 2, 'lost disk': 2 },
  ...{ add: 12, remove: 7, leave: 6, join: 8, newcomer: 4, 'another device': 3, 'removal from the network': 2 },
};

/** The weights for aimed faults: no bursts, and no action much more often than the others. */
const FLAT = {
  ...{ burst: 0, text: 14, reply: 4, edit: 8, reaction: 5, vote: 6, delete: 4, "admin's delete": 4 },
  ...{ add: 12, remove: 5, leave: 4, join: 8, rename: 3, role: 10 },
  ...{ 'lock-out': 5, 'replacement link': 30, replacement: 40 },
};

/** What people do in between. It changes no membership, so that the groups last. */
const CHAT: Table<Chooser> = Object.fromEntries(
  Object.entries({
    ...{ text: 30, reply: 8, mention: 3, file: 2, poll: 3, event: 1, timer: 1 },
    ...{ edit: 10, reaction: 8, vote: 6, 'event answer': 2, delete: 6, "admin's delete": 5, read: 4 },
    ...{ pin: 1, block: 1, unblock: 1, search: 2 },
  }).map(([name, weight]) => [name, [weight, ACTIONS[name]![1]]]),
);

/** The first devices in even and in odd seeds. */
const FOUNDERS = [
  { Ada: 'page', Ben: 'Java', Cem: 'page', Dora: 'page' },
  { Ada: 'Java', Ben: 'page', Cem: 'Java', Dora: 'page' },
] as const;

export const setupOf = (seed: number): Setup => ({ nodes: NODES[seed % 3]!, ...FOUNDERS[seed % 2]! });

/** After 20 and 350 days, a text is still on the nodes although its key is older than the retention. */
const PAUSE_DAYS = [20, 200, 350];

/** Two of five seeds last for years. */
const pauseBefore = (round: number, seed: number): Step =>
  seed % 5 < 2
    ? { action: 'months pass', days: new SeededRandom(`${seed} ${round}`).pick(PAUSE_DAYS)! }
    : { action: 'end round' };

/** Chooses an action or a fault, independently of each other. Its bursts and long faults test paging and absences. */
function independent(world: World, rng: SeededRandom, newText: () => string, seed: number): Step[] {
  const table = rng.below(5) < 2 ? faultsIn(world) : ACTIONS;
  return withWait([rng.pickFrom(table, seed % 4 === 0 ? STORMY : {})(world, rng, newText) ?? []].flat(), rng);
}

function* chat(world: World, rng: SeededRandom, newText: () => string): Generator<Step> {
  for (let left = MIN_CHAT + rng.below(MAX_CHAT - MIN_CHAT + 1); left > 0; left--)
    yield* [rng.pickFrom(CHAT)(world, rng, newText) ?? []].flat();
}

/**
 * Chooses an action first, and then faults for its own device and node. People chat before those faults end. Every fifth
 * choice is any fault.
 */
function* aimed(world: World, rng: SeededRandom, newText: () => string): Generator<Step> {
  if (rng.oneIn(5)) return yield* withWait([rng.pickFrom(faultsIn(world))(world, rng, newText) ?? []].flat(), rng);
  const [step] = [rng.pickFrom(ACTIONS, FLAT)(world, rng, newText) ?? []].flat();
  const actor = step && 'device' in step && world.devices.find(({ name }) => name === step.device);
  if (!actor || !actor.isRunning) return yield* step ? [step] : [];
  const [device, node] = [actor.name, actor.node.name];
  const isSplit = world.servers.nodes.length > 1 && !world.servers.isolated.has(actor.node) && rng.oneIn(2);
  const isRestored = rng.oneIn(15);
  const fault = rng.pick<Step>([
    { action: 'lost answers', device, to: 'writes', count: 1 + rng.below(2) },
    { action: 'bad gateway', device, count: 1 },
    { action: 'rate limit', device, to: 'writes', count: 1 + rng.below(2) },
    { action: 'killed before an answer', device, to: 'writes' },
    { action: 'killed before an answer', device, to: 'writes' },
    { action: 'killed while it stores', device, atWrite: 1 + rng.below(4) },
  ]);
  yield* present([
    isRestored && { action: 'backup', node },
    isSplit && { action: 'split', node },
    rng.oneIn(3) && { action: 'wrong clock', device, seconds: rng.oneIn(2) ? -15 : 15 },
    fault,
    step,
    rng.oneIn(6) && { action: 'lost database', device },
    rng.oneIn(20) && { action: 'node killed', node },
    { action: 'time passes', seconds: 0 },
  ]);
  yield* chat(world, rng, newText);
  yield* present([
    isRestored && { action: 'restore', node },
    ...(rng.oneIn(2) && fault?.action === 'killed before an answer' ? keyRotation(world, rng, step, actor) : []),
    rng.oneIn(3) && actor.kind === 'page' && { action: 'push', device, atWrite: 0 },
    isSplit && rng.oneIn(3) && { action: 'failover', node },
    !rng.oneIn(4) && { action: 'recovery', device, ...(isSplit && { wait: 'quiet' }) },
    isSplit && { action: 'reunion', node },
    rng.oneIn(3) && { action: 'time passes', seconds: 3, wait: 'quiet' },
  ]);
}

const present = (steps: readonly (Step | false | undefined)[]): Step[] => steps.flatMap(one => one || []);

/** Removes a third person from a step's group, and adds her again. An interrupted device must then use another key. */
function keyRotation({ record, groups, colleagues }: World, rng: SeededRandom, step: Step, actor: Device): Step[] {
  const chat = 'text' in step ? record.texts.get(step.text)?.room.name : 'chat' in step && step.chat;
  const room = groups.find(({ name }) => name === chat);
  const admin = room?.admin?.devices.find(one => one.isLive && one !== actor);
  if (!room || !admin) return [];
  const isThird = (one: Person) => one !== room.admin && one !== actor.person && record.outcome(room, one) === 'in';
  const person = rng.pick(colleagues.filter(isThird));
  const fields = person && ({ device: admin.name, chat: room.name, person: person.name, wait: 'quiet' } as const);
  return fields
    ? [
        { action: 'remove', ...fields },
        { action: 'add', ...fields },
      ]
    : [];
}

const faultsIn = ({ servers }: World) => ({
  ...DEVICE_FAULTS,
  ...NODE_FAULTS,
  ...(servers.nodes.length > 1 && NETWORK_FAULTS),
});

/** In half of the cases, the next choice waits until the devices are idle. */
const withWait = (steps: Step[], rng: SeededRandom): Step[] =>
  rng.oneIn(2) ? steps.map((step, index) => (index === steps.length - 1 ? { ...step, wait: 'quiet' } : step)) : steps;

/** Each choice depends on the state of the world, so the caller must execute a step before it takes the next. */
export function* randomSteps(world: World, seed: number, isTimeUp: () => boolean): Generator<Step> {
  const isAimed = seed % 5 !== 0;
  let texts = 0;
  const newText = () => `t${++texts}`;
  for (let round = 1; round <= ROUNDS; round++) {
    if (round > 1) yield pauseBefore(round, seed);
    for (let choice = 0; choice < (isAimed ? AIMED_CHOICES_PER_ROUND : CHOICES_PER_ROUND); choice++) {
      if (isTimeUp()) return;
      // Each choice has its own dice, so another timing changes no later choice.
      const rng = new SeededRandom(`${seed} ${round} ${choice}`);
      yield* isAimed ? aimed(world, rng, newText) : independent(world, rng, newText, seed);
    }
  }
}
