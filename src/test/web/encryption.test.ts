import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { hex, Malformed, unhex } from 'engine/bytes';
import { encodePeriod, parsePeriod } from 'engine/e2ee/key-messages';
import { agree, type InboxKey, inboxKey, isUsable, next, type UserSecret } from 'engine/e2ee/keys';
import { safetyNumber } from 'engine/e2ee/safety';
import {
  type Content,
  type Context,
  earlierSource,
  findKey,
  isSealed,
  keyId,
  type MessageKey,
  open,
  padded,
  pairKey,
  pairSource,
  parse,
  seal,
  slotSource,
} from 'engine/e2ee/sealed';
import { encodeIdentity, keyOf, parseIdentity } from 'engine/identity';
import { vectors } from './vectors';

const examples = vectors('e2ee');
const users = new Map<string, any>(examples.users.map((user: any) => [user.name, user]));
const keys = (name: string): InboxKey => inboxKey({ epoch: 1, secret: unhex(users.get(name).secret) });
const address = (name: string): string => `0x${users.get(name).address}`;
const context = ({ chat, author, dialog }: any): Context => ({ chat, author: `0x${author}`, dialog });
const content = ({ inner }: any): Content => ({ ...inner, control: unhex(inner.control) });

function openFor(reader: string, vector: any, known: MessageKey[] = []): Content {
  const place = context(vector);
  const sealed = parse(unhex(vector.control), place);
  const key = known.find(one => keyId(one) === sealed.keyId) ?? findKey(sealed, place, address(reader), [keys(reader)]);
  if (!key) throw new Malformed('no key');
  return open(sealed, key, place);
}

describe('the published examples of encryption', () => {
  test('keys derive from the secret of a user', () => {
    for (const user of examples.users) {
      assert.equal(hex(keys(user.name).private), user.private_key);
      assert.equal(hex(keys(user.name).public), user.public_key);
    }
    let secret: UserSecret = { epoch: 1, secret: unhex(examples.users[0].secret) };
    for (const expected of examples.next) {
      secret = next(secret);
      assert.deepEqual(
        { epoch: secret.epoch, secret: hex(secret.secret), public_key: hex(inboxKey(secret).public) },
        expected,
      );
    }
  });

  test('identities are read and written', () => {
    for (const { epoch, public_key, blob } of examples.identities) {
      const identity = parseIdentity(unhex(blob))!;
      assert.equal(identity.epoch, epoch);
      assert.equal(hex(keyOf(identity)!), public_key);
      assert.equal(hex(encodeIdentity(identity)), blob);
    }
    for (const blob of examples.not_identities) assert.equal(keyOf(parseIdentity(unhex(blob))), undefined);
  });

  test('plaintexts are padded to the published lengths', () => {
    for (const [length, expected] of examples.pad) assert.equal(padded(length), expected);
  });

  test('both users of a dialog compute the same key', () => {
    for (const { from, to, secret, ...place } of examples.pairs) {
      for (const end of [from, to]) {
        const own = examples.users.find((user: any) => user.public_key === end).name;
        assert.equal(hex(pairKey(keys(own), unhex(from), unhex(to), context({ ...place, dialog: true }))), secret);
      }
    }
  });

  for (const vector of examples.messages) {
    test(`"${vector.name}" is encrypted byte for byte, and its readers decrypt it`, () => {
      const place = context(vector);
      const own = keys(vector.from);
      let key: MessageKey = unhex(vector.secret ?? '');
      let source = earlierSource(vector.ts ?? 0);
      if (vector.how === 'pair') {
        const to = keys(vector.to).public;
        key = pairKey(own, own.public, to, place);
        source = pairSource(own.public, to);
      } else if (vector.how === 'keys') {
        source = slotSource(
          key,
          own,
          new Map(vector.to.map((name: string) => [address(name), keys(name).public])),
          place,
        );
      }
      assert.equal(hex(seal(key, source, place, content(vector), () => unhex(vector.salt))), vector.control);
      assert.ok(isSealed(vector.text, unhex(vector.control)));
      for (const reader of vector.readers) assert.deepEqual(openFor(reader, vector, [key]), content(vector));
    });
  }

  test('shared keys decrypt an earlier message', () => {
    for (const { reader, secrets, opens } of examples.given) {
      const earlier = examples.messages.find((message: any) => message.name === opens);
      assert.throws(() => openFor(reader, earlier), Malformed);
      assert.deepEqual(openFor(reader, earlier, secrets.map(unhex)), content(earlier));
    }
  });

  test('a request for keys names a time range', () => {
    for (const { from, to, control } of examples.requests) {
      assert.equal(hex(encodePeriod({ from, to })), control);
      assert.deepEqual(parsePeriod(unhex(control)), { from, to });
    }
    for (const control of examples.not_requests) assert.throws(() => parsePeriod(unhex(control)), Malformed);
  });

  for (const vector of examples.refused) {
    test(`an invalid message is rejected: ${vector.name}`, () => {
      assert.throws(() => openFor(vector.reader, vector), Malformed);
    });
  }

  test('safety numbers match the published ones', () => {
    for (const { addresses, digits } of examples.safety)
      assert.equal(safetyNumber(...addresses.map((one: string) => `0x${one}`)), digits);
  });
});

test('nothing is encrypted to a low-order key', () => {
  assert.ok(!isUsable(new Uint8Array(32)));
  assert.ok(!isUsable(Uint8Array.of(1, ...new Uint8Array(31))));
  assert.throws(
    () => pairKey(keys('alice'), keys('alice').public, new Uint8Array(32), context(examples.messages[0])),
    Malformed,
  );
});

test('a key is usable exactly if the key agreement with it succeeds', () => {
  const [zeros, ones] = ['00'.repeat(31), 'ff'.repeat(30)];
  const lowOrder = [
    `00${zeros}`,
    `01${zeros}`,
    `ec${ones}7f`,
    `ed${ones}7f`,
    `ee${ones}7f`,
    'e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800',
    '5f9c95bca3508c24b1d0b1559c83ef5b04445cc4581c8e86d8224eddd09f1157',
  ].map(unhex);
  const withTopBit = lowOrder.map(key => key.map((byte, i) => (i === 31 ? byte | 0x80 : byte)));
  const others: Uint8Array[] = lowOrder.map(key => key.map((byte, i) => (i === 1 ? byte ^ 1 : byte)));

  for (const key of [...lowOrder, ...withTopBit, ...others]) {
    assert.equal(isUsable(key), others.includes(key));
    assert.equal(agree(new Uint8Array(32), key) !== undefined, others.includes(key));
  }
});
