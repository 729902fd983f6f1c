/** Generates a random history. Its seed decides the choices, but not the timing. */
import { ACTIONS } from './actions';
import { SeededRandom } from './seeded-random';
import { DEVICE_FAULTS, NETWORK_FAULTS, NODE_FAULTS } from './faults';
import type { Setup, Step } from './steps';
import type { World } from './world';

const ROUNDS = 4;
const CHOICES_PER_ROUND = 100;

/** Every third seed has a lone node. */
const NODES = [3, 1, 2] as const;

/** The weights for every fourth seed: fewer texts, and many more changes of members and losses. */
const STORMY = {
  ...{ text: 30, burst: 2, restore: 5, backup: 2, 'lost disk': 2 },
  ...{ add: 12, remove: 7, leave: 6, join: 8, newcomer: 4, 'another device': 3, 'removal from the network': 2 },
};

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

/** Each choice depends on the state of the world, so the caller must execute a step before it takes the next. */
export function* randomSteps(world: World, seed: number, isTimeUp: () => boolean): Generator<Step> {
  const faults = { ...DEVICE_FAULTS, ...NODE_FAULTS, ...(world.servers.nodes.length > 1 && NETWORK_FAULTS) };
  let texts = 0;
  const newText = () => `t${++texts}`;
  for (let round = 1; round <= ROUNDS; round++) {
    if (round > 1) yield pauseBefore(round, seed);
    for (let choice = 0; choice < CHOICES_PER_ROUND; choice++) {
      if (isTimeUp()) return;
      // Each choice has its own dice, so another timing changes no later choice.
      const rng = new SeededRandom(`${seed} ${round} ${choice}`);
      const choose = rng.pickFrom(rng.below(5) < 2 ? faults : ACTIONS, seed % 4 === 0 ? STORMY : {});
      const steps = [choose(world, rng, newText) ?? []].flat();
      const last = steps.pop();
      yield* steps;
      if (last) yield rng.oneIn(2) ? { ...last, wait: 'quiet' } : last;
    }
  }
}
