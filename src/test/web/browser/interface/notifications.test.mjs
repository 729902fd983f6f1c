import assert from 'node:assert/strict';
import { test } from 'node:test';
import { asIphone, sendFirstMessage, withPermission } from '../screens/notifications.mjs';
import { chat, goTo } from '../screens/steps.mjs';
import { calls, visit } from './visit.mjs';

test('new messages are announced to screen readers, but the history is not', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const heard = () => page.locator('[role=log], [aria-live]').filter({ hasText: /./ }).allTextContents();
    assert.deepEqual(await heard(), []);
    await page.evaluate(() => window.parley.arrive(window.people.ada, window.parley.opened.value.id, 'Good.'));
    await page.waitForFunction(() => document.querySelector('[role=log]').textContent === 'Ada Ferreira: Good.');
    assert.deepEqual(await heard(), ['Ada Ferreira: Good.']);
  });
});

test('deleting a chat closes its notification', () =>
  visit('', {}, async page => {
    await page.evaluate(() => {
      const getNotifications = async ({ tag }) => [{ close: () => (window.closedTag = tag) }];
      navigator.serviceWorker.getRegistration = async () => ({ getNotifications });
    });
    await page.locator('.chat-row', { hasText: 'Ada' }).first().click({ button: 'right' });
    await page.locator('dialog[open] button', { hasText: 'Delete chat' }).click();

    await page.waitForFunction(() => window.closedTag);
  }));

const offer = page => page.getByRole('dialog', { name: 'Know when someone writes' });

test('notifications are offered after the first message, and can be turned on there', () =>
  visit('', { phone: true }, async page => {
    await withPermission('granted')(page);
    await sendFirstMessage(page);
    await offer(page).getByRole('button', { name: 'Turn on notifications' }).tap();

    await page.getByText('Notifications are on', { exact: true }).waitFor();
    assert.deepEqual(await calls(page), ['send Hello', 'setPush true']);
    assert.ok(await page.evaluate(() => window.parley.settings.value.notify));
  }));

test('the offer waits while the user types, and does not come back after "Not now"', () =>
  visit('', {}, async page => {
    await page.clock.install();
    await withPermission('granted')(page);
    await chat('Ada')(page);
    await page.evaluate(() => window.parley.change({ notificationsOffered: false }));
    await page.clock.runFor(5_000);
    assert.equal(await page.locator('dialog').count(), 0, 'older messages of the user do not count');

    await page.locator('#composer').fill('One');
    await page.keyboard.type('\nTwo');
    await page.clock.runFor(5_000);
    assert.equal(await page.locator('dialog').count(), 0);
    await page.keyboard.press('Enter');
    await offer(page).getByRole('button', { name: 'Not now' }).click();

    await page.locator('#composer:focus').waitFor();
    await page.keyboard.type('Three\n');
    await page.locator('.message', { hasText: 'Three' }).waitFor();
    await page.clock.runFor(5_000);
    assert.equal(await page.locator('dialog').count(), 0);
    assert.deepEqual(await calls(page), ['send One', 'send Two', 'send Three']);
  }));

test('without a push service the page says that notifications need it to be open', () =>
  visit('', { expectedErrors: /no service/ }, async page => {
    await withPermission('granted')(page);
    await page.evaluate(() => void (window.parley.setPush = () => Promise.reject(new Error('no service'))));
    await sendFirstMessage(page);
    await offer(page).getByRole('button', { name: 'Turn on notifications' }).click();

    await page.getByText('only while Parley is open').waitFor();
  }));

test('an iPhone is offered the Home Screen, and a code that brings the account there', () =>
  visit('', { phone: true }, async page => {
    await asIphone(page);
    await sendFirstMessage(page);
    const sheet = page.getByRole('dialog', { name: 'Add Parley to your Home Screen' });
    await sheet.getByRole('button', { name: 'Get the code' }).tap();

    await page.getByText('Works once.').waitFor();
  }));

test('the switch for notifications follows the browser’s answer', () =>
  visit('', { phone: true }, async page => {
    const toggle = checked => page.getByRole('switch', { name: /^Notifications/, checked });
    await withPermission('denied')(page);
    await goTo({ at: 'settings' })(page);
    await toggle(false).click();
    await page
      .getByRole('alert')
      .getByText(/browser/)
      .waitFor();
    assert.deepEqual(await calls(page), []);

    await withPermission('granted')(page);
    await toggle(false).click();
    await page.getByRole('switch', { name: 'Also when Parley is closed', checked: true }).waitFor();
    await toggle(true).click();
    await toggle(false).waitFor();
    assert.deepEqual(await calls(page), ['setPush true', 'setPush false']);
  }));

test('the settings install the page where the browser offers that', () =>
  visit('', {}, async page => {
    await goTo({ at: 'settings' })(page);
    await page.evaluate(() => {
      const prompt = async () => (window.prompted = true);
      dispatchEvent(Object.assign(new Event('beforeinstallprompt'), { prompt }));
    });
    await page.getByRole('button', { name: 'Install Parley' }).click();

    assert.ok(await page.evaluate(() => window.prompted));
  }));

test('every icon that the page names is a picture of the stated size, and opaque where a phone cuts it', () =>
  visit('', {}, async page => {
    const icons = await page.evaluate(async () => {
      const manifest = document.querySelector('link[rel=manifest]').href;
      const { icons } = await (await fetch(manifest)).json();
      const iphone = { src: document.querySelector('link[rel=apple-touch-icon]').href, sizes: '180x180' };
      const describe = async ({ src, sizes }) => {
        const picture = await createImageBitmap(await (await fetch(new URL(src, manifest))).blob());
        const canvas = new OffscreenCanvas(picture.width, picture.height).getContext('2d');
        canvas.drawImage(picture, 0, 0);
        const [corner, middle] = [0, picture.width / 2].map(at => canvas.getImageData(at, at, 1, 1).data.join());
        return [sizes === `${picture.width}x${picture.height}`, corner, middle];
      };
      return Promise.all([...icons, iphone].map(describe));
    });

    const [rounded, opaque] = ['0,0,0,0', '23,70,162,255'].map(corner => [true, corner, '255,255,255,255']);
    assert.deepEqual(icons, [rounded, rounded, opaque, opaque]);
  }));
