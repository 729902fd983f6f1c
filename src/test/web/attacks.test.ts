import assert from 'node:assert/strict';
import type { ServerResponse } from 'node:http';
import { after, test, type TestContext } from 'node:test';
import { Api } from 'engine/api';
import { readEvents } from 'engine/events';
import { dialogId, messageContent, messageId } from 'engine/records';
import { keySigner, newPrivateKey } from 'engine/signing';
import type { WireIdentity, WireMessage } from 'engine/wire';
import type { Address } from 'model';
import { cable } from './cable';
import { closeAll, dialog, nodes, person, texts, until } from './people';

after(closeAll);

const stranger = (): Api => new Api(nodes[0]!, keySigner(newPrivateKey()));
const contentOf = (message: Pick<WireMessage, 'chat_id' | 'kind' | 'peer' | 'msg_type' | 'text'>) =>
  messageContent({ ...message, control: new Uint8Array() });

/** A correctly signed message that no honest node has. */
async function signed(by: Api, peer: Address, text: string): Promise<WireMessage> {
  const author = by.signer.address;
  const fields = { chat_id: dialogId(author, peer), kind: 'dm', peer, msg_type: 0, text } as const;
  const { ts, node, sig, sig_version } = await by.prepare('POST', '', undefined, 'message', contentOf(fields));
  const msg_id = messageId(author, ts, contentOf(fields));
  return { ...fields, author, msg_id, ts, hlc: String(BigInt(ts) << 16n), origin: node, sig, sig_version };
}

/** A person whose node sends the events, and gives the answers, that a test makes up. */
async function victim(context: TestContext) {
  const answers = new Map<string, unknown>();
  let events: ServerResponse | undefined;
  const tell = (type: string, data: string) => events!.write(`event: ${type}\ndata: ${data}\n\n`);
  const link = await cable(nodes[0]!, ({ url = '' }, response) => {
    if (url.startsWith('/events')) {
      events = response.writeHead(200, { 'Content-Type': 'text/event-stream' });
      tell('ready', '{}');
      return true;
    }
    if (answers.has(url)) response.end(JSON.stringify(answers.get(url)));
    return answers.has(url);
  });
  context.after(() => link.close());
  const ada = await person('Ada', link.url);
  return { ada, address: ada.me.value!.address, tell, answers };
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

  for (const message of [...lies, real, real, await signed(ben, address, 'the end')]) tell('message', JSON.stringify(message));

  await until(() => texts(chat).includes('the end'), 'the last message');
  assert.deepEqual(texts(chat), ['pay 10', 'the end']);
  const listed = [...ada.conversations.value, ...ada.newPeople.value];
  assert.deepEqual(listed.filter(({ id }) => id !== real.chat_id), []);
});

test('a lying node cannot give its own key as that of somebody else', async context => {
  const { ada, answers } = await victim(context);
  const [ben, eve] = [await person('Ben'), await person('Eve')];
  const { address } = ben.me.value!;
  const ofEve = await stranger().get<WireIdentity>(`/identity/${eve.me.value!.address}`);
  answers.set(`/identity/${address}`, { ...ofEve, address });

  const chat = await dialog(ada, ben);
  await chat.send({ text: 'secret' });

  await until(() => ['failed', 'sent'].includes(chat.messages.value[0]?.delivery?.state ?? ''), 'the end of sending');
  assert.equal(chat.messages.value[0]!.delivery!.state, 'failed');
  assert.equal(chat.conversation.value.peer!.name, '');
});

test('malformed events are skipped, and the next message arrives', async context => {
  const { ada, address, tell } = await victim(context);
  const malformed = ['{', 'null', '[]', '{}', '['.repeat(100_000), '{"kind":"dm","author":7,"chat_id":{},"position":"x"}'];

  for (const type of ['message', 'member', 'read', 'identity', 'unknown']) malformed.forEach(data => tell(type, data));
  tell('message', JSON.stringify(await signed(stranger(), address, 'still here')));

  await until(() => ada.newPeople.value.some(({ last }) => last), 'the message');
  assert.equal(ada.conversations.value.length + ada.newPeople.value.length, 1);
  assert.equal(ada.connection.value.state, 'live');
});

for (const [what, piece] of [['one line', 'xxxxxxxx'], ['many lines', 'data: x\n'], ['empty lines of data', 'data:\n']] as const) {
  test(`an oversized event of ${what} ends the connection`, async () => {
    const chunk = new TextEncoder().encode(piece.repeat(10_000));
    let left = 200;
    const body = new ReadableStream<Uint8Array>({ pull: stream => (left-- > 0 ? stream.enqueue(chunk) : stream.close()) });

    await assert.rejects(readEvents(body, () => undefined).next(), /without end/);
  });
}

test('a name with homoglyphs is marked, and the one that was known first is not', async () => {
  const [ben, ada, imitator] = await Promise.all([person('Ben'), person('Ada'), person('\u0410d\u0430')]);

  await ben.people.look(ada.me.value!.address);

  assert.equal((await ben.people.look(imitator.me.value!.address)).lookalike, true);
  assert.equal((await ben.people.look(ada.me.value!.address)).lookalike, false);
});
