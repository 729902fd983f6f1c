import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { base64, hex, unhex } from 'engine/base/bytes';
import { callFormat } from 'engine/features/calls/format';
import { eventFormat } from 'engine/features/events/format';
import { pollFormat, voteFor } from 'engine/features/polls/format';
import {
  decodeContent,
  encodeContent,
  MAX_TEXT,
  RESPONSE,
  targetsOf,
  type Text,
  TEXT,
  TIMER,
} from 'engine/protocol/content';
import { isOneEmoji } from 'engine/protocol/conversation/emoji';
import { NO_REACTIONS } from 'engine/protocol/conversation/reactions';
import { MAX_CONTENT } from 'engine/protocol/e2ee/sealed';
import { questionOf } from 'engine/protocol/extensions';
import { ALL, MAX_MENTIONS } from 'engine/protocol/items';
import { contentOf } from 'engine/views/contents';
import { FORMATS } from '../../../../main/web/src/registry/formats';
import { closeAll, dialog, person, texts } from '../../support/people';
import { vectors } from '../../support/vectors';
import { until } from '../../support/wait.mjs';

after(closeAll);

for (const example of vectors('content').messages) {
  test(`content is read and written as the example says: ${example.name}`, () => {
    const control = unhex(example.control);
    const { type, text } = example;
    const content = decodeContent({ type, text, control });

    if (type === TEXT || type === 10) {
      const view = { state: 'shown', content, reactions: NO_REACTIONS, mentionsUser: false } as const;
      const reader = { isSelf: () => false, person: (address: string) => ({ address, name: '' }) };
      const shown = contentOf({ type, text, control: base64(control) }, view, reader);
      assert.equal(shown.type, example.is === 'unknown' ? 'closed' : example.is);
      if (shown.type === 'moved') return assert.equal(shown.to, example.to);
      if (type !== TEXT) return;
    }
    assert.equal(content?.type, example.is === 'unknown' ? undefined : type);
    if (!content) return;
    const items = content as Partial<Text>;
    assert.equal(items.files?.[0]!.name, example.file);
    assert.equal(items.replyTo, example.reply_to);
    assert.deepEqual(targetsOf(content), example.targets ?? []);
    assert.equal((content.type === TIMER ? content.seconds : items.timer) ?? 0, example.timer ?? 0);
    assert.equal(items.markdown, example.markdown);
    assert.equal(items.forwarded, example.forwarded);
    assert.deepEqual(
      items.mentions?.map(({ start, end, user }) => [start, end, user]),
      example.mentions,
    );
    assert.deepEqual(items.previous && [items.previous.id, items.previous.ts], example.previous);
    const poll = content.type === TEXT ? pollFormat.decode(content) : undefined;
    assert.deepEqual(poll, example.poll);
    if (content.type === RESPONSE) {
      const { kind, subKey, hash, payload } = content;
      if (example.is === 'vote')
        assert.deepEqual({ kind, subKey, hash, payload }, { ...voteFor(example.options), hash: example.poll_hash });
      else assert.deepEqual({ kind, sub_key: subKey, hash, payload }, example.response);
    } else assert.equal(poll && questionOf(content as Text)!.hash, example.poll_hash);
    const written = encodeContent(content);
    assert.equal(written.text, text);
    if (example.written) assert.equal(hex(written.control), example.control);
  });
}

for (const { name, text, control, format, markdown } of vectors('content').formats) {
  test(`a text has the format that the example says: ${name}`, () => {
    const content = decodeContent({ type: TEXT, text, control: unhex(control) }) as Text;
    const expected = { event: eventFormat, poll: pollFormat, call: callFormat }[format as string];

    assert.equal(
      FORMATS.find(one => one.decode(content)),
      expected,
    );
    assert.equal(content.markdown, markdown);
  });
}

test('one emoji is recognized by its form', () => {
  const { emoji, not_emoji } = vectors('content');

  assert.deepEqual(emoji.filter(isOneEmoji), emoji);
  assert.deepEqual(not_emoji.filter(isOneEmoji), []);
});

test('the longest text with a file and all other items can be encrypted', () => {
  const id = 'ab'.repeat(32);
  const { control } = encodeContent({
    ...{ type: TEXT, text: 'a'.repeat(MAX_TEXT), replyTo: id, timer: 1, markdown: true, forwarded: true },
    files: [
      { key: id, id, size: 1, width: 0, height: 0, milliseconds: 0, preview: 'A'.repeat(43), name: 'n'.repeat(300) },
    ],
    mentions: Array.from({ length: 2 * MAX_MENTIONS }, (_, start) => ({ start, end: start + 1, user: ALL })),
    previous: { id, ts: 1 },
  });

  assert.ok(1 + 4 + MAX_TEXT + 4 + control.length <= MAX_CONTENT);
});

test('a reply does not quote a message of another chat', async () => {
  const [ada, ben, mallory] = [await person('Ada'), await person('Ben'), await person('Mallory')];
  const withBen = await dialog(ada, ben);
  await (await dialog(ben, ada)).send({ text: 'I agree' });
  await until(() => texts(withBen).includes('I agree'), 'the message of Ben');
  const agreed = withBen.messages.value.at(-1)!.id;

  const withMallory = await dialog(ada, mallory);
  const attack = await dialog(mallory, ada);
  await attack.send({ text: 'so Ben pays', replyTo: agreed });
  await until(() => texts(withMallory).includes('so Ben pays'), 'the reply');
  // The quote is read from disk in the background, which is done before the next message is shown.
  await attack.send({ text: 'right?' });
  await until(() => texts(withMallory).includes('right?'), 'the next message');

  const { content } = withMallory.messages.value.at(-2)!;
  assert.deepEqual(content.type === 'text' && content.replyTo, { id: agreed, text: '' });
});
