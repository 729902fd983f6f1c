import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { signal } from '@preact/signals';
import { hex, unhex } from 'engine/base/bytes';
import { readKeyFile } from 'engine/features/keys/key-file';
import { codeLink, parseCode, showCode } from 'engine/features/keys/device-code';
import { type Parley, Refusal } from 'model';
import { keyFile } from '../../../support/key-file';
import { startProxy } from '../../../support/proxy';
import { addressOf, browser, closeAll, connected, dialog, localNode, person, texts } from '../../../support/people';
import { eventually, until } from '../../../support/wait.mjs';

after(closeAll);

const refuses = (code: string) => (e: unknown) => e instanceof Refusal && e.problem.code === code;

describe('a key backup', () => {
  const key = unhex('9b131221d8d9f8d0e7cac6b08d1cf043fb407d5733eb703756de46fcfc38be98');
  const secret = unhex('f70e0dcf575cc357e697d10e97e38a2f0e73030132da0fdbc832c58105f75348');

  test('restores the keys, but only with its passphrase', async () => {
    const file = keyFile({ key, secret }, 'six words');
    assert.deepEqual(await readKeyFile(file, 'six words'), { key, secret });
    await assert.rejects(readKeyFile(file, 'other words'), refuses('wrong_passphrase'));
  });

  test('from an Ethereum wallet can be read', async () => {
    // The example of the specification of Web3 Secret Storage.
    const file = {
      version: 3,
      crypto: {
        cipher: 'aes-128-ctr',
        cipherparams: { iv: '6087dab2f9fdbbfaddc31a909735c1e6' },
        ciphertext: '5318b4d5bcd28de64ee5559e671353e16f075ecae9f99c7a79a38af5f869aa46',
        kdf: 'pbkdf2',
        kdfparams: {
          c: 262144,
          dklen: 32,
          prf: 'hmac-sha256',
          salt: 'ae3cd4e7013836a3df6bd7241b12db061dbe2c6785853cce422d148a624ce0bd',
        },
        mac: '517ead924a9d0dc3124507e3393d175ce3ff7c1e96529c6c555ce9e51205e9b2',
      },
    };
    const keys = await readKeyFile(JSON.stringify(file), 'testpassword');
    assert.equal(hex(keys.key), '7a28b5ba57c53603b0b07b56bba752f7784bf506fa95edc395f5cf6c7514fe9d');
    assert.equal(keys.secret, undefined);
  });

  test('with an excessive key derivation cost is refused at once', async () => {
    const { crypto, ...file } = JSON.parse(keyFile({ key }, ''));
    const costly = { n: 2 ** 24, r: 8, p: 1 };
    const slow = { n: 2 ** 17, r: 8, p: 1000 };
    for (const cost of [costly, slow, { n: 3, r: 8, p: 1 }, { n: '8', r: 8, p: 1 }]) {
      const kdfparams = { ...crypto.kdfparams, ...cost };
      await assert.rejects(
        readKeyFile(JSON.stringify({ ...file, crypto: { ...crypto, kdfparams } }), ''),
        refuses('not_a_copy'),
      );
    }
    await assert.rejects(readKeyFile('['.repeat(20_000), ''), refuses('not_a_copy'));
    await assert.rejects(readKeyFile('{}', ''), refuses('not_a_copy'));
  });
});

describe('a code for another device', () => {
  const code = unhex('000102030405060708090a0b0c0d0e0f');
  const shown = '0004 1061 050R 3GG2 8A1C 60T3 GF';

  test('is shown in groups, and can be typed or followed as a link', () => {
    const link = codeLink(new URL('https://parley.example/chat/'), code);
    assert.equal(showCode(code), shown);
    assert.equal(link, 'https://parley.example/chat/#device=00041061050R3GG28A1C60T3GF');
    assert.deepEqual(parseCode(shown), code);
    assert.deepEqual(parseCode(` ${link}\n`), code);
  });

  test('keeps all 128 bits', () => {
    for (const byte of [0x00, 0x5a, 0xa5, 0xff]) {
      const other = new Uint8Array(16).fill(byte);
      assert.deepEqual(parseCode(showCode(other)), other);
    }
  });

  test('is read in any case, with hyphens, and with letters for the digits that they look like', () => {
    assert.deepEqual(parseCode(shown.toLowerCase().replaceAll(' ', '-')), code);
    assert.deepEqual(parseCode(shown.replaceAll('0', 'O').replaceAll('1', 'I')), code);
    assert.deepEqual(parseCode(shown.replaceAll('0', 'o').replaceAll('1', 'l')), code);
  });

  test('is refused if it is too short, too long, too large, or has another character', () => {
    const rest = shown.slice(1);
    for (const text of ['', rest, `${shown}0`, `8${rest}`, `${rest}U`, `${rest}?`, hex(code), '#device=']) {
      assert.throws(() => parseCode(text), refuses('not_a_code'), text);
    }
  });
});

