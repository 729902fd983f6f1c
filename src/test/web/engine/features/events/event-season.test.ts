/** With history on, newcomers and new devices get a group's events from any member, for as long as the nodes keep them. */
import assert from 'node:assert/strict';
import { DAY, HOUR } from 'engine/base/time';
import type { Events, EventView } from 'engine/features/events/api';
import type { EventChange } from 'engine/features/events/format';
import { RENEWAL } from 'engine/protocol/content';
import * as accountActions from '../../../support/histories/account-actions';
import { MINUTE } from '../../../support/histories/clock';
import type { Device } from '../../../support/histories/device';
import { answerEvent, planEvent } from '../../../support/histories/event-actions';
import { runOracleAfterRestart } from '../../../support/histories/oracle';
import { enterInPage, purge } from '../../../support/histories/page-actions';
import type { Room } from '../../../support/histories/record';
import { type Cast, erase, linesOn, newDevice, say, setRole, story } from '../../../support/histories/story';
import { pageOf } from '../../../support/histories/tab';
import * as userActions from '../../../support/histories/user-actions';
import { jsonIn, MESSAGE } from '../../../support/histories/wire';
import type { World } from '../../../support/histories/world';
import { sizeOf } from '../../../support/size.mjs';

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

/** Lets days pass in which all devices are off. Those that were running start again. */
async function passDays(world: World, days: number): Promise<void> {
  const running = world.devices.filter(({ isRunning }) => isRunning);
  running.forEach(device => device.kill());
  await world.clock.skip(days * DAY);
  await world.servers.expire();
  for (const device of running) await device.start();
  await world.settle(MINUTE);
}

/** Makes Cem the coach of a group with history, in which Ada is an admin too. */
async function withTeam(cast: Cast): Promise<Cast> {
  const { world, ada, ben, cem } = cast;
  const club = (await userActions.createGroup(ada, 'Team', [ben.person, cem.person], true))!;
  await world.settle();
  await setRole({ ...cast, club }, cem, 'admin');
  return { ...cast, club };
}

/** Runs a step while these devices are off. */
async function without<T>(devices: readonly Device[], step: () => Promise<T>): Promise<T> {
  devices.forEach(device => device.kill());
  const result = await step();
  for (const device of devices) await device.start();
  await devices[0]?.world.settle();
  return result;
}

/**
 * Lets somebody join by a new link, while the admins are offline.
 * Returns the newcomer's device, and its schedule before they are back.
 */
async function join({ world, a, ada, cem, club }: Cast, name: string) {
  await userActions.makeLink(ada, club);
  return without(
    [ada, cem].filter(({ isRunning }) => isRunning),
    async () => {
      const device = (await userActions.newcomer(world, name, 'page', a, club))!;
      await world.settle(MINUTE);
      return { device, schedule: await scheduleOn(device) };
    },
  );
}

/** What Upcoming shows, without any chat having been opened. */
async function scheduleOn(device: Device): Promise<string[]> {
  return (await eventsOn(device)).views.map(({ event, occurrences }) => {
    const { place, answers } = occurrences[LAST]!;
    return `${event.title} at ${place || 'home'} with ${answers.yes.length}`;
  });
}

async function chatter(device: Device, room: Room, count: number): Promise<void> {
  const { view } = (await enterInPage(device, room))!;
  for (let sent = 0; sent < count; sent++) await device.world.clock.finish(view.send({ text: `Chatter ${sent}` }));
  await device.world.settle();
}

story('after a season, every member and a new device show the same schedule', 2, async founded => {
  const cast = await withTeam(founded);
  const { world, a, ada, ben, cem: coach, club } = cast;
  await plan(coach, club, 'Trainig');
  const [{ id, occurrences: planned }] = (await eventsOn(ada)).views as [EventView];
  await act(ben, (events, view) => events.setParty(view, ['Mia', 'Tom']));
  for (const child of ['Mia', 'Tom'])
    await act(ben, (events, view) => events.answer(view, view.occurrences[LAST]!, 'yes', child));
  await passDays(world, 2);

  const { device: dora, schedule: ofDora } = await join(cast, 'Dora');
  assert.deepEqual(ofDora, ['Trainig at home with 2']);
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

  await relocate(ada, 'Hall', 20);
  await relocate(coach, 'Gym', 28);
  const { device: eli, schedule: ofEli } = await join(cast, 'Eli');
  assert.deepEqual(ofEli, ['Training at Gym with 3']);
  await accountActions.leaveClub(coach, { deletesData: false });
  await world.settle();
  for (let month = 0; month < 3; month++) await passDays(world, 33);

  const { device: fay, schedule: ofFay } = await join(cast, 'Fay');
  assert.deepEqual(ofFay, ['Training at Gym with 2']);
  for (const device of [ada, ben, eli, fay]) device.kill();
  const laptop = await newDevice(eli, 'page', a);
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
        dates[LAST]!.answers.yes.length,
      ],
      [[id], start, 'Regatta', 'Hall', 'Gym', 2],
      device.name,
    );
    calendars.add(await events.calendarFile(views[0]!).text());
  }
  assert.equal(calendars.size, 1);
  assert.deepEqual([world.errors, (await world.keys.verdict()).findings], [[], []]);
});

story('a newcomer and a new device get an event from months and many texts ago', 1, async founded => {
  const cast = await withTeam(founded);
  const { world, ada, ben, cem, club } = cast;
  await answerEvent(ben, await plan(cem, club));
  await relocate(cem, 'Hall');
  for (let month = 0; month < 5; month++) {
    await chatter(ben, club, sizeOf(120, 800));
    await passDays(world, 31);
  }

  const { schedule } = await join(cast, 'Dora');
  const onLaptop = await without([ada, ben, cem], async () => scheduleOn(await newDevice(ben)));

  assert.deepEqual([schedule, onLaptop], [['Training at Hall with 1'], ['Training at Hall with 1']]);
});

