/** An admin's deletes and a user's outbox, when roles and keys change, and when clocks are wrong. */
import assert from 'node:assert/strict';
import * as accountActions from './histories/account-actions';
import { MINUTE } from './histories/clock';
import type { Device } from './histories/device';
import { read, restoreText } from './histories/page-actions';
import type { Room, Text } from './histories/record';
import { type Cast, pageOf, say, story } from './histories/story';
import * as userActions from './histories/user-actions';
import { badGateway, loseResponse, MESSAGE } from './histories/wire';

async function newDevice(of: Device, kind = of.kind, home = of.home): Promise<Device> {
  const device = (await userActions.anotherDevice(of, kind, home))!;
  await of.world.settle();
  return device;
}

async function linesOn(device: Device, { id }: Pick<Room, 'id'>): Promise<string[]> {
  const { messages } = await device.app.scrollThrough(id);
  return messages.flatMap(({ content }) =>
    content.type === 'text' ? content.text : content.type === 'deleted' ? 'deleted' : [],
  );
}

async function promote({ world, ada, club }: Cast, { person }: Device, role: 'admin' | 'member' = 'admin') {
  assert.ok(await userActions.setRole(ada, club, person, role));
  await world.settle();
}

async function erase(device: Device, text: Text) {
  assert.ok(await userActions.erase(device, text));
  await device.world.settle();
}

async function clocksOff({ world, a }: Cast, ms: number, ...devices: Device[]) {
  await world.servers.setClockError(a, ms);
  for (const device of devices) device.setClockError(ms);
}

story('a delete that waits in the outbox at a lock-out is carried out', 1, async cast => {
  const { world, ada, cem, club } = cast;
  const text = await say(cem, club);
  ada.trap(MESSAGE, Infinity, badGateway);
  assert.ok(await userActions.erase(ada, text));
  await world.quiet();
  assert.deepEqual(await linesOn(ada, club), ['deleted']);

  await world.clock.finish(pageOf(ada).lostDevice.lockOut());
  await world.heal();
  await world.settle(2 * MINUTE);

  assert.deepEqual(await linesOn(cem, club), ['deleted']);
});

/** The node takes a text of Ada, but her phone hears nothing of it. */
async function unanswered({ world, ada, cem, club }: Cast): Promise<Text> {
  await say(ada, club);
  ada.trap(/^GET \/events|^GET .*\/messages|^POST \/compare/, Infinity, badGateway);
  ada.trap(MESSAGE, 1, (request, pass) => {
    ada.app.streams.forEach(stream => stream.cut());
    return loseResponse(request, pass);
  });
  const text = (await userActions.write(ada, club))!;
  await world.quiet();
  assert.deepEqual(await linesOn(cem, club), ['t1', 't2'], 'setup');
  return text;
}

story('a text whose response was lost before a lock-out is shown once', 1, async cast => {
  const { world, ada, cem, club } = cast;
  await unanswered(cast);

  await world.clock.finish(pageOf(ada).lostDevice.lockOut());
  await world.heal();
  await world.settle(2 * MINUTE);

  assert.deepEqual(await linesOn(cem, club), ['t1', 't2']);
});

story('a lock-out does not send a text again that its author has deleted', 1, async cast => {
  const { world, ada, cem, club } = cast;
  assert.ok(await userActions.erase(ada, await unanswered(cast)));

  await world.clock.finish(pageOf(ada).lostDevice.lockOut());
  await world.heal();
  await world.settle(2 * MINUTE);

  assert.deepEqual(await linesOn(cem, club), ['t1', 'deleted']);
});

story('an edit that waits in the outbox at a lock-out is reported as not sent', 1, async ({ world, ada, club }) => {
  const text = await say(ada, club);
  ada.trap(MESSAGE, Infinity, badGateway);
  assert.ok(await userActions.edit(ada, text));

  await world.clock.finish(pageOf(ada).lostDevice.lockOut());
  await world.heal();
  await world.settle();

  await ada.app.open(club.id);
  assert.equal(pageOf(ada).opened.value!.refused.value?.change, 'edit');
});

story('a delete stays when its admin leaves after a clock was put back', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const java = await newDevice(cem, 'Java');
  await promote(cast, ben);
  const text = await say(cem, club);
  await world.clock.skip(20 * MINUTE);
  await world.settle();
  await erase(ben, text);
  await clocksOff(cast, -5 * MINUTE, ben);

  await userActions.leave(ben, club);
  await world.heal();
  await world.settle();

  assert.deepEqual([await linesOn(ada, club), await linesOn(java, club)], [['deleted'], ['deleted']]);
});

