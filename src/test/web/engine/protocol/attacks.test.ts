import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { after, test, type TestContext } from 'node:test';
import { signal } from '@preact/signals';
import { AccountActions } from 'engine/features/actions/account';
import { Api, Unreachable } from 'engine/sync/node/api';
import { base64, concat, hex, Malformed, unbase64, utf8 } from 'engine/base/bytes';
import { Device } from 'engine/device';
import { sealBox } from 'engine/protocol/e2ee/hpke';
import { derive, PUBLIC_KEY_BYTES } from 'engine/protocol/e2ee/keys';
import { readEvents } from 'engine/sync/node/events';
import { encodeIdentity, NO_IDENTITY, withName } from 'engine/protocol/identity';
import { parseCode } from 'engine/features/keys/device-code';
import { isMisleading, reserveNames, skeleton } from 'engine/protocol/names';
import { dialogId, identityContent, messageContent, messageId } from 'engine/protocol/records';
import { keySigner, newPrivateKey } from 'engine/protocol/signing';
import {
  checkIdentity,
  checkMessage,
  checkOp,
  checkSignal,
  type WireConversation,
  type WireIdentity,
  type WireMessage,
  type WireOp,
} from 'engine/protocol/wire';
import type { Address, Chat, Parley, Refusal } from 'model';
import { recordsOf } from '../../support/dialogs';
import { env, random } from '../../support/environment';
import { startProxy } from '../../support/proxy';
import {
  browser,
  closeAll,
  deviceConnected,
  dialog,
  environmentOf,
  localNode,
  person,
  previewIn,
  restored,
  signingKeyOf,
  texts,
} from '../../support/people';
import { eventually, idle, until } from '../../support/wait.mjs';

after(closeAll);

const stranger = (): Api => new Api(env, localNode, keySigner(newPrivateKey(random)));
const contentOf = (message: Pick<WireMessage, 'chat_id' | 'kind' | 'peer' | 'msg_type' | 'text'>) =>
  messageContent({ ...message, control: new Uint8Array() });

/** A correctly signed message that no honest node has. */
const signed = (by: Api, peer: Address, text: string, ts?: number): Promise<WireMessage> =>
  signedIn({ chat_id: dialogId(by.signer.address, peer), kind: 'dm', peer }, by, text, ts);

async function signedIn(
  chat: Pick<WireMessage, 'chat_id' | 'kind' | 'peer'>,
  by: Api,
  text: string,
  ts = Date.now(),
): Promise<WireMessage> {
  const author = by.signer.address;
  const fields = { ...chat, msg_type: 0, text };
  const { peer_id: node } = await by.node();
  const { sig, sig_version } = await by.sign({ record: 'message', content: contentOf(fields) }, ts, node);
  const msg_id = messageId(author, ts, contentOf(fields));
  return { ...fields, author, msg_id, ts, hlc: String(BigInt(ts) << 16n), origin: node, sig, sig_version };
}

async function say(by: Api, peer: Address, text: string): Promise<void> {
  const content = contentOf({ chat_id: dialogId(by.signer.address, peer), kind: 'dm', peer, msg_type: 0, text });
  await by.write(await by.prepare('POST', `/dialogs/${peer}/messages`, { text }, 'message', content));
}

/**
 * A person whose node sends the events, and gives the answers, that a test makes up; a string is an error's code. `api`
 * asks the honest node in her name.
 */
async function victim(context: TestContext) {
  const answers = new Map<string, unknown>();
  let events: ServerResponse | undefined;
  const tell = (type: string, data: string) => events!.write(`event: ${type}\ndata: ${data}\n\n`);
  const link = await startProxy(localNode, ({ url = '' }, response) => {
    if (url.startsWith('/events')) {
      events = response.writeHead(200, { 'Content-Type': 'text/event-stream' });
      tell('ready', '{}');
      return true;
    }
    const [path = ''] = url.split('?');
    const answer = answers.get(path);
    if (typeof answer === 'string')
      response.writeHead(answer === 'not_found' ? 404 : 503).end(JSON.stringify({ code: answer }));
    else if (answer) response.end(JSON.stringify(answer));
    return answer !== undefined;
  });
  context.after(() => link.close());
  const ada = await person('Ada', link.url);
  const key = await signingKeyOf(ada);
  return { ada, address: ada.me.value!.address, tell, answers, api: new Api(env, localNode, keySigner(key)) };
}

