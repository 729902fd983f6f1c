// People in browsers and terminals, and two nodes between them.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { directory, parleyWith } from '../../support/nodes.mjs';
import { eventually } from '../../support/wait.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import {
  addressOf,
  chatRow,
  copyInviteLink,
  createGroup,
  openPage,
  openRequest,
  press,
  readWords,
  sees,
  start,
  write,
} from '../support/user.mjs';

test('a newcomer gets the earlier messages if the group allows it, and is no stranger to the other members', async ({
  browser,
  twoNodes,
}) => {
  const [ada, ken, gus] = await Promise.all([0, 1, 2].map(() => openPage(browser, twoNodes.url)));
  await Promise.all([start(ada, 'Ada'), start(ken, 'Ken'), start(gus, 'Gus')]);
  const links = { ken: await copyInviteLink(ken), gus: await copyInviteLink(gus) };
  await ada.getByLabel('Paste an invite link').fill(links.ken);
  await press(ada, 'Start chat');
  await ada.getByRole('heading', { name: 'Ken' }).waitFor();
  await createGroup(ada, 'Rowing club', 'Ken');
  await ada.getByRole('button', { name: 'Chat details' }).last().click();
  await ada.getByRole('switch', { name: /^New members see earlier/ }).click();
  await ada.getByRole('switch', { name: /^New members see earlier/, checked: true }).waitFor();
  await ada.keyboard.press('Escape');
  for (const text of ['We launch at 7.', 'Bring a towel.']) await write(ada, text);
  await openRequest(ken, 'Rowing club');
  await press(ken, 'Accept');
  await sees(ken, 'Bring a towel.');

  await ada.getByRole('button', { name: 'Chat details' }).last().click();
  await press(ada, 'Add');
  await ada
    .getByRole('dialog')
    .getByLabel(/invite link/)
    .fill(links.gus);
  await press(ada, /^Add 1/);
  await openRequest(gus, 'Rowing club');
  await press(gus, 'Accept');
  // The composer takes the focus when it appears, also from the search field.
  await gus.locator('#composer:focus').waitFor();
  await sees(gus, 'We launch at 7.');

  await gus.getByRole('searchbox', { name: 'Search' }).fill('ken');
  await press(gus, /^Ken/);
  await gus.getByRole('heading', { name: 'Ken' }).waitFor();
  await write(gus, 'Which boat am I in?');
  await chatRow(ken, 'Which boat am I in?').click({ button: 'right' });
  const requests = await ken.getByRole('button', { name: /^Message requests/ }).count();
  assert.equal(requests, 0);

  await ken.getByRole('menuitem', { name: 'Delete chat' }).click();
  await press(ken, 'Undo');
  await chatRow(ken, 'Which boat am I in?').click({ button: 'right' });
  await ken.getByRole('menuitem', { name: 'Delete chat' }).click();
  await write(gus, 'The Heron?');
  await chatRow(ken, 'The Heron?').waitFor();
  await ken.reload();
  await chatRow(ken, 'The Heron?').click();
  await sees(ken, 'The Heron?');
  await expect(ken.locator('.message')).toHaveCount(1);
});

test('a chat opens at its first unread message, however many follow', async ({ browser, twoNodes }) => {
  const ada = await openPage(browser, twoNodes.url, { phone: true });
  await start(ada, 'Ada');
  const ken = await openPage(browser, await copyInviteLink(ada));
  await start(ken, 'Ken');
  await write(ken, 'Hello');
  await openRequest(ada, 'Hello');
  await press(ada, 'Accept');
  await ken.locator('.message').getByRole('img', { name: 'Read' }).waitFor();
  await ada.goto('about:blank');
  await ken.locator('#composer').focus();
  for (let number = 1; number <= 70; number++) {
    await ken.keyboard.insertText(`Line ${number}.`);
    await ken.keyboard.press('Enter');
  }
  // They are sent one after the other, so a single wait for the last would need a longer timeout.
  for (let number = 10; number <= 70; number += 10)
    await ken
      .locator('.message', { hasText: `Line ${number}.` })
      .getByRole('img', { name: 'Sent' })
      .waitFor();

  await ada.goto(twoNodes.url);
  await chatRow(ada, 'Line 70.')
    .filter({ has: ada.locator('.badge', { hasText: '70' }) })
    .click();
  await sees(ada, 'Line 1.');
  await eventually(async () => {
    const { y } = await ada.getByText('70 new messages').first().boundingBox();
    assert.ok(y > 0 && y < 300, `the line is at ${y}`);
  });
  await ken.locator('.message', { hasText: 'Line 5.' }).getByRole('img', { name: 'Read' }).waitFor();
  await ken.locator('.message', { hasText: 'Line 70.' }).getByRole('img', { name: 'Sent' }).waitFor();
});

