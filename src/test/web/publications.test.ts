/** What a modified or stale client cannot do with a publication. */
import 'fake-indexeddb/auto';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { base64, hex, uint, unhex } from 'engine/base/bytes';
import { DAY } from 'engine/base/time';
import {
  encodeChange,
  encodeEdit,
  encodeRsvp,
  eventFormat,
  hashOfEvent,
  MAX_OCCURRENCES,
  withText,
} from 'engine/features/events/format';
import { occurrencesOf } from 'engine/features/events/occurrences';
import { snapshotOf } from 'engine/features/events/snapshot';
import {
  type Content,
  decodeContent,
  DELETE,
  encodeContent,
  PUBLICATION,
  RESPONSE,
  TEXT,
} from 'engine/protocol/content';
import type { ChatFacts } from 'engine/protocol/conversation/chat-facts';
import { MAX_CONTENT } from 'engine/protocol/e2ee/sealed';
import type { Op } from 'engine/protocol/group';
import type { PublishedResponse, PublishedText } from 'engine/protocol/publication';
import { hlcAt, messageIdOf } from 'engine/protocol/records';
import { resolve } from 'engine/protocol/rules/resolve';
import { isVisible } from 'engine/store/chat-state';
import { Database } from 'engine/store/database';
import type { Message } from 'engine/store/documents';
import { viewOf } from 'engine/store/messages/stored';
import { Update } from 'engine/store/messages/update';
import { newChat } from 'engine/sync/chats';
import type { Answer } from 'model';
import { env } from './environment';

const idOf = (number: number): string => hex(uint(number, 32));
const user = (digit: string): string => `0x${digit.repeat(40)}`;
/** Ada is an admin, Ben posts the event, and Cem and Dora are members. */
const [ADA, BEN, CEM, DORA] = [user('a'), user('b'), user('c'), user('d')];
const NOW = 10_000;

/** @param promoted further admins */
function factsWith(...promoted: string[]): ChatFacts {
  const ops = [ADA, BEN, CEM, DORA].map((target, at): Op => ({
    op: at ? 'add' : 'create',
    op_id: idOf(at + 1),
    author: ADA,
    target,
    role: [ADA, ...promoted].includes(target) ? 'admin' : 'member',
    kind: 'group',
    ts: at,
    hlc: hlcAt(at),
    prev: at ? [idOf(at)] : [],
  }));
  return { self: DORA, group: resolve(ops), roster: undefined, blocked: () => false };
}
const FACTS = factsWith();

const TRAINING = withText(
  { title: 'Training', start: DAY, minutes: 90, place: 'Pier', count: 2, zone: 'UTC', isPublishable: true },
  'weekly',
);
const ORIGINAL: PublishedText = { author: BEN, ts: 100, digest: idOf(7), ...eventFormat.encode(TRAINING) };
const ID = messageIdOf(BEN, ORIGINAL.ts, unhex(ORIGINAL.digest));

let ids = 100;
function messageOf(author: string, ts: number, content: Content): Message {
  const { control, ...fields } = encodeContent(content);
  return { id: idOf(ids++), author, ts, hlc: hlcAt(ts), encrypted: true, ...fields, control: base64(control) };
}

const posted = (event = TRAINING): Message => ({
  ...messageOf(BEN, ORIGINAL.ts, { type: TEXT, ...eventFormat.encode(event) }),
  id: ID,
  digest: ORIGINAL.digest,
});

const copyOf = (author: string, ts: number, answer: Answer): PublishedResponse => ({
  id: idOf(ids++),
  author,
  ts,
  hlc: hlcAt(ts),
  ...answer,
});

const publication = (author: string, ts: number, responses: PublishedResponse[] = [], original = ORIGINAL): Message =>
  messageOf(author, ts, { type: PUBLICATION, target: ID, original, hash: hashOfEvent(TRAINING), responses });

const relocate = (place: string): Answer => encodeChange({ type: 'relocate', index: 0, andFollowing: true, place });
const YES = encodeRsvp(TRAINING, { index: 0, start: DAY }, 'yes');

