/** A wrong clock of a device or a node destroys nothing, and one that is up to two hours off stops no chat. */
import assert from 'node:assert/strict';
import { nameIn } from '../../support/histories/app';
import { MINUTE, SECOND } from '../../support/histories/clock';
import * as userActions from '../../support/histories/user-actions';
import { type Device, type Kind, KINDS } from '../../support/histories/device';
import { endRound, runOracle, runOracleAfterRestart } from '../../support/histories/oracle';
import type { Room } from '../../support/histories/record';
import { type Cast, linesOn, say, setRole, shown, story, storyOfBoth } from '../../support/histories/story';

storyOfBoth('a fast phone, a slow phone and a server that is off chat in the right order', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  await world.servers.setClockError(a, 45 * SECOND);
  ada.setClockError(5 * MINUTE);
  ben.setClockError(-60 * MINUTE);

  const written: string[] = [];
  for (const device of [ada, ben, cem, ben, ada]) {
    written.push((await say(device, club)).name);
    await world.settle(5 * SECOND);
  }

  for (const device of [ada, ben, cem]) assert.deepEqual(await linesOn(device, club), written, device.name);
  await runOracle(world);
});

storyOfBoth('somebody joins and writes with a phone that is an hour slow', 1, async ({ world, a, kind, ada, club }) => {
  await world.servers.setClockError(a, 60 * MINUTE);
  const dora = (await userActions.newcomer(world, 'Dora', kind, a))!;
  await world.settle();
  assert.ok(await userActions.add(ada, club, dora.person));
  await world.settle();

  const { name } = await say(dora, club);

  assert.deepEqual(await linesOn(ada, club), [name]);
});

storyOfBoth('a slow phone obeys the timer that was set in a dialog a moment ago', 1, async ({ world, ada, ben }) => {
  const dialog = await userActions.dialogOf(ada.person, ben.person);
  await say(ada, dialog);
  ben.setClockError(-60 * MINUTE);
  await userActions.switchTimer(ada, dialog);
  await world.settle();

  await say(ben, dialog);
  await world.settle(5 * SECOND);
  assert.equal((await linesOn(ben, dialog)).length, 2);
  await world.clock.skip(userActions.TIMER_MS + MINUTE);
  await world.settle();

  for (const device of [ada, ben]) assert.equal((await linesOn(device, dialog)).length, 1, device.name);
});

story('the correction outlasts a start without a connection', 1, async cast => {
  const { world, ada, ben, club } = cast;
  await userActions.switchTimer(ada, club);
  ben.setClockError(60 * MINUTE);
  await world.settle();
  const { name } = await say(ben, club);

  await CIRCUMSTANCES['starts offline']!(cast);
  await world.settle();

  assert.deepEqual(
    (await ben.app.open(club.id))!.messages.flatMap(message => nameIn(message) ?? []),
    [name],
  );
});

storyOfBoth('a node cannot date a removal, a demotion or a leave', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  await setRole(cast, ben, 'admin');
  await world.servers.setClockError(a, -60 * MINUTE);

  assert.ok(!(await userActions.remove(ada, club, cem.person)));
  assert.ok(!(await userActions.setRole(ada, club, ben.person, 'member')));
  assert.ok(!(await userActions.leave(cem, club)));
  await world.servers.setClockError(a, 0);

  assert.ok(await userActions.remove(ada, club, cem.person));
});

storyOfBoth('a text waits while the clock is more than two hours off', 1, async ({ world, ada, ben, club }) => {
  ben.setClockError(180 * MINUTE);
  await say(ben, club);
  assert.deepEqual(await linesOn(ada, club), []);

  await runOracle(world);
});

storyOfBoth('nothing is lost if one of two servers is an hour fast, and then corrected', 2, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  const trip = (await userActions.createGroup(ada, 'Trip', [ben.person], false))!;
  const chat = async () => {
    for (const device of [ada, ben, cem]) for (const room of [club, trip]) await say(device, room);
    await world.settle(5 * SECOND);
  };
  await world.settle();

  await world.servers.setClockError(a, 60 * MINUTE);
  assert.ok(await userActions.add(ada, trip, cem.person));
  await world.settle();
  await chat();
  await world.servers.setClockError(a, 0);
  await chat();

  const verdict = await runOracle(world);
  for (const device of [ada, ben, cem]) assert.equal(shown(verdict, device, club).length, 6, device.name);
});

const CIRCUMSTANCES: Record<string, (cast: Cast) => Promise<unknown>> = {
  'has compared it with the node’s': ({ ben, club }) => say(ben, club),
  'only receives events': async () => undefined,
  async 'starts offline'({ ben }) {
    ben.setOnline(false);
    ben.kill();
    await ben.start();
  },
};

