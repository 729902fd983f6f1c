import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { computed, effect } from '@preact/signals';
import { Clock } from 'engine/views/clock';
import type { Conversation, Parley } from 'model';
import { ManualEnvironment } from '../../support/environment';
import {
  addressOf,
  afterLongAbsence,
  arrivalsAt,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  dialog,
  editDocuments,
  openGroup,
  person,
  previewIn,
  rowOf,
  say,
} from '../../support/people';
import { eventually, until } from '../../support/wait.mjs';

after(closeAll);

const titles = (chats: readonly Conversation[]): string[] => chats.map(({ title }) => title);

async function groupsOf(user: Parley, ...names: string[]): Promise<string[]> {
  const ids: string[] = [];
  for (const name of names) ids.push(await user.groups.create('group', name, []));
  return ids;
}

/** Ada has written to Ben, and has the dialog closed. */
async function talk() {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  await say(await dialog(ada, ben), 'Hello');
  ada.close();
  const atBen = await dialog(ben, ada);
  return { ada, ben, atBen, id: atBen.id };
}

describe('pins, the archive and muting', () => {
  test('pinned chats come first in the order of pinning, and archiving unpins', async () => {
    const ada = await person('Ada');
    const [a, b] = await groupsOf(ada, 'A', 'B', 'C');

    ada.chats.pin(a!, true);
    ada.chats.pin(b!, true);
    await until(() => rowOf(ada, b!)!.pinned, 'the pins');
    assert.deepEqual(titles(ada.conversations.value), ['A', 'B', 'C']);

    ada.chats.archive(a!, true);
    await until(() => rowOf(ada, a!)!.archived, 'the archive');
    assert.deepEqual(titles(ada.conversations.value), ['B', 'C']);
    ada.search('a');
    assert.deepEqual(titles(ada.found.value!.conversations), ['A']);
    ada.chats.archive(a!, false);
    await until(() => ada.archived.value.length === 0, 'the empty archive');
    assert.deepEqual(titles(ada.conversations.value), ['B', 'C', 'A']);
  });

  test('are shown in another tab and after a reload, also with a passphrase', async () => {
    const ada = await person('Ada');
    const [a, b, c, d] = await groupsOf(ada, 'A', 'B', 'C', 'D');
    await ada.account.lock('six words');
    const tab = await browser(undefined, databaseOf(ada));
    const state = (one: Parley) => [
      ...one.conversations.value.map(({ title, pinned, mutedUntil }) => [title, pinned, mutedUntil]),
      titles(one.archived.value),
    ];
    const expected = [['A', true, undefined], ['C', false, Infinity], ['B']];

    await tab.chats.delete(d!).commit();
    tab.chats.pin(a!, true);
    tab.chats.archive(b!, true);
    tab.chats.mute(c!, Infinity);
    await until(() => rowOf(ada, c!)!.muted, 'the changes in the first tab');
    await eventually(() => assert.deepEqual(state(ada), expected));

    await closeTabs(ada);
    const again = await browser(undefined, databaseOf(ada));
    await again.account.unlock('six words');
    assert.deepEqual(state(again), expected);
  });

  test('a new message unarchives a chat and is announced, unless the chat is muted', async () => {
    const { ada, atBen, id } = await talk();
    const arrivals = arrivalsAt(ada);
    ada.chats.archive(id, true);
    ada.chats.mute(id, Infinity);
    await say(atBen, 'quiet');
    await until(() => previewIn(ada, id) === 'quiet', 'the first message');
    await eventually(() => assert.deepEqual([rowOf(ada, id)!.archived, rowOf(ada, id)!.unread], [true, 1]));

    ada.chats.mute(id, 0);
    await say(atBen, 'loud');
    await until(() => arrivals.value.length > 0, 'the second message');
    assert.deepEqual(
      arrivals.value.map(({ message }) => message.content),
      [{ type: 'text', text: 'loud' }],
    );
    await eventually(() => assert.equal(rowOf(ada, id)!.archived, false));
  });

  test('a message that came during a long absence unarchives its chat, and an old one does not', async () => {
    const { ada, atBen, id } = await talk();
    const [group] = await groupsOf(ada, 'Quiet');
    await say(await openGroup(ada, group!), 'old');
    [id, group!].forEach(chat => ada.chats.archive(chat, true));
    await until(() => ada.archived.value.length === 2, 'the archive');
    await closeTabs(ada);
    await say(atBen, 'new');

    assert.deepEqual(titles((await afterLongAbsence(ada)).archived.value), ['Quiet']);
  });

  test('a mute ends by itself', context => {
    const time = new ManualEnvironment();
    const clock = new Clock(time, new AbortController().signal);
    const muted = [90_000, 30 * 86_400_000].map(end => computed(() => clock.isBefore(end)));
    context.after(effect(() => muted.forEach(one => one.value)));

    time.advance(89_999);
    assert.deepEqual(
      muted.map(({ value }) => value),
      [true, true],
    );
    time.advance(1);
    assert.deepEqual(
      muted.map(({ value }) => value),
      [false, true],
    );
  });

  test('the list shows that the last message was read after the reader marks the chat as read', async () => {
    const { ada, ben, id } = await talk();
    await until(() => rowOf(ben, id)!.unread === 1, 'the message');
    assert.deepEqual(rowOf(ada, id)!.last!.delivery, { state: 'sent' });

    ben.chats.markRead(id);

    await until(() => rowOf(ada, id)!.last!.delivery?.state === 'read', 'the read receipt');
    await eventually(() => assert.deepEqual([rowOf(ben, id)!.unread, rowOf(ben, id)!.last!.delivery], [0, undefined]));
  });

  test('data without the newer fields still opens', async () => {
    const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
    const id = await ada.groups.create('group', 'Harbour crew', [addressOf(ben)]);
    await until(() => ada.contacts.value[0]?.name, 'the contact');
    await closeTabs(ada);
    await editDocuments(ada, 'members', () => undefined);
    await editDocuments(ada, 'chat', chat => ({ ...chat, joined: undefined, muted: true }));

    const again = await browser(undefined, databaseOf(ada));

    assert.equal(rowOf(again, id)!.mutedUntil, Infinity);
    await until(() => again.contacts.value[0]?.name === 'Ben', 'the contact');
  });
});
