/** What outlives the retention of a private node, and what must not. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { base64 } from 'engine/base/bytes';
import { DAY } from 'engine/base/time';
import { eventFormat, withText } from 'engine/features/events/format';
import { entropyOf, secretOf } from 'engine/features/keys/words';
import { DELETE, encodeContent, NOT_FOR_READING, RENEWAL } from 'engine/protocol/content';
import { newKey } from 'engine/protocol/e2ee/chat-key';
import { seal } from 'engine/protocol/e2ee/sealed';
import { hlcAt, messageId } from 'engine/protocol/records';
import { contentOfRecord } from 'engine/sync/post';
import type { ChatId, MessageId, Parley } from 'model';
import { postGrant, postRecord, postSealed, writerOf } from '../../support/dialogs';
import { env, random } from '../../support/environment';
import {
  admin,
  allRecords,
  colleague,
  expireAfter,
  goOffline,
  groupAt,
  intercept,
  node,
  passDays,
  reopened,
  rogue,
  rogueOf,
  sees,
  synced,
  withoutAdmin,
} from '../../support/key-stories';
import { addressOf, closeAll, closeTabs, loggedIn, openGroup, say, storedIn } from '../../support/people';
import { apiOf } from '../../support/private-network';
import { eventually, until } from '../../support/wait.mjs';

after(closeAll);

/** Lets the admin pin a new text. Returns the id of its record. */
async function pinned(group: ChatId, text: string, author = admin): Promise<MessageId> {
  await say(await openGroup(author, group), text);
  const [record] = await allRecords(group);
  await (await openGroup(admin, group)).features.pins.set(await idOf(admin, group, text), true);
  return record!.msg_id;
}

async function idOf(one: Parley, group: ChatId, text: string): Promise<MessageId> {
  const chat = await openGroup(one, group);
  const find = () => chat.messages.value.find(({ content }) => content.type === 'text' && content.text === text);
  await until(find, text);
  return find()!.id;
}

async function seesPins(one: Parley, group: ChatId, ...expected: string[]): Promise<void> {
  const chat = await openGroup(await synced(one), group);
  const shown = () =>
    chat.features.pins.all.value.map(
      ({ author, text, hasExpired }) => `${author?.name}: ${text}${hasExpired ? ' (expired)' : ''}`,
    );
  await eventually(() => assert.deepEqual(shown(), expected));
}

const addressOfPin = (pin: MessageId) => `0x${pin.slice(0, 40)}`;

async function addNewcomer(group: ChatId): Promise<Parley> {
  const mara = await colleague('Mara');
  await admin.groups.add(group, [addressOf(mara)]);
  await say(await openGroup(mara, group), 'hello');
  return mara;
}

test('a pin outlives its records as last edited, whatever forgeries a member renews', async () => {
  const [ben, eve] = [await colleague('Ben'), await rogue('Eve')];
  const group = await admin.groups.create('group', 'Club', [addressOf(ben), eve.address], true);
  const pin = await pinned(group, 'door 1111', ben);
  await ben.opened.value!.edit(await idOf(ben, group, 'door 1111'), { text: 'door 2222' });
  await seesPins(admin, group, 'Ben: door 2222');
  const [edit, text] = await allRecords(group);
  await admin.groups.remove(group, addressOf(ben));
  await closeTabs(ben);

  for (const days of [200, 200]) await passDays(days);
  assert.deepEqual(await allRecords(group), []);
  // JSON escapes these characters, so the listing has 20 MB.
  const flood = Array<string>(110).fill('\x01'.repeat(30_000));
  for (const junk of [...flood, '{', 'null', '{}', JSON.stringify({ ...text, control: edit!.control })])
    await postRecord(eve.api, groupAt(group), {
      msg_type: RENEWAL,
      text: junk,
      control: new Uint8Array(),
      to: [addressOfPin(pin)],
    });

  const mara = await addNewcomer(group);
  await seesPins(mara, group, 'Ben: door 2222');

  await closeTabs(mara);
});

