/** Links to groups, at a node that has no private network. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, test, type TestContext } from 'node:test';
import { Device } from 'engine/device';
import { AccountActions } from 'engine/features/actions/account';
import { GroupActions } from 'engine/features/actions/groups';
import { AdminActions } from 'engine/features/network/admin';
import { Housekeeping } from 'engine/features/housekeeping/housekeeping';
import { JoinLink } from 'engine/features/network/link';
import { LinkActions } from 'engine/features/network/links';
import type { Op } from 'engine/protocol/group';
import { hlcAt } from 'engine/protocol/records';
import { MAX_OPS } from 'engine/protocol/rules/resolve';
import { Api } from 'engine/sync/node/api';
import { signOp } from 'engine/sync/op-sender';
import type { Chat, Parley } from 'model';
import { env } from '../../../support/environment';
import {
  addressOf,
  browser,
  closeAll,
  deviceConnected,
  localNode,
  openGroup,
  person,
  rowOf,
  say,
  texts,
} from '../../../support/people';
import { apiOf, codeOf, joinQuietly, newcomer } from '../../../support/private-network';
import { startProxy } from '../../../support/proxy';
import { eventually, until } from '../../../support/wait.mjs';

after(closeAll);

const names = (chat: Chat): string[] => chat.members.value.map(({ person }) => person.name);
const inParallel = <T>(length: number, work: () => Promise<T>) => Promise.all(Array.from({ length }, work));

async function groupWithLink(ada: Parley, uses = 100) {
  const id = await ada.groups.create('group', 'Rowing club', []);
  return { id, link: await ada.links.forGroup(id, { uses }), chat: await openGroup(ada, id) };
}

/** A node that answers as the test says, and otherwise as the honest one. */
async function lyingNode(context: TestContext) {
  const answers = new Map<string, unknown>();
  const paths: string[] = [];
  const proxy = await startProxy(localNode, ({ url = '' }, response) => {
    const answer = answers.get(url.split('?')[0]!);
    paths.push(url);
    if (answer) response.end(JSON.stringify(answer));
    return answer !== undefined;
  });
  context.after(() => proxy.close());
  return { url: proxy.url, answers, paths };
}

test('a newcomer joins a group by its link, and both write encrypted at once', async () => {
  const ada = await person('Ada');
  const { id, link, chat } = await groupWithLink(ada);
  const mara = await browser();
  await until(() => mara.access.value, 'who may use the node');

  const { inviter, ...preview } = await mara.joining.look(codeOf(link));
  assert.deepEqual(preview, { leadsTo: 'group', title: 'Rowing club', members: 1, chat: id, joined: false });
  assert.deepEqual([inviter?.name, mara.phase.value], ['Ada', 'welcome']);
  assert.equal(await mara.joining.join(codeOf(link), 'Mara'), id);

  await eventually(() => assert.deepEqual([mara.conversations.value.length, mara.requests.value.length], [1, 0]));
  await eventually(() =>
    assert.deepEqual([rowOf(mara, id)!.last!.own, rowOf(mara, id)!.last!.content.type], [true, 'member']),
  );
  await until(() => names(chat).join() === 'Ada,Mara', 'that Ada sees her name');
  const hers = await openGroup(mara, id);
  await say(chat, 'Welcome');
  await say(hers, 'Thanks');
  for (const one of [chat, hers]) await until(() => texts(one).join() === 'member,member,Welcome,Thanks', 'both texts');
  await eventually(() => {
    const { author, content } = chat.messages.value[1]!;
    assert.deepEqual(
      [author.name, content],
      ['Mara', { type: 'member', change: 'joined', whom: chat.members.value[0]!.person }],
    );
  });
  await eventually(() => assert.equal(chat.members.value[1]!.addedBy.name, 'Ada'));
  await eventually(() => assert.deepEqual(chat.conversation.value.encryption, { state: 'encrypted', without: [] }));
  await eventually(async () => {
    const [listed] = await ada.links.list(id);
    assert.deepEqual([listed!.url, listed!.used, listed!.joined[0]!.name], [link.url, 1, 'Mara']);
  });

  await mara.groups.leave(id);
  await until(() => chat.members.value.length === 1, 'that she has left');
});

