/** Photos with thumbnails: what they cost, and that a thumbnail goes wherever its photo goes. */
import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { Connections } from 'engine/features/files/connections';
import { after, describe, test, type TestContext } from 'node:test';
import type { Chat, ChatFile, NewFile } from 'model';
import {
  fileProxy,
  heldBy,
  isPiece,
  isStored,
  loaded,
  messageWith,
  NOTHING_HELD,
  pattern,
  picture,
  refuse,
  reloaded,
  settled,
  stateAtNode,
  talk,
  withdrawals,
} from '../../../support/files';
import { closeAll, dialog, person, say, texts } from '../../../support/people';
import { eventually, idle, until } from '../../../support/wait.mjs';

after(closeAll);

const [PHOTO, THUMBNAIL] = [320_000, 30_000];

const photo = (size = PHOTO, small = THUMBNAIL): NewFile => ({
  ...picture(size),
  thumbnail: new Blob([pattern(small)]),
});

const album = (count: number): NewFile[] => Array.from({ length: count }, () => photo());

async function photoWith(chat: Chat, text: string, index = 0): Promise<{ full: ChatFile; thumbnail: ChatFile }> {
  const { id } = await messageWith(chat, text);
  return { full: chat.file(id, index), thumbnail: chat.file(id, index, 'thumbnail') };
}

interface Request {
  /** For example "PUT pieces". */
  readonly kind: string;
  readonly bytes: number;
}

/**
 * Holds back the requests for files to a node until `isFull` says so, and then lets them go together: one round trip.
 * A client that does not send so many at once never gets on.
 */
function inRounds(context: TestContext, node: string, isFull: (held: Request[], before: Request[]) => boolean) {
  const { fetch } = globalThis;
  const rounds: Request[][] = [];
  let held: (Request & { go(): void })[] = [];
  context.mock.method(globalThis, 'fetch', async (url: string, init: RequestInit) => {
    if (url.startsWith(node) && url.includes('/files')) {
      const kind = `${init.method} ${/pieces|list$|files$/.exec(url)?.[0] ?? 'state'}`;
      await new Promise<void>(go => {
        held.push({ kind, bytes: init.body instanceof Uint8Array ? init.body.length : 0, go });
        if (!isFull(held, rounds.flat())) return;
        rounds.push(held);
        held.forEach(one => one.go());
        held = [];
      });
    }
    return fetch(url, init);
  });
  return rounds;
}

describe('the cost of photos', () => {
  test('ten photos reach the node in at most eight round trips', async context => {
    const link = await fileProxy(context);
    const { atAda, atBen } = await talk(link.url);
    const isPieceRequest = ({ kind }: Request): boolean => kind === 'PUT pieces';
    const rounds = inRounds(context, link.url, (held, before) =>
      held.some(isPieceRequest)
        ? held.reduce((sum, { bytes }) => sum + bytes, 0) > 700_000 ||
          [...before, ...held].filter(isPieceRequest).length === 30
        : held.length === 20,
    );

    await atAda.send({ text: 'album', files: album(10) });

    assert.deepEqual(await loaded((await photoWith(atBen, 'album', 9)).full), pattern(PHOTO));
    const kinds = rounds.flat().map(({ kind }) => kind);
    assert.deepEqual([...new Set(kinds)], ['POST files', 'PUT list', 'PUT pieces', 'GET state']);
    assert.equal(kinds.length, 20 + 20 + 30 + 20);
    assert.ok(rounds.length <= 8, `${rounds.length} rounds`);
  });

  test('thirty thumbnails take one request each in two round trips, and a tenth of the bytes of their photos', async context => {
    const link = await fileProxy(context);
    const { ben, atAda, atBen } = await talk(undefined, link.url);
    const rounds = inRounds(context, link.url, held => held.length === 15);

    await atAda.send({ text: 'album', files: album(30) });

    for (let index = 0; index < 30; index++) {
      const { thumbnail } = await photoWith(atBen, 'album', index);
      await until(() => isStored(thumbnail), 'the thumbnail');
    }
    await idle(ben);
    assert.deepEqual([rounds.length, link.requests.value.length], [2, 30]);
    assert.ok((await ben.files.usage()).total <= (30 * PHOTO) / 10);
  });

  test('a photo is fetched only when it is opened, in one round trip', async context => {
    const link = await fileProxy(context);
    const { atAda, atBen } = await talk(undefined, link.url);
    await atAda.send({ text: 'pier', files: [photo()] });
    const { full, thumbnail } = await photoWith(atBen, 'pier');
    assert.deepEqual(await loaded(thumbnail), pattern(THUMBNAIL));
    const rounds = inRounds(context, link.url, held => held.length === 3);

    assert.deepEqual(await loaded(full), pattern(PHOTO));

    assert.deepEqual([rounds.length, link.requests.value.length], [1, 1 + 3]);
  });
});

