/** Attacks on the roster and on key replacement, by members, admins and thieves with modified clients. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { unhex } from 'engine/base/bytes';
import { DAY } from 'engine/base/time';
import { Device } from 'engine/device';
import { entropyOf, secretOf } from 'engine/features/keys/words';
import { JoinLink } from 'engine/features/network/link';
import { consentOf } from 'engine/features/network/offer';
import { MOVED } from 'engine/protocol/content';
import { groupAudience } from 'engine/protocol/e2ee/audience';
import { keyChangesOf } from 'engine/protocol/rules/key-changes';
import { MAX_OPS, resolved } from 'engine/protocol/rules/resolve';
import { keySigner, newPrivateKey } from 'engine/protocol/signing';
import { writeTerms } from 'engine/protocol/terms';
import { Api } from 'engine/sync/node/api';
import { sendOps } from 'engine/sync/op-sender';
import type { ChatId, Parley } from 'model';
import { ada, admin, general, gone, inGeneral, lockOutAndReturn, member, messageIn, node } from '../../../support/club';
import { keysIn, postSealed, recordsOf, writerOf } from '../../../support/dialogs';
import { env, random } from '../../../support/environment';
import { converged, Node, privateNetwork } from '../../../support/nodes.mjs';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  deviceConnected,
  dialog,
  openGroup,
  restored,
  rowOf,
  say,
  storedIn,
  texts,
} from '../../../support/people';
import { apiOf, codeOf, follow, newAdmin, newcomer } from '../../../support/private-network';
import { reupload, signedOp } from '../../../support/raw-records';
import { idle, until } from '../../../support/wait.mjs';
import { Database } from 'engine/store/database';

after(closeAll);

const { id: roster } = await (await apiOf(ada, node)).get<{ id: ChatId }>('/network');

const asLink = (url: string | undefined): Api => new Api(env, node, JoinLink.parse(codeOf({ url })).signer);

/** The readers of the newest chat key that a user has got in a group. */
async function granteesIn(id: ChatId, one: Parley): Promise<string[]> {
  const grants = await recordsOf(await apiOf(one, node), { id, kind: 'group' }, addressOf(one));
  return grants.flatMap(({ to }) => to ?? []);
}

test('an admin cannot put a text under the name of another member by a backdated join', async () => {
  const [ben, cem, puppet] = [await member('Ben'), await member('Cem'), await member('Puppet')];
  const chat = await inGeneral(cem);
  await say(await inGeneral(puppet), 'Pay me');
  await messageIn(chat, 'Pay me');
  const link = asLink((await admin.replace(addressOf(puppet))).url);
  const { op_id: add } = (await link.get<any>('/invitation')).network;
  const join = { op: 'add', target: addressOf(ben), role: 'member', kind: 'network', prev: [add] } as const;

  await reupload(await apiOf(ada, node), await signedOp(link, roster, join, Date.now() - DAY));

  await admin.setRole(addressOf(cem), 'admin');
  await until(() => cem.network.value?.role === 'admin', 'the later op');
  await idle(cem);
  assert.equal((await messageIn(chat, 'Pay me')).author.name, 'Puppet');
});

test('a member cannot empty the waiting list by re-uploading the leave of an applicant', async () => {
  await ada.links.forPoster();
  const eve = await member('Eve');
  const link = asLink(await eve.links.poster());
  const { chat_id, op_id: add } = (await link.get<any>('/invitation')).network;
  const applicant = link.signedBy(keySigner(newPrivateKey(random)));
  const about = { target: applicant.signer.address, role: 'member', kind: 'network' } as const;
  const join = await signedOp(link, chat_id, { ...about, op: 'add', prev: [add] });
  const { kind, role, prev, ts, sig } = join;
  await applicant.post('/join', { invitation: join.author, ops: [{ chat_id, kind, role, prev, ts, sig }] });

  const leave = await signedOp(applicant, chat_id, { ...about, op: 'remove', prev: [join.op_id] });

  assert.equal(await reupload(await apiOf(eve, node), leave), 'not_member');
});

test('a member’s thief who locks out first stays out, and gets no key in her groups after her return', async () => {
  const [dora, finn] = [await member('Dora'), await member('Finn')];
  const old = addressOf(dora);
  const group = await dora.groups.create('group', 'Hers', [addressOf(finn)]);
  await say(await dialog(dora, finn), 'Before');
  const thief = await restored(dora, node);
  await connected(thief);
  const chat = await openGroup(finn, group);

  await thief.lostDevice.lockOut();

  const named = await until(
    () => chat.members.value.find(({ person, role }) => role === 'admin' && person.address !== old),
    'his key',
  );
  await assert.rejects(follow(thief, await ada.links.forNetwork()));
  await follow(dora, await admin.replace(old));
  await messageIn(await dialog(dora, finn), 'Before');
  await until(async () => (await finn.people.lookUp(old)).replaced, 'that Finn knows');
  await idle(finn);
  await say(await openGroup(finn, group), 'Secret');
  assert.ok(!(await granteesIn(group, finn)).includes(named.person.address));
});

