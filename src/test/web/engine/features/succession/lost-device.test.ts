/** Lost devices, in a private network of their own at the link in PARLEY_SECOND_LINK. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { effect } from '@preact/signals';
import { hex } from 'engine/base/bytes';
import { GROUPS_MS } from 'engine/features/succession/lock-out';
import { sendOps } from 'engine/sync/op-sender';
import { groupId } from 'engine/protocol/records';
import type { Chat, Content, Parley, Replacement } from 'model';
import type { Admin } from 'network';
import { recordsOf } from '../../../support/dialogs';
import { env, random } from '../../../support/environment';
import { fileWith, heldBy, loaded, newFile, pattern, refuse, SLICE } from '../../../support/files';
import { Node, privateNetwork } from '../../../support/nodes.mjs';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  dialog,
  environmentOf,
  openGroup,
  previewIn,
  rowOf,
  say,
  texts,
} from '../../../support/people';
import { apiOf, changeKey, codeOf, follow, joinQuietly, newAdmin, newcomer } from '../../../support/private-network';
import { startProxy } from '../../../support/proxy';
import { eventually, until } from '../../../support/wait.mjs';

const [{ firstLink: url, url: node }] = await privateNetwork(new Node('first'));

let ada: Parley;
let admin: Admin;
let ben: Parley;

before(async () => {
  ada = await newcomer('Ada', { url });
  await until(() => ada.network.value?.role === 'admin', 'that she is an admin');
  admin = await ada.admin();
  ben = await colleague('Ben');
});
after(closeAll);

const colleague = async (name: string, at = node) => newcomer(name, await ada.links.forNetwork(), at);

/** Another device with the same keys. */
async function secondDevice(user: Parley): Promise<Parley> {
  const device = await browser(node);
  const file = await user.account.createBackup();
  await (await device.account.checkBackup(file, (await user.account.words()).first)).use();
  await connected(device);
  return device;
}

const isReplaced = (one: Parley): boolean =>
  one.problems.value.some(problem => problem.code === 'not_invited' && problem.replaced);

const lockOut = (one: Parley): Promise<void> => changeKey(one, ada);

async function reopen(one: Parley, id: string): Promise<Chat> {
  await one.open(id);
  return one.opened.value!;
}

async function noticeIn(chat: Chat, of: Parley): Promise<Replacement> {
  const notice = () => chat.conversation.value.newAccount ?? chat.replacements.value[0];
  await until(() => notice()?.now?.address === addressOf(of), 'the notice of the new account');
  return notice() as Replacement;
}

const changes = (chat: Chat): string[] =>
  chat.messages.value.flatMap(({ content }: { content: Content }) =>
    content.type === 'member' ? content.change : content.type === 'new_account' ? content.type : [],
  );

const sees = (chat: Chat, text: string) => until(() => texts(chat).includes(text), text);

test('replacing an account revokes the link by which it joined, since the thief finds that on the device', async () => {
  const link = await ada.links.forNetwork({ uses: 10 });
  const lost = await newcomer('Zoe', link);

  await admin.replace(addressOf(lost));

  assert.ok((await ada.links.list()).every(({ id }) => id !== link.id));
});

