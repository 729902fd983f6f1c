/** Whose offer of a new group counts, and what following it does to the old chat. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { DAY } from 'engine/base/time';
import type { EventView } from 'engine/features/events/api';
import { eventFormat, withText } from 'engine/features/events/format';
import type { ChatId, Parley } from 'model';
import { env } from '../../../support/environment';
import { admin, colleague, node, reopened } from '../../../support/key-stories';
import { addressOf, closeAll, openGroup, restored, say, texts } from '../../../support/people';
import { newcomer } from '../../../support/private-network';
import { eventually, until } from '../../../support/wait.mjs';

after(closeAll);

const rowOf = (one: Parley, id: ChatId) =>
  [...one.conversations.value, ...one.archived.value].find(chat => chat.id === id);

const upcomingOf = async (one: Parley) =>
  (await (await one.features.events()).upcoming()).value.map(({ chat }) => chat.id).sort();

/** A closed group with an event, whose only admin is the coach. */
async function team() {
  const [coach, mia, ben] = [await colleague('Coach'), await colleague('Mia'), await colleague('Ben')];
  const id = await coach.groups.create('group', 'Lions', [mia, ben].map(addressOf), true);
  const event = { title: 'Training', start: env.now() + DAY, minutes: 0, place: '', count: 1, zone: 'UTC' };
  await (await openGroup(coach, id)).send(eventFormat.encode(withText(event, 'soon')));
  for (const one of [coach, mia, ben]) await eventually(async () => assert.deepEqual(await upcomingOf(one), [id]));
  return { coach, mia, ben, id };
}

async function receivesOffer(one: Parley, id: ChatId, next: ChatId): Promise<void> {
  const chat = await openGroup(one, id);
  await until(() => texts(chat).includes('moved') && rowOf(one, next), 'the offer and its group');
}

test('a member’s offer counts only if it is made when no admin is left', async () => {
  const { coach, mia, ben, id } = await team();
  const next = await ben.groups.recreate(id, []);
  await receivesOffer(mia, id, next);
  mia.chats.archive(id, true);
  await until(() => rowOf(mia, id)?.archived, 'the archiving');
  assert.equal(rowOf(mia, id)!.restart, undefined);
  await eventually(async () => assert.deepEqual(await upcomingOf(mia), [id, next].sort()));

  await openGroup(ben, id);
  await (await admin.admin()).remove(addressOf(coach));
  await until(() => [mia, ben].every(one => one.opened.value!.withoutAdmin.value), 'that no admin is left');
  assert.equal(rowOf(mia, id)!.restart, undefined);

  const later = await ben.groups.recreate(id, []);

  await until(() => rowOf(mia, id)?.restart?.to === later, 'that the later offer counts');
});

test('an admin’s offer counts, and the old events are out of Upcoming and closed for good', async () => {
  const { coach, mia, id } = await team();
  const events = await mia.features.events();
  const old = await events.watch(id, (await events.upcoming()).value[0]!.id);
  await events.setParty(old.value!, ['Leo']);
  const next = await coach.groups.recreate(id, []);
  await until(() => rowOf(mia, id)?.restart?.by.address === addressOf(coach), 'the offer');

  await eventually(async () => assert.deepEqual(await upcomingOf(mia), [next]));
  const [{ party }] = (await events.upcoming()).value as [EventView];
  assert.deepEqual(party, ['Leo']);
  await assert.rejects(events.answer(old.value!, old.value!.occurrences[0]!, 'yes'));
  const later = await reopened(mia);
  await until(() => rowOf(later, id)?.restart, 'the offer after a restart of the page');
  assert.deepEqual(await upcomingOf(later), [next]);
  assert.equal(rowOf(later, id)!.archived, false);
});

test('whoever starts a group again has the old chat archived on all devices', async () => {
  const { coach, id } = await team();
  const laptop = await restored(coach, node);
  await until(() => rowOf(laptop, id)?.last, 'the group');

  const next = await coach.groups.recreate(id, []);

  for (const one of [coach, laptop]) {
    await until(() => rowOf(one, id)?.restart?.to === next && rowOf(one, id)?.archived, 'the archived chat');
    await eventually(async () => assert.deepEqual(await upcomingOf(one), [next]));
  }
});

