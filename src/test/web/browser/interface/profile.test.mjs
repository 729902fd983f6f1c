import assert from 'node:assert/strict';
import { chooseFile, choosePhoto, photoSheet } from '../screens/profile.mjs';
import { chat, press } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';

/** Saves the photo, and returns its type, its size, and the colour in its middle. */
async function save(page) {
  await press('Save')(page);
  await page.locator('.own-profile image').waitFor();
  return page.evaluate(async () => {
    const image = Object.assign(new Image(), { src: window.parley.me.value.picture });
    await image.decode();
    const context = document.createElement('canvas').getContext('2d');
    context.drawImage(image, 0, 0, 2, 2);
    const [red, , blue] = context.getImageData(0, 0, 1, 1).data;
    return { type: /image\/\w+/.exec(image.src)[0], isSquare: image.width === image.height, isBlue: blue > red };
  });
}

test('a photo is cropped by keyboard, saved and removed', ({ visit }) =>
  visit('', {}, async page => {
    await photoSheet(page);
    await page.getByText('people who run servers').waitFor();
    await choosePhoto(false)(page);
    for (let i = 0; i < 10; i++) await page.keyboard.press('ArrowLeft');
    const saved = await save(page);
    assert.deepEqual(saved, { type: 'image/webp', isSquare: true, isBlue: true });

    await press('Change photo')(page);
    await press('Remove photo')(page);
    await page.getByRole('button', { name: 'Add photo' }).waitFor();
  }));

test('even noise fits, also where the browser cannot write WebP; a file that is no photo is refused', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => {
      const { toBlob } = HTMLCanvasElement.prototype;
      HTMLCanvasElement.prototype.toBlob = function (done, type, quality) {
        toBlob.call(this, done, type === 'image/webp' ? 'image/png' : type, quality);
      };
    });
    await photoSheet(page);
    await chooseFile(Buffer.from('<svg/>'))(page);
    await page.getByRole('alert').filter({ hasText: 'can’t be used' }).waitFor();
    await choosePhoto(true)(page);
    const saved = await save(page);
    assert.equal(saved.type, 'image/jpeg');
  }));

test('typing shows in the chat and in its row, moves no message and is no live region; a damaged photo shows the initials', ({
  visit,
}) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const last = page.locator('.message').last();
    const before = await last.boundingBox();
    await page.evaluate(() => {
      const { parley, people, chatNamed } = window;
      const peer = { ...people.ada, picture: 'data:image/png;base64,iVBORw0KGgo=' };
      parley.describe(chatNamed('Ada'), { peer, typing: [peer] });
    });
    const line = page.locator('.typing-line', { hasText: /Ada Ferreira.? is typing/ });
    await expect.poll(() => line.evaluate(one => one.closest('[aria-live], [role=status], [role=log]'))).toBe(null);
    const after = await last.boundingBox();
    assert.deepEqual(after, before);
    await page.locator('.chat-row', { hasText: 'typing' }).waitFor();
    await page.locator('.chat-header image').waitFor({ state: 'detached' });
  }));

test('the picture beside a message opens its author, and so does her name', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await chat('Rowing club')(page);
    const message = page.locator('.message:has(> .flag)').last();
    const name = await message.locator('.author bdi').first().textContent();
    for (const part of ['> .flag', '.author .name']) {
      await message.locator(part).tap();
      await page.getByRole('dialog', { name }).waitFor();
      await page.keyboard.press('Escape');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
    }
  }));
