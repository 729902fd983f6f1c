import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import {
  addressOf,
  afterLongAbsence,
  closeAll,
  closeTabs,
  openGroup,
  person,
  previewIn,
  restored,
  rowOf,
  say,
  texts,
} from './people';
import { until } from './wait.mjs';

after(closeAll);

/** Ben, who is not the most senior admin, adds Cleo to a group that has messages already. */
async function club(earlier = 2) {
  const [ada, ben, cleo] = await Promise.all([person('Ada'), person('Ben'), person('Cleo')]);
  const id = await ada.groups.create('group', 'Rowing club', []);
  await ada.groups.add(id, [addressOf(ben)], 'admin');
  const [atAda, atBen] = [await openGroup(ada, id), await openGroup(ben, id)];
  await say(atAda, ...Array.from({ length: earlier }, (_, i) => `earlier ${i}`));
  const address = addressOf(cleo);
  return { ben, cleo, address, id, atAda, atBen, join: () => ben.groups.add(id, [address]) };
}

describe('messages from before the user joined', () => {
  test('are not unread and not the preview, also on a new device', async () => {
    const { cleo, id, atAda, join } = await club();
    await closeTabs(cleo);
    await join();
    const again = await afterLongAbsence(cleo);
    assert.deepEqual([rowOf(again, id)!.unread, rowOf(again, id)!.last?.content.type], [0, 'member']);

    await say(atAda, 'welcome');

    for (const device of [again, await restored(again)]) {
      await until(() => previewIn(device, id) === 'welcome', 'the new message');
      assert.equal(rowOf(device, id)!.unread, 1);
    }
    const chat = await openGroup(again, id);
    assert.equal(chat.firstUnread, chat.messages.value.at(-1)!.id);
    chat.markRead(chat.messages.value.find(({ content }) => content.type === 'closed')!.id);
    await say(atAda, 'and again');
    await until(() => previewIn(again, id) === 'and again', 'the second message');
    assert.equal(rowOf(again, id)!.unread, 2);
  });

  test('are all opened by one request to the person who added the user', async () => {
    const { ben, cleo, id, atBen, join } = await club(52);
    await join();
    const chat = await openGroup(cleo, id);
    const { content } = chat.messages.value.find(({ content }) => content.type === 'closed')!;
    assert.ok(content.type === 'closed' && content.reason === 'before_joining');
    assert.equal(content.ask!.person.address, addressOf(ben));

    await chat.askForKeys(addressOf(ben));
    await until(() => atBen.asking.value.length === 1, 'the request');
    await (await atBen.offerKeys(addressOf(cleo))).give(addressOf(cleo));

    await until(() => texts(chat).includes('earlier 51'), 'the keys');
    await chat.showEarlier();
    assert.equal(texts(chat).filter(text => text.startsWith('earlier')).length, 52);
    assert.equal(rowOf(cleo, id)!.unread, 0);
  });

  test('can be shared at once with somebody who is away and did not ask', async () => {
    const { cleo, address, id, atBen, join } = await club();
    await closeTabs(cleo);

    await join();
    await (await atBen.offerKeys()).give(address);
    await say(atBen);

    const again = await afterLongAbsence(cleo);
    assert.deepEqual(
      texts(await openGroup(again, id)).filter(text => text !== 'member'),
      ['earlier 0', 'earlier 1', 'keys'],
    );
    assert.equal(rowOf(again, id)!.unread, 0);
  });
});
