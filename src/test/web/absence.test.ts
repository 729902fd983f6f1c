import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { Api } from 'engine/node/api';
import { next } from 'engine/e2ee/keys';
import { entropyOf, firstSecret } from 'engine/keys/words';
import { keySigner, newPrivateKey } from 'engine/signing';
import { env, random } from './environment';
import { startProxy } from './proxy';
import { announce, fill, sender } from './dialogs';
import { browser, closeAll, environmentOf, localNode, person, texts } from './people';
import { until } from './wait.mjs';

after(closeAll);

describe('after an absence', () => {
  test('a device decrypts messages for keys that another device rotated while it was offline', async context => {
    const {
      user,
      friends: [friend],
      words,
    } = await fill(localNode, 1, 2);
    const link = await startProxy(localNode);
    context.after(() => link.close());
    const ada = await browser(link.url);
    await ada.account.startWithWords(words);
    await until(() => ada.conversations.value[0]?.peer?.name, 'the dialog');
    await ada.open(ada.conversations.value[0]!.id);
    link.setConnected(false);
    await until(() => ada.connection.value.state === 'offline', 'that the connection is lost');

    const second = next({ epoch: 1, secret: firstSecret(entropyOf(words)) });
    await sender(friend!, await announce(user.api, second, 'Ada'))('After one week');
    await sender(friend!, await announce(user.api, next(second), 'Ada'))('After two weeks');
    link.setConnected(true);

    await until(() => texts(ada.opened.value!).slice(2).join() === 'After one week,After two weeks', 'both messages');
  });

  test('a message to somebody who had no key is sent encrypted as soon as there is one', async () => {
    const [ada, ben] = [await person('Ada'), new Api(env, localNode, keySigner(newPrivateKey(random)))];
    await ada.open(await ada.people.dialog(ben.signer.address));
    const chat = ada.opened.value!;
    await chat.send({ text: 'Welcome' });
    await until(() => chat.messages.value[0]!.delivery?.state === 'failed', 'that Ben has no key');

    await announce(ben, { epoch: 1, secret: random(32) }, 'Ben');
    environmentOf(ada).runIntervals(15_000);

    await until(() => chat.messages.value[0]!.delivery?.state === 'sent', 'that it is sent');
    assert.ok(chat.messages.value[0]!.encrypted);
  });
});
