import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { signal } from '@preact/signals';
import { Messages } from 'engine/store/messages/messages';
import type { Arrival } from 'model';
import {
  addressOf,
  afterLongAbsence,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  dialog,
  localNode,
  openGroup,
  person,
  previewIn,
  rowOf,
  say,
  texts,
} from '../../../support/people';
import { eventually, idle, until } from '../../../support/wait.mjs';

after(closeAll);

describe('a blocked user', () => {
  test('is hidden in groups, and so are the groups to which they add the user', async () => {
    const [ada, ben, cem] = [await person('Ada'), await person('Ben'), await person('Cem')];
    const [me, friend] = [ada.me.value!.address, cem.me.value!.address];
    const together = await ada.groups.create('group', 'Harbour crew', [ben.me.value!.address, friend]);
    await (await dialog(ada, ben)).send({ text: 'hello' });
    await ada.people.block(ben.me.value!.address);
    const arrivals = signal<readonly Arrival[]>([]);
    ada.onArrival(arrival => (arrivals.value = [...arrivals.value, arrival]));

    const spam = await ben.groups.create('group', 'Bargains', [me]);
    await until(() => ada.hidden.value.some(({ id }) => id === spam), 'the group');
    assert.ok(![...ada.conversations.value, ...ada.requests.value].some(({ id }) => id === spam));

    await until(() => [ben, cem].every(one => rowOf(one, together)), 'the group of all');
    for (const [one, text] of [
      [ben, 'buy now'],
      [cem, 'good morning'],
    ] as const) {
      await one.open(together);
      await one.opened.value!.send({ text });
      await until(
        () => one.opened.value!.messages.value.some(({ delivery }) => delivery?.state === 'sent'),
        'that it is sent',
      );
    }
    await until(() => arrivals.value.length > 0, 'the message of Cem');
    await eventually(() => assert.equal(ada.conversations.value.find(({ id }) => id === together)!.unread, 1));
    await ada.open(together);
    await eventually(() =>
      assert.deepEqual(
        texts(ada.opened.value!).filter(text => text !== 'member'),
        ['good morning'],
      ),
    );
    assert.deepEqual(
      arrivals.value.map(({ message }) => message.author.address),
      [friend],
    );

    await until(() => texts(cem.opened.value!).includes('buy now'), 'the message of Ben');
    const offer = cem.opened.value!.messages.value.find(
      ({ author, content }) => author.address !== friend && content.type === 'text',
    )!;
    await cem.opened.value!.send({ text: 'who would buy that', replyTo: offer.id });
    await until(() => texts(ada.opened.value!).includes('who would buy that'), 'the reply');
    const { content } = ada.opened.value!.messages.value.at(-1)!;
    assert.equal(content.type === 'text' && content.replyTo?.text, '', 'a reply does not quote the blocked user');
    ada.search('buy');
    await until(() => ada.found.value?.searching === false, 'the end of the search');
    assert.deepEqual(
      ada.found.value!.messages.map(({ message }) => message.author.address),
      [friend],
    );

    await ada.people.accept(spam);
    assert.ok(
      ada.conversations.value.some(({ id }) => id === spam),
      'what the user accepts is shown',
    );
    await ada.people.unblock(ben.me.value!.address);
    assert.deepEqual([ada.hidden.value.length, ada.blocked.value.length], [0, 0]);
    await eventually(() => assert.ok(texts(ada.opened.value!).includes('buy now')));
  });

  test('has no preview and no unread messages in the list, also after a long absence', async () => {
    const [ada, ben, cem] = await Promise.all([person('Ada'), person('Ben'), person('Cem')]);
    const group = await ada.groups.create('group', 'Harbour crew', [addressOf(ben), addressOf(cem)]);
    const [atBen, atCem] = [await openGroup(ben, group), await openGroup(cem, group)];
    await say(atCem, 'good morning');
    await say(atBen, 'buy now');
    await until(() => previewIn(ada, group) === 'buy now', 'the message');

    await ada.people.block(addressOf(ben));
    assert.deepEqual([previewIn(ada, group), rowOf(ada, group)!.unread], ['good morning', 1]);

    await closeTabs(ada);
    await say(atCem, 'good night');
    await say(atBen, 'written offline');
    const again = await afterLongAbsence(ada);
    await eventually(() => assert.deepEqual([previewIn(again, group), rowOf(again, group)!.unread], ['good night', 2]));
  });

  test('has no name in a group, and no line for a new title', async () => {
    const [ada, ben] = [await person('Ada'), await person('Ben')];
    const group = await ben.groups.create('group', 'Harbour crew', [ada.me.value!.address]);
    await until(() => ada.requests.value.some(({ id }) => id === group), 'the group');
    await ada.people.accept(group);
    await ada.open(group);
    await ben.groups.rename(group, 'Call me');
    const lines = () => ada.opened.value!.messages.value.map(({ author, content }) => `${author.name}/${content.type}`);
    await until(() => lines().includes('Ben/title'), 'the line');
    await until(() => rowOf(ada, group)!.title === 'Call me', 'the new title');

    await ada.people.block(ben.me.value!.address);

    assert.deepEqual(lines(), ['/member', '/member']);
    await eventually(() => assert.equal(ada.opened.value!.conversation.value.title, 'Call me'));
    await eventually(() => assert.equal(ada.blocked.value[0]!.name, 'Ben'));
  });
});

test('a block that was interrupted before it had reached the list is completed at the next start', async context => {
  const [ada, ben] = [await person('Ada'), await person('Ben')];
  const id = await ada.groups.create('group', 'Crew', [addressOf(ben)]);
  await say(await openGroup(ada, id), 'Hello');
  await say(await openGroup(ben, id), 'Buy now');
  await until(() => previewIn(ada, id) === 'Buy now', 'his text');
  await idle(ada);
  const rederive = context.mock.method(Messages.prototype, 'rederive', () => new Promise<void>(() => undefined));
  void ada.people.block(addressOf(ben));
  await until(() => rederive.mock.callCount() > 0, 'the stored block');
  await closeTabs(ada);
  rederive.mock.restore();

  const again = await browser(localNode, databaseOf(ada));

  await until(() => previewIn(again, id) === 'Hello' && rowOf(again, id)?.unread === 0, 'the list without his text');
});
