import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, test } from 'node:test';
import { AccountActions } from 'engine/features/actions/account';
import { Merge } from 'engine/features/archive/merge';
import { base64, concat, hex } from 'engine/base/bytes';
import { sleep } from 'engine/base/environment';
import { BATCH_MS } from 'engine/features/devices/sharing';
import { SHARED } from 'engine/protocol/content';
import { Device } from 'engine/device';
import { encodeEntries, Kind } from 'engine/protocol/shared-entries';
import { u64 } from 'engine/features/devices/fields';
import { hlcAt } from 'engine/protocol/records';
import type { Parley } from 'model';
import { env, random } from '../../../support/environment';
import {
  addressOf,
  closeAll,
  dialog,
  environmentOf,
  localNode,
  person,
  previewIn,
  restored,
  rowOf,
  say,
} from '../../../support/people';
import { atNode, blocking, keysOf, post, sent } from '../../../support/shared-settings';
import { eventually, idle, until } from '../../../support/wait.mjs';

after(closeAll);

const YEAR = 365 * 86_400_000;
const somebody = (): string => `0x${hex(random(20))}`;
const blocked = (one: Parley): string[] => one.blocked.value.map(({ address }) => address);

/** Events come in order, so all earlier messages were read once a later one has counted. */
async function assertNobodyElseIsBlocked(user: Parley): Promise<void> {
  const marker = somebody();
  await post(await keysOf(user), [blocking(marker)]);
  await until(() => blocked(user).includes(marker), 'the genuine entry');
  assert.deepEqual(blocked(user), [marker]);
}

test('the other user of a dialog cannot make a device send a message for each change of the timer', async () => {
  const [ada, eve] = await Promise.all([person('Ada'), person('Eve')]);
  await say(await dialog(ada, eve), 'Hello');
  const [chat, keys] = [await dialog(eve, ada), await keysOf(ada)];
  const timersSent = async () => (await atNode(keys)).flat().filter(({ kind }) => kind === Kind.timer).length;
  const setTimer = async (seconds: number): Promise<void> => {
    await chat.setTimer(seconds);
    await until(() => rowOf(ada, chat.id)?.timer === seconds, 'the timer');
    await idle(ada);
  };
  await setTimer(3_600);
  await until(timersSent, 'the entry');

  await setTimer(7_200);
  // Timers of equal length run in order, so this one follows the batch of the device map.
  await sleep(environmentOf(ada), BATCH_MS);
  await idle(ada);

  assert.equal(await timersSent(), 1);
  await ada.people.block(addressOf(eve));
  await eventually(async () => assert.equal(await timersSent(), 2, 'the entry goes out with the next change'));
});

test('entries from somebody else, in another chat, in plain text or from a foreign key do not count', async () => {
  const [ada, eve] = await Promise.all([person('Ada'), person('Eve')]);
  const [own, eves] = await Promise.all([keysOf(ada), keysOf(eve)]);
  const entries = [blocking(somebody())];
  await post(eves, entries, { peer: addressOf(ada) });
  await post(eves, entries, { peer: addressOf(ada), plain: true });
  // Eve has the secret but not the signing key, and then the signing key but not the secret.
  await post({ ...eves, secret: own.secret }, entries, { peer: addressOf(ada) });
  await post(own, entries, { plain: true });
  await post({ ...own, secret: random(32) }, entries);
  await post(own, entries, { peer: addressOf(eve) });
  await assertNobodyElseIsBlocked(ada);
  assert.deepEqual([ada.requests.value, ada.conversations.value], [[], []]);
});

test('a secret that was replaced no longer counts, and the map is sent again with the new one', async () => {
  const ada = await person('Ada');
  ada.change({ theme: 'night' });
  const setting = await sent(ada, ({ kind }) => kind === Kind.setting);
  const stolen = await keysOf(ada);
  const stale = await restored(ada);
  await until(() => stale.settings.value.theme === 'night', 'the setting');
  await ada.account.resetEncryptionKey();
  await until(() => stale.problems.value.some(({ code }) => code === 'keys_replaced'), 'the new beginning');
  const renewed = await keysOf(ada);
  await post(stolen, [blocking(somebody())]);
  await assertNobodyElseIsBlocked(ada);
  const again = await until(
    async () => (await atNode(renewed)).flat().find(({ kind }) => kind === Kind.setting),
    'the map under the new key',
  );
  assert.equal(again.time, setting.time);

  // A device that lacks the new secret must not take the thief's entries either, or it would pass them on later.
  const chat = await dialog(await person('Ben'), ada);
  await say(chat, 'hello');
  await until(() => previewIn(stale, chat.id), 'a later message');
  assert.deepEqual(blocked(stale), []);
});

test('entries from the future and oversized ones are ignored', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const own = await keysOf(ada);
  await post(own, [blocking(somebody(), Date.now() + YEAR), blocking(somebody(), Date.now() + 5 * 60_000)]);
  await post(own, [blocking(somebody()), { kind: 200, key: '', time: 1, value: '00'.repeat(1_025) }]);
  await post(own, concat(encodeEntries([blocking(somebody())]), Uint8Array.of(4, 255)));
  const value = `${u64(hlcAt(Date.now() + YEAR))}00`;
  await post(own, [{ kind: Kind.deleted, key: addressOf(ben).slice(2), time: Date.now(), value }]);
  await assertNobodyElseIsBlocked(ada);
  const chat = await dialog(ben, ada);
  await say(chat, 'not deleted in advance');
  await until(() => previewIn(ada, chat.id) === 'not deleted in advance', 'the message');
});

test('a message that is signed far ahead does not count, even if a node delivers it, nor does such an archive', async context => {
  const device = await Device.open(env, randomUUID(), new URL(localNode), () => undefined);
  context.after(() => device.remove());
  await new AccountActions(device).start('Ada');
  const user = device.user.value!;
  const [map, ts, genuine] = [await user.map(), Date.now() + YEAR, blocking(somebody())];
  const control = base64(encodeEntries([blocking(somebody(), ts), blocking(somebody())]));
  await map.take([
    { id: '', author: user.session.self, ts, hlc: hlcAt(ts), type: SHARED, text: '', control, encrypted: true },
  ]);
  const archived = encodeEntries([blocking(somebody(), ts), genuine, { ...genuine, kind: Kind.device }]);
  const merged = await device.store.db.write(async write => {
    const merge = new Merge(device.store, write, user.session.self);
    await merge.add({ type: 'map', entries: archived });
    return merge;
  });
  merged.publish();
  assert.deepEqual(
    map.entries().filter(({ key, kind }) => kind === Kind.blocked || key === genuine.key),
    [genuine],
  );
  await until(() => user.people.at(`0x${genuine.key}`).value.blocked, 'that the merged entry is applied');
});

test('an old map that comes again undoes nothing', async () => {
  const ada = await person('Ada');
  const [own, friend] = [await keysOf(ada), somebody()];
  await ada.people.block(friend);
  await sent(ada, ({ kind }) => kind === Kind.blocked);
  const old = (await atNode(own)).flat();
  await ada.people.unblock(friend);
  await sent(ada, ({ kind, value }) => kind === Kind.blocked && !value);
  await post(own, old);
  await assertNobodyElseIsBlocked(ada);
  const phone = await restored(ada);
  await until(() => blocked(phone).length > 0 && phone.devices.all.value.length === 2, 'the map');
  await eventually(() => assert.deepEqual(blocked(phone), blocked(ada)));
});
