import assert from 'node:assert/strict';
import { openPhoto, photos, receive } from '../screens/files.mjs';
import { chat } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls, loads } from '../support/sample-calls.mjs';
import { doubleTap, pinch, swipe } from '../support/touch.mjs';

const PHONE = { phone: true };

const viewer = page => page.getByRole('dialog', { name: 'Photo viewer' });
const stage = page => page.locator('.viewer-stage');
const button = (page, name) => viewer(page).getByRole('button', { name, exact: true });
const isAt = (page, position) => viewer(page).getByText(position).waitFor();
const isClosed = page => viewer(page).waitFor({ state: 'detached' });

/** The scale and the position of the current photo, after the page has handled all input. */
const zoom = page =>
  page.locator('.viewer-slide:not([inert]) .viewer-photo').evaluate(async photo => {
    for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
    const { a, e, f } = new DOMMatrix(photo.style.transform);
    return [Math.round(a * 10) / 10, Math.round(e) + 0, Math.round(f) + 0];
  });

/** Opens the second of four photos, whose sides are as 16 to 9. */
async function openEight(page) {
  await chat('Rowing club')(page);
  await openPhoto('eight.jpg')(page);
  await isAt(page, '2 of 4');
}

test('a swipe leads to the next photo, mirrored from right to left, and a pull closes the viewer', async ({
  visit,
}) => {
  await visit('', PHONE, async page => {
    await openEight(page);
    await swipe(stage(page), -30);
    await swipe(stage(page), 0, 40);
    await swipe(stage(page), 120);
    await isAt(page, '1 of 4');
    await swipe(stage(page), 120);
    await swipe(stage(page), -120);
    await isAt(page, '2 of 4');
    await page.evaluate(() => (document.dir = 'rtl'));
    await swipe(stage(page), 120);
    await isAt(page, '3 of 4');
    await page.keyboard.press('ArrowLeft');
    await isAt(page, 'This morning, before the wind came up');
    await swipe(stage(page), 0, 160);
    await isClosed(page);
  });
});

test('a tap hides the bars, two fingers and a double tap zoom, and panning stops at the edges', async ({ visit }) => {
  await visit('', PHONE, async page => {
    await openEight(page);
    await stage(page).tap();
    await page.locator('.without-bars').waitFor();
    await pinch(stage(page), 100, 200);
    await expect.poll(() => zoom(page)).toStrictEqual([2, 0, 0]);
    await swipe(stage(page), -100, 160);
    await expect.poll(() => zoom(page)).toStrictEqual([2, -100, 0]);
    await swipe(stage(page), -150);
    await expect.poll(() => zoom(page)).toStrictEqual([2, -180, 0]);
    await pinch(stage(page), 300, 60);
    await expect.poll(() => zoom(page)).toStrictEqual([1, 0, 0]);
    // What is under the finger stays there.
    await doubleTap(stage(page), 100);
    await expect.poll(() => zoom(page)).toStrictEqual([2.5, -150, 0]);
    await doubleTap(stage(page));
    await expect.poll(() => zoom(page)).toStrictEqual([1, 0, 0]);
    await isAt(page, '2 of 4');
  });
});

test('the mouse, the keys and the buttons zoom and turn', async ({ visit }) => {
  await visit('', {}, async page => {
    await openEight(page);
    const scale = async () => (await zoom(page))[0];
    await stage(page).dblclick();
    await expect.poll(scale).toBe(2.5);
    const { x, y, width, height } = await stage(page).boundingBox();
    await page.mouse.down();
    await page.mouse.move(x + width / 2 + 50, y + height / 2 + 30);
    await page.mouse.up();
    await page.keyboard.press('ArrowRight');
    await expect.poll(() => zoom(page)).toStrictEqual([2.5, -30, 30]);
    await page.keyboard.press('0');
    await page.mouse.wheel(0, -300);
    await page.locator('.zoomed').waitFor();
    await expect.poll(scale).toBe(2);
    for (const key of ['+', '+', '+', '-']) await page.keyboard.press(key);
    await expect.poll(scale).toBe(4);
    await button(page, 'Zoom out').click();
    await expect.poll(scale).toBe(2);
    await button(page, 'Next photo').click();
    await isAt(page, '3 of 4');
    await expect.poll(scale).toBe(1);
    await button(page, 'Zoom in').click();
    await expect.poll(scale).toBe(2);
    await button(page, 'Previous photo').click();
    await isAt(page, '2 of 4');
    await stage(page).click({ position: { x: 4, y: 40 } });
    await isClosed(page);
  });
});

