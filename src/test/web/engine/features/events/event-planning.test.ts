import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { DAY } from 'engine/base/time';
import type { Attendee, EventView } from 'engine/features/events/api';
import { AUTHOR, decodeLink, encodeRsvp, eventFormat, withText } from 'engine/features/events/format';
import { Database } from 'engine/store/database';
import { VERSION } from 'engine/store/schema';
import type { Parley, Person } from 'model';
import { env } from '../../../support/environment';
import {
  addressOf,
  arrivalsAt,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  dialog,
  editDocuments,
  localNode,
  openGroup,
  person,
  previewIn,
  restored,
  rowOf,
  say,
} from '../../../support/people';
import { startProxy } from '../../../support/proxy';
import { idle, until } from '../../../support/wait.mjs';

after(closeAll);

const TRAINING = withText(
  {
    title: 'Training',
    start: Date.UTC(2031, 2, 15, 9),
    minutes: 90,
    place: 'Pier',
    count: 4,
    zone: 'Europe/Berlin',
  },
  'Saturdays',
);
const CANCEL = { type: 'cancel', index: 1, andFollowing: false, isCancelled: true } as const;

/** Waits until a user's only event meets a condition. */
async function eventAt(one: Parley, condition = (view: EventView): unknown => view.isSent) {
  const events = await one.features.events();
  const all = await events.upcoming();
  await until(() => all.value.length === 1 && condition(all.value[0]!), 'the event');
  const view = all.value[0]!;
  return { events, all, view, first: view.occurrences[0]! };
}

const namesOf = (people: readonly Person[]): string =>
  people
    .map(({ name }) => name)
    .sort()
    .join();

/** A child is followed by those who answer for it. */
const attendeesIn = (all: readonly Attendee[]): string =>
  all
    .map(({ name, by }) => (name === AUTHOR ? namesOf(by) : `${name} (${namesOf(by)})`))
    .sort()
    .join();

test('readers answer without opening the chat, and only those without an answer are reminded', async () => {
  const [ada, ben, cem, dan] = await Promise.all([person('Ada'), person('Ben'), person('Cem'), person('Dan')]);
  const id = await ada.groups.create('channel', 'News', [ben, cem, dan].map(addressOf));
  for (const one of [ben, cem, dan]) {
    await until(() => rowOf(one, id)?.role, 'the group');
    await one.people.accept(id);
  }
  const local = await (await openGroup(ada, id)).send(eventFormat.encode(TRAINING));
  const [atBen, atCem, atDan] = await Promise.all([eventAt(ben), eventAt(cem), eventAt(dan)]);

  await atBen.events.answer(atBen.view, atBen.first, 'yes');
  await atCem.events.answer(atCem.view, atCem.first, 'no');
  await atDan.events.answer(atDan.view, atDan.view.occurrences[1]!, 'yes');
  await assert.rejects(atBen.events.change(atBen.view, [CANCEL], 'Cancelled'), /not_admin/);
  await assert.rejects(atBen.events.remind(atBen.view, atBen.first, 'Coming?'), /not_admin/);
  await assert.rejects(atBen.events.answer(atBen.view, { ...atBen.first, index: 4 }, 'yes'), /refused/);

  const { events, view, first } = await eventAt(
    ada,
    one => one.occurrences.flatMap(({ answers }) => Object.values(answers).flat()).length === 3,
  );
  assert.equal((await events.watch(id, local)).value?.id, view.id);
  await idle(ada);
  const { yes, no, unanswered } = events.attendance(view, first);
  assert.deepEqual([yes, no, unanswered].map(attendeesIn), ['Ben', 'Cem', 'Ada,Dan']);

  await events.remind(view, first, 'Coming?');

  assert.deepEqual(events.attendance(view, (await eventAt(ada)).first).remindable, []);
  await idle(ada);
  assert.equal(ada.conversations.value.length, 1);
  assert.equal(namesOf(ada.archived.value.flatMap(({ peer }) => peer ?? [])), 'Dan');
  const { messages } = await dialog(dan, ada);
  const reminders = () =>
    messages.value.flatMap(({ content }) => (content.type === 'text' && decodeLink(content)) || []);
  await until(() => reminders().length > 0, 'the reminder');
  assert.deepEqual(reminders(), [{ chat: id, event: view.id, index: 0 }]);

  const move = { type: 'move', index: 0, andFollowing: false, start: TRAINING.start + DAY, minutes: 0 } as const;
  await events.change(view, [move], 'Moved');
  assert.equal(namesOf(events.attendance(view, (await eventAt(ada)).first).remindable), 'Ben,Cem,Dan');
});

