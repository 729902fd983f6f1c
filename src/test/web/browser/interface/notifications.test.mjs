import assert from 'node:assert/strict';
import { notInvited } from '../screens/links.mjs';
import {
  asIphone,
  denied,
  installable,
  notOfferedYet,
  testNotification,
  withPermission,
} from '../screens/notifications.mjs';
import { chat, goTo } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';

test('new messages are announced to screen readers, but the history is not', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const heard = () => page.locator('[role=log], [aria-live]').filter({ hasText: /./ }).allTextContents();
    // Not retried: what was announced for a moment has been heard.
    const atFirst = await heard();
    assert.deepEqual(atFirst, []);
    await page.evaluate(() => window.parley.arrive(window.people.ada, window.parley.opened.value.id, 'Good.'));
    await page.waitForFunction(() => document.querySelector('[role=log]').textContent === 'Ada Ferreira: Good.');
    const afterMessage = await heard();
    assert.deepEqual(afterMessage, ['Ada Ferreira: Good.']);
  });
});

test('deleting a chat closes its notification', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => {
      const getNotifications = async ({ tag }) => [{ close: () => (window.closedTag = tag) }];
      navigator.serviceWorker.getRegistration = async () => ({ getNotifications });
    });
    await page.locator('.chat-row', { hasText: 'Ada' }).first().click({ button: 'right' });
    await page.locator('dialog[open] button', { hasText: 'Delete chat' }).click();

    await page.waitForFunction(() => window.closedTag);
  }));

const offer = page => page.locator('.strip', { hasText: 'Get a notification for new messages' });

async function openOffer(page) {
  await withPermission('granted')(page);
  await notOfferedYet(page);
  await chat('Ada')(page);
}

test('a chat offers notifications, and they can be turned on there', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await openOffer(page);
    await offer(page).getByRole('button', { name: 'Turn on notifications' }).tap();

    await page.getByText('Notifications are on', { exact: true }).waitFor();
    await expect.poll(() => calls(page)).toStrictEqual(['setPush true']);
    await expect.poll(() => page.evaluate(() => window.parley.settings.value.notify)).toBeTruthy();
  }));

test('the offer waits until the user is let in, outlasts a change of the chat, and ends with "Not now"', ({ visit }) =>
  visit('', {}, async page => {
    await notInvited(page);
    await openOffer(page);
    await expect(offer(page)).toHaveCount(0);

    await page.evaluate(() => (window.parley.problems.value = []));
    await offer(page).waitFor();
    await chat('Rowing club')(page);
    await offer(page).getByRole('button', { name: 'Not now' }).click();

    await offer(page).waitFor({ state: 'detached' });
    await chat('Ada')(page);
    await expect(offer(page)).toHaveCount(0);
    await expect.poll(() => calls(page)).toStrictEqual([]);
  }));

test('the offer does not take the focus from somebody who is typing', ({ visit }) =>
  visit('', {}, async page => {
    await withPermission('granted')(page);
    await chat('Ada')(page);
    const composer = page.getByRole('textbox', { name: 'Message', exact: true });
    await composer.focus();
    await notOfferedYet(page);
    await page.getByText('Get a notification for new messages').waitFor();

    await page.keyboard.type('are you there');

    await expect(composer).toHaveValue('are you there');
  }));

test('without a push service the page says that notifications need it to be open', ({ visit }) =>
  visit('', { expectedErrors: /no service/ }, async page => {
    await page.evaluate(() => void (window.parley.setPush = () => Promise.reject(new Error('no service'))));
    await openOffer(page);
    await offer(page).getByRole('button', { name: 'Turn on notifications' }).click();

    await page.getByText('only while Parley is open').waitFor();
  }));

test('somebody who has stayed in Safari is not asked again, and finds the steps in the settings', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await asIphone(page);
    await openOffer(page);
    await expect(offer(page)).toHaveCount(0);
    await goTo({ at: 'settings' })(page);

    await page.getByRole('button', { name: /^Notifications/ }).tap();
    await page.getByRole('dialog', { name: 'Add Parley to your Home Screen' }).getByText('to log in').waitFor();
  }));