story('a newcomer waits for any member, who may use the Java client', 1, async founded => {
  const cast = await withTeam(founded);
  const { world, ada, ben, cem, club } = cast;
  const java = await newDevice(ben, 'Java');
  await answerEvent(ben, await plan(cem, club));
  await world.settle();
  await userActions.makeLink(ada, club);
  for (const device of [ada, ben, cem, java]) device.kill();

  const dora = (await userActions.newcomer(world, 'Dora', 'page', cast.a, club))!;
  await world.settle(MINUTE);
  assert.deepEqual([await titlesOn(dora), (await eventsOn(dora)).events.isNewcomer()], [[], true]);
  await java.start();
  await world.settle(MINUTE);

  assert.deepEqual(await scheduleOn(dora), ['Training at home with 1']);
  await runOracleAfterRestart(world);
});

story(
  'an event with a timer, or without history, is hidden from a newcomer, and its organizer is told',
  1,
  async cast => {
    const { world, ada, club } = cast;
    await plan(ada, club, 'Older');
    await world.clock.finish(pageOf(ada).groups.setHistory(club.id, true));
    await plan(ada, club, 'Shared');
    await userActions.switchTimer(ada, club);
    await plan(ada, club, 'Fleeting');

    const { device: dora } = await join(cast, 'Dora');

    const { events, views } = await eventsOn(ada);
    const hidden = views.filter(view => events.attendance(view, view.occurrences[0]!).excluded.length > 0);
    assert.deepEqual(
      [await titlesOn(dora), hidden.map(({ event }) => event.title).sort()],
      [['Shared'], ['Fleeting', 'Older']],
    );
  },
);

story('a newcomer gets no event that was deleted, purged, or went with its author’s account', 1, async founded => {
  const cast = await withTeam(founded);
  const { world, ada, ben, cem, club } = cast;
  const [byAuthor, byAdmin, purged] = [
    await plan(cem, club, 'A'),
    await plan(cem, club, 'B'),
    await plan(cem, club, 'C'),
  ];
  await plan(ben, club, 'D');
  await plan(cem, club, 'Kept');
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

  assert.deepEqual(await titlesOn((await join(cast, 'Dora')).device), ['Kept']);
});

story('a member who returns gets the changes and the answers of her absence', 1, async founded => {
  const { world, ada, ben, cem, club } = await withTeam(founded);
  const event = await plan(ada, club);
  await userActions.leave(cem, club);
  await world.settle();
  await answerEvent(ben, event);
  await relocate(ada, 'Hall');

  await userActions.add(ada, club, cem.person);
  await world.settle(MINUTE);

  assert.deepEqual(await scheduleOn(cem), ['Training at Hall with 1']);
});

story('an edited event names who has changed its words, also after that admin has left', 1, async founded => {
  const cast = await withTeam(founded);
  const { world, ben, cem, club } = cast;
  await plan(ben, club);
  await act(cem, (events, view) => events.edit(view, [{ type: 'description', text: 'I resign' }]));
  await act(ben, (events, view) => events.edit(view, [{ type: 'title', text: 'Rowing' }]));
  await userActions.leave(cem, club);
  const { device: dora } = await join(cast, 'Dora');

  const { events, views } = await eventsOn(dora);
  const view = await world.clock.finish(events.watch(club.id, views[0]!.id));
  await world.settle();

  assert.deepEqual(
    view.value!.edits.map(({ type, by }) => `${type} by ${by.name}`),
    ['title by Ben', 'description by Cem'],
  );
});

story('a pinned event is not renewed, since it would come back without its changes', 1, async founded => {
  const cast = await withTeam(founded);
  const { world, ada, ben, cem, club } = cast;
  const event = await plan(cem, club);
  await relocate(cem, 'Hall');
  assert.ok(await userActions.pin(ada, event, true));
  let renewals = 0;
  for (const device of [ada, ben, cem])
    device.trap(MESSAGE, Infinity, (request, pass) => {
      if (jsonIn(request.init).msg_type === RENEWAL) renewals++;
      return pass();
    });

  for (const days of [200, 200]) await passDays(world, days);

  const { view } = (await enterInPage(ada, club))!;
  await world.settle();
  assert.deepEqual(
    [renewals, await linesOn(await newDevice(ben), club), view.features.pins.all.value.map(pin => pin.hasExpired)],
    [0, [], [true]],
  );
});

story('clearing a chat takes its events off the user’s devices, and off nobody else’s', 1, async founded => {
  const { world, ada, ben, club } = await withTeam(founded);
  const laptop = await newDevice(ada);
  await plan(ada, club);
  await world.settle(2 * MINUTE);

  await world.clock.finish(pageOf(ada).chats.delete(club.id).commit());
  await world.settle(MINUTE);

  assert.deepEqual([await titlesOn(ada), await titlesOn(laptop), await titlesOn(ben)], [[], [], ['Training']]);
});

story('a group that is started again gets the current schedule', 1, async cast => {
  const { world, ada, ben, cem: coach } = cast;
  const team = (await userActions.createGroup(coach, 'Team', [ada.person, ben.person], false))!;
  await plan(coach, team);
  await relocate(coach, 'Hall', 5);
  await accountActions.makeReplacementLink(ada, coach.person);
  await world.settle(MINUTE);

  const next = await world.clock.finish(pageOf(ben).groups.recreate(team.id, []));
  await world.settle(MINUTE);

  const copy = (await eventsOn(ada)).views.find(({ chat }) => chat.id === next);
  assert.equal(copy?.occurrences.at(-1)?.place, 'Hall');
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
