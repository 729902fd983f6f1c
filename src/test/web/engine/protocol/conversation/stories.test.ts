/** The stories of the documentation in their first and last order, and attacks on the rules. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { concat, hex, uint, unhex } from 'engine/base/bytes';
import {
  type Content,
  decodeContent,
  DELETE,
  MAX_TARGETS,
  REACTION,
  targetsOf,
  TEXT,
  type Text,
} from 'engine/protocol/content';
import { messageView } from 'engine/protocol/conversation/message-view';
import type { Posted } from 'engine/protocol/conversation/posted';
import { MAX_EMOJI } from 'engine/protocol/conversation/reactions';
import { MAX_MENTIONS } from 'engine/protocol/items';
import { hlcAt } from 'engine/protocol/records';
import { plainFacts } from '../../../support/plain-facts';
import { ordersOf, Story, users } from '../../../support/stories';

for (const story of Story.all)
  test(story.name, async () => {
    const [[first], [last]] = [ordersOf(story.steps), ordersOf(story.steps.reverse())];

    await story.check(first!, 0);
    await story.check(last!, Math.floor(story.now / last!.length));
  });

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
  const postedBy = (i: number, content: Content): Posted => ({
    ...{ id: hex(uint(i, 32)), author: `0x${hex(uint(i, 20))}`, ts: i, hlc: hlcAt(i) },
    ...{ type: content.type, encrypted: true, content },
  });
  const text = postedBy(0, { type: TEXT, text: 'hi' });
  const changes = Array.from({ length: 300 }, (_, i) =>
    postedBy(1 + i, { type: REACTION, target: text.id, emoji: String.fromCodePoint(0x1f400 + i) }),
  );

  const { counts } = messageView(text, changes, plainFacts(changes.at(-1)!.author), 0).reactions;

  assert.equal(counts.length, MAX_EMOJI);
  assert.deepEqual(counts.at(-1), { emoji: String.fromCodePoint(0x1f400 + 299), count: 1, own: true });
});