/** A photo of this page's making, with what cameras write into theirs. */
const photo = page =>
  page.evaluate(async () => {
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [3000, 2000];
    canvas.getContext('2d').fillRect(0, 0, 1500, 2000);
    const blob = await new Promise(resolve => canvas.toBlob(resolve, 'image/jpeg'));
    const bytes = [...new Uint8Array(await blob.arrayBuffer())];
    const camera = [...'Exif\0\0 taken at 53.54 N, 9.98 E'].map(letter => letter.charCodeAt(0));
    return [...bytes.slice(0, 2), 0xff, 0xe1, 0, camera.length + 2, ...camera, ...bytes.slice(2)];
  });

test('a picture arrives without its EXIF data, and a file arrives too', async ({ browser, twoNodes }) => {
  const ada = await openPage(browser, twoNodes.url);
  await start(ada, 'Ada');
  const invitation = await copyInviteLink(ada);
  const ken = await openPage(browser, invitation, { phone: true });
  await start(ken, 'Ken');
  const buffer = Buffer.from(await photo(ken));
  assert.ok(buffer.includes('taken at'));
  const page = { name: 'page.html', mimeType: 'text/html', buffer: Buffer.from('<script>alert(1)</script>') };
  await ken.locator('input[type=file]').setInputFiles([{ name: 'IMG 1.jpeg', mimeType: 'image/jpeg', buffer }, page]);
  await ken
    .getByRole('button', { name: /^Remove/ })
    .nth(1)
    .waitFor();
  await write(ken, 'The pier');

  await openRequest(ada, 'The pier');
  await ada.getByRole('button', { name: 'Show photo' }).waitFor();
  const pictures = await ada.locator('.message img').count();
  assert.equal(pictures, 0, 'nothing of strangers is shown unasked');
  await ada.getByRole('button', { name: 'Accept' }).click();
  const picture = ada.getByRole('img', { name: 'The pier' });
  await picture.waitFor();
  await expect
    .poll(() => picture.evaluate(image => image.decode().then(() => `${image.naturalWidth} ${image.naturalHeight}`)))
    .toBe('1697 1131');
  await picture.click();
  const save = button => Promise.all([ada.waitForEvent('download'), button.click()]).then(([file]) => file);
  const saved = await save(ada.getByRole('dialog').getByRole('button', { name: 'Save' }));
  assert.equal(saved.suggestedFilename(), 'IMG 1.jpg');
  const bytes = await readFile(await saved.path());
  assert.ok(!bytes.includes('taken at'));
  await ada.keyboard.press('Escape');
  const other = await save(ada.getByRole('button', { name: /^Save.*page\.html/ }));
  assert.equal(other.suggestedFilename(), 'page.html');
});

/** Saves a backup file from the settings, where the page is. */
async function saveBackup(page) {
  const words = await readWords(page);
  for (const name of ['Advanced', 'Backup file']) await press(page, name);
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Save backup file')]);
  return { file: await file.path(), words };
}

async function openBackup(page, { file, words, passphrase }) {
  await press(page, 'I’m already a member');
  await press(page, 'Open a backup file');
  await page.locator('input[type=file]').setInputFiles(file);
  await page.getByLabel(words ? 'Recovery words' : 'Passphrase').fill(words ?? passphrase);
  await press(page, 'Restore account');
}

test('a backup file is restored in a second browser, and a code links a third one', async ({ browser, twoNodes }) => {
  const first = await openPage(browser, twoNodes.url);
  await start(first, 'Mara');
  const address = await addressOf(first);
  const backup = await saveBackup(first);

  const second = await openPage(browser, twoNodes.url);
  await openBackup(second, backup);
  const restored = await addressOf(second);
  assert.equal(restored, address);

  await press(second, /^Account/);
  await press(second, 'Link a new device');
  await press(second, 'Copy code');
  await second.getByText('Copied').waitFor();
  const code = await second.evaluate(() => navigator.clipboard.readText());
  const third = await openPage(browser, twoNodes.url);
  await press(third, 'I’m already a member');
  await press(third, 'Link from another device');
  await third.getByLabel('Code').fill(code);
  await third.keyboard.press('Enter');
  const digits = await third.locator('.digits').textContent();
  assert.match(digits, /^\d{20}$/);
  await expect(second.locator('dialog .digits')).toHaveText(digits);
  await press(second, 'Link device');
  const linked = await addressOf(third);
  assert.equal(linked, address);
});

