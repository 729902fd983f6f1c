/** Leaving a private network, with and without deleting the account's data. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { MINUTE } from 'engine/base/time';
import { eventFormat, withText } from 'engine/features/events/format';
import type { Chat, ChatId, Parley } from 'model';
import { ada, admin, first, gone, inGeneral, member, messageIn, node } from '../../../support/club';
import { env } from '../../../support/environment';
import { addressOf, closeAll, connected, dialog, openGroup, restored, rowOf, say } from '../../../support/people';
import { eventually, idle, until } from '../../../support/wait.mjs';

after(closeAll);

const ben = await member('Ben');

const TRAINING = withText(
  { title: 'Training', start: Date.UTC(2031, 2, 15, 9), minutes: 90, place: 'Pier', count: 2, zone: 'UTC' },
  'Saturdays',
);

const hasMembers = (chat: Chat, ...names: string[]) =>
  eventually(() =>
    assert.deepEqual(
      chat.members.value.map(({ person }) => person.name),
      names,
    ),
  );

async function teamOf(coach: Parley, kind: string): Promise<ChatId> {
  if (kind === 'closed') return coach.groups.create('group', kind, [addressOf(ben)]);
  const id = await coach.listed.create('group', kind, true);
  await ben.listed.join(id);
  return id;
}

async function eventIn(one: Parley, id: ChatId) {
  const all = await (await one.features.events()).upcoming();
  const find = () => all.value.find(({ chat, isSent }) => chat.id === id && isSent);
  await until(find, 'the event');
  return find()!;
}

async function newDeviceOf(one: Parley): Promise<Parley> {
  const device = await restored(one, node);
  await connected(device);
  return device;
}

test('the chat list names a leaver to somebody who joins the group later', async () => {
  const coach = await member('Last coach');
  const id = await teamOf(coach, 'listed');
  await say(await openGroup(coach, id), 'Goodbye');
  await coach.colleagues.leave({ deletesData: false });
  const newcomer = await member('Newcomer');
  await idle(newcomer);

  await newcomer.listed.join(id);

  await eventually(() => assert.equal(rowOf(newcomer, id)?.last?.author.name, 'Last coach'));
});

for (const kind of ['closed', 'listed']) {
  test(`a ${kind} group keeps a leaver’s texts, events, changes, deletes and name, but does not list her`, async () => {
    const coach = await member(`Coach ${kind}`);
    const id = await teamOf(coach, kind);
    await say(await openGroup(ben, id), 'Rude');
    const hers = await openGroup(coach, id);
    await hers.delete([(await messageIn(hers, 'Rude')).id]);
    await hers.send(eventFormat.encode(TRAINING));
    const move = { type: 'relocate', index: 1, andFollowing: true, place: 'Hall' } as const;
    await (await coach.features.events()).change(await eventIn(coach, id), [move], 'Moved');
    await say(hers, 'Goodbye');

    await coach.colleagues.leave({ deletesData: false });

    for (const device of [ben, await newDeviceOf(ben)]) {
      const chat = await openGroup(device, id);
      await hasMembers(chat, 'Ben');
      await idle(device);
      assert.equal((await messageIn(chat, 'Goodbye')).author.name, `Coach ${kind}`);
      await gone(chat, 'Rude');
      const { content } = chat.messages.value.at(-1)!;
      if (kind === 'closed') assert.deepEqual(content, { type: 'member', change: 'left' });
      await eventually(async () =>
        assert.deepEqual(
          (await eventIn(device, id)).occurrences.map(({ place }) => place),
          ['Pier', 'Hall'],
        ),
      );
      // The network's admins can take over a listed group.
      assert.equal(chat.withoutAdmin.value !== undefined, kind === 'closed');
    }
  });
}

test('a leaver’s group and dialog do not turn into message requests for those who have not opened them', async () => {
  const [coach, jan] = [await member('Coach Kim'), await member('Jan')];
  const id = await coach.groups.create('group', 'Unopened', [addressOf(jan)]);
  const team = await openGroup(coach, id);
  await team.send(eventFormat.encode(TRAINING));
  await say(await dialog(coach, jan));
  await eventIn(jan, id);
  const left = addressOf(coach);

  await coach.colleagues.leave({ deletesData: false });

  for (const device of [jan, await newDeviceOf(jan)]) {
    await until(async () => (await device.people.lookUp(left)).outside, 'that Jan knows');
    await idle(device);
    assert.deepEqual(device.requests.value, []);
    await eventIn(device, id);
  }
});

test('a deleted account leaves no notice about itself, and returns with the undo and an add', async () => {
  const [dora, eva] = [await member('Dora'), await member('Eva')];
  const chat = await openGroup(eva, await eva.groups.create('group', 'Pair', [addressOf(dora)]));
  const notices = () => chat.messages.value.flatMap(({ content }) => (content.type === 'member' ? content.change : []));
  await hasMembers(chat, 'Eva', 'Dora');

  await dora.colleagues.leave({ deletesData: true });

  await eventually(() => assert.deepEqual(notices(), ['created']));
  await hasMembers(chat, 'Eva');

  // An admission within a minute of the group's add gets no notice of its own.
  await first.setClock((env.aheadMs = 2 * MINUTE));
  await admin.undoPurge((await admin.overview()).recentPurges[0]!);
  await admin.add([addressOf(dora)]);

  await hasMembers(chat, 'Eva', 'Dora');
  await eventually(() => assert.deepEqual(notices(), ['created', 'added', 'gained_access']));
});

test('the preview names the groups that would have members but no admin, until one is appointed', async () => {
  const [finn, gus] = [await member('Finn'), await member('Gus')];
  await inGeneral(finn);
  const ids = [await teamOf(finn, 'closed'), await teamOf(finn, 'listed')];
  await finn.groups.create('group', 'Alone', []);
  await finn.groups.add(ids[0]!, [addressOf(gus)], 'admin');
  await gus.colleagues.leave({ deletesData: false });
  const vacancies = async () =>
    (await finn.colleagues.previewLeave()).groups.map(one => `${one.title}: ${one.candidates.map(({ name }) => name)}`);
  await eventually(async () => assert.deepEqual((await vacancies()).sort(), ['closed: Ben', 'listed: Ben']));

  for (const id of ids) await finn.groups.setRole(id, addressOf(ben), 'admin');

  assert.deepEqual(await vacancies(), []);
  await finn.colleagues.leave({ deletesData: false });
  for (const id of ids) await ben.groups.rename(id, 'His now');
});

test('a closed group’s successor is an admin of the club, or else its longest-standing member', async () => {
  const [hal, ivy] = [await member('Hal'), await member('Ivy')];
  const id = await hal.groups.create('group', 'Juniors', [addressOf(ivy)]);
  await teamOf(hal, 'listed');
  const successors = async () =>
    (await hal.colleagues.previewLeave()).groups.map(one => `${one.title}: ${one.successor?.name}`).sort();

  await hal.groups.add(id, [addressOf(ben)]);
  await eventually(async () => assert.deepEqual(await successors(), ['Juniors: Ivy', 'listed: undefined']));
  await hal.groups.add(id, [addressOf(ada)]);
  assert.deepEqual(await successors(), ['Juniors: Ada', 'listed: undefined']);
});

test('the club’s only admin is warned, and the one whom she appoints outlasts her', async () => {
  const isSoleAdmin = async (one: Parley) => (await one.colleagues.previewLeave()).isSoleAdmin;
  assert.deepEqual([await isSoleAdmin(ada), await isSoleAdmin(ben)], [true, false]);
  await admin.setRole(addressOf(ben), 'admin');
  assert.equal(await isSoleAdmin(ada), false);

  await ada.colleagues.leave({ deletesData: false });

  assert.equal(await isSoleAdmin(ben), true);
});