/** Stores messages one by one on a new device, and returns the row of the event. */
async function rowAfter(messages: readonly Message[], laterFacts = FACTS): Promise<Message | undefined> {
  const db = await Database.open(env, `publications-${ids++}`, () => undefined);
  let chat = newChat(idOf(0), { kind: 'group' }, 0);
  const write = (facts: ChatFacts, work: (update: Update) => Promise<void>) =>
    db.withRows(1, async rows => {
      const update = new Update(rows, chat, facts, NOW, DAY);
      await work(update);
      chat = update.chat;
    });
  for (const message of messages) await write(FACTS, update => update.add([message]));
  await write(laterFacts, update => update.applyPublications(chat.unauthorizedPublications ?? []));
  return db.message(1, ID).finally(() => db.close());
}

const datesOf = (row: Message | undefined, event = TRAINING) =>
  occurrencesOf(event, viewOf(row!, FACTS, NOW).responses);

test('only the author and an admin can publish an event, and a member cannot claim to be its author', async () => {
  const publisherAfter = async (one: Message) => (await rowAfter([one]))?.publication?.author;

  assert.equal(await publisherAfter(publication(ADA, 200)), ADA);
  assert.equal(await publisherAfter(publication(BEN, 200)), BEN);
  assert.equal(await publisherAfter(publication(CEM, 200)), undefined);
  assert.equal(await publisherAfter(publication(CEM, 200, [], { ...ORIGINAL, author: CEM })), undefined);
  assert.equal(await publisherAfter({ ...publication(ADA, 200), encrypted: false }), undefined);
  assert.equal(await publisherAfter(publication(ADA, 200, [], { ...ORIGINAL, text: 'I resign' })), undefined);
});

test('a publication counts once its author’s promotion arrives, and no longer if that is undone', async () => {
  const row = (await rowAfter([publication(CEM, 200)], factsWith(CEM)))!;

  assert.deepEqual(
    [factsWith(CEM), FACTS].map(facts => isVisible({}, facts, row)),
    [true, false],
  );
});

test('the event itself wins over a false publication, also if it was signed twice', async () => {
  const forged = publication(ADA, 200, [], { ...ORIGINAL, text: '📅 Party\nweekly' });
  const repeat = messageOf(BEN, 150, { type: TEXT, ...eventFormat.encode(TRAINING), repeats: ORIGINAL });

  for (const genuine of [posted(), repeat])
    for (const messages of [
      [forged, genuine],
      [genuine, forged],
    ]) {
      const row = await rowAfter(messages);
      assert.deepEqual([row?.text, row?.publication], [TRAINING.text, undefined]);
    }
});

test('a stale publication reverts nothing, and revives no deleted event', async () => {
  const current = publication(ADA, 400, [copyOf(BEN, 300, relocate('Gym'))]);
  const stale = publication(ADA, 500, [copyOf(BEN, 200, relocate('Hall'))]);
  const deletion = messageOf(BEN, 450, { type: DELETE, targets: [ID] });

  for (const messages of [
    [current, stale],
    [stale, current],
  ]) {
    assert.equal(datesOf(await rowAfter(messages))[0]!.place, 'Gym');
    assert.ok((await rowAfter([deletion, ...messages]))?.erased);
  }
});

test('a copy does not count if it is another person’s answer, a member’s change, or from the future', async () => {
  const row = await rowAfter([
    posted(),
    publication(ADA, 300, [
      copyOf(BEN, 200, YES),
      copyOf(CEM, 200, relocate('Hall')),
      copyOf(ADA, 301, relocate('Gym')),
    ]),
    publication(CEM, 300, [copyOf(CEM, 200, YES), copyOf(ADA, 200, relocate('Bar'))]),
  ]);

  const { place, answers } = datesOf(row)[0]!;
  assert.deepEqual([place, answers.yes.map(({ author }) => author)], ['Pier', [CEM]]);
});

