// Takes pictures of the sample's screens: node screenshots.mjs DIRECTORY [SCREENS [LOOKS]], where the last two are
// patterns for names in screens/ and in looks.mjs. The looks of a screen stand side by side in one picture for phones,
// and one for desktops.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { applyLook, LOOKS } from '../support/looks.mjs';
import { SCREENS } from '../screens/all.mjs';
import { close, openSample, savePictures } from './studio.mjs';

const [directory, screens = '', looks = ''] = process.argv.slice(2);
mkdirSync(directory, { recursive: true });

const SIDE_BY_SIDE = 'body { display: flex; align-items: start; gap: 12px; background: #888 }';

try {
  for (const { name, query, steps } of SCREENS.filter(screen => screen.name.match(screens))) {
    for (const phone of [true, false]) {
      const wanted = Object.keys(LOOKS).filter(look => look.match(looks) && Boolean(LOOKS[look].phone) === phone);
      if (wanted.length === 0) continue;
      const page = await openSample(query, { phone });
      await steps(page);
      const pictures = [];
      for (const look of wanted) {
        await applyLook(page, LOOKS[look]);
        pictures.push(await page.screenshot());
      }
      await page.context().close();
      const file = `${name.replace(/\W+/g, '-')}-${phone ? 'phone' : 'desktop'}.png`;
      await savePictures(pictures, SIDE_BY_SIDE, join(directory, file));
    }
  }
} finally {
  await close();
}
