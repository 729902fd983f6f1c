/** An unfinished event belongs to its group: it reaches newcomers, and outlasts its author and the retention. */
import assert from 'node:assert/strict';
import { DAY, HOUR } from 'engine/base/time';
import type { Events, EventView } from 'engine/features/events/api';
import { type CalendarEvent, type EventChange, eventFormat, withText } from 'engine/features/events/format';
import { headcountOf } from 'engine/features/events/occurrences';
import * as accountActions from './histories/account-actions';
import { MINUTE } from './histories/clock';
import type { Device } from './histories/device';
import { answerEvent, editTitle, planEvent } from './histories/event-actions';
import { runOracle, runOracleAfterRestart } from './histories/oracle';
import { enterInPage, purge, restoreText } from './histories/page-actions';
import type { Room } from './histories/record';
import { type Cast, erase, linesOn, newDevice, say, setRole, story } from './histories/story';
import { pageOf } from './histories/tab';
import * as userActions from './histories/user-actions';
import { badGateway, MESSAGE } from './histories/wire';
import type { World } from './histories/world';
import { until } from './wait.mjs';

const LAST = 29;

async function plan(device: Device, room: Room, name = 'Training') {
  assert.ok(await planEvent(device, room, name));
  await device.world.settle();
  return device.world.record.texts.get(name)!;
}

async function eventsOn(device: Device) {
  const { clock } = device.world;
  const events = await clock.finish(pageOf(device).features.events());
  return { events, views: (await clock.finish(events.upcoming())).value };
}

const titlesOn = async (device: Device): Promise<string[]> =>
  (await eventsOn(device)).views.map(({ event }) => event.title);

const lastDateOn = async (device: Device) => (await eventsOn(device)).views[0]!.occurrences[LAST]!;

/** Acts on a device's only event. */
async function act(device: Device, action: (events: Events, view: EventView) => Promise<void>): Promise<void> {
  const { events, views } = await eventsOn(device);
  await device.world.clock.finish(action(events, views[0]!));
  await device.world.settle();
}

const change = (device: Device, one: EventChange) =>
  act(device, (events, view) => events.change(view, [one], 'Changed'));

const relocate = (device: Device, place: string, index = 0) =>
  change(device, { type: 'relocate', index, andFollowing: true, place });

/** Lets somebody join the club's group by its link. */
async function join({ world, a, club }: Cast, name: string, node = a): Promise<Device> {
  const device = (await userActions.newcomer(world, name, 'page', node, club))!;
  await world.settle(MINUTE);
  return device;
}

async function clear(device: Device, room: Room): Promise<void> {
  await device.world.clock.finish(pageOf(device).chats.delete(room.id).commit());
  await device.world.settle(MINUTE);
}

/** Lets days pass in which all devices are off. Those that were running start again. */
async function passDays(world: World, days: number): Promise<void> {
  const running = world.devices.filter(({ isRunning }) => isRunning);
  running.forEach(device => device.kill());
  await world.clock.skip(days * DAY);
  await world.servers.expire();
  for (const device of running) await device.start();
  await world.settle(MINUTE);
}

/** A shorter retention comes into force after a week. The node caches it for a second of real time, hence the reconnects. */
async function keepMessagesFor({ world, ada, club }: Cast, messageDays: number): Promise<void> {
  await world.clock.finish((await pageOf(ada).admin()).configure({ messageDays }));
  await world.settle();
  await passDays(world, 8);
  await until(async () => {
    await passDays(world, 0);
    return world.devices.every(device => pageOf(device).connection.value.messageDays === messageDays);
  }, 'the new retention');
  world.networkLink = await world.clock.finish(ada.app.makeLink());
  await userActions.makeLink(ada, club);
}