story('a demotion in a channel with a slow clock hides no post', 1, async cast => {
  const { world, ada, ben, cem } = cast;
  const members = [ben.person.address, cem.person.address];
  const id = (await ada.app.finish(pageOf(ada).groups.create('channel', 'News', members, true)))!;
  await ada.app.finish(ada.app.setRole(id, ben.person.address, 'admin'));
  await world.clock.skip(20 * MINUTE);
  await world.settle();
  await ben.app.finish((await ben.app.open(id))!.send('post', undefined, undefined));
  await world.settle();
  assert.deepEqual(await linesOn(ada, { id }), ['post'], 'setup');
  await clocksOff(cast, -5 * MINUTE, ada);

  await ada.app.finish(ada.app.setRole(id, ben.person.address, 'member')).catch(() => undefined);
  await world.heal();
  await world.settle();

  assert.deepEqual(await linesOn(cem, { id }), ['post']);
});

story('a second add that is dated an hour ahead suppresses no unread count', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await userActions.remove(ada, club, cem.person);
  await world.settle();
  await clocksOff(cast, 60 * MINUTE, ada);
  assert.ok(await userActions.add(ada, club, cem.person));
  await clocksOff(cast, 0, ada);
  await world.settle();
  await cem.app.open(club.id);
  await world.quiet();
  pageOf(cem).close();

  await say(ben, club);

  assert.equal(cem.rowOf(club)!.unread, 1);
});

story('restoring all of one account on a new device restores nothing of another purged admin', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  const dora = (await userActions.newcomer(world, 'Dora', 'page', a, club))!;
  await world.settle();
  const [good, insult] = [await say(dora, club), await say(dora, club)];
  for (const one of [ben, cem]) await promote(cast, one);
  await erase(ben, good);
  await erase(cem, insult);
  for (const { person } of [ben, cem]) {
    const admin = await pageOf(ada).admin();
    await world.clock.finish(admin.remove(person.address, { purge: true, withUsedLinks: false }));
    await world.settle();
  }

  assert.ok(await restoreText(await newDevice(ada), good, true), 'setup');
  await world.settle();

  assert.deepEqual(await linesOn(dora, club), ['t1', 'deleted']);
});

story('a replaced key cannot delete what was written after its retirement', 2, async cast => {
  const { world, b, ada, ben, cem, club } = cast;
  const laptop = await newDevice(cem, 'page', b);
  await promote(cast, ben);
  await world.clock.skip(20 * MINUTE);
  await world.settle();
  await world.servers.isolate(b);
  await accountActions.makeReplacementLink(ada, ben.person);
  await world.settle();
  const text = await say(cem, club);
  // An accomplice, or a node, hands the text to the thief.
  await userActions.write(laptop, club);
  await world.settle();
  const later = world.record.texts.get('t2')!;
  await world.servers.setClockError(b, -10 * MINUTE);
  ben.setClockError(-10 * MINUTE);
  assert.ok(await userActions.erase(ben, later), 'setup');
  await world.quiet();
  await world.heal();
  await world.settle();

  for (const device of [ada, await newDevice(ada, 'Java')])
    assert.deepEqual(await linesOn(device, club), [text.name, later.name], device.name);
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

story('the delete of an admin whose promotion is dated ahead is reported as refused', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const text = await say(cem, club);
  await clocksOff(cast, 60 * MINUTE, ada);
  assert.ok(await userActions.setRole(ada, club, ben.person, 'admin'));
  await clocksOff(cast, 0, ada);
  await world.settle();

  await erase(ben, text);

  assert.equal(pageOf(ben).opened.value!.refused.value?.change, 'delete');
});

story('restoring all of one account undoes no delete of another former admin', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const [good, insult] = [await say(ada, club), await say(ada, club)];
  for (const one of [ben, cem]) await promote(cast, one);
  await erase(ben, good);
  cem.setOnline(false);
  await erase(ben, insult);
  await erase(cem, insult);
  cem.setOnline(true);
  await world.settle();
  for (const one of [ben, cem]) await promote(cast, one, 'member');

  assert.ok(await restoreText(ada, good, true));
  await world.settle();

  assert.deepEqual(await linesOn(cem, club), ['t1', 'deleted']);
});
