import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { hex, unhex } from 'engine/base/bytes';
import {
  dialogId,
  identityContent,
  KINDS,
  messageContent,
  messageId,
  readContent,
  type RecordKind,
  signingString,
} from 'engine/protocol/records';
import { addressOf, isSignedBy, keySigner } from 'engine/protocol/signing';
import { vectors } from '../../support/vectors';

const protocol = vectors('protocol-v1');
const [author, other] = protocol.keys;

function contentOf(kind: Exclude<RecordKind, 'signal' | 'file'>, fields: any): Uint8Array {
  const control = unhex(fields.control_hex ?? '');
  switch (kind) {
    case 'message':
      return messageContent({ ...fields, kind: KINDS[fields.kind]!, text: fields.text ?? '', control });
    case 'member':
      throw new Error('group.test.ts has these');
    case 'identity':
      return identityContent(unhex(fields.blob_hex));
    case 'read':
      return readContent(fields.chat_id, fields.position);
  }
}

describe('the published examples of the protocol', () => {
  test('addresses and chat ids derive from keys', () => {
    assert.equal(addressOf(unhex(author.private)), author.address);
    assert.equal(dialogId(author.address, other.address), protocol.ids.dm_chat);
    assert.equal(dialogId(other.address, author.address), protocol.ids.dm_chat);
  });

  for (const record of protocol.records) {
    test(`the record "${record.name}" is signed byte for byte`, async () => {
      const content = contentOf(record.kind, record.fields);
      assert.equal(hex(content), record.content);
      if (record.kind === 'message') assert.equal(messageId(author.address, record.ts, content), record.id);

      const text = signingString({ record: record.kind, content }, author.address, record.ts, record.node);
      assert.equal(text, record.string_to_sign);
      assert.ok(isSignedBy(author.address, text, record));
      assert.ok(!isSignedBy(other.address, text, record));
      if (record.sig_version === 1) {
        assert.equal((await keySigner(unhex(author.private)).sign(text)).sig, record.sig);
      }
    });
  }

  for (const request of protocol.requests) {
    test(`the request ${request.method} ${request.path} is signed byte for byte`, async () => {
      const body = new TextEncoder().encode(request.body ?? '');
      const text = signingString(
        { method: request.method, path: request.path, body },
        author.address,
        request.ts,
        protocol.node.peer_id,
      );
      assert.equal(text, request.string_to_sign);
      assert.equal((await keySigner(unhex(author.private)).sign(text)).sig, request.sig);
    });
  }

  test('a malleated signature is rejected', () => {
    const { string_to_sign: text, sig } = protocol.records[0];
    const order = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;
    const s = (order - BigInt(`0x${sig.slice(64, 128)}`)).toString(16).padStart(64, '0');
    for (const v of ['00', '01'])
      assert.ok(!isSignedBy(author.address, text, { sig: sig.slice(0, 64) + s + v, sig_version: 1 }));
  });
});
