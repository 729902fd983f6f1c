// What becomes of a chosen picture before it is sent.
import assert from 'node:assert/strict';
import { crc32 } from 'node:zlib';
import { chat } from '../screens/steps.mjs';
import { test } from '../support/fixtures.ts';

const PLACE = Buffer.from('Exif\0\0 taken at 53.54 N, 9.98 E');
/** EXIF data that says to turn the picture by 180 degrees. */
const UPSIDE_DOWN = Buffer.from('4578696600004d4d002a00000008000101120003000000010003000000000000', 'hex');

const uint32 = value => Buffer.from(Uint32Array.of(value).buffer);

function jpegWith(file, exif) {
  const header = Buffer.of(0xff, 0xe1, 0, exif.length + 2);
  return Buffer.concat([file.subarray(0, 2), header, exif, file.subarray(2), PLACE]);
}

function pngWithPlace(file) {
  const chunk = Buffer.concat([Buffer.from('tEXt'), PLACE]);
  const framed = [uint32(PLACE.length).reverse(), chunk, uint32(crc32(chunk)).reverse()];
  return Buffer.concat([file.subarray(0, 33), ...framed, file.subarray(33), PLACE]);
}

function webpWithPlace(file) {
  const padding = Buffer.alloc(PLACE.length % 2);
  const result = Buffer.concat([file, Buffer.from('XMP '), uint32(PLACE.length), PLACE, padding]);
  result.writeUInt32LE(result.length - 8, 4);
  result[20] |= 4;
  return result;
}

/** Draws noise at the lowest quality, which any other encoding makes larger. */
async function noise(page, type) {
  const data = await page.evaluate(type => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 120, height: 90 });
    const pixels = new ImageData(120, 90);
    crypto.getRandomValues(pixels.data);
    canvas.getContext('2d').putImageData(pixels, 0, 0);
    canvas.getContext('2d').fillRect(0, 0, 60, 30);
    return canvas.toDataURL(type, 0.1).split(',')[1];
  }, type);
  return Buffer.from(data, 'base64');
}

/** Sends a picture, and returns what the engine gets. */
async function send(page, file) {
  await page.evaluate(() => {
    window.sent = new Promise(resolve => (window.parley.opened.value.send = async ({ files }) => resolve(files[0])));
  });
  await page.locator('input[type=file]').setInputFiles(file);
  await page.locator('#composer').press('Enter');
  const { data, ...sent } = await page.evaluate(async () => {
    const { blob, width, height, thumbnail } = await window.sent;
    return { width, height, hasThumbnail: !!thumbnail, data: new Uint8Array(await blob.arrayBuffer()).toBase64() };
  });
  return { ...sent, buffer: Buffer.from(data, 'base64') };
}

test('a long screenshot keeps a readable width, and gets a thumbnail', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const data = await page.evaluate(() => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 1280, height: 6400 });
      const context = Object.assign(canvas.getContext('2d'), { fillStyle: '#fff', font: '14px sans-serif' });
      context.fillRect(0, 0, 1280, 6400);
      context.fillStyle = '#124';
      for (let y = 20; y < 6400; y += 24) context.fillText((7n ** BigInt(y + 200)).toString(36).slice(0, 80), 40, y);
      return canvas.toDataURL().split(',')[1];
    });

    const sent = await send(page, { name: 'page.png', mimeType: 'image/png', buffer: Buffer.from(data, 'base64') });

    assert.deepEqual([sent.width, sent.height, sent.hasThumbnail], [1080, 5400, true]);
  }));

test('a picture that would grow keeps its pixels, and loses its location', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const withPlace = { jpeg: file => jpegWith(file, PLACE), webp: webpWithPlace };
    for (const [ending, tagged] of Object.entries(withPlace)) {
      const mimeType = `image/${ending}`;
      const original = await noise(page, mimeType);

      const { buffer } = await send(page, { name: `home.${ending}`, mimeType, buffer: tagged(original) });

      assert.ok(buffer.length <= original.length, `${ending}: ${buffer.length} of ${original.length} bytes`);
      assert.ok(!buffer.includes('taken at'), ending);
    }
  }));

test('a large drawing that would grow when scaled keeps its size, and loses its location', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const data = await page.evaluate(() => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 2400, height: 1200 });
      const context = canvas.getContext('2d');
      for (let x = 0; x < 2400; x += 2) for (let y = 0; y < 1200; y += 14) context.fillRect(x, y, 1, 7);
      return canvas.toDataURL().split(',')[1];
    });
    const original = Buffer.from(data, 'base64');

    const sent = await send(page, { name: 'logo.png', mimeType: 'image/png', buffer: pngWithPlace(original) });

    assert.deepEqual([sent.width, sent.height], [2400, 1200]);
    assert.ok(sent.buffer.length <= original.length && !sent.buffer.includes('taken at'));
  }));

test('a photo that only its metadata turns upright is re-encoded', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const original = await noise(page, 'image/jpeg');
    const file = { name: 'home.jpg', mimeType: 'image/jpeg', buffer: jpegWith(original, UPSIDE_DOWN) };

    const { buffer } = await send(page, file);

    assert.ok(!buffer.includes(original.subarray(-100)) && !buffer.includes('taken at'));
  }));

test('a GIF keeps its frames, and loses its comment', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const original = Buffer.from('R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7', 'base64');
    const comment = [Buffer.of(0x21, 0xfe, PLACE.length), PLACE, Buffer.of(0)];
    const tagged = Buffer.concat([original.subarray(0, 19), ...comment, original.subarray(19)]);

    const { buffer } = await send(page, { name: 'dot.gif', mimeType: 'image/gif', buffer: tagged });

    assert.deepEqual(buffer, original);
  }));
