/** Removals and leaves hold after a restore, and against hostile admins and nodes. */
import assert from 'node:assert/strict';
import { addBackdated, lieTo } from './histories/adversaries';
import { MINUTE, SECOND } from './histories/clock';
import * as deeds from './histories/deeds';
import { endRound, judge, judgeAfterRestart } from './histories/judge';
import { KeyOracle } from './histories/key-oracle';
import { say, shown, story, storyOfBoth } from './histories/story';
import { badGateway, MESSAGE, type Request } from './histories/wire';

storyOfBoth('a removed member gets no key from a device that has a join which the admin never saw', 1, async cast => {
  const { world, kind, a, ada, ben, club } = cast;
  await world.servers.backUp(a);
  ada.setOnline(false);
  const dora = (await deeds.newcomer(world, 'Dora', kind, a, club))!;
  await world.settle();
  await say(ben, club);
  await world.servers.restore(a);
  await world.settle(2 * MINUTE);
  ada.setOnline(true);
  await world.settle(2 * MINUTE);
  assert.ok(await deeds.remove(ada, club, dora.person));
  await world.settle();
  await say(ben, club);

  assert.deepEqual((await judgeAfterRestart(world)).keyExceptions, new Map());
});

storyOfBoth('a removed member stays out although her device joins again after a restore', 1, async cast => {
  const { world, kind, a, ada, ben, cem, club } = cast;
  await world.servers.backUp(a);
  const dora = (await deeds.newcomer(world, 'Dora', kind, a, club))!;
  await endRound(world);
  dora.setOnline(false);
  await deeds.remove(ada, club, dora.person);
  await world.settle();
  for (const device of [ada, ben, cem]) device.setOnline(false);
  await world.servers.restore(a);
  dora.setOnline(true);
  await world.settle();
  await world.heal();
  await world.settle(2 * MINUTE);
  await say(ada, club);

  const verdict = await judgeAfterRestart(world);
  assert.deepEqual(shown(verdict, dora, club), []);
  assert.deepEqual(verdict.keyExceptions, new Map());
});

for (const type of ['closed', 'listed'])
  storyOfBoth(`a join of a ${type} group fails while the node lacks the user’s leave`, 1, async cast => {
    const { world, a, ada, ben, cem, club } = cast;
    const group = type === 'closed' ? club : await deeds.createListed(ada, 'Juniors');
    if (group.isListed) await deeds.join(ben, group);
    await endRound(world);
    await world.servers.backUp(a);
    await deeds.leave(ben, group);
    await endRound(world);
    for (const device of [ada, cem]) device.setOnline(false);
    ben.trap(/^POST \/records/, Infinity, badGateway);
    await world.servers.restore(a);
    await world.settle();

    assert.equal(await deeds.join(ben, group), false);
    await endRound(world);
    assert.equal(ben.rowOf(group)?.role, undefined);
    assert.ok(await deeds.join(ben, group));
    await judge(world);
  });

storyOfBoth('an admin’s backdated add outlasts an earlier removal, but not the next one', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await deeds.remove(ada, club, cem.person);
  await say(ben, club);
  assert.ok(await addBackdated(ada, club, cem.person));
  const { name } = await say(ben, club);
  await endRound(world);
  await deeds.remove(ada, club, cem.person);
  await world.settle();
  await say(ben, club);

  const verdict = await judge(world);
  assert.deepEqual([...verdict.keyExceptions.keys()], ['an admin’s add is concurrent with the removal']);
  assert.ok(shown(verdict, cem, club).every(text => text === name || text === '?'));
});

storyOfBoth('a node that forges adds and ignores conditions gets a removed member no key', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await say(ben, club);
  lieTo(ben, 'forges adds');
  lieTo(ben, 'ignores conditions');
  await deeds.remove(ada, club, cem.person);
  await world.settle();
  await say(ben, club);

  assert.deepEqual((await judge(world)).keyExceptions, new Map());
});

storyOfBoth('an unanswered text is encrypted again if a removal arrives before its retry', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await say(ben, club);
  ben.trap(MESSAGE, Infinity, badGateway);
  await deeds.write(ben, club);
  await world.quiet();
  await deeds.remove(ada, club, cem.person);
  await world.quiet();
  await world.clock.skip(2 * SECOND);
  await world.quiet();
  await ben.recover();
  lieTo(ben, 'ignores conditions');
  // The steps are short, so that the first signature is still valid at the retry.
  for (let step = 0; step < 5; step++) {
    await world.clock.skip(3 * SECOND);
    await world.quiet();
  }

  assert.deepEqual(shown(await judge(world), ada, club), ['t1', 't2']);
});

story('the key oracle finds a grant and a text for the members before a removal', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const requests: Request[] = [];
  ben.trap(/^POST \/groups\/\w+\/messages$/, Infinity, (request, pass) => (requests.push(request), pass()));
  await say(ben, club);
  await deeds.remove(ada, club, cem.person);
  await world.settle();

  const oracle = new KeyOracle(world);
  await oracle.sample();
  for (const request of requests) oracle.observe(request)();

  assert.deepEqual(
    (await oracle.verdict()).findings.map(({ what }) => what),
    [
      'it granted a key to Cem, whose removal it had',
      `Cem, whose removal it had, decrypts its "t1" with a key from Ben's phone`,
    ],
  );
});
