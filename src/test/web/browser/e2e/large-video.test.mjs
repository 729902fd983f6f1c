// A video like a phone's, above the size limit, goes from Chromium to Firefox and back.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { directory } from '../../support/nodes.mjs';
import { program } from '../../support/programs.mjs';
import { launch } from '../support/browser.mjs';
import { expect } from '../support/expect.mjs';
import { OPEN, story, test } from '../support/fixtures.ts';
import { hasPlayed, isPainted } from '../support/test-media.mjs';
import * as user from '../support/user.mjs';
import { eventually, firefox, speakers } from '../support/webdriver.mjs';

story();

const original = join(directory, 'race.mov');

const ffmpeg = (options, ...files) =>
  execFileSync('ffmpeg', ['-v', 'error', ...options.split(/\s+/), ...files], { stdio: 'pipe' });

function inspect(file) {
  const json = execFileSync('ffprobe', ['-v', 'error', '-show_streams', '-show_format', '-of', 'json', file]);
  return { ...JSON.parse(json), text: json.toString() };
}

/** Four seconds, stored on their side, with a location. Only the left third of the stored frames is white. */
function film() {
  const flat = join(directory, 'flat.mp4');
  ffmpeg(
    `-f lavfi -i testsrc2=s=1920x1080:r=30:d=4,drawbox=w=640:c=white:t=fill -f lavfi -i sine=d=4:r=48000
    -c:v libx264 -preset ultrafast -b:v 270M -maxrate 270M -bufsize 20M -x264-params nal-hrd=cbr -c:a aac`,
    flat,
  );
  const options = '-c copy -metadata location=+52.5200+013.4050/'.split(' ');
  try {
    ffmpeg('-display_rotation 90 -i', flat, ...options, original);
  } catch {
    // Before version 6.
    ffmpeg('-i', flat, ...options, '-metadata:s:v', 'rotate=90', original);
  }
}

/** The brightness of the top and of the bottom of a video's first frame, as a player shows it. */
function brightness(file) {
  const rows = ffmpeg('-i', file, ...'-frames:v 1 -s 1x8 -pix_fmt gray -f rawvideo -'.split(' '));
  return [rows[0], rows[7]].map(value => (value > 230 ? 'white' : 'coloured'));
}

let stopSpeakers, chromium, ada, ken;
test.beforeAll(async ({ nodes }) => {
  for (const name of ['firefox-esr', 'pulseaudio', 'ffmpeg', 'ffprobe']) program(name);
  const { url: address } = await nodes.start('open', OPEN);
  stopSpeakers = speakers(directory);
  film();
  chromium = await launch({ full: true });
  ada = await user.openPage(chromium, address);
  await user.start(ada, 'Ada');
  ken = await firefox();
  await ken.send('open', { url: await user.copyInviteLink(ada) });
  await ken.type('form input:not([type=file])', 'Ken');
  await ken.click('form button[type=submit]');
  await ken.find('#composer');
  await ken.click('#composer');
  await ken.type('#composer', 'Show me');
  await ken.click('button[aria-label=Send]');
  await user.openRequest(ada, 'Show me');
  await user.press(ada, 'Accept');
});
test.afterAll(async () => {
  await Promise.all([chromium?.close(), ken?.close()]);
  stopSpeakers();
});

/** Saves the video of a message in Chromium, and checks that it is what every phone plays. */
async function assertConverted(message) {
  await message.locator('.words').click({ button: 'right' });
  const [download] = await Promise.all([
    ada.waitForEvent('download'),
    ada.getByRole('menuitem', { name: 'Save' }).click(),
  ]);
  const copy = await download.path();
  const { streams, format, text } = inspect(copy);
  assert.equal(download.suggestedFilename(), 'race.mp4');
  assert.deepEqual(
    streams.map(({ codec_name }) => codec_name),
    ['h264', 'aac'],
  );
  assert.deepEqual([streams[0].width, streams[0].height], [720, 1280]);
  assert.match(streams[0].pix_fmt, /^yuvj?420p$/);
  for (const { duration } of streams) assert.equal(Math.round(duration), 4);
  assert.ok(format.size < 3e6, `${format.size} bytes`);
  assert.doesNotMatch(text, /52\.52|rotation/);
  assert.deepEqual(brightness(copy), brightness(original));
}

test('a video of 130 MB is sent from Chromium, and plays with its sound in Firefox', async () => {
  assert.ok(statSync(original).size >= 130e6, `${statSync(original).size} bytes`);
  assert.match(inspect(original).text, /"rotation": 90[^]*52\.52/);
  assert.deepEqual(brightness(original), ['coloured', 'white']);

  await ada.locator('input[type=file]').setInputFiles(original);
  await user.write(ada, 'The final');

  const message = await ken.find('.message', 'The final');
  const still = await ken.find('.still img');
  await eventually('the still picture', () => ken.run(isPainted, still));
  await ken.click('button', 'Play race.mp4');
  await eventually('the end of the video', () => ken.run(one => one.querySelector('video').ended, message));
  const facts = one => {
    const video = one.querySelector('video');
    return [
      video.videoWidth,
      video.videoHeight,
      video.mozHasAudio,
      video.getVideoPlaybackQuality().totalVideoFrames > 0,
    ];
  };
  await expect.poll(() => ken.run(facts, message)).toStrictEqual([720, 1280, true, true]);
  await assertConverted(ada.locator('.message', { hasText: 'The final' }));
});

test('Firefox makes it smaller too', async () => {
  await ken.type('input[type=file]', original);
  await ken.find('.attached li', 'race.mp4');
  await ken.type('#composer', 'And back');
  await ken.click('button[aria-label=Send]');

  const message = ada.locator('.message', { hasText: 'And back' });
  await ada.waitForFunction(isPainted, await message.locator('.still img').elementHandle());
  await message.getByRole('button', { name: /^Play/ }).click();
  await hasPlayed(message);
  await assertConverted(message);
});
