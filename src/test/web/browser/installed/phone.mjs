// Ada's phone in src/test/deployment/debian/run. It keeps its profile from one call to the next.
//   node phone.mjs PROFILE found LINK          becomes the first admin, makes a group, and prints its link
//   node phone.mjs PROFILE answer SEEN TEXT    waits for a message in that group, and answers
//   node phone.mjs PROFILE move OLD NEW        moves from the server's former URL to its new one
//   node phone.mjs PROFILE return LINK         comes back with a new account, by the link that replaces her old one
// The variables ADDRESS and GROUP say where she chats.
import assert from 'node:assert/strict';
import { chromium } from '@playwright/test';
import { PHONE } from '../support/browser.mjs';
import { chatRow, moveToNewAddress, newGroup, press, sees, write } from '../support/user.mjs';

const [profile, action, ...words] = process.argv.slice(2);
const phone = await chromium.launchPersistentContext(profile, {
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--disable-gpu', '--host-resolver-rules=MAP chat.example.org 203.0.113.10, MAP talk.example.org 203.0.113.10'],
  viewport: PHONE,
  hasTouch: true,
  locale: 'en-GB',
  permissions: ['clipboard-read', 'clipboard-write'],
});
const page = await phone.newPage();
page.setDefaultTimeout(120_000);

async function found(link) {
  const response = await page.goto(link);
  const certificate = await response.securityDetails();
  assert.match(certificate.issuer, /^Pebble/);
  const protocol = await page.evaluate(() => performance.getEntriesByType('navigation')[0].nextHopProtocol);
  assert.equal(protocol, 'h2');
  await page.getByLabel('Your name').fill('Ada');
  await page.getByLabel('Name of your club, family or company').fill('Riverside');
  await press(page, 'Continue');
  await page.locator('.chat-header').getByRole('heading', { name: 'General' }).waitFor();
  await press(page, 'Back');

  await press(page, 'New chat');
  await newGroup(page, 'Rowing club');
  await page.locator('.log').getByRole('button', { name: 'Invite with a link' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Copy link' }).click();
  await page.getByText('Link copied').waitFor();
  console.log(await page.evaluate(() => navigator.clipboard.readText()));
}

async function answer(seen, text) {
  await page.goto(process.env.ADDRESS);
  await chatRow(page, process.env.GROUP).click();
  await sees(page, seen);
  await write(page, text);
  await page
    .locator('.message', { hasText: text })
    .getByRole('img', { name: /Sent|Read/ })
    .waitFor();
}

async function comeBack(link) {
  await page.goto(link);
  await page.getByLabel('Your name').fill('Ada');
  await page.getByLabel('Your name').press('Enter');
  await page.getByRole('heading', { name: 'Welcome back' }).waitFor();
  await press(page, 'Done');
  await page.getByText('General').filter({ visible: true }).first().waitFor();
}

async function move(from, to) {
  await page.goto(from);
  const tab = await moveToNewAddress(page);
  assert.equal(new URL(tab.url()).origin, new URL(to).origin);
  await chatRow(tab, process.env.GROUP).waitFor();
}

try {
  await { found, answer, move, return: comeBack }[action](...words);
} catch (error) {
  console.error('The page shows:', await page.locator('body').innerText());
  throw error;
} finally {
  await phone.close();
}