test('the offer of an admin ends with a removal, unless the user has followed it', async () => {
  const { coach, mia, ben, id } = await team();
  await coach.groups.setRole(id, addressOf(ben), 'admin');
  await until(() => rowOf(ben, id)?.role === 'admin', 'the role');
  const next = await ben.groups.recreate(id, []);
  for (const one of [coach, mia]) await until(() => rowOf(one, id)?.restart, 'the offer');
  mia.chats.follow(id, next);
  coach.chats.archive(id, true);
  const chat = await openGroup(mia, id);

  await coach.groups.remove(id, addressOf(ben));

  await until(() => !rowOf(coach, id)?.restart, 'the end of the offer');
  await until(() => chat.members.value.length === 2, 'the removal');
  assert.ok(rowOf(mia, id)!.restart);
});

test('a demoted admin does not revive his offer by leaving', async () => {
  const { coach, mia, ben, id } = await team();
  await coach.groups.setRole(id, addressOf(ben), 'admin');
  await until(() => rowOf(ben, id)?.role === 'admin', 'the role');
  await receivesOffer(mia, id, await ben.groups.recreate(id, []));
  await coach.groups.setRole(id, addressOf(ben), 'member');
  await until(() => rowOf(ben, id)?.role === 'member', 'the demotion');
  const { members } = await openGroup(mia, id);

  await ben.groups.leave(id);

  await until(() => members.value.length === 2, 'his leave');
  assert.equal(rowOf(mia, id)!.restart, undefined);
});

test('the last admin’s offer still counts after his leave, but not if he had been demoted', async () => {
  const { coach, mia, ben, id } = await team();
  await coach.groups.setRole(id, addressOf(ben), 'admin');
  await until(() => rowOf(ben, id)?.role === 'admin', 'the role');
  await receivesOffer(mia, id, await ben.groups.recreate(id, []));
  await coach.groups.setRole(id, addressOf(ben), 'member');
  const next = await coach.groups.recreate(id, []);
  await until(() => rowOf(mia, id)?.restart?.to === next, 'the offer');

  await coach.groups.leave(id);

  await until(() => mia.opened.value!.withoutAdmin.value, 'that no admin is left');
  assert.equal(rowOf(mia, id)!.restart?.to, next);
});

test('a lost admin is awaited, and can then be made an admin of the new group', async () => {
  const { coach, mia, id } = await team();
  const { withoutAdmin } = await openGroup(mia, id);
  const link = await (await admin.admin()).replace(addressOf(coach));
  await until(() => withoutAdmin.value?.awaited[0]?.address === addressOf(coach), 'that he is awaited');
  const back = await newcomer('Coach', link, node);
  const { becomesAdmin, confirmedBy } = await until(() => withoutAdmin.value?.newAccounts[0], 'his new account');
  assert.deepEqual([becomesAdmin, confirmedBy?.address, withoutAdmin.value!.awaited], [true, addressOf(admin), []]);

  const next = await mia.groups.recreate(id, [], new Map([[addressOf(back), 'admin']]));

  await until(() => rowOf(back, next)?.role === 'admin', 'his role');
});

test('an admin’s list names a waiting new account until it is added, also after later messages', async () => {
  const { coach, mia, ben, id } = await team();
  await newcomer('Mia', await (await admin.admin()).replace(addressOf(mia)), node);
  await until(() => rowOf(coach, id)?.returning, 'the hint');
  await say(await openGroup(ben, id), 'Meet at 9:15');

  const later = await reopened(coach);

  await until(() => rowOf(later, id)?.last?.author.address === addressOf(ben), 'the message');
  await until(() => rowOf(later, id)?.returning?.address === addressOf(mia), 'the hint');
  assert.equal(rowOf(ben, id)!.returning, undefined);
  const chat = await openGroup(later, id);
  await later.lostDevice.replaceIn(id, await until(() => chat.replacements.value[0], 'the new account'));
  await until(() => !rowOf(later, id)?.returning, 'the end of the hint');
});
