// Voice messages, videos and streaming through the service worker, between two people.
import assert from 'node:assert/strict';
import { expect } from '../support/expect.mjs';
import { OPEN, story, test } from '../support/fixtures.ts';
import { hasPlayed, isPainted, noisyVideo, record, wav } from '../support/test-media.mjs';
import { copyInviteLink, openPage, openRequest, press, start, write } from '../support/user.mjs';

story({ full: true });

const SLICE_BYTES = 262_128;
const SECONDS = 150;
const sound = wav(SECONDS);

// A new user asks for an identity that the node does not have yet.
const expectedErrors = /^Failed to load resource.*404/;

let node, ada, ken, song;
test.beforeAll(async ({ browser, nodes }) => {
  ({ url: node } = await nodes.start('open', OPEN));
  ada = await openPage(browser, node, { permissions: ['microphone'], expectedErrors });
  await start(ada, 'Ada');
  ken = await openPage(browser, await copyInviteLink(ada), { expectedErrors });
  await ken.getByRole('heading', { name: /Ada.* invites you/ }).waitFor();
  await start(ken, 'Ken');
  await write(ken, 'Sing something');
  await openRequest(ada, 'Sing something');
  await press(ada, 'Accept');
  song = ken.locator('.sound', { hasText: 'song.wav' });
});

test('one person records, and the other plays it', async () => {
  await record(ada);
  await press(ada, 'Send voice message');
  const voice = ken.locator('.sound');
  await voice.locator('audio').evaluate(audio => (audio.onended = () => (window.heard = audio.currentTime)));
  await press(ken, 'Play voice message');
  await ken.waitForFunction(() => window.heard > 0);
});

test('a long sound starts and is sought without all its pieces, on a first visit and after the worker was stopped', async () => {
  await ada.locator('input[type=file]').setInputFiles({ name: 'song.wav', mimeType: 'audio/wav', buffer: sound });
  await write(ada, 'The long version');
  await song.getByText('2:30').waitFor();
  await ken.evaluate(async () => void (await navigator.serviceWorker.ready));
  await expect.poll(() => ken.evaluate(() => navigator.serviceWorker.controller)).toBe(null);
  const fetched = [];
  ken.on('request', request => fetched.push(...(request.url().match(/(?<=\/pieces\/)\d+$/) ?? []).map(Number)));

  await song.getByRole('button', { name: /^Play/ }).click();
  await hasPlayed(song);
  await song.getByRole('button', { name: 'Pause' }).click();
  const devtools = await ken.context().newCDPSession(ken);
  await devtools.send('ServiceWorker.enable');
  await devtools.send('ServiceWorker.stopAllWorkers');
  await song.getByRole('slider').fill('135');
  await song.getByRole('button', { name: /^Play/ }).click();
  await hasPlayed(song, 135);
  await song.getByRole('button', { name: 'Pause' }).click();

  const pieceAt = seconds => Math.floor((sound.length * seconds) / SECONDS / SLICE_BYTES);
  assert.ok(fetched.includes(pieceAt(135)) && !fetched.includes(pieceAt(100)), `fetched ${fetched}`);
  assert.equal(new Set(fetched).size, fetched.length, `fetched ${fetched}`);
});

test('attack: a navigation and a script get nothing from the URL of a sound', async () => {
  const url = await song.locator('audio').getAttribute('src');
  assert.ok(url.startsWith(`${node}media/`), url);
  const fetchIt = url => fetch(url, { headers: { Range: 'bytes=0-' } }).then(({ status }) => status);
  const status = await ken.evaluate(fetchIt, url);
  assert.equal(status, 404);

  const tab = await ken.context().newPage();
  const [answer] = await Promise.all([tab.waitForEvent('response'), tab.goto(url).catch(() => undefined)]);
  assert.deepEqual([answer.status(), answer.fromServiceWorker()], [404, true]);
});

test('a video arrives smaller, with a still picture and its sound, and only its sender has fetched the converter', async () => {
  const hasConverter = page =>
    page.evaluate(async () => {
      await navigator.serviceWorker.ready;
      const cached = await (await caches.open('parley')).keys();
      const urls = [...cached.map(({ url }) => url), ...performance.getEntries().map(({ name }) => name)];
      return urls.some(url => url.includes('/convert-'));
    });
  await expect.poll(() => hasConverter(ada)).toBe(false);
  await ada.locator('input[type=file]').setInputFiles(await noisyVideo(ada));
  await write(ada, 'Waves');

  const message = ken.locator('.message', { hasText: 'Waves' });
  await ken.waitForFunction(isPainted, await message.locator('.still img').elementHandle());
  await message.getByRole('button', { name: /^Play .waves.mp4/ }).click();
  await hasPlayed(message);
  await ken.waitForFunction(() => document.querySelector('video').webkitAudioDecodedByteCount > 0);
  await expect.poll(async () => [await hasConverter(ada), await hasConverter(ken)]).toStrictEqual([true, false]);
});
