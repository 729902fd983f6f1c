import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { hex, unhex } from 'engine/base/bytes';
import { HOUR } from 'engine/base/time';
import { newChat } from 'engine/sync/chats';
import { nameOfBrowser } from 'engine/features/devices/device-list';
import {
  supersedes,
  decodeEntries,
  encodeEntries,
  entriesIn,
  type Entry,
  inMessages,
  Kind,
} from 'engine/protocol/shared-entries';
import { CHAT_FIELDS, type Field, PERSON_FIELDS, SETTING_FIELDS } from 'engine/features/devices/fields';
import { newPerson } from 'engine/sync/people';
import type { StoredEntry } from 'engine/store/documents';
import type { Parley } from 'model';
import { env, random } from '../../../support/environment';
import {
  addressOf,
  arrivalsAt,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  dialog,
  editDocuments,
  environmentOf,
  localNode,
  person,
  previewIn,
  restored,
  rowOf,
  say,
  storedIn,
  texts,
} from '../../../support/people';
import { startProxy } from '../../../support/proxy';
import { atNode, blocking, documentsOf, keysOf, post, sent } from '../../../support/shared-settings';
import { vectors } from '../../../support/vectors';
import { eventually, until } from '../../../support/wait.mjs';

after(closeAll);

const DAY = 86_400_000;
const somebody = (): string => `0x${hex(random(20))}`;
const isBlocked = (one: Parley, address: string): boolean => one.blocked.value.some(it => it.address === address);

test('entries have the bytes of the vectors, and merge as they say', () => {
  const { entries, messages, merges } = vectors('shared-settings');
  for (const { name, bytes, ...entry } of entries) {
    assert.equal(hex(encodeEntries([entry])), bytes, name);
    assert.deepEqual(decodeEntries(unhex(bytes)), [entry], name);
  }
  for (const { name, control, entries, ...message } of messages)
    assert.deepEqual(entriesIn({ ...message, control: unhex(control) }), entries, name);
  for (const { name, winner, loser } of merges)
    assert.ok(supersedes(winner, loser) && !supersedes(loser, winner), name);
});

test('a document that has taken a value of the vectors gives the same value', () => {
  const entries: (Entry & { name: string })[] = vectors('shared-settings').entries;
  const now = entries[0]!.time;
  const check = <T>(fields: readonly Field<T>[], document: (entry: Entry) => T): number => {
    const pairs = fields.flatMap(field =>
      entries.filter(({ kind, key }) => kind === field.kind && key === (field.key ?? key)).map(one => ({ field, one })),
    );
    for (const { field, one } of pairs)
      assert.equal(field.read(field.write(document(one), one, now), now), one.value, one.name);
    return pairs.length;
  };
  const chat = ({ key, time }: Entry) =>
    key.length === 40
      ? newChat('', { kind: 'dm', peer: `0x${key}` }, env.now())
      : { ...newChat(key, { kind: 'group' }, env.now()), joined: String((BigInt(time) << 16n) + 1n) };
  const checked =
    check(CHAT_FIELDS, chat) + check(PERSON_FIELDS, () => newPerson(somebody())) + check(SETTING_FIELDS, () => ({}));
  assert.equal(checked, entries.length - 2);
});

test('a large map is split into messages that can be encrypted', () => {
  const entries = Array.from({ length: 3_000 }, () => blocking(somebody()));
  const messages = inMessages(entries);
  assert.deepEqual(messages.flat(), entries);
  assert.equal(messages.length, 4);
  assert.ok(messages.every(one => encodeEntries(one).length <= 32_768));
});

test('a device is named after its system and browser', () => {
  assert.equal(
    nameOfBrowser('Mozilla/5.0 (Linux; Android 10; K) Chrome/156.0 Mobile Safari/537.36'),
    'Android (Chrome)',
  );
  assert.equal(nameOfBrowser('Mozilla/5.0 (iPhone; CPU iPhone OS 19_0 like Mac OS X) Safari/604.1'), 'iPhone (Safari)');
  assert.equal(nameOfBrowser(''), 'Browser');
});

