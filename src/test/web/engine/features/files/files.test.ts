/** Files between browsers and a node. PARLEY_FILE_MB sets the size of the one whose connection breaks. */
import assert from 'node:assert/strict';
import { after, describe, test, type TestContext } from 'node:test';
import { MAX_TEXT } from 'engine/protocol/content';
import { type Chat, type Delivery, type Draft, type Parley, Refusal } from 'model';
import {
  backdate,
  fileProxy,
  fileWith,
  heldBy,
  isPiece,
  isStored,
  loaded,
  messageWith,
  newFile,
  NOTHING_HELD,
  pattern,
  picture,
  refuse,
  reloaded,
  SLICE,
  stateAtNode,
  talk,
  withdrawals,
} from '../../../support/files';
import {
  addressOf,
  closeAll,
  closeTabs,
  databaseOf,
  dialog,
  openGroup,
  person,
  rowOf,
  say,
  texts,
} from '../../../support/people';
import { eventually, until } from '../../../support/wait.mjs';

after(closeAll);

/** Above 8 MiB a file is a bulk transfer. */
const LARGE = Number(process.env['PARLEY_FILE_MB'] ?? 9) * 1_000_000;
const PIECE = 262_144;

const deliveryOf = (chat: Chat, id: string): Delivery | undefined =>
  chat.messages.value.find(message => message.id === id)?.delivery;

async function failureOf(chat: Chat, id: string) {
  await until(() => deliveryOf(chat, id)?.state === 'failed', 'the failure');
  return (deliveryOf(chat, id) as Delivery & { state: 'failed' }).problem;
}

/** While `isFull` says so, the browser has no room for a piece. */
function fillStorage(context: TestContext, one: Parley, isFull: () => boolean): void {
  const { put } = IDBObjectStore.prototype;
  context.mock.method(IDBObjectStore.prototype, 'put', function (this: IDBObjectStore, ...args: [unknown]) {
    if (this.name === 'pieces' && this.transaction.db.name === databaseOf(one) && isFull())
      throw new DOMException('full', 'QuotaExceededError');
    return put.apply(this, args);
  });
}