test('a member cannot bring a pinned event back without its changes', async () => {
  const eve = await rogue('Eve');
  const group = await admin.groups.create('group', 'Club', [eve.address], true);
  const fields = { title: 'Regatta', start: env.now() + 500 * DAY, minutes: 0, place: '', count: 1, zone: 'UTC' };
  const event = withText(fields, 'next year');
  const chat = await openGroup(admin, group);
  await chat.send(eventFormat.encode(event));
  await say(chat);
  const [record] = await allRecords(group);
  await chat.features.pins.set(await idOf(admin, group, event.text), true);

  for (const days of [200, 200]) {
    await passDays(days);
    const to = [addressOfPin(record!.msg_id)];
    await postRecord(eve.api, groupAt(group), {
      msg_type: RENEWAL,
      text: JSON.stringify(record),
      control: new Uint8Array(),
      to,
    });
  }

  const mara = await addNewcomer(group);
  await until(async () => /"closed":"damaged"|Regatta/.test(await storedIn(mara)), 'the renewal');
  assert.deepEqual((await (await mara.features.events()).upcoming()).value, []);
  await closeTabs(mara);
});

test('a member cannot revert the edit of a pin by renewals that expire', async () => {
  const eve = await rogue('Eve');
  const group = await admin.groups.create('group', 'Club', [eve.address], true);
  const pin = await pinned(group, 'account 1111');
  await (await openGroup(admin, group)).edit(pin, { text: 'account 2222' });
  await until(async () => (await allRecords(group)).length === 2, 'the edit');
  const [edit, text] = await allRecords(group);

  // Her copies are always recent, so an honest device would post none.
  const renewal = { msg_type: RENEWAL, control: new Uint8Array(), to: [addressOfPin(pin)] };
  const end = env.now() + 410 * DAY;
  for (let round = 0; round < 5; round++) {
    await postRecord(eve.api, groupAt(group), { ...renewal, text: JSON.stringify(text) });
    await postRecord(eve.api, groupAt(group), { ...renewal, text: JSON.stringify(edit), until: end });
    await passDays(80);
  }
  await passDays(15);

  const mara = await addNewcomer(group);
  await seesPins(mara, group, 'Admin: account 2222');
  await closeTabs(mara);
});

test('without history, an old pin opens on a new device while nobody is online, and not for a newcomer', async () => {
  const group = await admin.groups.create('group', 'Board', []);
  await pinned(group, 'safe 3333');
  for (const days of [200, 200]) await passDays(days);

  const mara = await addNewcomer(group);
  await seesPins(mara, group);
  await closeTabs(mara);
  const { first: words } = await admin.account.words();
  await withoutAdmin(async () => {
    const phone = await loggedIn(words!, node);
    await seesPins(phone, group, 'Admin: safe 3333');
    await closeTabs(phone);
  });
});

test('a device that has missed a delete brings no pinned text back, and a text with a timer is not renewed', async () => {
  const cem = await colleague('Cem');
  const group = await admin.groups.create('group', 'Club', [addressOf(cem)], true);
  await say(await openGroup(cem, group), 'hello');
  const deleted = await pinned(group, 'by mistake');
  await admin.opened.value!.setTimer(300 * 86_400);
  const timed = await pinned(group, 'for a season');
  await seesPins(cem, group, 'Admin: for a season', 'Admin: by mistake');
  await goOffline(cem);
  const renewals = async (pin: MessageId) => (await allRecords(group, addressOfPin(pin))).length;
  await passDays(100);
  assert.deepEqual([await renewals(deleted), await renewals(timed)], [1, 0]);

  await (await openGroup(admin, group)).delete([await idOf(admin, group, 'by mistake')]);
  await until(async () => (await allRecords(group)).some(({ erases }) => erases), 'the delete');
  await withoutAdmin(async () => {
    await expireAfter(370);
    await goOffline(await synced(await reopened(cem)));
  });

  assert.equal(await renewals(deleted), 1);
  const mara = await addNewcomer(group);
  await sees(await synced(mara), group, 'hello');
  await closeTabs(mara);
});

