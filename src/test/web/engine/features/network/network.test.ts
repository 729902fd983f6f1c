/** People in a private network. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { base64 } from 'engine/base/bytes';
import { encodeIdentity, NO_IDENTITY, withName } from 'engine/protocol/identity';
import { JoinLink } from 'engine/features/network/link';
import { sendOps } from 'engine/sync/op-sender';
import { writeTerms } from 'engine/protocol/terms';
import type { WireIdentity, WireMessage } from 'engine/protocol/wire';
import type { Chat, Parley } from 'model';
import type { Admin } from 'network';
import { Node, privateNetwork } from '../../../support/nodes.mjs';
import { random } from '../../../support/environment';
import { fileWith, messageWith, newFile } from '../../../support/files';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  dialog,
  openGroup,
  previewIn,
  rowOf,
  say,
  texts,
} from '../../../support/people';
import { apiOf, changeKey, codeOf, isOutside, joinQuietly, newAdmin, newcomer } from '../../../support/private-network';
import { startProxy } from '../../../support/proxy';
import { eventually, idle, until } from '../../../support/wait.mjs';

const [{ firstLink, url: privateNode }] = await privateNetwork(new Node('first'));

let ada: Parley;
let admin: Admin;

before(async () => {
  ada = await browser(privateNode);
  const { leadsTo, members, isFirst } = await ada.joining.look(codeOf({ url: firstLink }));
  assert.deepEqual([leadsTo, members, isFirst], ['network', 0, true]);
  await ada.joining.join(codeOf({ url: firstLink }), 'Ada', { founding: { name: 'Riverside' } });
  // The name survives a reload.
  await closeTabs(ada);
  ada = await browser(privateNode, databaseOf(ada));
  await until(() => ada.network.value?.name === 'Riverside', 'that she has named the network');
  await connected(ada);
  await until(() => ada.links.poster(), 'the poster');
  admin = await ada.admin();
});
after(closeAll);

const colleague = async (name: string, node = privateNode) => newcomer(name, await ada.links.forNetwork(), node);
const everybody = async () =>
  (await ada.colleagues.find({ limit: 500 })).colleagues.map(({ person }) => person.address);
const endedBy =
  (reason: string) =>
  ({ problem }: any) =>
    problem.reason === reason;

test('the roster is no conversation, and its events bring its new ops', async context => {
  const paths: string[] = [];
  const proxy = await startProxy(privateNode, ({ url = '' }) => paths.push(url) < 0);
  context.after(() => proxy.close());
  const ben = await colleague('Ben', proxy.url);
  await admin.setRole(addressOf(ben), 'admin');
  await until(() => ben.network.value?.role === 'admin', 'his new role');
  // A new admin fetches the ops once, to check the links.
  await idle(ben);
  paths.length = 0;

  await ben.links.revoke(await ben.links.forNetwork());
  await admin.setRole(addressOf(ben), 'member');
  await until(() => ben.network.value?.role === 'member', 'his old role');
  await idle(ben);

  assert.deepEqual([ben.access.value, ben.network.value!.name], ['private', 'Riverside']);
  assert.deepEqual([...ben.conversations.value, ...ben.requests.value], []);
  assert.deepEqual(
    paths.filter(path => path.includes('/ops?')),
    [],
  );
  await closeTabs(ben);
  proxy.setConnected(false);
  assert.equal((await browser(proxy.url, databaseOf(ben))).network.value?.name, 'Riverside');
});

test('an admin’s group link brings a newcomer into the network and the group, until the admin turns it off', async () => {
  const cem = await newAdmin('Cem', ada);
  const id = await cem.groups.create('group', 'Eight', []);
  const link = await cem.links.forGroup(id);

  const mara = await newcomer('Mara', link);
  await say(await openGroup(mara, id), 'Hello');

  await until(() => previewIn(cem, id) === 'Hello', 'her message');
  await eventually(async () => {
    const [found] = (await ada.colleagues.find({ text: 'MARA', limit: 5 })).colleagues;
    assert.deepEqual([found!.person.name, found!.invitedBy!.name], ['Mara', 'Cem']);
  });
  assert.equal((await cem.links.list())[0]!.url, link.url);
  assert.equal((await ada.links.list()).find(one => one.id === link.id)!.url, undefined);
  await cem.links.revoke(link);
  await assert.rejects((await browser(privateNode)).joining.look(codeOf(link)), endedBy('revoked'));
  assert.ok((await everybody()).includes(addressOf(mara)));
});

test('a colleague’s first message and group are no requests, also after an absence, and blocking hides them', async () => {
  const [eli, gus, hana] = [await colleague('Eli'), await colleague('Gus'), await colleague('Hana')];
  const ivo = await colleague('Ivo');

  await say(await dialog(gus, eli), 'Hello');
  await hana.groups.create('group', 'Pair', [addressOf(eli)]);
  await until(() => eli.conversations.value.length === 2, 'the dialog and the group');
  const withEli = await dialog(ivo, eli);
  await closeTabs(eli);
  await say(withEli, 'Hello');
  const again = await browser(privateNode, databaseOf(eli));
  await until(() => again.conversations.value.length === 3, 'the second dialog');

  await again.people.block(addressOf(gus));
  assert.deepEqual([again.conversations.value.length, again.requests.value.length], [2, 0]);
});

test('a join whose answer was lost is completed after a reload, although the link is used up', async context => {
  const link = await ada.links.forNetwork();
  let loses = true;
  const proxy = await startProxy(privateNode, (request, response) => {
    if (request.url !== '/join' || !loses) return false;
    const { host: _, connection: __, ...headers } = request.headers as Record<string, string>;
    void request.toArray().then(async body => {
      await fetch(`${privateNode}join`, { method: 'POST', headers, body: Buffer.concat(body) });
      response.writeHead(503).end(JSON.stringify({ code: 'store_timeout' }));
    });
    return true;
  });
  context.after(() => proxy.close());
  const first = await browser(proxy.url);
  await assert.rejects(first.joining.join(codeOf(link), 'Finn'), { problem: { code: 'node_unavailable' } });
  assert.equal(first.phase.value, 'welcome');
  await closeTabs(first);
  loses = false;

  const finn = await browser(proxy.url, databaseOf(first));
  assert.equal((await finn.joining.look(codeOf(link))).title, 'Riverside');
  await finn.joining.join(codeOf(link), 'Finn');

  const { joined } = (await ada.links.list()).find(({ id }) => id === link.id)!;
  assert.deepEqual(
    joined.map(({ address }) => address),
    [addressOf(finn)],
  );
});

test('a removed member keeps the history, and is let in again by an admin, but by no link', async () => {
  const gus = await colleague('Gus');
  const chat = await dialog(gus, ada);
  await say(chat, 'Before');

  await admin.remove(addressOf(gus));
  await until(() => isOutside(gus).value, 'that he is out');
  await eventually(() => assert.deepEqual([texts(chat), gus.network.value], [['Before'], undefined]));
  await eventually(() => assert.deepEqual(gus.problems.value, [{ code: 'not_invited', removed: true }]));
  const { first: words } = await gus.account.words();
  const restored = await browser(privateNode);
  await assert.rejects(restored.account.startWithWords(words!), /words_no_account/);
  await restored.account.startWithWords(words!, { anyway: true });
  await until(() => isOutside(restored).value, 'that the restored account is out');

  await assert.rejects(gus.joining.join(codeOf(await ada.links.forNetwork({ uses: 2 }))), endedBy('removed'));
  await admin.add([addressOf(gus)]);
  await connected(gus);
  await eventually(() => assert.equal(gus.network.value?.name, 'Riverside'));
  await say(chat, 'After');
  await until(() => previewIn(restored, chat.id) === 'After' && !isOutside(restored).value, 'the other device');

  const stranger = await browser(privateNode);
  await stranger.account.start('Hal');
  await until(() => isOutside(stranger).value, 'that the stranger is out');
  assert.deepEqual(stranger.problems.value, [{ code: 'not_invited' }]);
  await admin.add([addressOf(stranger), addressOf(ada)]);
  await connected(stranger);
  await eventually(() => assert.deepEqual([isOutside(stranger).value, ada.network.value!.role], [false, 'admin']));
});

test('somebody who was removed and purged while away is not called a member, and comes back with name and keys', async () => {
  const id = await ada.groups.create('group', 'Quad', []);
  const old = await ada.links.forGroup(id);
  const before = await newcomer('Pia', old);
  const [words, her] = [await before.account.words(), addressOf(before)];
  const path = `/identity/${her}`;
  const api = await apiOf(ada, privateNode);
  const { blob } = await api.get<WireIdentity>(path);
  await closeTabs(before);
  await admin.remove(her, { withUsedLinks: false, purge: true });
  await assert.rejects(api.get(path), { code: 'not_found' });

  const pia = await browser(privateNode, databaseOf(before));
  assert.equal((await pia.joining.look(codeOf(old))).joined, false);
  await assert.rejects(pia.joining.join(codeOf(old)), endedBy('removed'));
  const isListed = async () => (await admin.overview()).outsiders.some(({ person }) => person.address === her);
  await until(isListed, 'her among the former members');
  await admin.add([her]);
  await connected(pia);

  assert.deepEqual(pia.problems.value, []);
  assert.equal((await api.get<WireIdentity>(path)).blob, blob);
  assert.deepEqual(await pia.account.words(), words);
});

test('a removed person leaves the admin’s groups, and is marked in other chats until she is back', async () => {
  const [ole, sue] = [await colleague('Ole'), await colleague('Sue')];
  const her = addressOf(sue);
  const own = await ada.groups.create('group', 'Board', [her]);
  const hers = await sue.groups.create('group', 'Pair', [addressOf(ada)]);
  await sue.groups.setRole(hers, addressOf(ada), 'admin');
  await until(() => rowOf(ada, hers)?.role === 'admin', 'her role');
  await ada.people.accept(hers);
  const other = await ole.groups.create('group', 'Double', [her, addressOf(ada)]);
  await dialog(ole, sue);

  assert.deepEqual(await admin.remove(her), ['Pair']);

  const opened = await openGroup(ada, own);
  await eventually(() => assert.deepEqual([opened.members.value.length, opened.departed.value], [1, []]));
  const { conversation } = await dialog(ole, sue);
  await until(() => conversation.value.peer!.outside, 'the mark in the dialog');
  const { departed } = await openGroup(ole, other);
  const marked = () => departed.value.map(({ person }) => person.address);
  await eventually(() => assert.deepEqual(marked(), [her]));

  await admin.add([her]);
  await connected(sue);
  await dialog(ole, sue);
  await until(() => !conversation.value.peer!.outside, 'that the mark is gone');
  await until(() => !rowOf(sue, own)?.role, 'that she knows of the other removal');
});

test('a list of members omits who was removed from the network, but marks a stranger, who gets keys', async () => {
  const gone = await joinQuietly(await ada.links.forNetwork());
  await admin.remove(gone);
  const tia = await colleague('Tia');
  const stranger = `0x${'5a'.repeat(20)}`;
  const { members } = await openGroup(tia, await tia.groups.create('group', 'Old', [gone, stranger, addressOf(ada)]));

  await until(() => members.value.some(({ person }) => person.outside), 'the mark');
  assert.deepEqual(
    members.value.flatMap(({ person }) => (person.outside ? person.address : [])),
    [stranger],
  );
});

test('a removal ends the link that the person came by, and those who came by it too stay', async () => {
  const [used, unrelated] = [await ada.links.forNetwork({ uses: 5 }), await ada.links.forNetwork({ uses: 5 })];
  const [gone, other] = [await joinQuietly(used), await joinQuietly(used)];
  assert.deepEqual(
    (await admin.leftovers(gone)).usedLinks.map(({ id }) => id),
    [used.id],
  );

  await admin.remove(gone);

  await assert.rejects(joinQuietly(used), { code: /invitation_ended|not_invited/ });
  await joinQuietly(unrelated);
  assert.ok((await everybody()).includes(other));
});

test('who is removed with a group’s link is out of the group, and returns by no other link', async () => {
  const id = await ada.groups.create('group', 'Leaked', []);
  const leaked = await ada.links.forGroup(id);
  const eve = await newcomer('Evi', leaked);

  await ada.links.revoke(leaked, { removeInvitees: true });

  const opened = await openGroup(ada, id);
  await eventually(() => assert.deepEqual([opened.members.value.length, opened.departed.value], [1, []]));
  await until(() => isOutside(eve).value, 'that she is out');
  await assert.rejects(eve.joining.join(codeOf(await ada.links.forNetwork({ uses: 2 }))), endedBy('removed'));
});

test('with an admin go those whom she has let in and their new accounts, but not whom these have let in', async () => {
  const promoted = await joinQuietly(await ada.links.forNetwork());
  const first = await newAdmin('First', ada);
  const second = await newAdmin('Second', first);
  const third = await joinQuietly(await second.links.forNetwork());
  const link = await first.links.forNetwork();
  const renewed = await newcomer('Renewed', link);
  await changeKey(renewed, ada);
  await ada.links.revoke(link);
  await (await first.admin()).setRole(promoted, 'admin');
  const direct = [second, renewed].map(addressOf).sort();

  assert.deepEqual(
    (await admin.leftovers(addressOf(first))).invitees.map(({ address }) => address),
    direct,
  );
  await admin.remove(addressOf(first), { withInvitees: true });

  const left = await everybody();
  assert.deepEqual(
    [addressOf(first), ...direct, third, promoted].filter(one => left.includes(one)),
    [third, promoted],
  );
  await until(() => isOutside(second).value, 'that he is out');
  await assert.rejects(second.joining.join(codeOf(await ada.links.forNetwork({ uses: 2 }))), endedBy('removed'));
});

test('a node that is no longer in its network says so, until it is back', async context => {
  let isRemoved = true;
  const proxy = await startProxy(
    privateNode,
    ({ url = '' }, response) =>
      isRemoved && url.startsWith('/events') && Boolean(response.writeHead(503).end('{"code":"node_removed"}')),
  );
  context.after(() => proxy.close());
  const rui = await browser(proxy.url);
  await rui.joining.join(codeOf(await ada.links.forNetwork()), 'Rui');
  await until(() => rui.problems.value[0]?.code === 'node_removed', 'the problem');

  isRemoved = false;

  await connected(rui);
  await eventually(() => assert.deepEqual(rui.problems.value, []));
});

test('a member is told of a shorter time, and her link works for colleagues only', async context => {
  const [ida, jon] = [await colleague('Ida'), await colleague('Jon')];
  const id = await ida.groups.create('group', 'Four', []);
  context.after(() => admin.configure({ messageDays: 0 }));

  await admin.configure({ messageDays: 90 });

  await assert.rejects(ida.links.forNetwork(), { problem: { code: 'not_admin' } });
  await eventually(() => assert.deepEqual(ida.network.value!.shortened, { from: 0, to: 90 }));
  ida.colleagues.dismissNotice();
  await until(() => !ida.network.value!.shortened, 'that the notice is gone');
  const link = await ida.links.forGroup(id);
  await assert.rejects((await browser(privateNode)).joining.look(codeOf(link)), endedBy('members_only'));
  assert.equal(await jon.joining.join(codeOf(link)), id);
  await eventually(() => assert.equal(rowOf(jon, id)!.role, 'member'));
  const { outsiders, storedByStrangers } = await admin.overview();
  assert.deepEqual([outsiders.filter(({ standing }) => standing === 'stranger'), storedByStrangers], [[], 0]);
  await ida.links.revoke(link);
  assert.deepEqual(await ida.links.list(id), []);
  const { colleagues } = await ida.colleagues.find({ adminsOnly: true, limit: 10 });
  assert.deepEqual([colleagues[0]!.person.name, colleagues.every(({ role }) => role === 'admin')], ['Ada', true]);
});

test('colleagues are found by name, and one who takes the name of another is marked', async () => {
  await Promise.all([colleague('Élise'), colleague('Elise'), colleague('Elisabeth')]);
  const lea = await colleague('Lea');

  const { colleagues, total } = await lea.colleagues.find({ text: 'elis', limit: 2 });

  assert.equal(total, 3);
  assert.deepEqual(
    colleagues.map(({ person, stored }) => [person.nameMark !== undefined, stored]),
    [
      [false, undefined],
      [true, undefined],
    ],
  );
  assert.equal((await lea.colleagues.find({ order: 'joined', limit: 1 })).colleagues[0]!.person.name, 'Lea');
  assert.ok((await ada.colleagues.find({ order: 'stored', limit: 1 })).colleagues[0]!.stored! > 0);
});

test('10 000 colleagues are searched by unverified names, but a forged name is not shown', async context => {
  const real = await (await apiOf(ada, privateNode)).get<WireIdentity>(`/identity/${addressOf(ada)}`);
  const made = Array.from({ length: 9_999 }, (_, i) => `0x${(i + 1).toString(16).padStart(40, '0')}`);
  const all = [...made, addressOf(ada)];
  const forged = (address: string) => ({
    ...real,
    address,
    blob: base64(encodeIdentity(withName(NO_IDENTITY, `Rower ${Number(address)}`))),
  });
  let lies = false;
  const proxy = await startProxy(privateNode, (request, response) => {
    const { pathname, searchParams } = new URL(request.url!, privateNode);
    if (lies && pathname.endsWith('/members')) {
      const from = all.indexOf(searchParams.get('after')!) + 1;
      const members = all.slice(from, from + 500).map(address => ({ address, role: 'member', since_ts: 1 }));
      return Boolean(response.end(JSON.stringify({ members, next: from < 9_500 ? all[from + 499] : null })));
    }
    if (!lies || pathname !== '/identities') return false;
    void request.toArray().then(body => {
      const { addresses } = JSON.parse(Buffer.concat(body).toString()) as { addresses: string[] };
      response.end(JSON.stringify({ identities: addresses.map(one => (one === real.address ? real : forged(one))) }));
    });
    return true;
  });
  context.after(() => proxy.close());
  const uwe = await colleague('Uwe', proxy.url);
  const find = async (text: string) => {
    const began = performance.now();
    const { colleagues, total } = await uwe.colleagues.find({ text, limit: 30 });
    context.diagnostic(`"${text}": ${Math.round(performance.now() - began)} ms`);
    return [total, colleagues[0]!.person.name];
  };
  lies = true;

  assert.deepEqual(await find(''), [10_000, 'Ada']);
  assert.deepEqual(await find('ada'), [1, 'Ada']);
  assert.deepEqual(await find('rower 9001'), [1, '']);
});

test('a reported message is purged, and so is all of a member who is removed with those he let in', async () => {
  const [eve, max] = [await newAdmin('Eve', ada), await colleague('Max')];
  const id = await eve.groups.create('channel', 'Offers', [addressOf(max)]);
  await say(await openGroup(eve, id), 'Buy now', 'Buy more');
  const chat = await openGroup(max, id);
  await until(() => texts(chat).includes('Buy more'), 'the offers');
  const [first, second] = chat.messages.value.slice(-2).map(message => message.id);
  const api = await apiOf(max, privateNode);
  const isStored = async (message: string) =>
    (await api.get<{ messages: WireMessage[] }>(`/groups/${id}/messages`)).messages.some(one => one.msg_id === message);
  const friend = await joinQuietly(await eve.links.forNetwork());
  const junk = await eve.groups.create('group', 'Junk', [addressOf(max)]);
  await api.get(`/groups/${junk}/members`);
  const used = await eve.groups.create('group', 'Boats', [addressOf(max)]);
  await say(await openGroup(max, used), 'Who rows today?');
  await until(
    async () => (await api.get<{ messages: WireMessage[] }>(`/groups/${used}/messages`)).messages.length > 0,
    'the question',
  );

  await (await openGroup(max, id)).report(first!, { heading: name => name });
  await until(() => ada.conversations.value.some(one => previewIn(ada, one.id)?.startsWith('⚠ Eve')), 'the report');
  await admin.purge({ messages: [first!] });
  assert.deepEqual([await isStored(first!), await isStored(second!)], [false, true]);

  assert.deepEqual(
    (await admin.leftovers(addressOf(eve))).invitees.map(({ address }) => address),
    [friend],
  );
  await admin.remove(addressOf(eve), { withInvitees: true, withLinks: true, purge: true });
  assert.equal(await isStored(second!).catch(() => false), false);
  const exists = (group: string) => api.get(`/groups/${group}/members`).then(Boolean, () => false);
  await until(async () => !(await exists(junk)), 'the purge of the unused group');
  assert.ok(await exists(used));
  assert.deepEqual(
    (await everybody()).filter(one => one === friend || one === addressOf(eve)),
    [],
  );
});

test('a link for a node lets no person in, and its node can be removed', async () => {
  const link = await ada.links.forNode();
  const one = await browser(privateNode);
  assert.equal((await one.joining.look(codeOf(link))).leadsTo, 'node');
  await assert.rejects(one.joining.join(codeOf(link), 'Nobody'), { problem: { code: 'link_for_node' } });
  const others = async () =>
    (await admin.overview()).nodes.filter(({ isThis }) => !isThis).map(({ address }) => address);

  const node = await joinQuietly(link, 'node');
  assert.deepEqual(await others(), [node]);
  await admin.removeNode(node, { withInvitees: true, purge: true });

  assert.deepEqual(await others(), []);
  assert.ok(!(await ada.links.list()).some(({ id }) => id === link.id), 'its link is revoked');
});

test('attack: a node does not stay in under a second key, also if its link was revoked before', async () => {
  // An honest node refuses the second use of a real link for a node, so this one has no limit.
  const api = await apiOf(ada, privateNode);
  const { id } = await api.get<{ id: string }>('/network');
  const { heads } = await api.get<{ heads: string[] }>(`/groups/${id}/members`);
  const link = JoinLink.derive(random(32), 'network', id, 0);
  const terms = writeTerms({ forNodes: new Uint8Array() });
  await sendOps(api, id, [{ op: 'add', target: link.address, role: 'invitation', kind: 'network', terms }], heads);
  const url = link.url(privateNode);
  const [node, twin] = [await joinQuietly({ url }, 'node'), await joinQuietly({ url }, 'node')];
  await ada.links.revoke((await ada.links.list()).find(one => one.id === link.address)!);
  assert.deepEqual((await admin.leftovers(node)).nodes, [{ address: twin }]);

  await admin.removeNode(node);

  assert.deepEqual(
    (await admin.overview()).nodes.map(({ isThis }) => isThis),
    [true],
  );
});

test('a new network keeps files for ever', async () => {
  await until(() => ada.files.days.value === Infinity, 'no limit');
});

test('a file above the quota fails with the limit, and a text goes on', async context => {
  context.after(() => admin.configure({ quota: 1_000_000_000 }));
  await admin.configure({ quota: 100 });
  const chat = await dialog(await colleague('Nora'), ada);

  await chat.send({ text: '', files: [newFile(new Uint8Array(50_000))] });
  await say(chat, 'Too large?');

  assert.deepEqual(
    chat.messages.value.flatMap(({ delivery }) => (delivery?.state === 'failed' ? delivery.problem : [])),
    [{ code: 'quota_exceeded', limit: 100 }],
  );
});

test('a member sees her quota fill, and gets it back by deleting her largest file', async context => {
  context.after(() => admin.configure({ quota: 1_000_000_000 }));
  await admin.configure({ quota: 500_000 });
  const olga = await colleague('Olga');
  const send = async (chat: Chat, name: string, size: number): Promise<void> => {
    await chat.send({ text: name, files: [newFile(new Uint8Array(size), { name })] });
    await say(chat, `After ${name}`);
    await idle(olga);
  };
  const listed = async () => (await olga.files.sent()).map(({ files, size }) => `${files[0]!.name} ${size}`);
  await (await dialog(ada, olga)).send({ text: 'Not hers', files: [newFile('Ada pays for this')] });
  const first = await dialog(olga, ada);
  await messageWith(first, 'Not hers');
  await send(first, 'small', 50_000);
  const second = await openGroup(olga, await olga.groups.create('group', 'Archive', []));
  await send(second, 'large', 400_000);
  await until(() => olga.network.value!.stored > 450_000, 'that she sees what she stores');
  assert.deepEqual(await listed(), ['large 400000', 'small 50000']);

  const [largest] = await olga.files.sent();
  await idle(olga);
  await largest!.delete();

  await until(() => olga.network.value!.stored < 150_000, 'that the space is free');
  await send(second, 'next', 300_000);
  assert.deepEqual(await listed(), ['next 300000', 'small 50000']);
});

test('the purge of a message takes its files and their thumbnails', async () => {
  const nora = await colleague('Nora');
  await (
    await dialog(nora, ada)
  ).send({ text: 'forbidden', files: [newFile('one'), newFile('two', { thumbnail: new Blob(['2']) })] });
  const chat = await dialog(ada, nora);
  const [first, second] = [await fileWith(chat, 'forbidden'), await fileWith(chat, 'forbidden', 1)];
  await first.read(0, 1);
  const { id } = chat.messages.value.at(-1)!;
  const thumbnail = chat.file(id, 1, 'thumbnail');

  await admin.purge({ messages: [id] });

  for (const file of [second, thumbnail]) {
    file.load();
    await until(() => file.state.value.state !== 'loading', 'the answer');
    // For a while, a file that the node does not know may be one whose record is late.
    assert.equal(file.state.value.state, 'arriving');
    file.cancel();
  }
});
