import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { hex } from 'engine/base/bytes';
import { entropyOf, newEntropy, secretOf, signingKey, wordsOf } from 'engine/features/keys/words';
import { addressOf, newPrivateKey } from 'engine/protocol/signing';
import type { Parley } from 'model';
import { corrections } from '../../../../../main/web/src/word-list';
import { announce, fill, sender } from '../../../support/dialogs';
import { random } from '../../../support/environment';
import {
  browser,
  closeAll,
  dialog,
  localNode,
  person,
  say,
  storedIn,
  texts,
  withImportedKey,
} from '../../../support/people';
import { startProxy } from '../../../support/proxy';
import { vectors } from '../../../support/vectors';
import { until } from '../../../support/wait.mjs';

after(closeAll);

const has = (one: Parley, problem: string) =>
  until(() => one.problems.value.some(({ code }) => code === problem), problem);

test('twelve words give the same keys as in the terminal', async () => {
  for (const { words, typed, ...expected } of vectors('words').phrases) {
    const entropy = entropyOf(typed);
    const secret = secretOf(entropy);
    assert.equal(wordsOf(entropy), words);
    assert.deepEqual(
      {
        entropy: hex(entropy),
        address: addressOf(await signingKey(entropy)),
        secret: hex(secret),
      },
      expected,
    );
  }
});

test('a misspelled word is named, with the closest words', () => {
  for (const { typed, suggestions } of vectors('words').typos) {
    assert.throws(() => entropyOf(`test ${typed}`), { problem: { code: 'word_unknown', position: 2 } });
    assert.deepEqual(corrections(typed), suggestions);
  }
});

describe('recovery words', () => {
  test('that are wrong, or cannot be checked, store nothing', async context => {
    const link = await startProxy(localNode);
    context.after(() => link.close());
    const device = await browser(link.url);
    const before = await storedIn(device);
    const refused = (words: string, problem: object) =>
      assert.rejects(device.account.startWithWords(words), { problem });

    await refused('test '.repeat(11), { code: 'word_count', count: 11 });
    await refused('test '.repeat(12), { code: 'words_checksum' });
    await refused(wordsOf(newEntropy(random)), { code: 'words_no_account' });
    link.setConnected(false);
    await refused(wordsOf(newEntropy(random)), { code: 'offline' });

    assert.deepEqual([device.phase.value, await storedIn(device)], ['welcome', before]);
  });

  test('are forgotten once they are written down, and a restored device never stores them', async () => {
    const [ada, phone] = [await person('Ada'), await browser()];
    const words = (await ada.account.words()).first!;
    const isIn = async (one: Parley) => (await storedIn(one)).includes(hex(entropyOf(words)));
    await assert.rejects(ada.account.confirmWords(wordsOf(newEntropy(random))), /wrong_words/);
    assert.deepEqual([await isIn(ada), ada.me.value!.saved], [true, false]);

    await ada.account.confirmWords(words);
    await phone.account.startWithWords(words);

    assert.deepEqual([await isIn(ada), await isIn(phone), ada.me.value!.saved], [false, false, true]);
    await phone.account.confirmWords(words);
  });

  test('open what came before a new secret, and the second words open the rest', async () => {
    const { user, friends, words } = await fill(localNode, 1, 2);
    const second = newEntropy(random);
    await sender(friends[0]!, await announce(user.api, secretOf(second), 'Ada'))('For the second words');

    const phone = await browser();
    await phone.account.startWithWords(words);
    await has(phone, 'keys_replaced');
    await phone.open(await phone.people.dialog(friends[0]!.api.signer.address));
    const latest = () => texts(phone.opened.value!).slice(1).join();
    await until(() => latest() === 'Message 2 of dialog 1,closed: waiting', 'the older message');

    await phone.account.useWords(wordsOf(second));
    await until(() => latest() === 'Message 2 of dialog 1,For the second words', 'both messages');
  });

  test('of an imported key are a second set, which opens its messages on another device', async () => {
    const key = newPrivateKey(random);
    const [ada, ben] = [await withImportedKey(key), await person('Ben')];
    await has(ada, 'keys_unknown');
    await ada.account.resetEncryptionKey();
    await say(await dialog(ben, ada), 'For Ada');

    const phone = await withImportedKey(key);
    await phone.account.useWords((await ada.account.words()).second!);

    const chat = await dialog(phone, ben);
    await until(() => texts(chat).includes('For Ada') && chat.messages.value[0]!.encrypted, 'the message');
  });
});