story('after a season, every member and a new device show the same schedule', 2, async cast => {
  const { world, a, b, ada, ben, cem: coach, club } = cast;
  await keepMessagesFor(cast, 90);
  for (const one of [ben, coach]) await setRole(cast, one, 'admin');
  await say(coach, club, { name: 'secret' });
  await plan(coach, club, 'Trainig');
  const [{ id, occurrences: planned }] = (await eventsOn(ada)).views as [EventView];
  await act(ben, (events, view) =>
    events.answer(view, view.occurrences[LAST]!, 'yes', { others: ['Mia', 'Tom'], includesAuthor: false }),
  );
  await passDays(world, 2);

  const dora = await join(cast, 'Dora');
  assert.deepEqual(await linesOn(dora, club), ['📅 Trainig\nevery week']);
  await act(dora, (events, view) => events.answer(view, view.occurrences[LAST]!, 'yes'));
  await act(coach, (events, view) => events.edit(view, [{ type: 'title', text: 'Training' }]));
  const start = planned[25]!.start + 2 * HOUR;
  await change(coach, { type: 'move', index: 25, andFollowing: false, start, minutes: 60 });
  await passDays(world, 30);

  await accountActions.lockOut(coach);
  await world.settle();
  await accountActions.makeReplacementLink(ada, coach.person);
  await accountActions.replaceKey(coach, coach.person.replacementLink!);
  await world.settle(MINUTE);
  await change(coach, { type: 'cancel', index: 26, andFollowing: false, isCancelled: true, reason: 'Regatta' });
  await act(coach, (events, view) => events.answer(view, view.occurrences[LAST]!, 'yes'));
  await userActions.leave(dora, club);
  await passDays(world, 30);

  await accountActions.leaveClub(coach, { deletesData: false });
  await userActions.makeLink(ada, club);
  await world.settle();
  await world.servers.isolate(b);
  await relocate(ada, 'Hall', 20);
  await relocate(ben, 'Gym', 28);
  const eli = await join(cast, 'Eli');
  assert.equal((await lastDateOn(eli)).place, 'Hall');
  await world.heal();
  await world.settle(3 * MINUTE);

  assert.equal((await lastDateOn(eli)).place, 'Gym');
  for (let month = 0; month < 3; month++) await passDays(world, 33);

  await userActions.makeLink(ada, club);
  const fay = await join(cast, 'Fay');
  for (const device of [ada, ben, eli, fay]) device.kill();
  const laptop = await newDevice(eli, 'page', a);
  assert.deepEqual(await linesOn(laptop, club), ['📅 Training\nevery week']);
  const calendars = new Set<string>();
  for (const device of [laptop, ada, ben, eli, fay]) {
    if (!device.isRunning) await device.start();
    const { events, views } = await eventsOn(device);
    const dates = views[0]!.occurrences;
    assert.deepEqual(
      [
        views.map(view => view.id),
        dates[25]!.start,
        dates[26]!.reason,
        dates[27]!.place,
        dates[28]!.place,
        headcountOf(dates[LAST]!.answers.yes),
      ],
      [[id], start, 'Regatta', 'Hall', 'Gym', 2],
      device.name,
    );
    calendars.add(await events.calendarFile(views[0]!).text());
  }
  assert.equal(calendars.size, 1);
  assert.deepEqual([world.errors, (await world.keys.verdict()).findings], [[], []]);
});

story('a newcomer gets an event from its author, and each answer only from who gave it', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const java = await newDevice(ben, 'Java');
  const event = await plan(cem, club);
  await answerEvent(ben, event);
  await world.settle();
  for (const device of [ada, ben, cem]) device.kill();

  const dora = await join(cast, 'Dora');
  assert.deepEqual([await titlesOn(dora), (await eventsOn(dora)).events.isNewcomer()], [[], true]);
  const tally = async () => {
    const { answers, missingAnswers } = await lastDateOn(dora);
    return [answers.yes.length, missingAnswers];
  };
  await cem.start();
  await world.settle();
  assert.deepEqual(await tally(), [0, 1]);
  await ben.start();
  await world.settle(MINUTE);
  assert.deepEqual(await tally(), [1, 0]);

  const { events, views } = await eventsOn(cem);
  assert.ok(events.attendance(views[0]!, views[0]!.occurrences[0]!).remindable.some(({ name }) => name === 'Dora'));
  assert.deepEqual(await linesOn(java, club), [event.words]);
  await runOracleAfterRestart(world);
});