test('a device from the words gets all chats and choices, also of dialogs that the node does not list', async () => {
  const [ada, ben, cleo, dan] = await Promise.all([person('Ada'), person('Ben'), person('Cleo'), person('Dan')]);
  const { id: quiet } = await dialog(ada, ben);
  await until(() => rowOf(ada, quiet)?.peer?.name === 'Ben', 'his name');
  const archived = await dialog(ada, cleo);
  await say(archived, 'put away');
  await archived.setTimer(3_600);
  await until(
    () => previewIn(ada, archived.id) === 'timer' && rowOf(ada, archived.id)?.last?.delivery?.state === 'sent',
    'the timer',
  );
  const deleted = await dialog(ada, dan);
  await say(deleted, 'forget this');
  const group = await ada.groups.create('group', 'Crew', []);
  const pest = somebody();
  ada.chats.pin(quiet, true);
  ada.chats.mute(group, Infinity);
  ada.chats.archive(archived.id, true);
  ada.change({ tellReads: false, theme: 'night', notify: true });
  await ada.people.setVerified(addressOf(ben), true);
  await ada.people.setNickname(addressOf(cleo), 'Mum');
  await ada.people.block(pest);
  await ada.chats.delete(deleted.id).commit();
  await sent(ada, ({ kind }) => kind === Kind.deleted);
  const view = (one: Parley) =>
    JSON.stringify([
      [...one.conversations.value, ...one.archived.value, ...one.requests.value].map(chat => [
        chat.id,
        chat.peer?.name,
        chat.peer?.verified,
        chat.pinned,
        chat.archived,
        chat.muted,
        chat.timer,
        chat.last?.content.type,
      ]),
      one.blocked.value.map(({ address }) => address),
      one.settings.value.tellReads,
      one.settings.value.theme,
    ]);
  const expected = view(ada);

  const phone = await restored(ada);
  await until(() => view(phone) === expected, 'the same chats and settings');
  assert.deepEqual(
    phone.conversations.value.map(({ id }) => id),
    [quiet, group],
  );
  await eventually(() => assert.equal(phone.archived.value[0]!.peer!.profileName, 'Cleo'));
  assert.equal(phone.settings.value.notify, false);
  await until(() => ada.devices.all.value.length === 2, 'the new device');
  assert.equal(view(ada), expected);
});

test('changes reach the other device, and a deleted chat is erased there', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const chat = await dialog(ada, ben);
  await say(chat, 'a secret plan');
  const phone = await restored(ada);
  await until(() => previewIn(phone, chat.id) === 'a secret plan', 'the chat');
  await phone.open(chat.id);
  phone.close();

  phone.chats.archive(chat.id, true);
  await until(() => rowOf(ada, chat.id)!.archived, 'the archive');
  ada.chats.pin(chat.id, true);
  await until(() => rowOf(phone, chat.id)!.pinned && !rowOf(phone, chat.id)!.archived, 'the pin');

  // An undone deletion is never sent.
  const undone = ada.chats.delete(chat.id);
  await ada.people.setVerified(addressOf(ben), true);
  await until(() => rowOf(phone, chat.id)?.peer!.verified, 'the later change');
  assert.ok(rowOf(phone, chat.id)!.pinned);
  undone.undo();
  await until(() => rowOf(ada, chat.id), 'the undo');

  await ada.chats.delete(chat.id).commit();
  await until(() => !rowOf(phone, chat.id), 'the deletion');
  await until(async () => !(await storedIn(phone)).includes('a secret plan'), 'that the text is erased');
  await say(await dialog(ben, ada), 'still there?');
  await until(() => previewIn(phone, chat.id) === 'still there?', 'the chat again');
  await phone.open(chat.id);
  await eventually(() => assert.deepEqual(texts(phone.opened.value!), ['still there?']));
  await sent(ada, ({ kind, value }) => kind === Kind.deleted && value.slice(16, 18) === '01');
});

test('a block reaches a phone that is an hour slow, and its unblock wins', async () => {
  const ada = await person('Ada');
  const phone = await restored(ada);
  const pest = addressOf(await person('Pest'));
  environmentOf(phone).aheadMs = -HOUR;
  await say(await dialog(phone, phone), 'a note');

  await ada.people.block(pest);
  await until(() => isBlocked(phone, pest), 'the block');
  await phone.people.unblock(pest);

  await until(() => !isBlocked(ada, pest), 'the unblock');
});

test('a chat is marked as unread on all devices, until one of them opens it or marks it as read', async () => {
  const ada = await person('Ada');
  const id = await ada.people.dialog(somebody());
  const phone = await restored(ada);
  await until(() => rowOf(phone, id), 'the chat');
  const marks = () => [ada, phone].filter(one => rowOf(one, id)!.markedUnread).length;

  for (const read of [() => void phone.open(id), () => ada.chats.markRead(id)]) {
    ada.chats.markUnread(id);
    await until(() => marks() === 2, 'the marks');
    read();
    await until(() => marks() === 0, 'that the marks go');
  }
});

