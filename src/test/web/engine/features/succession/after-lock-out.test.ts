/** What the chat list and the chats show after somebody has changed keys. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Parley, SearchFilter } from 'model';
import { ada, admin, general, gone, inGeneral, lockOutAndReturn, member, messageIn, node } from '../../../support/club';
import { newFile } from '../../../support/files';
import { addressOf, browser, closeAll, dialog, openGroup, restored, rowOf, say } from '../../../support/people';
import { follow, newAdmin, newcomer } from '../../../support/private-network';
import { eventually, idle, until } from '../../../support/wait.mjs';

after(closeAll);

test('an unanswered dialog does not turn into a message request', async () => {
  const [ben, cem] = [await member('Ben'), await member('Cem')];
  const old = addressOf(ben);
  const chat = await dialog(ben, cem);
  await say(chat, 'Hello');
  await until(() => rowOf(cem, chat.id)?.last, 'the dialog');

  await ben.lostDevice.lockOut();

  await until(async () => (await cem.people.lookUp(old)).replaced, 'that Cem knows');
  await idle(cem);
  assert.deepEqual(cem.requests.value, []);
});

test('a dialog that continues an earlier one forwards only the chosen file', async () => {
  const [zoe, ole] = [await member('Zoe'), await member('Ole')];
  await say(await dialog(ole, zoe), 'Hello');
  const before = await dialog(zoe, ole);
  await before.send({ text: 'the team', files: ['one', 'two', 'three'].map(bytes => newFile(bytes)) });
  await messageIn(await dialog(ole, zoe), 'the team');
  await idle(zoe);
  await lockOutAndReturn(zoe);
  const continued = await until(async () => {
    const chat = await dialog(zoe, ole);
    return chat.messages.value.some(({ content }) => content.type === 'new_account') && chat;
  }, 'the continued dialog');
  const album = await messageIn(continued, 'the team');

  await continued.forward(album.id, [await zoe.people.dialog(addressOf(zoe))], 1);

  const notes = await dialog(zoe, zoe);
  const copy = await until(() => notes.messages.value.find(({ content }) => content.type === 'text'), 'the copy');
  assert.equal(copy.content.type === 'text' && copy.content.files?.length, 1);
});

test('the texts of the user’s former key are not unread', async () => {
  const [dora, eva] = [await newAdmin('Dora', ada), await member('Eva')];
  await say(await dialog(dora, eva), 'Hello');

  await lockOutAndReturn(dora);

  await idle(dora);
  assert.equal(dora.conversations.value.find(({ peer }) => peer?.name === 'Eva')?.unread, 0);
});

test('a block applies to all keys of a person, and stays lifted when a new device joins', async () => {
  const [kai, lea] = [await member('Kai'), await member('Lea')];
  const [chat, old] = [await inGeneral(lea), addressOf(kai)];
  await say(await inGeneral(kai), 'An insult');
  await messageIn(chat, 'An insult');
  await lea.people.block(old);
  await lockOutAndReturn(kai);
  await until(async () => (await lea.people.lookUp(addressOf(kai))).blocked, 'that his new key is blocked');

  await lea.people.unblock(addressOf(kai));
  await messageIn(chat, 'An insult');
  // The shared settings are sent after a delay, in order.
  lea.chats.mute(general, Infinity);
  const laptop = await restored(lea, node);
  await until(() => rowOf(laptop, general)?.muted, 'the settings');
  await Promise.all([idle(laptop), idle(lea)]);
  assert.deepEqual([lea.blocked.value, laptop.blocked.value], [[], []]);

  await lea.people.block(addressOf(kai));
  await gone(chat, 'An insult');
});

test('the filters of a search find what was written by and for an earlier key', async () => {
  const [mia, nils] = [await member('Mia'), await member('Nils')];
  const [hers, his] = [await inGeneral(mia), await inGeneral(nils)];
  await say(hers, 'My old text');
  await his.send({ text: '@Mia rows', mentions: [{ start: 0, end: 4, address: addressOf(mia) }] });
  await messageIn(his, 'My old text');
  await messageIn(hers, '@Mia rows');
  await lockOutAndReturn(mia);
  const author = await until(
    () => his.members.value.find(one => one.person.address === addressOf(mia))?.person,
    'her new key',
  );
  await Promise.all([idle(mia), idle(nils)]);
  const found = async (one: Parley, filter: SearchFilter) => {
    one.search('', filter);
    await until(() => one.found.value?.searching === false, 'the end of the search');
    return one.found.value!.messages.map(({ message: { content } }) => content.type === 'text' && content.text);
  };

  assert.deepEqual(await found(mia, { mentions: true }), ['@Mia rows']);
  assert.deepEqual(await found(nils, { author }), ['My old text']);
});

test('a device that awaits its link still knows the club’s name', async () => {
  const gus = await member('Gus');
  const { name } = gus.network.value!;

  await gus.lostDevice.lockOut();

  await until(() => !gus.network.value, 'that the device is outside');
  assert.equal(gus.networkName.value, name);
});

test('a listed group carries on after a key change, with its preview and its unread texts', async () => {
  const hal = await member('Hal');
  const id = await ada.listed.create('group', 'Juniors', true);
  await hal.listed.join(id);
  await ada.open(id);
  await say(ada.opened.value!, 'Training at six');
  await until(() => rowOf(hal, id)?.unread === 1, 'the text');

  await lockOutAndReturn(hal);

  await until(() => rowOf(hal, id)?.role, 'the new key’s join');
  await idle(hal);
  assert.deepEqual([rowOf(hal, id)!.last!.content.type, rowOf(hal, id)!.unread], ['text', 1]);
});

test('a key that awaits its link is not reported as a member who cannot read', async () => {
  const [finn, gus] = [await member('Finn'), await member('Gus')];
  const old = addressOf(finn);
  const group = await finn.groups.create('group', 'Crew', [addressOf(gus)]);
  const chat = await openGroup(gus, group);

  await finn.lostDevice.lockOut();

  await until(async () => (await gus.people.lookUp(old)).replaced, 'that Gus knows');
  await say(chat, 'Anybody there?');
  await messageIn(chat, 'Anybody there?');
  await idle(gus);
  assert.deepEqual(chat.conversation.value.encryption, { state: 'encrypted', without: [] });
});

test('a newcomer is not warned about a key change from before she joined', async () => {
  const hal = await newAdmin('Hal', ada);
  await lockOutAndReturn(hal);

  const ida = await newcomer('Ida', await hal.links.forNetwork());

  const chat = await dialog(ida, hal);
  await idle(ida);
  assert.equal(chat.conversation.value.newAccount, undefined);
});

test('an admin learns beforehand that a replacement revokes the link by which the member joined', async () => {
  const shared = await newcomer('Jo', await ada.links.forNetwork({ uses: 100, days: 7 }));
  const single = await newcomer('Kai', await ada.links.forNetwork({ uses: 1, days: 7 }));

  const accounts = [await admin.lostAccount(addressOf(shared)), await admin.lostAccount(addressOf(single))];

  assert.deepEqual(
    accounts.map(({ hasLiveLink }) => hasLiveLink),
    [true, false],
  );
});

test('a replacement revokes the link by which the member joined, unless the admin keeps it', async () => {
  const link = await ada.links.forNetwork({ uses: 100, days: 7 });
  const [first, second] = [await newcomer('Jan', link), await newcomer('Jil', link)];
  const isLive = async () => (await admin.lostAccount(addressOf(second))).hasLiveLink;

  await admin.replace(addressOf(first), { withUsedLinks: false });
  assert.equal(await isLive(), true);

  await admin.replace(addressOf(second));
  assert.equal(await isLive(), false);
});

test('a group shows nothing of a lock-out’s key that its owner has never used', async () => {
  const [lea, max] = [await member('Lea'), await member('Max')];
  const old = addressOf(lea);
  const group = await max.groups.create('group', 'Crew', [old]);
  const chat = await openGroup(max, group);
  await max.groups.setRole(group, old, 'admin');
  await until(() => rowOf(lea, group)?.role === 'admin', 'the promotion');
  await lea.lostDevice.lockOut();

  const returned = await browser(node);
  await follow(returned, await admin.replace(old), 'Lea');
  await until(() => chat.replacements.value.length === 1, 'the offer');
  const unnamed = () =>
    [
      ...chat.members.value.map(({ person }) => person),
      ...chat.messages.value.flatMap(({ content }) => (content.type === 'member' ? (content.whom ?? []) : [])),
    ].filter(({ name }) => !name);
  assert.deepEqual(unnamed(), []);

  await max.lostDevice.replaceIn(group, chat.replacements.value[0]!);
  await idle(max);
  assert.deepEqual(unnamed(), []);
  assert.equal(chat.members.value.length, 2);

  await returned.colleagues.leave({ deletesData: true });
  await until(() => chat.departed.value.some(({ person }) => person.deleted), 'the deletion');
  assert.ok(!chat.messages.value.some(({ content }) => content.type === 'new_account'));
});

test('the offer of a successor names its role, and does not mark a name that it has taken a moment later', async () => {
  const [nia, oz] = [await member('Nia'), await member('Oz')];
  const old = addressOf(nia);
  const group = await oz.groups.create('group', 'Crew', [old]);
  const chat = await openGroup(oz, group);
  await oz.groups.setRole(group, old, 'admin');
  const returned = await browser(node);
  await follow(returned, await admin.replace(old));
  await until(() => chat.replacements.value.length === 1, 'the offer');
  await idle(returned);
  await oz.people.lookUp(addressOf(returned));

  await returned.account.rename('Nia');

  await until(() => chat.replacements.value[0]?.now.name === 'Nia', 'the name');
  const { before, becomesAdmin } = chat.replacements.value[0]!;
  assert.deepEqual([before.nameMark, becomesAdmin], [undefined, true]);
});

test('a new device lists no empty dialog with a former member whose name is gone', async () => {
  const [uma, vic, wes, zoe] = [await member('Uma'), await member('Vic'), await member('Wes'), await member('Zoe')];
  for (const peer of [vic, wes, zoe]) await uma.people.dialog(addressOf(peer));
  await vic.colleagues.leave({ deletesData: true });
  await lockOutAndReturn(wes);
  await idle(uma);

  const laptop = await restored(uma, node);

  const names = () => laptop.conversations.value.flatMap(({ peer }) => peer?.name ?? []).sort();
  await until(() => names().includes('Zoe'), 'the dialogs');
  await idle(laptop);
  await eventually(() => assert.deepEqual(names(), ['Wes', 'Zoe']));
});

test('all devices draw the flag of a person’s first key, after two key changes', async () => {
  const rita = await member('Rita');
  const first = addressOf(rita);
  await lockOutAndReturn(rita);
  const second = addressOf(rita);
  await lockOutAndReturn(rita);

  for (const device of [rita, ada, await restored(rita, node), await member('Sam')])
    await eventually(() =>
      assert.deepEqual(
        [first, second, addressOf(rita)].map(key => device.people.firstKey(key)),
        [first, first, first],
      ),
    );
});

test('a key loses a person’s flag when an admin gives the account to another', async () => {
  const thief = await member('Tess');
  const first = addressOf(thief);
  await lockOutAndReturn(thief);
  const stolen = addressOf(thief);

  const owner = await newcomer('Tess', await admin.replace(first));

  await eventually(() => assert.equal(ada.people.firstKey(addressOf(owner)), first));
  assert.equal(ada.people.firstKey(stolen), stolen);
});
