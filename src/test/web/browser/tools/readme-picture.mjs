// Takes the README's picture: node readme-picture.mjs. It shows the real page, with the sample's people.
// Install the fonts first. On Debian they are fonts-inter, fonts-sil-charis and fonts-noto-color-emoji.
import { fileURLToPath } from 'node:url';
import { chat } from '../screens/steps.mjs';
import { close, openWithoutNotices, savePictures, showEverydayChats } from './studio.mjs';

const PICTURE = fileURLToPath(new URL('../../../../../.github/screenshot.png', import.meta.url));

const STYLE = `
  body { display: flex; align-items: center; gap: 24px; padding: 2px }
  img { border-radius: 12px; box-shadow: 0 0 0 1px #7c869a80 }
  img + img { border-radius: 28px }`;

async function photograph(options, scroll) {
  const page = await openWithoutNotices('', options);
  await chat('Rowing club')(page);
  await showEverydayChats(page);
  await scroll(page);
  await page.waitForFunction(() => [...document.images].every(image => image.complete));
  return page.screenshot();
}

async function toLastPhoto(page) {
  const photo = page.locator('.photo').last();
  await photo.evaluate(element => element.scrollIntoView());
  await photo.locator('img').waitFor();
}

try {
  const desktop = await photograph({ viewport: { width: 1000, height: 720 } }, toLastPhoto);
  const phone = await photograph({ phone: true, night: true, viewport: { width: 360, height: 720 } }, async () => {});
  await savePictures([desktop, phone], STYLE, PICTURE);
} finally {
  await close();
}