test('a change that was made offline is sent later, and loses against a newer one', async context => {
  const ada = await person('Ada');
  const [first, second] = [await ada.people.dialog(somebody()), await ada.people.dialog(somebody())];
  const earlier = await restored(ada);
  await until(() => rowOf(earlier, first) && rowOf(earlier, second), 'the chats');
  await closeTabs(earlier);
  const link = await startProxy(localNode);
  context.after(() => link.close());
  link.setConnected(false);
  const phone = await browser(link.url, databaseOf(earlier));
  phone.chats.mute(first, Infinity);
  phone.chats.mute(second, Infinity);
  const mutes = async () => (await documentsOf(phone, 'entry')).filter(({ kind }) => kind === Kind.muted);
  await until(
    async () => (await mutes()).length === 2 && (await mutes()).every(({ time }) => time < Date.now()),
    'the mutes',
  );
  await closeTabs(phone);

  const tomorrow = Date.now() + DAY;
  ada.chats.mute(second, tomorrow);
  await sent(ada, ({ kind }) => kind === Kind.muted);
  const online = await browser(localNode, databaseOf(phone));
  await until(() => rowOf(ada, first)!.muted && rowOf(online, second)?.mutedUntil === tomorrow, 'the merge');
  assert.equal(rowOf(ada, second)!.mutedUntil, tomorrow);
});

test('all entries are sent again with their old times before the node deletes them, also unknown ones', async () => {
  const ada = await person('Ada');
  const keys = await keysOf(ada);
  const [unknown, pest] = [{ kind: 200, key: '01', time: Date.now() - 200 * DAY, value: 'ff' }, somebody()];
  const unreadable = { ...blocking(somebody()), value: '0203' };
  await post(keys, [unknown, unreadable, blocking(pest, unknown.time)]);
  await until(() => isBlocked(ada, pest), 'the block');
  await sent(ada, ({ kind }) => kind === Kind.device);
  assert.equal(ada.blocked.value.length, 1);
  const days = ada.connection.value.messageDays!;
  await closeTabs(ada);
  const before = (await atNode(keys)).length;
  await editDocuments(ada, 'entry', entry =>
    (entry as StoredEntry).kind === 200 ? { ...entry, sent: Date.now() - (days / 2) * DAY } : entry,
  );
  await browser(localNode, databaseOf(ada));
  const [whole] = await until(() => atNode(keys).then(all => all.length > before && all), 'the whole map');
  assert.deepEqual(
    whole!.filter(({ kind }) => kind !== Kind.device),
    [unknown, unreadable, blocking(pest, unknown.time)],
  );
});

test('devices list each other, tell of a new one, and leave the list when they log out', async () => {
  const ada = await person('Ada');
  const arrivals = arrivalsAt(ada);
  const phone = await restored(ada);
  await until(() => ada.devices.all.value.length === 2 && phone.devices.all.value.length === 2, 'both lists');
  const other = () => ada.devices.all.value[1];
  await eventually(() =>
    assert.deepEqual(
      [ada, phone].map(one => one.devices.all.value.map(({ isThis, isNew }) => [isThis, isNew])),
      [
        [
          [true, false],
          [false, true],
        ],
        [
          [true, false],
          [false, false],
        ],
      ],
    ),
  );
  await ada.devices.dismiss(other()!.id);
  await phone.devices.rename('Old phone');
  await until(() => other()?.name === 'Old phone', 'the name');
  assert.equal(other()!.isNew, false);

  await ada.devices.forget(other()!.id);
  await until(other, 'that a device in use returns');
  await phone.account.remove();
  await until(() => !other(), 'the log-out');
  assert.deepEqual([ada.conversations.value, ada.requests.value, arrivals.value], [[], [], []]);
});

test('notes to self are on all devices, and neither ring nor count as unread', async () => {
  const ada = await person('Ada');
  const phone = await restored(ada);
  const arrivals = arrivalsAt(phone);
  await until(() => phone.devices.all.value.length === 2, 'the map');
  const notes = await dialog(ada, ada);
  await say(notes, 'buy rope');
  await until(() => previewIn(phone, notes.id) === 'buy rope', 'the note');
  ada.chats.pin(notes.id, true);
  await until(() => rowOf(phone, notes.id)!.pinned, 'the pin');
  const laptop = await restored(ada);
  await until(() => previewIn(laptop, notes.id) === 'buy rope', 'the note behind the map');
  for (const one of [phone, laptop]) {
    await one.open(notes.id);
    const [row] = one.conversations.value;
    await eventually(() => assert.deepEqual(texts(one.opened.value!), ['buy rope']));
    assert.deepEqual([row!.peer!.isMe, row!.unread, row!.encryption.state], [true, 0, 'encrypted']);
    assert.deepEqual([one.requests.value, one.contacts.value], [[], []]);
  }
  assert.deepEqual(arrivals.value, []);
});

test('previews are on by default, and both choices reach another device', async () => {
  const ada = await person('Ada');
  assert.equal(ada.settings.value.notifyWithText, true);
  ada.change({ notifyWithText: false });
  const phone = await restored(ada);
  await until(() => !phone.settings.value.notifyWithText, 'that previews are off');
  phone.change({ notifyWithText: true });
  await until(() => ada.settings.value.notifyWithText, 'that previews are on');
});