test('the stolen device is locked out, and the owner goes on in all chats', async () => {
  const dora = await colleague('Dora');
  const old = addressOf(dora);
  const own = await dora.groups.create('group', 'Hers', [addressOf(ben)]);
  const other = await ben.groups.create('group', 'His', [old]);
  await say(await openGroup(dora, other), 'Before, in his group');
  const before = await dialog(dora, ben);
  await say(before, 'Before');
  await say(await dialog(ben, dora), 'Answer');
  await sees(before, 'Answer');
  await ben.people.setVerified(old, true);
  await dora.people.block(addressOf(ada));
  dora.chats.pin(before.id, true);
  const stolen = await secondDevice(dora);
  const asThief = await apiOf(dora, node);

  await dora.lostDevice.lockOut();

  await until(() => dora.me.value!.lockOut === 'waiting' && ada.colleagues.lockedOut.value[0]?.address === old, 'both');
  assert.deepEqual(texts(await reopen(dora, before.id)), ['Before', 'Answer']);
  await assert.rejects(follow(dora, await ada.links.forNetwork()), /link_not_replacement/);
  await dora.joining.join(codeOf(await admin.replace(old)), '', { replaces: old });
  let wasListed = false;
  const stopWatching = effect(() => void (wasListed ||= rowOf(dora, before.id) !== undefined));
  await connected(dora);
  await until(() => isReplaced(stolen), 'that the stolen device says so');
  stopWatching();
  assert.ok(!wasListed, 'the new key cannot write to a dialog of the old one');
  await assert.rejects(asThief.get(`/groups/${other}/messages`), { code: 'not_invited' });
  await assert.rejects(stolen.groups.create('group', 'Stolen', []));
  await assert.rejects(stolen.joining.join(codeOf(await ada.links.forNetwork())), /link_ended/);
  assert.equal(addressOf(stolen), old);
  assert.notEqual(addressOf(dora), old);
  assert.deepEqual([dora.me.value!.name, dora.me.value!.saved, dora.me.value!.lockOut], ['Dora', false, 'replaced']);
  await until(() => ada.colleagues.lockedOut.value.length === 0, 'the end of her request');
  await eventually(() =>
    assert.deepEqual(
      dora.blocked.value.map(({ name }) => name),
      ['Ada'],
    ),
  );
  await until(
    () => rowOf(dora, own)?.role === 'admin' && rowOf(dora, other)?.awaitsAdmin,
    'her standing in both groups',
  );
  const created = await reopen(dora, own);
  await until(() => created.housekeeping.value.departedSenior, 'the offer to replace the group that she created');

  // Her dialog has one row, and her old messages are still hers.
  const dialogs = () => dora.conversations.value.filter(({ peer }) => peer?.address === addressOf(ben));
  await until(() => dialogs().length === 1 && dialogs()[0]!.id !== before.id, 'the new dialog');
  await eventually(() => assert.ok(dialogs()[0]!.pinned));
  const after = await reopen(dora, dialogs()[0]!.id);
  await say(after, 'After');
  await eventually(() => assert.deepEqual(texts(after), ['Before', 'Answer', 'new_account', 'After']));
  assert.deepEqual(
    after.messages.value.map(({ own }) => own),
    [true, false, true, true],
  );

  // Ben is told, and nothing changes until he accepts.
  const notice = await noticeIn(await reopen(ben, before.id), dora);
  assert.deepEqual([notice.confirmedBy?.name, notice.before.verified], ['Ada', undefined]);
  const continued = await reopen(ben, await ben.lostDevice.accept(notice));
  await sees(continued, 'After');
  await eventually(() => assert.deepEqual(texts(continued), ['Before', 'Answer', 'new_account', 'After']));
  for (const one of [dora, ben])
    assert.match(await (await one.chats.exportJson(continued.id)).text(), /"Before"[^]*"Answer"[^]*"After"/);
  await eventually(() => {
    const { peer, newAccount } = continued.conversation.value;
    assert.deepEqual(
      [rowOf(ben, before.id), newAccount, peer!.verified, peer!.nameMark],
      [undefined, undefined, undefined, undefined],
    );
  });
  ben.search('before');
  await until(() => ben.found.value?.messages.some(({ chat }) => chat.id === continued.id), 'the earlier message');
  ben.search('');

  // She is an admin of her own group at once.
  const hers = await openGroup(dora, own);
  await say(hers, 'Still mine');
  await until(() => changes(hers).includes('new_account'), 'the line in her group');
  await eventually(() =>
    assert.deepEqual([hers.conversation.value.role, changes(hers)], ['admin', ['created', 'added', 'new_account']]),
  );
  await until(() => previewIn(ben, own) === 'Still mine', 'her message');

  // In his group it takes his tap.
  const his = await openGroup(ben, other);
  const vacancy = await noticeIn(his, dora);
  await eventually(() => assert.equal(his.members.value.length, 1));
  await ben.lostDevice.replaceIn(other, vacancy);
  await say(his, 'Welcome back');
  await eventually(() =>
    assert.deepEqual([changes(his), his.replacements.value], [['created', 'added', 'new_account'], []]),
  );
  const back = await openGroup(dora, other);
  await sees(back, 'Welcome back');
  await eventually(() =>
    assert.deepEqual(texts(back), ['member', 'member', 'Before, in his group', 'new_account', 'Welcome back']),
  );
  await eventually(() => assert.equal(back.conversation.value.awaitsAdmin, undefined));

  // A device that is linked again has her settings, and those of Ben agree on her.
  const [laptop, bens] = [await secondDevice(dora), await secondDevice(ben)];
  await until(() => rowOf(laptop, after.id)?.pinned && laptop.blocked.value.length === 1, 'her settings');
  await until(() => rowOf(bens, continued.id) && !rowOf(bens, before.id), 'one row on his other device');
});

