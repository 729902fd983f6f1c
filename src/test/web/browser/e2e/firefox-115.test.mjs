// A member joins a club in the oldest supported Firefox, which FIREFOX_115 names. If PARLEY_PICTURES names a directory, it
// gets screenshots.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { drawIcons } from '../../../../main/web/icons.mjs';
import { directory } from '../../support/nodes.mjs';
import { launch } from '../support/browser.mjs';
import { foundClub } from '../support/calls.mjs';
import { expect } from '../support/expect.mjs';
import { independentTests, test } from '../support/fixtures.ts';
import { chatRow, confirm, press, sees } from '../support/user.mjs';
import { eventually, firefox } from '../support/webdriver.mjs';

independentTests();

const command = process.env.FIREFOX_115;

const photo = join(directory, 'flag.png');

let node, chromium, ada, fragment;

test.beforeAll(async ({ nodes }) => {
  writeFileSync(photo, drawIcons()['icon-maskable.png']);
  [node] = await nodes.privateNetwork({ club: { PARLEY_FIRST_GROUP: 'General' } });
  assert.ok(command, 'FIREFOX_115 must name the program; .ci/release-tests firefox-115 installs it');
  chromium = await launch();
  [ada, fragment] = await foundClub(chromium, node.firstLink);
  await chatRow(ada, 'General').click();
});
test.afterAll(() => chromium?.close());

async function open(cleanup, overrides) {
  const browser = await firefox({ command, overrides });
  cleanup.defer(browser.close);
  await browser.send('resize', { width: 1100, height: 900 });
  await browser.send('open', { url: node.url + fragment });
  await expect.poll(() => browser.run(() => navigator.userAgent)).toContain('Firefox/115');
  return browser;
}

async function announce(title) {
  await press(ada, 'Attach');
  await ada.locator('dialog[open] button', { hasText: 'Event' }).click();
  await ada.getByLabel('Title').fill(title);
  await ada.getByLabel('Starts').fill('2031-03-22T10:00');
  await confirm(ada, 'Send event');
}

const showsPhoto = (browser, caption) =>
  eventually('the photo', async () =>
    browser.run(one => one.querySelector('img')?.naturalWidth === 512, await browser.find('.message', caption)),
  );

for (const [look, colorScheme] of Object.entries({ day: 1, night: 0 }))
  test(`by ${look}, a member joins, sends a URL, an emoji and a photo, answers an event, and reloads`, async ({
    cleanup,
  }) => {
    const browser = await open(cleanup, { 'layout.css.prefers-color-scheme.content-override': colorScheme });
    const send = async text => {
      await browser.type('#composer', text);
      await browser.click('button[aria-label=Send]');
      await sees(ada, text);
    };
    await browser.find('button', 'Join');
    await browser.watchErrors();
    const paper = await browser.run(() => getComputedStyle(document.body).backgroundColor);
    assert.equal(Number(/^rgb\((\d+)/.exec(paper)[1]) > 128, look === 'day', paper);
    await browser.type('form input:not([type=file])', `Ben by ${look}`);
    await browser.takePicture(`${look}-join`);
    await browser.click('button', 'Join');
    await browser.click('.chat-row', 'General');

    await send(`See https://example.org/${look}`);
    await browser.find('.message a', `example.org/${look}`);

    await browser.click('button', 'Insert emoji');
    await browser.find('.emoji-grid button', '😀');
    await browser.takePicture(`${look}-emoji`);
    await browser.click('.emoji-grid button', '😀');
    await expect.poll(() => browser.run(() => document.querySelector('#composer').value)).toBe('😀');
    await send(` by ${look}`);
    await sees(ada, `😀 by ${look}`);

    await browser.type('input[type=file]', photo);
    await browser.find('button', 'Remove');
    await send(`Photo by ${look}`);
    await expect(
      ada
        .locator('.message', { hasText: `Photo by ${look}` })
        .locator('img')
        .last(),
    ).toHaveJSProperty('naturalWidth', 512);

    await announce(`Training by ${look}`);
    await browser.find('.message', `Training by ${look}`);
    await browser.click('.message button:enabled', 'Yes');
    await ada
      .locator('.message', { hasText: `Training by ${look}` })
      .getByText('Coming: 1')
      .waitFor();
    await expect.poll(() => browser.errors()).toBe('');

    await browser.send('reload');
    await showsPhoto(browser, `Photo by ${look}`);
    await send(`Back by ${look}`);
    await browser.takePicture(`${look}-chat`);
    await browser.click('button', 'Settings');
    await browser.find('h1', 'Settings');
    await browser.takePicture(`${look}-settings`);
  });

test('an older browser gets one sentence', async ({ cleanup }) => {
  const browser = await open(cleanup, { 'layout.css.animation-composition.enabled': false });

  await expect.poll(() => browser.run(() => document.body.innerText)).toMatch(/^This browser is too old[^\n]*$/);
  await browser.takePicture('outdated');
});
