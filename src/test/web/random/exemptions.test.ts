/** A story for each exemption of the histories' oracle that no other file asserts. If one is no longer needed, delete both. */
import assert from 'node:assert/strict';
import * as accountActions from '../support/histories/account-actions';
import { MINUTE } from '../support/histories/clock';
import * as userActions from '../support/histories/user-actions';
import { endRound, runOracle } from '../support/histories/oracle';
import type { Exemption } from '../support/histories/guarantees';
import { say, setRole, shown, story, storyOfBoth } from '../support/histories/story';
import { badGateway, MESSAGE } from '../support/histories/wire';
import type { World } from '../support/histories/world';

async function assertOnlyExemption(world: World, exemption: Exemption): Promise<void> {
  assert.deepEqual([...(await runOracle(world)).exemptions.keys()], [exemption]);
}

story(
  'a file that the node has lost stays lost',
  1,
  async ({ world, a, ada, club }) => {
    await world.servers.backUp(a);
    await say(ada, club, { hasFile: true });
    await world.servers.restore(a);

    await assertOnlyExemption(world, 'the nodes have lost its file, and Java keeps no copy');
  },
  'Java',
);

story('a text fails if its tab is killed while it stores the file', 1, async ({ world, ada, club }) => {
  await say(ada, club);
  ada.killAtWrite(2);
  await say(ada, club, { hasFile: true });

  await assertOnlyExemption(world, 'the tab was killed before it had stored the file');
});

storyOfBoth('a text has two timestamps if the node loses its unanswered first attempt', 1, async cast => {
  const { world, a, ada, club } = cast;
  await say(ada, club);
  await world.servers.backUp(a);
  // Killed before the request, or its event could still tell the device of the first attempt.
  ada.trap(MESSAGE, 1, (_, pass) => (ada.kill(), pass()));
  await say(ada, club);
  await world.servers.restore(a);
  await world.settle();

  await assertOnlyExemption(world, 'the nodes have lost its first attempt');
});

storyOfBoth('a device that has only its user’s second join counts no earlier text as unread', 1, async cast => {
  const { world, kind, a, ada, ben } = cast;
  const trip = (await userActions.createGroup(ada, 'Trip', [ben.person], true))!;
  await userActions.makeLink(ada, trip);
  await world.settle();
  await world.servers.backUp(a);
  ada.setOnline(false);
  const dora = (await userActions.newcomer(world, 'Dora', kind, a, trip))!;
  await world.settle(2 * MINUTE);
  await say(ben, trip);
  await world.servers.restore(a);
  await world.settle(2 * MINUTE);
  await userActions.anotherDevice(dora, kind, a);

  await assertOnlyExemption(world, 'the nodes have lost its reader’s first join');
});

story('a reaction goes with its author’s account', 1, async ({ world, ada, cem, club }) => {
  await userActions.react(cem, await say(ada, club));
  await world.settle();
  await accountActions.leaveClub(cem);

  await assertOnlyExemption(world, 'its author has deleted the account');
});

story('a new key does not get a text that its predecessor has missed', 1, async ({ world, ada, cem, club }) => {
  cem.trap(/messages|^GET \/events|^POST \/compare/, Infinity, badGateway);
  cem.app.streams.forEach(stream => stream.cut());
  await userActions.write(ada, club);
  await world.quiet();
  await accountActions.lockOut(cem);
  await accountActions.makeReplacementLink(ada, cem.person);
  await accountActions.replaceKey(cem, cem.person.replacementLink!);
  await userActions.add(ada, club, cem.person);
  await world.heal();
  await world.settle();

  await assertOnlyExemption(world, 'it was written for a key that its reader has replaced');
});

story('a group’s admin gets what was written while she waited for her replacement link', 1, async cast => {
  const { world, ada, cem, club } = cast;
  await setRole(cast, cem, 'admin');
  await endRound(world);
  await accountActions.lockOut(cem);
  await world.settle();
  const { name } = await say(ada, club);

  await accountActions.makeReplacementLink(ada, cem.person);
  await accountActions.replaceKey(cem, cem.person.replacementLink!);

  assert.deepEqual(shown(await runOracle(world), cem, club), [name]);
});

storyOfBoth('a text that a clock has dated before its author’s join is hidden once she leaves', 1, async cast => {
  const { world, a, ada, ben, club } = cast;
  await world.servers.setClockError(a, -5 * MINUTE);
  const { name } = await say(ben, club);
  await world.servers.setClockError(a, 0);
  assert.deepEqual(shown(await endRound(world), ada, club), [name]);

  assert.ok(await userActions.leave(ben, club));

  await assertOnlyExemption(world, 'it is dated before the join of its author, who has left');
});
