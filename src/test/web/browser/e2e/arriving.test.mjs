// From an invite link into the club, with Chromium's virtual authenticator in place of a phone's sensor.
import assert from 'node:assert/strict';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { quickCommand, terminalUser } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { expect } from '../support/expect.mjs';
import { independentTests, test } from '../support/fixtures.ts';
import { asInstalled, INSTAGRAM, IPHONE, phoneWithPasskeys, withHostName } from '../support/phones.mjs';
import { photo } from '../support/test-media.mjs';
import {
  addressOf,
  chatRow,
  comeBack,
  confirm,
  lockOut,
  openAdvanced,
  openPage,
  press,
  start,
} from '../support/user.mjs';

independentTests({ full: true });

let node, home, link, newLink;
test.beforeAll(async ({ nodes }) => {
  [node] = await nodes.privateNetwork({ first: { PARLEY_NETWORK_NAME: 'Riverside' } });
  home = await withHostName(node);
  const ada = await terminalUser(node);
  await ada.chat('join', node.firstLink, '--name', 'Ada');
  const [group] = /[0-9a-f]{64}/.exec(await ada.chat('group', 'create', 'Juniors'));
  newLink = async () => home + /#join=[\w-]+/.exec(await ada.chat('group', 'invite', group))[0];
  link = await newLink();
});

const heading = (page, name) => page.getByRole('heading', { name }).first().waitFor();
const inJuniors = page => page.locator('.chat-header h1', { hasText: 'Juniors' }).waitFor();
const openPhone = (browser, address, options) => openPage(browser, address, { phone: true, ...options });

const manifestOf = page =>
  page.evaluate(async () => (await fetch(document.querySelector('link[rel=manifest]').href)).json());

async function join(page, name) {
  await page.getByLabel('Your name').fill(name);
  await press(page, /^Join/);
  await inJuniors(page);
}

async function wordsShown(page) {
  await press(page, /^Recovery words/);
  await press(page, 'Show words');
  await page.locator('.word-list').waitFor();
  return page.locator('.word-list .name').allTextContents();
}

test('a newcomer is in the group with notifications on after three taps, and a second browser needs two', async ({
  browser,
}) => {
  const phone = await phoneWithPasskeys(browser, { permissions: ['notifications'] });
  const { page } = phone;
  await page.goto(link);
  await page.getByText(/A group in .Riverside/).waitFor();
  await join(page, 'Mara');
  await press(page, 'Turn on notifications');
  // A real browser asks for its permission too, which is a fourth.
  assert.equal(phone.taps, 3);
  await expect(page).toHaveURL(home);
  await expect(page).toHaveTitle(/Riverside$/);
  await until(async () => (await manifestOf(page)).name === 'Riverside', 'the name in the manifest');
  await press(page, 'Back');
  await heading(page, 'Riverside');
  const address = await addressOf(page);
  await expect(page.getByText('Not saved')).toHaveCount(0);
  await press(page, /^Account/);
  const words = await wordsShown(page);
  assert.equal(words.length, 12);

  await phone.openAnew(link);
  await page.evaluate(() => {
    const EMPTY = /Welcome to|Invite someone|No messages yet|No chats yet|already a member\./;
    const look = () => (window.flashed ??= EMPTY.exec(document.body.textContent)?.[0]);
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true, characterData: true });
  });
  await press(page, 'I’m already a member');
  await inJuniors(page);
  await page.getByRole('button', { name: 'Turn on notifications' }).waitFor();
  const flashed = await page.evaluate(() => window.flashed);
  assert.deepEqual([phone.taps, flashed], [2, undefined]);
  await press(page, 'Back');
  const restored = await addressOf(page);
  assert.equal(restored, address);

  await phone.openAnew(link.replace('#', '?suggest#'));
  await inJuniors(page);
  await expect.poll(() => phone.passkeys()).toHaveLength(1);
});

test('a join that fails makes one passkey, which opens no account before the join has succeeded', async ({
  browser,
}) => {
  const phone = await phoneWithPasskeys(browser);
  const { page } = phone;
  await page.route('**/join', route => route.fulfill({ status: 400, json: { code: 'bad_request' } }));
  await page.goto(link);
  for (const name of ['Nils', 'Nils Berg']) {
    await page.getByLabel('Your name').fill(name);
    await press(page, /^Join/);
    await page.getByRole('alert').filter({ hasText: /./ }).waitFor();
    await page.reload();
  }
  await expect.poll(() => phone.passkeys()).toHaveLength(1);

  await phone.openAnew(home);
  await heading(page, 'This is a private server');
  await press(page, 'I’m already a member');
  await page.getByText('This passkey opens no account here.').waitFor();
  await page.reload();
  await heading(page, 'This is a private server');
});

test('a taken name is refused before a passkey is made, and leads to the login', async ({ browser }) => {
  const { page, passkeys } = await phoneWithPasskeys(browser);
  await page.goto(link);
  await page.getByLabel('Your name').fill('ada');
  await press(page, /^Join/);
  await press(page, 'Is that you? Log in');
  await expect(page.getByText('Enter recovery words')).toHaveCount(0);
  await press(page, 'Other ways to log in');
  await page.getByText('An admin can send you a link').waitFor();
  await press(page, 'Enter recovery words');
  await expect.poll(passkeys).toHaveLength(0);
});