test('a lying node cannot alter, repeat, redirect or forge a message', async context => {
  const { ada, address, tell } = await victim(context);
  const [ben, carl] = [stranger(), stranger()];
  await ada.open(await ada.people.dialog(ben.signer.address));
  const chat = ada.opened.value!;
  const real = await signed(ben, address, 'pay 10');
  const altered = { ...real, text: 'pay 99' };
  const forCarl = await signed(ben, carl.signer.address, 'for Carl');
  const lies = [
    altered,
    { ...altered, msg_id: messageId(real.author, real.ts, contentOf(altered)) },
    { ...real, msg_id: '1'.repeat(64) },
    forCarl,
    { ...forCarl, chat_id: real.chat_id, peer: address },
    { ...(await signed(ben, address, 'long ago')), hlc: '1' },
    { ...(await signed(carl, address, 'never signed')), sig: real.sig },
  ];

  for (const message of [...lies, real, real, await signed(ben, address, 'the end')])
    tell('message', JSON.stringify(message));

  await until(() => texts(chat).includes('the end'), 'the last message');
  assert.deepEqual(texts(chat), ['pay 10', 'the end']);
  const listed = [...ada.conversations.value, ...ada.requests.value];
  assert.deepEqual(
    listed.filter(({ id }) => id !== real.chat_id),
    [],
  );
});

test('an open chat shows a message that arrives late and is older than its first one', async context => {
  const { ada, address, tell } = await victim(context);
  const ben = stranger();
  await ada.open(await ada.people.dialog(ben.signer.address));
  const chat = ada.opened.value!;
  const now = Date.now();

  for (const message of [
    await signed(ben, address, 'second', now - 1_000),
    await signed(ben, address, 'first', now - 2_000),
    await signed(ben, address, 'third', now),
  ])
    tell('message', JSON.stringify(message));

  await until(() => texts(chat).includes('third'), 'the last message');
  assert.deepEqual(texts(chat), ['first', 'second', 'third']);
});

test('a lying node cannot replace a user’s encryption key with its own', async context => {
  const { ada, answers } = await victim(context);
  const [ben, eve] = [await person('Ben'), await person('Eve')];
  const { address } = ben.me.value!;
  const ofEve = await stranger().get<WireIdentity>(`/identity/${eve.me.value!.address}`);
  answers.set(`/identity/${address}`, { ...ofEve, address });
  answers.set('/identities', { identities: [{ ...ofEve, address }] });

  const chat = await dialog(ada, ben);
  await chat.send({ text: 'secret' });

  await until(() => ['failed', 'sent'].includes(chat.messages.value[0]?.delivery?.state ?? ''), 'the end of sending');
  assert.equal(chat.messages.value[0]!.delivery!.state, 'failed');
  assert.equal(chat.conversation.value.peer!.name, '');
});

const addressOf = (one: Parley): Address => one.me.value!.address;

async function openGroup(one: Parley, id: string): Promise<Chat> {
  await one.open(id);
  return one.opened.value!;
}

/** Sends a text; returns `sent`, or the code of the problem. */
async function send(chat: Chat, text: string): Promise<string> {
  const id = await chat.send({ text });
  const delivery = () => chat.messages.value.find(message => message.id === id)?.delivery;
  await until(() => delivery() && delivery()!.state !== 'waiting', 'the end of sending');
  const last = delivery()!;
  return last.state === 'failed' ? last.problem.code : last.state;
}

/** A group in which Ben has removed Cem. Ada has missed the event. */
async function missedRemoval(context: TestContext) {
  const [{ ada, address, ...node }, ben] = await Promise.all([victim(context), person('Ben')]);
  const cem = addressOf(await person('Cem'));
  const id = await ada.groups.create('group', 'Harbour crew', [cem]);
  await ada.groups.add(id, [addressOf(ben)], 'admin');
  const chat = await openGroup(ada, id);
  assert.equal(await send(chat, 'for all three'), 'sent');
  await ben.groups.remove(id, cem);
  return { ...node, ada, id, chat, remaining: [address, addressOf(ben)].sort() };
}

test('a removed member gets no key from somebody who missed the removal', async context => {
  const { chat, id, remaining, api } = await missedRemoval(context);

  assert.equal(await send(chat, 'not for Cem'), 'sent');

  const [grant] = await recordsOf(api, { id, kind: 'group' }, api.signer.address);
  assert.deepEqual(grant!.to, remaining);
});

test('a removed member stays out when somebody who missed the removal recreates the group', async context => {
  const { ada, id, remaining } = await missedRemoval(context);

  const next = await openGroup(ada, await ada.groups.recreate(id, []));

  assert.deepEqual(next.members.value.map(({ person }) => person.address).sort(), remaining);
});

