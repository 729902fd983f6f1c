import { goTo, press } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { applyLook, LOOKS, splitWords } from '../support/looks.mjs';

test('with large German text on a small phone, names keep their room and words stay whole', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await applyLook(page, LOOKS['small-german-large-text']);
    const name = page.locator('.chat-row', { hasText: 'Ada Ferreira' }).locator('.person-name').first();
    await expect.poll(async () => (await name.boundingBox()).width).toBeGreaterThanOrEqual(160);
    await expect.poll(() => splitWords(page)).toStrictEqual([]);
    await goTo({ at: 'settings' })(page);
    await expect.poll(() => splitWords(page)).toStrictEqual([]);
  }));

test('the text size scales the browser’s default, applies before the first render, and ignores an invalid value', ({
  visit,
}) =>
  visit('', {}, async page => {
    const root = page.locator('html');
    await goTo({ at: 'settings' })(page);
    await press('Text size')(page);
    await page.getByRole('radio', { name: '150%' }).check();
    await expect(root).toHaveCSS('font-size', '24px');

    await page.addInitScript(() =>
      new MutationObserver(() => {
        if (document.querySelector('#parley > *'))
          window.firstSize ??= getComputedStyle(document.documentElement).fontSize;
      }).observe(document, { subtree: true, childList: true }),
    );
    const session = await page.context().newCDPSession(page);
    await session.send('Page.setFontSizes', { fontSizes: { standard: 20 } });
    await page.reload();
    await expect.poll(() => page.evaluate(() => window.firstSize)).toBe('30px');

    await page.evaluate(() => localStorage.setItem('parley-text-size', '99'));
    await page.reload();
    await expect.poll(() => page.evaluate(() => window.firstSize)).toBe('20px');
  }));

test('the text follows the system’s body font, up to twice the size', ({ visit }) =>
  visit('', {}, async page => {
    for (const [system, expected] of [
      ['25.5px', '24px'],
      ['53px', '32px'],
      ['13px', '16px'],
    ]) {
      await page.evaluate(size => {
        const [sheet] = document.styleSheets;
        sheet.insertRule(`.system-text { font-size: ${size} }`, sheet.cssRules.length);
        document.dispatchEvent(new Event('visibilitychange'));
      }, system);
      await expect(page.locator('html')).toHaveCSS('font-size', expected);
    }
  }));
