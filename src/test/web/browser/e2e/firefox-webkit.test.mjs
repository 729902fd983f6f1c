// One person in Firefox and one in WebKit talk through a node. If PARLEY_PICTURES names a directory, it gets
// screenshots.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { drawIcons } from '../../../../main/web/icons.mjs';
import { directory } from '../../support/nodes.mjs';
import { program } from '../../support/programs.mjs';
import { launch } from '../support/browser.mjs';
import { expect } from '../support/expect.mjs';
import { OPEN, story, test } from '../support/fixtures.ts';
import { record, wav } from '../support/test-media.mjs';
import * as user from '../support/user.mjs';
import { eventually, firefox, speakers, webkit } from '../support/webdriver.mjs';

story();

const photo = join(directory, 'flag.png');

let address, stopSpeakers;
test.beforeAll(async ({ nodes }) => {
  writeFileSync(photo, drawIcons()['icon-maskable.png']);
  for (const name of ['firefox-esr', 'WebKitWebDriver', 'xvfb-run', 'pulseaudio']) program(name);
  ({ url: address } = await nodes.start('open', OPEN));
  stopSpeakers = speakers(directory);
});
const both = [];
test.afterAll(async () => {
  await Promise.all(both.map(browser => browser.close()));
  stopSpeakers();
});

const otherThan = browser => both.find(other => other !== browser);

const takePictures = name => Promise.all(both.map(browser => browser.takePicture(name)));

async function write(browser, text) {
  await browser.type('#composer', text);
  await browser.click('button[aria-label=Send]');
  await otherThan(browser).find('.message', text);
}

const showsPhoto = (browser, caption) =>
  eventually(`the photo in ${browser.name}`, async () =>
    browser.run(one => one.querySelector('img')?.naturalWidth === 512, await browser.find('.message', caption)),
  );

test('first run', async () => {
  both.push(await firefox());
  both.push(await webkit());
  for (const browser of both) {
    await browser.send('resize', { width: 1280, height: 860 });
    await browser.send('open', { url: address });
    await browser.find('h1', 'your name');
    await browser.watchErrors();
  }
  await takePictures('first-run');
  for (const browser of both) {
    await browser.type('form input:not([type=file])', browser.name);
    await browser.click('button', 'Continue');
    await browser.find('button', 'Copy invite link');
  }
});

test('an invite link leads to a chat', async () => {
  const [inviter, guest] = both;
  await inviter.run(() => {
    const { writeText } = Clipboard.prototype;
    Clipboard.prototype.writeText = function (text) {
      return writeText.call(this, (document.documentElement.dataset.copied = text));
    };
  });
  await inviter.click('button', 'Copy invite link');
  await inviter.find('.toast', 'copied');
  await guest.type('.field input', await inviter.run(() => document.documentElement.dataset.copied));
  await guest.click('button', 'Start chat');
  await guest.type('#composer', 'Hello');
  await guest.click('button[aria-label=Send]');

  await inviter.click('button', 'Message requests');
  await inviter.click('button', 'Hello');
  await inviter.click('button', 'Accept');
  await write(inviter, 'Welcome');
  for (const browser of both) await browser.find('h1', otherThan(browser).name);
});

test('both send and receive, and the field grows with a long text', async () => {
  for (const browser of both) {
    const height = () => browser.run(() => document.querySelector('#composer').offsetHeight);
    const empty = await height();
    await browser.type('#composer', 'A long message wraps. '.repeat(12));
    await expect.poll(height, browser.name).toBeGreaterThan(empty + 15);
    await write(browser, `Written in ${browser.name}`);
    await expect.poll(height, browser.name).toBe(empty);
  }
});

test('both reply', async () => {
  for (const browser of both) {
    await browser.hover('.message .text', `Written in ${otherThan(browser).name}`);
    await browser.click('button', 'Reply');
    await write(browser, `Reply from ${browser.name}`);
    await otherThan(browser).find('.quote', `Written in ${otherThan(browser).name}`);
  }
});

