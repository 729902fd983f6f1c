import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { Api } from 'engine/sync/node/api';
import { keySigner, newPrivateKey } from 'engine/protocol/signing';
import { env, random } from '../../support/environment';
import { announce } from '../../support/dialogs';
import { closeAll, environmentOf, localNode, person } from '../../support/people';
import { until } from '../../support/wait.mjs';

after(closeAll);

describe('after an absence', () => {
  test('a message to somebody who had no key is sent encrypted as soon as there is one', async () => {
    const [ada, ben] = [await person('Ada'), new Api(env, localNode, keySigner(newPrivateKey(random)))];
    await ada.open(await ada.people.dialog(ben.signer.address));
    const chat = ada.opened.value!;
    await chat.send({ text: 'Welcome' });
    await until(() => 'reader' in chat.messages.value[0]!.delivery!, 'that it waits for Ben');

    await announce(ben, random(32), 'Ben');
    environmentOf(ada).runIntervals(15_000);

    await until(() => chat.messages.value[0]!.delivery?.state === 'sent', 'that it is sent');
    assert.ok(chat.messages.value[0]!.encrypted);
  });
});
