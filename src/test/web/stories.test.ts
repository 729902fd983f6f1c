/** The stories of the documentation, which the tests in Java run too, and attacks on the rules. */
import { PersonMap } from 'engine/protocol/rules/person-map';
import { PurgeIndex } from 'engine/protocol/rules/purges';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { concat, hex, uint, unhex, utf8 } from 'engine/base/bytes';
import { hashOfPoll, pollFormat, voteFor } from 'engine/features/polls/format';
import {
  type Content,
  decodeContent,
  DELETE,
  EDIT,
  encodeContent,
  MAX_TARGETS,
  REACTION,
  RESPONSE,
  RESTORE,
  targetsOf,
  TEXT,
  type Text,
  TIMER,
} from 'engine/protocol/content';
import { actionsOn } from 'engine/protocol/conversation/actions';
import type { ChatFacts, RosterFacts } from 'engine/protocol/conversation/chat-facts';
import { dialogTimer } from 'engine/protocol/conversation/chat-timer';
import { erasedOf, messageView } from 'engine/protocol/conversation/message-view';
import type { Posted } from 'engine/protocol/conversation/posted';
import { MAX_EMOJI } from 'engine/protocol/conversation/reactions';
import type { Op } from 'engine/protocol/group';
import { decodeFiles, MAX_MENTIONS } from 'engine/protocol/items';
import { hash, hlcAt } from 'engine/protocol/records';
import { resolve } from 'engine/protocol/rules/resolve';
import { writeTerms } from 'engine/protocol/terms';
import { chatView, type Row } from './chat-view';
import { votesIn } from './votes';

declare const SOURCES: string;

const file = JSON.parse(readFileSync(join(SOURCES, '../../resources/docs/protocol/stories.json'), 'utf8'));
const { users } = file;

const idOf = (number: number): string => hex(uint(number, 32));
const numberOf = (id: string | undefined): number | undefined => (id ? parseInt(id, 16) : undefined);
const nameOf = (user: string | undefined): string | undefined => Object.keys(users).find(name => users[name] === user);

/** Zeros if the message is no poll. */
function pollHashOf(message: any): string {
  const poll = pollFormat.decode(postedOf(message).content as Text);
  return poll ? hashOfPoll(poll) : idOf(0);
}

function contentOf(message: any, all: any[]): Content {
  const { type, text, timer, markdown, forwarded, previous } = message;
  const mentions = message.mentions?.map(([start, end, name]: any) => ({ start, end, user: users[name] }));
  if (type === REACTION) return { type, target: idOf(message.target), emoji: text };
  if (type === RESPONSE) {
    const seen = all.find(({ id }) => id === (message.seen ?? message.target));
    const { kind, sub_key: subKey, payload, options } = message;
    const answer = options ? voteFor(options) : { kind, subKey, payload };
    return { type, target: idOf(message.target), ...answer, hash: pollHashOf(seen) };
  }
  if (type === EDIT) return { type, target: idOf(message.target), text, markdown, mentions };
  if (type === DELETE) return { type, targets: message.targets.map(idOf), isCopy: message.copy };
  if (type === RESTORE) return { type, targets: message.targets.map(idOf) };
  if (type === TIMER) return { type, seconds: timer };
  return {
    ...{ type, text, timer, markdown, mentions, forwarded },
    // Only its item is written. The rest is read from the text.
    extensions:
      message.poll && pollFormat.encode({ question: '', options: [], several: message.poll === 'several' }).extensions,
    replyTo: message.reply_to && idOf(message.reply_to),
    files: message.file && decodeFiles(unhex(file.file)),
    previous: previous && { id: idOf(previous[0]), ts: previous[1] },
  };
}

const postedOf = (message: any, all: any[] = []): Posted => ({
  id: idOf(message.id),
  author: users[message.author],
  ts: message.ts,
  hlc: hlcAt(message.stamp ?? message.ts),
  type: message.type,
  encrypted: !message.plain,
  isErasure: message.erases,
  content: message.unreadable ? undefined : decodeContent(encodeContent(contentOf(message, all))),
  receivedAt: message.received ?? message.ts,
});