test('a thief who is first is undone by an admin', async () => {
  const eva = await newAdmin('Eva', ada);
  const old = addressOf(eva);
  const group = await ben.groups.create('group', 'Crew', [old]);
  await say(await openGroup(eva, group), 'Hello');
  const first = await dialog(ben, eva);
  await say(first, 'Hello Eva');
  await sees(await dialog(eva, ben), 'Hello Eva');
  const thief = await secondDevice(eva);
  await lockOut(thief);
  const accomplice = await newcomer('Mallory', await thief.links.forNetwork());
  // Ben believes the thief.
  const fooled = await ben.lostDevice.accept(await noticeIn(await reopen(ben, first.id), thief));
  await ben.lostDevice.replaceIn(group, await noticeIn(await openGroup(ben, group), thief));
  await until(() => isReplaced(eva), 'that her device says so');
  await assert.rejects(eva.lostDevice.lockOut(), /not_invited/);

  const { earlier } = await admin.lostAccount(addressOf(thief));
  const { followers, invitees } = await admin.lostAccount(old);
  assert.deepEqual(
    [earlier[0]!.person.address, followers.map(({ address }) => address), invitees.map(({ person }) => person.name)],
    [old, [addressOf(thief)], ['Mallory']],
  );
  const mislaid = await admin.replace(old, { remove: [addressOf(accomplice)] });
  const link = await admin.replace(old);
  await assert.rejects(eva.joining.look(codeOf(mislaid)), ({ problem }: any) => problem.reason === 'revoked');
  assert.ok((await eva.joining.look(codeOf(link))).replacesAccount);
  await follow(eva, link);

  for (const one of [thief, accomplice])
    await until(() => one.problems.value.some(({ code }) => code === 'not_invited'), 'that they are out');
  // Ada's add does not name the join, so only their times say which came first.
  await until(() => eva.network.value?.role === 'admin', 'that she is an admin again');
  const notice = await noticeIn(await reopen(ben, first.id), eva);
  assert.equal(notice.confirmedBy!.address, addressOf(ada));
  const continued = await reopen(ben, await ben.lostDevice.accept(notice));
  await say(continued, 'Is it you?');
  await eventually(() => assert.ok(rowOf(ben, fooled)!.peer!.outside));
  await until(() => previewIn(eva, continued.id) === 'Is it you?', 'his message');
  const opened = await reopen(eva, continued.id);
  await eventually(() => assert.deepEqual(texts(opened), ['Hello Eva', 'new_account', 'Is it you?']));
  await eventually(() => assert.ok(rowOf(eva, group)!.awaitsAdmin));
  const crew = await openGroup(ben, group);
  await ben.lostDevice.replaceIn(group, await noticeIn(crew, eva));
  await eventually(() =>
    assert.deepEqual(
      crew.members.value.map(({ person }) => person.address),
      [addressOf(ben), addressOf(eva)],
    ),
  );
});

