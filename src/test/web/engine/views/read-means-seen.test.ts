/** A text that could not be read is not reported as read, and a change of members hides no text. */
import assert from 'node:assert/strict';
import { DAY } from 'engine/base/time';
import type { Time } from 'model';
import { nameIn } from '../../support/histories/app';
import { MINUTE } from '../../support/histories/clock';
import { endRound, runOracle } from '../../support/histories/oracle';
import { read } from '../../support/histories/page-actions';
import type { Room, Text } from '../../support/histories/record';
import {
  type Cast,
  linesOn,
  newDevice,
  say,
  setClockErrors,
  shown,
  story,
  storyOfBoth,
} from '../../support/histories/story';
import { pageOf } from '../../support/histories/tab';
import * as userActions from '../../support/histories/user-actions';

/** Cem has a text of Ben, whose key nobody who is online has. */
async function waitingAtCem({ world, b, ada, ben, cem }: Cast): Promise<Text> {
  const team = (await userActions.createGroup(ada, 'Team', [ben.person], true))!;
  await endRound(world);
  await world.servers.isolate(b);
  await userActions.add(ada, team, cem.person);
  await world.settle();
  const text = await say(ben, team);
  for (const device of [ada, ben]) device.kill();
  await world.servers.bringBack(b);
  await world.settle();
  return text;
}

async function skippedByCem(cast: Cast): Promise<Text> {
  const { world, cem } = cast;
  const text = await waitingAtCem(cast);
  assert.ok(await read(cem, text.room));
  assert.equal(world.record.readings.at(-1)!.waiting.length, 1);
  await world.settle();
  return text;
}

/** The names of those who have read Ben's last text, as his device shows them. */
async function readersOf({ world, ben }: Cast, room: Room): Promise<string[]> {
  await ben.app.open(room.id);
  const chat = pageOf(ben).opened.value!;
  const { id } = chat.messages.value.findLast(({ content }) => content.type === 'text')!;
  const stop = chat.watchReaders(id);
  await world.settle();
  const names = chat.readersOf(id)!.read.map(({ name }) => name);
  stop();
  return names;
}

story('a text that is decrypted late becomes unread, notifies, and is confirmed once it was seen', 2, async cast => {
  const { world, cem } = cast;
  const { room, name } = await skippedByCem(cast);
  const notified: unknown[] = [];
  pageOf(cem).onArrival(({ message: { content } }) => notified.push(content.type === 'text' && content.text));

  await world.heal();
  await world.settle(3 * MINUTE);

  assert.deepEqual([cem.rowOf(room)!.unread, notified, await readersOf(cast, room)], [1, [name], []]);
  await read(cem, room);
  await world.settle();
  assert.deepEqual([cem.rowOf(room)!.unread, await readersOf(cast, room)], [0, ['Cem']]);
});

story(
  'a text that is decrypted late becomes unread, and is confirmed once it was seen',
  2,
  async cast => {
    const { world, cem } = cast;
    const { room, time } = await waitingAtCem(cast);
    const receipts = () => world.record.readReceipts.filter(one => one.device === cem && one.chat === room.id);
    await cem.app.markRead(room.id);
    await world.heal();
    await world.settle(3 * MINUTE);
    const [text] = (await cem.app.open(room.id))!.messages.filter(
      one => one.content.type === 'text' && one.time >= time,
    );
    const isConfirmed = () => receipts().some(({ position }) => position >= text!.time);

    assert.deepEqual([cem.rowOf(room)!.unread, isConfirmed()], [1, false]);
    await cem.app.markRead(room.id);
    await world.settle();
    assert.deepEqual([cem.rowOf(room)!.unread, isConfirmed()], [0, true]);
  },
  'Java',
);