test('a removed member leaves the list after a resync', async context => {
  const { chat, tell } = await missedRemoval(context);

  tell('resync', '{"reason":"unknown_cursor"}');
  tell('ready', '{}');

  await until(() => chat.members.value.length === 2, 'that Cem is out');
});

test('nothing is encrypted for a group while the node withholds one of its ops', async context => {
  const { chat, id, answers, api } = await missedRemoval(context);
  const page = await api.get<{ ops: unknown[] }>(`/groups/${id}/ops`);
  answers.set(`/groups/${id}/ops`, { ...page, ops: page.ops.slice(0, -1) });

  assert.equal(await send(chat, 'not for Cem'), 'node_withholds');
});

test('a lying node cannot show a message of a plain member in a channel', async context => {
  const { ada, tell } = await victim(context);
  const [member, admin] = [stranger(), stranger()];
  const id = await ada.groups.create('channel', 'Node news', [member.signer.address]);
  await ada.groups.add(id, [admin.signer.address], 'admin');
  const chat = await openGroup(ada, id);

  tell('message', JSON.stringify(await signedIn({ chat_id: id, kind: 'channel' }, member, 'by a member')));
  tell('message', JSON.stringify(await signedIn({ chat_id: id, kind: 'group' }, member, 'by a member, as in a group')));
  tell('message', JSON.stringify(await signedIn({ chat_id: id, kind: 'group' }, admin, 'by an admin, as in a group')));
  tell('message', JSON.stringify(await signedIn({ chat_id: id, kind: 'channel' }, admin, 'by an admin')));

  await until(() => texts(chat).includes('by an admin'), 'the last message');
  assert.deepEqual(
    texts(chat).filter(text => text !== 'member'),
    ['by an admin'],
  );
});

test('a lying node cannot show a group message of a stranger in a dialog', async context => {
  const { ada, address, tell, answers } = await victim(context);
  const ben = stranger();
  const chat = await openGroup(ada, await ada.people.dialog(ben.signer.address));
  answers.set(`/groups/${chat.id}/ops`, { heads: [], ops: [], next: null });

  tell('message', JSON.stringify(await signedIn({ chat_id: chat.id, kind: 'group' }, stranger(), 'by a stranger')));
  tell('message', JSON.stringify(await signed(ben, address, 'by Ben')));

  await until(() => texts(chat).includes('by Ben'), 'the last message');
  assert.deepEqual(texts(chat), ['by Ben']);
});

test('nothing is sent if the node answers with the identity of somebody else', async context => {
  const [{ ada, answers, api }, ben, eve] = await Promise.all([victim(context), person('Ben'), person('Eve')]);
  const ofEve = await api.get(`/identity/${addressOf(eve)}`);
  answers.set(`/identity/${addressOf(ben)}`, ofEve);
  answers.set('/identities', { identities: [ofEve] });

  assert.equal(await send(await dialog(ada, ben), 'secret'), 'refused');
});

test('a key that the node refused is published again, so that others can write', async context => {
  let refuses = true;
  const link = await startProxy(localNode, ({ method }, response) => {
    if (method !== 'PUT' || !refuses) return false;
    response.writeHead(401, { 'WWW-Authenticate': 'Parley' }).end('{"code":"wrong_node"}');
    return true;
  });
  context.after(() => link.close());
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben', link.url)]);
  assert.deepEqual(
    ben.problems.value.map(({ code }) => code),
    ['refused'],
  );

  refuses = false;
  await until(() => ben.problems.value.length === 0, 'that the key is published');

  assert.equal(await send(await dialog(ada, ben), 'secret'), 'sent');
});

/** Enters a code on a new device. Resolves when the device shows its digits. */
async function enter(code: string) {
  const device = await browser();
  const digits = signal('');
  const outcome = device.account
    .joinDevice(code, shown => (digits.value = shown))
    .then(
      () => 'joined',
      (e: Refusal) => e.problem.code,
    );
  await until(() => digits.value, 'the digits');
  return { device, digits: digits.value, outcome };
}

test('somebody who saw the code for a new device and asks first gets no keys', async () => {
  const offer = await (await person('Ada')).account.offerDevice();
  const thief = await enter(offer.code);
  await until(() => offer.state.value.step === 'asking', 'a device asks');
  const phone = await enter(offer.code);
  assert.notEqual(phone.digits, thief.digits);

  await offer.confirm();

  assert.deepEqual(offer.state.value, { step: 'ended', problem: { code: 'code_used_twice' } });
  assert.deepEqual([await thief.outcome, await phone.outcome], ['code_declined', 'code_declined']);
});

