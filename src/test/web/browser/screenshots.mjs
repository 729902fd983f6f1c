// Takes pictures of the sample's screens: node screenshots.mjs DIRECTORY [SCREENS [LOOKS]], where the last two are
// patterns for names in screens/ and in looks.mjs. The looks of a screen stand side by side in one picture for phones,
// and one for desktops.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { launch, open } from './browser.mjs';
import { applyLook, LOOKS } from './looks.mjs';
import { serveSample } from './sample-server.mjs';
import { SCREENS } from './screens/all.mjs';

const [directory, screens = '', looks = ''] = process.argv.slice(2);
mkdirSync(directory, { recursive: true });
process.env.FONTCONFIG_FILE = fileURLToPath(new URL('fonts.conf', import.meta.url));
const [server, browser] = await Promise.all([serveSample(), launch()]);
const sheet = await browser.newPage({ viewport: { width: 2600, height: 800 } });

async function saveSideBySide(pictures, path) {
  const images = pictures.map(picture => `<img src="data:image/png;base64,${picture.toString('base64')}">`);
  await sheet.setContent(
    `<body style="display:flex;align-items:start;gap:12px;width:max-content;margin:0;background:#888">${images.join('')}`,
  );
  await sheet.locator('body').screenshot({ path });
  console.log(path);
}

try {
  for (const { name, query, steps } of SCREENS.filter(screen => screen.name.match(screens))) {
    for (const phone of [true, false]) {
      const wanted = Object.keys(LOOKS).filter(look => look.match(looks) && Boolean(LOOKS[look].phone) === phone);
      if (wanted.length === 0) continue;
      const page = await open(browser, server.address + query, { phone, reducedMotion: 'reduce' });
      await page.locator('#parley > *').first().waitFor();
      await steps(page);
      const pictures = [];
      for (const look of wanted) {
        await applyLook(page, LOOKS[look]);
        pictures.push(await page.screenshot());
      }
      for (const error of page.errors) console.error(`${name}: ${error}`);
      await page.context().close();
      const file = `${name.replace(/\W+/g, '-')}-${phone ? 'phone' : 'desktop'}.png`;
      await saveSideBySide(pictures, join(directory, file));
    }
  }
} finally {
  await browser.close();
  server.close();
}