describe('a thumbnail', () => {
  test('is sent after the page was closed during the upload, and shows meanwhile', async context => {
    const link = await fileProxy(context);
    const { ada, atAda, atBen, id } = await talk(link.url);
    link.answer = request => isPiece(request, 'PUT');
    const own = await atAda.send({ text: 'pier', files: [photo()] });
    assert.deepEqual(await loaded(atAda.file(own, 0, 'thumbnail')), pattern(THUMBNAIL));
    await until(() => link.pieces('PUT').length === 3, 'the upload');

    link.answer = () => false;
    await reloaded(ada, id, link.url);

    const { full, thumbnail } = await photoWith(atBen, 'pier');
    assert.deepEqual([await loaded(thumbnail), await loaded(full)], [pattern(THUMBNAIL), pattern(PHOTO)]);
  });

  test('is withdrawn and erased with a cancelled upload', async context => {
    const link = await fileProxy(context);
    const { ada, atAda } = await talk(link.url);
    link.answer = request => isPiece(request, 'PUT');
    const own = await atAda.send({ text: 'pier', files: [photo()] });
    await until(() => link.pieces('PUT').length === 3, 'the upload');

    await Promise.all([withdrawals(ada, 2), atAda.discard(own)]);

    for (const { url } of link.pieces('PUT')) assert.equal(await stateAtNode(ada, url), 'no_file');
    await eventually(async () => assert.deepEqual(await heldBy(ada), NOTHING_HELD));
  });

  test('is withdrawn and erased on both devices with its message', async context => {
    const link = await fileProxy(context);
    const { ada, ben, atAda, atBen } = await talk(link.url);
    const own = await atAda.send({ text: 'pier', files: [photo()] });
    const { thumbnail } = await photoWith(atBen, 'pier');
    await loaded(thumbnail);
    await say(atAda);

    await Promise.all([withdrawals(ada, 2), atAda.delete([own])]);

    await until(() => texts(atBen).includes('deleted'), 'the delete');
    for (const { url } of link.pieces('PUT')) assert.equal(await stateAtNode(ada, url), 'no_file');
    await eventually(async () =>
      assert.deepEqual([await heldBy(ada), await heldBy(ben)], [NOTHING_HELD, NOTHING_HELD]),
    );
    await eventually(() => assert.deepEqual(thumbnail.state.value, { state: 'failed', reason: 'gone' }));
  });

  test('comes back from a backup', async context => {
    const link = await fileProxy(context);
    const { ben, atAda, atBen } = await talk(undefined, link.url);
    await atAda.send({ text: 'pier', files: [photo()] });
    const { thumbnail } = await photoWith(atBen, 'pier');
    await until(() => isStored(thumbnail), 'the thumbnail');
    await idle(ben);
    const backup = await ben.account.createBackup();
    await ben.files.clear();
    link.answer = (request, response) => isPiece(request, 'GET') && refuse(response, 404, 'not_found');
    assert.deepEqual(await settled(thumbnail), { state: 'failed', reason: 'gone' });

    await (await ben.account.checkBackup(backup)).use();

    assert.deepEqual(await loaded(thumbnail), pattern(THUMBNAIL));
  });

  test('is forwarded with its photo, and left out if it cannot be had', async context => {
    const link = await fileProxy(context);
    const [{ ben, atAda, atBen }, cy] = await Promise.all([talk(undefined, link.url), person('Cy')]);
    const atCy = await dialog(cy, ben);
    await say(atCy, 'hello');
    await until(() => ben.requests.value.length === 1, 'the request');
    await atAda.send({ text: 'whole', files: [photo(100, 10)] });
    await atBen.forward((await messageWith(atBen, 'whole')).id, [atCy.id]);
    const whole = await photoWith(atCy, 'whole');
    assert.deepEqual([await loaded(whole.thumbnail), await loaded(whole.full)], [pattern(10), pattern(100)]);

    // The first request is that for the thumbnail.
    const before = link.pieces('GET').length;
    link.answer = ({ url }, response) => url === link.pieces('GET')[before]?.url && refuse(response, 404, 'not_found');
    await atAda.send({ text: 'bare', files: [photo(100, 10)] });
    assert.equal((await settled((await photoWith(atBen, 'bare')).thumbnail)).state, 'failed');
    await atBen.forward((await messageWith(atBen, 'bare')).id, [atCy.id]);

    const { content } = await messageWith(atCy, 'bare');
    assert.deepEqual(content.type === 'text' && content.files!.map(file => file.thumbnail), [undefined]);
    assert.deepEqual(await loaded((await photoWith(atCy, 'bare')).full), pattern(100));
  });

  test('of a video is fetched unasked, and the video never is', async () => {
    const { ben, atAda, atBen } = await talk();
    const videos = [photo(10, 0), photo(10)].map(file => ({ ...file, milliseconds: 5_000 }));
    await atAda.send({ text: 'videos', files: videos });

    const { thumbnail } = await photoWith(atBen, 'videos', 1);
    await until(() => isStored(thumbnail), 'the thumbnail');
    await idle(ben);
    assert.equal((await heldBy(ben)).files.length, 1);
  });

  test('is left out if it is empty or too large, and then the photo is fetched in its place', async () => {
    const { atAda, atBen } = await talk();
    await atAda.send({ text: 'album', files: [photo(10, 0), photo(10, 65_536), photo(10, 65_535)] });

    const { content } = await messageWith(atBen, 'album');
    assert.deepEqual(content.type === 'text' && content.files!.map(file => file.thumbnail), [
      undefined,
      undefined,
      { size: 65_535 },
    ]);
    const { full } = await photoWith(atBen, 'album', 1);
    await until(() => isStored(full), 'the photo');
  });
});

test('attack: small files that never come leave a connection for texts', async () => {
  const connections = new Connections();
  const running: ((e: Error) => void)[] = [];
  for (let i = 0; i < 64; i++)
    connections.use(true, 1_000, () => new Promise((_, fail) => running.push(fail))).catch(() => undefined);
  await setImmediate();

  for (const fail of running.splice(0)) fail(new Error('the node lacks the piece'));
  await setImmediate();

  assert.equal(running.length, 4);
});
