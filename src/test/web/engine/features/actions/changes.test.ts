import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { plain } from 'engine/protocol/conversation/markdown';
import type { Chat, Message, Parley } from 'model';
import { heldBy, loaded, newFile, NOTHING_HELD } from '../../../support/files';
import {
  addressOf,
  afterLongAbsence,
  arrivalsAt,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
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
} from '../../../support/people';
import { startProxy } from '../../../support/proxy';
import { eventually, until } from '../../../support/wait.mjs';
import { recordsOf } from '../../../support/dialogs';
import { apiOf } from '../../../support/private-network';

after(closeAll);

const find = (chat: Chat, text: string): Message | undefined =>
  chat.messages.value.find(({ content }) => content.type === 'text' && content.text === text);

/** Waits until a text is in a chat, and sent. */
async function idOf(chat: Chat, text: string): Promise<string> {
  await until(
    () => find(chat, text) && !['waiting', 'sending'].includes(find(chat, text)!.delivery?.state ?? ''),
    text,
  );
  return find(chat, text)!.id;
}

const reactionsOn = (chat: Chat, text: string): string =>
  find(chat, text)
    ?.reactions?.map(({ emoji, count }) => emoji + count)
    .join() ?? '';

const written = (chat: Chat): string[] => texts(chat).filter(text => text !== 'member');

async function hits(one: Parley, text: string): Promise<number> {
  one.search(text);
  await until(() => one.found.value?.searching === false, 'the search');
  return one.found.value!.messages.length;
}

async function talk(node?: string) {
  const [ada, ben] = await Promise.all([person('Ada', node), person('Ben')]);
  const [atAda, atBen] = [await dialog(ada, ben), await dialog(ben, ada)];
  await say(atAda, 'hello');
  await idOf(atBen, 'hello');
  await ben.people.accept(atBen.id);
  return { ada, ben, atAda, atBen, id: atAda.id };
}

async function club() {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const id = await ada.groups.create('group', 'Club', [addressOf(ben)]);
  const [atAda, atBen] = [await openGroup(ada, id), await openGroup(ben, id)];
  await ben.people.accept(id);
  return { ada, ben, atAda, atBen, id };
}