async function opsOf(api: Api, id: ChatId) {
  return (await api.get<any>(`/groups/${id}/ops?limit=500`)).ops;
}

test('a thief’s key that is superseded causes a new shared chat key', async () => {
  const [eva, finn] = [await member('Eva'), await member('Finn')];
  const group = await eva.groups.create('group', 'Hers', [addressOf(finn)], true);
  const thief = await restored(eva, node);
  await connected(thief);
  await thief.lostDevice.lockOut();
  const api = await apiOf(finn, node);
  const sharedState = async () =>
    groupAudience(resolved(await opsOf(api, group))!, keyChangesOf(roster, await opsOf(api, roster))).states.shared;
  const link = await admin.replace(addressOf(eva));
  const before = await sharedState();

  await follow(eva, link);

  assert.notEqual(await sharedState(), before);
});

test('an admin’s thief cannot confirm his own succession by a second link', async () => {
  const thief = await newAdmin('Kim', ada);
  const old = addressOf(thief);
  await lockOutAndReturn(thief);
  const api = await apiOf(thief, node);
  const link = api.signedBy(keySigner(newPrivateKey(random)));
  const { heads } = await api.get<any>(`/groups/${roster}/invitations?limit=1`);
  const add = { op: 'add', kind: 'network' } as const;
  const replaces = writeTerms({ replaces: unhex(old) });
  const sent = await sendOps(
    api,
    roster,
    [{ ...add, target: link.signer.address, role: 'invitation', terms: replaces }],
    heads,
  );
  const terms = writeTerms({ consent: await consentOf(api.signer, roster, old) });

  await reupload(
    api,
    await signedOp(link, roster, {
      ...add,
      target: addressOf(thief),
      role: 'member',
      prev: [sent.at(-1)!.op_id],
      terms,
    }),
  );

  assert.deepEqual(keyChangesOf(roster, await opsOf(api, roster))!.nextOf(old), { next: addressOf(thief) });
});

test('a waiting device returns although the response to its join was lost, and the admin has made another link', async context => {
  const ines = await member('Ines');
  const old = addressOf(ines);
  await ines.lostDevice.lockOut();
  const link = await admin.replace(old);
  const { fetch } = globalThis;
  const lossy = context.mock.method(globalThis, 'fetch', async (...request: Parameters<typeof fetch>) => {
    const response = await fetch(...request);
    return (request[0] as string).includes('/join')
      ? Promise.reject(new TypeError('the connection is lost'))
      : response;
  });
  await assert.rejects(follow(ines, link));
  lossy.mock.restore();

  await follow(ines, await admin.replace(old));

  assert.notEqual(addressOf(ines), old);
});

for (const fields of [
  { op: 'configure', role: 'member' },
  { op: 'add', role: 'admin' },
] as const)
  test(`an admin locks out although her thief keeps signing an op "${fields.op}"`, async () => {
    const owner = await newAdmin('Uma', ada);
    const old = addressOf(owner);
    const thief = await apiOf(owner, node);
    const { fetch } = globalThis;
    // His op arrives just before each of her leaves.
    globalThis.fetch = async (url, init) => {
      if ((url as string).includes(`${roster}/ops`) && (init?.body as string | undefined)?.includes('"remove"')) {
        const { heads } = await thief.get<any>(`/groups/${roster}/invitations?limit=1`);
        await sendOps(thief, roster, [{ ...fields, target: old, kind: 'network' }], heads);
      }
      return fetch(url, init);
    };

    await lockOutAndReturn(owner).finally(() => (globalThis.fetch = fetch));

    await assert.rejects(thief.get('/network'), { code: 'not_invited' });
    assert.equal(
      keyChangesOf(roster, await opsOf(await apiOf(owner, node), roster))!.nextOf(old).next,
      addressOf(owner),
    );
  });

test('a malformed notice of a moved group does not survive as a text', async () => {
  const [gus, hal] = [await member('Gus'), await member('Hal')];
  const group = { id: await gus.groups.create('group', 'Crew', [addressOf(hal)]), kind: 'group' } as const;
  const chat = await openGroup(gus, group.id);
  await say(await openGroup(hal, group.id), 'Hello');
  const writer = writerOf(await apiOf(hal, node), secretOf(entropyOf((await hal.account.words()).first!)));
  const [key] = (await keysIn(await recordsOf(writer.api, group, writer.address), writer)).values();

  await postSealed(writer, group, key!, 'Disguised insult', MOVED);
  await postSealed(writer, group, key!, 'Ordinary insult');

  await chat.delete([(await messageIn(chat, 'Ordinary insult')).id]);
  await gone(chat, 'Ordinary insult');
  assert.ok(!texts(chat).includes('Disguised insult'));
});

