// The quirks of phones that the page works around. Each test gives Chromium one of them.
import { asIphone, withPermission } from '../screens/notifications.mjs';
import { chat, goTo, press } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { IPHONE } from '../support/phones.mjs';
import { calls } from '../support/sample-calls.mjs';
import { record } from '../support/test-media.mjs';

const ANDROID = 'Mozilla/5.0 (Linux; Android 15; Pixel 9) AppleWebKit/537.36 Chrome/140.0.0.0 Mobile Safari/537.36';

const asIosApp = async page => {
  await asIphone(page);
  await page.evaluate(() => (navigator.standalone = true));
};

test('an installed iOS app that reports another display mode can turn notifications on', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await asIosApp(page);
    await withPermission('granted')(page);
    await goTo({ at: 'settings' })(page);

    await page.getByRole('switch', { name: /^Notifications/ }).click();

    await expect.poll(() => calls(page)).toStrictEqual(['setPush true']);
  }));

for (const [app, userAgent, global] of [
  ['WhatsApp on Android', `${ANDROID} WA4A/2.25.32.75`],
  ['WhatsApp on iOS', `${IPHONE} [WAiOS/2.25.31]`],
  ['Facebook', `${ANDROID} MetaIAB Facebook`],
  ['Telegram on Android', ANDROID, 'TelegramWebview'],
  ['Telegram on iOS', IPHONE, 'TelegramWebviewProxy'],
])
  test(`the browser inside of ${app} is recognized`, ({ visit }) =>
    visit('?welcome', { phone: true, userAgent }, async page => {
      if (global) await page.addInitScript(name => (window[name] = {}), global);
      const { origin } = new URL(page.url());
      await page.goto('about:blank');

      await page.goto(`${origin}/?welcome#join=group`);

      await page.getByText('Open in your browser').first().waitFor();
    }));

for (const fragment of ['#join=group', '#device=K7DM'])
  test(`somebody who has the app on their iPhone can take ${fragment} there`, ({ visit }) =>
    visit(`?welcome${fragment}`, { phone: true, userAgent: IPHONE, permissions: ['clipboard-read'] }, async page => {
      await page.getByText('Open in Safari').waitFor();
      await press('I already have the app')(page);
      await page.getByText('paste it there').waitFor();

      await page.evaluate(() => (navigator.clipboard.writeText = async text => void (window.copied = text)));
      await press('Copy link')(page);

      await expect.poll(() => page.evaluate(() => window.copied)).toContain(fragment);
    }));

test('an installed iOS app saves through the share sheet, with a second tap if the first has expired', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await asIosApp(page);
    await page.evaluate(() => {
      let hasExpired = true;
      navigator.canShare = () => true;
      navigator.share = async ({ files }) => {
        if (!hasExpired) return void (window.shared = files[0].name);
        hasExpired = false;
        throw new DOMException('no user activation', 'NotAllowedError');
      };
    });
    await goTo({ at: 'settings', page: 'backup' })(page);
    await press('Save backup file')(page);

    await page.getByRole('dialog', { name: 'Your file is ready' }).getByRole('button', { name: 'Save' }).click();

    await expect.poll(() => page.evaluate(() => window.shared)).toMatch(/parley/i);
  }));

for (const isDeferred of [true, false])
  test(`printing closes the event stream ${isDeferred ? 'if' : 'only if'} the browser waits for that`, ({ visit }) =>
    visit('', {}, async page => {
      await page.evaluate(isDeferred => {
        window.print = () =>
          window.parley.calls.push('print') && !isDeferred && dispatchEvent(new Event('beforeprint'));
      }, isDeferred);
      await goTo({ at: 'settings', page: 'words' })(page);
      await press('Show words')(page);

      await press('Print')(page);

      await expect.poll(async () => (await calls(page)).at(-1)).toBe(isDeferred ? 'pauseConnection' : 'print');
    }));

test('a photo that the browser cannot convert comes with a warning about its location', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const buffer = Buffer.from('\0\0\0\x18ftypheic\0\0\0\0mif1heic', 'latin1');

    await page.locator('input[type=file]').setInputFiles({ name: 'home.heic', mimeType: 'image/heic', buffer });

    await page.getByText('Original photos may reveal where').waitFor();
  }));

const countWakeLocks = page =>
  page.evaluate(() => {
    window.wakeLocks = 0;
    navigator.wakeLock.request = async () => (window.wakeLocks++, { release: async () => void window.wakeLocks-- });
  });
const hasWakeLocks = (page, count) => expect.poll(() => page.evaluate(() => window.wakeLocks)).toBe(count);

test('the screen stays on during a recording and an upload', ({ visit }) =>
  visit('', {}, async page => {
    await countWakeLocks(page);
    await chat('Ada')(page);
    await record(page);
    await hasWakeLocks(page, 1);
    await press('Send voice message')(page);
    await hasWakeLocks(page, 0);

    await page.evaluate(() => (window.parley.unsent.value = { oldest: 'a', isEncrypting: false, isUploading: true }));
    await hasWakeLocks(page, 1);
    await page.evaluate(() => (window.parley.unsent.value = undefined));
    await hasWakeLocks(page, 0);
  }));

test('Safari records AAC although it offers WebM', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => {
      Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
      window.MediaRecorder = class extends MediaRecorder {
        static isTypeSupported = () => true;
        constructor(stream, { mimeType }) {
          super(stream);
          window.recorded = mimeType;
        }
      };
    });
    await chat('Ada')(page);

    await record(page);

    await expect.poll(() => page.evaluate(() => window.recorded)).toBe('audio/mp4;codecs=mp4a.40.2');
  }));

test('the app regains its height although the viewport reports it only after the event', ({ visit }) =>
  visit('', { phone: true }, async page => {
    const height = () => page.evaluate(() => document.documentElement.style.getPropertyValue('--viewport-height'));
    await page.evaluate(() => {
      Object.defineProperty(visualViewport, 'height', { value: 400, configurable: true });
      visualViewport.dispatchEvent(new Event('resize'));
    });
    await expect.poll(height).toBe('400px');

    await page.evaluate(() => {
      visualViewport.dispatchEvent(new Event('resize'));
      delete visualViewport.height;
    });

    await expect.poll(height).toBe('');
  }));
