// Takes the README's picture: node readme-picture.mjs. It shows the real page, with the sample's people.
// Install the fonts first. On Debian they are fonts-inter, fonts-sil-charis and fonts-noto-color-emoji.
import { fileURLToPath } from 'node:url';
import { chat } from '../screens/steps.mjs';
import { close, openSample, savePictures } from './studio.mjs';

const PICTURE = fileURLToPath(new URL('../../../../../.github/screenshot.png', import.meta.url));

const STYLE = `
  body { display: flex; align-items: center; gap: 24px; padding: 2px }
  img { border-radius: 12px; box-shadow: 0 0 0 1px #7c869a80 }
  img + img { border-radius: 28px }`;

/** Replaces the sample's hard cases, such as an endless name, with everyday chats. */
const tidy = page =>
  page.evaluate(async () => {
    const { parley, chatNamed } = window;
    for (const name of ['Wilhelmina', 'Harbour crew', 'Node news', 'نور']) parley.chats.delete(chatNamed(name));
    const words = [
      'See you at the boathouse',
      'Thanks for the lift!',
      'I have the spare oars',
      'Good luck on Saturday',
      'Is the gate locked?',
      'Coffee afterwards?',
    ];
    const friends = parley.opened.value.members.value.slice(3, 3 + words.length).map(({ person }) => person);
    for (const [index, text] of words.entries()) {
      const id = await parley.people.dialog(friends[index].address);
      parley.arrive(friends[index], id, text);
      if (index < words.length - 1) parley.chats.markRead(id);
    }
    parley.chats.pin(chatNamed('Rowing club'), true);
  });

async function photograph(options, scroll) {
  const page = await openSample('', options);
  // Hides the row that says that notifications are off.
  await page.addInitScript(() => delete window.Notification);
  await page.reload();
  await chat('Rowing club')(page);
  await tidy(page);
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