test('an account deletion reaches the copies that others have made of her pinned text', async () => {
  const nina = await colleague('Nina');
  const group = await admin.groups.create('group', 'Club', [addressOf(nina)], true);
  const pin = await pinned(group, 'my number', nina);
  await goOffline(nina);
  await passDays(100);
  assert.equal((await allRecords(group, addressOfPin(pin))).length, 1);

  const again = await synced(await reopened(nina));
  await again.colleagues.leave({ deletesData: true });

  await until(async () => (await allRecords(group, addressOfPin(pin))).length === 0, 'the purge');
  await closeTabs(again);
});

test('an admin is told of a pin that no device has renewed in time', async () => {
  const group = await admin.groups.create('group', 'Dormant', [], true);
  await pinned(group, 'forgotten');

  await passDays(400);

  await seesPins(admin, group, 'Admin: forgotten (expired)');
});

test('a key that is missing for good is sought once, and not asked for after its text has expired', async context => {
  const eve = await rogue('Eve');
  const group = await admin.groups.create('group', 'Club', [eve.address]);
  await say(await openGroup(admin, group), 'hello');
  await postSealed(eve, groupAt(group), newKey('0'.repeat(64), env.now(), false, random(32)), 'for nobody');
  await until(async () => (await allRecords(group)).length === 3, 'the key request');
  const requests: string[] = [];
  intercept(context, addressOf(admin), ({ path }, send) => {
    if (path.includes(`${group}/messages?to=`)) requests.push(path);
    return send();
  });

  await passDays(0);
  await passDays(370);

  assert.deepEqual(requests, []);
  assert.deepEqual(
    (await allRecords(group)).map(({ control }) => control),
    ['AA=='],
    'only the withdrawal',
  );
});

test('a removed key deletes nothing through renewals, even if its chat key comes later', async () => {
  const [ben, eve] = [await colleague('Ben'), await rogue('Eve')];
  const group = await admin.groups.create('group', 'Club', [addressOf(ben), eve.address], true);
  const pin = await pinned(group, 'door 1111', ben);
  await ben.opened.value!.edit(await idOf(ben, group, 'door 1111'), { text: 'door 2222' });
  await say(ben.opened.value!, 'minutes');
  const targets = [(await allRecords(group))[0]!.msg_id];
  const { api, address: author } = await rogueOf(ben);
  await (await admin.admin()).remove(author);

  const key = newKey('0'.repeat(64), env.now(), false, random(32));
  const sealed = seal(key, { chat: group, author }, encodeContent({ type: DELETE, targets }), random);
  for (const change of [{ control: new Uint8Array(), erases: targets }, { control: sealed }]) {
    const fields = { msg_type: NOT_FOR_READING, text: '', ...change };
    const content = contentOfRecord(groupAt(group), fields);
    const { ts, node: origin, sig, sig_version } = await api.prepare('POST', '/', {}, 'message', content);
    const signed = { msg_id: messageId(author, ts, content), author, ts, hlc: hlcAt(ts), origin, sig, sig_version };
    const text = JSON.stringify({
      ...fields,
      ...signed,
      control: base64(fields.control),
      chat_id: group,
      kind: 'group',
    });
    await postRecord(eve.api, groupAt(group), {
      msg_type: RENEWAL,
      text,
      control: new Uint8Array(),
      to: [addressOfPin(pin)],
    });
  }
  await passDays(200);
  const reader = writerOf(await apiOf(admin, node), secretOf(entropyOf((await admin.account.words()).first!)));
  await postGrant(eve, groupAt(group), key.bytes, [reader]);
  await postSealed(eve, groupAt(group), key, 'opened');
  await passDays(200);

  await sees(admin, group, 'door 2222,pins,minutes,opened');
  const mara = await addNewcomer(group);
  await seesPins(mara, group, 'Ben: door 2222');
  await closeTabs(mara);
});
