import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { sha256 } from '@noble/hashes/sha2.js';
import { Api } from 'engine/node/api';
import { base64, hex, random, unhex } from 'engine/bytes';
import { encodeFileItem, decodeFileItem, type FileItem, fileName, PART, PART_BYTES, partsOf } from 'engine/content';
import { openPart, sealPart } from 'engine/e2ee/parts';
import { dialogId, messageContent } from 'engine/records';
import { keySigner, newPrivateKey } from 'engine/signing';
import type { Message as Stored } from 'engine/store/documents';
import { photosAround } from 'engine/views/photos';
import type { Chat, FileState, Message, Parley } from 'model';
import { pictureIn } from '../../main/web/src/picture';
import { closeAll, dialog, nodes, person, until } from './people';
import { vectors } from './vectors';

after(closeAll);

const examples = vectors('files');
const key = unhex(examples.key);
const context = { chat: examples.chat, author: `0x${examples.author}` };
const pattern = (size: number): Uint8Array => Uint8Array.from({ length: size }, (_, i) => 7 * i + (i >> 8));

describe('the published examples of files', () => {
  for (const { name, size, ts: since, width, height, sha256: hash, control, parts } of examples.files) {
    test(`"${name}" is encoded and encrypted byte for byte, and its parts decrypt`, () => {
      const bytes = pattern(size);
      assert.equal(hex(sha256(bytes)), hash);
      const file: FileItem = { key: examples.key, hash, size, since, width, height, name };
      assert.equal(hex(encodeFileItem(file)), control);
      assert.deepEqual(decodeFileItem(unhex(control)), file);
      assert.equal(partsOf(file), parts.length);
      for (const [number, expected] of parts.entries()) {
        const sealed = sealPart(key, context, bytes, number);
        assert.equal(sealed.length, expected.bytes);
        assert.equal(hex(sha256(sealed)), expected.sha256);
        const opened = openPart(key, context, sealed)!;
        assert.equal(opened.number, number);
        const part = bytes.subarray(number * PART_BYTES, (number + 1) * PART_BYTES);
        assert.deepEqual(opened.bytes.subarray(0, part.length), part);
      }
    });
  }

  test('a malformed file item is ignored', () => {
    for (const [reason, control] of examples.not_files) assert.equal(decodeFileItem(unhex(control)), undefined, reason);
  });

  test('foreign and altered parts do not decrypt', () => {
    for (const [reason, control] of examples.refused_parts)
      assert.equal(openPart(key, context, unhex(control)), undefined, reason);
  });

  test('file names lose paths and characters that hide or reverse text', () => {
    for (const [name, shown] of examples.names) assert.equal(fileName(name), shown);
  });

  test('a name that is too long keeps its end', () => {
    const file = { ...decodeFileItem(unhex(examples.files[0].control))!, name: `${'⚓'.repeat(100)}.tar.gz` };
    const { name } = decodeFileItem(encodeFileItem(file))!;
    assert.match(name, /^⚓{50,60}\.tar\.gz$/);
  });
});

test('the type and size of a picture are read from its header', () => {
  for (const { name, bytes, type, width, height } of examples.pictures) {
    const found = type ? { type, width, height } : undefined;
    assert.deepEqual(pictureIn(unhex(bytes)), found, name);
  }
});

const bytesOf = async (state: FileState): Promise<Uint8Array> => {
  assert.equal(state.state, 'here');
  return new Uint8Array(await (state as FileState & { state: 'here' }).file.arrayBuffer());
};

test('a file arrives complete, and its parts are not shown as messages', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const chat = await dialog(ada, ben);
  const bytes = pattern(130_000);
  await chat.send({ text: 'the tide table', file: { name: '../tide.txt', bytes, width: 0, height: 0 } });
  await until(() => ben.requests.value[0]?.last, 'the message');
  const [request] = ben.requests.value;
  assert.equal(request!.unread, 1);
  const file = { name: 'tide.txt', size: 130_000, width: 0, height: 0 };
  assert.deepEqual(request!.last!.content, { type: 'text', text: 'the tide table', file });

  const received = await dialog(ben, ada);
  assert.equal(received.messages.value.length, 1);
  assert.ok(received.messages.value[0]!.encrypted);
  const state = received.file(received.messages.value[0]!.id);
  await until(() => state.value.state === 'here', 'the file');
  assert.deepEqual(await bytesOf(state.value), bytes);
  assert.equal((state.value as { file: Blob }).file.type, 'application/octet-stream');
  const own = chat.file(chat.messages.value[0]!.id);
  await until(() => own.value.state === 'here', 'the file of this device');
});

test('photos outside the window are listed, loaded and shown, also the user’s own', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const first = await dialog(ada, ben);
  const send = (name: string, side: number) =>
    first.send({ text: '', file: { name, bytes: pattern(100 + side), width: side, height: side } });
  const old = await send('old.png', 1);
  await send('notes.txt', 0);
  for (let i = 0; i < 50; i++) await first.send({ text: `message ${i}` });
  const recent = await send('recent.png', 2);
  const ids = async (chat: Chat, around: string) => (await chat.photos(around)).map(({ id }) => id);
  const isSent = ({ delivery }: Message) => delivery?.state !== 'waiting' && delivery?.state !== 'sending';
  await until(() => first.messages.value.every(isSent), 'all messages');

  ada.close();
  const chat = await dialog(ada, ben);
  const isInWindow = () => chat.messages.value.some(({ id }) => id === old);
  assert.ok(!isInWindow());
  assert.deepEqual(await ids(chat, recent), [old, recent]);
  const state = chat.file(old);
  await until(() => state.value.state === 'here', 'the old photo');
  assert.deepEqual(await bytesOf(state.value), pattern(101));
  await chat.show(old);
  assert.ok(isInWindow());
});

