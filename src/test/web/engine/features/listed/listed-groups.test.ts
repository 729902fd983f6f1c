/** Groups that are open to all people of a private network, and what happens when a group has no admin left. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { forEachConcurrently } from 'engine/base/lists';
import { JoinLink } from 'engine/features/network/link';
import type { Chat, ChatId, Parley } from 'model';
import type { Admin } from 'network';
import { joinAll } from '../../../support/crowd';
import { keysIn, recordsOf, type Writer } from '../../../support/dialogs';
import { Node, privateNetwork } from '../../../support/nodes.mjs';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  openGroup,
  previewIn,
  restored,
  rowOf,
  say,
  texts,
} from '../../../support/people';
import { apiOf, codeOf, isOutside, newAdmin, newcomer } from '../../../support/private-network';
import { reupload, signedOp } from '../../../support/raw-records';
import { sizeOf } from '../../../support/size.mjs';
import { eventually, idle, until } from '../../../support/wait.mjs';

const [{ firstLink: url, url: node }] = await privateNetwork(new Node('first', { PARLEY_FIRST_GROUP: 'General' }));

let ada: Parley;
let admin: Admin;
let general: ChatId;

before(async () => {
  ada = await newcomer('Ada', { url });
  await until(() => ada.network.value?.role === 'admin', 'that she is an admin');
  admin = await ada.admin();
  general = (await ada.listed.list())[0]!.id;
});
after(closeAll);

const colleague = async (name: string) => newcomer(name, await ada.links.forNetwork());

const sees = (chat: Chat, text: string) => until(() => texts(chat).includes(text), text);

const stateOf = async (one: Parley, id: ChatId) => (await one.listed.list()).find(group => group.id === id)!.state;

/** The lines about members, with the name of who has acted. */
const lines = (chat: Chat): string[] =>
  chat.messages.value.flatMap(({ author, content }) =>
    content.type === 'member' ? `${author.name} ${content.change}` : [],
  );

const members = (chat: Chat): string[] =>
  [...chat.members.value, ...chat.departed.value].map(({ person }) => person.address).sort();

async function hasMembers(chat: Chat, ...people: Parley[]): Promise<void> {
  await until(() => members(chat).join() === people.map(addressOf).sort().join(), 'the members');
}

test('a newcomer lands in General, reads what was said, and sees nobody’s join from before her own', async () => {
  await say(await openGroup(ada, general), 'Training is at six');
  const ben = await colleague('Ben');

  const mara = await browser(node);
  assert.equal(await mara.joining.join(codeOf(await ada.links.forNetwork()), 'Mara'), general);

  const chat = await openGroup(mara, general);
  await sees(chat, 'Training is at six');
  await hasMembers(chat, ada, ben, mara);
  await eventually(() => assert.deepEqual(lines(chat), ['Mara joined']));
  await until(() => lines(ada.opened.value!).join() === 'Ada joined,Ben joined,Mara joined', 'the lines');
  const laptop = await restored(mara, node);
  await until(() => rowOf(laptop, general)?.role, 'the group on her other device');
  assert.deepEqual([mara.requests.value, laptop.requests.value], [[], []]);
  await Promise.all([ben, mara, laptop].map(closeTabs));
});

test('people get into five groups while no admin is there, write at once, and get the earlier messages later', async () => {
  const groups = [general, await ada.listed.create('channel', 'News', true)];
  await ada.listed.setForEveryone(groups[1]!, true);
  for (const title of ['Juniors', 'Masters', 'Repairs']) groups.push(await ada.listed.create('group', title, true));
  await say(await openGroup(ada, groups[2]!), 'Bring a hat');
  const link = await ada.links.forNetwork({ uses: 100 });
  await closeTabs(ada);

  const people: Parley[] = [];
  await forEachConcurrently([...Array(sizeOf(4, 40)).keys()], 4, async i => {
    const one = (people[i] = await newcomer(`Rower ${i + 1}`, link));
    assert.deepEqual(one.conversations.value.map(({ title }) => title).sort(), ['General', 'News']);
    for (const id of groups.slice(2)) await one.listed.join(id);
  });
  const chat = await openGroup(people[0]!, groups[2]!);
  await until(() => chat.members.value.length === people.length + 1, 'all members');
  await say(chat, 'Hello');

  for (const one of people) {
    assert.deepEqual(one.conversations.value.map(({ id }) => id).sort(), [...groups].sort());
    await until(() => previewIn(one, groups[2]!) === 'Hello', 'the message');
  }
  await sees(chat, 'closed: waiting');
  await Promise.all(people.slice(1).map(closeTabs));
  ada = await browser(node, databaseOf(ada));
  await connected(ada);
  admin = await ada.admin();
  await sees(chat, 'Bring a hat');
  await closeTabs(people[0]!);
  await ada.listed.setForEveryone(groups[1]!, false);
});

