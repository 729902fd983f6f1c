import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { RECEIPT_INTERVAL_MS } from 'engine/sync/chats';
import { Api } from 'engine/sync/node/api';
import { sendOps } from 'engine/sync/op-sender';
import { keySigner } from 'engine/protocol/signing';
import type { Chat, Parley } from 'model';
import { env } from '../../support/environment';
import { apiOf } from '../../support/private-network';
import { startProxy } from '../../support/proxy';
import {
  addressOf,
  closeAll,
  dialog,
  environmentOf,
  localNode,
  openGroup,
  person,
  restored,
  rowOf,
  say,
  texts,
  signingKeyOf,
  withImportedKey,
} from '../../support/people';
import { eventually, idle, until } from '../../support/wait.mjs';

after(closeAll);

test('messages in a group are encrypted for its members', async () => {
  const [ada, ben, cem] = await Promise.all([person('Ada'), person('Ben'), person('Cem')]);
  const id = await ada.groups.create('group', 'Harbour crew', [addressOf(ben)]);
  const [atAda, atBen] = [await openGroup(ada, id), await openGroup(ben, id)];
  await eventually(() => assert.equal(atBen.conversation.value.title, 'Harbour crew'));
  await until(() => atAda.members.value.every(member => member.person.name), 'the names');
  await eventually(() =>
    assert.deepEqual(
      atAda.members.value.map(({ person: { name }, role }) => [name, role]),
      [
        ['Ada', 'admin'],
        ['Ben', 'member'],
      ],
    ),
  );

  await atAda.send({ text: 'one' });
  await atAda.send({ text: 'two' });
  await until(() => texts(atBen).includes('two'), 'both messages');
  await eventually(() => assert.deepEqual(texts(atBen), ['member', 'member', 'one', 'two']));
  assert.ok(atBen.messages.value.slice(2).every(({ encrypted }) => encrypted));

  await ada.groups.add(id, [addressOf(cem)]);
  const atCem = await openGroup(cem, id);
  await until(() => atBen.members.value.length === 3, 'that Ben sees Cem');
  await atBen.send({ text: 'welcome' });
  await until(() => texts(atCem).includes('welcome'), 'the message to Cem');
  await eventually(() =>
    assert.deepEqual(
      texts(atCem).filter(text => text !== 'member'),
      ['welcome'],
    ),
  );

  await ada.groups.remove(id, addressOf(ben));
  await until(() => !atBen.conversation.value.role, 'that Ben is out');
  await atBen.send({ text: 'still here?' });
  await until(() => atBen.messages.value.at(-1)!.delivery?.state === 'failed', 'that Ben cannot write');
  assert.deepEqual(atBen.messages.value.at(-1)!.delivery, { state: 'failed', problem: { code: 'not_member' } });

  const saying = (text: string) => atBen.messages.value[texts(atBen).indexOf(text)]!;
  await atBen.edit(saying('welcome').id, { text: 'bye' });
  await atBen.react(saying('one').id, '👍');
  await until(() => atBen.refused.value !== undefined && !saying('one').reactions, 'that the reaction is taken back');
  assert.deepEqual(atBen.refused.value, { change: 'reaction', problem: { code: 'not_member' } });
  await eventually(() =>
    assert.deepEqual(saying('welcome').delivery, { state: 'failed', problem: { code: 'not_member' }, change: 'edit' }),
  );
  atBen.dismissRefused();
  await until(() => atBen.refused.value === undefined, 'that the notice is closed');
});

test('an open group shows the names of people who join it, and of those who have left', async () => {
  const [ada, ben, cem, dora] = await Promise.all([person('Ada'), person('Ben'), person('Cem'), person('Dora')]);
  const id = await ada.groups.create('group', 'Harbour crew', [addressOf(ben), addressOf(dora)]);
  await ada.groups.remove(id, addressOf(dora));
  const atBen = await openGroup(ben, id);
  const named = () => atBen.messages.value.map(({ content }) => content.type === 'member' && content.whom?.name);
  await until(() => atBen.members.value.length === 2 && named().includes('Dora'), 'the name of the former member');

  await ada.groups.add(id, [addressOf(cem)]);

  await until(() => named().includes('Cem'), 'the name of the new member');
});

