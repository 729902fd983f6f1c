/** The link on a poster: who joins by it waits until an admin approves. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { ChatId, Parley } from 'model';
import type { Admin } from 'network';
import { Node, privateNetwork } from '../../../support/nodes.mjs';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  openGroup,
  restored,
  say,
  texts,
} from '../../../support/people';
import { codeOf, isOutside, joinQuietly, newcomer } from '../../../support/private-network';
import { eventually, until } from '../../../support/wait.mjs';

const [{ firstLink, url: node }] = await privateNetwork(new Node('first', { PARLEY_FIRST_GROUP: 'General' }));

let ada: Parley;
let admin: Admin;
let ben: Parley;
let general: ChatId;
let url: string;

before(async () => {
  ada = await newcomer('Ada', { url: firstLink });
  await until(() => ada.network.value?.role === 'admin', 'that she is an admin');
  admin = await ada.admin();
  await admin.rename('Riverside Rowing');
  general = (await ada.listed.list())[0]!.id;
  ben = await newcomer('Ben', await ada.links.forNetwork());
});
after(closeAll);

async function ask(name: string): Promise<Parley> {
  const one = await browser(node);
  assert.equal(await one.joining.join(codeOf({ url }), name), undefined);
  await until(() => ada.colleagues.waiting.value.some(person => person.name === name), 'that the admin sees the name');
  return one;
}

test('only an admin makes the poster’s link, one is enough, and every member can pass it on', async () => {
  assert.equal(await ben.links.poster(), undefined);
  await assert.rejects(ben.links.forPoster(), /not_admin/);

  url = (await ada.links.forPoster()).url!;

  assert.deepEqual([(await ada.links.forPoster()).url!, await ben.links.poster()], [url, url]);
  const posters = (await ada.links.list()).filter(({ leadsTo }) => leadsTo === 'poster');
  assert.deepEqual(
    posters.map(link => [link.url, link.uses]),
    [[url, Infinity]],
  );
  assert.ok((await (await browser(node)).joining.look(codeOf({ url }))).needsApproval);
});

test('a newcomer waits, also after a reload, and is in General once an admin has approved', async () => {
  await say(await openGroup(ada, general), 'Training is at six');
  const first = await ask('Mara');
  await closeTabs(first);
  const mara = await browser(node, databaseOf(first));
  await until(() => isOutside(mara).value, 'the answer of the node');
  await eventually(() =>
    assert.deepEqual(mara.joining.request.value, { network: 'Riverside Rowing', state: 'waiting' }),
  );
  assert.deepEqual(ben.colleagues.waiting.value, []);
  const laptop = await restored(mara, node);
  await until(() => laptop.joining.request.value?.state === 'waiting', 'that her other device waits too');
  await closeTabs(laptop);

  await admin.approve([addressOf(mara)]);

  await until(() => mara.joining.request.value?.state === 'approved', 'the approval');
  assert.equal(await mara.listed.arrive(), general);
  assert.equal(mara.joining.request.value, undefined);
  await connected(mara);
  const chat = await openGroup(mara, general);
  await until(() => texts(chat).includes('Training is at six'), 'the earlier message');
  await say(chat, 'Thank you');
  await until(() => texts(ada.opened.value!).includes('Thank you'), 'her message');
  await until(() => ada.colleagues.waiting.value.length === 0, 'that nobody waits');

  assert.deepEqual((await admin.leftovers(addressOf(mara))).usedLinks, []);
  await admin.remove(addressOf(mara));
  assert.equal(await ben.links.poster(), url);
});

test('who is declined is told so, and a late approval by another admin changes nothing', async () => {
  const eve = await ask('Eve');

  await admin.decline([addressOf(eve)]);
  await admin.approve([addressOf(eve)]);

  await until(() => eve.joining.request.value?.state === 'declined', 'the refusal');
  await assert.rejects(eve.joining.join(codeOf({ url })), ({ problem }: any) => problem.reason === 'removed');
  await until(() => ada.network.value!.people === 2, 'that only Ada and Ben are in');
});

test('when too many wait, the next one is told so, until an admin has approved them all', async () => {
  for (let i = 0; i < 20; i++) await joinQuietly({ url });
  const late = await browser(node);

  await assert.rejects(
    late.joining.join(codeOf({ url }), 'Lou'),
    ({ problem }: any) => problem.reason === 'too_many_waiting',
  );

  await until(() => ada.colleagues.waiting.value.length === 20, 'all who wait');
  await admin.approve(ada.colleagues.waiting.value.map(({ address }) => address));
  await until(() => ada.network.value!.people === 22, 'that they are in');
  await late.joining.join(codeOf({ url }), 'Lou');
  assert.equal(late.joining.request.value!.state, 'waiting');
});

test('an admin sees who has joined twice under one name', async () => {
  const twin = await newcomer('ben', await ada.links.forNetwork());

  await until(async () => (await ada.colleagues.namesakes()).length > 0, 'the second name');

  const namesakes = await ada.colleagues.namesakes();
  assert.deepEqual(
    namesakes.map(({ person }) => person.address),
    [ben, twin].map(addressOf),
  );
  assert.ok(namesakes.every(({ since, active }) => active >= since));
});

test('the poster works again when its maker is back with a new account, but not after a revocation', async () => {
  await admin.setRole(addressOf(ben), 'admin');
  await until(() => ben.network.value?.role === 'admin', 'that he is an admin');
  await ben.links.revoke((await ben.links.list()).find(({ leadsTo }) => leadsTo === 'poster')!);
  const second = (await ben.links.forPoster()).url!;
  assert.notEqual(second, url);

  await newcomer('Ben', await admin.replace(addressOf(ben)));

  await until(async () => (await ada.links.poster()) === second, 'the same link');
  await (await browser(node)).joining.join(codeOf({ url: second }), 'Noor');
});