test('a link that is used up says whom to ask and creates no account, but still opens the chat for a member', async () => {
  const ada = await person('Ada');
  const { id, link } = await groupWithLink(ada, 1);
  const [mara, late] = [await newcomer('Mara', link), await browser()];

  const problem = { code: 'link_ended', reason: 'used_up', ask: { address: addressOf(ada), name: 'Ada' } };
  await assert.rejects(late.joining.look(codeOf(link)), { problem });
  await assert.rejects(late.joining.join(codeOf(link), 'Late'), { problem });
  assert.equal(late.phase.value, 'welcome');
  assert.equal((await mara.joining.look(codeOf(link))).joined, true);
  assert.equal(await mara.joining.join(codeOf(link)), id);
  const unknown = JoinLink.derive(new Uint8Array(32), 'group', id, 1).url('');
  await assert.rejects(late.joining.look(codeOf({ url: unknown })), { problem: { code: 'link_invalid' } });
});

test('a revocation keeps all who came, also more than one op can name; throwing out keeps none', async () => {
  const ada = await person('Ada');
  const { id, link, chat } = await groupWithLink(ada);
  const leaked = await ada.links.forGroup(id);
  await inParallel(35, () => joinQuietly(link));
  await inParallel(3, () => joinQuietly(leaked));

  await ada.links.revoke(link);
  assert.equal(chat.members.value.length, 39);
  await ada.links.revoke(leaked, { removeInvitees: true });

  assert.equal(chat.members.value.length, 36);
  assert.deepEqual(await ada.links.list(id), []);
  await assert.rejects(
    (await browser()).joining.look(codeOf(link)),
    ({ problem }: any) => problem.reason === 'revoked',
  );
});

test('somebody who came by a link can be removed, and cannot come back by it', async () => {
  const ada = await person('Ada');
  const { id, link, chat } = await groupWithLink(ada);
  const mara = await newcomer('Mara', link);

  await ada.groups.remove(id, addressOf(mara));

  await until(() => !rowOf(mara, id)?.role, 'that she is out');
  await assert.rejects(mara.joining.join(codeOf(link)), ({ problem }: any) => problem.reason === 'removed');
  assert.equal(chat.members.value.length, 1);
});

test('an undo keeps those who came by the admin’s link before its time', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const id = await ada.groups.create('group', 'Rowing club', []);
  await ada.groups.add(id, [addressOf(ben)], 'admin');
  await openGroup(ben, id);
  const link = await ben.links.forGroup(id);
  const early = await joinQuietly(link);
  const chat = await openGroup(ada, id);
  await until(() => chat.members.value.length === 3, 'the first');
  const since = Date.now() + 1;
  const late = await joinQuietly(link);

  const undo = await ada.groups.undo(id, addressOf(ben), since);
  assert.deepEqual(
    undo.gone.map(({ address }) => address),
    [addressOf(ben), late],
  );
  await undo.apply();

  await eventually(() =>
    assert.deepEqual(
      chat.members.value.map(({ person }) => person.address),
      [addressOf(ada), early],
    ),
  );
});

/** An admin whose engine the test can reach into. */
async function adminInside(context: TestContext) {
  const device = await Device.open(env, randomUUID(), new URL(localNode), () => undefined);
  context.after(() => device.remove());
  await new AccountActions(device).start('Ada');
  const user = device.user.value!;
  await deviceConnected(device);
  const id = await new GroupActions(() => user).create('group', 'Rowing club', []);
  return { user, id, links: new LinkActions(user), tables: device.store.tables };
}

test('an admin revokes a link an hour after it has ended, but names no more than 200 joins a day unasked', async context => {
  const { user, id, links, tables } = await adminInside(context);
  const [live, first, second] = [
    await links.forGroup(id),
    await links.forGroup(id, { uses: 1 }),
    await links.forGroup(id, { uses: 2 }),
  ];
  for (const link of [first, second, second]) await joinQuietly(link);
  const cleanUpIn = async (minutes: number) => {
    await user.groups.refresh(id);
    await new Housekeeping(user, id, Date.now() + minutes * 60_000).run();
    return (await links.list(id)).map(link => link.id);
  };
  await tables.network.change('current', old => ({ ...old, named: { since: Date.now(), count: 199 } }));

  assert.equal((await cleanUpIn(50)).length, 3);
  assert.deepEqual(await cleanUpIn(70), [second.id, live.id]);
  await assert.rejects(links.revoke(second), { problem: { code: 'many_joins', count: 202 } });
  await links.revoke(second, true);
  assert.equal(tables.members.get(id)!.length, 4);
});

