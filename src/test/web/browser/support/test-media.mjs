// Photos, sounds and videos for tests, and what tests ask a player.

/** Draws a file in the page that has details at every scale, as a photo has. */
export async function photo(page, width = 1600, height = 1200) {
  const data = await page.evaluate(
    ([width, height]) => {
      const canvas = Object.assign(document.createElement('canvas'), { width, height });
      const context = canvas.getContext('2d');
      let seed = 1;
      const next = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
      for (let side = 2048; side >= 4; side /= 2) {
        for (let i = 0; i < Math.max(20, (width * height) / side ** 2); i++) {
          context.fillStyle = `hsl(${100 + 120 * next()} 40% ${100 * next()}% / ${side > 64 ? 0.5 : 0.12})`;
          context.fillRect(width * next() - side / 2, height * next() - side / 2, side, side);
        }
      }
      return canvas.toDataURL('image/jpeg').split(',')[1];
    },
    [width, height],
  );
  return { name: 'pier.jpg', mimeType: 'image/jpeg', buffer: Buffer.from(data, 'base64') };
}

/** A quiet tone of 96 000 bytes a second. */
export function wav(seconds, rate = 48_000) {
  const bytes = Buffer.alloc(44 + 2 * rate * seconds);
  bytes.write('RIFF....WAVEfmt ');
  bytes.writeUInt32LE(bytes.length - 8, 4);
  // The length of this part; PCM with one channel; samples and bytes a second; 2 bytes and 16 bits a sample.
  [16, 0x1_0001, rate, 2 * rate, 0x10_0002].forEach((value, index) => bytes.writeUInt32LE(value, 16 + 4 * index));
  bytes.write('data', 36);
  bytes.writeUInt32LE(bytes.length - 44, 40);
  const period = Int16Array.from({ length: 100 }, (_, sample) => 2000 * Math.sin((2 * Math.PI * sample) / 100));
  return bytes.fill(Buffer.from(period.buffer), 44);
}

/** Films a sunset of 320 by 180 in the page. Like most recordings, the file does not know its duration. */
export async function webm(page) {
  const bytes = await page.evaluate(async () => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 320, height: 180 });
    const context = canvas.getContext('2d');
    const recorder = new MediaRecorder(canvas.captureStream(), { mimeType: 'video/webm;codecs=vp8' });
    const parts = [];
    recorder.ondataavailable = ({ data }) => data.size > 0 && parts.push(data);
    recorder.start(100);
    for (let frame = 0; parts.length < 4; frame++) {
      context.fillStyle = '#f2a65a';
      context.fillRect(0, 0, 320, 110);
      context.fillStyle = '#fff3c4';
      context.fillRect(140, 40 + (frame % 60), 40, 40);
      context.fillStyle = '#35508f';
      context.fillRect(0, 110, 320, 70);
      await new Promise(resolve => setTimeout(resolve, 50));
    }
    recorder.stop();
    await new Promise(resolve => (recorder.onstop = resolve));
    return [...new Uint8Array(await new Blob(parts).arrayBuffer())];
  });
  return Buffer.from(bytes);
}

/** Films noise with a tone in the page, until the file is large enough to be made smaller. */
export async function noisyVideo(page) {
  const data = await page.evaluate(async () => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 640, height: 360 });
    const context = canvas.getContext('2d', { alpha: false });
    // More noise would not fit into a thumbnail.
    const image = context.createImageData(640, 120);
    const audio = new AudioContext();
    const [tone, speaker] = [audio.createOscillator(), audio.createMediaStreamDestination()];
    tone.connect(speaker);
    tone.start();
    await audio.resume();
    const stream = new MediaStream([...canvas.captureStream().getTracks(), ...speaker.stream.getTracks()]);
    // In VP8, a canvas is recorded with transparency, and such a video is not converted.
    const recorder = new MediaRecorder(stream, {
      mimeType: 'video/x-matroska;codecs=avc1,opus',
      videoBitsPerSecond: 1e8,
    });
    const parts = [];
    recorder.ondataavailable = ({ data }) => parts.push(data);
    recorder.start(100);
    while (new Blob(parts).size < 1_500_000) {
      for (let at = 0; at < image.data.length; at += 65_536)
        crypto.getRandomValues(image.data.subarray(at, at + 65_536));
      context.putImageData(image, 0, 0);
      await new Promise(resolve => setTimeout(resolve, 50));
    }
    recorder.stop();
    await new Promise(resolve => (recorder.onstop = resolve));
    await audio.close();
    const reader = new FileReader();
    reader.readAsDataURL(new Blob(parts));
    await new Promise(resolve => (reader.onload = resolve));
    return reader.result.split(',')[1];
  });
  return { name: 'waves.webm', mimeType: 'video/webm', buffer: Buffer.from(data, 'base64') };
}

/** Runs in the page: whether an image has loaded, and is not transparent. */
export function isPainted(image) {
  const context = new OffscreenCanvas(1, 1).getContext('2d');
  context.drawImage(image, 0, 0, 1, 1);
  return context.getImageData(0, 0, 1, 1).data[3] === 255;
}

/** Makes the conversion of a video wait at its end until the page calls `window.goOn`. */
export const holdEncoder = page =>
  page.evaluate(() => {
    const held = new Promise(resolve => (window.goOn = resolve));
    const { encode, flush } = VideoEncoder.prototype;
    VideoEncoder.prototype.encode = function (...args) {
      this.frames = (this.frames ?? 0) + 1;
      encode.apply(this, args);
    };
    VideoEncoder.prototype.flush = async function () {
      // Before it begins, the library tries an encoder with one frame.
      if (this.frames > 1) await held;
      return flush.call(this);
    };
  });

/** Waits until the player in an element has played something after this position. */
export const hasPlayed = async (within, seconds = 0) =>
  within
    .page()
    .waitForFunction(
      ([player, seconds]) => player.played.length > 0 && player.played.end(player.played.length - 1) > seconds,
      [await within.locator('audio, video').elementHandle(), seconds],
    );

/** Starts a recording, and waits until the microphone has beeped and a second has passed. */
export async function record(page) {
  await page.getByRole('button', { name: 'Record a voice message' }).click();
  await page.getByRole('timer').filter({ hasNotText: '0:00' }).waitFor();
  await page.waitForFunction(() => document.querySelector('.record-field .lit').getBBox().height > 5);
}