test('a device with a flooded roster admits no new reader, and recovers after an admin’s next op', async () => {
  const first = await member('Ivo');
  await say(await inGeneral(first), 'Hello');
  const link = await ada.links.forNetwork();
  const address = addressOf(first);
  await closeTabs(first);
  const device = await Device.open(env, databaseOf(first), new URL(node), () => undefined);
  await deviceConnected(device);
  await device.user.value!.roster.refresh();
  // Stored directly, since signing and verifying so many ops would take minutes.
  await device.store.tables.group.change(roster, old => {
    const join = old!.ops.findLast(({ target }) => target === address)!;
    const junk = Array.from({ length: MAX_OPS + 1 }, (_, i) => ({ ...join, op_id: `${i}`, target: `${i}` }));
    return { ...old!, ops: [...old!.ops, ...junk] };
  });
  device.user.value!.stop();
  device.store.db.close();
  device.store.tabs.close();
  const kai = await newcomer('Kai', link);
  await inGeneral(kai);
  const ivo = await browser(node, databaseOf(first));
  await connected(ivo);
  const chat = await inGeneral(ivo);
  const grantsOfIvo = async () => {
    const grants = await recordsOf(await apiOf(kai, node), { id: general, kind: 'group' }, addressOf(kai));
    return grants.filter(({ author }) => author === address);
  };

  await say(chat, 'During the flood');
  assert.deepEqual(await grantsOfIvo(), []);
  await ada.links.revoke(await ada.links.forNetwork());

  await until(async () => (await storedIn(ivo)).length < MAX_OPS * 100, 'the pruned roster');
  await say(chat, 'After the flood');
  await messageIn(await inGeneral(kai), 'After the flood');
  await closeTabs(ivo);
  const db = await Database.open(env, databaseOf(first), () => undefined);
  const stored = (await db.get('group', roster))!.value.ops;
  db.close();
  assert.ok(keyChangesOf(roster, stored)!.isMember(addressOf(kai)));
});

test('an admin whom the thief has appointed cannot remove the owner after her lock-out, but she can remove him', async () => {
  const mallory = await member('Mallory');
  const accomplice = addressOf(mallory);
  const group = await ada.groups.create('group', 'Board', []);
  await ada.groups.add(group, [accomplice], 'admin');
  await admin.setRole(accomplice, 'admin');
  await until(() => mallory.network.value?.role === 'admin' && rowOf(mallory, group)?.role === 'admin', 'his roles');

  await lockOutAndReturn(ada);

  await until(() => rowOf(ada, group)?.role === 'admin', 'the role of her new key');
  await assert.rejects(mallory.groups.remove(group, addressOf(ada)), /senior_admin|not_admin/);
  await assert.rejects((await mallory.admin()).remove(addressOf(ada)), /senior_admin|not_admin/);
  await ada.groups.remove(group, accomplice);
  await (await ada.admin()).remove(accomplice);
});

test('a replaced key writes nothing through a partitioned node', async () => {
  const [a, b] = await privateNetwork(new Node('a'), new Node('b'));
  const lea = await newcomer('Lea', { url: a.firstLink });
  await until(() => lea.network.value?.role === 'admin', 'her role');
  const link = await lea.links.forNetwork();
  await converged(a, b);
  const stolen = await newcomer('Mia', link, b.url);
  await converged(a, b);
  const group = await lea.groups.create('group', 'Board', [addressOf(stolen)]);
  const direct = await dialog(lea, stolen);
  await say(direct, 'Hello');
  const hers = await openGroup(stolen, group);
  await say(hers, 'Account 1111');
  await converged(a, b);
  const peer = b.peerAddress.split('/').at(-1)!;
  await a.ask('block', peer);
  await newcomer('Mia', await (await lea.admin()).replace(addressOf(stolen)));
  await until(async () => (await lea.people.lookUp(addressOf(stolen))).replaced, 'that Lea knows');

  await hers.edit(hers.messages.value.at(-1)!.id, { text: 'Thief: edit' });
  await say(hers, 'Thief: group');
  await say(await dialog(stolen, lea), 'Thief: dialog');
  await a.ask('unblock', peer);
  await a.ask('dial', b.peerAddress);
  await converged(a, b);

  const shown = [];
  for (const id of [group, direct.id]) {
    await lea.open(id);
    await idle(lea);
    shown.push(...texts(lea.opened.value!));
  }
  assert.ok(shown.includes('Account 1111'));
  assert.doesNotMatch(shown.join(), /Thief/);
});