story('nothing is published while every member can read the current state', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await answerEvent(ben, await plan(cem, club));
  const dora = await join(cast, 'Dora');
  let posts = 0;
  for (const device of [ada, ben, cem])
    device.trap(MESSAGE, Infinity, (...request) => (posts++, badGateway(...request)));

  await userActions.leave(dora, club);
  await world.settle(2 * HOUR);

  assert.equal(posts, 0);
});

story('an event with a timer, or without the notice, is not published, and its organizer is told', 1, async cast => {
  const { world, ada, club } = cast;
  const older: CalendarEvent = withText(
    { title: 'Older', start: world.clock.now() + DAY, minutes: 0, place: '', count: 1, zone: 'UTC' },
    'soon',
  );
  await world.clock.finish((await enterInPage(ada, club))!.view.send(eventFormat.encode(older)));
  await world.settle();
  await userActions.switchTimer(ada, club);
  await plan(ada, club, 'Fleeting');

  const dora = await join(cast, 'Dora');

  const { events, views } = await eventsOn(ada);
  assert.deepEqual(await titlesOn(dora), []);
  assert.deepEqual(
    views.map(view => events.attendance(view, view.occurrences[0]!).excluded.map(({ address }) => address)),
    [[dora.person.address], [dora.person.address]],
  );
});

story('deletes, purges and an account deletion cover publications', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const [byAuthor, byAdmin, purged] = [
    await plan(cem, club, 'A'),
    await plan(cem, club, 'B'),
    await plan(cem, club, 'C'),
  ];
  await plan(ben, club, 'D');
  const dora = await join(cast, 'Dora');
  assert.equal((await titlesOn(dora)).length, 4);
  const ofBen = await world.clock.finish((await eventsOn(ben)).events.own());
  assert.deepEqual(
    ofBen.value.map(({ event }) => event.title),
    ['D'],
  );

  await erase(cem, byAuthor);
  await erase(ada, byAdmin);
  assert.ok(await purge(ada, purged));
  await accountActions.leaveClub(ben);
  await world.settle();

  for (const device of [dora, await newDevice(dora), await join(cast, 'Eli')])
    assert.deepEqual(await titlesOn(device), [], device.name);
});

story('an event that is published behind a partition is deleted for the newcomer too', 2, async cast => {
  const { world, b, ada, ben, club } = cast;
  const event = await plan(ben, club);
  await world.servers.isolate(b);
  await erase(ada, event);
  await world.clock.skip(2 * DAY);
  const dora = await join(cast, 'Dora', b);
  assert.deepEqual(await titlesOn(dora), ['Training']);

  await world.heal();
  await world.settle(3 * MINUTE);

  assert.deepEqual(await titlesOn(dora), []);
});

story('a device that has missed a delete by the retention does not revive the event', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await keepMessagesFor(cast, 30);
  const event = await plan(cem, club);
  cem.kill();
  await erase(ada, event);
  ada.kill();
  await passDays(world, 40);

  await cem.start();
  await world.settle(MINUTE);

  assert.deepEqual([await titlesOn(cem), await titlesOn(await newDevice(ben))], [['Training'], []]);
});

story('a publication survives a crash, and is dropped if its event is deleted meanwhile', 1, async cast => {
  const { world, ada, cem, club } = cast;
  const [kept, deleted] = [await plan(cem, club, 'Kept'), await plan(cem, club, 'Deleted')];
  await editTitle(cem, kept);
  await world.settle();
  const java = await newDevice(ada, 'Java');
  ada.kill();
  cem.trap(MESSAGE, Infinity, badGateway);
  const dora = await join(cast, 'Dora');
  await erase(java, deleted);
  cem.kill();

  await runOracle(world);

  assert.deepEqual(await linesOn(dora, club), ['📅 Kept edit 1\nevery week']);
});