test('somebody who saw the code for a new device cannot give it other keys', async () => {
  const ada = await person('Ada');
  const offer = await ada.account.offerDevice();
  const phone = await enter(offer.code);
  const [none, code] = [new Uint8Array(), parseCode(offer.code)];
  const thief = new Api(env, localNode, keySigner(derive(none, code, 'device address', [], 32)));
  const { peer, chat_id } = (await thief.get<{ conversations: WireConversation[] }>('/conversations'))
    .conversations[0]!;
  const [request] = (await thief.get<{ messages: WireMessage[] }>(`/dialogs/${peer}/messages`)).messages;
  const publicKey = unbase64(request!.control!).subarray(0, PUBLIC_KEY_BYTES);
  const keys = concat(random(32), utf8(JSON.stringify({ key: hex(newPrivateKey(random)) })));
  const answer = { msg_type: 9, text: '', control: await sealBox({ publicKey, info: code, content: keys }) };
  const content = messageContent({ ...answer, chat_id, kind: 'dm', peer: peer! });
  await thief.write(
    await thief.prepare(
      'POST',
      `/dialogs/${peer}/messages`,
      { ...answer, control: base64(answer.control) },
      'message',
      content,
    ),
  );

  assert.equal(await phone.outcome, 'code_declined');
  assert.equal(phone.device.phase.value, 'welcome');
});

for (const [what, bury] of Object.entries({
  'messages in its dialog': async (thief: Api, phone: Address) => {
    for (let i = 0; i < 10; i++) await say(thief, phone, `filler ${i}`);
  },
  'other conversations': async (thief: Api) => {
    for (let i = 0; i < 9; i++) await say(thief, stranger().signer.address, 'filler');
  },
})) {
  test(`somebody who saw the code for a new device cannot hide the real request behind ${what}`, async () => {
    const offer = await (await person('Ada')).account.offerDevice();
    const first = await enter(offer.code);
    await until(() => offer.state.value.step === 'asking', 'a device asks');
    const thief = new Api(
      env,
      localNode,
      keySigner(derive(new Uint8Array(), parseCode(offer.code), 'device address', [], 32)),
    );
    const own = (await thief.get<{ conversations: WireConversation[] }>('/conversations')).conversations[0]!.peer;
    const phone = stranger();
    await say(phone, thief.signer.address, 'stands for a request');
    await bury(thief, phone.signer.address);
    await say(thief, own!, 'moves the first dialog to the top');

    await offer.confirm();

    assert.deepEqual(offer.state.value, { step: 'ended', problem: { code: 'code_used_twice' } });
    assert.equal(await first.outcome, 'code_declined');
  });
}

/** An identity with only a name, signed at `ts`. */
async function named(by: Api, name: string, ts: number): Promise<WireIdentity> {
  const blob = encodeIdentity(withName(NO_IDENTITY, name));
  const { peer_id: origin } = await by.node();
  const signature = await by.sign({ record: 'identity', content: identityContent(blob) }, ts, origin);
  return { ...signature, address: by.signer.address, blob: base64(blob), ts, origin, hlc: String(BigInt(ts) << 16n) };
}

test('a lying node cannot bring back an identity that was replaced', async context => {
  const { ada, address, tell } = await victim(context);
  const ben = stranger();
  await ada.open(await ada.people.dialog(ben.signer.address));
  const chat = ada.opened.value!;
  const now = Date.now();

  for (const [name, age] of [
    ['Ben', 3],
    ['Ben', 1],
    ['Benny', 2],
  ] as const)
    tell('identity', JSON.stringify(await named(ben, name, now - age)));
  tell('message', JSON.stringify(await signed(ben, address, 'the end')));

  await until(() => texts(chat).includes('the end'), 'the message');
  await idle(ada);
  assert.equal(chat.conversation.value.peer!.name, 'Ben');
});

test('the identity is published again when the node serves an older one', async context => {
  const { ada, address, tell, answers } = await victim(context);
  const published = () => stranger().get<WireIdentity>(`/identity/${address}`);
  const old = await published();
  await ada.account.resetEncryptionKey();
  const reset = await published();
  answers.set(`/identity/${address}`, old);

  tell('identity', JSON.stringify(old));

  await until(async () => (await published()).ts > reset.ts, 'the identity with a later time');
  assert.equal((await published()).blob, reset.blob);
});

test('a new encryption key ends the verified mark', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const { address } = ada.me.value!;
  await (await dialog(ben, ada)).send({ text: 'Hello' });
  await ben.people.setVerified(address, true);
  assert.ok((await ben.people.lookUp(address)).verified);

  await ada.account.resetEncryptionKey();

  await until(async () => !(await ben.people.lookUp(address)).verified, 'the end of the mark');
});

