/** Attempts to add a reader whom the members do not notice. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { uint } from 'engine/base/bytes';
import { DAY, MINUTE } from 'engine/base/time';
import { groupId, hlcAt, opContent, type OpFields, opId } from 'engine/protocol/records';
import { keySigner, newPrivateKey } from 'engine/protocol/signing';
import { writeTerms } from 'engine/protocol/terms';
import { Api } from 'engine/sync/node/api';
import type { Address, Chat, ChatId, Parley } from 'model';
import { env, random } from '../../../support/environment';
import { Node, privateNetwork } from '../../../support/nodes.mjs';
import { addressOf, closeAll, environmentOf, openGroup, restored, rowOf, say } from '../../../support/people';
import { apiOf, changeKey, joinQuietly, newAdmin, newcomer } from '../../../support/private-network';
import { reupload, signedOp } from '../../../support/raw-records';
import { eventually, idle, until } from '../../../support/wait.mjs';

const [server] = await privateNetwork(new Node('first', { PARLEY_FIRST_GROUP: 'General' }));
const node = server.url;
const LONG_AGO = Date.now() - 40 * DAY;

let ada: Parley;
let ben: Parley;
let asAda: Api;
let asBen: Api;
let asNode: Api;
let roster: ChatId;

before(async () => {
  ada = await newcomer('Ada', { url: server.firstLink });
  await until(() => ada.network.value?.role === 'admin', 'that she is an admin');
  ben = await newcomer('Ben', await ada.links.forNetwork());
  [asAda, asBen] = [await apiOf(ada, node), await apiOf(ben, node)];
  const secret = readFileSync(`${server.data}/node.key`).subarray(-32);
  asNode = new Api(env, node, keySigner(secret));
  roster = (await asAda.get<{ id: ChatId }>('/network')).id;
});
after(closeAll);

const newSpy = async () => joinQuietly(await ada.links.forNetwork());

const headsOf = async (chat: ChatId) => (await asAda.get<{ heads: string[] }>(`/groups/${chat}/ops?limit=1`)).heads;

/** Uploads an op with any date. It is an add unless `fields` say otherwise. */
async function upload(author: Api, chat: ChatId, target: Address, fields: Partial<OpFields> = {}, ts = LONG_AGO) {
  const kind = chat === roster ? 'network' : 'group';
  const op: OpFields = { op: 'add', target, role: 'member', kind, prev: await headsOf(chat), ...fields };
  const [content, { peer_id: origin }, { address }] = [opContent(chat, op), await asAda.node(), author.signer];
  const signature = await author.sign({ record: 'member', content }, ts, origin);
  const ids = { chat_id: chat, op_id: opId(address, ts, content), author: address, origin };
  const ops = [{ ...op, ...signature, ...ids, ts, hlc: hlcAt(ts) }];
  const { results } = await asAda.post<{ results: { status: string }[] }>('/records', { ops });
  assert.equal(results[0]!.status, 'accepted', JSON.stringify(results));
}

/** The texts, and the lines about one person. */
const story = (chat: Chat, about: Address): string[] =>
  chat.messages.value.flatMap(({ author, content }) => {
    if (content.type === 'text') return content.text;
    return content.type === 'member' && (content.whom ?? author).address === about ? content.change : [];
  });

const shows = (chat: Chat, about: Address, ...lines: string[]) =>
  eventually(() => assert.deepEqual(story(chat, about), lines));

const memberOf = (chat: Chat, one: Address) => chat.members.value.find(({ person }) => person.address === one);

/** Ada's group, in which Ben is an admin too. */
async function board(...members: Address[]): Promise<Chat> {
  const id = await ada.groups.create('group', 'Board', members);
  await ada.groups.add(id, [addressOf(ben)], 'admin');
  await until(() => rowOf(ben, id)?.role === 'admin', 'his role');
  const chat = await openGroup(ada, id);
  await say(chat, 'hello');
  return chat;
}

async function listedGroup(): Promise<Chat> {
  const chat = await openGroup(ada, await ada.listed.create('group', 'Juniors', true));
  await say(chat, 'hello');
  return chat;
}

test('a backdated add is shown after what the user has read', async () => {
  const [chat, spy] = [await board(), await newSpy()];

  await upload(asBen, chat.id, spy);

  await shows(chat, spy, 'hello', 'added');
});

test('an undo reverts a backdated add, whose line stays', async () => {
  const [chat, spy] = [await board(), await newSpy()];
  await upload(asBen, chat.id, spy);

  await (await ada.groups.undo(chat.id, addressOf(ben), Date.now() - DAY)).apply();

  assert.ok(!memberOf(chat, spy));
  await shows(chat, spy, 'hello', 'added', 'lost_access');
});

test('an undo on a new device offers everybody whom the admin has let in', async () => {
  const [chat, spy] = [await board(), await newSpy()];
  await upload(asBen, chat.id, spy);
  const laptop = await restored(ada, node);
  const there = await openGroup(laptop, chat.id);

  const undo = await laptop.groups.undo(chat.id, addressOf(ben), Date.now() - DAY);

  assert.deepEqual(
    undo.staying.map(({ address }) => address),
    [spy],
  );
  await undo.apply([spy]);
  assert.ok(!memberOf(there, spy));
  await laptop.account.remove();
});

