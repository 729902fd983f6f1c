/** Accounts whose words come from a passkey. `browser/arriving` has the browser's part. */
import assert from 'node:assert/strict';
import { hkdfSync } from 'node:crypto';
import { after, before, test } from 'node:test';
import { base64, hex } from 'engine/base/bytes';
import { entropyOfPasskey, wordsOf } from 'engine/features/keys/words';
import type { Parley, UnlockedPasskey } from 'model';
import { random } from './environment';
import { Node, privateNetwork } from './nodes.mjs';
import { addressOf, browser, closeAll, closeTabs, connected, databaseOf, storedIn } from './people';
import { codeOf, newcomer } from './private-network';
import { startProxy } from './proxy';
import { until } from './wait.mjs';

const [{ firstLink, url: node }] = await privateNetwork(new Node('first'));

let ada: Parley;
before(async () => {
  ada = await newcomer('Ada', { url: firstLink });
  await until(() => ada.network.value?.role === 'admin', 'her role');
});
after(closeAll);

const newPasskey = (isBackedUp = true): UnlockedPasskey => ({ id: base64(random(16)), secret: random(32), isBackedUp });
const wordsIn = ({ secret }: UnlockedPasskey): string => wordsOf(entropyOfPasskey(secret));
const storesWords = async (one: Parley, { secret }: UnlockedPasskey): Promise<boolean> =>
  (await storedIn(one)).includes(hex(entropyOfPasskey(secret)));

async function joinWith(passkey: UnlockedPasskey): Promise<Parley> {
  const one = await browser(node);
  await one.account.prepare(passkey);
  await one.joining.join(codeOf(await ada.links.forNetwork()), 'Mara');
  await connected(one);
  return one;
}

async function linkedTo(old: Parley): Promise<Parley> {
  const [offer, linked] = [await old.account.offerDevice(), await browser(node)];
  const joined = linked.account.joinDevice(offer.code, () => undefined);
  await until(() => offer.state.value.step === 'asking', 'that a device asks');
  await offer.confirm();
  await joined;
  return linked;
}

test('the entropy of a passkey is what the protocol says', () => {
  const secret = random(32);
  const expected = hkdfSync('sha256', secret, '', 'parley-e2ee-1 passkey entropy\0', 16);
  assert.equal(hex(entropyOfPasskey(secret)), hex(new Uint8Array(expected)));
});

test('a passkey that is backed up leaves no words on any device, and opens the same account as they do', async () => {
  const passkey = newPasskey();
  const [mara, laptop, fromWords] = [await joinWith(passkey), await browser(node), await browser(node)];
  await laptop.account.startWithPasskey(passkey);
  await fromWords.account.startWithWords(await mara.account.wordsOfPasskey(passkey));

  for (const device of [mara, laptop, await linkedTo(mara)]) {
    const { address, saved, passkey: own } = device.me.value!;
    assert.deepEqual([address, saved, own?.id], [addressOf(fromWords), true, passkey.id]);
    assert.equal(await storesWords(device, passkey), false);
  }
  await assert.rejects(mara.account.wordsOfPasskey(newPasskey()), /passkey_wrong/);
});

test('the words of a passkey that is not backed up must be saved, and a linked device has them too', async () => {
  const passkey = newPasskey(false);
  const mara = await joinWith(passkey);

  for (const device of [mara, await linkedTo(mara)]) {
    assert.deepEqual([device.me.value!.saved, (await device.account.words()).first], [false, wordsIn(passkey)]);
    await device.account.confirmWords(wordsIn(passkey));
    assert.deepEqual([device.me.value!.saved, await storesWords(device, passkey)], [true, false]);
  }
});

test('an admin must save the words in spite of a passkey', async () => {
  const passkey = newPasskey();
  const mara = await joinWith(passkey);

  await (await ada.admin()).setRole(addressOf(mara), 'admin');

  await until(() => !mara.me.value!.saved, 'that the words are due');
  await mara.account.confirmWords(wordsIn(passkey));
  assert.equal(mara.me.value!.saved, true);
});

test('an unknown passkey creates nothing', async () => {
  const one = await browser(node);
  const before = await storedIn(one);
  await assert.rejects(one.account.startWithPasskey(newPasskey()), /passkey_no_account/);
  assert.deepEqual([one.phase.value, await storedIn(one)], ['welcome', before]);
});

test('a join that has failed keeps its passkey for the next attempt, also after a reload', async context => {
  let fails = true;
  const proxy = await startProxy(node, (request, response) => {
    if (!fails || request.url !== '/join') return false;
    response.destroy();
    return true;
  });
  context.after(() => proxy.close());
  const [passkey, code] = [newPasskey(), codeOf(await ada.links.forNetwork())];
  const first = await browser(proxy.url);
  await first.account.prepare(passkey);
  await assert.rejects(first.joining.join(code, 'Mara'), /offline/);
  await closeTabs(first);
  fails = false;

  const again = await browser(proxy.url, databaseOf(first));
  assert.ok(await again.account.isPrepared());
  await again.account.prepare(undefined);
  await again.joining.join(code, 'Mara');

  assert.equal(await again.account.wordsOfPasskey(passkey), wordsIn(passkey));
  assert.deepEqual([again.me.value!.passkey?.id, await storesWords(again, passkey)], [passkey.id, false]);
});

test('a lock-out makes words, and the passkey no longer opens the account', async () => {
  const passkey = newPasskey();
  const mara = await joinWith(passkey);

  await mara.lostDevice.lockOut();

  await until(() => mara.me.value?.lockOut === 'done', 'the new account');
  assert.deepEqual([mara.me.value!.passkey, mara.me.value!.saved], [undefined, false]);
  await assert.rejects((await browser(node)).account.startWithPasskey(passkey), /passkey_replaced/);
});