test('a member who leaves gets a line, for himself and for the others', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const id = await ada.groups.create('group', 'Harbour crew', [addressOf(ben)]);
  const chats = [await openGroup(ada, id), await openGroup(ben, id)];

  await ben.groups.leave(id);

  for (const chat of chats) {
    const last = () => chat.messages.value.at(-1);
    await until(() => isDeepStrictEqual(last()?.content, { type: 'member', change: 'left' }), 'the line');
    assert.equal(last()!.author.address, addressOf(ben));
  }
});

test('a message counts as read only by those for whom it was encrypted, on all devices of its author', async () => {
  const [ada, ben, cem] = await Promise.all([person('Ada'), person('Ben'), person('Cem')]);
  const id = await ada.groups.create('group', 'Harbour crew', [addressOf(ben)]);
  const [atAda, atBen] = [await openGroup(ada, id), await openGroup(ben, id)];
  await atAda.send({ text: 'first' });
  await atAda.send({ text: 'second' });
  await until(() => texts(atBen).includes('second'), 'both messages');
  await ada.groups.add(id, [addressOf(cem)]);
  await atAda.send({ text: 'welcome' });
  const atCem = await openGroup(cem, id);
  await until(() => [atBen, atCem].every(chat => texts(chat).includes('welcome')), 'the last message');

  await Promise.all([ben.people.accept(id), cem.people.accept(id)]);
  for (const chat of [atBen, atCem]) chat.markRead(chat.messages.value[texts(chat).indexOf('welcome')]!.id);

  for (const chat of [atAda, await openGroup(await restored(ada), id)]) {
    chat.watchReaders();
    const readers = () =>
      chat.messages.value
        .flatMap(({ id: message }) => chat.readersOf(message) ?? [])
        .map(({ read }) => read.map(({ address }) => address));
    await until(() => readers().at(-1)?.length === 2, 'that both have read the last message');
    await eventually(() => assert.deepEqual(readers().slice(0, -1), [[addressOf(ben)], [addressOf(ben)]]));
  }
});

test('a receipt is sent once, and those that follow at once become one', async t => {
  let receipts = 0;
  const proxy = await startProxy(localNode, ({ url }) => ((receipts += Number(url!.endsWith('/read'))), false));
  t.after(() => proxy.close());
  const [ada, ben] = [await person('Ada'), await person('Ben', proxy.url)];
  const atAda = await dialog(ada, ben);
  await say(atAda, 'one', 'two', 'three');
  const atBen = await dialog(ben, ada);
  await until(() => texts(atBen).includes('three'), 'the messages');
  const pauses: (() => void)[] = [];
  const clock = environmentOf(ben);
  const { after: later } = clock;
  clock.after = (ms, run) => (ms === RECEIPT_INTERVAL_MS ? (pauses.push(run), () => undefined) : later(ms, run));
  const isRead = (index: number) => atAda.messages.value.at(index)!.delivery?.state === 'read';

  for (let i = 0; i < 3; i++) atBen.markRead(atBen.messages.value.at(-3)!.id);
  await until(() => isRead(-3), 'the first receipt');
  for (const index of [-2, -1]) atBen.markRead(atBen.messages.value.at(index)!.id);
  await idle(ben);
  assert.equal(receipts, 1);
  pauses.forEach(end => end());
  await until(() => isRead(-1), 'the last receipt');
  await idle(ben);
  assert.equal(receipts, 2);
});

