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
} from '../../support/people';
import { eventually, idle, until } from '../../support/wait.mjs';

after(closeAll);

/** Ben, who is not the most senior admin, adds Cleo to a group that has messages already. */
async function club(history = false, earlier = 2) {
  const [ada, ben, cleo] = await Promise.all([person('Ada'), person('Ben'), person('Cleo')]);
  const id = await ada.groups.create('group', 'Rowing club', [], history);
  await ada.groups.add(id, [addressOf(ben)], 'admin');
  const [atAda, atBen] = [await openGroup(ada, id), await openGroup(ben, id)];
  await say(atAda, ...Array.from({ length: earlier }, (_, i) => `earlier ${i}`));
  const address = addressOf(cleo);
  return { ada, ben, cleo, id, atAda, atBen, join: () => ben.groups.add(id, [address]) };
}

describe('messages from before the user joined', () => {
  test('are not unread and not the preview, also on a new device', async () => {
    const { cleo, id, atAda, join } = await club();
    await closeTabs(cleo);
    await join();
    const again = await afterLongAbsence(cleo);
    await eventually(() =>
      assert.deepEqual([rowOf(again, id)!.unread, rowOf(again, id)!.last?.content.type], [0, 'member']),
    );

    await say(atAda, 'welcome');

    for (const device of [again, await restored(again)]) {
      await until(() => previewIn(device, id) === 'welcome', 'the new message');
      await eventually(() => assert.equal(rowOf(device, id)!.unread, 1));
    }
    const chat = await openGroup(again, id);
    assert.equal(chat.firstUnread, chat.messages.value.at(-1)!.id);
    await eventually(() =>
      assert.deepEqual(
        texts(chat).filter(text => text !== 'member'),
        ['welcome'],
      ),
    );
    await say(atAda, 'and again');
    await until(() => previewIn(again, id) === 'and again', 'the second message');
    await eventually(() => assert.equal(rowOf(again, id)!.unread, 2));
  });

  test('are given at once by whoever adds somebody to a group with history, and are not unread', async () => {
    const { cleo, id, atBen, ada, ben, join } = await club(true, 52);
    await until(() => texts(atBen).includes('earlier 51'), 'the messages');
    await closeTabs(cleo);
    await join();
    await idle(ben);
    await Promise.all([ada, ben].map(closeTabs));

    const again = await afterLongAbsence(cleo);

    const chat = await openGroup(again, id);
    await chat.showEarlier();
    await until(() => texts(chat).filter(text => text.startsWith('earlier')).length === 52, 'the history');
    await eventually(() => assert.deepEqual([rowOf(again, id)!.unread, rowOf(again, id)!.history], [0, true]));
  });
});
