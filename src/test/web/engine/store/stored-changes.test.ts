/** How changes are stored, without a node. */
import 'fake-indexeddb/auto';
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test, type TestContext } from 'node:test';
import { base64, hex, uint, unhex } from 'engine/base/bytes';
import { Eraser } from 'engine/features/eraser';
import { StoredFiles } from 'engine/features/files/stored-files';
import { hashOfPoll, pollFormat, voteFor } from 'engine/features/polls/format';
import {
  type Content,
  DELETE,
  EDIT,
  encodeContent,
  MAX_TARGETS,
  REACTION,
  RESPONSE,
  type Text,
  TEXT,
} from 'engine/protocol/content';
import { MAX_RESPONSES } from 'engine/protocol/conversation/responses';
import { LAST, orderOf } from 'engine/protocol/cursors';
import { hlcAt, messageIdOf } from 'engine/protocol/records';
import { Database } from 'engine/store/database';
import type { Message } from 'engine/store/documents';
import { Messages } from 'engine/store/messages/messages';
import { newOutgoing } from 'engine/store/messages/outgoing';
import { KEPT_VERSIONS, textIn, viewOf } from 'engine/store/messages/stored';
import type { StoredBlock } from 'engine/store/schema';
import { entriesOf, type Entry } from 'engine/store/search/blocks';
import { filterOf } from 'engine/store/search/filter';
import { RowCipher } from 'engine/store/row-cipher';
import { Store, type WriteNotice } from 'engine/store/store';
import { Tabs } from 'engine/store/tabs';
import { KeysUnreadable } from 'engine/store/transactions';
import { lockedVault, newVaultKey } from 'engine/store/vault';
import { newChat } from 'engine/sync/chats';
import type { Groups } from 'engine/sync/groups';
import type { History } from 'engine/sync/history';
import type { Session } from 'engine/sync/session';
import { openDB } from 'idb';
import { env, random } from '../../support/environment';
import { heldBy, NOTHING_HELD } from '../../support/files';
import { copyOf } from '../../support/people';
import { votesIn } from '../../support/votes';
import { until } from '../../support/wait.mjs';

const DAY = 86_400_000;
const CHAT = 'c'.repeat(64);
const [ADA, BEN] = [`0x${'a'.repeat(40)}`, `0x${'b'.repeat(40)}`];

let count = 0;
function message(author: string, content: Content, ts = env.now() + count): Message {
  const { type, text, control } = encodeContent(content);
  const id = (++count).toString(16).padStart(8, '0').repeat(8);
  return { id, author, ts, hlc: hlcAt(ts), type, text, control: base64(control), encrypted: true };
}

/** Ada's device, with a dialog with Ben, or a group whose admin he is. */
async function device(context: TestContext, { isGroup = false, name = randomUUID() as string } = {}) {
  const db = await Database.open(env, name, () => undefined);
  const tabs = new Tabs<WriteNotice>(name);
  const end = new AbortController();
  context.after(() => (end.abort(), db.close(), tabs.close()));
  const store = new Store(env, db, tabs);
  await store.load();
  const chat = newChat(CHAT, isGroup ? { kind: 'group' } : { kind: 'dm', peer: BEN }, env.now());
  await store.tables.chat.change(CHAT, old => old ?? chat);
  const create = {
    op: 'create',
    op_id: '1'.repeat(64),
    author: BEN,
    target: BEN,
    role: 'admin',
    kind: 'group',
    ts: 0,
    hlc: '0',
  } as const;
  const add = {
    ...create,
    op: 'add',
    op_id: '2'.repeat(64),
    target: ADA,
    role: 'member',
    prev: [create.op_id],
  } as const;
  if (isGroup) await store.tables.group.change(CHAT, () => ({ ops: [create, add], cursor: '', withheld: false }));
  const groups = { current: async () => undefined } as unknown as Groups;
  const history = { resync: async () => undefined } as unknown as History;
  const api = { unconfirmedMs: 0, confirmedNow: () => env.now() };
  const session = { self: ADA, env, store, api, background: () => undefined } as unknown as Session;
  const messages = new Messages(session);
  const number = store.tables.chat.numberOf(CHAT)!;
  const rows = () => db.messagesBefore(number, LAST, 100);
  const views = async () => (await rows()).map(one => viewOf(one, messages.facts(CHAT), env.now()));
  return {
    name,
    store,
    db,
    number,
    messages,
    rows,
    views,
    eraser: new Eraser(
      session,
      groups,
      { id: undefined, verify: async () => undefined! },
      messages,
      history,
      end.signal,
    ),
  };
}

