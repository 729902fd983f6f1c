// Takes the screenshots of the members' guide: node guide-pictures.mjs. They show the real page, with the sample's
// people. It needs pngquant, and the fonts that readme-picture.mjs names.
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { messageMenu } from '../screens/chat.mjs';
import { chat, see, steps } from '../screens/steps.mjs';
import { close, openSample, openWithoutNotices, savePictures, showEverydayChats } from './studio.mjs';

const PHONE = { phone: true, viewport: { width: 360, height: 600 } };

const STYLE = `
  body { display: flex; gap: 20px; padding: 2px }
  img { width: 300px; border-radius: 22px; box-shadow: 0 0 0 1px #7c869a80 }`;

const inClub = steps(chat('Rowing club'), showEverydayChats);
const toList = page => page.getByRole('button', { name: /^Back/ }).tap();

async function photograph(opening, step) {
  const page = await opening;
  await step(page);
  await page.waitForFunction(() => [...document.images].every(image => image.complete));
  return page.screenshot();
}

const asMember = (...more) => photograph(openWithoutNotices('', PHONE), steps(inClub, ...more));

/** Each picture has one screen, or two side by side. */
const PICTURES = {
  'guide-join': () => [photograph(openSample('?welcome#join=network', PHONE), see('42 members'))],
  'guide-chats': () => [asMember(toList, see('Coffee afterwards?')), asMember()],
  'guide-menu': () => [asMember(messageMenu('Mine is fine'))],
};

try {
  for (const [name, screens] of Object.entries(PICTURES)) {
    const path = fileURLToPath(new URL(`../../../../main/resources/docs/pictures/${name}.png`, import.meta.url));
    await savePictures(await Promise.all(screens()), STYLE, path);
    execFileSync('pngquant', ['--force', '--strip', '--output', path, path]);
  }
} finally {
  await close();
}