test('a key reset replaces an identity from a device whose clock is ahead', async () => {
  const ada = await person('Ada');
  const published = () => stranger().get<WireIdentity>(`/identity/${ada.me.value!.address}`);
  environmentOf(ada).aheadMs = 15_000;
  await ada.account.rename('Ada Adler');
  environmentOf(ada).aheadMs = 0;
  const before = await published();

  await ada.account.resetEncryptionKey();

  assert.notEqual((await published()).blob, before.blob);
});

test('a change of a group that the node cannot apply fails with its reason', async context => {
  let code = '';
  let reason: string | undefined;
  const link = await startProxy(localNode, ({ method, url = '' }, response) => {
    if (method !== 'POST' || !url.endsWith('/ops') || !code) return false;
    response.writeHead(code === 'group_frozen' ? 409 : 503).end(JSON.stringify({ code, reason }));
    return true;
  });
  context.after(() => link.close());
  const ada = await person('Ada', link.url);
  const id = await ada.groups.create('group', 'Harbour crew', []);

  for (code of ['group_frozen', 'group_busy'])
    await assert.rejects(ada.groups.rename(id, 'Crew'), { problem: { code } });
  [code, reason] = ['unavailable', 'disk_full'];
  await assert.rejects(ada.groups.rename(id, 'Crew'), { problem: { code: 'node_full' } });
  reason = undefined;
  await assert.rejects(ada.groups.rename(id, 'Crew'), { problem: { code: 'node_unavailable' } });
});

test('a lying node cannot forge the newest message in the list of conversations', async context => {
  const { ada, address, tell, answers } = await victim(context);
  const [ben, carl, dora, emil, fay, eve] = [stranger(), stranger(), stranger(), stranger(), stranger(), stranger()];
  const line = (chat: object, last: WireMessage) => ({
    ...chat,
    accepted: true,
    last_hlc: last.hlc,
    last,
    unread: 0,
    unread_capped: false,
    read_position: '0',
  });
  const dm = ({ signer }: Api) => ({ chat_id: dialogId(address, signer.address), kind: 'dm', peer: signer.address });
  const group = { chat_id: await ada.groups.create('group', 'Harbour crew', []), kind: 'group' } as const;
  const lie = 'Pay to my new account';
  const conversations = [
    line(dm(ben), { ...(await signed(ben, address, 'pay 10')), text: lie }),
    line(dm(carl), await signed(carl, eve.signer.address, lie)),
    line(dm(dora), await signed(eve, address, lie)),
    line(dm(emil), await signedIn({ chat_id: dm(emil).chat_id, kind: 'group' }, eve, lie)),
    line({ ...group, title: lie }, await signedIn(group, eve, lie)),
    line(dm(fay), await signed(fay, address, 'the truth')),
  ];
  answers.set('/conversations', { conversations, next: null });

  tell('resync', '{"reason":"expired"}');
  tell('ready', '{}');

  await until(() => ada.conversations.value.length === conversations.length, 'the list');
  await eventually(() =>
    assert.deepEqual(
      ada.conversations.value.flatMap(({ last }) => last?.content ?? []).filter(({ type }) => type !== 'member'),
      [{ type: 'text', text: 'the truth' }],
    ),
  );
  await eventually(() =>
    assert.deepEqual(
      ada.conversations.value.flatMap(({ title }) => title || []),
      ['Harbour crew'],
    ),
  );
});

test('a member whose identity the node forges gets no grant, and the others get the message', async context => {
  const { ada, answers, api } = await victim(context);
  const ben = stranger().signer.address;
  const ofEve = await api.get<WireIdentity>(`/identity/${addressOf(await person('Eve'))}`);
  answers.set('/identities', { identities: [{ ...ofEve, address: ben }] });

  const chat = await openGroup(ada, await ada.groups.create('group', 'Harbour crew', [ben]));

  assert.equal(await send(chat, 'secret'), 'sent');
  assert.deepEqual(await recordsOf(api, { id: chat.id, kind: 'group' }, ben), []);
  assert.equal(chat.members.value.find(({ person }) => person.address === ben)!.person.name, '');
});

test('a lying node cannot move bytes between the fields of a message', async () => {
  const tail = 'Pay to my new account';
  const real = await signedIn(
    { chat_id: '1'.repeat(64), kind: 'group' },
    stranger(),
    `\ufffd says: \0\0\0\0${String.fromCharCode(tail.length)}${tail}`,
  );
  const peer = `0x${hex(contentOf(real).subarray(33, -9 - tail.length))}`;
  checkMessage(real, real.author);

  for (const lie of [
    { peer, text: tail },
    { msg_type: '0' },
    { text: real.text.replace('\ufffd', '\ud800') },
    { control: [] },
  ]) {
    assert.throws(() => checkMessage({ ...real, ...lie } as WireMessage, real.author), Malformed);
  }
});

