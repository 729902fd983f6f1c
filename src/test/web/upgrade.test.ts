/** Rows as 1.0.0-rc.1 has stored them. They are literals, so that no change of a type can change them. */
import 'fake-indexeddb/auto';
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test, type TestContext } from 'node:test';
import { hex, sized, utf8 } from 'engine/base/bytes';
import { decodeRecords } from 'engine/features/archive/records';
import { encodeContent } from 'engine/protocol/content';
import { LAST } from 'engine/protocol/cursors';
import { Database } from 'engine/store/database';
import type { Message } from 'engine/store/documents';
import { contentToSend, filesToSend } from 'engine/store/messages/outgoing';
import { viewOf } from 'engine/store/messages/stored';
import { Update } from 'engine/store/messages/update';
import { type Schema, upgrade } from 'engine/store/schema';
import { openDB } from 'idb';
import { env } from './environment';
import { votesIn } from './votes';

const [ADA, BEN] = [`0x${'a'.repeat(40)}`, `0x${'b'.repeat(40)}`];
const ID = 'ab'.repeat(32);
const POLL_HASH = '745f161ecbeb3277de07415481d40ddb47d6e87ffbdc2f7640cd84d1dd143885';
const FACTS = { self: ADA, peer: BEN, blocked: () => false, roster: undefined };

const CHAT = {
  id: 'c'.repeat(64),
  kind: 'dm',
  peer: BEN,
  title: '',
  accepted: true,
  time: 1,
  unread: 0,
  position: '0',
  reads: {},
  muted: false,
  draft: '@Ben hi',
  draftMentions: [{ start: 0, end: 4, address: BEN }],
  refused: { change: 'vote', problem: { code: 'not_member' } },
} as const;
const POLL = {
  id: ID,
  author: ADA,
  ts: 1,
  hlc: '65536',
  type: 0,
  text: 'Which day?\n1. Saturday\n2. Sunday',
  control: 'CwEA',
  encrypted: true,
};
const VOTE = {
  id: '01'.repeat(32),
  author: BEN,
  ts: 2,
  hlc: '131072',
  type: 19,
  encrypted: true,
  content: { type: 19, target: ID, options: [1], pollHash: POLL_HASH },
  receivedAt: 2,
};
/** A later vote of Ben for the first option, as an archive has it. */
const ARCHIVED_VOTE = {
  msg_id: '02'.repeat(32),
  author: BEN,
  ts: 3,
  hlc: '196608',
  msg_type: 19,
  text: '',
  control: 'ASCrq6urq6urq6urq6urq6urq6urq6urq6urq6urq6urqw0iAAF0XxYey+syd94HQVSB1A3bR9bof/vcL3ZAzYTR3RQ4hQ==',
  encrypted: true,
};

async function oldDevice(context: TestContext) {
  const name = randomUUID();
  (await openDB<Schema>(name, 8, { upgrade })).close();
  const db = await Database.open(env, name, () => undefined);
  context.after(() => db.close());
  const { number } = (await db.change('chat', new Map([[CHAT.id, () => CHAT]]))).get(CHAT.id)!;
  const add = (messages: readonly Message[]) =>
    db.withRows(number, rows => new Update(rows, CHAT, FACTS, 4, 1_000).add(messages));
  const voters = async () =>
    votesIn(viewOf((await db.messagesBefore(number, LAST, 1))[0]!, FACTS, 4))!.byOption.slice(0, 2);
  const outgoing = async (fields: object) => {
    const old = { id: 'local', chat: CHAT.id, type: 0, text: '', control: '', time: 1, ...fields };
    await db.change('outgoing', new Map([[old.id, () => old as never]]));
    return (await db.get('outgoing', old.id))!.value;
  };
  return { db, number, add, voters, outgoing };
}

test('a stored vote counts, and a later one from an archive replaces it', async context => {
  const { db, number, add, voters } = await oldDevice(context);
  await db.withRows(number, rows => rows.put({ ...POLL, changes: [VOTE as never] }, undefined));
  assert.deepEqual(await voters(), [[], [BEN]]);

  const body = utf8(JSON.stringify({ chat_id: CHAT.id, messages: [ARCHIVED_VOTE] }));
  for await (const record of decodeRecords([Uint8Array.of(6), sized(body)]))
    if (record.type === 'messages') await add(record.messages);

  assert.deepEqual(await voters(), [[BEN], []]);
  assert.equal((await db.message(number, ID))!.changes!.length, 1);
});

test('a stored vote that waits for its poll counts when the poll arrives', async context => {
  const { db, number, add, voters } = await oldDevice(context);
  await db.withRows(number, rows => rows.putWaiting({ target: ID, changes: [VOTE as never] }));

  await add([POLL]);

  assert.deepEqual(await voters(), [[], [BEN]]);
});

test('each kind of outbox entry is encoded as before', async context => {
  const { outgoing } = await oldDevice(context);
  const poll = { question: 'Q', options: ['a', 'b', 'c'], several: false, event: { start: 256, minutes: 90 } };
  const examples: [{ type: number; text?: string; [field: string]: unknown }, string][] = [
    [
      { type: 0, text: 'hi', markup: { markdown: true }, replyTo: ID, timer: 60, forwarded: true },
      `0120${ID}05040000003c07000800`,
    ],
    [{ type: 0, text: 'Q\n1. a\n2. b\n3. c', markup: {}, poll }, '0b01000c0c00000000000001000000005a'],
    [{ type: 11, text: '👍', targets: [ID] }, `0120${ID}`],
    [{ type: 12, text: '*hi*', markup: { markdown: true }, targets: [ID] }, `0120${ID}0700`],
    [{ type: 13, targets: [ID, POLL_HASH] }, `0120${ID}0120${POLL_HASH}`],
    [{ type: 14, timer: 60 }, '05040000003c'],
    [{ type: 19, options: [0, 2], pollHash: POLL_HASH, targets: [ID] }, `0120${ID}0d220005${POLL_HASH}`],
  ];

  for (const [old, expected] of examples) {
    const { type, text, control } = encodeContent(contentToSend(await outgoing(old))!);
    assert.deepEqual([type, text, hex(control)], [old.type, old.text ?? '', expected]);
  }
  const moved = { type: 10, text: 'This group goes on', control: 'q6ur' };
  assert.deepEqual((await outgoing(moved)).content, moved);
});

test('an outbox entry keeps its files and its progress, and a chat its draft', async context => {
  const { db, outgoing } = await oldDevice(context);
  const files = [{ key: ID, id: ID, size: 1, width: 0, height: 0, milliseconds: 0, preview: '', name: 'a.txt' }];
  const progress = {
    announced: true,
    uploaded: 2,
    withdraws: [ID],
    signed: { id: ID, keyId: ID },
    first: { digest: ID, ts: 3 },
    attempts: [ID],
    problem: { code: 'node_full' },
  };

  const upgraded = await outgoing({ files, ...progress });

  assert.deepEqual(filesToSend(upgraded), files);
  assert.deepEqual(upgraded, { id: 'local', chat: CHAT.id, time: 1, content: upgraded.content, ...progress });
  assert.deepEqual((await db.get('chat', CHAT.id))!.value, CHAT);
});

test('the stored former name of a person is kept', async context => {
  const { db } = await oldDevice(context);
  const formerName = { name: 'Ben', until: 2 };

  await db.change('person', new Map([[BEN, () => ({ asked: 3, formerName }) as never]]));

  assert.deepEqual((await db.get('person', BEN))!.value, { asked: 3, formerNames: [formerName] });
});