test('a new device shows the last message of a group in the list, also if its key comes later', async () => {
  const ada = await person('Ada');
  const chat = await openGroup(ada, await ada.groups.create('group', 'Harbour crew', []));
  await chat.send({ text: 'with slots' });
  await chat.send({ text: 'second' });
  await until(() => chat.messages.value.at(-1)!.delivery?.state === 'sent', 'that both are sent');
  const row = (device: Parley) => device.conversations.value[0]?.last?.content;
  const isReadable = (device: Parley) => isDeepStrictEqual(row(device), { type: 'text', text: 'second' });

  const second = await restored(ada);
  await until(() => isReadable(second), 'the text in the list');

  const third = await withImportedKey(await signingKeyOf(ada));
  await openGroup(third, chat.id);
  await until(() => isDeepStrictEqual(row(third), { type: 'closed', reason: 'waiting' }), 'that the key is missing');
  await third.account.useWords((await ada.account.words()).first!);
  await until(() => isReadable(third), 'the text after the key has come');
});

test('a new device accepts the groups to which a contact added the user, whether it learns of them before or after the contact', async () => {
  const [ada, tom, eve] = await Promise.all([person('Ada'), person('Tom'), person('Eve')]);
  const group = async (by: Parley, title: string) =>
    sent(await openGroup(by, await by.groups.create('group', title, [addressOf(ada)])));
  const sent = async (chat: Chat) => {
    await chat.send({ text: 'Hello' });
    await until(() => chat.messages.value.at(-1)!.delivery?.state === 'sent', 'that the message is sent');
  };
  await group(tom, 'Before');
  await sent(await dialog(ada, tom));
  await group(tom, 'After');
  await group(eve, 'Of a stranger');

  for (const device of [ada, await restored(ada)]) {
    await until(
      () => device.conversations.value.length === 3 && device.requests.value.length === 1,
      'three accepted chats',
    );
    await eventually(() => assert.equal(device.requests.value[0]!.title, 'Of a stranger'));
  }
});

test('the changes of an admin can be reverted', async () => {
  const [ada, ben, cem] = await Promise.all([person('Ada'), person('Ben'), person('Cem')]);
  const id = await ada.groups.create('group', 'Harbour crew', [addressOf(cem)]);
  await ada.groups.add(id, [addressOf(ben)], 'admin');
  await openGroup(ben, id);
  const before = Date.now();
  await ben.groups.remove(id, addressOf(cem));

  const undo = await ada.groups.undo(id, addressOf(ben), before - 1);
  assert.deepEqual(
    undo.back.map(({ address }) => address),
    [addressOf(cem)],
  );
  assert.deepEqual(
    undo.gone.map(({ address }) => address),
    [addressOf(ben)],
  );
  await undo.apply();
  const chat = await openGroup(ada, id);
  await until(() => !chat.members.value.some(member => member.person.address === addressOf(ben)), 'that Ben is out');
  await eventually(() =>
    assert.deepEqual(
      chat.members.value.map(member => member.person.address),
      [addressOf(ada), addressOf(cem)],
    ),
  );
});

test('a channel is encrypted, written by its admins, and its readers react', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const id = await ada.groups.create('channel', 'Node news', [addressOf(ben)]);
  const [atAda, atBen] = [await openGroup(ada, id), await openGroup(ben, id)];
  await atAda.send({ text: '0.4 is out' });
  await until(() => texts(atBen).includes('0.4 is out'), 'the news');
  assert.ok(atBen.messages.value.at(-1)!.encrypted && atBen.can(atBen.messages.value.at(-1)!).react);
  await atBen.react(atBen.messages.value.at(-1)!.id, '👍');
  await until(() => atAda.messages.value.at(-1)!.reactions, 'the reaction');
  await atBen.send({ text: 'no' });
  await until(() => atBen.messages.value.at(-1)!.delivery?.state === 'failed', 'that Ben cannot write');
});

