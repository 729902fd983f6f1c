import { hasPlayed, holdEncoder, noisyVideo, record, wav } from '../support/test-media.mjs';
import { receive } from './files.mjs';
import { chat, press, see, steps } from './steps.mjs';

const LEVELS = Buffer.from(Array.from({ length: 32 }, (_, bar) => 40 + ((bar * bar * 37) % 215))).toString('base64');

export const VOICE = { milliseconds: 38_000, preview: LEVELS };
export const VIDEO = { name: 'start.webm', width: 320, height: 180, milliseconds: 74_000 };

/** Ada sends a file with these bytes to the open chat. Returns the message's row. */
export async function receiveBytes(page, file, bytes) {
  const id = await receive(page, { size: bytes.length, ...file });
  await page.evaluate(
    ([id, base64]) => window.parley.files.of(id).give(Uint8Array.from(atob(base64), byte => byte.charCodeAt(0))),
    [id, bytes.toString('base64')],
  );
  return page.locator(`[id="${id}"]`);
}

/** A long sound in few bytes. */
export const tone = seconds => wav(seconds, 3_000);

async function bubbles(page) {
  await receive(page, { ...VIDEO, thumbnail: { size: 20_000 } });
  await receive(page, { name: 'Rowing song, second verse.mp3', milliseconds: 184_000 });
  await press(/^Play .Rowing song/)(page);
  await see('can’t be played')(page);
  const voice = await receiveBytes(page, VOICE, tone(38));
  await voice.getByRole('slider').fill('14');
  await voice.getByRole('button', { name: 'Play voice message' }).click();
  await hasPlayed(voice, 14);
  await voice.getByRole('button', { name: 'Pause' }).click();
  await page.evaluate(
    voice => window.parley.opened.value.send({ text: '', files: [{ ...voice, blob: new Blob(['...']) }] }),
    { name: '', width: 0, height: 0, ...VOICE },
  );
  await page.locator('.own .sound').waitFor();
}

async function shrinking(page) {
  await holdEncoder(page);
  await page.locator('input[type=file]').setInputFiles(await noisyVideo(page));
  await see('Making it smaller')(page);
  await press(/^Send$/)(page);
  await see('Keep Parley open')(page);
}

const allowMicrophone = page => page.context().grantPermissions(['microphone']);

export default [
  ['bubbles', '', steps(chat('Ada'), bubbles)],
  ['smaller video', '', steps(chat('Ada'), shrinking)],
  ['recording', '', steps(allowMicrophone, chat('Ada'), record)],
  ['recorded', '', steps(allowMicrophone, chat('Ada'), record, press('Stop recording'), see('Recording stopped'))],
];