test('an undo in the roster reverts a backdated add', async () => {
  const [kim, spy] = [await newAdmin('Kim', ada), keySigner(newPrivateKey(random))];
  await upload(await apiOf(kim, node), roster, spy.address);

  await (await ada.admin()).replace(addressOf(kim), { remove: [], undoSince: Date.now() - DAY });

  await assert.rejects(new Api(env, node, spy).get('/conversations'), { code: 'not_invited' });
});

test('an accomplice who adds himself with an earlier date is still listed as let in', async () => {
  const [lou, spy] = [await newAdmin('Lou', ada), keySigner(newPrivateKey(random))];
  await upload(await apiOf(lou, node), roster, spy.address, { role: 'admin' }, Date.now());
  await upload(new Api(env, node, spy), roster, spy.address, { role: 'admin' });

  const { invitees } = await (await ada.admin()).lostAccount(addressOf(lou));

  assert.deepEqual(
    invitees.map(({ person }) => person.address),
    [spy.address],
  );
});

test('a lock-out lists everybody whom the old key has let in, however long ago', async () => {
  const [nia, spy] = [await newcomer('Nia', await ada.links.forNetwork()), await newSpy()];
  const id = await nia.groups.create('group', 'Hers', [addressOf(ada)]);
  await upload(await apiOf(nia, node), id, spy);
  await changeKey(nia, ada);
  await until(() => rowOf(nia, id)?.role === 'admin', 'her role');
  await idle(nia);
  environmentOf(nia).aheadMs = 40 * DAY;

  const added = await nia.lostDevice.added();

  assert.ok(added.some(({ person }) => person.address === spy));
  await nia.account.remove();
});

test('a listed group shows whom its node adds and removes', async () => {
  const [chat, spy] = [await listedGroup(), await newSpy()];

  await upload(asNode, chat.id, spy);
  await until(() => memberOf(chat, spy), 'the spy');
  await upload(asNode, chat.id, spy, { op: 'remove' });

  await shows(chat, spy, 'hello', 'joined', 'lost_access');
});

test('the node of a listed group cannot change its title, timer or history', async () => {
  const [chat, spy] = [await listedGroup(), await newSpy()];
  await chat.setTimer(3600);

  const terms = writeTerms({ timer: uint(0, 4), history: uint(0, 1) });
  await upload(asNode, chat.id, asNode.signer.address, { op: 'set_title', title: 'Mine', terms });
  await ada.groups.add(chat.id, [spy]);

  const { title, timer, history } = chat.conversation.value;
  assert.deepEqual([title, timer, history], ['Juniors', 3600, true]);
});

test('a creator cannot pass a change of settings off as the first title of an undated create', async () => {
  const [creator, nonce] = [addressOf(ada), '11'.repeat(16)];
  const id = groupId(creator, 'group', nonce);
  await reupload(
    asAda,
    await signedOp(asAda, id, { op: 'create', target: creator, role: 'admin', kind: 'group', nonce }, 0),
  );
  const prev = await headsOf(id);
  await upload(asAda, id, addressOf(ben), {}, Date.now());
  const chat = await openGroup(ben, id);

  await upload(asAda, id, creator, { op: 'set_title', title: '', prev, terms: writeTerms({ history: uint(1, 1) }) });

  await until(
    () => chat.messages.value.some(({ content }) => content.type === 'history'),
    'the line about the history',
  );
});

test('admins are asked about a member whom a concurrent add brings back', async () => {
  const spy = await newSpy();
  const chat = await board(spy);
  const prev = await headsOf(chat.id);
  await ada.groups.remove(chat.id, spy);

  await upload(asBen, chat.id, spy, { prev });

  await shows(chat, spy, 'added', 'hello', 'removed', 'added');
  assert.ok(memberOf(chat, spy)!.hasReturned);
  await ada.groups.remove(chat.id, spy);
  await ada.groups.add(chat.id, [spy]);
  assert.ok(!memberOf(chat, spy)!.hasReturned);
});

test('a voided removal gets a line, and admins are asked until they answer', async () => {
  const spy = await newSpy();
  const chat = await board(spy);
  const prev = await headsOf(chat.id);
  await ben.groups.remove(chat.id, spy);
  await until(() => !memberOf(chat, spy), 'the removal');

  await upload(asAda, chat.id, addressOf(ben), { prev });

  await shows(chat, spy, 'added', 'hello', 'removed', 'gained_access');
  assert.ok(memberOf(chat, spy)!.hasReturned);
  await ada.groups.keep(chat.id, [spy]);
  assert.ok(!memberOf(chat, spy)!.hasReturned);
});

test('a member who becomes a reader through the roster gets a line', async () => {
  const [chat, spy] = [await listedGroup(), keySigner(newPrivateKey(random)).address];
  await upload(asNode, chat.id, spy, {}, Date.now());
  await until(() => memberOf(chat, spy), 'the spy');
  await say(chat, 'later');
  environmentOf(ada).aheadMs = 2 * MINUTE;

  await upload(asAda, roster, spy);

  await shows(chat, spy, 'hello', 'joined', 'later', 'gained_access');
});