for (const [circumstance, arrange] of Object.entries(CIRCUMSTANCES))
  storyOfBoth(`a clock that is ahead erases no text on a device that ${circumstance}`, 1, async cast => {
    const { world, ada, ben, club } = cast;
    await userActions.switchTimer(ada, club);
    await endRound(world);
    await say(ada, club);

    ben.setClockError(60 * MINUTE);
    await arrange(cast);
    await userActions.write(ada, club);
    await world.settle(2 * MINUTE);

    assert.deepEqual(shown(await runOracleAfterRestart(world), ben, club).sort(), [...world.record.texts.keys()]);
  });

storyOfBoth('without a node, a text is hidden on time and erased two hours later', 1, async cast => {
  const { world, ada, ben, club } = cast;
  const textsOfBen = async () => (await ben.app.open(club.id))!.messages.flatMap(message => nameIn(message) ?? []);
  await userActions.switchTimer(ada, club);
  const { name, time } = await say(ada, club);
  await CIRCUMSTANCES['starts offline']!(cast);
  await world.settle();
  assert.deepEqual(await textsOfBen(), [name]);

  for (const ms of [userActions.TIMER_MS, 120 * MINUTE]) {
    await world.clock.skip(ms);
    await world.settle();
    assert.deepEqual(await textsOfBen(), []);
  }

  // A text that is merely hidden would reappear.
  ben.setClockError(time - world.clock.now());
  await world.settle(2 * MINUTE);
  assert.deepEqual(await textsOfBen(), []);
  assert.deepEqual([...(await runOracle(world)).exemptions.keys()], ['it has disappeared']);
});

story(
  'a removal reaches the other node although it follows an op from the future',
  2,
  async cast => {
    const { world, a, ada, ben, cem, club } = cast;
    await world.servers.setClockError(a, 60 * MINUTE);
    await userActions.rename(ada, club);
    assert.ok(club.titles[0]!.done);
    await world.servers.setClockError(a, 0);
    assert.ok(await userActions.remove(ada, club, cem.person));
    await world.settle();

    assert.ok(!(await userActions.enter(ben, club))!.members.includes(cem.person.address));
    await say(ben, club);
    await runOracle(world);
  },
  'Java',
);

story(
  'a member whose add is from the future gets the texts of a group without history',
  1,
  async cast => {
    const { world, a, ada, ben, cem } = cast;
    const trip = (await userActions.createGroup(ada, 'Trip', [ben.person], false))!;
    await endRound(world);
    await world.servers.setClockError(a, 60 * MINUTE);
    assert.ok(await userActions.add(ada, trip, cem.person));
    await world.servers.setClockError(a, 0);
    const { name } = await say(ben, trip);

    for (const kind of KINDS) assert.deepEqual(await textsOnNewDevice(cem, kind, trip), [name], kind);
  },
  'Java',
);

story(
  'a text that is dated before its reader’s add reaches the reader’s new devices',
  1,
  async ({ world, a, ben, cem, club }) => {
    await world.servers.setClockError(a, -5 * MINUTE);
    const { name } = await say(ben, club);
    await world.servers.setClockError(a, 0);

    for (const kind of KINDS) assert.deepEqual(await textsOnNewDevice(cem, kind, club), [name], kind);
  },
  'Java',
);

async function textsOnNewDevice(old: Device, kind: Kind, room: Room): Promise<string[]> {
  const device = (await userActions.anotherDevice(old, kind, old.home))!;
  await old.world.settle();
  await userActions.enter(device, room);
  await old.world.settle();
  return (await userActions.enter(device, room))!.messages.flatMap(message => nameIn(message) ?? []);
}

storyOfBoth('a second reaction does not hold up the chat after a fast node is corrected', 1, async cast => {
  const { world, a, ada, ben, club } = cast;
  const text = await say(ada, club);
  await world.servers.setClockError(a, 60 * MINUTE);
  await userActions.react(ben, text);
  await world.settle(5 * SECOND);
  await world.servers.setClockError(a, 0);

  await userActions.react(ben, text);
  const { name } = await say(ben, club);
  await world.settle(3 * MINUTE);

  assert.deepEqual(await linesOn(ada, club), [text.name, name]);
});

storyOfBoth('somebody who has joined while the node was an hour fast chats after its correction', 1, async cast => {
  const { world, a, kind, ada, club } = cast;
  await world.servers.setClockError(a, 60 * MINUTE);
  const dora = (await userActions.newcomer(world, 'Dora', kind, a))!;
  await world.settle();
  await world.servers.setClockError(a, 0);
  await world.settle(MINUTE);
  assert.ok(await userActions.add(ada, club, dora.person));
  await world.settle();

  const written = [(await say(ada, club)).name, (await say(dora, club)).name];
  await world.settle(MINUTE);

  for (const device of [ada, dora]) assert.deepEqual(await linesOn(device, club), written, device.name);
});
