// Still pictures of videos, and making videos smaller before they are sent.
import assert from 'node:assert/strict';
import { receive } from '../screens/files.mjs';
import { VIDEO } from '../screens/media.mjs';
import { chat } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls, loads } from '../support/sample-calls.mjs';
import { holdEncoder, noisyVideo, photo } from '../support/test-media.mjs';

const button = (page, name) => page.getByRole('button', { name });
const sends = async page => (await calls(page)).filter(call => call.startsWith('send '));

let video;

/** Runs `steps` in the chat with Ada. */
const withVideo = (visit, steps) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    video ??= await noisyVideo(page);
    await steps(page, () => page.locator('input[type=file]').setInputFiles(video));
  });

async function write(page, text) {
  await page.locator('#composer').fill(text);
  await page.locator('#composer').press('Enter');
}

/** Sends what is attached, and returns its description. */
async function send(page) {
  await write(page, 'Waves');
  await page.locator('.own', { hasText: 'Waves' }).waitFor();
  return page.evaluate(() => window.parley.opened.value.messages.value.at(-1).content.files[0]);
}

test('a video shows its thumbnail without being loaded, but not a stranger’s', ({ visit }) =>
  visit('', {}, async page => {
    const file = { ...VIDEO, size: 9e6, preview: '', thumbnail: { size: 20_000 } };
    const strangers = await page.evaluate(file => {
      const { parley, people } = window;
      const chat = people.chatWith(people.unnamed);
      const id = parley.arrive(people.unnamed, chat, { type: 'text', text: '', files: [file] });
      window.go({ at: 'chat', chat });
      return id;
    }, file);
    await page.locator(`[id="${strangers}"] .video`).waitFor();
    await chat('Ada')(page);
    await receive(page, VIDEO);
    const id = await receive(page, file);
    await page.locator(`[id="${id}"] .still img`).waitFor();
    await expect.poll(() => loads(page)).toStrictEqual([`load ${id} 0 thumbnail`]);
  }));

test('a video is sent when it is ready, also from another chat, and later texts do not wait for it', ({ visit }) =>
  withVideo(visit, async (page, choose) => {
    await holdEncoder(page);
    await choose();
    await page.waitForFunction(() => document.querySelector('.attached progress')?.value > 0);
    await write(page, 'Waves');
    await write(page, 'Coming soon');
    await page.locator('.own', { hasText: 'Coming soon' }).waitFor();
    await chat('Rowing club')(page);
    await page.locator('.attached').waitFor({ state: 'detached' });
    await chat('Ada')(page);
    await page.getByText('Keep Parley open').waitFor();

    await page.evaluate(() => window.goOn());

    await page.locator('.own', { hasText: 'Waves' }).waitFor();
    await page.locator('.attached').waitFor({ state: 'detached' });
    await expect.poll(async () => (await sends(page))[1]).toMatch(/^send Waves waves.mp4 \d+ 640 360$/);
  }));

test('the original is sent on request, during the conversion and after it', ({ visit }) =>
  withVideo(visit, async (page, choose) => {
    await choose();
    await page.getByText('waves.mp4').waitFor();
    await expect(page.getByText('may reveal where')).toHaveCount(0);
    await button(page, 'Send original').click();
    await page.getByText('may reveal where').waitFor();
    await button(page, /^Remove .waves.webm/).click();

    await holdEncoder(page);
    await choose();
    await page.getByRole('progressbar', { name: 'Making it smaller' }).waitFor();
    await button(page, 'Send original').click();
    const { name, size } = await send(page);
    assert.deepEqual([name, size], [video.name, video.buffer.length]);
  }));

test('a video that is chosen as a file is not converted, and comes with the warning', ({ visit }) =>
  withVideo(visit, async page => {
    await button(page, 'Attach').click();
    const choosing = page.waitForEvent('filechooser');
    await page.getByRole('menuitem', { name: 'File' }).click();
    await (await choosing).setFiles(video);

    await page.getByText('may reveal where').waitFor();
    const { name, size } = await send(page);
    assert.deepEqual([name, size], [video.name, video.buffer.length]);
  }));

