/** A hostile member gains nothing when a group is started again. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { unhex } from 'engine/base/bytes';
import { DAY } from 'engine/base/time';
import { eventFormat, withText } from 'engine/features/events/format';
import { MOVED } from 'engine/protocol/content';
import type { Parley } from 'model';
import { postRecord } from '../../../support/dialogs';
import { env } from '../../../support/environment';
import { admin, colleague, groupAt, node } from '../../../support/key-stories';
import { addressOf, closeAll, openGroup, rowOf, texts } from '../../../support/people';
import { apiOf } from '../../../support/private-network';
import { eventually, idle, until } from '../../../support/wait.mjs';

after(closeAll);

const upcomingOf = async (one: Parley) =>
  (await (await one.features.events()).upcoming()).value.map(({ event }) => event.title);

/** Eve makes a harmless group, and names it in an offer that disappears after two seconds. */
async function plantedOffer(isAdmin = false) {
  const [coach, mia, ben] = [await colleague('Coach'), await colleague('Mia'), await colleague('Ben')];
  const eve = await colleague('Eve');
  const id = await coach.groups.create('group', 'Lions', [mia, ben, eve].map(addressOf), true);
  const event = { title: 'Training', start: env.now() + DAY, minutes: 0, place: '', count: 1, zone: 'UTC' };
  await (await openGroup(coach, id)).send(eventFormat.encode(withText(event, 'soon')));
  await eventually(async () => assert.deepEqual(await upcomingOf(mia), ['Training']));
  if (isAdmin) await coach.groups.setRole(id, addressOf(eve), 'admin');
  const hers = await eve.groups.create('group', 'Car pool', [mia, ben].map(addressOf), true);
  const chat = await openGroup(mia, id);
  const offer = { msg_type: MOVED, text: '', control: unhex(hers), until: env.now() + 2_000 };
  await postRecord(await apiOf(eve, node), groupAt(id), offer);
  await until(() => env.now() > offer.until + 1_000, 'its end');
  await idle(mia);
  return { coach, mia, ben, eve, id, hers, chat };
}

async function loseAdmin(coach: Parley, chat: Awaited<ReturnType<typeof openGroup>>): Promise<void> {
  await (await admin.admin()).replace(addressOf(coach));
  await until(() => chat.withoutAdmin.value, 'that no admin is left');
}

test('the coach’s lost phone does not hand the team to an offer from the time when he was there', async () => {
  const { coach, mia, id, chat } = await plantedOffer();

  await loseAdmin(coach, chat);

  await idle(mia);
  const offered = rowOf(mia, id)!.restart?.by.name;
  assert.deepEqual({ offered, upcoming: await upcomingOf(mia) }, { offered: undefined, upcoming: ['Training'] });
});

test('nor to the offer of a junior admin who has left since', async () => {
  const { coach, mia, eve, id, chat } = await plantedOffer(true);
  await eve.groups.leave(id);
  await until(() => chat.members.value.length === 3, 'her leave');

  await loseAdmin(coach, chat);

  await idle(mia);
  assert.equal(rowOf(mia, id)!.restart, undefined);
});

test('the offer of a blocked member does not displace an honest one', async () => {
  const { coach, mia, ben, eve, id, chat } = await plantedOffer();
  await loseAdmin(coach, chat);
  const hostile = await eve.groups.recreate(id, []);
  await until(() => rowOf(mia, id)?.restart?.to === hostile, 'her offer');
  await mia.people.block(addressOf(eve));

  const honest = await ben.groups.recreate(id, []);

  await until(() => rowOf(mia, honest) && texts(chat).includes('moved'), 'the honest offer');
  await idle(mia);
  assert.equal(rowOf(mia, id)!.restart?.to, honest);
});

test('starting again without a member does not post her event under the starter’s name', async () => {
  const [eve, coach, mia] = [await colleague('Eve'), await colleague('Coach'), await colleague('Mia')];
  const id = await eve.groups.create('group', 'Lions', [coach, mia].map(addressOf), true);
  await eve.groups.setRole(id, addressOf(coach), 'admin');
  const event = {
    title: 'Pay to IBAN 666',
    start: env.now() + 300 * DAY,
    minutes: 0,
    place: '',
    count: 1,
    zone: 'UTC',
  };
  await (await openGroup(eve, id)).send(eventFormat.encode(withText(event, 'soon')));
  await (await openGroup(mia, id)).send(eventFormat.encode(withText({ ...event, title: 'Regatta' }, 'soon')));
  await eventually(async () => assert.equal((await upcomingOf(coach)).length, 2));

  const next = await coach.groups.recreate(id, [addressOf(eve)]);

  await until(() => rowOf(coach, id)?.restart?.to === next && !coach.unsent.value, 'the offer');
  await eventually(async () => assert.deepEqual(await upcomingOf(coach), ['Regatta']));
});