test('a text is not shown as read by somebody who has only arrived', async () => {
  const news = await openGroup(ada, await ada.listed.create('channel', 'Results', true));
  await say(news, 'We have won');
  const nora = await colleague('Nora');
  await nora.listed.join(news.id);
  await Promise.all([nora, ada].map(one => idle(one)));
  ada.close();

  const again = await openGroup(ada, news.id);
  await idle(ada);

  assert.equal(again.messages.value.find(({ delivery }) => delivery)!.delivery!.state, 'sent');
  await closeTabs(nora);
});

test('a colleague’s group stays among the chats when the colleague’s account is replaced', async () => {
  const [otto, pia] = [await colleague('Otto'), await colleague('Pia')];
  const id = await otto.groups.create('group', 'Two', [addressOf(pia)]);
  await until(() => pia.conversations.value.some(chat => chat.id === id), 'the group');

  await admin.replace(addressOf(otto));

  const chat = await openGroup(pia, id);
  await until(() => chat.withoutAdmin.value, 'that no admin is left');
  // The device stores the removal a moment before the replacement.
  await eventually(() => assert.deepEqual(pia.requests.value, []));
  await Promise.all([otto, pia].map(closeTabs));
});

test('a group that becomes one for everyone is joined by all, and who leaves it stays out', async () => {
  const cem = await colleague('Cem');
  const id = await cem.listed.create('group', 'Regatta', true);
  const opened = await openGroup(cem, id);
  await eventually(() => assert.deepEqual(lines(opened), ['Cem created']));
  const dora = await colleague('Dora');
  await assert.rejects(cem.listed.setForEveryone(id, true), /not_admin/);

  await ada.listed.setForEveryone(id, true);

  await until(() => rowOf(dora, id)?.role === 'member' && rowOf(ada, id)?.role === 'admin', 'that they are in');
  await hasMembers(cem.opened.value!, ada, cem, dora);
  await until(
    () => cem.opened.value!.members.value.some(({ rank, person, can }) => person.name === 'Ada' && rank && !can.remove),
    'that he cannot remove her',
  );
  await dora.groups.leave(id);
  await closeTabs(dora);
  const again = await browser(node, databaseOf(dora));
  await connected(again);
  assert.equal(await stateOf(again, id), 'open');
  await ada.listed.setForEveryone(id, false);
  await Promise.all([cem, again].map(closeTabs));
});

test('when somebody’s join of the network becomes void, the group gets a key that they do not have', async () => {
  const id = await ada.listed.create('group', 'Committee', true);
  const link = await ada.links.forNetwork();
  const [stays] = (await joinAll((await ada.links.forNetwork()).url!, 1)) as [Writer];
  const [stranger] = (await joinAll(link.url!, 1)) as [Writer];
  for (const { api } of [stays, stranger]) await api.post(`/network/groups/${id}/join`, {});
  const keysOf = async (one: Writer) =>
    (await keysIn(await recordsOf(stays.api, { id, kind: 'group' }, one.address), one)).size;
  const chat = await openGroup(ada, id);
  await until(() => chat.members.value.length === 3, 'the members');
  await say(chat, 'For three');
  assert.deepEqual([await keysOf(stays), await keysOf(stranger)], [1, 1]);

  await ada.links.revoke(link, { removeInvitees: true });
  await say(chat, 'For two');

  // The node removes the stranger too. If that comes between, there is a third key.
  assert.ok((await keysOf(stays)) > 1);
  assert.equal(await keysOf(stranger), 1);
});

test('the texts and deletes of a key that the roster has never admitted count only once it has', async () => {
  const id = await ada.listed.create('group', 'Doors', true);
  const link = await ada.links.forNetwork();
  const asLink = (await apiOf(ada, node)).signedBy(JoinLink.parse(codeOf(link)).signer);
  const { network: invitation } = await asLink.get<any>('/invitation');
  const eve = await newcomer('Eve', link);
  await eve.listed.join(id);
  await ada.groups.add(id, [addressOf(eve)], 'admin');
  const [chat, hers] = [await openGroup(ada, id), await openGroup(eve, id)];
  await say(chat, 'The minutes');
  await say(hers, '/open');
  await sees(hers, 'The minutes');
  await hers.delete([hers.messages.value[texts(hers).indexOf('The minutes')]!.id]);
  const shown = (): string =>
    texts(chat)
      .filter(text => ['The minutes', 'deleted', '/open'].includes(text))
      .join();
  await until(() => shown() === 'deleted,/open', 'the delete');

  // A revocation that does not descend from her join makes that unauthorized.
  const asAda = await apiOf(ada, node);
  const { chat_id: roster, op_id: add } = invitation;
  const target = asLink.signer.address;
  await reupload(
    asAda,
    await signedOp(asAda, roster, { op: 'remove', target, role: 'invitation', kind: 'network', prev: [add] }),
  );
  await until(() => shown() === 'The minutes', 'that nothing of her counts');

  await admin.setRole(addressOf(eve), 'member');
  await until(() => shown() === 'deleted,/open', 'that nothing was erased');
});

