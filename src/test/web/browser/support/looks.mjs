// The sizes, colours and languages in which every screen must work.

export const LOOKS = {
  phone: { phone: true, width: 390 },
  'phone-night': { phone: true, width: 390, night: true },
  'small-german': { phone: true, width: 320, language: 'de' },
  'small-arabic': { phone: true, width: 320, language: 'ar' },
  'large-text': { phone: true, width: 390, textSize: '200%' },
  'small-german-large-text': { phone: true, width: 320, language: 'de', textSize: '200%' },
  desktop: { width: 1280 },
  'desktop-night': { width: 1280, night: true },
};

/** Changes the look of a page. Whether it has a touch screen is decided when it is opened. */
export async function applyLook(page, { phone, width, night, language = 'en', textSize = '' }) {
  await page.setViewportSize({ width, height: phone ? Math.round(width * 2.05) : 800 });
  await page.emulateMedia({ colorScheme: night ? 'dark' : 'light' });
  await page.evaluate(
    async ({ language, textSize }) => {
      const root = document.documentElement;
      root.style.fontSize = textSize;
      window.parley.change({ language });
      do await new Promise(requestAnimationFrame);
      while (root.lang !== language);
      await new Promise(requestAnimationFrame);
    },
    { language, textSize },
  );
}

/** The controls and texts that stick out of the side of the window. What moves sideways is marked `data-sideways`. */
export const overflowing = page =>
  page.evaluate(() => {
    return [...document.querySelectorAll('button, a, input, textarea, p, h1, h2')]
      .filter(element => element.checkVisibility({ visibilityProperty: true }))
      .filter(element => !element.closest('[data-sideways], .visually-hidden'))
      .filter(element => {
        const { left, right } = element.getBoundingClientRect();
        return left < -1 || right > innerWidth + 1;
      })
      .map(element => element.outerHTML.slice(0, 100));
  });

/** The words that are split between two lines without a hyphen. */
export const splitWords = page =>
  page.evaluate(() => {
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    const split = [];
    for (let text; (text = texts.nextNode());) {
      if (!text.parentElement.checkVisibility({ visibilityProperty: true })) continue;
      for (const { 0: word, index } of text.data.matchAll(/\p{L}{2,}/gu)) {
        // After a soft hyphen, the first letter's range includes the hyphen on the line above.
        range.setStart(text, index + (text.data[index - 1] === '\u00ad' ? 1 : 0));
        range.setEnd(text, index + word.length);
        if (new Set([...range.getClientRects()].map(box => box.top)).size > 1) split.push(word);
      }
    }
    return split;
  });
