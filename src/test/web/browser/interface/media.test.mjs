// The sample has no service worker, so these players get blobs. ../media.test.mjs tests streaming.
import assert from 'node:assert/strict';
import { receive } from '../screens/files.mjs';
import { receiveBytes, tone, VIDEO, VOICE } from '../screens/media.mjs';
import { chat } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';
import { hasPlayed, record, webm } from '../support/test-media.mjs';
import { touch } from '../support/touch.mjs';

const button = (within, name) => within.getByRole('button', { name });
const playerIn = (row, property) => row.locator('audio, video').evaluate((one, property) => one[property], property);
const lastSent = page => page.evaluate(() => window.parley.opened.value.messages.value.at(-1).content.files);

test('a voice message plays after a tap, is sought and sped up, and stops for another one or a delete', async ({
  visit,
}) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const first = await receiveBytes(page, { ...VOICE, milliseconds: 300_000 }, tone(300));
    const second = await receiveBytes(page, { name: 'song.wav', milliseconds: 1 }, tone(200));
    await first.getByText('5:00').waitFor();
    await expect.poll(() => playerIn(first, 'src')).toBe('');

    await button(first, 'Play voice message').click();
    await hasPlayed(first);
    await button(first, /^Speed/).click();
    await button(first, 'Speed: 1.5×').waitFor();
    await expect.poll(() => playerIn(first, 'playbackRate')).toBe(1.5);

    await button(second, /^Play/).click();
    await button(first, 'Play voice message').waitFor();
    const isPaused = await playerIn(first, 'paused');
    assert.equal(isPaused, true);
    await second.getByText('/ 3:20').waitFor();
    await expect.poll(() => playerIn(second, 'playbackRate')).toBe(1);

    await first.getByRole('slider').fill('100');
    await first.getByRole('slider').press('ArrowRight');
    await first.getByText('1:45 / 5:00').waitFor();
    await expect.poll(() => playerIn(first, 'currentTime')).toBe(105);

    const playing = await second.locator('audio').elementHandle();
    await page.evaluate(id => window.parley.opened.value.delete([id]), await second.getAttribute('id'));
    await second.locator('.deleted').waitFor();
    await expect.poll(() => playing.evaluate(({ paused, src }) => [paused, src])).toStrictEqual([true, '']);
  });
});

test('a sound plays although the browser fails to open it at first', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const row = await receiveBytes(page, VOICE, tone(30));
    await row.locator('audio').evaluate(audio => {
      const fail = () => audio.src && audio.dispatchEvent(new Event('error'));
      audio.addEventListener('loadstart', fail, { once: true });
    });

    await button(row, 'Play voice message').click();

    await hasPlayed(row);
  });
});

test('attack: a file that is not what it says reaches no decoder, and can be saved', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await page.evaluate(() => addEventListener('loadstart', () => (window.hasLoaded = true), true));
    for (const claim of [VOICE, VIDEO]) {
      const row = await receiveBytes(page, claim, Buffer.from('<html><script>alert(1)</script>'));
      await button(row, /^Play/).click();
      await row.getByRole('alert').getByText('can’t be played').waitFor();
    }
    await expect.poll(() => page.evaluate(() => window.hasLoaded)).toBe(undefined);

    const broken = await receiveBytes(page, { ...VOICE, name: 'broken.wav' }, Buffer.from('RIFF....WAVE and no more'));
    await button(broken, /^Play/).click();
    const [saved] = await Promise.all([page.waitForEvent('download'), button(broken, 'Save').click()]);
    assert.equal(saved.suggestedFilename(), 'broken.wav');
  });
});

test('a player says that its file has expired, and a tap cancels a download', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const gone = page.locator(`[id="${await receive(page, VOICE, { state: 'failed', reason: 'gone' })}"]`);
    await button(gone, /^Play/).click();
    await gone.getByText('This file has expired').waitFor();

    const slow = await receiveBytes(page, VOICE, tone(38));
    const id = await slow.getAttribute('id');
    await page.evaluate(id => window.parley.files.of(id).hold({ state: 'absent', stored: false }), id);
    await button(slow, /^Play/).click();
    await slow.getByText(/of .229 kB/).waitFor();
    await button(slow, 'Pause').click();
    await button(slow, /^Play/).waitFor();
    await expect.poll(() => calls(page)).toContain(`cancel ${id} 0`);
  });
});

test('a chosen video is measured, warns of its place, and plays in its bubble', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const video = { name: 'start.webm', mimeType: 'video/webm', buffer: await webm(page) };
    await page.locator('input[type=file]').setInputFiles(video);
    await page.getByText('may reveal where').waitFor();
    await button(page, /^Send$/).click();
    const row = page.locator('.own', { has: page.locator('.video') });
    await button(row, /^Play .start.webm/).press('Enter');
    await hasPlayed(row);
    await row.locator('video[controls]:focus').waitFor();
    const [{ width, height, milliseconds, preview, size }] = await lastSent(page);
    assert.deepEqual([width, height, size], [320, 180, video.buffer.length]);
    assert.ok(milliseconds > 1 && preview.length > 20, `${milliseconds} ms, preview "${preview}"`);
  });
});

