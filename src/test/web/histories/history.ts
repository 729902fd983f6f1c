/** A random history of people and faults. Its seed decides the choices, but not the timing. */
import { ACTIONS } from './actions';
import { anotherDevice, createGroup, createListed, dialogOf, found, join, makeLink } from './deeds';
import { Dice } from './dice';
import { DEVICE_FAULTS, NETWORK_FAULTS, NODE_FAULTS } from './faults';
import { endRound, inWorld, judgeAfterRestart } from './judge';
import type { World } from './world';

const STEPS_IN_A_ROUND = 100;

/** The weights for every fourth seed: fewer texts, and many more changes of members and losses. */
const STORMY = {
  ...{ text: 30, burst: 2, restore: 5, backup: 2, 'lost disk': 2 },
  ...{ add: 12, remove: 7, leave: 6, join: 8, newcomer: 4, 'another device': 3, 'removal from the network': 2 },
};

/** Every third seed has a lone node. */
export const nodesOf = (seed: number): number => [3, 1, 2][seed % 3]!;

/** The first devices in even and in odd seeds. Ada's second device is of the other kind. */
const FOUNDERS = [
  { Ada: 'page', Ben: 'Java', Cem: 'page', Dora: 'page' },
  { Ada: 'Java', Ben: 'page', Cem: 'Java', Dora: 'page' },
] as const;

async function setUp(world: World, seed: number): Promise<void> {
  const { nodes } = world.servers;
  const [ada, ben] = await found(world, FOUNDERS[seed % 2]!);
  const [, , cem, dora] = world.record.people;
  const laptop = await anotherDevice(ada!, ada!.kind === 'page' ? 'Java' : 'page', nodes.at(-1)!);
  await makeLink(ada!, (await createGroup(ada!, 'Club', [ben!.person, cem!], true))!);
  await makeLink(ben!, (await createGroup(ben!, 'Board', [ada!.person, cem!, dora!], false))!);
  // With several nodes, its node is one that may lose its disk.
  const juniors = await createListed(laptop!, 'Juniors');
  await world.rest();
  await join(ben!, juniors);
  await join(dora!.devices[0]!, juniors);
  await dialogOf(ada!.person, dora!);
  await dialogOf(ben!.person, cem!);
  await endRound(world);
  for (const node of nodes) await world.servers.backUp(node);
}

export const runHistory = (seed: number, rounds: number) =>
  inWorld(`seed-${seed}`, nodesOf(seed), async world => {
    const faults = { ...DEVICE_FAULTS, ...NODE_FAULTS, ...(nodesOf(seed) > 1 && NETWORK_FAULTS) };
    await setUp(world, seed);
    for (let round = 1; round <= rounds; round++) {
      if (round > 1) await endRound(world);
      for (let step = 0; step < STEPS_IN_A_ROUND; step++) {
        // Each step has its own dice, so another timing changes no later choice.
        const dice = new Dice(`${seed} ${round} ${step}`);
        await dice.pickFrom(dice.below(5) < 2 ? faults : ACTIONS, seed % 4 === 0 ? STORMY : {})(world, dice);
        // Otherwise the next step meets the devices at work.
        if (dice.oneIn(2)) await world.clock.quiet();
      }
    }
    const verdict = await judgeAfterRestart(world);
    const texts = [...world.record.texts.values()];
    const changes = texts.flatMap(({ edits, reactions, deletes }) => [...edits, ...reactions, ...deletes]);
    const votes = texts.flatMap(text => text.votes).length;
    const pins = texts.flatMap(text => text.pins).length;
    return {
      ...verdict,
      texts: texts.length,
      changes: changes.length,
      votes,
      pins,
      losses: world.record.losses.length,
    };
  });