test('the switch for notifications follows the browser’s answer', ({ visit }) =>
  visit('', { phone: true }, async page => {
    const toggle = checked => page.getByRole('switch', { name: /^Notifications/, checked });
    await withPermission('denied')(page);
    await goTo({ at: 'settings' })(page);
    await toggle(false).click();
    await page
      .getByRole('alert')
      .getByText(/browser/)
      .waitFor();
    await expect.poll(() => calls(page)).toStrictEqual([]);

    await withPermission('granted')(page);
    await toggle(false).click();
    await expect.poll(() => calls(page)).toStrictEqual(['setPush true']);
    await toggle(true).click();
    await toggle(false).waitFor();
    await expect.poll(() => calls(page)).toStrictEqual(['setPush true', 'setPush false']);
  }));

test('a test notification says which push service has refused it, and why', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await testNotification(page);

    await expect(page.getByText('refused it')).toHaveText(/push\.example\.org.*403 BadJwtToken/);
  }));

test('a test notification that is on its way says when the device goes offline', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await page.evaluate(() => {
      window.parley.testPush = async () => ({ host: 'push.example.org', result: 'sent' });
    });
    await testNotification(page);
    await page.getByText('Waiting for it to arrive').waitFor();

    await page.evaluate(() => {
      const { connection } = window.parley;
      connection.value = { ...connection.value, state: 'offline' };
    });

    await page.getByText('but this device is offline').waitFor();
  }));

const row = page => page.locator('.setup-row');

test('a row in the list turns notifications on, and returns when push or the permission is lost', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await withPermission('granted')(page);
    await row(page).getByText('Notifications are off').tap();
    await expect(row(page)).toHaveCount(0);

    await page.evaluate(() => window.parley.setPush(false));
    await row(page).getByText('No notifications while Parley is closed').tap();
    await expect(row(page)).toHaveCount(0);

    await page.evaluate(() => {
      const pushManager = { getSubscription: async () => null };
      navigator.serviceWorker.getRegistration = async scope => ({ scope, pushManager });
      dispatchEvent(new Event('focus'));
    });
    await row(page).getByText('No notifications while Parley is closed').waitFor();

    await denied(page);
    await page.evaluate(() => dispatchEvent(new Event('focus')));
    await row(page).getByText('Notifications are off').tap();
    await page.getByRole('dialog', { name: 'Notifications are blocked' }).waitFor();
  }));

test('without notifications there is no row, except on an iPhone, where it leads to the Home Screen', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await row(page).waitFor();
    await page.evaluate(() => delete window.Notification && window.parley.change({ notify: true }));
    await page.evaluate(() => dispatchEvent(new Event('focus')));
    await expect(row(page)).toHaveCount(0);

    await asIphone(page);
    await page.evaluate(() => dispatchEvent(new Event('focus')));
    await row(page).tap();
    await page.getByRole('dialog', { name: 'Add Parley to your Home Screen' }).waitFor();
  }));

test('the list offers the installation on Android until it is dismissed', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await installable(page);
    await row(page).getByText('Install Parley').tap();
    await expect.poll(() => page.evaluate(() => window.prompted)).toBeTruthy();

    await installable(page);
    await page.getByRole('button', { name: 'Not now' }).tap();
    await installable(page);
    await expect(row(page)).toHaveCount(0);
  }));

test('without Background Sync a chat says that Parley must stay open, but only while it is offline', ({ visit }) =>
  visit('', { phone: true }, async page => {
    const warning = page.locator('.chat').getByText('Keep Parley open');
    await chat('Ada')(page);
    const connect = state =>
      page.evaluate(state => {
        const { connection } = window.parley;
        connection.value = { ...connection.value, state };
      }, state);
    await connect('offline');
    await page.evaluate(() => (window.parley.unsent.value = { oldest: '1', isEncrypting: false }));
    await warning.waitFor();
    await connect('live');
    await warning.waitFor({ state: 'detached' });
  }));

test('the settings install the page where the browser offers that', ({ visit }) =>
  visit('', {}, async page => {
    await goTo({ at: 'settings' })(page);
    await page.evaluate(() => {
      const prompt = async () => (window.prompted = true);
      dispatchEvent(Object.assign(new Event('beforeinstallprompt'), { prompt }));
    });
    await page.getByRole('button', { name: 'Install Parley' }).click();

    await expect.poll(() => page.evaluate(() => window.prompted)).toBeTruthy();
  }));

test('every icon that the page names is a picture of the stated size, and opaque where a phone cuts it', ({ visit }) =>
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