describe('sending files', () => {
  test('an album arrives, and shows in the list, in quotes, in the search and among the attachments', async () => {
    const { ada, ben, atAda, atBen, id } = await talk();
    const voice = newFile('OggS', { name: '', milliseconds: 1_500, preview: 'AAEC' });
    const own = await atAda.send({ text: '', files: [newFile(pattern(SLICE + 1), { name: '../tide.txt' }), voice] });
    assert.deepEqual(await loaded(atAda.file(own, 0)), pattern(SLICE + 1));

    const { id: theirs, content, encrypted } = await messageWith(atBen, '');
    const files = [
      { name: 'tide.txt', size: SLICE + 1, width: 0, height: 0, milliseconds: 0, preview: '' },
      { name: '', size: 4, width: 0, height: 0, milliseconds: 1_500, preview: 'AAEC' },
    ];
    assert.deepEqual([content, encrypted], [{ type: 'text', text: '', files }, true]);
    assert.deepEqual(await loaded(atBen.file(theirs, 0)), pattern(SLICE + 1));
    assert.deepEqual(await atBen.file(theirs, 1).format(), { kind: 'playable', type: 'audio/ogg' });
    await until(() => rowOf(ben, id)!.last!.author.address === addressOf(ada), 'the line');
    await eventually(() => assert.deepEqual(rowOf(ben, id)!.last!.content, content));
    ben.search('tide');
    await until(() => ben.found.value!.messages.length === 1, 'the search');
    await atBen.send({ text: 'thanks', replyTo: theirs });
    await eventually(async () => {
      const reply = (await messageWith(atBen, 'thanks')).content;
      assert.deepEqual(reply.type === 'text' && reply.replyTo!.files, files);
    });
    const listed = async (kind: 'media' | 'files' | 'voice', before?: string) =>
      (await atBen.attachments(kind, before)).messages.map(message => message.id);
    assert.deepEqual(
      [await listed('media'), await listed('files'), await listed('voice'), await listed('voice', theirs)],
      [[], [theirs], [theirs], []],
    );
  });

  test('an upload and a download resume after broken connections and a reload', async context => {
    const [up, down] = [await fileProxy(context), await fileProxy(context)];
    const { ada, ben, atAda, atBen, id } = await talk(up.url, down.url);
    const [bytes, count] = [pattern(LARGE), Math.ceil(LARGE / SLICE)];
    const breaks = [1, 2, 3].map(fifths => Math.floor((fifths * count) / 5));
    const stall = Math.floor((4 * count) / 5);
    let stalls = true;
    for (const [link, method] of [[up, 'PUT'] as const, [down, 'GET'] as const])
      link.answer = request => {
        if (!isPiece(request, method)) return false;
        const asked = link.pieces(method).length;
        if (!breaks.includes(asked)) return stalls && asked >= stall;
        request.socket.destroy();
        // The last break also ends the event stream.
        link.setConnected(asked !== breaks.at(-1));
        link.setConnected(true);
        return true;
      };

    const sent = await atAda.send({ text: 'film', files: [newFile(bytes)] });
    await until(() => up.pieces('PUT').length >= stall + 2, 'most of the upload', 600_000);
    const delivery = deliveryOf(atAda, sent);
    assert.ok(delivery?.state === 'sending' && delivery.done > LARGE / 3 && delivery.of === LARGE);
    stalls = false;
    await reloaded(ada, id, up.url);
    await messageWith(atBen, 'film');
    stalls = true;
    (await fileWith(atBen, 'film')).load();
    await until(() => down.pieces('GET').length >= stall + 2, 'most of the download', 600_000);
    stalls = false;
    const [, again] = await reloaded(ben, id, down.url);

    assert.ok(bytes.equals(await loaded(await fileWith(again, 'film'))));
    const uploaded = up.pieces('PUT').reduce((sum, { bytes }) => sum + bytes, 0);
    context.diagnostic(`${count} pieces: ${up.pieces('PUT').length} sent, ${down.pieces('GET').length} fetched`);
    // Three pieces are in flight at each of the four interruptions.
    assert.ok(uploaded <= (count + 4 * 3) * PIECE, `${uploaded} bytes`);
    assert.ok(down.pieces('GET').length <= count + 4 * 3);
  });

  test('texts and pictures pass a large upload, its reply waits, and a cancel withdraws it', async context => {
    const link = await fileProxy(context);
    const { ada, atAda, atBen } = await talk(link.url);
    link.answer = request => isPiece(request, 'PUT') && Number(request.headers['content-length']) === PIECE;
    const large = await atAda.send({ text: 'film', files: [newFile(new Uint8Array(8_400_000))] });
    await atAda.send({ text: 'about the film', replyTo: large });
    await atAda.send({ text: 'before' });
    await until(() => link.pieces('PUT').length === 3, 'the upload');
    await atAda.send({ text: 'picture', files: [picture(100)] });
    await messageWith(atBen, 'picture');
    assert.deepEqual(texts(atBen), ['hello', 'before', 'picture']);
    const { url } = link.pieces('PUT')[0]!;
    assert.equal(await stateAtNode(ada, url), 'live');

    await Promise.all([withdrawals(ada, 1), atAda.discard(large)]);

    assert.equal(await stateAtNode(ada, url), 'no_file');
    await eventually(async () => assert.equal((await heldBy(ada)).pieces, 2, 'only the picture and its list'));
    await messageWith(atBen, 'about the film');
  });

  test('a delete without a connection withdraws the files later, and erases them on both devices', async context => {
    const link = await fileProxy(context);
    const { ada, ben, atAda, atBen, id } = await talk(link.url);
    const own = await atAda.send({ text: 'plans', files: [newFile('secret one'), newFile('secret two')] });
    const file = await fileWith(atBen, 'plans');
    await loaded(file);
    await say(atAda);
    assert.equal((await heldBy(ben)).pieces, 2);

    link.setConnected(false);
    await atAda.delete([own]);
    await closeTabs(ada);
    link.setConnected(true);
    await Promise.all([withdrawals(ada, 2), reloaded(ada, id, link.url)]);

    await until(() => texts(atBen).includes('deleted'), 'the delete');
    for (const { url } of link.pieces('PUT')) assert.equal(await stateAtNode(ada, url), 'no_file');
    await eventually(async () =>
      assert.deepEqual([await heldBy(ada), await heldBy(ben)], [NOTHING_HELD, NOTHING_HELD]),
    );
    await eventually(() => assert.deepEqual(file.state.value, { state: 'failed', reason: 'gone' }));
    await assert.rejects(file.read(0, 1), new Refusal({ code: 'file_gone' }));
  });

  test('what cannot be sent is refused before anything is stored', async () => {
    const { ada, atAda } = await talk();
    const refusal = (draft: Draft) => atAda.send(draft).then(assert.fail, (e: Refusal) => e.problem);
    const album = (count: number) => Array.from({ length: count }, () => newFile('x', { name: 'n'.repeat(146) }));
    const huge = { ...newFile(''), blob: { size: ada.files.largest.value + 1 } as Blob };

    assert.deepEqual(await refusal({ text: '', files: album(33) }), { code: 'too_many_files', limit: 32 });
    assert.deepEqual(await refusal({ text: '', files: [newFile('')] }), { code: 'file_unreadable' });
    assert.deepEqual(await refusal({ text: '', files: [huge] }), { code: 'file_too_large', limit: huge.blob.size - 1 });
    const tooLong = await refusal({ text: 'a'.repeat(MAX_TEXT), files: album(32) });
    assert.ok(tooLong.code === 'too_long');
    assert.deepEqual([texts(atAda), await heldBy(ada)], [['hello'], NOTHING_HELD]);

    const id = await atAda.send({ text: 'a'.repeat(MAX_TEXT - tooLong.bytes + tooLong.limit), files: album(32) });
    await say(atAda);
    assert.notEqual(deliveryOf(atAda, id)!.state, 'failed');
  });

  test('a full node or a full browser fails the message, texts go on, and a retry sends it', async context => {
    const link = await fileProxy(context);
    const { ada, atAda, atBen } = await talk(link.url);
    let isFull = true;
    fillStorage(context, ada, () => isFull);
    link.answer = (request, response) => isPiece(request, 'PUT') && refuse(response, 507, 'disk_low');

    const id = await atAda.send({ text: 'plan', files: [newFile('the plan')] });
    assert.deepEqual(await failureOf(atAda, id), { code: 'file_no_space' });
    assert.deepEqual(await heldBy(ada), NOTHING_HELD);
    isFull = false;
    await atAda.retry(id);
    assert.deepEqual(await failureOf(atAda, id), { code: 'disk_low' });
    await say(atAda, 'a text');
    link.answer = () => false;
    await atAda.retry(id);

    assert.equal(String(await loaded(await fileWith(atBen, 'plan'))), 'the plan');
    assert.deepEqual(texts(atBen), ['hello', 'a text', 'plan']);
  });

  test('a message fails if the page was closed before its file was encrypted', async () => {
    const { ada, atAda, id } = await talk();
    const blob = Object.assign(new Blob(['slow']), { slice: () => ({ arrayBuffer: () => new Promise(() => 0) }) });
    const sent = await atAda.send({ text: '', files: [newFile('', { blob })] });

    const [again, chat] = await reloaded(ada, id);

    assert.deepEqual(await failureOf(chat, sent), { code: 'file_lost' });
    await chat.discard(sent);
    assert.deepEqual(await heldBy(again), NOTHING_HELD);
  });
});

