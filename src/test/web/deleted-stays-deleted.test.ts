/** What an admin has deleted stays deleted, whatever becomes of that admin. Only another admin can restore it. */
import assert from 'node:assert/strict';
import { DAY } from 'engine/base/time';
import type { Device } from './histories/device';
import { endRound, runOracle } from './histories/oracle';
import { restoreText } from './histories/page-actions';
import type { Room, Text } from './histories/record';
import { type Cast, pageOf, say, shown, story, storyOfBoth } from './histories/story';
import * as userActions from './histories/user-actions';

/** Ben, a junior admin, deletes a text of Cem. */
async function deletedByBen({ world, ada, ben, cem, club }: Cast): Promise<Text> {
  await userActions.setRole(ada, club, ben.person, 'admin');
  await endRound(world);
  const text = await say(cem, club);
  assert.ok(await userActions.erase(ben, text));
  await endRound(world);
  return text;
}

async function newDevice(of: Device, kind = of.kind): Promise<Device> {
  const device = (await userActions.anotherDevice(of, kind, of.home))!;
  await of.world.settle();
  return device;
}

/** The texts and placeholders that a device shows, and its preview. It bypasses the oracle. */
async function linesOn(device: Device, { id }: Room): Promise<string[]> {
  const { row, messages } = await device.app.scrollThrough(id);
  return [...messages, row.last!].flatMap(({ content }) =>
    content.type === 'text' ? content.text : content.type === 'deleted' ? 'deleted' : [],
  );
}

const ENDS: Record<string, (cast: Cast) => Promise<unknown>> = {
  leaves: ({ ben, club }) => userActions.leave(ben, club),
  'is demoted': ({ ada, ben, club }) => userActions.setRole(ada, club, ben.person, 'member'),
};

for (const [end, endTerm] of Object.entries(ENDS))
  storyOfBoth(`a text stays deleted when the admin ${end}, also on a new device`, 1, async cast => {
    const { world, ada, club } = cast;
    await deletedByBen(cast);

    await endTerm(cast);
    const laptop = await newDevice(ada);

    const verdict = await runOracle(world);
    for (const device of [ada, laptop]) assert.deepEqual(shown(verdict, device, club), []);
  });

story('a text stays deleted when the admin locks out a lost phone', 1, async cast => {
  const { world, ada, ben, club } = cast;
  await deletedByBen(cast);

  await world.clock.finish(pageOf(ben).lostDevice.lockOut());
  await world.settle();

  for (const device of [ada, await newDevice(ada)])
    assert.deepEqual(await linesOn(device, club), ['deleted', 'deleted']);
});

story('a text stays deleted on new devices when the admin’s data is purged', 1, async cast => {
  const { world, ada, ben, club } = cast;
  const old = await deletedByBen(cast);
  await world.clock.skip(8 * DAY);
  await endRound(world);
  const recent = await say(old.device, club);
  assert.ok(await userActions.erase(ben, recent));
  await world.settle();

  await world.clock.finish(
    (await pageOf(ada).admin()).remove(ben.person.address, { purge: true, withUsedLinks: false }),
  );
  await world.settle();

  for (const kind of ['page', 'Java'] as const)
    assert.deepEqual(await linesOn(await newDevice(old.device, kind), club), ['deleted', 'deleted', 'deleted'], kind);
  assert.ok(await restoreText(ada, recent));
  await world.settle();
  for (const device of old.device.person.devices)
    assert.deepEqual(await linesOn(device, club), ['deleted', recent.name, recent.name], device.name);
});

story('an admin restores what a former admin has deleted, but not what a current one has', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const text = await deletedByBen(cast);
  const java = await newDevice(cem, 'Java');
  assert.equal(await restoreText(ada, text), false);
  await userActions.remove(ada, club, ben.person);
  await endRound(world);
  assert.equal(await restoreText(cem, text), false);

  assert.ok(await restoreText(ada, text));

  const verdict = await runOracle(world);
  for (const device of [ada, cem, java]) assert.deepEqual(shown(verdict, device, club), [text.name]);
});

story('an admin restores all that one former admin has deleted, and nothing that another has', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const texts = [await say(ada, club), await say(ada, club), await say(ada, club)];
  for (const { person } of [ben, cem]) await userActions.setRole(ada, club, person, 'admin');
  await endRound(world);
  for (const [i, deleter] of [ben, ben, cem].entries()) assert.ok(await userActions.erase(deleter, texts[i]!));
  await endRound(world);
  for (const { person } of [ben, cem]) await userActions.setRole(ada, club, person, 'member');
  await endRound(world);

  assert.ok(await restoreText(ada, texts[0]!, true));

  await world.settle();
  assert.deepEqual(await linesOn(cem, club), [texts[0]!.name, texts[1]!.name, 'deleted', 'deleted']);
});

story('a device that was off for a week does not erase a text that was restored meanwhile', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const text = await deletedByBen(cast);
  const java = await newDevice(cem, 'Java');
  await userActions.remove(ada, club, ben.person);
  await endRound(world);
  for (const device of [cem, java]) device.kill();
  assert.ok(await restoreText(ada, text));
  await world.settle();

  await world.clock.skip(8 * DAY);
  // The event stream would deliver the restore at about the time of the erasure.
  cem.trap(/^GET \/events$/, 1, async () => new Response('Bad Gateway', { status: 502 }));
  await cem.start();
  await world.quiet();

  const verdict = await runOracle(world);
  for (const device of [cem, java]) assert.deepEqual(shown(verdict, device, club), [text.name]);
});
