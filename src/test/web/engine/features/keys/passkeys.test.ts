/** Passkeys that are made with an account, or added later. `e2e/arriving` has the browser's part. */
import assert from 'node:assert/strict';
import { hkdfSync } from 'node:crypto';
import { after, before, test } from 'node:test';
import { base64, hex, unbase64 } from 'engine/base/bytes';
import { entropyOfPasskey, wordsOf } from 'engine/features/keys/words';
import type { Parley, UnlockedPasskey } from 'model';
import { publishBlob } from '../../../support/dialogs';
import { random } from '../../../support/environment';
import { directory, Node, parleyWith, privateNetwork } from '../../../support/nodes.mjs';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  localNode,
  person,
  restored,
  storedIn,
} from '../../../support/people';
import { apiOf, changeKey, codeOf, follow, newcomer } from '../../../support/private-network';
import { startProxy } from '../../../support/proxy';
import { until } from '../../../support/wait.mjs';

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

  await changeKey(mara, ada);

  await until(() => mara.me.value?.lockOut === 'replaced', 'the new account');
  assert.deepEqual([mara.me.value!.passkey, mara.me.value!.saved], [undefined, false]);
  await assert.rejects((await browser(node)).account.startWithPasskey(passkey), /passkey_replaced/);
});

const member = async (name: string, at = node) => newcomer(name, await ada.links.forNetwork(), at);

async function addTo(one: Parley): Promise<UnlockedPasskey> {
  const passkey = { ...newPasskey(), userId: (await one.account.preparePasskey()).userId };
  await one.account.addPasskey(passkey);
  return passkey;
}

async function logIn(passkey: UnlockedPasskey, at = node): Promise<Parley> {
  const device = await browser(at);
  await device.account.startWithPasskey(passkey);
  await connected(device);
  return device;
}

test('an added passkey opens the account, also after renames in the page and in the terminal', async () => {
  const nia = await member('Nia');
  const [passkey, words] = [await addTo(nia), await nia.account.words()];
  const laptop = await restored(nia, node);
  await closeTabs(nia);
  await laptop.account.rename('Nia B');
  const [variables, key] = [{ PARLEY_PASSPHRASE: 'secret' }, ['--key', `${directory}/nia.json`]];
  await parleyWith({ variables, input: words.first! }, 'key', 'import', '--light', ...key);
  await parleyWith({ variables }, 'chat', 'name', 'Nia C', '--node', node, ...key);

  const phone = await logIn(passkey);

  assert.deepEqual([phone.me.value!.name, phone.problems.value, await phone.account.words()], ['Nia C', [], words]);
  const { existing, followsLoss } = await phone.account.preparePasskey();
  assert.deepEqual([existing, followsLoss], [[passkey.id], false]);
  for (const wrong of [{ secret: random(32) }, { userId: random(64) }])
    await assert.rejects(logIn({ ...passkey, ...wrong }), /passkey_no_account/);
});

test('the four newest passkeys work, and none after a new secret', async () => {
  const olga = await person('Olga');
  const all = [];
  while (all.length < 5) all.push(await addTo(olga));
  await assert.rejects(logIn(all[0]!, localNode), /passkey_no_account/);
  await logIn(all[1]!, localNode);

  await olga.account.resetEncryptionKey();

  assert.ok(!olga.me.value!.hasAddedPasskey);
  await assert.rejects(logIn(all[4]!, localNode), /passkey_no_account/);
  assert.deepEqual((await logIn(await addTo(olga), localNode)).problems.value, []);
});

test('a passkey that a stale device has dropped is published again', async () => {
  const pia = await member('Pia');
  const api = await apiOf(pia, node);
  const served = () => api.get<{ blob: string; ts: number }>(`/identity/${addressOf(pia)}`);
  const [stale, passkey, { ts }] = [await served(), await addTo(pia), await served()];

  await publishBlob(api, unbase64(stale.blob));

  await until(() => served().then(now => now.ts > ts && now.blob !== stale.blob), 'the repair');
  assert.equal(addressOf(await logIn(passkey)), addressOf(pia));
});

test('a passkey is not reported as added before the node has it, and survives a closed tab', async context => {
  let fails = false;
  const proxy = await startProxy(
    node,
    (request, response) => fails && request.method === 'PUT' && !!response.destroy(),
  );
  context.after(() => proxy.close());
  const rosa = await member('Rosa', proxy.url);
  const passkey = { ...newPasskey(), userId: (await rosa.account.preparePasskey()).userId };
  fails = true;
  await assert.rejects(rosa.account.addPasskey(passkey), /node_unavailable/);
  assert.ok(!rosa.me.value!.hasAddedPasskey);
  await closeTabs(rosa);
  fails = false;

  const again = await browser(proxy.url, databaseOf(rosa));

  await until(() => again.me.value?.hasAddedPasskey, 'the passkey');
  await logIn(passkey);
});

test('a successor has no passkey, and can add one after a warning', async () => {
  const sara = await member('Sara');
  const old = await addTo(sara);

  await changeKey(sara, ada);

  await assert.rejects(logIn(old), /passkey_replaced/);
  const { existing, followsLoss } = await (await restored(sara, node)).account.preparePasskey();
  assert.deepEqual([existing, followsLoss], [[], true]);
  assert.equal(addressOf(await logIn(await addTo(sara))), addressOf(sara));
});

test('a replacement keeps the name, uses no earlier passkey, and warns on every device', async () => {
  const link = await (await ada.admin()).replace(addressOf(await member('Tara')));
  const [tara, earlier] = [await browser(node), newPasskey()];
  await tara.account.prepare(earlier);
  assert.equal(await tara.joining.isNameTaken(codeOf(link), 'Tara'), false);

  await follow(tara, link, 'Tara');

  assert.equal(tara.me.value!.lockOut, 'replaced');
  await assert.rejects(logIn(earlier), /passkey_no_account/);
  const laptop = await restored(tara, node);
  await connected(laptop);
  assert.ok((await laptop.account.preparePasskey()).followsLoss);
});