/** Ben writes while Cem is a member on the other side of a partition. Cem leaves, is added again, and lacks the key. */
async function waitingAtReturnedCem({ world, b, ada, ben, cem }: Cast): Promise<{ room: Room; leftAt: Time }> {
  const team = (await userActions.createGroup(ada, 'Team', [ben.person], true))!;
  await endRound(world);
  await world.servers.isolate(b);
  await userActions.add(ada, team, cem.person);
  await world.settle();
  await say(ben, team);
  const leftAt = world.clock.now();
  await userActions.leave(cem, team);
  await world.settle();
  await userActions.add(ada, team, cem.person);
  await say(ada, team);
  for (const device of [ada, ben]) device.kill();
  await world.servers.bringBack(b);
  await world.settle();
  return { room: team, leftAt };
}

storyOfBoth(
  'a text from before a leave and a second add is not confirmed while it waits for its key',
  2,
  async cast => {
    const { world, cem } = cast;
    const { room, leftAt } = await waitingAtReturnedCem(cast);
    const isConfirmed = () =>
      world.record.readReceipts.some(one => one.device === cem && one.chat === room.id && one.position >= leftAt);

    await cem.app.markRead(room.id);
    await world.settle();
    assert.equal(isConfirmed(), false);

    await world.heal();
    await world.settle(3 * MINUTE);
    assert.deepEqual([cem.rowOf(room)!.unread, isConfirmed()], [1, false]);
    await cem.app.markRead(room.id);
    await world.settle();
    assert.deepEqual([cem.rowOf(room)!.unread, isConfirmed()], [0, true]);
  },
);

story('a returning member’s position confirms no text from her absence', 2, async cast => {
  const { world, b, ada, ben, cem } = cast;
  const team = (await userActions.createGroup(ada, 'Team', [ben.person, cem.person], true))!;
  await endRound(world);
  await userActions.leave(cem, team);
  await world.settle();
  await world.servers.isolate(b);
  const { name } = await say(ben, team);
  await userActions.add(ada, team, cem.person);
  await say(ada, team);
  for (const device of [ada, ben]) device.kill();
  await world.servers.bringBack(b);
  await world.settle();
  assert.ok(await read(cem, team));
  await world.settle();

  assert.ok(shown(await runOracle(world), cem, team).includes(name));
  await ben.app.open(team.id);
  const chat = pageOf(ben).opened.value!;
  const { read: readers, unconfirmed } = chat.readersOf(chat.messages.value.find(one => nameIn(one) === name)!.id)!;
  assert.deepEqual(
    [...readers, ...unconfirmed].map(one => one.name),
    ['Ada'],
  );
});

story('a read receipt waits for a key for a day, also across a restart', 2, async cast => {
  const { world, cem } = cast;
  const { room } = await skippedByCem(cast);
  const time = world.record.readings.at(-1)!.waiting[0]!;
  const isConfirmed = () =>
    world.record.readReceipts.some(one => one.device === cem && one.chat === room.id && one.position >= time);
  cem.kill();
  await cem.start();

  const confirmed = [];
  for (const ms of [DAY - 10 * MINUTE, 10 * MINUTE]) {
    await world.clock.skip(ms);
    await world.settle();
    confirmed.push(isConfirmed());
  }

  assert.deepEqual(confirmed, [false, true]);
});

storyOfBoth('a slow clock of a node and an admin’s phone hides no text of a removed member', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  await world.clock.skip(20 * MINUTE);
  await world.settle();
  const text = await say(cem, club);
  await world.servers.setClockError(a, -5 * MINUTE);
  ada.setClockError(-5 * MINUTE);

  await userActions.remove(ada, club, cem.person);

  const verdict = await runOracle(world);
  for (const device of [ada, ben]) assert.deepEqual(shown(verdict, device, club), [text.name]);
});

