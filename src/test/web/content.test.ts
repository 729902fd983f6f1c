import assert from 'node:assert/strict';
import { test } from 'node:test';
import { base64, concat, hex, unhex } from 'engine/bytes';
import { decodeFileItem, decodeReplyTo, encodeFileItem, encodeReplyTo } from 'engine/content';
import { contentOf } from 'engine/views/contents';
import { vectors } from './vectors';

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
    assert.equal(hex(concat(encodeReplyTo(example.reply_to), ...(file ? [encodeFileItem(file)] : []))), example.control);
  });
}