test('a cancel sends nothing and puts the caption back, and the next video is converted', ({ visit }) =>
  withVideo(visit, async (page, choose) => {
    await holdEncoder(page);
    await choose();
    await page.waitForFunction(() => document.querySelector('.attached progress')?.value > 0);
    await write(page, 'Wrong one');
    await button(page, /^Remove .waves.webm/).click();
    await page.waitForFunction(() => document.querySelector('#composer').value === 'Wrong one');
    await expect.poll(() => sends(page)).toStrictEqual([]);

    await page.evaluate(() => window.goOn());
    await choose();
    const sent = await send(page);
    assert.equal(sent.name, 'waves.mp4');
  }));

test('a video that cannot be converted goes as it is, or says why it is too large', ({ visit }) =>
  withVideo(visit, async (page, choose) => {
    await page.evaluate(() => (VideoEncoder.isConfigSupported = async () => ({ supported: false })));
    await choose();
    await page.getByText(/couldn’t be made smaller here. Original videos may reveal/).waitFor();
    const sent = await send(page);
    assert.equal(sent.size, video.buffer.length);

    await page.evaluate(() => (window.parley.files.largest.value = 1_000_000));
    await choose();
    await page.getByText(/too large. The limit is .1 MB.\. The video couldn’t be made smaller here/).waitFor();
  }));

test('a video goes as it is rather than without its sound, and if the encoder fails', async ({ visit }) => {
  const withoutSound = () => {
    // The browser would have to convert the sound to AAC, and cannot read it.
    AudioEncoder.isConfigSupported = async () => ({ supported: true });
    AudioDecoder.isConfigSupported = async () => ({ supported: false });
  };
  const failing = () =>
    void (VideoEncoder.prototype.flush = () => Promise.reject(new DOMException('', 'EncodingError')));
  for (const fault of [withoutSound, failing]) {
    await withVideo(visit, async (page, choose) => {
      await page.evaluate(fault);
      await choose();
      await page.getByText('may reveal where').waitFor();
      const sent = await send(page);
      assert.equal(sent.size, video.buffer.length);
    });
  }
});

test('a video whose conversion fails after it was sent comes back with the warning, and closing the page asks first', ({
  visit,
}) =>
  withVideo(visit, async (page, choose) => {
    const asksBeforeClosing = () =>
      page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
    await page.evaluate(() => {
      const held = new Promise(resolve => (window.goOn = resolve));
      VideoEncoder.isConfigSupported = () => held.then(() => ({ supported: false }));
    });
    await choose();
    await page.getByRole('progressbar', { name: 'Making it smaller' }).waitFor();
    await write(page, 'At home');
    await chat('Rowing club')(page);
    await page.locator('.attached').waitFor({ state: 'detached' });
    await expect.poll(asksBeforeClosing).toBe(true);

    await page.evaluate(() => window.goOn());

    await page.getByText('The file wasn’t sent yet').first().waitFor();
    await chat('Ada')(page);
    await page.getByText(/couldn’t be made smaller here. Original videos may reveal/).waitFor();
    await page.waitForFunction(() => document.querySelector('#composer').value === 'At home');
    await expect.poll(() => sends(page)).toStrictEqual([]);
    const sent = await send(page);
    assert.equal(sent.size, video.buffer.length);
    await expect.poll(asksBeforeClosing).toBe(false);
  }));

test('a chosen photo has a placeholder until it is prepared', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    await page.evaluate(() => {
      const held = new Promise(resolve => (window.goOn = resolve));
      const decode = createImageBitmap;
      window.createImageBitmap = file => held.then(() => decode(file));
    });
    await page.locator('input[type=file]').setInputFiles(await photo(page, 160, 120));
    await page.locator('.attached').getByRole('img', { name: 'Preparing' }).waitFor();
    await page.evaluate(() => window.goOn());
    await page.locator('.attached').getByRole('img', { name: 'pier.jpg' }).waitFor();
  }));