test('a key that is out gets no slot although a group lists it, and a node’s word alone takes none away', async context => {
  const [finn, gus] = [await colleague('Finn'), await colleague('Gus')];
  // This node says of everybody that they are not in the network.
  const proxy = await startProxy(node, ({ url = '' }, answer) => {
    if (!url.includes('/members?') || url.includes(group)) return false;
    return Boolean(answer.end(JSON.stringify({ members: [], next: null })));
  });
  context.after(() => proxy.close());
  let group = 'none yet';
  const hal = await colleague('Hal', proxy.url);
  group = await hal.groups.create('group', 'Pair', [addressOf(finn), addressOf(gus)]);
  await ben.people.block(addressOf(finn));
  const link = await admin.replace(addressOf(finn));
  const again = await newcomer('Finn', link);

  const chat = await openGroup(hal, group);
  await until(() => chat.replacements.value.length === 1, 'the offer');
  await say(chat, 'Secret');

  const [grant] = await recordsOf(await apiOf(gus, node), { id: group, kind: 'group' }, addressOf(gus));
  assert.deepEqual(grant!.to, [hal, gus].map(addressOf).sort());
  assert.equal(chat.members.value.length, 3);
  await dialog(ben, again);
  await until(() => ben.blocked.value.some(({ address }) => address === addressOf(again)), 'that the block follows');
  await closeTabs(hal);
});

/** Runs an action of a user who is connected through a proxy, loses the response to its nth op, and reopens the page. */
async function crashed(user: Parley, proxy: string, nth: number, action: () => Promise<unknown>) {
  const { fetch } = globalThis;
  let left = nth;
  await new Promise<void>(crash => {
    globalThis.fetch = async (url, init) => {
      if (!(url as string).startsWith(proxy)) return fetch(url, init);
      if (left > 0) {
        const response = await fetch(url, init);
        if (init?.method === 'POST' && /\/(ops|join)(\?|$)/.test(url as string) && --left === 0) crash();
        if (left > 0) return response;
      }
      throw new TypeError('the connection is lost');
    };
    action().catch(() => undefined);
  });
  await closeTabs(user);
  globalThis.fetch = fetch;
  return browser(proxy, databaseOf(user));
}

const STEPS = ['add in the group', 'leave of the group', 'link', 'join', 'add as admin', 'leave of the network'];

for (const role of ['admin', 'member'] as const)
  for (const [index, step] of STEPS.filter((_, i) => role === 'admin' || i < 2 || i === 5).entries())
    test(`the lock-out of an ${role === 'admin' ? 'admin' : 'ordinary member'} survives a crash after the ${step}`, async context => {
      const proxy = await startProxy(node, () => false);
      context.after(() => proxy.close());
      const ida = await colleague('Ida', proxy.url);
      const old = addressOf(ida);
      if (role === 'admin') await admin.setRole(old, role);
      const group = await ida.groups.create('group', 'Hers', [addressOf(ben)]);

      let again = await crashed(ida, proxy.url, index + 1, () => ida.lostDevice.lockOut());

      await until(() => again.me.value?.lockOut === (role === 'admin' ? 'done' : 'waiting'), 'the end of the lock-out');
      if (role === 'member') {
        const link = await admin.replace(old);
        again = await crashed(again, proxy.url, 1, () => follow(again, link));
        await until(() => again.me.value, 'the page');
        await follow(again, link);
      }
      await connected(again);
      const { members } = await openGroup(again, group);
      await eventually(() =>
        assert.deepEqual(
          members.value.map(({ person, role }) => [person.address, role]),
          [
            [addressOf(again), 'admin'],
            [addressOf(ben), 'member'],
          ],
        ),
      );
      await eventually(() => assert.equal(again.network.value!.role, role));
      assert.ok(!(await roster()).people.includes(old));
      await closeTabs(again);
    });

/** What the node says about the roster. */
async function roster() {
  const api = await apiOf(ada, node);
  const { id, nodes, settings } = await api.get<any>('/network');
  const { members } = await api.get<any>(`/groups/${id}/members?limit=500`);
  const addresses = (all: { address: string }[]) => all.map(({ address }) => address).sort();
  return { people: addresses(members), nodes: addresses(nodes), settings };
}