test('a flood of photos is listed only as far as 1000 on each side', async () => {
  const file = { ...decodeFileItem(unhex(examples.files[0].control))!, width: 1, height: 1 };
  const control = base64(encodeFileItem(file));
  async function* pages() {
    for (let page = 7; page >= 0; page--)
      yield Array.from({ length: 500 }, (_, i) => ({ id: `${500 * page + i}`, control }) as Stored);
  }
  const range = async (around: string | undefined, isVisible = (_: Stored) => true) => {
    const photos = await photosAround(pages(), around, isVisible);
    return [photos[0]?.id, photos.at(-1)?.id, photos.length];
  };
  assert.deepEqual(await range('1700'), ['700', '2700', 2001]);
  assert.deepEqual(await range('3'), ['0', '1003', 1004]);
  assert.deepEqual(await range(undefined), ['3000', '3999', 1000]);
  assert.deepEqual(await range('7', ({ id }) => id.length === 1), ['0', '9', 10]);
});

/** Somebody who sends whatever he likes, unencrypted. */
class Attacker {
  private readonly api = new Api(nodes[0]!, keySigner(newPrivateKey()));

  constructor(private readonly victim: string) {}

  get address(): string {
    return this.api.signer.address;
  }

  private get context() {
    return { chat: dialogId(this.address, this.victim), author: this.address };
  }

  private async send(type: number, text: string, control: Uint8Array): Promise<void> {
    const message = { msg_type: type, text, control };
    const content = messageContent({ ...message, chat_id: this.context.chat, kind: 'dm', peer: this.victim });
    const path = `/dialogs/${this.victim}/${type === 0 ? 'messages' : 'control'}`;
    const body = { msg_type: type, ...(type === 0 && { text }), control: base64(control) };
    await this.api.write(await this.api.prepare('POST', path, body, 'message', content));
  }

  announce(bytes: Uint8Array, about: Partial<FileItem> = {}): FileItem {
    const hash = hex(sha256(bytes));
    return {
      key: hex(random(32)),
      hash,
      size: bytes.length,
      since: Date.now(),
      width: 0,
      height: 0,
      name: 'a',
      ...about,
    };
  }

  bring = (file: FileItem): Promise<void> => this.send(0, '', encodeFileItem(file));
  part = (file: FileItem, bytes: Uint8Array, number: number, author = this.address): Promise<void> =>
    this.send(PART, '', sealPart(unhex(file.key), { ...this.context, author }, bytes, number));
}

async function opened(ben: Parley, attacker: Attacker, messages: number): Promise<Chat> {
  await ben.open(await ben.people.dialog(attacker.address));
  const chat = ben.opened.value!;
  await until(() => chat.messages.value.length === messages, 'the messages');
  return chat;
}

test('an incomplete, altered or foreign file is not shown as loaded', async () => {
  const ben = await person('Ben');
  const attacker = new Attacker(ben.me.value!.address);
  const bytes = pattern(130_000);
  const late = attacker.announce(bytes, { name: 'late' });
  const wrong = attacker.announce(bytes, { name: 'wrong', hash: '00'.repeat(32) });
  const foreign = attacker.announce(bytes, { name: 'foreign' });
  for (const number of [0, 2]) await attacker.part(late, bytes, number);
  for (const number of [0, 1, 2, 7]) await attacker.part(wrong, bytes, number);
  for (const number of [0, 1, 2]) await attacker.part(foreign, bytes, number, ben.me.value!.address);
  for (const file of [late, wrong, foreign]) await attacker.bring(file);
  const chat = await opened(ben, attacker, 3);
  const [first, second, third] = chat.messages.value.map(({ id }) => chat.file(id));
  await until(() => first!.value.state === 'arriving', 'a part of the first');
  assert.deepEqual(first!.value, { state: 'arriving', parts: 2, of: 3 });
  await until(() => second!.value.state === 'failed', 'the second');
  assert.deepEqual(second!.value, { state: 'failed', reason: 'damaged' });
  await until(() => third!.value.state === 'arriving', 'nothing of the third');
  assert.deepEqual(third!.value, { state: 'arriving', parts: 0, of: 3 });
  await attacker.part(late, bytes, 1);
  await until(() => first!.value.state === 'here', 'the rest');
  assert.deepEqual(await bytesOf(first!.value), bytes);
});

test('announced files are not fetched before they are shown', async () => {
  const ben = await person('Ben');
  const attacker = new Attacker(ben.me.value!.address);
  const asked: string[] = [];
  const { fetch } = globalThis;
  globalThis.fetch = (input, init) => {
    asked.push(String(input));
    return fetch(input, init);
  };
  try {
    for (let i = 0; i < 40; i++)
      await attacker.bring(
        attacker.announce(new Uint8Array([i]), { size: 2 * 1024 * 1024, width: 4000, height: 4000 }),
      );
    await opened(ben, attacker, 40);
    assert.ok(asked.length > 40);
    // People of earlier tests still ask for their own files.
    const ofThisChat = asked.filter(address => address.includes(attacker.address));
    assert.ok(ofThisChat.some(address => address.includes('/messages?')));
    assert.deepEqual(
      ofThisChat.filter(address => address.includes('only=parts')),
      [],
    );
  } finally {
    globalThis.fetch = fetch;
  }
});