story('an admin who has an event only from a publication passes it on', 1, async cast => {
  const { world, ada, ben, club } = cast;
  await plan(ben, club);
  await relocate(ben, 'Hall');
  const dora = await join(cast, 'Dora');
  await setRole(cast, dora, 'admin');
  await userActions.leave(ben, club);
  await world.settle();
  ada.kill();

  const eli = await join(cast, 'Eli');

  assert.equal((await lastDateOn(eli)).place, 'Hall');
  const { messages } = await eli.app.scrollThrough(club.id);
  assert.equal(messages.find(({ originalAuthor }) => originalAuthor)?.author.address, dora.person.address);
});

story('a complete tally stays complete when somebody changes his answer', 1, async cast => {
  const { ben, cem, club } = cast;
  await answerEvent(ben, await plan(cem, club));
  const dora = await join(cast, 'Dora');

  await act(ben, (events, view) => events.answer(view, view.occurrences[LAST]!, 'no'));

  const { answers, missingAnswers } = await lastDateOn(dora);
  assert.deepEqual([answers.no.length, missingAnswers], [1, 0]);
});

story('a member who returns is told that answers from her absence are missing', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const event = await plan(ada, club);
  await userActions.leave(cem, club);
  await world.settle();
  await answerEvent(ben, event);
  await world.settle();
  ben.kill();

  await userActions.add(ada, club, cem.person);
  await world.settle(MINUTE);

  assert.equal((await lastDateOn(cem)).missingAnswers, 1);
});

story('a stale publisher repeats the delete that it gets afterwards', 2, async cast => {
  const { world, b, ada, ben, cem, club } = cast;
  await setRole(cast, ben, 'admin');
  const event = await plan(cem, club);
  await world.servers.isolate(b);
  await erase(cem, event);
  for (const device of [ada, cem]) device.kill();
  await world.clock.skip(2 * DAY);
  const dora = await join(cast, 'Dora', b);

  await world.servers.bringBack(b);
  await world.settle(3 * MINUTE);

  assert.deepEqual(await titlesOn(dora), []);
});

story('an event that was first signed by a fast clock reaches a newcomer with its answers', 1, async cast => {
  const { world, ben, cem, club } = cast;
  await say(cem, club);
  cem.setClockError(DAY);
  const event = await plan(cem, club);
  cem.setClockError(0);
  cem.kill();
  await cem.start();
  await world.settle(3 * MINUTE);

  const dora = await join(cast, 'Dora');
  for (const device of [ben, dora]) assert.ok(await answerEvent(device, event));
  await world.settle();

  for (const device of [ben, dora]) assert.equal((await lastDateOn(device)).answers.yes.length, 2);
});

story('an admin publishes the event of somebody whom she has blocked', 1, async cast => {
  const { world, ada, cem, club } = cast;
  await plan(cem, club);
  await userActions.leave(cem, club);

  await world.clock.finish(pageOf(ada).people.block(cem.person.address));

  assert.deepEqual(await titlesOn(await join(cast, 'Dora')), ['Training']);
});

story('an admin publishes a change that a restored node has lost', 1, async ({ world, a, ben, cem, club }) => {
  await plan(cem, club);
  await world.servers.backUp(a);
  await relocate(cem, 'Hall');
  cem.kill();

  await world.servers.restore(a);
  await world.settle(3 * MINUTE);

  assert.equal((await lastDateOn(await newDevice(ben))).place, 'Hall');
});

story('an organizer who clears the chat keeps its unfinished events, on all her devices', 1, async cast => {
  const { ada, ben, club } = cast;
  const laptop = await newDevice(ada);
  await plan(ada, club);
  await relocate(ada, 'Hall');

  await clear(ada, club);
  ada.kill();
  await ada.start();
  const text = await say(ben, club);

  for (const device of [ada, laptop])
    assert.deepEqual([await linesOn(device, club), (await lastDateOn(device)).place], [[text.name], 'Hall']);
  assert.deepEqual(await titlesOn(await join(cast, 'Dora')), ['Training']);
});