test('a group that a link has flooded works again when the link is revoked', async context => {
  const { user, id, links, tables } = await adminInside(context);
  const link = await links.forGroup(id);
  const { ops } = await user.groups.refresh(id);
  // Stored directly, since signing and verifying so many ops would take a minute.
  const join = { ...ops[1]!, author: link.id, role: 'member', prev: [ops[1]!.op_id] } as const;
  const flood = Array.from({ length: MAX_OPS }, (_, i): Op => ({ ...join, op_id: `${i}`, target: `${i}` }));
  await tables.group.change(id, old => ({ ...old!, ops: [...ops, ...flood] }));
  await assert.rejects(user.groups.current(id), { problem: { code: 'group_too_large' } });

  await new AdminActions(user).revokeLink(link, { removeInvitees: true });

  assert.equal((await user.groups.current(id)).memberships.length, 1);
});

test('a leave that names ops which the node does not list takes effect, and is no withholding', async context => {
  const node = await lyingNode(context);
  const [ada, eve] = await Promise.all([person('Ada', node.url), person('Eve')]);
  const id = await ada.groups.create('group', 'Rowing club', [addressOf(eve)]);
  const chat = await openGroup(ada, id);
  const api = await apiOf(eve, localNode);
  const page = await api.get<{ heads: string[]; ops: unknown[] }>(`/groups/${id}/ops`);
  const author = addressOf(eve);
  const prev = [...page.heads, 'f'.repeat(64)];
  const { id: op_id, signed } = await signOp(api, id, {
    op: 'remove',
    target: author,
    role: 'member',
    kind: 'group',
    prev,
  });
  const leave = { ...signed, op_id, author, hlc: hlcAt(signed.ts), origin: (await api.node()).peer_id };
  node.answers.set(`/groups/${id}/ops`, { ...page, ops: [...page.ops, leave, ...page.ops] });

  await say(chat, 'not for Eve');

  assert.equal(chat.messages.value.at(-1)!.delivery!.state, 'sent');
  await eventually(() => assert.deepEqual(names(chat), ['Ada']));
});

test('a lying node cannot lead a link into another group, or to another person', async context => {
  const node = await lyingNode(context);
  const [ada, eve] = await Promise.all([person('Ada'), person('Eve')]);
  const [real, trap] = [await groupWithLink(ada), await groupWithLink(eve)];
  const { signer, lead } = JoinLink.parse(codeOf(trap.link));
  const offer = await new Api(env, localNode, signer).get<any>(`/invitation?group=${lead}`);
  const asNetwork = { ...offer, group: null, network: { ...offer.group, kind: 'network' } };
  const linkTo = (form: 'person' | 'network', to: string) => ({
    url: JoinLink.derive(new Uint8Array(32), form, to, 1).url(''),
  });
  const mara = await browser(node.url);

  for (const [link, answer] of [
    [real.link, offer],
    [real.link, asNetwork],
    [linkTo('person', addressOf(ada)), asNetwork],
    [linkTo('network', real.id), asNetwork],
  ]) {
    node.answers.set('/invitation', answer);
    await assert.rejects(mara.joining.look(codeOf(link)), { problem: { code: 'link_invalid' } });
    await assert.rejects(mara.joining.join(codeOf(link), 'Mara'), { problem: { code: 'link_invalid' } });
  }
  const identity = { ...offer.inviter.identity, address: addressOf(ada) };
  node.answers.set('/invitation', { ...asNetwork, inviter: { address: addressOf(ada), identity } });
  assert.equal((await mara.joining.look(codeOf(linkTo('person', addressOf(ada))))).inviter!.name, '');

  assert.equal(mara.phase.value, 'welcome');
  assert.deepEqual([...new Set(node.paths.map(path => path.split('?')[0]!))].sort(), ['/invitation', '/node']);
  assert.ok(!node.paths.join().includes(codeOf(real.link)));
});

for (const field of ['heads', 'own_adds', 'unseen'])
  test(`attack: a forged id in ${field} is not signed`, async context => {
    const forged = 'f'.repeat(64);
    const posted: string[] = [];
    let listing: object | undefined;
    const proxy = await startProxy(localNode, async (request, response) => {
      if (listing && request.url!.includes('/invitations')) return Boolean(response.end(JSON.stringify(listing)));
      if (!listing || !request.url!.endsWith('/ops')) return false;
      posted.push((await request.toArray()).join(''));
      return Boolean(response.writeHead(409).end(JSON.stringify({ code: 'stale_prev', [field]: [forged] })));
    });
    context.after(() => proxy.close());
    const ada = await person('Ada', proxy.url);
    const { id, link } = await groupWithLink(ada);
    listing = { ...(await (await apiOf(ada, localNode)).get<object>(`/groups/${id}/invitations`)), [field]: [forged] };

    const refusal = await ada.links.revoke(link, { removeInvitees: field === 'own_adds' }).catch(e => e);

    assert.ok(!posted.join().includes(forged));
    assert.equal(refusal.problem.code, 'node_withholds');
  });