test('Back and Escape close only the viewer, and the focus goes to the photo, the message or the composer', async ({
  visit,
}) => {
  await visit('', {}, async page => {
    for (const close of [() => page.goBack(), () => page.keyboard.press('Escape')]) {
      await openEight(page);
      await close();
      await isClosed(page);
      await page.locator('.photo-open:focus').getByRole('img', { name: 'eight.jpg' }).waitFor();
    }
    await openEight(page);
    await button(page, 'Photo 1').click();
    await button(page, 'Show in chat').click();
    await page.locator('.message:focus').getByRole('img', { name: 'boathouse.jpg' }).waitFor();
    await openEight(page);
    await button(page, 'Reply').click();
    await page.locator('#composer:focus').fill('Lovely');
    await page.keyboard.press('Enter');
    await page.locator('.message', { hasText: 'Lovely' }).waitFor();
    await expect.poll(async () => (await calls(page)).at(-1)).toMatch(/^send Lovely \w{64}$/);
  });
});

test('the viewer goes through an album and on into the next, past its other files', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const [sunrise, eight, oars] = photos(3);
    await receive(page, [sunrise, { ...eight, name: 'start.mp4', milliseconds: 1 }, { name: 'Crew.ods' }, eight]);
    await receive(page, [oars, sunrise]);
    await openPhoto('eight.jpg')(page);
    await isAt(page, '2 of 4');
    const download = page.waitForEvent('download');
    await button(page, 'Save').click();
    const fileName = (await download).suggestedFilename();
    assert.equal(fileName, 'eight.jpg');
    await page.keyboard.press('ArrowRight');
    await viewer(page).getByRole('img', { name: 'oars.jpg' }).waitFor();
  });
});

test('the viewer reaches photos outside the window, loads only those nearby, and frees them', async ({ visit }) => {
  await visit('', {}, async page => {
    await page.evaluate(() => {
      const { parley, people } = window;
      const chat = people.chatWith(people.ada);
      const photo = name => ({
        type: 'text',
        text: '',
        files: [{ name, size: 9000, width: 32, height: 24, milliseconds: 0, preview: '' }],
      });
      for (let i = 1; i < 20; i++) parley.arrive(people.ada, chat, photo(`old ${i}`));
      for (let i = 0; i < 100; i++) parley.arrive(people.ada, chat, 'text');
      parley.arrive(people.ada, chat, photo('newest'));
      parley.chats.markRead(chat);
      const { createObjectURL, revokeObjectURL } = URL;
      window.urls = 0;
      URL.createObjectURL = file => (window.urls++, createObjectURL(file));
      URL.revokeObjectURL = url => (window.urls--, revokeObjectURL(url));
    });
    await chat('Ada')(page);
    await openPhoto('newest')(page);
    await isAt(page, '20 of 20');
    await button(page, 'Photo 20').focus();
    for (let i = 0; i < 5; i++) await page.keyboard.press('ArrowLeft');
    await viewer(page).getByRole('img', { name: 'old 15' }).waitFor();
    await expect.poll(() => viewer(page).evaluate(dialog => dialog.contains(document.activeElement))).toBeTruthy();
    await expect.poll(async () => new Set(await loads(page)).size).toBe(8);
    await button(page, 'Close').click();
    await isClosed(page);
    await page.waitForFunction(() => window.urls === 1);
  });
});

test('Forward sends only the visible photo of an album, and its sheet shows that', ({ visit }) =>
  visit('', PHONE, async page => {
    await chat('Ada')(page);
    const id = await receive(page, photos(3), [], 'The juniors');
    await openPhoto('eight.jpg')(page);

    await button(page, 'Forward').click();

    const sheet = page.getByRole('dialog', { name: 'Forward to' });
    await expect(sheet.locator('.quote')).toHaveText('Photo');
    await expect(sheet.locator('.still img')).toHaveCount(1);
    await sheet.getByRole('checkbox', { name: 'Rowing club' }).check();
    await sheet.getByRole('button', { name: 'Forward' }).click();
    await expect.poll(async () => (await calls(page)).at(-1)).toMatch(new RegExp(`^forward ${id} \\S+ only 1$`));
  }));

test('an album shows four photos and how many follow, until that is tapped', ({ visit }) =>
  visit('', PHONE, async page => {
    await chat('Ada')(page);
    await receive(page, photos(14));
    const album = page.getByRole('group', { name: '14 photos' });
    await expect(album.locator('.tile')).toHaveCount(4);

    await album.getByRole('button', { name: /^\+10/ }).tap();

    await expect(album.locator('.photo')).toHaveCount(14);
  }));