storyOfBoth('an add that is dated an hour ahead suppresses no unread count', 1, async cast => {
  const { world, a, ada, ben, cem } = cast;
  const team = (await userActions.createGroup(ada, 'Team', [ben.person], true))!;
  await endRound(world);
  await world.servers.setClockError(a, 60 * MINUTE);
  ada.setClockError(60 * MINUTE);
  assert.ok(await userActions.add(ada, team, cem.person));
  await world.servers.setClockError(a, 0);
  ada.setClockError(0);
  await world.settle();

  await say(ben, team);

  assert.equal(cem.rowOf(team)!.unread, 1);
});

storyOfBoth('a join that is dated an hour ahead suppresses no unread count', 1, async ({ world, a, ada, cem }) => {
  const team = await userActions.createListed(ada, 'Team');
  await endRound(world);
  await world.servers.setClockError(a, 60 * MINUTE);
  assert.ok(await userActions.join(cem, team));
  await world.quiet();
  await world.servers.setClockError(a, 0);
  await world.settle();

  await say(ada, team);

  assert.equal(cem.rowOf(team)!.unread, 1);
});

story('a text that waits for its key is not confirmed after read receipts were switched on', 2, async cast => {
  const { world, b, ada, ben, cem } = cast;
  const team = (await userActions.createGroup(ada, 'Team', [ben.person], true))!;
  await world.settle();
  await world.servers.isolate(b);
  await userActions.add(ada, team, cem.person);
  await world.settle();
  await say(ben, team);
  for (const device of [ada, ben]) device.kill();
  await world.servers.bringBack(b);
  await world.settle();
  pageOf(cem).change({ tellReads: false });
  await world.quiet();
  assert.ok(await read(cem, team));
  const [time] = world.record.readings.at(-1)!.waiting;
  assert.ok(time, 'setup');
  await world.settle();
  pageOf(cem).change({ tellReads: true });
  await say(cem, team);
  pageOf(cem).chats.markRead(team.id);
  await world.settle();

  const receipts = world.record.readReceipts.filter(one => one.device === cem && one.chat === team.id);
  assert.equal(receipts.filter(({ position }) => position >= time).length, 0);
});

story('a second add that is dated an hour ahead suppresses no unread count', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await userActions.remove(ada, club, cem.person);
  await world.settle();
  await setClockErrors(cast, 60 * MINUTE, ada);
  assert.ok(await userActions.add(ada, club, cem.person));
  await setClockErrors(cast, 0, ada);
  await world.settle();
  await cem.app.open(club.id);
  await world.quiet();
  pageOf(cem).close();

  await say(ben, club);

  assert.equal(cem.rowOf(club)!.unread, 1);
});

storyOfBoth('a demotion in a channel with a slow clock hides no post', 1, async cast => {
  const { world, kind, ada, ben, cem } = cast;
  const members = [ben.person.address, cem.person.address];
  const page = kind === 'page' ? ada : await newDevice(ada, 'page');
  const id = (await page.app.finish(pageOf(page).groups.create('channel', 'News', members, true)))!;
  await page.app.finish(page.app.setRole(id, ben.person.address, 'admin'));
  await world.clock.skip(20 * MINUTE);
  await world.settle();
  await ben.app.finish((await ben.app.open(id))!.send('post', undefined, undefined));
  await world.settle();
  assert.deepEqual(await linesOn(ada, { id }), ['post']);
  await setClockErrors(cast, -5 * MINUTE, ada);

  await ada.app.finish(ada.app.setRole(id, ben.person.address, 'member')).catch(() => undefined);
  await world.heal();
  await world.settle();

  assert.deepEqual(await linesOn(cem, { id }), ['post']);
});

story('a text that is dated before its reader’s join is shown, although it is behind her position', 1, async cast => {
  const { world, ada, ben } = cast;
  const team = await userActions.createListed(ada, 'Team');
  await userActions.join(ben, team);
  await endRound(world);
  await setClockErrors(cast, -5 * MINUTE, ben);

  const { name } = await say(ben, team);

  assert.deepEqual(shown(await runOracle(world), ada, team), [name]);
});