test('files go between the page and the terminal, and the page opens a key file with its earlier messages', async ({
  browser,
  twoNodes,
}) => {
  const keys = name => join(directory, name);
  const parley = (name, passphrase, ...words) =>
    parleyWith({ variables: { PARLEY_PASSPHRASE: passphrase } }, ...words, '--key', name);
  const chat = (name, passphrase, ...words) => parley(name, passphrase, 'chat', ...words, '--node', twoNodes.url);
  const sent = (page, text) =>
    page
      .locator('.message', { hasText: text })
      .getByRole('img', { name: /^(Sent|Read)/ })
      .waitFor();

  const [ken] = (await parley('ken', 'secret', 'key', 'new', '--light')).split('\n');
  await chat('ken', 'secret', 'inbox');
  const page = await openPage(browser, `${twoNodes.url}#${ken}`);
  await start(page, 'Mara');
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'anchor.txt', mimeType: 'text/plain', buffer: Buffer.from('40 kg') });
  await write(page, 'Did the anchor arrive?');
  await sent(page, 'Did the anchor arrive?');
  const mara = await addressOf(page);
  const content = await readFile(await chat('ken', 'secret', 'save', mara, '--to', directory), 'utf8');
  assert.equal(content, '40 kg');
  writeFileSync(keys('photo.jpg'), Buffer.from(await photo(page)));
  await chat('ken', 'secret', 'send', mara, 'In one piece.', '--file', keys('photo.jpg'));

  writeFileSync(keys('copy'), await parley('ken', 'secret', 'key', 'export'));
  const other = await openPage(browser, twoNodes.url);
  await openBackup(other, { file: keys('copy'), passphrase: 'secret' });
  await chatRow(other, 'Mara').click();
  await sees(other, 'Did the anchor arrive?');
  await sees(other, 'In one piece.');
  await other.getByRole('img', { name: 'In one piece.' }).waitFor();
  await write(other, 'And the rope.');
  await sent(other, 'And the rope.');
  const later = await chat('ken', 'secret', 'read', mara);
  assert.match(later, /And the rope\./);
  await chatRow(page, 'And the rope.').click();
  await sees(page, 'And the rope.');
});

test('the code that the node prints makes an operator, and only one', async ({ browser, twoNodes }) => {
  const [olga, ken] = await Promise.all([
    openPage(browser, `${twoNodes.url}#operator`),
    openPage(browser, `${twoNodes.url}#operator`),
  ]);
  await start(olga, 'Olga');
  await start(ken, 'Ken');
  for (const page of [olga, ken]) await page.getByLabel('One-time code').waitFor();
  await olga.getByLabel('One-time code').fill(twoNodes.operatorCode);
  await olga.keyboard.press('Enter');
  await olga.getByRole('heading', { name: /^Parley is working/ }).waitFor();
  await press(olga, /^Check the database/);
  await olga.getByRole('button', { name: 'Check now' }).click();
  await olga.getByRole('dialog').getByText('no damage').waitFor();
  await ken.getByRole('heading', { name: 'This page is for operators' }).waitFor();
});

test('the first visit stays within its budget of bytes and requests', async ({ browser, twoNodes }) => {
  const page = await openPage(browser, 'about:blank');
  const network = await page.context().newCDPSession(page);
  await network.send('Network.enable');
  const types = new Map();
  const bytes = { Document: 0, Script: 0, Stylesheet: 0 };
  network.on('Network.responseReceived', ({ requestId, type }) => types.set(requestId, type));
  network.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => {
    if (types.get(requestId) in bytes) bytes[types.get(requestId)] += encodedDataLength;
  });
  await page.goto(twoNodes.url, { waitUntil: 'networkidle' });
  await page.getByLabel('Your name').waitFor();
  const files = [...types.values()].filter(type => type in bytes);
  assert.ok(files.length <= 5, `${files.length} requests`);
  assert.ok(bytes.Script > 0 && bytes.Script <= 128_000, `${bytes.Script} bytes of script`);
  assert.ok(bytes.Stylesheet > 0 && bytes.Stylesheet <= 19_100, `${bytes.Stylesheet} bytes of styles`);
});