story('a team that has lost its only admin carries on with one schedule', 1, async cast => {
  const { world, ada, ben, cem: coach } = cast;
  const team = (await userActions.createGroup(coach, 'Team', [ada.person, ben.person], false))!;
  await plan(coach, team);
  await relocate(coach, 'Hall', 5);
  const groupsOn = async (device: Device) => (await eventsOn(device)).views.map(({ chat }) => chat.id).sort();
  const next = await world.clock.finish(pageOf(ben).groups.recreate(team.id, []));
  await world.settle(MINUTE);
  assert.deepEqual(await groupsOn(ada), [team.id, next].sort(), 'a member hides no event that has an organizer');

  await accountActions.makeReplacementLink(ada, coach.person);
  await world.settle(MINUTE);

  assert.deepEqual([await groupsOn(ada), (await lastDateOn(ada)).place], [[next], 'Hall']);
});

story('of several organizers, only the one who has added the newcomer publishes', 1, async cast => {
  const { ada, ben, club } = cast;
  await setRole(cast, ben, 'admin');
  await plan(ada, club);
  let posts = 0;
  ben.trap(MESSAGE, Infinity, (_, pass) => (posts++, pass()));

  assert.deepEqual([await titlesOn(await join(cast, 'Dora')), posts], [['Training'], 0]);
});

story('a restored event stays when the admin whose phone has deleted it returns after a week', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await setRole(cast, ben, 'admin');
  const event = await plan(cem, club);
  await erase(ben, event);
  await accountActions.lockOut(ben);
  await world.settle();
  assert.ok(await restoreText(ada, event));
  await world.settle();
  await passDays(world, 8);

  await accountActions.makeReplacementLink(ada, ben.person);
  await accountActions.replaceKey(ben, ben.person.replacementLink!);
  await world.settle(MINUTE);
  await userActions.makeLink(ada, club);
  const dora = await join(cast, 'Dora');

  for (const device of [ada, ben, cem, dora]) assert.deepEqual(await titlesOn(device), ['Training'], device.name);
});

story('an admin who has missed a restore by the retention does not repeat the delete', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await keepMessagesFor(cast, 30);
  await setRole(cast, ben, 'admin');
  const event = await plan(cem, club);
  await erase(ben, event);
  ben.kill();
  await setRole(cast, ben, 'member');
  assert.ok(await restoreText(ada, event));
  await world.settle();
  await setRole(cast, ben, 'admin');
  for (let weeks = 0; weeks < 2; weeks++) await passDays(world, 20);

  await ben.start();
  await world.settle(MINUTE);
  await userActions.makeLink(ada, club);
  await join(cast, 'Dora');

  assert.deepEqual(await titlesOn(ada), ['Training']);
});

story('an organizer publishes in a chat that she has cleared, before anybody writes there', 1, async cast => {
  const { world, ada, club } = cast;
  await plan(ada, club);

  await clear(ada, club);

  assert.deepEqual([await titlesOn(ada), await titlesOn(await join(cast, 'Dora'))], [['Training'], ['Training']]);
  assert.deepEqual(world.errors, []);
});

story('a member who clears the chat has the schedule on a new device, and misses no late change', 2, async cast => {
  const { world, b, ada, ben, cem, club } = cast;
  await plan(ben, club);
  await world.servers.isolate(b);
  await change(ben, { type: 'cancel', index: LAST, andFollowing: false, isCancelled: true });
  await world.settle(2 * MINUTE);
  await say(ada, club);
  await world.settle(2 * MINUTE);

  await clear(cem, club);
  await world.heal();
  await world.settle(3 * MINUTE);

  for (const device of [cem, await newDevice(cem)]) assert.ok((await lastDateOn(device)).isCancelled, device.name);
});

story('a member who has left and deleted the chat gets the event when she returns', 1, async cast => {
  const { world, ada, cem, club } = cast;
  await plan(ada, club);
  await userActions.leave(cem, club);
  await world.settle();
  await clear(cem, club);

  await userActions.add(ada, club, cem.person);
  await world.settle(MINUTE);

  assert.deepEqual(await titlesOn(cem), ['Training']);
});

