import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { utf8 } from 'engine/base/bytes';
import type { Op } from 'engine/protocol/group';
import { encodePins } from 'engine/protocol/group-info';
import { resolve } from 'engine/protocol/rules/resolve';
import { writeTerms } from 'engine/protocol/terms';
import { Window } from 'engine/views/window';
import type { Chat } from 'model';
import {
  addressOf,
  arrivalsAt,
  closeAll,
  openGroup,
  person,
  previewIn,
  rowOf,
  say,
  texts,
} from '../../../support/people';
import { eventually, until } from '../../../support/wait.mjs';

after(closeAll);

const idOf = (chat: Chat, text: string) => chat.messages.value[texts(chat).indexOf(text)]!.id;
const hasPins = (chat: Chat, ...expected: string[]) =>
  until(() => chat.features.pins.all.value.map(({ text }) => text).join() === expected.join(), `the pins ${expected}`);

async function club(hasHistory: boolean) {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const id = await ada.groups.create('group', 'Club', [addressOf(ben)], hasHistory);
  const [atAda, atBen] = await Promise.all([openGroup(ada, id), openGroup(ben, id)]);
  await ben.people.accept(id);
  return { ada, ben, id, atAda, atBen };
}

test('a sixth pin replaces the oldest, a pin follows edits and deletes, and none of it is unread', async () => {
  const { ada, ben, id, atAda, atBen } = await club(false);
  const arrivals = arrivalsAt(ben);
  await say(atAda, ...'abcdef');
  await until(() => arrivals.value.length === 6, 'the texts');

  for (const text of 'abcdef') await atAda.features.pins.set(idOf(atAda, text), true);
  await ada.groups.setDescription(id, 'Tuesdays');
  await until(() => atBen.description.value === 'Tuesdays', 'the description');
  await hasPins(atBen, ...'fedcb');
  await eventually(() =>
    assert.deepEqual([rowOf(ben, id)!.unread, previewIn(ben, id), arrivals.value.length], [6, 'f', 6]),
  );
  // The last row on the screen is no message.
  atBen.markRead(atBen.messages.value.findLast(({ content }) => content.type === 'description')!.id);
  await until(() => rowOf(ben, id)!.unread === 0, 'that all is read');
  await assert.rejects(atBen.features.pins.set(idOf(atBen, 'a'), true));

  await atAda.edit(idOf(atAda, 'c'), { text: 'C' });
  await atAda.delete([idOf(atAda, 'e')]);
  await Promise.all([hasPins(atAda, ...'fdCb'), hasPins(atBen, ...'fdCb')]);
  // The deleted one makes room.
  await atAda.features.pins.set(idOf(atAda, 'a'), true);
  await atAda.features.pins.set(idOf(atAda, 'd'), false);
  await hasPins(atBen, ...'afCb');
});

test('a newcomer gets the description, and of the pins those that she may read', async () => {
  const { ada, id, atAda } = await club(false);
  const cem = await person('Cem');
  await say(atAda, 'secret');
  await ada.groups.setHistory(id, true);
  await say(atAda, 'door code', ...Array.from({ length: 120 }, (_, i) => `chatter ${i}`));
  for (const text of ['secret', 'door code']) await atAda.features.pins.set(idOf(atAda, text), true);
  await ada.groups.setDescription(id, 'Tuesdays');

  await ada.groups.add(id, [addressOf(cem)]);
  const atCem = await openGroup(cem, id);
  await cem.people.accept(id);
  await until(
    () => atCem.description.value === 'Tuesdays' && atCem.features.pins.all.value[0],
    'the description and the pins',
  );
  await until(() => texts(atCem).includes('chatter 119'), 'the history');
  assert.equal(
    await atCem.showQuoted(atCem.features.pins.all.value[0]!.id, new AbortController().signal, () => undefined),
    'shown',
  );
  await hasPins(atCem, 'door code');
  assert.ok(!atCem.messages.value.some(({ content }) => content.type === 'pins' || content.type === 'description'));
});

test('a pin is shown if the sync stores its message just after the first lookup', async t => {
  const { ben, id, atAda, atBen } = await club(false);
  await say(atAda, 'door code', ...Array.from({ length: 120 }, (_, i) => `chatter ${i}`));
  await until(() => texts(atBen).includes('chatter 119'), 'the texts');
  await atAda.features.pins.set(idOf(atAda, 'door code'), true);
  atBen.markRead(idOf(atBen, 'chatter 119'));
  await until(() => rowOf(ben, id)!.unread === 0, 'that all is read');
  ben.close();
  const reopened = await openGroup(ben, id);
  await hasPins(reopened, 'door code');
  const show = (message: string) => reopened.showQuoted(message, new AbortController().signal, () => undefined);
  // This completes the history.
  assert.equal(await show('ab'.repeat(32)), 'gone');
  t.mock.method(Window.prototype, 'find', async () => undefined, { times: 1 });

  assert.equal(await show(reopened.features.pins.all.value[0]!.id), 'shown');
});

test('the node of a listed group can neither describe it nor pin in it', () => {
  const [creator, id] = [`0x${'e'.repeat(40)}`, '1'.repeat(64)];
  const byCreator = { author: creator, target: creator, kind: 'group', ts: 0, hlc: '0' } as const;
  const terms = writeTerms({ description: utf8('Pay here'), pins: encodePins([{ id, ts: 1 }]) });
  const configure: Op = { ...byCreator, op: 'configure', op_id: '2'.repeat(64), role: 'member', prev: [id], terms };
  const infoOf = (listed: Uint8Array | undefined) => {
    const create: Op = { ...byCreator, op: 'create', op_id: id, role: 'admin', terms: writeTerms({ listed }) };
    const { description, pins } = resolve([create, configure])!;
    return [description, pins.length];
  };

  assert.deepEqual(infoOf(undefined), ['Pay here', 1]);
  assert.deepEqual(infoOf(new Uint8Array()), ['', 0]);
});

test('the pin of a message that an admin has deleted makes room', async () => {
  const { atAda, atBen } = await club(false);
  await say(atBen, 'spam');
  await until(() => texts(atAda).includes('spam'), 'the spam');
  await say(atAda, ...'abcde');
  for (const text of [...'abcd', 'spam']) await atAda.features.pins.set(idOf(atAda, text), true);
  await atAda.delete([idOf(atAda, 'spam')]);
  await hasPins(atAda, ...'dcba');

  await atAda.features.pins.set(idOf(atAda, 'e'), true);

  await until(() => atAda.features.pins.all.value[0]?.text === 'e', 'the new pin');
  await eventually(() =>
    assert.deepEqual(
      atAda.features.pins.all.value.map(({ text }) => text),
      [...'edcba'],
    ),
  );
});
