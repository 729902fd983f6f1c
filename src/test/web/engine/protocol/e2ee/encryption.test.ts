/** The vectors that the Java client runs too, and the published ones of X-Wing and HPKE. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { ml_kem768_x25519 } from '@noble/post-quantum/hybrid.js';
import { base64, concat, hex, Malformed, unhex } from 'engine/base/bytes';
import { dialogAudience, groupAudience } from 'engine/protocol/e2ee/audience';
import { keyId, newKey, parseKey, selfKey } from 'engine/protocol/e2ee/chat-key';
import { encodeGrant, grantInfo, openGrant, parseGrant } from 'engine/protocol/e2ee/grant';
import { openBox, publicKeyOf, sealBox, suite } from 'engine/protocol/e2ee/hpke';
import { roundRobinKeyIds } from 'engine/sync/e2ee/key-requester';
import { encodeKeyRequest, parseKeyRequest } from 'engine/protocol/e2ee/key-request';
import { isUsable, privateKeyOf } from 'engine/protocol/e2ee/keys';
import { safetyNumber } from 'engine/protocol/e2ee/safety';
import { isSealed, open, padded, parse, seal } from 'engine/protocol/e2ee/sealed';
import { decapsulate, encapsulate } from 'engine/protocol/e2ee/x-wing';
import type { Op } from 'engine/protocol/group';
import { encodeIdentity, keyOf, nameOf, parseIdentity } from 'engine/protocol/identity';
import { messageContent, messageId } from 'engine/protocol/records';
import { resolve } from 'engine/protocol/rules/resolve';
import { KeyChanges } from 'engine/protocol/rules/key-changes';
import type { WireMessage } from 'engine/protocol/wire';
import { reasonOf } from 'engine/sync/e2ee/opener';
import { messageOf } from 'engine/sync/reader';
import { vectors } from '../../../support/vectors';

const examples = vectors('e2ee');
const userNamed = (name: string) => examples.users.find((user: any) => user.name === name);
const address = (digits: string): string => `0x${digits}`;
const contextOf = ({ chat, author }: any) => ({ chat, author: address(author) });
const keyIn = ({ key }: any) => parseKey(unhex(key))!;

const X25519_PROVIDERS: Record<string, (context: TestContext) => unknown> = {
  WebCrypto: () => undefined,
  'the library': ({ mock }) =>
    mock.method(crypto.subtle, 'importKey', () => Promise.reject(new DOMException('', 'NotSupportedError'))),
  'a WebCrypto that returns zeros': ({ mock }) =>
    mock.method(crypto.subtle, 'deriveBits', async () => new ArrayBuffer(32)),
};

test('X25519 comes from WebCrypto if that has it', async ({ mock }) => {
  const { x_wing: wing } = vectors('hpke');
  mock.method(crypto.subtle, 'deriveBits', async () => new Uint8Array(32).fill(1).buffer);
  assert.notEqual(hex(await decapsulate(unhex(wing.ct), unhex(wing.sk))), wing.ss);
});

for (const [provider, install] of Object.entries(X25519_PROVIDERS)) {
  test(`points of low order are refused with ${provider}`, async context => {
    install(context);
    const { x_wing: wing } = vectors('hpke');
    const [info, content] = [new Uint8Array(), new Uint8Array()];
    const ofOrder8 = 'e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800';
    for (const point of ['00'.repeat(32), '01'.padEnd(64, '0'), `ec${'ff'.repeat(30)}7f`, ofOrder8]) {
      const withPoint = (bytes: string) => unhex(bytes.slice(0, -64) + point);
      await assert.rejects(sealBox({ publicKey: withPoint(wing.pk), info, content }));
      await assert.rejects(decapsulate(withPoint(wing.ct), unhex(wing.sk)));
      assert.equal(await openBox(unhex(wing.sk), info, concat(withPoint(wing.ct), new Uint8Array(16))), undefined);
    }
  });

  test(`X-Wing and HPKE agree with their published vectors with ${provider}`, async context => {
    install(context);
    const { x_wing: wing, hpke } = vectors('hpke');
    assert.equal(hex(publicKeyOf(unhex(wing.sk))), wing.pk);
    assert.equal(hex(await decapsulate(unhex(wing.ct), unhex(wing.sk))), wing.ss);
    const { cipherText, sharedSecret } = await encapsulate(unhex(wing.pk));
    assert.deepEqual(ml_kem768_x25519.decapsulate(cipherText, unhex(wing.sk)), sharedSecret);

    const [own, options] = [await suite.DeserializePrivateKey(unhex(hpke.skRm), true), { info: unhex(hpke.info) }];
    assert.equal(hex(publicKeyOf(unhex(hpke.skRm))), hpke.pkRm);
    assert.equal(
      hex(await suite.Open(own, unhex(hpke.enc), unhex(hpke.ct), { ...options, aad: unhex(hpke.aad) })),
      hpke.pt,
    );
  });
}

test('keys derive from the secret of a user', () => {
  for (const { secret, private_key, public_key, self_key } of examples.users) {
    const own = privateKeyOf(unhex(secret));
    const derived = [own, publicKeyOf(own), selfKey(unhex(secret)).bytes];
    assert.deepEqual(
      derived.map(bytes => hex(bytes)),
      [private_key, public_key, self_key],
    );
  }
});

test('identities are read, and those with a key are written byte for byte', () => {
  for (const { name, blob, user_name = '', key_of } of examples.identities) {
    const identity = parseIdentity(unhex(blob))!;
    const key = keyOf(identity);
    assert.deepEqual([nameOf(identity), key && hex(key)], [user_name, key_of && userNamed(key_of).public_key], name);
    if (key) assert.equal(hex(encodeIdentity(identity)), blob, name);
  }
  for (const blob of examples.not_identities) assert.equal(parseIdentity(unhex(blob)), undefined, blob);
});

test('a public key is usable exactly if HPKE accepts it', async () => {
  const [zeros, ones] = ['00'.repeat(31), 'ff'.repeat(30)];
  const lowOrder = [
    ...[`00${zeros}`, `01${zeros}`, `ec${ones}7f`, `ed${ones}7f`, `ee${ones}7f`],
    'e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800',
    '5f9c95bca3508c24b1d0b1559c83ef5b04445cc4581c8e86d8224eddd09f1157',
  ].map(unhex);
  const good = unhex(examples.users[0].public_key);
  const withPoint = (point: Uint8Array) => concat(good.subarray(0, -32), point);
  const withCoefficients = (...bytes: number[]) => concat(Uint8Array.from(bytes), good.subarray(3));
  const usable = [
    withCoefficients(0x00, 0x0d, 0xd0),
    ...lowOrder.map(point => withPoint(point.map((byte, i) => (i === 1 ? byte ^ 1 : byte)))),
  ];
  const refused: Uint8Array[] = [
    ...[withCoefficients(0x01, 0x0d, 0x00), withCoefficients(0x00, 0x10, 0xd0), good.subarray(1)],
    ...examples.refused_public_keys.map(({ public_key }: any) => unhex(public_key)),
    ...lowOrder.flatMap(point => [point, point.map((byte, i) => (i === 31 ? byte | 0x80 : byte))]).map(withPoint),
  ];

  for (const publicKey of [...usable, ...refused]) {
    const isSealable = await sealBox({ publicKey, info: good, content: good }).then(Boolean, () => false);
    assert.deepEqual([isUsable(publicKey), isSealable], Array(2).fill(!refused.includes(publicKey)));
  }
});

test('directives are signed with their message', () => {
  for (const vector of examples.directives) {
    const content = messageContent({ ...vector, control: unhex(vector.control) });
    assert.deepEqual([hex(content), messageId(vector.author, vector.ts, content)], [vector.content, vector.msg_id]);
  }
});

test('the removals, readers and states of groups follow from their ops, in either order', () => {
  for (const vector of examples.groups)
    for (const order of [(ops: Op[]) => ops, (ops: Op[]) => ops.reverse()]) {
      const [ops, roster] = [vector.ops, vector.roster].map(names =>
        order(names.map((name: string) => examples.ops[name])),
      );
      const changes = roster!.length > 0 ? new KeyChanges(examples.roster_id, resolve(roster!)!, roster!) : undefined;
      const { removals, readers, states } = groupAudience(resolve(ops!)!, changes);
      assert.deepEqual(
        [removals, [...readers], states.unshared, states.shared],
        [vector.marks, vector.readers.map(address), vector.state, vector.shared_state],
        vector.name,
      );
    }
});

test('the state of a dialog follows from both public keys', () => {
  for (const { users, state } of examples.dialogs) {
    const keys = users.map(userNamed).map((user: any) => [address(user.address), unhex(user.public_key)]);
    assert.deepEqual(dialogAudience(new Map(keys)).states, { unshared: state });
  }
});

test('chat keys have their fields and ids', () => {
  for (const { key, state, made, shared, chat, id } of examples.keys) {
    assert.deepEqual(parseKey(unhex(key)), newKey(state, made, shared, unhex(key).slice(-32)));
    assert.equal(keyId(keyIn({ key }), chat), id);
  }
});

test('messages are padded, encrypted byte for byte, and decrypted', () => {
  for (const [length, expected] of examples.pad) assert.equal(padded(length), expected);
  for (const vector of examples.messages) {
    const content = { ...vector.inner, control: unhex(vector.inner.control) };
    assert.equal(hex(seal(keyIn(vector), contextOf(vector), content, () => unhex(vector.salt))), vector.control);
    assert.ok(isSealed('', unhex(vector.control)));
    assert.deepEqual(open(parse(unhex(vector.control)), keyIn(vector), contextOf(vector)), content);
  }
});

test('invalid messages are refused', () => {
  for (const vector of examples.refused)
    assert.throws(() => open(parse(unhex(vector.control)), keyIn(vector), contextOf(vector)), Malformed, vector.name);
});

test('a reader shows what the vectors say', () => {
  const dialog = examples.readings;
  const read = ({ msg_type, text, control }: any): [string, string?] => {
    const message = messageOf({ msg_type, text, control: base64(unhex(control)) } as WireMessage);
    if (!message.encrypted) return ['plain', message.text];
    try {
      return ['decrypted', open(parse(unhex(control)), keyIn(dialog), contextOf(dialog)).text];
    } catch (e) {
      return [reasonOf(e)];
    }
  };
  for (const vector of dialog.cases) {
    const [result, shown] = read(vector);
    assert.deepEqual([result, shown], [vector.result, vector.shown], vector.name);
  }
});

async function keysFor(user: any, vector: any): Promise<string[]> {
  const [grant, to] = [parseGrant(unhex(vector.control), vector.to.length), vector.to.map(address)];
  const keys = await openGrant(grant, contextOf(vector), to, address(user.address), unhex(user.private_key));
  return keys.map(({ bytes }) => hex(bytes));
}

test('each addressee opens a grant', async () => {
  for (const vector of examples.grants) {
    const grant = parseGrant(unhex(vector.control), vector.to.length);
    assert.deepEqual([grant.seen, hex(encodeGrant(grant))], [vector.seen, vector.control]);
    for (const [i, reader] of vector.to.entries()) {
      assert.equal(hex(grantInfo(contextOf(vector), address(reader), grant.seen)), vector.infos[i]);
      assert.deepEqual(
        await keysFor(
          examples.users.find((user: any) => user.address === reader),
          vector,
        ),
        vector.keys,
      );
    }
  }
});

test('an invalid grant gives no key', async () => {
  for (const vector of examples.refused_grants) {
    const keys = await keysFor(userNamed(vector.reader), vector).catch(e => (e instanceof Malformed ? [] : e));
    assert.deepEqual(keys, [], vector.name);
  }
});

test('key requests are read and written', () => {
  for (const { answers, ids: keyIds, control } of examples.requests) {
    assert.equal(hex(encodeKeyRequest({ answers, keyIds })), control);
    assert.deepEqual(parseKeyRequest(unhex(control)), { answers, keyIds });
  }
  for (const control of examples.not_requests) assert.equal(parseKeyRequest(unhex(control)), undefined);
});

test('made-up key ids of one author crowd no other out of a request', () => {
  const junk = Array.from({ length: 100 }, (_, i) => ({ author: 'eve', keyId: `junk ${i}` }));

  const ids = roundRobinKeyIds([...junk, { author: 'ada', keyId: 'real' }]);

  assert.deepEqual([ids.length, ...ids.slice(0, 3)], [64, 'junk 0', 'real', 'junk 1']);
});

test('safety numbers match the published ones', () => {
  for (const { addresses, digits } of examples.safety) assert.equal(safetyNumber(...addresses.map(address)), digits);
});