describe('changing messages', () => {
  test('reactions and edits reach the other side and the list, and neither notify nor are unread', async () => {
    const { ada, ben, atAda, atBen, id } = await talk();
    const [before, heard] = [rowOf(ada, id)!.time, arrivalsAt(ada)];
    const hello = await idOf(atBen, 'hello');
    await atBen.react(hello, '👍');
    await atBen.react(hello, '🎉');
    await until(() => reactionsOn(atAda, 'hello') === '🎉1', 'the reaction');
    const own = await idOf(atAda, 'hello');
    await eventually(async () =>
      assert.deepEqual(
        (await atAda.reactors(own)).map(({ person }) => person.name),
        ['Ben'],
      ),
    );
    await until(() => rowOf(ada, id)!.reaction?.emoji === '🎉', 'the reaction in the list');
    assert.equal(rowOf(ada, id)!.reaction!.author.name, 'Ben');
    assert.deepEqual([rowOf(ada, id)!.unread, heard.value.length, rowOf(ben, id)!.reaction], [0, 0, undefined]);

    await atBen.edit(hello, { text: 'forged' });
    await atBen.react(hello, '');
    await until(() => find(atAda, 'hello') && !reactionsOn(atAda, 'hello'), 'that it is taken back');
    await eventually(() => assert.deepEqual([rowOf(ada, id)!.reaction, rowOf(ada, id)!.time], [undefined, before]));
    await atAda.edit(own, { text: '**goodbye**', markdown: true });
    await until(() => previewIn(ben, id) === 'goodbye' && find(atBen, '**goodbye**')?.edited, 'the edit');
    assert.deepEqual([await hits(ben, 'hello'), await hits(ben, 'goodbye')], [0, 1]);

    const device = await restored(ben);
    await until(() => previewIn(device, id) === 'goodbye', 'the preview of a new device');
    await eventually(() => assert.equal(rowOf(device, id)!.time, before));
  });

  test('a reaction to an earlier text shows in the list until the next message, and not after a block', async () => {
    const { ada, ben, atAda, atBen, id } = await club();
    await say(atAda, 'Who takes Max?');
    await say(atBen, 'Good morning');
    await atBen.react(await idOf(atBen, 'Who takes Max?'), '👍');
    await until(() => rowOf(ada, id)!.reaction, 'the reaction');

    await ada.people.block(addressOf(ben));
    assert.equal(rowOf(ada, id)!.reaction, undefined);
    await ada.people.unblock(addressOf(ben));
    assert.equal(rowOf(ada, id)!.reaction?.emoji, '👍');

    await say(atBen, 'At nine');
    await until(() => previewIn(ada, id) === 'At nine', 'the next text');
    assert.equal(rowOf(ada, id)!.reaction, undefined);
  });

  test('forwarding one file of a message sends neither the others nor the text', async () => {
    const { ben, atAda, atBen } = await talk();
    await atAda.send({ text: 'the team', files: ['one', 'two', 'three'].map(bytes => newFile(bytes)) });
    const notes = await ben.people.dialog(addressOf(ben));

    await atBen.forward(await idOf(atBen, 'the team'), [notes], 1);

    const atNotes = await dialog(ben, ben);
    const copy = await idOf(atNotes, '');
    const { content } = find(atNotes, '')!;
    assert.equal(content.type === 'text' && content.files?.length, 1);
    assert.equal(String(await loaded(atNotes.file(copy, 0))), 'two');
  });

  test('a deleted message leaves no trace, also in quotes and after it was fetched again', async () => {
    const { ada, ben, atAda, atBen, id } = await talk();
    await atAda.send({ text: 'secret one', files: [newFile('secret bytes')] });
    const [own, theirs] = [await idOf(atAda, 'secret one'), await idOf(atBen, 'secret one')];
    const file = atBen.file(theirs, 0);
    await loaded(file);
    await atAda.edit(own, { text: 'secret two' });
    await atBen.send({ text: 'really?', replyTo: theirs });
    await idOf(atAda, 'really?');
    await say(atAda, 'secret three');
    await idOf(atBen, 'secret three');
    assert.equal(await hits(ben, 'secret'), 2);
    const outdated: string[] = [];
    ben.onOutdated((_, ids) => outdated.push(...ids));

    await atAda.delete([own, await idOf(atAda, 'secret three')]);
    await until(() => previewIn(ben, id) === 'deleted', 'the delete');
    await until(() => !ben.found.value!.searching && ben.found.value!.messages.length === 0, 'the open search');
    await say(atAda, 'sorry');

    await eventually(() => assert.ok(outdated.includes(theirs)));
    await eventually(() => assert.equal(file.state.value.state, 'failed'));
    assert.doesNotMatch(JSON.stringify([atAda.messages.value, atBen.messages.value]), /secret/);
    await closeTabs(ben);
    const again = await afterLongAbsence(ben);
    await again.open(id);
    await eventually(() =>
      assert.deepEqual(texts(again.opened.value!), ['hello', 'deleted', 'really?', 'deleted', 'sorry']),
    );
    for (const one of [ada, again]) {
      assert.doesNotMatch(await storedIn(one), /secret (one|two|three)/);
      await eventually(async () => assert.deepEqual(await heldBy(one), NOTHING_HELD));
    }
  });

  test('a delete whose event was missed erases the message, without the chat being opened', async () => {
    const { ben, atAda, atBen, id } = await talk();
    await say(atAda, 'secret one');
    await idOf(atBen, 'secret one');
    await closeTabs(ben);
    await atAda.delete([await idOf(atAda, 'secret one')]);
    await say(atAda, ...Array.from({ length: 21 }, (_, i) => `later ${i}`));

    const again = await afterLongAbsence(ben);

    await eventually(() => assert.equal(previewIn(again, id), 'later 20'));
    assert.doesNotMatch(await storedIn(again), /secret one/);
  });

  test('changes show at once in every tab while offline, also of unsent messages, and are sent later', async context => {
    const link = await startProxy(localNode);
    context.after(() => link.close());
    const { ada, atAda, atBen, id } = await talk(link.url);
    const tab = await browser(link.url, databaseOf(ada));
    await tab.open(id);
    link.setConnected(false);
    await until(() => ada.connection.value.state === 'offline', 'offline');

    await atAda.edit(await idOf(atAda, 'hello'), { text: 'hi' });
    await until(() => previewIn(tab, id) === 'hi', 'the preview');
    const [typo, never] = [await atAda.send({ text: 'tpyo' }), await atAda.send({ text: 'never' })];
    await atAda.edit(typo, { text: 'typo' });
    await atAda.react(typo, '👍');
    await atAda.edit(never, { text: 'never ever' });
    await atAda.delete([never]);
    const isDone = (chat: Chat) => texts(chat).join() === 'hi,typo' && reactionsOn(chat, 'typo') === '👍1';
    assert.ok(isDone(atAda));
    await until(() => isDone(tab.opened.value!), 'the other tab');

    link.setConnected(true);
    await until(() => isDone(atBen), 'the changes');
    assert.ok(isDone(atAda));
    assert.doesNotMatch(await storedIn(ada), /never/);
  });

  test('messages disappear in an open page, at the start of a closed one, and when they arrive late', async () => {
    const { ada, ben, atAda, atBen, id } = await talk();
    await atBen.setTimer(1);
    await until(() => atAda.conversation.value.timer === 1, 'the timer');
    await say(atAda, 'secret one');
    await closeTabs(ben);
    await say(atAda, 'secret two');
    await until(() => texts(atAda).join() === 'hello,timer' && previewIn(ada, id) === 'timer', 'that they go');
    await atAda.setTimer(0);
    await say(atAda, 'stays');

    const again = await afterLongAbsence(ben);
    await again.open(id);

    await eventually(() => assert.deepEqual(texts(again.opened.value!), ['hello', 'timer', 'timer', 'stays']));
    await eventually(() => assert.deepEqual([rowOf(again, id)!.timer, rowOf(again, id)!.unread], [0, 1]));
    for (const one of [ada, again]) assert.doesNotMatch(await storedIn(one), /secret (one|two)/);
  });

  test('only an admin sets the timer of a group, and a new title keeps it', async () => {
    const { ada, atAda, atBen, id } = await club();
    await assert.rejects(atBen.setTimer(60), { message: 'not_admin' });
    await atAda.setTimer(3_600);
    await ada.groups.rename(id, 'Rowers');
    await until(() => atBen.conversation.value.title === 'Rowers', 'the title');
    await say(atBen, 'for an hour');

    await eventually(() => assert.deepEqual(written(atBen), ['timer', 'title', 'for an hour']));
    await idOf(atAda, 'for an hour');
    assert.ok(find(atAda, 'for an hour')!.disappears);
  });

  test("an admin's delete hides a message and names him, also after his demotion", async () => {
    const { ada, ben, atAda, atBen, id } = await club();
    await say(atAda, 'rules');
    const rules = await idOf(atBen, 'rules');
    assert.equal(atBen.can(find(atBen, 'rules')!).delete, false);
    await ada.groups.setRole(id, addressOf(ben), 'admin');
    await until(() => atBen.can(find(atBen, 'rules')!).delete, 'the role');

    await atBen.delete([rules]);
    await until(() => previewIn(ada, id) === 'deleted', 'the delete');
    await eventually(() => {
      const { content } = atAda.messages.value.find(({ content }) => content.type === 'deleted')!;
      assert.equal(content.type === 'deleted' && content.admin?.address, addressOf(ben));
    });
    assert.equal(await hits(ada, 'rules'), 0);

    await ada.groups.setRole(id, addressOf(ben), 'member');
    await until(() => atAda.messages.value.some(message => atAda.can(message).restore), 'the offer to restore it');
    assert.deepEqual([find(atAda, 'rules'), previewIn(ada, id)], [undefined, 'deleted']);
  });

  test('a mention rings in a muted group, and marks it until it is deleted', async () => {
    const { ben, atAda, id } = await club();
    ben.close();
    ben.chats.mute(id, Infinity);
    await until(() => rowOf(ben, id)!.muted, 'muted');
    const heard = arrivalsAt(ben);
    await say(atAda, 'quiet');
    const sent = await atAda.send({ text: 'ü @Ben', mentions: [{ start: 2, end: 6, address: addressOf(ben) }] });
    await until(() => heard.value.length > 0 && rowOf(ben, id)!.mentioned, 'the mention');

    const [{ content }] = heard.value.map(({ message }) => message) as [Message];
    assert.deepEqual(content.type === 'text' && content.mentions?.map(({ start, me }) => [start, me]), [[2, true]]);
    await atAda.delete([sent]);
    await until(() => !rowOf(ben, id)!.mentioned, 'that the mark goes');
  });

  test('a reply marks a muted group for the author whom it answers, as a mention does', async () => {
    const { ben, atAda, atBen, id } = await club();
    await say(atBen, 'Who has the key?');
    await say(atAda, 'Mine');
    await until(() => find(atAda, 'Who has the key?') && find(atBen, 'Mine'), 'both texts');
    ben.close();
    await atAda.send({ text: 'To myself', replyTo: find(atAda, 'Mine')!.id });
    await until(() => previewIn(ben, id) === 'To myself', 'the other reply');
    assert.equal(rowOf(ben, id)!.mentioned, false);

    await atAda.send({ text: 'I do', replyTo: find(atAda, 'Who has the key?')!.id });

    await until(() => rowOf(ben, id)!.mentioned, 'the mark');
  });

  test('the list, quotes, search and forwarding show neither markers nor the words under a mention', async () => {
    const { ben, atAda, id } = await club();
    ben.close();
    const text = '> **so** @hidden\n- \ufffc';
    await atAda.send({ text, markdown: true, mentions: [{ start: 9, end: 16, address: addressOf(ben) }] });
    await until(() => rowOf(ben, id)!.mentioned, 'the mention');
    const { content } = rowOf(ben, id)!.last!;
    assert.equal(content.type === 'text' && plain(content, ({ person }) => `@${person!.name}`), 'so @Ben • \ufffd');
    assert.deepEqual([await hits(ben, 'so @ben'), await hits(ben, 'hidden')], [1, 0]);

    await ben.open(id);
    const atBen = ben.opened.value!;
    const mention = (await atBen.showMention())!;
    assert.equal(mention, find(atBen, text)!.id);
    await atBen.send({ text: 'yes', replyTo: mention });
    await atBen.forward(mention, [id]);
    await idOf(atBen, '> **so** @Ben\n- \ufffc');
    const reply = find(atBen, 'yes')!.content;
    assert.equal(reply.type === 'text' && reply.replyTo!.text, 'so @Ben\n• \ufffc');
  });

  test('a forwarded file can be read in its new chat, and stays when the original is deleted', async () => {
    const { ada, ben, atAda, atBen } = await talk();
    await atAda.send({ text: 'plan', files: [newFile('the plan')] });
    const id = await ben.groups.create('group', 'Notes', []);
    await atBen.forward(await idOf(atBen, 'plan'), [id]);
    await atAda.delete([await idOf(atAda, 'plan')]);
    await until(() => texts(atBen).includes('deleted'), 'the delete');
    await say(await openGroup(ben, id));
    await eventually(async () => assert.equal((await heldBy(ben)).files.length, 1));
    await say(atAda, 'done');
    await eventually(async () => assert.deepEqual(await heldBy(ada), NOTHING_HELD));

    const copy = await openGroup(await restored(ben), id);
    assert.equal(String(await loaded(copy.file(await idOf(copy, 'plan'), 0))), 'the plan');
    assert.deepEqual(find(copy, 'plan')!.content, {
      type: 'text',
      text: 'plan',
      files: [{ name: 'notes.txt', size: 8, width: 0, height: 0, milliseconds: 0, preview: '' }],
      forwarded: true,
    });
  });

  test('the nodes erase a deleted text with its edits, and know when a disappearing one ends', async () => {
    const { ada, atAda, atBen, id } = await club();
    const atNode = async () => recordsOf(await apiOf(ada, localNode), { id, kind: 'group' });
    await say(atBen, 'mistake');
    const mistake = await idOf(atBen, 'mistake');
    for (const text of ['worse', 'worst']) await atBen.edit(mistake, { text }).then(() => idOf(atAda, text));

    await atBen.delete([mistake]);

    await until(() => texts(atAda).includes('deleted'), 'the delete');
    await until(async () => (await atNode()).length === 1, 'that the node has only the delete');
    assert.equal((await atNode())[0]!.erases!.length, 3);

    await atAda.setTimer(3_600);
    await say(atAda, 'for an hour');
    await atBen.react(await idOf(atBen, 'for an hour'), '👍');
    await until(() => reactionsOn(atAda, 'for an hour'), 'the reaction');
    const [reaction, text] = await atNode();
    assert.deepEqual([reaction!.until, text!.until], Array(2).fill(find(atBen, 'for an hour')!.disappears));
  });
});