test('a past series is not expanded for the upcoming events, unless a date is moved into the future', async () => {
  const ada = await person('Ada');
  const id = await ada.groups.create('group', 'Crew', []);
  const past = withText({ ...TRAINING, start: Date.UTC(2020, 2, 14, 9) }, 'Saturdays');
  const local = await (await openGroup(ada, id)).send(eventFormat.encode(past));
  const events = await ada.features.events();
  const [upcoming, watched] = [await events.upcoming(), await events.watch(id, local)];
  await until(() => watched.value?.isSent && !watched.value.hasUnsent, 'the event');
  assert.equal(upcoming.value.length, 0);

  const move = { type: 'move', index: 3, andFollowing: false, start: TRAINING.start, minutes: 90 } as const;
  await events.change(watched.value!, [move], 'Moved');

  await until(() => upcoming.value.length === 1, 'the moved date');
});

test('a cancellation survives a crash, passes a mute, and outlasts its notice', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const id = await ada.groups.create('group', 'Crew', [addressOf(ben)]);
  const atBen = await openGroup(ben, id);
  await atBen.send(eventFormat.encode(TRAINING));
  await say(atBen);
  ben.close();
  ben.chats.mute(id, Infinity);
  const arrivals = arrivalsAt(ben);
  const { events, view } = await eventAt(ada);

  await events.change(view, [CANCEL], 'Cancelled: Training');
  await closeTabs(ada);
  const reopened = await browser(localNode, databaseOf(ada));

  await until(() => arrivals.value.length === 1, 'the notification');
  assert.match(previewIn(ben, id)!, /^Cancelled: Training/);
  await (await openGroup(reopened, id)).delete([arrivals.value[0]!.message.id]);
  await until(() => previewIn(ben, id) === 'deleted', 'the delete of the notice');
  const laptop = await restored(ben);
  await connected(laptop);
  const isCancelled = (one: EventView): boolean => one.occurrences[1]!.isCancelled;
  const [phone, other] = [await eventAt(ben, isCancelled), await eventAt(laptop, isCancelled)];
  assert.equal(await phone.events.calendarFile(phone.view).text(), await other.events.calendarFile(other.view).text());

  await reopened.opened.value!.delete([view.id]);
  await until(() => phone.all.value.length === 0, 'the delete of the event');
});

test('a newcomer who can read an event also learns of a cancellation from while the history was off', async () => {
  const [ada, ben, cem] = await Promise.all([person('Ada'), person('Ben'), person('Cem')]);
  const id = await ada.groups.create('group', 'Crew', [addressOf(ben)]);
  await ada.groups.setHistory(id, true);
  const chat = await openGroup(ada, id);
  await chat.send(eventFormat.encode(TRAINING));
  const { events, view } = await eventAt(ada);
  await ada.groups.setHistory(id, false);
  await events.change(view, [CANCEL], 'Cancelled');
  await say(chat);

  await ada.groups.setHistory(id, true);
  await ada.groups.add(id, [addressOf(cem)]);

  await openGroup(cem, id);
  await cem.people.accept(id);
  await eventAt(cem, one => one.occurrences[1]!.isCancelled);
});