test('a recording is heard and sent, or discarded, and the microphone is always released', async ({ visit }) => {
  await visit('', { permissions: ['microphone'] }, async page => {
    await page.evaluate(() => {
      const { getUserMedia } = MediaDevices.prototype;
      window.tracks = [];
      MediaDevices.prototype.getUserMedia = async function (wanted) {
        await window.answer;
        const stream = await getUserMedia.call(this, wanted);
        window.tracks.push(...stream.getTracks());
        return stream;
      };
    });
    const released = count =>
      page.waitForFunction(n => window.tracks.filter(track => track.readyState === 'ended').length === n, count);
    await chat('Ada')(page);
    await record(page);
    await page.keyboard.press('Escape');
    await released(1);
    await button(page, 'Listen to the recording').click();
    await page.locator('.record-field audio[src]').waitFor({ state: 'attached' });
    await button(page, 'Send voice message').click();
    await page.locator('.own .sound').waitFor();
    await page.locator('#composer:focus').waitFor();
    const [{ name, milliseconds, preview }] = await lastSent(page);
    const levels = Buffer.from(preview, 'base64');
    assert.deepEqual([name, milliseconds >= 1000, levels.length], ['', true, 32]);
    assert.ok(Math.max(...levels) > Math.min(...levels));

    await button(page, 'Record a voice message').click();
    await page.getByRole('timer').waitFor();
    await button(page, 'Discard recording').click();
    await released(2);

    // The user leaves the chat before the browser has answered.
    await page.evaluate(() => void (window.answer = new Promise(resolve => (window.allow = resolve))));
    await button(page, 'Record a voice message').click();
    await page.getByText('Waiting for the microphone').waitFor();
    await chat('Rowing club')(page);
    await page.evaluate(() => window.allow());
    await released(3);
    await expect.poll(async () => (await calls(page)).filter(call => call.startsWith('send'))).toHaveLength(1);

    for (const [error, text] of [
      ['NotAllowedError', 'Allow it in your browser’s settings'],
      ['NotFoundError', 'No microphone was found'],
    ]) {
      await page.evaluate(
        name => void (window.answer = { then: (_, fail) => fail(new DOMException('', name)) }),
        error,
      );
      await button(page, 'Record a voice message').click();
      await page.getByRole('alert').getByText(text).waitFor();
    }
  });
});

test('holding the microphone records, releasing it sends, and sliding away cancels', ({ visit }) =>
  visit('', { phone: true, permissions: ['microphone'] }, async page => {
    await chat('Ada')(page);
    const microphone = button(page, 'Record a voice message');
    const speak = async () => {
      await page.getByText('Slide away to cancel').waitFor();
      await expect(page.getByRole('timer')).not.toHaveText('0:00');
    };

    await touch(microphone, async move => {
      await speak();
      for (const x of [-40, -100]) await move(x, 0);
      await page.locator('.record-bar').waitFor({ state: 'detached' });
    });
    await touch(microphone, speak);

    await page.locator('.record-bar').waitFor({ state: 'detached' });
    await expect(page.locator('.own .sound')).toHaveCount(1);
    const [{ milliseconds }] = await lastSent(page);
    assert.ok(milliseconds >= 1000);
  }));

test('sliding up from the microphone goes on recording without the finger', ({ visit }) =>
  visit('', { phone: true, permissions: ['microphone'] }, async page => {
    await chat('Ada')(page);

    await touch(button(page, 'Record a voice message'), async move => {
      await page.getByText('Slide away to cancel').waitFor();
      for (const y of [-40, -100]) await move(0, y);
    });

    await page.getByText('Slide away to cancel').waitFor({ state: 'detached' });
    await expect(page.getByRole('timer')).toHaveText(/0:0[2-9]/);
    await expect(page.locator('.own .sound')).toHaveCount(0);
  }));

test('releasing the microphone while the browser asks for it sends nothing, and leaves the recording bar', ({
  visit,
}) =>
  visit('', { phone: true }, async page => {
    await page.evaluate(() => (MediaDevices.prototype.getUserMedia = () => new Promise(() => {})));
    await chat('Ada')(page);

    await touch(button(page, 'Record a voice message'), () => page.getByText('Waiting for the microphone').waitFor());

    await button(page, 'Discard recording').tap();
    await page.locator('.record-bar').waitFor({ state: 'detached' });
    await expect(page.locator('.own .sound')).toHaveCount(0);
  }));