test('replacing an admin undoes what the thief did, and keeps what the owner did before', async () => {
  const jo = await newAdmin('Jo', ada);
  const thief = await secondDevice(jo);
  await until(() => thief.network.value?.role === 'admin', 'the role');
  const [old, stolen] = [addressOf(jo), await thief.admin()];
  const victim = await joinQuietly(await thief.links.forNetwork());
  await joinQuietly(await thief.links.forNode(), 'node');
  const before = await roster();
  // This fetches the roster: an undo goes by the time of receipt.
  await admin.lostAccount(old);
  const undoSince = Date.now() + 1;
  await joinQuietly(await thief.links.forNode(), 'node');
  const accomplice = await joinQuietly(await thief.links.forNetwork());
  await stolen.setRole(accomplice, 'admin');
  await stolen.remove(victim);
  await stolen.configure({ quota: 1 });
  await lockOut(thief);

  const { back, gone } = await admin.previewUndo(old, undoSince);
  await admin.replace(old, { undoSince });

  assert.deepEqual(
    [back, gone].map(people => people.map(({ address }) => address)),
    [[victim], [accomplice]],
  );
  assert.deepEqual(await roster(), { ...before, people: before.people.filter(one => one !== old) });
  assert.ok((await admin.lostAccount(old)).wasAdmin);
});

test('an admin who has lost her account comes back as an admin, and a former admin as a member', async () => {
  const [una, vic] = [await newAdmin('Una', ada), await newAdmin('Vic', ada)];
  await admin.setRole(addressOf(vic), 'member');
  await admin.remove(addressOf(una));

  const member = await newcomer('Vic', await admin.replace(addressOf(vic)));
  const { outsiders } = await admin.overview();
  assert.deepEqual(
    [una, vic].map(one => outsiders.find(({ person }) => person.address === addressOf(one))?.standing),
    ['former', undefined],
    'a person who is back is not listed under the old account',
  );
  const link = await admin.replace(addressOf(una));
  assert.equal((await ada.links.list()).find(({ id }) => id === link.id)!.leadsTo, 'replacement');
  const again = await newcomer('Una', link);
  await admin.overview();

  await until(() => again.network.value?.role === 'admin', 'her role');
  const { colleagues } = await ada.colleagues.find({ text: 'Vic', limit: 5 });
  assert.deepEqual(
    colleagues.map(({ person, role }) => [person.address, role]),
    [[addressOf(member), 'member']],
  );
});

test('a thief does not escape an undo by being added again', async () => {
  const [thief, helper] = [await colleague('Kim'), await colleague('Lou')];
  const group = await ada.groups.create('group', 'Board', [addressOf(ben)]);
  await ada.groups.add(group, [addressOf(thief)], 'admin');
  const api = await apiOf(thief, node);
  const since = Date.now();
  for (const [by, op, target, role] of [
    [api, 'remove', ben, 'member'],
    [api, 'add', helper, 'admin'],
    [api, 'add', thief, 'admin'],
    [await apiOf(helper, node), 'add', thief, 'admin'],
  ] as const) {
    const { heads } = await by.get<{ heads: string[] }>(`/groups/${group}/members`);
    await sendOps(by, group, [{ op, target: addressOf(target), role, kind: 'group' }], heads);
  }

  await (await ada.groups.undo(group, addressOf(thief), since)).apply();

  const { members } = await openGroup(ada, group);
  await eventually(() =>
    assert.deepEqual(
      members.value.map(({ person }) => person.address),
      [ada, ben].map(addressOf),
    ),
  );
});

test('a new key does not escape a removal', async () => {
  const max = await colleague('Max');
  const old = addressOf(max);
  await lockOut(max);

  await admin.remove(old);

  assert.ok(!(await roster()).people.includes(addressOf(max)));
});

test('after a lock-out the owner sees whom the thief has let in', async () => {
  const nia = await newAdmin('Nia', ada);
  const group = await nia.groups.create('group', 'Hers', []);
  const helper = await joinQuietly(await nia.links.forNetwork());
  await nia.groups.add(group, [helper]);
  await nia.groups.setRole(group, helper, 'admin');

  await lockOut(nia);

  await until(() => rowOf(nia, group)?.role === 'admin', 'her standing in the group');
  const added = await nia.lostDevice.added();
  assert.deepEqual(
    added.map(({ person, role, chat }) => [person.address, role, chat?.id]),
    [
      [helper, 'admin', group],
      [helper, 'member', undefined],
    ],
  );
});

