import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import type { Parley } from 'model';
import { heldBy, newFile } from '../../support/files';
import { startProxy } from '../../support/proxy';
import {
  addressOf,
  afterLongAbsence,
  closeAll,
  closeTabs,
  dialog,
  localNode,
  openGroup,
  person,
  previewIn,
  restored,
  rowOf,
  say,
  storedIn,
  texts,
} from '../../support/people';
import { eventually, idle, until } from '../../support/wait.mjs';

after(closeAll);

/** Ada and Ben have written to each other. Ada has not read his message. */
async function talk(node?: string) {
  const [ada, ben] = await Promise.all([person('Ada', node), person('Ben')]);
  const [atAda, atBen] = [await dialog(ada, ben), await dialog(ben, ada)];
  await say(atAda, 'old question');
  await say(atBen, 'old answer');
  await until(() => previewIn(ada, atAda.id) === 'old answer', 'the answer');
  return { ada, ben, atAda, atBen, id: atAda.id };
}

/** The texts of a chat after scrolling to its beginning. */
async function wholeChat(one: Parley, id: string): Promise<string[]> {
  await one.open(id);
  while (one.opened.value!.earlier.value !== 'end') await one.opened.value!.showEarlier();
  return texts(one.opened.value!);
}

describe('deleting a chat', () => {
  test('erases its messages, files, draft and unsent messages, but not a file that another chat has', async context => {
    const link = await startProxy(localNode);
    context.after(() => link.close());
    const { ada, atAda, id } = await talk(link.url);
    await atAda.send({ text: '', files: [newFile('old bytes')] });
    await atAda.send({ text: '', files: [newFile('shared bytes')] });
    const other = await openGroup(ada, await ada.groups.create('group', 'Notes', []));
    await other.send({ text: '', files: [newFile('shared bytes')] });
    await say(other);
    link.setConnected(false);
    await atAda.send({ text: 'old unsent', files: [newFile('old unsent bytes')] });
    atAda.saveDraft({ text: 'old draft', mentions: [] });
    ada.search('old');
    await until(() => ada.found.value!.messages.length === 2, 'the search');
    assert.equal((await ada.files.usage()).chats.length, 2);

    const deletion = ada.chats.delete(id);
    assert.equal(rowOf(ada, id), undefined);
    assert.deepEqual(ada.found.value!.messages, []);
    await deletion.commit();

    await until(() => !ada.found.value!.searching, 'the second search');
    assert.deepEqual(ada.found.value!.messages, []);
    assert.doesNotMatch(await storedIn(ada), /old /);
    assert.deepEqual((await ada.files.usage()).chats, [{ chat: other.id, bytes: 1040, expired: 0 }]);
    assert.equal((await heldBy(ada)).pieces, 2);
  });

  test('can be undone, and an unsent message waits for the decision', async context => {
    const link = await startProxy(localNode);
    context.after(() => link.close());
    const { ada, atAda, atBen, id } = await talk(link.url);
    link.setConnected(false);
    await until(() => ada.connection.value.state === 'offline', 'that the connection is lost');
    await atAda.send({ text: 'unsent' });
    atAda.saveDraft({ text: 'draft', mentions: [] });
    ada.chats.pin(id, true);

    const deletion = ada.chats.delete(id);
    link.setConnected(true);
    await say(await openGroup(ada, await ada.groups.create('group', 'Notes', [])), 'a later message');
    assert.ok(!texts(atBen).includes('unsent'));
    deletion.undo();

    await until(() => texts(atBen).includes('unsent'), 'the message');
    await eventually(() => {
      const { draft, pinned, unread } = rowOf(ada, id)!;
      assert.deepEqual({ draft, pinned, unread }, { draft: 'draft', pinned: true, unread: 1 });
    });
    assert.deepEqual(await wholeChat(ada, id), ['old question', 'old answer', 'unsent']);
  });

  for (const [decision, expected] of [
    ['commit', ['new']],
    ['undo', ['old question', 'old answer', 'new']],
  ] as const) {
    test(`keeps a message that arrives before the ${decision}`, async () => {
      const { ada, atBen, id } = await talk();
      const deletion = ada.chats.delete(id);
      await say(atBen, 'new');
      await until(() => previewIn(ada, id) === 'new', 'the chat with the new message');

      await deletion[decision]();

      await until(() => rowOf(ada, id)!.unread === (decision === 'undo' ? 2 : 1), 'the count');
      assert.deepEqual(await wholeChat(ada, id), expected);
    });
  }

  test('is completed at the next start if the page was closed', async () => {
    const { ada, atAda, id } = await talk();
    ada.chats.delete(id);
    await until(() => texts(atAda).length === 0, 'the empty chat');
    await closeTabs(ada);
    assert.match(await storedIn(ada), /old answer/);

    const again = await afterLongAbsence(ada);

    assert.equal(rowOf(again, id), undefined);
    await idle(again);
    assert.doesNotMatch(await storedIn(again), /old /);
  });

  test('keeps the old messages away when the list is read again, and counts only the new ones', async () => {
    const { ada, atBen, id } = await talk();
    await ada.chats.delete(id).commit();
    await closeTabs(ada);
    await say(atBen, 'new');

    const again = await afterLongAbsence(ada);

    await eventually(() => assert.equal(rowOf(again, id)!.unread, 1));
    assert.deepEqual(await wholeChat(again, id), ['new']);
  });

  test('covers messages that the device has not fetched yet', async () => {
    const { ada, ben, atBen, id } = await talk();
    await say(atBen, ...Array.from({ length: 22 }, (_, i) => `old ${i}`));
    const device = await restored(ada);
    await until(() => previewIn(device, id) === 'old 21', 'the list');

    await device.chats.delete(id).commit();

    await until(() => device.contacts.value[0]?.name === 'Ben', 'that Ben is still a contact');
    await say(await dialog(device, ben), 'new');
    assert.deepEqual(await wholeChat(device, id), ['new']);
    await eventually(() => assert.equal(rowOf(device, id)!.unread, 0));
  });

  test('does not accept a request, and sends no read receipt', async () => {
    const [ada, eve] = await Promise.all([person('Ada'), person('Eve')]);
    const atEve = await dialog(eve, ada);
    await say(atEve, 'old');
    await until(() => rowOf(ada, atEve.id), 'the request');
    await ada.open(atEve.id);
    ada.opened.value!.markRead(ada.opened.value!.messages.value[0]!.id);
    await until(() => rowOf(ada, atEve.id)!.unread === 0, 'that it is read');

    await ada.chats.delete(atEve.id).commit();
    await closeTabs(ada);
    const again = await afterLongAbsence(ada);
    assert.equal(rowOf(again, atEve.id), undefined);
    await say(atEve, 'new');

    await until(() => again.requests.value.length === 1, 'the new request');
    assert.deepEqual(again.contacts.value, []);
    assert.equal(atEve.messages.value[0]!.delivery!.state, 'sent');
  });

  test('hides a group until a new message, which is decrypted with the key in a deleted one', async () => {
    const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
    const id = await ben.groups.create('group', 'Harbour crew', [addressOf(ada)]);
    const atBen = await openGroup(ben, id);
    await say(atBen, 'old, with the key');
    await until(() => previewIn(ada, id) === 'old, with the key', 'the message');
    await ada.chats.delete(id).commit();
    await closeTabs(ada);
    const again = await afterLongAbsence(ada);
    assert.equal(rowOf(again, id), undefined);

    await say(atBen, 'new');

    await until(() => previewIn(again, id) === 'new', 'the new message');
    assert.deepEqual(await wholeChat(again, id), ['new']);
  });

  test('hides a group that removed the user, until the user is added again', async () => {
    const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
    const id = await ben.groups.create('group', 'Harbour crew', [addressOf(ada)]);
    await say(await openGroup(ada, id), 'old message');
    await ben.groups.remove(id, addressOf(ada));
    await until(() => !rowOf(ada, id)!.role, 'the removal');

    await ada.chats.delete(id).commit();
    assert.equal(rowOf(ada, id), undefined);
    assert.doesNotMatch(await storedIn(ada), /old /);

    await ben.groups.add(id, [addressOf(ada)]);
    await until(() => rowOf(ada, id), 'the group');
    assert.deepEqual(await wholeChat(ada, id), ['member']);
  });
});