test('both send a photo, and Back closes only its viewer', async () => {
  for (const browser of both) {
    await browser.type('input[type=file]', photo);
    await browser.find('button', 'Remove');
    await write(browser, `Photo from ${browser.name}`);
    await showsPhoto(otherThan(browser), `Photo from ${browser.name}`);
  }
  await takePictures('chat');
  for (const browser of both) {
    await browser.click('.message img');
    const isLarge = () =>
      [...document.querySelectorAll('dialog img')].some(image => {
        const { left, width, height } = image.getBoundingClientRect();
        return image.naturalWidth > 0 && left >= 0 && Math.min(width, height) > 500;
      });
    await eventually(`the photo in the viewer of ${browser.name}`, () => browser.run(isLarge));
  }
  await takePictures('viewer');
  for (const browser of both) {
    await browser.run(() => history.back());
    await eventually('the chat', () => browser.run(() => !document.querySelector('dialog')));
    await browser.find('#composer');
  }
});

test('all is there after a reload, also on a narrow screen, and nothing went wrong', async () => {
  for (const browser of both) {
    await expect.poll(() => browser.errors(), browser.name).toBe('');
    await browser.send('resize', { width: 500, height: 860 });
    await browser.send('reload');
    for (const { name } of both) await showsPhoto(browser, `Photo from ${name}`);
    await browser.find('.message', 'Welcome');
  }
  for (const browser of both) await write(browser, `${browser.name} is back`);
  await takePictures('narrow');
});

/** Waits until the player of the last sound with this text has played something after a position. */
const playsIn = (browser, text, seconds) =>
  eventually(`${text} after ${seconds} s in ${browser.name}`, async () =>
    browser.run(
      (sound, seconds) => {
        const { played } = sound.querySelector('audio');
        return played.length > 0 && played.end(played.length - 1) > seconds;
      },
      await browser.find('.sound', text),
      seconds,
    ),
  );

test('both play what Chromium has recorded and seek in a long sound, and Chromium plays what Firefox has recorded', async ({
  cleanup,
}) => {
  const chromium = await launch({ full: true });
  cleanup.defer(() => chromium.close());
  const page = await user.openPage(chromium, address, { permissions: ['microphone'] });
  await user.start(page, 'Chromium');
  const link = await user.copyInviteLink(page);
  for (const browser of both.toReversed()) {
    await browser.send('open', { url: link });
    await browser.click('button', 'Start chat');
    await browser.watchErrors();
    await browser.type('#composer', `Sing for ${browser.name}`);
    await browser.click('button[aria-label=Send]');
    await user.openRequest(page, `Sing for ${browser.name}`);
    await user.press(page, 'Accept');

    await record(page);
    await user.press(page, 'Send voice message');
    await browser.find('button', 'Play voice message');
    await browser.run(() => {
      const audio = document.querySelector('.sound audio');
      audio.addEventListener('ended', () => (audio.dataset.heard = audio.currentTime));
    });
    await browser.click('button', 'Play voice message');
    await eventually(`the voice message in ${browser.name}`, () =>
      browser.run(() => document.querySelector('.sound audio').dataset.heard > 0),
    );

    await page.locator('input[type=file]').setInputFiles({ name: 'song.wav', mimeType: 'audio/wav', buffer: wav(150) });
    await user.write(page, 'The long version');
    await browser.click('button', 'Play song.wav');
    await playsIn(browser, 'song.wav', 0);
    const song = await browser.find('.sound', 'song.wav');
    const url = await browser.run(song => {
      Object.assign(song.querySelector('input'), { value: 75 }).dispatchEvent(new Event('input'));
      return song.querySelector('audio').src;
    }, song);
    await playsIn(browser, 'song.wav', 75);
    // The player of WebKitGTK asks for no ranges.
    assert.ok(url.startsWith(browser.name === 'WebKit' ? 'blob:' : `${address}media/`), `${url} in ${browser.name}`);
    await expect.poll(() => browser.errors(), browser.name).toBe('');
  }

  const [recorder] = both;
  await recorder.click('button', 'Record a voice message');
  await eventually('a second', () => recorder.run(() => document.querySelector('[role=timer]').textContent > '0:00'));
  await recorder.click('button', 'Send voice message');
  const voice = page.locator('.theirs .sound');
  await voice.locator('audio').evaluate(audio => (audio.onended = () => (window.heard = audio.currentTime)));
  await voice.getByRole('button', { name: 'Play voice message' }).click();
  await page.waitForFunction(() => window.heard > 0);
  await takePictures('sounds');
});