describe('somebody with a second device', () => {
  test('reads the same chats there after restoring a backup', async () => {
    const [ada, ben] = [await person('Ada'), await person('Ben')];
    const chat = await dialog(ada, ben);
    await chat.send({ text: 'to Ben' });
    await until(() => chat.messages.value[0]?.delivery?.state === 'sent', 'the message is sent');
    const file = await ben.account.createBackup();

    const second = await browser();
    const copy = await second.account.checkBackup(file, (await ben.account.words()).first);
    assert.equal(copy.address, ben.me.value!.address);
    await copy.use();
    await until(() => second.requests.value[0]?.last, 'the conversation');
    await until(() => second.me.value!.name === 'Ben', 'the name');
    const opened = await dialog(second, ada);
    await eventually(() => assert.deepEqual(texts(opened), ['to Ben']));
    assert.deepEqual(second.problems.value, []);
  });

  test('is reminded of the words on the device that made them and on a linked one', async () => {
    const [ada, ben] = [await person('Ada'), await person('Ben')];
    const file = await ben.account.createBackup();
    const words = await ben.account.words();
    const [fromFile, fromWords] = [await browser(), await browser()];
    await (await fromFile.account.checkBackup(file, (await ben.account.words()).first)).use();
    await fromWords.account.startWithWords(words.first!);
    const [offer, linked] = [await ben.account.offerDevice(), await browser()];
    const joined = linked.account.joinDevice(offer.code, () => undefined);
    await until(() => offer.state.value.step === 'asking', 'a device asks');
    await offer.confirm();
    await joined;
    const devices = [fromFile, fromWords, linked];
    await Promise.all(devices.map(connected));
    const says = async (from: Parley, to: Parley, text: string): Promise<void> => {
      await (await dialog(from, to)).send({ text });
      const lines = (device: Parley) =>
        [...device.conversations.value, ...device.requests.value].map(({ last }) => last?.content);
      await until(
        () => devices.every(device => lines(device).some(line => line?.type === 'text' && line.text === text)),
        text,
      );
    };
    await says(ada, ben, 'hello');
    await says(ben, ada, 'an answer');

    for (const device of [fromFile, fromWords])
      assert.deepEqual([device.me.value!.copyDue, (await device.account.words()).first], [undefined, undefined]);
    assert.deepEqual(await linked.account.words(), words);
    await until(() => linked.me.value!.copyDue, 'the reminder on the linked device');
    await until(() => ben.me.value!.copyDue, 'the reminder, in spite of the backup');
    await fromFile.account.resetEncryptionKey();
    assert.equal(fromFile.me.value!.copyDue, 'answered');
    assert.equal(fromFile.me.value!.saved, false);
    await fromFile.account.confirmWords((await fromFile.account.words()).second!);
    assert.deepEqual([fromFile.me.value!.copyDue, fromFile.me.value!.saved], [undefined, true]);
  });

  test('keeps its secret if the publication of a new one fails', async context => {
    const [ada, ben] = [await person('Ada'), await person('Ben')];
    const { fetch } = globalThis;
    const mocked = context.mock.method(globalThis, 'fetch', (url: string, init: RequestInit) =>
      init?.method === 'PUT' ? Promise.reject(new TypeError('offline')) : fetch(url, init),
    );
    await assert.rejects(ada.account.resetEncryptionKey());
    mocked.mock.restore();

    const [atAda, atBen] = [await dialog(ada, ben), await dialog(ben, ada)];
    await atBen.send({ text: 'still readable' });
    await until(() => texts(atAda).includes('still readable'), 'the message');
    assert.deepEqual(ada.problems.value, []);
  });

  test('links it with a code from the first device', async () => {
    const ada = await person('Ada');
    const offer = await ada.account.offerDevice();
    const second = await browser();
    const digits = signal('');
    const joined = second.account.joinDevice(offer.code, shown => (digits.value = shown));
    await until(() => offer.state.value.step === 'asking' && digits.value, 'a device asks');
    assert.match(digits.value, /^\d{5}( \d{5}){3}$/);
    assert.deepEqual(offer.state.value, { step: 'asking', digits: digits.value });
    assert.equal(second.phase.value, 'welcome');
    await offer.confirm();
    await joined;
    assert.equal(second.me.value!.address, ada.me.value!.address);
    await until(() => second.me.value!.name === 'Ada', 'the name');
  });

  test('is linked at a private node, which serves it only after the owner has opened a mailbox', async context => {
    const info = await (await fetch(new URL('/node', localNode))).json();
    /** The node seems private once it has this member. */
    let owner: string | undefined;
    let isOpen = false;
    const node = await startProxy(localNode, ({ url, headers }, response) => {
      const answer = (status: number, json: object) => !!response.writeHead(status).end(JSON.stringify(json));
      if (!owner) return false;
      if (url === '/node') return answer(200, { ...info, access: 'private' });
      const isOwner = headers['x-user'] === owner;
      if (url === '/guests') return answer(200, { open: (isOpen = isOwner) });
      return !isOwner && !isOpen && answer(403, { code: 'not_invited' });
    });
    context.after(() => node.close());
    const ada = await person('Ada', node.url);
    const second = await browser(node.url);
    owner = ada.me.value!.address;
    await assert.rejects(
      second.account.joinDevice(showCode(new Uint8Array(16)), () => undefined),
      refuses('code_expired'),
    );

    const offer = await ada.account.offerDevice();
    const joined = second.account.joinDevice(offer.code, () => undefined);
    await until(() => offer.state.value.step === 'asking', 'a device asks');
    await offer.confirm();
    await joined;

    assert.equal(second.me.value!.address, owner);
  });

  test('takes no keys after the user has stopped waiting for them', async () => {
    const ada = await person('Ada');
    const offer = await ada.account.offerDevice();
    const second = await browser();
    const leaving = new AbortController();
    const joined = second.account.joinDevice(offer.code, () => undefined, leaving.signal);
    const refused = assert.rejects(joined, { name: 'AbortError' });
    await until(() => offer.state.value.step === 'asking', 'a device asks');

    leaving.abort();
    await offer.confirm();

    await refused;
    assert.equal(second.phase.value, 'welcome');
  });

  test('is told that the node is down, and the code stays valid', async context => {
    const link = await startProxy(localNode);
    context.after(() => link.close());
    const ada = await person('Ada', link.url);
    const offer = await ada.account.offerDevice();
    context.after(() => offer.cancel());

    link.setConnected(false);
    await assert.rejects(ada.account.offerDevice(), refuses('offline'));
    await assert.rejects(
      (await browser(link.url)).account.joinDevice(offer.code, () => undefined),
      refuses('offline'),
    );
    await until(() => offer.problem.value?.code === 'offline', 'that the node is down');

    link.setConnected(true);
    await until(() => !offer.problem.value, 'that the node is back');
    assert.deepEqual(offer.state.value, { step: 'waiting' });
  });
});

test('two people see the same safety number, and another one with anybody else', async () => {
  const [ada, ben, eve] = await Promise.all([person('Ada'), person('Ben'), person('Eve')]);

  const atAda = ada.people.safetyNumber(addressOf(ben));

  assert.equal(ben.people.safetyNumber(addressOf(ada)), atAda);
  assert.notEqual(ada.people.safetyNumber(addressOf(eve)), atAda);
  assert.notEqual(ben.people.safetyNumber(addressOf(eve)), atAda);
});