describe('receiving files', () => {
  test('a reader downloads each picture once: by itself, for several readers, and after a reload', async context => {
    const link = await fileProxy(context);
    const { ben, atAda, atBen, id } = await talk(undefined, link.url);
    const sizes = [10, SLICE + 10, 2 * SLICE];
    await atAda.send({ text: 'album', files: [...sizes.map(size => picture(size)), newFile('not fetched')] });
    const pictures = await Promise.all(sizes.map((_, index) => fileWith(atBen, 'album', index)));
    await Promise.all([loaded(pictures[1]!), pictures[1]!.read(0, SLICE + 1), pictures[1]!.format()]);
    await until(() => isStored(pictures[0]!) && isStored(pictures[2]!), 'the other pictures');

    const [, again] = await reloaded(ben, id, link.url);
    for (const [index, size] of sizes.entries())
      assert.deepEqual(await loaded(await fileWith(again, 'album', index)), pattern(size));

    assert.equal(link.pieces('GET').length, 1 + 2 + 2);
    assert.equal(link.requests.value.length, 5 + 2, 'a file of one piece needs no list');
  });

  test('the pictures of a stranger are fetched only when the chat is accepted', async context => {
    const link = await fileProxy(context);
    const [ada, ben, cy] = await Promise.all([person('Ada'), person('Ben', link.url), person('Cy')]);
    await (await dialog(ada, ben)).send({ text: 'request', files: [picture(10)] });
    await until(() => ben.requests.value[0]?.last, 'the request');
    const withCy = await dialog(ben, cy);
    await say(withCy, 'hello');
    await (await dialog(cy, ben)).send({ text: 'later', files: [picture(20)] });
    const later = await fileWith(withCy, 'later');
    await until(() => isStored(later), 'the picture of an accepted chat');
    assert.ok(link.requests.value.every(({ url }) => url.includes(addressOf(cy))));

    const file = await fileWith(await dialog(ben, ada), 'request');
    await ben.people.accept(ben.opened.value!.id);
    await until(() => isStored(file), 'the picture of the request');
  });

  test('a range needs only its pieces, and a download waits for a piece, can be cancelled and resumes', async context => {
    const link = await fileProxy(context);
    const { atAda, atBen } = await talk(undefined, link.url);
    const bytes = pattern(4 * SLICE + 5);
    await atAda.send({ text: 'film', files: [newFile(bytes)] });
    const file = await fileWith(atBen, 'film');
    const asked = () => link.pieces('GET').map(({ url }) => Number(url.split('/').at(-1)));

    for (const [from, to] of [
      [3 * SLICE - 2, 3 * SLICE + 2],
      [2 * SLICE, 3 * SLICE],
      [4 * SLICE + 1, 9 * SLICE],
      [9 * SLICE, 10 * SLICE],
    ] as const)
      assert.deepEqual(Buffer.from(await file.read(from, to)), bytes.subarray(from, to));
    assert.deepEqual(
      asked().sort((a, b) => a - b),
      [2, 3, 4],
    );

    link.answer = ({ url }, response) => url!.endsWith('/pieces/1') && refuse(response, 404, 'piece_missing');
    file.load();
    await until(() => file.state.value.state === 'arriving' && file.state.value.done === 3 * SLICE + 5, 'the wait');
    file.cancel();
    assert.deepEqual(file.state.value, { state: 'absent', stored: false });
    link.answer = () => false;
    assert.deepEqual(await loaded(file), bytes);
    assert.deepEqual(
      asked()
        .filter(index => index !== 1)
        .sort((a, b) => a - b),
      [0, 2, 3, 4],
    );
  });

  test('a piece that a node has accepted and then lost is sent again before the message', async context => {
    const link = await fileProxy(context);
    const { atAda, atBen } = await talk(link.url);
    link.answer = (request, response) => {
      const isLost = isPiece(request, 'PUT') && link.pieces('PUT').length === 1;
      if (isLost) request.resume().on('end', () => response.writeHead(204).end());
      return isLost;
    };

    await atAda.send({ text: 'plans', files: [newFile('the plans')] });

    const file = await fileWith(atBen, 'plans');
    assert.equal(link.pieces('PUT').length, 2);
    assert.equal(String(await loaded(file)), 'the plans');
  });

  test('an album goes on while its pieces come before their lists, as long as some arrive', async context => {
    const link = await fileProxy(context);
    const { atAda, atBen } = await talk(link.url);
    // Each attempt begins with lists or states, and gets one piece through.
    let takesPiece = false;
    link.answer = (request, response) => {
      const isRefused = isPiece(request, 'PUT') && !takesPiece;
      if (request.url!.startsWith('/files/')) takesPiece = !isPiece(request, 'PUT');
      return isRefused && refuse(response, 409, 'list_missing');
    };

    await atAda.send({ text: 'plans', files: [...'abcde'].map(letter => newFile(letter)) });

    assert.equal(String(await loaded(await fileWith(atBen, 'plans', 4))), 'e');
    assert.equal(link.pieces('PUT').length, 5 + 4 + 3 + 2 + 1);
  });

  test('the budget deletes the least recently used files, and never one that is not sent', async context => {
    const link = await fileProxy(context);
    const { ben, atAda, atBen, id } = await talk(undefined, link.url);
    const SIZE = 10 * 1024 + 16;
    ben.change({ fileBudget: 2.5 * SIZE });
    link.answer = request => isPiece(request, 'PUT');
    await atBen.send({ text: 'unsent', files: [newFile(pattern(40_000))] });
    await until(() => link.pieces('PUT').length === 1, 'the upload');
    const send = async (text: string, file = newFile(pattern(10 * 1024))) => (
      await atAda.send({ text, files: [file] }),
      fileWith(atBen, text)
    );
    const [one, two, three] = [await send('one'), await send('two'), await send('three')];
    for (const file of [one, two, three]) await loaded(file);
    assert.deepEqual(await ben.files.usage(), { total: 2 * SIZE, chats: [{ chat: id, bytes: 2 * SIZE, expired: 0 }] });
    await backdate(ben, ben.files.days.value! + 1);
    assert.equal((await ben.files.usage()).chats[0]!.expired, 2 * SIZE);
    for (const file of [one, two, three]) file.cancel();
    await until(() => isStored(two) && isStored(three), 'the later files');

    assert.equal((await loaded(await send('too large', newFile(pattern(30_000))))).length, 30_000);
    const [noRoom, small] = [await send('no room', picture(10 * 1024)), await send('small', picture(10))];
    await until(() => isStored(small), 'the picture that fits');
    assert.deepEqual([one, two, three, noRoom].map(isStored), [false, true, true, false]);

    await ben.files.clear();
    await until(() => !isStored(two), 'that the file is gone');
    assert.deepEqual(
      (await heldBy(ben)).files.map(({ bytes }) => bytes),
      [40 * 1024 + 16],
    );
  });

  test('a small file is shown although the browser has no room for it', async context => {
    const { ben, atAda, atBen } = await talk();
    fillStorage(context, ben, () => true);
    await atAda.send({ text: 'picture', files: [picture(10)] });

    assert.deepEqual(await loaded(await fileWith(atBen, 'picture')), pattern(10));
    assert.deepEqual([await heldBy(ben), ben.problems.value], [NOTHING_HELD, []]);
  });

  test('photos outside the window are listed and loaded, also after a passphrase was set', async () => {
    const ada = await person('Ada');
    const id = await ada.groups.create('channel', 'Pictures', []);
    const first = await openGroup(ada, id);
    const old = await first.send({ text: '', files: [picture(101)] });
    await say(first);
    await say(first, ...Array.from({ length: 50 }, (_, i) => `message ${i}`));
    const recent = await first.send({ text: '', files: [picture(102)] });
    await say(first);
    await ada.account.lock('six words');

    const chat = await openGroup(ada, id);
    assert.ok(!chat.messages.value.some(message => message.id === old));
    assert.deepEqual(
      (await chat.photos(recent)).map(message => message.id),
      [old, recent],
    );
    await until(() => isStored(chat.file(old, 0)), 'that the photo is found on the device');
    assert.deepEqual(await loaded(chat.file(old, 0)), pattern(101));
  });
});
