// What the commands that take pictures share: a browser with the fonts of a phone, and the sample in it.
import { fileURLToPath } from 'node:url';
import { install } from '../../../../main/web/build.mjs';

const pathOf = relative => fileURLToPath(new URL(relative, import.meta.url));

install();
install(pathOf('..'));
process.env.FONTCONFIG_FILE = pathOf('fonts.conf');
// These need the packages that were just installed.
const { launch, open } = await import('../support/browser.mjs');
const { serveSample } = await import('../sample/server.mjs');
const [server, browser] = await Promise.all([serveSample(), launch()]);

export async function openSample(query, options) {
  const page = await open(browser, server.address + query, { reducedMotion: 'reduce', ...options });
  await page.locator('#parley main').first().waitFor();
  return page;
}

/** Hides the row that says that notifications are off. */
export async function openWithoutNotices(query, options) {
  const page = await openSample(query, options);
  await page.addInitScript(() => delete window.Notification);
  await page.reload();
  return page;
}

/** Replaces the sample's hard cases, such as an endless name, with everyday chats. A group must be open. */
export const showEverydayChats = page =>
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

/** Saves screenshots as one picture, which `style` lays out. */
export async function savePictures(pictures, style, path) {
  const sheet = await browser.newPage({ viewport: { width: 2600, height: 1200 } });
  const images = pictures.map(picture => `<img src="data:image/png;base64,${picture.toString('base64')}">`);
  await sheet.setContent(
    `<!doctype html><style>body { width: max-content; margin: 0 } ${style}</style>${images.join('')}`,
  );
  await sheet.locator('body').screenshot({ path, omitBackground: true });
  await sheet.close();
  console.log(path);
}

export async function close() {
  await browser.close();
  server.close();
}