/** A text, and another attempt to send it that has these words. */
function attempts(text: string): [Message, Message] {
  const repeats = { digest: (++count).toString(16).padStart(64, '0'), ts: env.now() };
  const first = {
    ...message(BEN, { type: TEXT, text: 'pay 50' }),
    id: messageIdOf(BEN, repeats.ts, unhex(repeats.digest)),
  };
  return [first, message(BEN, { type: TEXT, text, repeats })];
}

const ordersOf = <T>(items: readonly T[]): T[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap(item => ordersOf(items.filter(one => one !== item)).map(rest => [item, ...rest]));

/** What a device shows after some messages, in each order of arrival and all at once. */
async function outcomesOf(context: TestContext, all: readonly Message[]): Promise<string[]> {
  const outcomes = new Set<string>();
  for (const batches of [[all], ...ordersOf(all).map(order => order.map(one => [one]))]) {
    const { messages, store, views } = await device(context);
    for (const batch of batches) await messages.add(CHAT, batch);
    const shown = (await views()).map(view => `${textIn(view) ?? view.state} ${view.reactions.counts.length}`);
    outcomes.add(`${shown.join()}; unread ${store.tables.chat.get(CHAT)!.unread}`);
  }
  return [...outcomes];
}

test('two attempts of a text are one message, and a change of either applies to it', async context => {
  const [first, repeat] = attempts('pay 50');
  const reaction = message(ADA, { type: REACTION, target: first.id, emoji: '👍' });
  const edit = message(BEN, { type: EDIT, target: repeat.id, text: 'pay 60' });

  assert.deepEqual(await outcomesOf(context, [first, repeat, reaction, edit]), ['pay 60 1; unread 1']);
  for (const { id } of [first, repeat]) {
    const deletion = message(BEN, { type: DELETE, targets: [id] });
    assert.deepEqual(await outcomesOf(context, [first, repeat, deletion]), ['deleted 0; unread 0']);
  }
});

test('a repeat does not disappear with a first attempt that has a timer', async context => {
  const [{ id, ts }, repeat] = attempts('pay 50');
  const first = { ...message(BEN, { type: TEXT, text: 'pay 50', timer: 1 }, ts - DAY), id };

  assert.deepEqual(await outcomesOf(context, [first, repeat]), ['pay 50 0; unread 1']);
});

test('a text with other words is no repeat', async context => {
  assert.deepEqual(await outcomesOf(context, attempts('pay 500')), ['pay 50 0,pay 500 0; unread 2']);
});

const pollOf = (question: string) => {
  const poll = { question, options: ['Yes', 'No'], several: false };
  return { type: TEXT, ...pollFormat.encode(poll) } as const;
};

/** Each poll with its counts, after these pages have come. */
async function countsAfter(context: TestContext, ...pages: Message[][]): Promise<string[]> {
  const { messages, views } = await device(context);
  for (const page of pages) await messages.add(CHAT, page);
  return (await views()).map(
    view => `${textIn(view)?.split('\n')[0]} ${votesIn(view)?.byOption.map(({ length }) => length)}`,
  );
}

test('a poll that claims to repeat another does not get its votes', async context => {
  const repeats = { digest: 'd'.repeat(64), ts: env.now() };
  const asked = { ...message(BEN, pollOf('Pizza?')), id: messageIdOf(BEN, repeats.ts, unhex(repeats.digest)) };
  const vote = message(ADA, {
    type: RESPONSE,
    target: asked.id,
    ...voteFor([0]),
    hash: hashOfPoll(pollFormat.decode(pollOf('Pizza?'))!),
  });
  const other = message(BEN, { ...pollOf('Sell the boats?'), repeats });

  // History comes in pages, the newest first.
  assert.deepEqual(await countsAfter(context, [vote, other]), ['Sell the boats? 0,0']);
  assert.deepEqual(await countsAfter(context, [vote, other], [asked]), ['Pizza? 1,0', 'Sell the boats? 0,0']);
});

test('only its author’s edits make the words of a message be indexed again', async context => {
  const { messages } = await device(context);
  const text = message(ADA, { type: TEXT, text: 'hello' });
  await messages.add(CHAT, [text]);
  const normalize = context.mock.method(String.prototype, 'normalize');
  const indexed = () => normalize.mock.calls.map(call => call.this);

  await messages.add(CHAT, [message(BEN, { type: EDIT, target: text.id, text: 'forged' })]);
  await messages.add(CHAT, [message(BEN, { type: REACTION, target: text.id, emoji: '👍' })]);
  assert.deepEqual(indexed(), []);

  await messages.add(CHAT, [message(ADA, { type: EDIT, target: text.id, text: 'bye' })]);
  assert.deepEqual(indexed(), ['hello', 'bye']);
});

test('stacked marks are indexed in linear time', () => {
  // Sorting these marks would take a trillion steps, and the test would time out.
  const marks = '\u0344'.repeat(500_000) + '\u0f73'.repeat(500_000);
  const filterFor = (text: string) => filterOf(message(BEN, { type: TEXT, text }));

  assert.equal(filterFor(`Él${marks}ise`), filterFor('elise'));
});

test('10 000 reactions to one message take the room of a few, and harm no other message', async context => {
  const { messages, rows, views } = await device(context);
  const [text, other] = [message(ADA, { type: TEXT, text: 'one' }), message(ADA, { type: TEXT, text: 'two' })];
  const flood = Array.from({ length: 10_000 }, (_, i) =>
    message(BEN, { type: REACTION, target: text.id, emoji: i === 9_999 ? '🎉' : '👍' }),
  );
  await messages.add(CHAT, flood.slice(5_000));
  await messages.add(CHAT, [text, other]);
  await messages.add(CHAT, flood.slice(0, 5_000));

  assert.deepEqual(
    (await rows()).map(({ changes }) => changes?.length),
    [KEPT_VERSIONS, undefined],
  );
  assert.deepEqual(
    (await views()).map(({ reactions }) => reactions.counts),
    [[{ emoji: '🎉', count: 1, own: false }], []],
  );
});

const responseTo = ({ id }: Message, author: string, week: number, payload = ''): Message =>
  message(author, { type: RESPONSE, target: id, kind: 200, subKey: hex(uint(week, 2)), hash: id, payload });

test('the latest responses of an unknown kind are stored in any order, up to the limit of each author', async context => {
  const text = message(BEN, { type: TEXT, text: 'Training' });
  const ofAda = responseTo(text, ADA, 0);
  const weeks = Array.from({ length: MAX_RESPONSES + 2 }, (_, week) => responseTo(text, BEN, week));
  const corrections = [responseTo(text, BEN, 0, '01'), responseTo(text, BEN, MAX_RESPONSES + 1, '01')];
  const expected = [ofAda, ...weeks.slice(3, -1), ...corrections].map(({ id }) => id);

  for (const pages of ordersOf([[text, ofAda], weeks, corrections])) {
    const { messages, rows, store } = await device(context);
    for (const page of pages) await messages.add(CHAT, page);

    assert.deepEqual(
      (await rows()).map(({ changes }) => changes!.map(({ id }) => id).sort()),
      [expected],
    );
    assert.equal(store.tables.chat.get(CHAT)!.unread, 1);
    await messages.add(CHAT, [message(BEN, { type: DELETE, targets: [text.id] })]);
    assert.equal((await rows())[0]!.changes, undefined);
  }
});

test('the unknown items of a text and of its edit are stored', async context => {
  const { messages, rows, views } = await device(context);
  const extensions = base64(unhex('6302ffff6300'));
  const text = message(BEN, { type: TEXT, text: 'Training', extensions });
  const edit = { type: EDIT, target: text.id, text: 'No training', extensions: base64(unhex('640101')) } as const;

  await messages.add(CHAT, [text, message(BEN, edit)]);

  assert.equal(((await views())[0]!.content as Text).extensions, extensions);
  assert.deepEqual((await rows())[0]!.changes![0]!.content, edit);
});

test('all of 1 000 votes count, and a page of them rewrites its poll once', async context => {
  const { messages, store, rows } = await device(context, { isGroup: true });
  const members = Array.from({ length: 1_000 }, (_, i) => `0x${(i + 1).toString(16).padStart(40, '0')}`);
  await store.tables.group.change(CHAT, old => {
    const adds = members.map(target => ({ ...old!.ops[1]!, op_id: target.slice(2).padStart(64, '0'), target }));
    return { ...old!, ops: [...old!.ops, ...adds] };
  });
  const poll = { question: 'Day?', options: ['Sat', 'Sun'], several: false };
  const text = message(BEN, { type: TEXT, ...pollFormat.encode(poll) });
  const votes = members.map((one, i) =>
    message(one, { type: RESPONSE, target: text.id, ...voteFor([i % 2]), hash: hashOfPoll(poll) }),
  );
  const [put, opened] = [
    context.mock.method(IDBObjectStore.prototype, 'put'),
    context.mock.method(RowCipher.prototype, 'open'),
  ];

  // History comes in pages, the newest first.
  await messages.add(CHAT, votes.slice(500));
  await messages.add(CHAT, [text]);
  await messages.add(CHAT, votes.slice(0, 500));

  assert.ok(
    put.mock.callCount() <= 8 && opened.mock.callCount() <= 16,
    `${put.mock.callCount()} writes, ${opened.mock.callCount()} reads`,
  );
  const blocked = context.mock.fn(() => false);
  const view = viewOf((await rows())[0]!, { ...messages.facts(CHAT), isBlocked: blocked }, env.now());
  assert.deepEqual(
    votesIn(view)?.byOption.map(({ length }) => length),
    [500, 500],
  );
  assert.equal(blocked.mock.callCount(), 1_000);
});

test('deletes with hundreds of targets erase those that are here and those that come later', async context => {
  const { messages, db, number } = await device(context);
  const texts = Array.from({ length: 300 }, () => message(BEN, { type: TEXT, text: 'secret' }));
  const ids = texts.map(({ id }) => id);
  await messages.add(CHAT, texts.slice(200, 280));
  const deletes = [];
  for (let at = 1; at < ids.length; at += MAX_TARGETS)
    deletes.push(message(BEN, { type: DELETE, targets: ids.slice(at, at + MAX_TARGETS) }));
  await messages.add(CHAT, deletes);
  await messages.add(CHAT, texts);

  const kept = (await db.messagesBefore(number, LAST, 300)).filter(({ erased }) => !erased);
  assert.deepEqual(
    kept.map(({ id }) => id),
    [ids[0]],
  );
});

test('a waiting edit expires, and a waiting delete stays, also through a new passphrase', async context => {
  const { db, messages, views, eraser } = await device(context);
  const [one, two] = [message(BEN, { type: TEXT, text: 'one' }), message(BEN, { type: TEXT, text: 'two' })];
  await messages.add(CHAT, [
    message(BEN, { type: EDIT, target: one.id, text: 'edited' }),
    message(BEN, { type: DELETE, targets: [two.id] }),
  ]);
  const vault = lockedVault(newVaultKey(random), random);
  await db.seal(vault, { generation: vault.generation, salt: new Uint8Array(), box: new Uint8Array() });

  const later = env.now() + 40 * DAY;
  context.mock.method(env.clock, 'deviceNow', () => later);
  await eraser.start();
  await messages.add(CHAT, [one, two]);

  assert.deepEqual((await views()).map(textIn), ['one', undefined]);
});

test("an admin's delete erases after 7 days, once the node has confirmed who is an admin", async context => {
  const { db, number, messages, rows } = await device(context, { isGroup: true });
  const text = message(ADA, { type: TEXT, text: 'hidden' });
  await messages.add(CHAT, [text, message(BEN, { type: DELETE, targets: [text.id] })]);
  assert.deepEqual(await messages.review(CHAT, [text.id], true), []);
  assert.equal((await db.due(env.now() + 6 * DAY)).size, 0);

  const later = env.now() + 7 * DAY;
  context.mock.method(env.clock, 'deviceNow', () => later);
  assert.deepEqual(await messages.review(CHAT, (await db.due(later)).get(number)!), [text.id]);
  assert.equal((await rows())[0]!.text, 'hidden');
  await messages.review(CHAT, [text.id], true);

  assert.deepEqual(
    (await rows()).map(({ text, erased }) => [text, erased]),
    [['', { admin: BEN }]],
  );
});

/** What the keys of now open of rows that a browser has left behind in its files. */
async function readableOf(name: string, leftovers: Awaited<ReturnType<typeof copyOf>>): Promise<string> {
  const { cipher } = await copyOf(name);
  const texts = leftovers.rows.map(row => {
    try {
      return Buffer.from(cipher.openBytes(row)).toString();
    } catch {
      return '';
    }
  });
  return texts.join();
}

async function renewal(name: string): Promise<void> {
  const db = await openDB(name);
  await until(async () => (await db.get('keyState', 'current')).stale.length === 0, 'the new keys');
  db.close();
}

test('no old version of a deleted text, its edits, its preview or the key of its file can be decrypted', async context => {
  const { name, store, messages } = await device(context);
  const about = { name: 'a.txt', size: 11, width: 0, height: 0, milliseconds: 0, preview: '' };
  const item = { ...about, key: '1'.repeat(64), id: '2'.repeat(64) };
  const text = message(BEN, { type: TEXT, text: 'secret text', files: [item] });
  const [absent, late] = [message(BEN, { type: TEXT, text: 'never' }), message(BEN, { type: TEXT, text: 'late' })];
  const unsent = newOutgoing(env, CHAT, { type: TEXT, text: 'secret unsent' });
  await messages.add(CHAT, [text]);
  const source = { chat: CHAT, author: BEN, item, message: text.id, time: 0 };
  const storePiece = () => new StoredFiles(store).put(source, 0, new Uint8Array(1040), true);
  await storePiece();
  assert.equal((await heldBy(name)).pieces, 1);
  await messages.add(
    CHAT,
    [text, absent, late].map(({ id }) => message(BEN, { type: EDIT, target: id, text: 'secret edit' })),
  );
  await store.tables.outgoing.change(unsent.id, () => unsent);
  const leftovers = await copyOf(name);
  assert.equal((await readableOf(name, leftovers)).match(/secret/g)!.length, 6);

  await messages.add(CHAT, [late, message(BEN, { type: DELETE, targets: [text.id, absent.id, late.id] })]);
  await store.tables.outgoing.change(unsent.id, () => undefined);
  await renewal(name);

  assert.doesNotMatch(await readableOf(name, leftovers), /secret/);
  assert.doesNotMatch(await readableOf(name, await copyOf(name)), /secret/);
  // A download may end after the delete.
  await storePiece();
  assert.deepEqual(await heldBy(name), NOTHING_HELD);
});

async function blocksOf(name: string): Promise<StoredBlock[]> {
  const db = await openDB(name);
  return db.getAll('search').finally(() => db.close());
}

/** What the keys of now open of the search index, or of blocks that a browser has left behind. */
async function indexOf(name: string, leftovers?: readonly StoredBlock[]): Promise<Entry[]> {
  const { cipher } = await copyOf(name);
  return (leftovers ?? (await blocksOf(name))).flatMap(block => {
    try {
      return entriesOf(cipher, block);
    } catch {
      return [];
    }
  });
}

test('the search index follows the rows, and no old version tells of a deleted, expired or replaced text', async context => {
  context.after(() => void (env.aheadMs = 0));
  const { name, db, number, messages } = await device(context);
  // The texts lie in different periods, so that none gets its new key through another.
  const start = env.now() - 600 * DAY;
  const text = (day: number, more = {}) =>
    message(BEN, { type: TEXT, text: `word${count}`, ...more }, start + day * DAY + count);
  const [deleted, edited, moved, expiring] = [text(0), text(200), text(400), text(599, { timer: 2 * 86_400 })];
  const edit = (words: string) => message(BEN, { type: EDIT, target: edited.id, text: words });
  const leftovers: StoredBlock[] = [];
  const add = async (...news: Message[]): Promise<void> => {
    await messages.add(CHAT, news);
    leftovers.push(...(await blocksOf(name)));
  };
  await add(deleted, edited, moved, expiring, edit('first'));
  // These split the blocks, before and after those texts.
  for (const day of [0, -0.001, 200]) await add(...Array.from({ length: 200 }, () => text(day)));
  const before = new Map(await indexOf(name));
  const gone = [deleted, edited, moved, expiring].map(one => `${orderOf(one)},${before.get(orderOf(one))}`);
  const readable = async () => new Set((await indexOf(name, leftovers)).map(String));
  assert.equal(before.size, 604);
  assert.ok((await blocksOf(name)).length >= 5);
  for (const entry of gone) assert.ok((await readable()).has(entry));

  await add(message(BEN, { type: DELETE, targets: [deleted.id] }), edit('second'), {
    ...moved,
    hlc: hlcAt(moved.ts - 1),
  });
  env.aheadMs = 2 * DAY;
  await messages.review(CHAT, [expiring.id]);
  await renewal(name);

  for (const entry of gone) assert.ok(!(await readable()).has(entry));
  const rows = (await db.messagesAfter(number, '')).filter(({ erased }) => !erased);
  assert.equal(rows.length, 602);
  assert.deepEqual(
    await indexOf(name),
    rows.map(row => [orderOf(row), filterOf(row)]),
  );

  await db.withRows(number, async all => {
    for (const { id } of rows) await all.get(id).then(() => all.delete(id));
  });
  assert.deepEqual(await blocksOf(name), []);
});

test('keys are renewed at the next start if the page was closed first, and other tabs follow', async context => {
  const { name, db, number, messages } = await device(context);
  const texts = Array.from({ length: 1_500 }, (_, i) => message(BEN, { type: TEXT, text: i % 2 ? 'kept' : 'secret' }));
  await messages.add(CHAT, texts);
  const [reader, writer] = [await device(context, { name }), await device(context, { name })];
  const leftovers = await copyOf(name);
  const deletes = texts
    .filter(({ text }) => text === 'secret')
    .map(({ id }) => message(BEN, { type: DELETE, targets: [id] }));
  await messages.add(CHAT, deletes);
  db.close();
  assert.match(await readableOf(name, leftovers), /secret/);

  const next = await device(context, { name });
  await renewal(name);
  await writer.messages.add(
    CHAT,
    texts.slice(0, 200).map(() => message(BEN, { type: TEXT, text: 'kept' })),
  );

  assert.doesNotMatch(await readableOf(name, leftovers), /secret/);
  for (const tab of [reader, next])
    assert.equal((await tab.db.messagesAfter(number, '')).filter(({ text }) => text === 'kept').length, 950);
});

test('if the file with the keys is lost, the chats are deleted only on request, and the settings stay', async context => {
  const { name, store, messages } = await device(context);
  await messages.add(CHAT, [message(BEN, { type: TEXT, text: 'lost' })]);
  await store.tables.settings.change('settings', () => ({ theme: 'night' }));
  const reads = context.mock.method(Blob.prototype, 'arrayBuffer');
  const missing = () => Promise.reject(new DOMException('gone', 'NotFoundError'));

  reads.mock.mockImplementationOnce(missing);
  assert.equal((await (await device(context, { name })).rows()).length, 1, 'one failure is no loss');
  reads.mock.mockImplementation(missing);
  await assert.rejects(device(context, { name }), KeysUnreadable);
  assert.notDeepEqual(await blocksOf(name), []);

  await store.db.discardUnreadable();
  reads.mock.restore();
  const next = await device(context, { name });

  assert.deepEqual([await next.rows(), await blocksOf(name)], [[], []]);
  assert.deepEqual(next.store.tables.settings.get('settings'), { theme: 'night' });
});
