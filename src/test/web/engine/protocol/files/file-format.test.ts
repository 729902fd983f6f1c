/** The bytes of files and their items, without a node. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { base64, concat, hex, unhex } from 'engine/base/bytes';
import { Connections } from 'engine/features/files/connections';
import { encodeContent, TEXT } from 'engine/protocol/content';
import { type FileItem, fileName } from 'engine/protocol/files/item';
import { idOfBytes, indexesOf, openPiece, recordSize, sealPiece } from 'engine/protocol/files/pieces';
import { decodeFiles } from 'engine/protocol/items';
import type { Message } from 'engine/store/documents';
import { firstWith, photosAround } from 'engine/views/attachments';
import { formatOf } from '../../../../../main/web/src/file-format';
import { pictureIn } from '../../../../../main/web/src/picture';
import { pattern, SLICE } from '../../../support/files';
import { vectors } from '../../../support/vectors';
import { until } from '../../../support/wait.mjs';

const examples = vectors('files');
const { key } = examples;
const context = { chat: examples.chat, author: `0x${examples.author}` };
const [first] = decodeFiles(unhex(examples.files[0].control)) as [FileItem];
const controlOf = (...files: FileItem[]): Uint8Array => encodeContent({ type: TEXT, text: '', files }).control;

for (const example of examples.files) {
  const { name, size, width, height, milliseconds } = example;
  test(`the example "${name}" is encrypted and described byte for byte`, () => {
    const bytes = pattern(size);
    const slices = indexesOf(size).map(index => new Uint8Array(bytes.subarray(index * SLICE, (index + 1) * SLICE)));
    const pieces = slices.map((slice, index) => sealPiece(key, context, index, slice));
    const ids = pieces.map(idOfBytes);
    const preview = base64(unhex(example.preview));
    const file = { key, id: hex(idOfBytes(concat(...ids))), name, size, width, height, milliseconds, preview };

    assert.deepEqual(
      pieces.map((piece, index) => [piece.length, hex(ids[index]!)]),
      example.pieces.map(({ bytes, id }: any) => [bytes, id]),
    );
    assert.deepEqual([file.id, recordSize(size)], [example.file_id, example.record_size]);
    assert.equal(hex(controlOf(file)), example.control);
    assert.deepEqual(decodeFiles(unhex(example.control)), [file]);
    pieces.forEach((piece, index) => assert.deepEqual(openPiece(file, context, index, piece), slices[index]));
  });
}

test('a malformed item is ignored, and albums are read as the examples say', () => {
  for (const [reason, control] of examples.not_files) assert.deepEqual(decodeFiles(unhex(control)), [], reason);
  for (const { name, control, names } of examples.albums)
    assert.deepEqual(
      decodeFiles(unhex(control)).map(file => file.name),
      names,
      name,
    );
});

test('a file has the thumbnail of the first valid item that names it', () => {
  for (const { name, control, thumbnails } of examples.thumbnails)
    assert.deepEqual(
      decodeFiles(unhex(control)).map(({ thumbnail: it }) =>
        it ? { key: it.key, file_id: it.id, size: it.size } : null,
      ),
      thumbnails,
      name,
    );
  const [{ control }] = examples.thumbnails;
  assert.equal(hex(controlOf(...decodeFiles(unhex(control)))), control);
});

test('foreign and altered pieces do not decrypt', () => {
  for (const [reason, piece] of examples.refused_pieces)
    assert.equal(openPiece(first, context, 0, unhex(piece)), undefined, reason);
});

test('file names lose paths and characters that hide or reverse text', () => {
  for (const [name, shown] of examples.names) assert.equal(fileName(name), shown);
});

test('a name that is too long keeps its end', () => {
  const [file] = decodeFiles(controlOf({ ...first, name: `${'⚓'.repeat(1_000)}.tar.gz` }));
  assert.match(file!.name, /^⚓{46}\.tar\.gz$/);
});

test('the type and size of a picture are read from its header', () => {
  for (const { name, bytes, type, width, height } of examples.pictures)
    assert.deepEqual(pictureIn(unhex(bytes)), type ? { type, width, height } : undefined, name);
});

test('only sound and video of the five formats are playable', () => {
  const typeOf = (start: string): string => formatOf(Buffer.from(start, 'latin1')).type;
  const playable = {
    '\0\0\0\x18ftypisom': 'video/mp4',
    '\x1a\x45\xdf\xa3': 'video/webm',
    OggS: 'audio/ogg',
    'ID3\x04': 'audio/mpeg',
    '\xff\xfb\x90': 'audio/mpeg',
    'RIFF....WAVE': 'audio/wav',
  };
  for (const [start, type] of Object.entries(playable)) assert.equal(typeOf(start), type);
  for (const start of ['', '<html>', '<svg>', '%PDF-', '\0\0\0\x18ftypheic', 'RIFF....AVI ', '\xff\xfe<\0'])
    assert.equal(typeOf(start), 'application/octet-stream', start);
});

test('a flood of photos is listed only as far as 1000 on each side, or a page at a time', async () => {
  const control = base64(controlOf({ ...first, width: 1, height: 1 }));
  async function* pages() {
    for (let page = 7; page >= 0; page--)
      yield Array.from({ length: 500 }, (_, i) => ({ id: `${500 * page + i}`, type: TEXT, control }) as Message);
  }
  const range = async (around: string | undefined, isVisible = (_: Message) => true) => {
    const photos = await photosAround(pages(), around, isVisible);
    return [photos[0]?.id, photos.at(-1)?.id, photos.length];
  };
  assert.deepEqual(await range('1700'), ['700', '2700', 2001]);
  assert.deepEqual(await range('3'), ['0', '1003', 1004]);
  assert.deepEqual(await range(undefined), ['3000', '3999', 1000]);
  assert.deepEqual(await range('7', ({ id }) => id.length === 1), ['0', '9', 10]);
  const { messages, more } = await firstWith('media', pages(), () => true);
  assert.deepEqual([messages[0]!.id, messages.length, more], ['3999', 60, true]);
});

test('large transfers leave a connection for pictures, of which the latest goes first', async () => {
  const connections = new Connections();
  const started = new Map<string, () => void>();
  const ask = (name: string) =>
    connections.use(name.startsWith('picture'), SLICE, () => new Promise<void>(finish => started.set(name, finish)));
  const all = ['video 1', 'video 2', 'video 3', 'video 4', 'picture 1', 'picture 2', 'picture 3'].map(ask);
  await until(() => started.size >= 4, 'four requests');
  assert.deepEqual([...started.keys()], ['video 1', 'video 2', 'video 3', 'picture 1']);

  started.get('video 1')!();
  await all[0];
  await until(() => started.size >= 5, 'the next request');
  assert.deepEqual([...started.keys()].slice(4), ['picture 3']);
});

test('six small requests take the place of one whole piece', async () => {
  const connections = new Connections();
  const started: (() => void)[] = [];
  const ask = (bytes: number) => connections.use(true, bytes, () => new Promise<void>(finish => started.push(finish)));
  const [piece] = [SLICE, ...Array<number>(30).fill(30_000)].map(ask);
  await until(() => started.length > 0, 'the first requests');
  assert.equal(started.length, 1 + 18);

  started[0]!();
  await piece;
  assert.equal(started.length, 1 + 24);
});