story('a member who returns learns that an answer was withdrawn meanwhile', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await answerEvent(ben, await plan(ada, club));
  await world.settle();
  await userActions.leave(cem, club);
  await world.settle();
  await act(ben, (events, view) => events.answer(view, view.occurrences[LAST]!, undefined));

  await userActions.add(ada, club, cem.person);
  await world.settle(MINUTE);

  const { answers, missingAnswers } = await lastDateOn(cem);
  assert.deepEqual([answers.yes, missingAnswers], [[], 0]);
});

story('a tally is complete once the member with the missing answer is removed', 1, async cast => {
  const { world, ada, ben, club } = cast;
  await answerEvent(ben, await plan(ada, club));
  await world.settle();
  ben.kill();
  const dora = await join(cast, 'Dora');
  assert.equal((await lastDateOn(dora)).missingAnswers, 1);

  await userActions.remove(ada, club, ben.person);
  await world.settle(MINUTE);

  assert.equal((await lastDateOn(dora)).missingAnswers, 0);
});

story('a tally lacks only the answers of current members, even if no organizer has the originals', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const event = await plan(cem, club);
  for (const device of [ben, cem]) await answerEvent(device, event);
  await world.settle();
  ben.kill();
  const dora = await join(cast, 'Dora');
  await setRole(cast, dora, 'admin');
  ada.kill();

  await accountActions.lockOut(cem);
  await world.settle(MINUTE);
  assert.equal((await lastDateOn(dora)).missingAnswers, 1);
  const eli = await join(cast, 'Eli');
  assert.equal((await lastDateOn(eli)).missingAnswers, 1);

  await userActions.remove(dora, club, ben.person);
  await world.settle(MINUTE);
  for (const device of [dora, eli]) assert.equal((await lastDateOn(device)).missingAnswers, 0, device.name);
});

story('somebody who is added to the club again gets the changes of her absence at once', 1, async cast => {
  const { world, ada, cem, club } = cast;
  await plan(ada, club);
  await accountActions.leaveClub(cem, { deletesData: false });
  await world.settle(MINUTE);
  await relocate(ada, 'Hall');
  await world.settle(MINUTE);

  await world.clock.finish((await pageOf(ada).admin()).add([cem.person.address]));
  await world.settle(MINUTE);

  cem.kill();
  assert.equal((await lastDateOn(await newDevice(cem))).place, 'Hall');
});

story('a copy in a recreated group is found from the event that it replaces', 1, async cast => {
  const { world, ada, ben, cem: coach } = cast;
  const team = (await userActions.createGroup(coach, 'Team', [ada.person, ben.person], false))!;
  await plan(coach, team);
  const { events, views } = await eventsOn(ada);
  const copy = await world.clock.finish(events.continuationOf(team.id, views[0]!.id));
  assert.equal(copy.value?.chat.id, undefined);
  await accountActions.leaveClub(coach, { deletesData: false });
  await world.settle(MINUTE);

  const next = await world.clock.finish(pageOf(ben).groups.recreate(team.id, []));
  await world.settle(MINUTE);

  assert.equal(copy.value?.chat.id, next);
});

story('the dialogs of reminders stay in the archive on a new device, until somebody replies', 1, async cast => {
  const { world, ada, ben, club } = cast;
  await plan(ada, club);
  await act(ada, (events, view) => events.remind(view, view.occurrences[0]!, 'Coming?'));
  await world.settle(MINUTE);
  const archivedOn = (device: Device) => pageOf(device).archived.value.map(({ peer }) => peer!.name);

  const laptop = await newDevice(ada);
  assert.deepEqual(archivedOn(laptop).sort(), ['Ben', 'Cem']);

  const dialog = await userActions.dialogOf(ben.person, ada.person);
  for (const device of [ben, ada]) await say(device, dialog);
  await world.settle(MINUTE);
  for (const device of [ada, laptop, await newDevice(ada)]) assert.deepEqual(archivedOn(device), ['Cem'], device.name);
});
