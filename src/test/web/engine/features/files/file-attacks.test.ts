/** Senders and nodes that lie about files. */
import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { base64, concat, hex, unhex } from 'engine/base/bytes';
import { encodeContent, TEXT } from 'engine/protocol/content';
import { Connections } from 'engine/features/files/connections';
import { FileApi, filePath } from 'engine/features/files/file-api';
import type { FileItem } from 'engine/protocol/files/item';
import { idOfBytes, indexesOf, recordSize, sealPiece } from 'engine/protocol/files/pieces';
import { Api } from 'engine/sync/node/api';
import { dialogId, messageContent } from 'engine/protocol/records';
import { keySigner, newPrivateKey } from 'engine/protocol/signing';
import { type Parley, Refusal } from 'model';
import { env, random } from '../../../support/environment';
import { fileProxy, fileWith, heldBy, loaded, NOTHING_HELD, pattern, settled, SLICE } from '../../../support/files';
import { addressOf, closeAll, localNode, person } from '../../../support/people';
import { vectors } from '../../../support/vectors';
import { until } from '../../../support/wait.mjs';

after(closeAll);

const DAMAGED = { state: 'failed', reason: 'damaged' };

/** Somebody who sends whatever he likes, unencrypted. */
class Sender {
  private readonly api = new Api(env, localNode, keySigner(newPrivateKey(random)));
  private readonly chat;
  readonly context;

  constructor(private readonly victim: Parley) {
    const [author, peer] = [this.api.signer.address, addressOf(victim)];
    this.chat = { id: dialogId(author, peer), kind: 'dm', peer } as const;
    this.context = { chat: this.chat.id, author };
  }

  async upload(bytes: Uint8Array): Promise<FileItem> {
    const [key, size] = [hex(random(32)), bytes.length];
    const pieces = indexesOf(size).map(i =>
      sealPiece(key, this.context, i, bytes.subarray(i * SLICE, (i + 1) * SLICE)),
    );
    const list = concat(...pieces.map(idOfBytes));
    const id = hex(idOfBytes(list));
    const files = new FileApi(this.api, new Connections());
    const transfer = { isUrgent: true, signal: new AbortController().signal };
    const put = (part: string, body: Uint8Array) =>
      files.put(`${filePath(this.context.author, id)}/${part}`, body, idOfBytes(body), transfer);
    await files.record(this.chat, id, recordSize(size));
    await put('list', list);
    for (const [index, piece] of pieces.entries()) await put(`pieces/${index}`, piece);
    return { key, id, size, name: 'a', width: 0, height: 0, milliseconds: 0, preview: '' };
  }

  /** Sends a message, and returns its file as the victim has it. */
  async attach(text: string, file: FileItem) {
    const { control } = encodeContent({ type: TEXT, text, files: [file] });
    const content = messageContent({ ...this.chat, chat_id: this.chat.id, msg_type: TEXT, text, control });
    const body = { text, control: base64(control) };
    await this.api.write(
      await this.api.prepare('POST', `/dialogs/${this.chat.peer}/messages`, body, 'message', content),
    );
    await this.victim.open(await this.victim.people.dialog(this.context.author));
    return fileWith(this.victim.opened.value!, text);
  }
}

describe('attacks with files', () => {
  test('a wrong list or piece from the node is neither shown nor stored, even with the right key', async context => {
    const link = await fileProxy(context);
    const ben = await person('Ben', link.url);
    const sender = new Sender(ben);
    const item = await sender.upload(pattern(100));
    const file = await sender.attach('file', item);
    const forged = sealPiece(item.key, sender.context, 0, new Uint8Array(100));
    const lie = (part: string, body: Uint8Array, ends = true): void => {
      link.answer = ({ url }, response) =>
        url!.endsWith(part) && !!(ends ? response.end(body) : [response.write(body)]);
    };

    lie('/pieces/0', forged);
    assert.deepEqual([await settled(file), await heldBy(ben)], [DAMAGED, NOTHING_HELD]);
    lie('/pieces/0', new Uint8Array(2_000), false);
    await assert.rejects(file.read(0, 1), new Refusal({ code: 'file_damaged' }), 'a response without an end');

    const longItem = await sender.upload(pattern(SLICE + 100));
    const long = await sender.attach('two pieces', longItem);
    const forgedEnd = sealPiece(longItem.key, sender.context, 1, new Uint8Array(100));
    lie('/list', concat(idOfBytes(forged), idOfBytes(forgedEnd)));
    assert.deepEqual([await settled(long), await heldBy(ben)], [DAMAGED, NOTHING_HELD]);
    lie('/pieces/1', forgedEnd);
    await assert.rejects(long.read(SLICE, SLICE + 1), new Refusal({ code: 'file_damaged' }));
    assert.equal((await ben.files.usage()).total, 0);

    link.answer = () => false;
    assert.deepEqual(await loaded(file), pattern(100));
    assert.deepEqual(await loaded(long), pattern(SLICE + 100));
  });

  test('an item that lies about its size or its key is damaged, and costs no more than it claims', async context => {
    const link = await fileProxy(context);
    const ben = await person('Ben', link.url);
    const sender = new Sender(ben);
    const item = await sender.upload(pattern(SLICE + 5_000));

    for (const size of [10, 8_192 * SLICE])
      assert.deepEqual(await settled(await sender.attach(`${size}`, { ...item, size })), DAMAGED);
    assert.deepEqual([link.pieces('GET').length, await heldBy(ben)], [1 + 3, NOTHING_HELD]);
    for (const size of [SLICE + 10, 2 * SLICE])
      assert.deepEqual(await settled(await sender.attach(`${size}`, { ...item, size })), DAMAGED);
    assert.deepEqual(await settled(await sender.attach('key', { ...item, key: hex(random(32)) })), DAMAGED);
    assert.deepEqual(await loaded(await sender.attach('honest', item)), pattern(SLICE + 5_000));
  });

  test('who names the file of somebody else gets nothing of what the device holds', async () => {
    const ben = await person('Ben');
    const [ada, mallory] = [new Sender(ben), new Sender(ben)];
    const item = await ada.upload(pattern(100));
    await loaded(await ada.attach('original', item));

    const copy = await mallory.attach('copy', item);
    copy.load();
    await until(() => !/absent|loading/.test(copy.state.value.state), 'the answer');
    assert.equal(copy.state.value.state, 'arriving');
    await ben.chats.delete(mallory.context.chat).commit();
    assert.equal((await heldBy(ben)).pieces, 2);
  });

  test('a file that is not what it says can only be saved', async () => {
    const sender = new Sender(await person('Ben'));
    const gif = unhex(vectors('files').pictures.find(({ name }: any) => name === 'GIF').bytes).subarray(0, -1);
    const comment = concat(unhex('21fe'), new Uint8Array(256 * 1_100).fill(0xff), unhex('00'));
    const files = {
      page: Buffer.from('<html><script>alert(1)</script>'),
      drawing: Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>'),
      'a huge frame behind the first piece': concat(gif, comment, unhex('2c00000000ffffffff0002024401003b')),
    };
    for (const [text, bytes] of Object.entries(files)) {
      const item = { ...(await sender.upload(bytes)), name: 'photo.gif', width: 20, height: 10 };
      const state = await settled(await sender.attach(text, item));
      const type = 'application/octet-stream';
      assert.deepEqual(
        state.state === 'here' && [state.format, state.file.type],
        [{ kind: 'other', type }, type],
        text,
      );
    }
  });
});