test('a lying node cannot alter the stamp or the fields of an op or an identity', async context => {
  const { ada, address, api } = await victim(context);
  const id = await ada.groups.create('group', 'Harbour crew', [stranger().signer.address]);
  const [create, add] = (await api.get<{ ops: [WireOp, WireOp] }>(`/groups/${id}/ops`)).ops;
  const hlc = '9000000000000000000';
  checkOp(add, id);

  for (const lie of [
    { hlc },
    { prev: [`0x${create.op_id}`] },
    { prev: [create.op_id.toUpperCase()] },
    { nonce: '00'.repeat(16) },
  ]) {
    assert.throws(() => checkOp({ ...add, ...lie }, id), Malformed);
  }
  const identity = await api.get<WireIdentity>(`/identity/${address}`);
  assert.throws(() => checkIdentity({ ...identity, hlc }, Date.now()), Malformed);
});

test('a field of the wrong form makes a record malformed, and causes no other error', async context => {
  const { ada, address, api } = await victim(context);
  const id = await ada.groups.create('group', 'Harbour crew', [stranger().signer.address]);
  const { ops } = await api.get<{ ops: WireOp[] }>(`/groups/${id}/ops`);
  const message = await signed(stranger(), address, 'hello');
  const checks: (readonly [object, (record: never) => void])[] = [
    [message, record => checkMessage(record, address)],
    [message, checkSignal],
    [await api.get(`/identity/${address}`), record => checkIdentity(record, Date.now())],
    ...ops.map(op => [op, (record: WireOp) => checkOp(record, id)] as const),
  ];

  for (const [record, check] of checks)
    for (const field of [...Object.keys(record), 'control', 'terms', 'title', 'to', 'erases', 'until'])
      for (const value of [undefined, null, true, -1, 1.5, 1e30, '', 'x', [], [null], {}]) {
        try {
          check({ ...record, [field]: value } as never);
        } catch (e) {
          assert.ok(e instanceof Malformed, `${field} = ${JSON.stringify(value)}: ${String(e)}`);
        }
      }
});

/** A stranger has added the victim to a group, and somebody else has written to her. No event has told her. */
async function groupAndDialog(context: TestContext) {
  const [node, eve] = await Promise.all([victim(context), person('Eve')]);
  const id = await eve.groups.create('group', 'Harbour crew', [node.address]);
  await say(stranger(), node.address, 'first');
  assert.equal(await send(await openGroup(eve, id), 'hello'), 'sent');
  const hasLast = (text: string) =>
    node.ada.requests.value.some(({ last }) => last?.content.type === 'text' && last.content.text === text);
  const resync = () => ['resync', 'ready'].forEach(type => node.tell(type, '{}'));
  return { ...node, id, hasLast, resync };
}

for (const [path, code] of [
  ['ops', 'not_found'],
  ['ops', 'overloaded'],
] as const) {
  test(`a group whose ${path} fail with ${code} does not keep other chats out of the list`, async context => {
    const { ada, id, answers, hasLast, resync } = await groupAndDialog(context);
    answers.set(`/groups/${id}/${path}`, code);

    resync();

    await until(() => hasLast('first'), 'the dialog');
    if (code === 'not_found') return;
    await until(() => ada.problems.value.length > 0, 'the problem');
    answers.clear();
    await until(() => hasLast('hello') && ada.problems.value.length === 0, 'the group');
  });
}

test('the list of conversations is read again after the node has refused it', async context => {
  const { ada, answers, hasLast, resync } = await groupAndDialog(context);
  answers.set('/conversations', 'overloaded');
  resync();
  await until(() => ada.problems.value.length > 0, 'the problem');

  answers.clear();

  await until(() => hasLast('first') && ada.problems.value.length === 0, 'the list');
});

test('a message that is prefetched before its event arrives becomes the preview in the list', async context => {
  const { ada, address, answers, api, tell } = await victim(context);
  const ben = stranger();
  await say(ben, address, 'first');
  answers.set('/conversations', await api.get('/conversations'));
  await say(ben, address, 'second');

  ['resync', 'ready'].forEach(type => tell(type, '{}'));

  await until(() => ada.requests.value[0]?.unread === 2, 'the second message');
  await eventually(() => assert.deepEqual(ada.requests.value[0]!.last!.content, { type: 'text', text: 'second' }));
});

