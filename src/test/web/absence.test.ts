import { after, describe, test } from 'node:test';
import { next } from 'engine/e2ee/keys';
import { secretOf } from 'engine/keys/words';
import { cable } from './cable';
import { announce, fill, sender } from './dialogs';
import { browser, closeAll, nodes, texts, until } from './people';

after(closeAll);

describe('after an absence', { skip: nodes.length === 0 }, () => {
  test('a device reads what was encrypted for the keys that another device has renewed meanwhile', async context => {
    const { user, friends: [friend], words } = await fill(nodes[0]!, 1, 2);
    const link = await cable(nodes[0]!);
    context.after(() => link.close());
    const ada = await browser(link.url);
    await ada.account.startWithWords(words.address, words.encryption);
    await until(() => ada.conversations.value[0]?.peer?.name, 'the dialog');
    await ada.open(ada.conversations.value[0]!.id);
    link.set(false);
    await until(() => ada.connection.value.state === 'offline', 'that the connection is lost');

    const second = next({ epoch: 1, secret: secretOf(words.encryption) });
    await sender(friend!, await announce(user.api, second, 'Ada'))('After one week');
    await sender(friend!, await announce(user.api, next(second), 'Ada'))('After two weeks');
    link.set(true);

    await until(() => texts(ada.opened.value!).slice(2).join() === 'After one week,After two weeks', 'both messages');
  });
});
