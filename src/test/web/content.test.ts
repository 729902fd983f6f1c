import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { base64, concat, hex, unhex } from 'engine/bytes';
import { decodeFileItem, decodeReplyTo, encodeFileItem, encodeReplyTo } from 'engine/content';
import { contentOf } from 'engine/views/contents';
import { closeAll, dialog, nodes, person, texts, until } from './people';
import { vectors } from './vectors';

after(closeAll);

for (const example of vectors('content').messages) {
  test(`content is read and written as the example says: ${example.name}`, () => {
    const control = unhex(example.control);
    const content = contentOf({ type: example.type, text: example.text, control: base64(control) });

    assert.equal(content.type, example.is === 'unknown' ? 'closed' : example.is);
    if (content.type === 'moved') assert.equal(content.to, example.to);
    if (content.type !== 'text') return;
    assert.equal(content.text, example.text);
    assert.equal(content.file?.name, example.file);
    assert.equal(decodeReplyTo(control), example.reply_to);
    if (!example.written) return;
    const file = decodeFileItem(control);
    assert.equal(
      hex(concat(encodeReplyTo(example.reply_to), ...(file ? [encodeFileItem(file)] : []))),
      example.control,
    );
  });
}

test('a reply does not quote a message of another chat', { skip: nodes.length === 0 }, async () => {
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