test('an admin of the network restores a text that a current admin of a listed group has deleted', async () => {
  const id = await ada.listed.create('group', 'Minutes', true);
  const ben = await colleague('Bernd');
  await ben.listed.join(id);
  await ada.groups.add(id, [addressOf(ben)], 'admin');
  const [chat, his] = [await openGroup(ada, id), await openGroup(ben, id)];
  await say(chat, 'The minutes');
  await sees(his, 'The minutes');
  await his.delete([his.messages.value[texts(his).indexOf('The minutes')]!.id]);
  await sees(chat, 'deleted');

  await chat.restore(chat.messages.value[texts(chat).indexOf('deleted')]!.id, false);

  await until(() => !texts(his).includes('deleted') && texts(his).includes('The minutes'), 'the text');
});

test('a new account is back in its listed groups by itself, after a lock-out and after a replacement', async () => {
  const eva = await newAdmin('Eva', ada);
  const id = await eva.listed.create('group', 'Scullers', true);
  const finn = await colleague('Finn');
  await finn.listed.join(id);
  const watched = await openGroup(finn, id);

  await eva.lostDevice.lockOut();

  await hasMembers(watched, eva, finn);
  await until(() => rowOf(eva, id)?.role === 'admin' && rowOf(eva, general)?.role, 'her groups');
  assert.deepEqual(await eva.lostDevice.added(), []);

  const again = await newcomer('Eva', await admin.replace(addressOf(eva)));

  await hasMembers(watched, again, finn);
  await say(await openGroup(again, id), 'I am back');
  await sees(watched, 'I am back');
  await eventually(() => assert.deepEqual(lines(watched), ['Eva created', 'Finn joined']));
  await Promise.all([eva, finn, again].map(closeTabs));
});

test('who is removed from a listed group stays out of it, and who is removed from the network does not', async () => {
  const [gus, hana] = [await colleague('Gus'), await colleague('Hana')];
  const chat = await openGroup(ada, general);
  await until(() => members(chat).includes(addressOf(hana)), 'her join');

  await ada.groups.remove(general, addressOf(gus));
  await admin.remove(addressOf(hana));

  await until(() => !rowOf(gus, general)!.role, 'that he is out');
  await eventually(async () => assert.equal(await stateOf(gus, general), 'banned'));
  await assert.rejects(gus.listed.join(general), /banned/);
  await until(() => isOutside(hana).value && !members(chat).includes(addressOf(hana)), 'that she is out');
  const address = addressOf(hana);
  await closeTabs(hana);
  await admin.add([address]);
  const again = await browser(node, databaseOf(hana));
  await until(() => members(chat).includes(address), 'that she is back');
  await Promise.all([gus, again].map(closeTabs));
});

test('a member starts a closed group again whose admin is out, and a new account comes along only if she says so', async () => {
  const [ivo, juno, kai, lou] = [
    await colleague('Ivo'),
    await colleague('Juno'),
    await colleague('Kai'),
    await colleague('Lou'),
  ];
  const id = await ivo.groups.create('group', 'Four', [juno, kai, lou].map(addressOf));
  const [chat, kais] = [await openGroup(juno, id), await openGroup(kai, id)];
  await say(chat, 'Hello');
  assert.equal(chat.withoutAdmin.peek(), undefined);

  const newLou = await newcomer('Lou', await admin.replace(addressOf(lou)));
  await admin.remove(addressOf(ivo));

  await until(() => chat.withoutAdmin.value?.newAccounts[0]?.now.address === addressOf(newLou), 'the offer');
  assert.equal(rowOf(newLou, id), undefined);
  const next = await juno.groups.recreate(id, []);
  await hasMembers(await openGroup(juno, next), juno, kai);
  await until(
    () => kais.messages.value.some(({ content }) => content.type === 'moved' && content.to === next),
    'the line',
  );
  const ticked = await juno.groups.recreate(id, [], new Map([[addressOf(newLou), 'member']]));
  await hasMembers(await openGroup(juno, ticked), juno, kai, newLou);
});

test('an admin describes a listed group and pins in it, and who joins later sees both', async () => {
  const chat = await openGroup(ada, general);
  await say(chat, 'The door code is 1234');
  await chat.features.pins.set(chat.messages.value[texts(chat).indexOf('The door code is 1234')]!.id, true);
  await ada.groups.setDescription(general, 'For everybody');

  const joined = await openGroup(await colleague('Pia'), general);
  await until(() => joined.features.pins.all.value[0]?.text === 'The door code is 1234', 'the pin');
  await eventually(() => assert.equal(joined.description.value, 'For everybody'));
});
