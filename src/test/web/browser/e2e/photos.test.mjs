// Photos and their thumbnails between two people.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { expect } from '../support/expect.mjs';
import { independentTests, OPEN, test } from '../support/fixtures.ts';
import { photo } from '../support/test-media.mjs';
import { copyInviteLink, openPage, openRequest, press, sees, start, write } from '../support/user.mjs';

independentTests();

const pass = route => route.continue();
const refuse = route => route.fulfill({ status: 404, json: { code: 'not_found' } });

/** Answers Ken's requests for pieces. */
let answerPiece = pass;

let ada, ken;
test.beforeAll(async ({ browser, nodes }) => {
  const { url: node } = await nodes.start('open', OPEN);
  ada = await openPage(browser, node);
  await start(ada, 'Ada');
  ken = await openPage(browser, await copyInviteLink(ada), { phone: true });
  await ken.route('**/pieces/*', route => answerPiece(route));
  await start(ken, 'Ken');
  await write(ken, 'Show me');
  await openRequest(ada, 'Show me');
  await press(ada, 'Accept');
});

async function send(caption, width, height) {
  await ada.locator('input[type=file]').setInputFiles(await photo(ada, width, height));
  await write(ada, caption);
  await sees(ken, caption);
}

const tile = caption => ken.locator('.message').getByRole('img', { name: caption });
const viewer = () => ken.getByRole('dialog');
const widthOf = image => image.evaluate(one => one.decode().then(() => one.naturalWidth));

test('a bubble costs a tenth of its photo, and the viewer shows the thumbnail in the place of the photo until that is there', async () => {
  const sizes = [];
  let release;
  const released = new Promise(resolve => (release = resolve));
  let isOpened = false;
  answerPiece = async route => {
    if (isOpened) await released;
    const response = await route.fetch();
    sizes.push((await response.body()).length);
    await route.fulfill({ response });
  };
  await send('The pier');
  await expect.poll(() => widthOf(tile('The pier'))).toBe(584);
  assert.equal(sizes.length, 1);

  isOpened = true;
  await tile('The pier').click();
  const image = viewer().locator('.viewer-photo img');
  await expect.poll(() => widthOf(image)).toBe(584);
  const box = await image.boundingBox();
  release();
  await viewer().locator('.viewer-photo img[alt=""]').waitFor({ state: 'detached' });

  await expect.poll(async () => [await widthOf(image), await image.boundingBox()]).toStrictEqual([1600, box]);
  const [thumbnail, ...pieces] = sizes;
  assert.ok(thumbnail <= pieces.reduce((a, b) => a + b) / 10, `${sizes}`);
  await press(ken, 'Close');
});

test('the viewer keeps the thumbnail of a photo that has expired, and says so', async () => {
  answerPiece = pass;
  await send('The old pier');
  await tile('The old pier').waitFor();
  answerPiece = refuse;

  await tile('The old pier').click();

  const slide = viewer().locator('.viewer-slide:not([inert])');
  await slide.getByText(/expired/i).waitFor();
  await expect.poll(() => widthOf(slide.locator('img'))).toBe(584);
  await press(ken, 'Close');
});

test('attack: a bubble shows the photo itself if its thumbnail is damaged', async () => {
  let first;
  answerPiece = route => {
    const url = route.request().url();
    return url === (first ??= url) ? route.fulfill({ body: 'something else' }) : pass(route);
  };

  await send('The other pier');

  await expect.poll(() => widthOf(tile('The other pier'))).toBe(1600);
});

test('a small photo has no thumbnail', async () => {
  const asked = [];
  answerPiece = route => (asked.push(route.request().url()), pass(route));

  await send('The small pier', 600, 300);

  await expect.poll(async () => [await widthOf(tile('The small pier')), asked.length]).toStrictEqual([600, 1]);
});

test('a photo that is chosen as a file comes with a warning, and has the same hash at both ends', async () => {
  const hashOf = bytes => createHash('sha256').update(bytes).digest('hex');
  const original = await photo(ada, 2000, 1500);
  answerPiece = pass;
  await press(ada, 'Attach');
  const choosing = ada.waitForEvent('filechooser');
  await ada.getByRole('menuitem', { name: 'File' }).click();
  await (await choosing).setFiles(original);
  await ada.getByText('Original photos may reveal where').waitFor();
  await write(ada, 'The original');

  const downloading = ken.waitForEvent('download');
  await ken.getByRole('button', { name: /^Save.*pier\.jpg/ }).click();

  const received = await readFile(await (await downloading).path());
  assert.equal(hashOf(received), hashOf(original.buffer));
});