for (const isStored of [false, true])
  test(`after an upgrade, a device finds an answer that the earlier version has ${isStored ? 'stored as unknown' : 'dropped'}`, async () => {
    const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
    const id = await ada.groups.create('group', 'Crew', [addressOf(ben)]);
    await until(() => rowOf(ben, id)?.role, 'the group');
    await ben.people.accept(id);
    await (await openGroup(ada, id)).send(eventFormat.encode(TRAINING));
    const { events, view, first } = await eventAt(ada);
    await events.answer(view, first, 'yes');
    const isAnswered = (one: EventView) => one.occurrences[0]!.answers.yes.length === 1;
    await eventAt(ben, isAnswered);
    await say(await openGroup(ada, id), 'See you');
    await until(() => rowOf(ben, id)?.unread === 2, 'the text');
    await idle(ben);
    await closeTabs(ben);
    const db = await Database.open(env, databaseOf(ben), () => undefined);
    const { number } = (await db.get('chat', id))!;
    await db.withRows(number, async rows => {
      const event = (await rows.get(view.id))!;
      await rows.put({ ...event, changes: [] }, undefined);
      const { id, author, ts, hlc, content } = event.changes![0]!;
      if (isStored)
        await rows.put({ id, author, ts, hlc, type: content.type, text: '', control: '', encrypted: true }, undefined);
    });
    await db.write(({ tx }) => tx.objectStore('search').clear());
    db.close();
    await editDocuments(ben, 'node', node => ({ ...node, processedWith: VERSION - 1 }));

    const upgraded = await browser(localNode, databaseOf(ben));

    await eventAt(upgraded, isAnswered);
    await idle(upgraded);
    assert.equal(rowOf(upgraded, id)!.unread, 2);
    await closeTabs(upgraded);
    await eventAt(await browser(localNode, databaseOf(ben)), isAnswered);
  });

/** A group of Ada, in which Ben, who is no admin, has planned an event. */
async function plannedByBen(event = TRAINING) {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const id = await ada.groups.create('group', 'Crew', [addressOf(ben)]);
  const chat = await openGroup(ben, id);
  await chat.send(eventFormat.encode(event));
  return { ada, ben, id, chat, ...(await eventAt(ben)) };
}

test('the notice of an organizer who is no admin passes the mute of a member who has not answered', async () => {
  const { ada, id, events, view } = await plannedByBen();
  await eventAt(ada);
  await idle(ada);
  ada.chats.mute(id, Infinity);
  const arrivals = arrivalsAt(ada);

  await events.change(view, [CANCEL], 'Cancelled: Training');

  await until(() => arrivals.value.length === 1, 'the notification');
  assert.equal(previewIn(ada, id), 'Cancelled: Training');
});

test('a new title shows in previews, the search and the calendar, and keeps the answers', async () => {
  const { ada, id, events, view, first } = await plannedByBen();
  await events.answer(view, first, 'yes');

  await events.edit(view, [
    { type: 'title', text: 'Regatta' },
    { type: 'description', text: 'Bring\n\na towel' },
  ]);

  const atAda = await eventAt(ada, ({ event }) => event.description);
  await (await openGroup(ada, id)).respond(view.id, encodeRsvp(first, 'yes'));
  await eventAt(ada, one => !one.hasUnsent && one.occurrences[0]!.answers.yes.length === 2);
  assert.equal(previewIn(ada, id), '📅 Regatta');
  assert.match(
    await atAda.events.calendarFile(atAda.view).text(),
    /SEQUENCE:[1-9].*SUMMARY:Regatta\s+DESCRIPTION:Bring\\n\\na towel/s,
  );
  ada.search('towel');
  await until(() => ada.found.value?.messages.length === 1, 'the hit');
  await assert.rejects(events.edit(view, [{ type: 'title', text: '' }]), /refused/);
});

test('the app asks about each open date of the coming week, until each child has an answer', async () => {
  const { ben, events, view, first } = await plannedByBen(withText({ ...TRAINING, start: env.now() + DAY }, 'soon'));
  const next = await events.nextUnanswered();
  const asked = () => next.value?.occurrence.index;
  assert.equal(asked(), 0);

  await events.setParty(view, ['Mia', 'Tom']);
  for (const child of ['Mia', 'Tom']) await events.answer(view, first, 'yes', child);
  assert.equal(asked(), undefined);
  const move = { type: 'move', andFollowing: false, start: env.now() + 2 * DAY, minutes: 0 } as const;
  await events.change(view, [{ ...move, index: 1 }, { ...move, index: 2 }, CANCEL], 'Moved');
  assert.equal(asked(), 2);
  const { occurrence } = next.value!;
  await events.answer(view, occurrence, 'no', 'Mia');
  assert.equal(asked(), 2);
  await events.answer(view, occurrence, 'yes', 'Tom');
  assert.equal(asked(), undefined);
  await eventAt(ben, one => !one.hasUnsent);
});