/** The value of a term, which a story may also give as bytes. */
const termOf = (value: any, encode: (value: any) => Uint8Array): Uint8Array | undefined =>
  value === undefined ? undefined : value.hex ? unhex(value.hex.repeat(value.times)) : encode(value);

const opOf = (
  { name, author, op, target, role = 'member', ts, prev, timer, description, pins }: any,
  kind: Op['kind'],
): Op => ({
  ...{ op, role, kind, ts },
  op_id: hex(hash(name)),
  author: users[author],
  target: users[target],
  hlc: hlcAt(ts),
  prev: prev.map((one: string) => hex(hash(one))),
  terms: writeTerms({
    timer: timer === undefined ? undefined : uint(timer, 4),
    description: termOf(description, utf8),
    pins: termOf(pins, all => concat(...all.flatMap(([id, ts]: number[]) => [uint(id!, 32), uint(ts!, 8)]))),
    responses: kind === 'channel' && op === 'create' ? new Uint8Array() : undefined,
  }),
});

function rosterOf({ successors = {}, purges = [] }: any): RosterFacts {
  const chat = idOf(0);
  const index = new PurgeIndex(
    purges.map((purge: any, i: number) => ({
      id: idOf(i),
      by: users[purge.by],
      until: purge.ts,
      receivedAt: purge.received ?? purge.ts,
      records: purge.records?.map(idOf) ?? [],
      chats: purge.chat ? [chat] : [],
      authors: purge.authors?.map((name: string) => users[name]) ?? [],
    })),
  );
  const steps = Object.entries<string>(successors).map(
    ([old, next]) => [users[old], { next: users[next], confirmedBy: users.ada }] as const,
  );
  return {
    people: new PersonMap(new Map(steps)),
    hasDeparted: () => false,
    purgesOf: message => index.ofMessage(chat, message),
  };
}

const knownFacts = new Map<string, ChatFacts>();

/** The facts of a story's chat, with some of the story's ops. */
function factsOf(story: any, ops: any[] = story.ops ?? []): ChatFacts {
  const key = [story.name, ...ops.map(({ name }) => name)].join();
  if (!knownFacts.has(key)) {
    knownFacts.set(key, {
      self: users[story.reader],
      blocked: user => story.blocked?.includes(nameOf(user)) ?? false,
      ...(story.chat === 'dialog'
        ? { peer: users[story.reader === 'ada' ? 'ben' : 'ada'], roster: undefined }
        : { group: resolve([...file.ops, ...ops].map(op => opOf(op, story.chat))), roster: rosterOf(story) }),
    });
  }
  return knownFacts.get(key)!;
}

function describe({ message, view, missingBefore }: Row): object {
  const text = view.content?.type === TEXT ? view.content : undefined;
  const row = {
    id: numberOf(message.id),
    state: view.state !== 'shown' && view.state,
    admin: nameOf(view.admin),
    edited: view.editedAt,
    erase: view.eraseAt,
    missing: numberOf(missingBefore?.id),
    mentions_reader: view.mentionsUser,
    reactions: view.reactions.counts.map(({ emoji, count, own }) => [emoji, count, own]),
    votes: votesIn(view)?.byOption.map(voters => voters.map(nameOf)),
    text: text?.text,
    reply_to: numberOf(text?.replyTo),
    file: !!text?.files,
    forwarded: text?.forwarded,
    markdown: text?.markdown,
    mentions: text?.mentions?.map(({ start, end, user }) => [start, end, nameOf(user)]),
    timer: view.content?.type === TIMER && view.content.seconds,
  };
  const isSet = (value: unknown): boolean =>
    Array.isArray(value) ? value.length > 0 : value !== undefined && value !== false;
  return Object.fromEntries(Object.entries(row).filter(([, value]) => isSet(value)));
}

function* permutations<T>(items: readonly T[]): Generator<T[]> {
  if (items.length === 0) yield [];
  for (const item of items) for (const rest of permutations(items.filter(one => one !== item))) yield [item, ...rest];
}