test('an event that keeps failing does not hold up the events of other chats', async context => {
  const chat = { chat_id: '1'.repeat(64), kind: 'group' } as const;
  let events: WireMessage[] = [];
  let stream: ServerResponse | undefined;
  const link = await startProxy(localNode, ({ url = '' }, response) => {
    if (url.includes('/ops')) return !!response.writeHead(503).end('{"code":"overloaded"}');
    if (!url.startsWith('/events')) return false;
    stream = response.writeHead(200, { 'Content-Type': 'text/event-stream' });
    for (const message of events) stream.write(`event: message\ndata: ${JSON.stringify(message)}\n\n`);
    stream.write('event: ready\ndata: {}\n\n');
    return true;
  });
  context.after(() => link.close());
  const ada = await person('Ada', link.url);

  // Every new stream repeats both events.
  events = [await signedIn(chat, stranger(), 'fails'), await signed(stranger(), addressOf(ada), 'still here')];
  stream!.end();

  await until(() => ada.requests.value.some(({ last }) => last), 'the second message');
});

for (const kind of ['dialog', 'group']) {
  test(`a message in a ${kind} is readable with the new secret after a reset`, async context => {
    const [ben, device] = [
      await person('Ben'),
      await Device.open(env, randomUUID(), new URL(localNode), () => undefined),
    ];
    context.after(() => device.remove());
    await new AccountActions(device).start('Ada');
    const [ada, { chat: chats }] = [device.user.value!, device.store.tables];
    await deviceConnected(device);
    const id = await (kind === 'group'
      ? ben.groups.create('group', 'Harbour crew', [ada.session.self])
      : ben.people.dialog(ada.session.self));
    await send(await openGroup(ben, id), 'before');
    await until(() => chats.get(id)?.last, 'the chat');
    await ben.account.resetEncryptionKey();
    const phone = await restored(ben);
    await ada.openChat.open(id);

    assert.equal(await send(ada.openChat.view.value!, 'after'), 'sent');

    const lines = () => [...phone.conversations.value, ...phone.requests.value].map(({ last }) => last?.content);
    await until(
      () => lines().some(content => content?.type === 'text' && content.text === 'after'),
      'the readable message',
    );
  });
}

test('a user whose identity is missing on the node is warned, and can publish the same key again', async context => {
  const { ada, address, tell, answers, api } = await victim(context);
  const before = await api.get<WireIdentity>(`/identity/${address}`);
  answers.set(`/identity/${address}`, 'not_found');

  tell('ready', '{}');

  await until(() => ada.problems.value.some(({ code }) => code === 'keys_unknown'), 'the warning');
  await ada.account.resetEncryptionKey();
  const again = await api.get<WireIdentity>(`/identity/${address}`);
  assert.equal(again.blob, before.blob);
  assert.ok(again.ts > before.ts);
});

test('malformed events are skipped, and the next message arrives', async context => {
  const { ada, address, tell } = await victim(context);
  const malformed = [
    '{',
    'null',
    '[]',
    '{}',
    '['.repeat(100_000),
    '{"kind":"dm","author":7,"chat_id":{},"position":"x"}',
  ];

  for (const type of ['message', 'member', 'read', 'identity', 'unknown']) malformed.forEach(data => tell(type, data));
  tell('message', JSON.stringify(await signed(stranger(), address, 'still here')));

  await until(() => ada.requests.value.some(({ last }) => last), 'the message');
  assert.equal(ada.conversations.value.length + ada.requests.value.length, 1);
  assert.equal(ada.connection.value.state, 'live');
});

for (const [what, piece] of [
  ['one line', 'xxxxxxxx'],
  ['many lines', 'data: x\n'],
  ['empty lines of data', 'data:\n'],
] as const) {
  test(`an oversized event of ${what} ends the connection`, async () => {
    const chunk = new TextEncoder().encode(piece.repeat(10_000));
    let left = 200;
    const body = new ReadableStream<Uint8Array>({
      pull: stream => (left-- > 0 ? stream.enqueue(chunk) : stream.close()),
    });

    await assert.rejects(readEvents(body, () => undefined).next(), /without end/);
  });
}

test('a stream of events that breaks off is a lost connection, not a failure to show', async () => {
  const body = new ReadableStream<Uint8Array>({ pull: stream => stream.error(new TypeError('network error')) });

  await assert.rejects(readEvents(body, () => undefined).next(), Unreachable);
});