test('the group knows whom each member answers for, in all its events and on her next device', async () => {
  const { ada, ben, chat, events, view, first } = await plannedByBen(TRAINING);
  const [, second] = view.occurrences;
  await events.answer(view, second!, 'yes');
  await events.setParty(view, ['Leo', 'Emma']);
  await Promise.all([events.answer(view, first, 'yes', 'Leo'), events.answer(view, first, 'no', 'Emma')]);
  const atAda = await eventAt(ada, one => one.occurrences[0]!.answers.no.length);
  await atAda.events.setParty(atAda.view, ['Emma']);
  await atAda.events.answer(atAda.view, atAda.first, 'yes', 'Emma');

  await chat.send(eventFormat.encode(withText({ ...TRAINING, title: 'Match', count: 1 }, 'Sunday')));

  await idle(ben);
  const onLaptop = await (await restored(ben)).features.events();
  const all = await onLaptop.upcoming();
  await until(() => all.value.length === 2 && all.value[0]!.occurrences[0]!.answers.yes.length === 2, 'the events');
  const [training, match] = all.value as [EventView, EventView];
  await onLaptop.watch(chat.id, training.id);
  const listsOf = (one: EventView, index: number): string[] => {
    const { yes, no, unanswered, remindable } = onLaptop.attendance(one, one.occurrences[index]!);
    return [...[yes, no, unanswered].map(attendeesIn), namesOf(remindable)];
  };
  await until(() => listsOf(training, 0)[0]!.includes('Ada'), 'the names');
  assert.deepEqual(match.party, ['Leo', 'Emma']);
  assert.deepEqual(listsOf(training, 0), ['Emma (Ada,Ben),Leo (Ben)', '', '', '']);
  assert.deepEqual(listsOf(training, 1), ['', '', 'Emma (Ada,Ben),Leo (Ben)', 'Ada']);
  assert.deepEqual(listsOf(match, 0), listsOf(training, 1));
});

test('a party that is changed offline applies, whatever else waits in the outbox', async () => {
  const ada = await person('Ada');
  const chat = await openGroup(ada, await ada.groups.create('group', 'Lions', []));
  for (const title of ['Training', 'Match'])
    await chat.send(eventFormat.encode(withText({ ...TRAINING, title }, 'soon')));
  await idle(ada);
  await closeTabs(ada);
  const proxy = await startProxy(localNode);
  after(proxy.close);
  proxy.setConnected(false);
  const events = await (await browser(proxy.url, databaseOf(ada))).features.events();
  const all = await events.upcoming();
  const [training, match] = all.value as [EventView, EventView];

  for (const date of training.occurrences) await events.answer(training, date, 'yes');
  await events.setParty(match, ['Leo']);

  assert.deepEqual(all.value[0]!.party, ['Leo']);
});

test('a forwarded event has the current schedule, and nothing of the old one', async () => {
  const { ben, chat, events, view, all } = await plannedByBen(withText({ ...TRAINING, count: 8 }, 'Saturdays'));
  const later = (index: number) =>
    ({ type: 'move', index, start: view.occurrences[index]!.start + DAY, minutes: 30 }) as const;
  await events.change(
    view,
    [
      { type: 'relocate', index: 0, andFollowing: true, place: 'Hall' },
      { type: 'relocate', index: 3, andFollowing: false, place: 'Gym' },
      { ...CANCEL, reason: 'Storm' },
      { ...later(2), andFollowing: false },
      { ...later(5), andFollowing: true },
    ],
    'Changed',
  );

  await chat.forward(view.id, [await ben.groups.create('group', 'Juniors', [])]);

  await idle(ben);
  const [source, copy] = all.value.map(({ occurrences }) =>
    occurrences.map(({ start, minutes, place, isCancelled, reason }) => [start, minutes, place, isCancelled, reason]),
  );
  assert.deepEqual(copy, source);
  assert.doesNotMatch(all.value[1]!.event.text, /Pier|Saturdays/);
});