/** A device that keeps what arrives, and erases what the rules say as soon as they say it. */
function outcome(story: any, order: any[], pause: number): object {
  let messages: Posted[] = [];
  const ops: any[] = [];
  const gone = new Set<number>();
  order.forEach((arrival, i) => {
    ('op' in arrival ? ops : messages).push(arrival);
    const [facts, now] = [factsOf(story, ops), story.now - pause * (order.length - 1 - i)];
    for (const message of messages) {
      const erased = erasedOf(messageView(message, messages, facts, now));
      if (!erased) continue;
      const changes = messages.filter(one => one.type !== DELETE && targetsOf(one.content).includes(message.id));
      [message, ...changes].forEach(({ id }) => gone.add(numberOf(id)!));
      messages = messages
        .filter(one => !changes.includes(one))
        .map(one => (one === message ? { ...one, content: undefined, erased } : one));
    }
  });
  const facts = factsOf(story, ops);
  // A device does not store a plain timer.
  const counting = messages.filter(one => one.encrypted);
  return {
    view: chatView(messages, facts, story.now).map(describe),
    timer: facts.group?.timer ?? dialogTimer(counting, story.now),
    description: facts.group?.description ?? '',
    pins: facts.group?.pins.map(({ id }) => numberOf(id)) ?? [],
    erased: [...gone].sort((a, b) => a - b),
  };
}

for (const story of file.stories) {
  test(`in every order, also on a device that erases: ${story.name}`, () => {
    const { view, timer = 0, description = '', pins = [], erased = [], can = {}, now } = story;
    const facts = factsOf(story);
    const messages: Posted[] = story.messages.map((one: any) => postedOf(one, story.messages));

    for (const order of permutations<any>([...messages, ...(story.ops ?? [])])) {
      const unerased = order.filter(one => !('op' in one));
      assert.deepEqual(chatView(unerased, facts, now).map(describe), view);
      // All at once at the end, and spread over the time until then.
      for (const pause of [0, Math.floor(now / order.length)])
        assert.deepEqual(outcome(story, order, pause), { view, timer, description, pins, erased });
    }
    for (const row of chatView(messages, facts, now).filter(({ message }) => numberOf(message.id)! in can)) {
      const allowed = Object.entries(actionsOn(row.message, row.view, facts)).filter(([, may]) => may);
      assert.equal(allowed.map(([action]) => action).join(' '), can[numberOf(row.message.id)!]);
    }
  });
}

const mention = (start: number, length: number): Uint8Array =>
  concat(Uint8Array.of(6, 24), uint(start, 2), uint(length, 2), unhex(users.ben));

test('mentions at any offset stay inside the text and cut no character', () => {
  const text = 'ö👋a';
  const offsets = [0, 1, 2, 3, 4, 5, 6, 7, 8, 0x7fff, 0x8000, 0xffff];

  const mentioned = offsets
    .flatMap(start =>
      offsets.map(length => decodeContent({ type: TEXT, text, control: mention(start, length) }) as Text),
    )
    .flatMap(({ mentions = [] }) => mentions.map(({ start, end }) => text.slice(start, end)));

  assert.deepEqual(mentioned, ['ö', 'ö👋', 'ö👋a', '👋', '👋a', 'a']);
});

test('of thousands of mentions or targets only the first are read', () => {
  const control = concat(
    ...Array.from({ length: 1000 }, (_, i) => concat(mention(i, 1), Uint8Array.of(1, 32), uint(i, 32))),
  );

  assert.equal((decodeContent({ type: TEXT, text: 'a'.repeat(1000), control }) as Text).mentions?.length, MAX_MENTIONS);
  assert.equal(targetsOf(decodeContent({ type: DELETE, text: '', control })).length, MAX_TARGETS);
});

test('a crowd with different emoji shows twenty, and the reader’s own', () => {
  const text = postedOf({ id: 1, author: 'ada', ts: 1, type: TEXT, text: 'hi' });
  const changes = Array.from({ length: 300 }, (_, i) => ({
    ...postedOf({ id: 2 + i, ts: 2 + i, type: REACTION, target: 1, text: String.fromCodePoint(0x1f400 + i) }),
    author: `0x${hex(uint(1 + i, 20))}`,
  }));

  const { counts } = messageView(
    text,
    changes,
    { self: changes.at(-1)!.author, blocked: () => false, roster: undefined },
    0,
  ).reactions;

  assert.equal(counts.length, MAX_EMOJI);
  assert.deepEqual(counts.at(-1), { emoji: String.fromCodePoint(0x1f400 + 299), count: 1, own: true });
});
