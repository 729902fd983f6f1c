/** Blocks and searches follow a person across her keys. The oracles of the histories end each story. */
import assert from 'node:assert/strict';
import * as accountActions from '../../../support/histories/account-actions';
import { setBlocked } from '../../../support/histories/blocks';
import type { Device } from '../../../support/histories/device';
import { endRound, GuaranteeViolation, runOracle } from '../../../support/histories/oracle';
import { mention } from '../../../support/histories/page-actions';
import type { Room } from '../../../support/histories/record';
import { search } from '../../../support/histories/searches';
import { type Cast, linesOn, newDevice, say, shown, story } from '../../../support/histories/story';
import * as userActions from '../../../support/histories/user-actions';

const ALL = { words: '', room: undefined, author: undefined, mentions: false };

/** Cem writes with two keys, and Ada mentions both. Ben has a page and a Java client. */
async function withTwoKeys({ world, ada, ben, cem }: Cast): Promise<{ team: Room; laptop: Device }> {
  const laptop = await newDevice(ben, 'Java');
  const team = await userActions.createListed(ada, 'Team');
  for (const device of [ben, cem]) await userActions.join(device, team);
  await endRound(world);
  await say(cem, team, { name: 'old' });
  await mention(ada, team, 'first', cem.person);
  await world.settle();
  await accountActions.lockOut(cem);
  await world.settle();
  await accountActions.makeReplacementLink(ada, cem.person);
  await accountActions.replaceKey(cem, cem.person.replacementLink!);
  await endRound(world);
  await mention(ada, team, 'second', cem.person);
  await world.settle();
  await say(cem, team, { name: 'new' });
  return { team, laptop };
}

story('a search by author or for mentions finds the texts of all keys of a person', 1, async cast => {
  const { world, ben, cem } = cast;
  const { team, laptop } = await withTwoKeys(cast);

  await search(ben, { ...ALL, author: cem.person });
  await search(cem, { ...ALL, mentions: true });

  const verdict = await runOracle(world);
  for (const device of [ben, laptop, cem])
    assert.deepEqual(shown(verdict, device, team), ['old', 'first @Cem', 'second @Cem', 'new']);
});

story('a block hides the texts of all keys of a person on all devices, until it is lifted', 1, async cast => {
  const { world, ben, cem } = cast;
  const { team, laptop } = await withTwoKeys(cast);

  await setBlocked(laptop, cem.person, true);
  await search(ben, { ...ALL, room: team });
  await world.settle();

  for (const device of [ben, laptop]) assert.deepEqual(await linesOn(device, team), ['first @Cem', 'second @Cem']);
  await runOracle(world);
});

story('the oracle notices a block that is not applied, and a search that misses a text', 1, async cast => {
  const { world, ben, cem, club } = cast;
  await say(cem, club);
  Object.assign(ben.app, {
    setBlocked: async () => undefined,
    blocked: async () => [cem.person.address],
    search: async () => ({ hits: [], isCapped: false }),
  });

  await setBlocked(ben, cem.person, true);
  await search(ben, { ...ALL, room: club });

  await assert.rejects(runOracle(world), error => {
    assert.ok(error instanceof GuaranteeViolation);
    assert.deepEqual(
      error.findings.map(({ what }) => what),
      [
        'Cem is blocked, but it shows t1',
        'Cem is blocked, but it previews t1',
        'a search for "" in Club finds t1 0 times',
      ],
    );
    return true;
  });
});
