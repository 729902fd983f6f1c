/** Runs a history in a new world: the setup, the steps, and then the oracle. */
import { makePoster } from './account-actions';
import { anotherDevice, createGroup, createListed, dialogOf, found, join, makeLink } from './user-actions';
import { execute, USER_ACTIONS } from './executor';
import { endRound, inWorld, runOracleAfterRestart } from './oracle';
import type { History, Setup, Step } from './steps';
import type { World } from './world';

async function setUp(world: World, { Ada, Ben, Cem, Dora }: Setup): Promise<void> {
  const { nodes } = world.servers;
  const [ada, ben] = await found(world, { Ada, Ben, Cem, Dora });
  const [, , cem, dora] = world.record.people;
  const laptop = await anotherDevice(ada!, ada!.kind === 'page' ? 'Java' : 'page', nodes.at(-1)!);
  await makeLink(ada!, (await createGroup(ada!, 'Club', [ben!.person, cem!], true))!);
  await makeLink(ben!, (await createGroup(ben!, 'Board', [ada!.person, cem!, dora!], false))!);
  // With several nodes, its node is one that may lose its disk.
  const juniors = await createListed(laptop!, 'Juniors');
  await makePoster(ada!.kind === 'page' ? ada! : laptop!);
  await world.rest();
  await join(ben!, juniors);
  await join(dora!.devices[0]!, juniors);
  await dialogOf(ada!.person, dora!);
  await dialogOf(ben!.person, cem!);
  await endRound(world);
  for (const node of nodes) await world.servers.backUp(node);
}

export const runHistory = (name: string, setup: Setup, stepsIn: (world: World) => Iterable<Step>) =>
  inWorld(name, setup.nodes, async world => {
    await setUp(world, setup);
    const executed: Step[] = [];
    const skipped: Step[] = [];
    for (const step of stepsIn(world)) ((await execute(world, step)) ? executed : skipped).push(step);
    const verdict = await runOracleAfterRestart(world);
    const texts = [...world.record.texts.values()];
    const changes = texts.flatMap(({ edits, reactions, deletes }) => [...edits, ...reactions, ...deletes]);
    const votes = texts.flatMap(text => text.votes).length;
    const pins = texts.flatMap(text => text.pins).length;
    return {
      ...verdict,
      exemptions: world.exemptions,
      repeatedVerdicts: world.repeatedVerdicts,
      requestsHit: world.requestsHit,
      interruptions: world.interruptions,
      executed: executed.length,
      userActions: executed.filter(({ action }) => USER_ACTIONS.has(action)).length,
      skipped,
      texts: texts.length,
      changes: changes.length,
      votes,
      pins,
      replacements: world.record.people.flatMap(({ formerKeys }) => formerKeys).length,
      blocks: world.record.blocks.filter(({ isBlocked }) => isBlocked).length,
      searches: world.record.searches.length,
      losses: world.record.losses.length,
    };
  });

export const replay = (name: string, { setup, steps }: History) => runHistory(name, setup, () => steps);
