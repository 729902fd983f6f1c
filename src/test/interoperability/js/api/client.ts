// A client made by openapi-typescript, as its users write one: it sends, lists and pages.
import { strict as assert } from 'node:assert';
import createClient from 'openapi-fetch';
import type { paths } from './api.js';
import './signer.mjs';

const client = createClient<paths>({ baseUrl: process.argv[2] });
const peer = '0xdbd8465d4ef4a1c9727f61443cd22046e3a8665d';
const path = { peer };

for (const text of ['one', 'two', 'three']) {
  const { data, error } = await client.POST('/dialogs/{peer}/messages', { params: { path }, body: { text } });
  assert.equal(error, undefined);
  assert.equal(data?.status, 'accepted');
}

const texts: (string | undefined)[] = [];
let after: string | undefined;
do {
  const { data, error } = await client.GET('/dialogs/{peer}/messages', { params: { path, query: { limit: 2, after } } });
  assert.ok(data, JSON.stringify(error));
  texts.push(...data.messages.map(message => message.text));
  after = data.next ?? undefined;
} while (after);
assert.deepEqual(texts, ['three', 'two', 'one']);

const { data: inbox } = await client.GET('/conversations');
assert.deepEqual(inbox?.conversations.map(conversation => conversation.peer), [peer]);

const { error } = await client.POST('/dialogs/{peer}/messages', { params: { path }, body: { text: 'x'.repeat(65_537) } });
assert.equal(error?.code, 'validation');

// The signer fills in the signature, the author, and what the op has seen.
const unsigned = { target: peer, kind: 'group', ts: 0, sig: '0'.repeat(130) } as const;
const { data: founded, error: refused } = await client.POST('/groups/{chat_id}/ops', {
  params: { path: { chat_id: '0'.repeat(64) } },
  body: { ops: [{ ...unsigned, op: 'create', nonce: '0'.repeat(32), title: 'Team' }, { ...unsigned, op: 'add' }] },
});
assert.deepEqual(founded?.results.map(result => result.code), [undefined, undefined], JSON.stringify(refused));

const { data: all } = await client.GET('/conversations');
const group = { chat_id: all!.conversations.find(conversation => conversation.kind === 'group')!.chat_id };
const members = async () => (await client.GET('/groups/{chat_id}/members', { params: { path: group } })).data?.members.length;
assert.equal(await members(), 2);
const { error: unsent } = await client.POST('/groups/{chat_id}/messages', { params: { path: group }, body: { text: 'hi' } });
assert.equal(unsent, undefined);
const left = await client.DELETE('/groups/{chat_id}/membership', { params: { path: group, query: { prev: '0'.repeat(64) } } });
assert.equal(left.error, undefined);
assert.equal(await members(), undefined);

const file_id = '1'.repeat(64);
const announced = await client.POST('/dialogs/{peer}/files', { params: { path }, body: { file_id, size: 100 } });
assert.equal(announced.error, undefined);
const unknown = await client.GET('/files/{author}/{file_id}', { params: { path: { author: peer, file_id } } });
assert.equal(unknown.response.status, 404);

// The signer also signs what makes no record.
const { error: forbidden } = await client.POST('/operator/log', { body: { level: 'debug', minutes: 1 } });
assert.equal(forbidden?.code, 'not_operator');