test('the first post of a new channel is unread for readers who have not opened it', async () => {
  const [ada, ...readers] = await Promise.all([person('Ada'), person('Ben'), person('Cem')]);
  const id = await ada.groups.create('channel', 'Node news', readers.map(addressOf));

  await say(await openGroup(ada, id), 'Welcome');

  for (const reader of readers) {
    await until(() => rowOf(reader, id)?.last?.content.type === 'text', 'the post in the list');
    await until(() => rowOf(reader, id)?.unread === 1, 'the unread count');
  }
});

test('nobody is added to a full group', async () => {
  const ada = await person('Ada');
  const crowd = Array.from({ length: 1_000 }, (_, i) => `0x${(i + 1).toString(16).padStart(40, '0')}`);
  const full = { problem: { code: 'group_full', limit: 1_000 } };

  await assert.rejects(ada.groups.create('group', 'Crowd', crowd), full);
  await assert.rejects(ada.groups.add(await ada.groups.create('group', 'Crowd', []), crowd), full);
});

test('a group can be recreated without its creator', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const id = await ada.groups.create('group', 'Harbour crew', [addressOf(ben)]);
  const atAda = await openGroup(ada, id);
  await openGroup(ben, id);
  const next = await ben.groups.recreate(id, []);
  await until(() => texts(atAda).includes('moved'), 'that the group has moved');
  assert.deepEqual(atAda.messages.value.at(-1)!.content, { type: 'moved', to: next });
});

test('a message to a group downloads no ops that the device has', async context => {
  const asked: string[] = [];
  const link = await startProxy(localNode, ({ url = '' }) => {
    if (url.includes('/ops?limit')) asked.push(url);
    return false;
  });
  context.after(() => link.close());
  const [ada, ben] = await Promise.all([person('Ada', link.url), person('Ben')]);
  const id = await ada.groups.create('group', 'Harbour crew', [addressOf(ben)]);
  const [atAda, atBen] = [await openGroup(ada, id), await openGroup(ben, id)];

  for (const text of ['one', 'two']) {
    await atAda.send({ text });
    await until(() => texts(atBen).includes(text), 'the message');
  }

  const key = await signingKeyOf(ada);
  const again = await new Api(env, localNode, keySigner(key)).get<{ ops: unknown[] }>(asked.at(-1)!);
  assert.deepEqual(again.ops, []);
});

test('a key is found behind a full page of later messages', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const id = await ada.groups.create('group', 'Harbour crew', [addressOf(ben)]);
  const atAda = await openGroup(ada, id);
  await atAda.send({ text: 'with the key' });
  for (let i = 0; i < 24; i++) await atAda.send({ text: 'x'.repeat(40_000) });
  await atAda.send({ text: 'last' });
  await until(
    () => texts(atAda).includes('last') && atAda.messages.value.every(({ delivery }) => delivery?.state !== 'waiting'),
    'that all is sent',
  );

  const device = await restored(ben);

  const preview = () =>
    [...device.conversations.value, ...device.requests.value].find(chat => chat.id === id)?.last?.content;
  await until(() => preview()?.type === 'text', 'the preview');
  await eventually(() => assert.deepEqual(preview(), { type: 'text', text: 'last' }));
});

test('a second add of a member is not shown as a demotion', async () => {
  const [ada, ben] = [await person('Ada'), await person('Ben')];
  const target = addressOf(ben);
  const id = await ada.groups.create('group', 'Crew', [target]);
  const chat = await openGroup(ben, id);
  const api = await apiOf(ada, localNode);

  for (const role of ['member', 'admin', 'member', 'member'] as const) {
    const { heads } = await api.get<{ heads: string[] }>(`/groups/${id}/ops`);
    await sendOps(api, id, [{ op: 'add', target, role, kind: 'group' }], heads);
  }
  await ada.groups.rename(id, 'Done');

  await until(() => texts(chat).includes('title'), 'the last op');
  assert.deepEqual(
    chat.messages.value.flatMap(({ content }) => (content.type === 'member' ? content.change : [])),
    ['created', 'added', 'made_admin', 'made_member'],
  );
});