for (const [fate, problem] of [
  ['exceed the quota', { code: 'rate_limited', reason: 'above_quota' }],
  ['exceed the daily allowance', { code: 'rate_limited' }],
  ['get no answer', undefined],
] as const)
  test(`a group whose ops ${fate} does not stop the lock-out`, async context => {
    let group = 'none yet';
    let expire = (): void => undefined;
    const proxy = await startProxy(node, ({ method, url }, answer) => {
      if (method !== 'POST' || !url!.includes(`${group}/ops`)) return false;
      if (problem) answer.writeHead(429, { 'retry-after': '60' }).end(JSON.stringify(problem));
      else expire();
      return true;
    });
    context.after(() => proxy.close());
    const oda = await colleague('Oda', proxy.url);
    const old = addressOf(oda);
    group = await oda.groups.create('group', 'Hers', []);
    context.mock.method(environmentOf(oda), 'after', (ms: number, run: () => void) => {
      if (ms === GROUPS_MS) expire = run;
      return env.after(ms, run);
    });

    await lockOut(oda);

    assert.ok(!(await roster()).people.includes(old));
    await closeTabs(oda);
  });

test('a thief’s groups neither hold up the lock-out nor crowd out those of the owner', async context => {
  const written = new Set<string>();
  const proxy = await startProxy(node, ({ method, url }) => {
    if (method === 'POST' && url!.endsWith('/ops')) written.add(url!);
    return false;
  });
  context.after(() => proxy.close());
  const pia = await colleague('Pia', proxy.url);
  const own = await pia.groups.create('group', 'Hers', []);
  const [thief, target] = [await apiOf(pia, node), addressOf(pia)];
  for (let i = 0; i < 6; i++) {
    const nonce = hex(random(16));
    const create = { op: 'create', target, role: 'admin', kind: 'group', nonce, title: 'Junk' } as const;
    await sendOps(thief, groupId(target, 'group', nonce), [create], []);
  }
  written.clear();
  // Each group seems to take ten seconds.
  context.mock.method(environmentOf(pia), 'monotonic', () => env.monotonic() + written.size * 10_000);

  await lockOut(pia);

  assert.equal(written.size, 4, 'three groups and the roster');
  await eventually(() => assert.equal(rowOf(pia, own)!.role, 'admin'));
  await closeTabs(pia);
});

test('a backup from before the lock-out brings back its messages, and none of its settings', async () => {
  const ines = await colleague('Ines');
  await say(await dialog(ines, ben), 'Long ago');
  const oldWords = (await ines.account.words()).first;
  const stolen = await secondDevice(ines);
  await lockOut(ines);
  await stolen.people.block(addressOf(ada));
  const backup = await stolen.account.createBackup();
  assert.equal(await ines.account.backupLock(backup), 'none');
  const phone = await browser(node);
  await phone.account.startWithWords((await ines.account.words()).first!);
  await connected(phone);
  const read = () => phone.account.checkBackup(backup, oldWords);
  // The phone learns of the former key from the shared settings.
  await until(async () => !(await read()).replaces, 'the former key');

  await (await read()).use();

  await sees(await dialog(phone, ben), 'Long ago');
  assert.deepEqual([addressOf(phone), phone.blocked.value], [addressOf(ines), []]);
});

test('files that are unsent at a lock-out arrive from the new account', async context => {
  let [isBlocked, attempts] = [true, 0];
  const proxy = await startProxy(node, (request, response) => {
    if (!isBlocked || !request.url!.startsWith('/files/')) return false;
    attempts++;
    return refuse(response, 503, 'overloaded');
  });
  context.after(() => proxy.close());
  const [uma, bytes] = [await colleague('Uma', proxy.url), pattern(SLICE + 10)];
  await (await dialog(uma, ben)).send({ text: 'the plan', files: [newFile(bytes)] });
  await until(() => attempts > 0, 'the first upload');

  await lockOut(uma);
  isBlocked = false;

  assert.deepEqual(await loaded(await fileWith(await dialog(ben, uma), 'the plan')), bytes);
  assert.equal((await heldBy(uma)).files.length, 1);
});