test('after a lock-out, a passkey is added once the lost device is signed out, and opens the new account', async ({
  browser,
}) => {
  const phone = await phoneWithPasskeys(browser);
  const { page } = phone;
  // The replacement revokes the link by which she has joined.
  await page.goto(await newLink());
  await join(page, 'Rosa');
  await press(page, 'Back');
  await lockOut(page);
  const replacement = await quickCommand([
    'network',
    'replace',
    '--yes',
    'Rosa',
    '--data',
    node.data,
    '--node',
    node.plainUrl,
  ]);
  await comeBack(page, home + /#join=[\w-]+/.exec(replacement)[0]);
  await phone.deletePasskeys();

  // The second attempt must not overwrite the first passkey.
  const ids = [];
  for (const row of ['Add a passkey', 'Passkey added']) {
    await press(page, row);
    const signedOut = page.getByRole('checkbox', { name: 'I’ve signed the lost device out' });
    await signedOut.waitFor();
    await expect(page.getByRole('dialog').getByRole('button', { name: 'Continue' })).toBeDisabled();
    await signedOut.click();
    await confirm(page, 'Continue');
    await signedOut.waitFor({ state: 'detached' });
    ids.push(...(await phone.passkeys()).map(({ credentialId }) => credentialId));
  }
  assert.deepEqual(ids, [ids[0], ids[0]]);
  await press(page, 'Done');
  const address = await addressOf(page);

  await phone.openAnew(home);
  await press(page, 'I’m already a member');
  const restored = await addressOf(page);
  assert.equal(restored, address);
});

test('without a PRF the newcomer gets words, and the chosen photo is published', async ({ browser }) => {
  const { page } = await phoneWithPasskeys(browser, { hasPrf: false });
  await page.goto(link);
  await page.locator('input[type=file]').setInputFiles(await photo(page, 400, 300));
  await page.getByRole('button', { name: 'Change photo' }).waitFor();
  await join(page, 'Olga');

  await press(page, 'Back');
  await press(page, 'Settings');
  await page.getByRole('button', { name: 'Change photo' }).waitFor();
  await press(page, /^Account/);
  await page.getByText('Not saved').waitFor();
  const words = await wordsShown(page);
  assert.equal(words.length, 12);
});

test('another app’s browser and an iPhone’s make no account unless the user insists, and keep the link', async ({
  browser,
}) => {
  for (const [userAgent, advice] of [
    [INSTAGRAM, 'Open in your browser'],
    [IPHONE, 'First add the app to your Home Screen'],
  ]) {
    const page = await openPhone(browser, link, { userAgent });
    await page.getByText(advice).waitFor();
    await press(page, 'Copy link');
    await page.getByText('Link copied').waitFor();
    await expect(page).toHaveURL(link);
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(link);
    await expect(page.getByLabel('Your name')).toHaveCount(0);
    await expect.poll(async () => 'start_url' in (await manifestOf(page))).toBe(userAgent !== IPHONE);
    await page.locator('meta[name=apple-mobile-web-app-title][content=Riverside]').waitFor({ state: 'attached' });

    await press(page, 'Continue here');
    await page.getByLabel('Your name').waitFor();
  }
});

async function installedApp(browser, address) {
  const page = await openPhone(browser, 'about:blank', { userAgent: IPHONE });
  await page.addInitScript(asInstalled);
  const restart = async () => {
    await page.goto('about:blank');
    await page.goto(address);
  };
  await restart();
  return { page, restart };
}

test('an iPhone’s app opens its link once, and ignores it at later starts, also after a logout', async ({
  browser,
}) => {
  const { page, restart } = await installedApp(browser, link);
  await start(page, 'Pia');
  await inJuniors(page);

  await restart();
  await chatRow(page, 'Juniors').waitFor();
  await expect(page).toHaveURL(home);

  await openAdvanced(page);
  await press(page, 'Log out on this device');
  await press(page, 'Delete and log out');
  await heading(page, 'You’re logged out');
  await until(() => page.evaluate(async () => (await indexedDB.databases()).length === 0), 'the deletion');
  await restart();
  await heading(page, 'This is a private server');
});

test('an iPhone’s app that has lost the link takes it from the clipboard', async ({ browser }) => {
  const { page } = await installedApp(browser, home);
  await page.evaluate(link => navigator.clipboard.writeText(link), link);
  await press(page, 'Paste copied link');
  await heading(page, 'Juniors');
});

test('a messenger gets the absolute URL of the icon for its card, and nobody the name of the club', async ({
  nodes,
}) => {
  const settings = { PARLEY_HTTP_URL: 'https://example.org/chat', PARLEY_NETWORK_NAME: 'Riverside' };
  const [{ plainUrl }] = await nodes.privateNetwork({ public: settings });
  const pageFor = agent =>
    new Promise(resolve => get(plainUrl, { headers: { 'user-agent': agent } }, resolve)).then(text);
  const [card, page] = [await pageFor('WhatsApp/2.25'), await pageFor(IPHONE)];

  assert.match(card, /property="og:image" content="https:\/\/example.org\/chat\/client\/icon-512.png"/);
  assert.equal(card.replace('https://example.org/chat/', ''), page);
  assert.doesNotMatch(card, /Riverside/);
});