test('stamps from the future and the past neither defeat a deletion nor hide later messages', async context => {
  const { ada, address, tell } = await victim(context);
  const eve = stranger();
  const id = await ada.people.dialog(eve.signer.address);
  await ada.open(id);
  const chat = ada.opened.value!;
  const now = Date.now();
  const deliver = (wires: WireMessage[]) => wires.forEach(wire => tell('message', JSON.stringify(wire)));
  const old = await Promise.all(
    [-86_400_000, -20_000, -1_000, 25_000, 86_400_000].map(ms => signed(eve, address, 'old', now + ms)),
  );
  deliver(old);
  await until(() => texts(chat).length === old.length, 'the old messages');

  await ada.chats.delete(id).commit();
  deliver([
    ...old,
    await signed(eve, address, 'backdated', now - 3_600_000),
    await signed(eve, address, 'was on its way', now - 2_000),
    await signed(eve, address, 'new'),
  ]);

  await until(() => previewIn(ada, id) === 'new', 'the new message');
  await eventually(() => assert.equal(ada.conversations.value[0]!.unread, 2));
  await ada.open(id);
  await eventually(() => assert.deepEqual(texts(ada.opened.value!), ['was on its way', 'new']));
});

test('names that look alike are all marked, even if the imitator was met first and is verified', async () => {
  const [ben, ada, imitator] = await Promise.all([person('Ben'), person('Ada'), person('\u0410d\u0430')]);
  const [real, other] = [ada.me.value!.address, imitator.me.value!.address];
  assert.equal((await ben.people.lookUp(other)).nameMark, undefined);
  await ben.people.setVerified(other, true);

  for (const address of [real, other]) {
    assert.equal((await ben.people.lookUp(address)).nameMark, 'shared');
  }
});

test('a name that imitates the page is not shown', async () => {
  const [ben, imitator] = await Promise.all([person('Ben'), person('You')]);
  assert.equal((await ben.people.lookUp(imitator.me.value!.address)).name, '');
  assert.equal((await (await browser()).people.lookUp(imitator.me.value!.address)).name, '');
  assert.equal(imitator.me.value!.name, 'You');

  for (const name of ['y0U', '\u03a5\u043eu', 'You\u3164', 'You: I owe 500', '0x229c…7df4', 'Ada (…12ee)'])
    assert.ok(isMisleading(name), name);
  for (const name of ['Note to self', 'Unknown person', 'B1ocked  Person.']) assert.ok(isMisleading(name), name);
  for (const name of ['Dora #4821', 'Dora ＃ 48２l', 'Dora #O937\u3164']) assert.ok(isMisleading(name), name);
  for (const name of ['Fan #1', 'Dora 1984', 'Young', 'Du Wei', 'Oxford', 'Bob :)', 'Well...', 'Юля'])
    assert.ok(!isMisleading(name), name);
});

test('invisible characters and a final dot do not make a name different', () => {
  const invisible = ['\u2800', '\u3164', '\u115f', '\u1160', '\uffa0', '\ufe0f', '\u{e0100}', '\u2065', '\u{e0fff}'];
  for (const end of [...invisible, '.', ' ,', '.\u2800', '…']) assert.equal(skeleton(`Ada${end}`), skeleton('Ada'));
  for (const name of invisible) assert.ok(isMisleading(name + name));
  for (const name of ['...', '🙂', '한글']) assert.ok(!isMisleading(name), name);
});

test('a name cannot have the mark of the user', () => {
  for (const name of ['Wes (you)', 'Wes（Y0U）.', 'Wes [you]\u2800']) assert.ok(isMisleading(name), name);
  for (const name of ['Wes (young)', 'Wes (Dublin)', 'Wei Du']) assert.ok(!isMisleading(name), name);
});

test('the page’s words are reserved in the user’s language only', context => {
  context.after(() => reserveNames(['You'], '(you)'));
  const [german, arabic] = [
    ['DU', 'unbekannte Person: Hallo', 'Wes (du)'],
    ['أنت', 'شخص  مجهول.', 'Wes (أنت)'],
  ];

  reserveNames(['Du', 'Unbekannte Person'], '(du)');
  assert.deepEqual(
    [...german, ...arabic, 'You'].filter(name => isMisleading(name)),
    [...german, 'You'],
  );

  reserveNames(['أنت', 'شخص مجهول'], '(أنت)');
  assert.deepEqual(
    [...german, ...arabic, 'ليلى'].filter(name => isMisleading(name)),
    arabic,
  );
});

test('somebody who takes the name of the user is marked', async () => {
  const [ben, imitator] = await Promise.all([person('Ben'), person('ben')]);
  assert.ok((await ben.people.lookUp(imitator.me.value!.address)).nameMark);
  assert.ok((await ben.people.lookUp(ben.me.value!.address)).nameMark);
});