test('a false copy with the id of an amendment means the same to members and to newcomers', async () => {
  const cancel = (isCancelled: boolean) => encodeChange({ type: 'cancel', index: 0, andFollowing: false, isCancelled });
  const cancellation = messageOf(ADA, 200, {
    type: RESPONSE,
    target: ID,
    hash: hashOfEvent(TRAINING),
    ...cancel(true),
  });
  const trueCopy = { ...copyOf(ADA, 200, cancel(true)), id: cancellation.id };
  const stateAfter = async (messages: Message[]) => {
    const { isCancelled, place } = datesOf(await rowAfter(messages))[0]!;
    return { isCancelled, place };
  };

  for (const falseCopy of [
    { ...trueCopy, ts: 201, ...relocate('Dark alley') },
    { ...trueCopy, ...cancel(false) },
  ]) {
    const publications = [publication(BEN, 400, [falseCopy]), publication(ADA, 500, [trueCopy])];
    const ofNewcomer = await stateAfter(publications);
    assert.deepEqual(ofNewcomer, await stateAfter([posted(), cancellation, ...publications]));
    assert.ok(ofNewcomer.isCancelled);
  }
});

test('a flood of publications is bounded, and a truncated one is malformed', async () => {
  const flood = Array.from({ length: 12 }, (_, i) => publication(CEM, 300 + i));
  const fields = encodeContent({ type: PUBLICATION, target: ID, hash: ID, responses: [copyOf(CEM, 1, YES)] });

  assert.equal((await rowAfter([publication(ADA, 200), ...flood]))?.changes?.length, 5);
  assert.equal(decodeContent({ ...fields, control: fields.control.slice(0, -1) }), undefined);
});

test('the largest state fits into the publications that a device keeps', async () => {
  const [line, place, description] = ['l'.repeat(600), 'p'.repeat(204), 'd'.repeat(3_000)];
  const event = withText({ ...TRAINING, title: line, place, description, count: MAX_OCCURRENCES }, line);
  const answers = Array.from({ length: event.count }, (_, index) => [
    encodeChange({ type: 'move', index, andFollowing: false, start: 2 * DAY, minutes: 1 }),
    encodeChange({ type: 'relocate', index, andFollowing: false, place }),
    encodeChange({ type: 'cancel', index, andFollowing: false, isCancelled: true, reason: line }),
    encodeRsvp(event, { index, start: 2 * DAY }, 'yes', { others: [line], includesAuthor: true }),
  ]).flat();
  answers.push(encodeEdit({ type: 'title', text: line }), encodeEdit({ type: 'description', text: description }));
  const changes = answers.map((answer, i) => {
    const content = { type: RESPONSE, target: ID, hash: hashOfEvent(event), ...answer } as const;
    return { ...messageOf(BEN, 200 + i, content), content, receivedAt: 0 };
  });

  const { publications } = snapshotOf({ ...posted(event), changes }, { ...FACTS, self: BEN }, NOW)!;

  for (const one of publications) assert.ok(encodeContent(one).control.length + 9 <= MAX_CONTENT);
  const dates = datesOf(await rowAfter(publications.map(one => messageOf(BEN, NOW, one))), event);
  assert.ok(dates.every(one => one.changes.length === 3 && one.answers.yes.length === 1));
});

test('an organizer who has the event publishes it again after a false publication', async () => {
  const forged = publication(BEN, 200, [], { ...ORIGINAL, ...eventFormat.encode({ ...TRAINING, start: 2 * DAY }) });

  const row = (await rowAfter([posted(), forged]))!;

  assert.deepEqual(snapshotOf(row, { ...FACTS, self: ADA }, DAY)?.sources, [[]]);
});

test('a stand-in keeps its publisher while the words are the same, and prefers the author', async () => {
  const [byBen, byAda] = [publication(BEN, 200), publication(ADA, 300)];

  for (const messages of [
    [byBen, byAda],
    [byAda, publication(BEN, 400)],
  ])
    assert.equal((await rowAfter(messages))?.publication?.author, BEN);
});
