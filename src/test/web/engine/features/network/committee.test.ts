/** A club outlives its founder's term and its poster's limits. Each test goes on where the one before has ended. */
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { uint } from 'engine/base/bytes';
import { DAY } from 'engine/base/time';
import { HousekeepingPlan } from 'engine/features/housekeeping/plan';
import { JoinLink } from 'engine/features/network/link';
import type { Op } from 'engine/protocol/group';
import { resolved } from 'engine/protocol/rules/resolve';
import { writeTerms } from 'engine/protocol/terms';
import { sendOps } from 'engine/sync/op-sender';
import type { Parley } from 'model';
import { env } from '../../../support/environment';
import { Node, privateNetwork, quickCommand } from '../../../support/nodes.mjs';
import { addressOf, browser, closeAll, closeTabs, connected, databaseOf, rowOf } from '../../../support/people';
import { apiOf, codeOf, isOutside, joinQuietly, newAdmin, newcomer } from '../../../support/private-network';
import { until } from '../../../support/wait.mjs';

after(closeAll);

const [node] = await privateNetwork(new Node('club'));
const becomes = (one: Parley, role: string) => until(() => one.network.value?.role === role, `the role ${role}`);
const asRoot = (...words: string[]) =>
  quickCommand(['network', ...words, '--data', node.data, '--node', node.plainUrl]);

const ada = await newcomer('Ada', { url: node.firstLink });
await becomes(ada, 'admin');
const admin = await ada.admin();
let mara = await newcomer('Mara', await ada.links.forNetwork());
const visitor = await browser(node.url);
let url: string;
const api = await apiOf(ada, node.url);
const { id } = await api.get<{ id: string }>('/network');
const rosterOps = async () => (await api.get<{ ops: Op[] }>(`/groups/${id}/ops`)).ops;

const posterWorks = () => until(() => visitor.joining.look(codeOf({ url })).catch(() => false), 'the poster');

test('a poster works beyond its date and its uses, and housekeeping leaves it alone', async () => {
  const expires = Math.round(env.now() - DAY);
  const link = JoinLink.poster(id, expires);
  const terms = writeTerms({ expires: uint(expires, 8), uses: uint(1, 4), approval: new Uint8Array() });
  const known = await rosterOps();
  const add = { op: 'add', target: link.address, role: 'invitation', kind: 'network', terms } as const;
  await sendOps(api, id, [add], resolved(known)!.heads, { known });
  url = link.url(node.url);

  await admin.decline([await joinQuietly({ url }), await joinQuietly({ url })]);

  assert.deepEqual([await mara.links.poster(), await asRoot('invite', '--approval')], [url, url]);
  const listed = (await ada.links.list()).find(one => one.url === url)!;
  assert.deepEqual([listed.state, listed.uses, listed.expires], ['live', Infinity, Infinity]);
  const ops = await rosterOps();
  const tasks = new HousekeepingPlan(ops, resolved(ops)!, env.now() + DAY, () => false).tasksOf(addressOf(ada));
  assert.ok(tasks.every(({ change }) => change.target !== link.address));
});

test('a junior admin is told that the founder is more senior', async () => {
  const ben = await newAdmin('Ben', ada);
  const junior = await ben.admin();

  await assert.rejects(junior.setRole(addressOf(ada), 'member'), /senior_admin/);
  await assert.rejects(junior.remove(addressOf(ada)), /senior_admin/);
  await assert.rejects(junior.replace(addressOf(ada)), /senior_admin/);

  await admin.remove(addressOf(ben));
});

test('the club is handed only to another member', async () => {
  for (const wrong of [addressOf(ada), `0x${'1'.repeat(40)}`, await joinQuietly({ url })])
    await assert.rejects(admin.handOver(wrong, []), /group_changed/);
  assert.equal(ada.network.value!.role, 'admin');
});

test('an interrupted hand-over can be repeated, and the poster works while the new admin is away', async ({ mock }) => {
  const heir = addressOf(mara);
  const board = await ada.groups.create('group', 'Board', []);
  const family = await ada.groups.create('group', 'Family', []);
  await ada.groups.add(await ada.groups.create('group', 'Regatta', []), [heir], 'admin');
  await closeTabs(mara);
  assert.deepEqual((await admin.soleAdminGroups()).map(({ title }) => title).sort(), ['Board', 'Family']);
  const realFetch = fetch;
  const failing = mock.method(globalThis, 'fetch', (...[target, init]: Parameters<typeof fetch>) =>
    init?.method === 'POST' && new Request(target).url.includes(board)
      ? Promise.reject(new TypeError('offline'))
      : realFetch(target, init),
  );
  await assert.rejects(admin.handOver(heir, [board]), /offline/);
  assert.equal(ada.network.value!.role, 'admin');
  failing.mock.restore();

  await admin.handOver(heir, [board]);
  await admin.handOver(heir, [board]);

  await becomes(ada, 'member');
  await posterWorks();
  mara = await browser(node.url, databaseOf(mara));
  await becomes(mara, 'admin');
  await until(() => rowOf(mara, board)?.role === 'admin', 'the group');
  assert.equal(rowOf(mara, family), undefined);
});

test('the root key replaces an admin who is gone', async () => {
  await asRoot('add', 'Ada', '--admin');
  await asRoot('add', 'Mara');
  await Promise.all([becomes(ada, 'admin'), becomes(mara, 'member')]);
  await asRoot('remove', 'Mara');
  await until(() => isOutside(mara).value, 'the removal');
});

test('a hand-over does not revive a revoked poster', async () => {
  const dan = await newAdmin('Dan', ada);
  const revoke = async () => dan.links.revoke((await dan.links.list()).find(({ leadsTo }) => leadsTo === 'poster')!);
  const configures = async () => (await rosterOps()).filter(({ op }) => op === 'configure').length;
  await revoke();
  await dan.links.forPoster();
  await revoke();
  const before = await configures();

  await (await dan.admin()).handOver(addressOf(ada), []);

  await until(async () => (await configures()) > before, 'the end of his power');
  assert.equal(await ada.links.poster(), undefined);
});

test('without the root key, the page of another admin renews the poster', async () => {
  rmSync(join(node.data, 'root.key'));
  url = (await ada.links.forPoster()).url!;
  const cem = await newAdmin('Cem', ada);
  await connected(cem);

  await admin.handOver(addressOf(cem), []);

  await posterWorks();
  assert.equal((await visitor.joining.look(codeOf({ url }))).inviter?.name, 'Cem');
});
