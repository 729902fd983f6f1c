// People in browsers and terminals, and the node at PARLEY_NODE between them. PARLEY_WEB is the page of `parley web`
// for a second node, and PARLEY_COMMAND the words that begin a command, as JSON.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, afterEach, before, test } from 'node:test';
import { launch, open } from './browser.mjs';

const node = process.env.PARLEY_NODE;
const elsewhere = process.env.PARLEY_WEB;
const command = JSON.parse(process.env.PARLEY_COMMAND);

let browser;
before(async () => (browser = await launch()));
afterEach(() => Promise.all(browser.contexts().map(context => context.close())));
after(() => browser?.close());

const write = async (page, text) => {
  await page.locator('#composer').fill(text);
  await page.getByRole('button', { name: 'Send' }).click();
};
const sees = (page, text) => page.locator('.text', { hasText: text }).waitFor();

/** What went wrong in pages, without what a node does not have. */
const failures = (...pages) =>
  pages.flatMap(page => page.errors).filter(error => !error.startsWith('Failed to load resource'));

async function start(page, name) {
  await page.getByLabel('Your name').fill(name);
  await page.keyboard.press('Enter');
}

test('two people connect by an invitation, write to each other, and create a group', async () => {
  const ada = await open(browser, node);
  await start(ada, 'Ada');
  const invitation = await ada.locator('.invitation code').textContent();

  const ken = await open(browser, `${elsewhere}#${invitation}`, { phone: true });
  await ken.getByRole('heading', { name: 'Ada invites you' }).waitFor();
  await start(ken, 'Ken');
  await write(ken, 'Is the crane free on Thursday?');

  await ada.getByText('New people (1)').waitFor();
  await ada.locator('.strangers .row').click();
  await sees(ada, 'Is the crane free on Thursday?');
  await ada.getByText('End-to-end encrypted').waitFor();
  await write(ada, 'Until noon.');
  await sees(ken, 'Until noon.');
  await ken.locator('.own .meta', { hasText: 'Read' }).waitFor();
  await ada.getByText('Keep a copy.').waitFor();

  await ada.getByRole('button', { name: 'New conversation' }).click();
  await ada.getByRole('button', { name: 'New group' }).click();
  await ada.getByLabel('Title').fill('Harbour crew');
  await ada.getByRole('checkbox', { name: 'Ken' }).check();
  await ada.getByRole('button', { name: 'Create' }).click();
  await write(ada, 'Who brings the rope?');
  await ken.getByRole('button', { name: 'Back' }).click();
  await ken.locator('.row', { hasText: 'Harbour crew' }).click();
  await sees(ken, 'Who brings the rope?');

  await ken.context().setOffline(true);
  await write(ken, 'I do.');
  await ken.getByText('Waiting for connection').waitFor();
  await ken.context().setOffline(false);
  await sees(ada, 'I do.');

  await ada.reload();
  await sees(ada, 'I do.');
  assert.deepEqual(failures(ada, ken), []);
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

test('a picture arrives without its EXIF data, and a file arrives too', async () => {
  const ada = await open(browser, node);
  await start(ada, 'Ada');
  const invitation = await ada.locator('.invitation code').textContent();
  const ken = await open(browser, `${node}#${invitation}`, { phone: true });
  await start(ken, 'Ken');
  const buffer = Buffer.from(await photo(ken));
  assert.ok(buffer.includes('taken at'));
  const page = { name: 'page.html', mimeType: 'text/html', buffer: Buffer.from('<script>alert(1)</script>') };
  await ken.locator('.attach input').setInputFiles([{ name: 'IMG 1.jpeg', mimeType: 'image/jpeg', buffer }, page]);
  await ken.locator('.attached li').nth(1).waitFor();
  await write(ken, 'The pier');

  await ada.locator('.strangers .row', { hasText: 'page.html' }).click();
  await ada.getByRole('button', { name: 'Show' }).waitFor();
  assert.equal(await ada.locator('.message img').count(), 0, 'nothing of strangers is shown unasked');
  await ada.getByRole('button', { name: 'Accept' }).click();
  const picture = ada.getByRole('img', { name: 'The pier' });
  await picture.waitFor();
  assert.equal(
    await picture.evaluate(image => image.decode().then(() => `${image.naturalWidth} ${image.naturalHeight}`)),
    '1600 1067',
  );
  await picture.click();
  const save = button => Promise.all([ada.waitForEvent('download'), button.click()]).then(([file]) => file);
  const saved = await save(ada.getByRole('dialog').getByRole('button', { name: 'Save' }));
  assert.equal(saved.suggestedFilename(), 'IMG 1.jpg');
  assert.ok(!(await readFile(await saved.path())).includes('taken at'));
  await ada.keyboard.press('Escape');
  const other = await save(ada.getByRole('button', { name: 'Save' }));
  assert.equal(other.suggestedFilename(), 'page.html');
  assert.deepEqual(failures(ada, ken), []);
});

/** Saves a copy in the settings, where the page is. */
async function saveCopy(page) {
  await page.getByRole('button', { name: 'Keep a copy' }).last().click();
  await page.waitForFunction(() => document.querySelector('dialog textarea')?.value.split(' ').length === 6);
  const passphrase = await page.getByLabel('Passphrase').inputValue();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save the file' }).click(),
  ]);
  return { file: await file.path(), passphrase };
}

async function openCopy(page, { file, passphrase }) {
  await page.getByText('I already use Parley').click();
  await page.getByText('Open a copy').click();
  await page.getByLabel('File').setInputFiles(file);
  await page.getByLabel('Passphrase').fill(passphrase);
  await page.keyboard.press('Enter');
  await page.getByText('This copy holds the key of').waitFor();
  await page.getByRole('button', { name: 'Go on' }).click();
}

test('a key backup is restored in a second browser, and a code links a third one', async () => {
  const first = await open(browser, node);
  await start(first, 'Mara');
  await first.getByRole('button', { name: 'Settings' }).click();
  const address = await first.locator('.content code').textContent();
  const copy = await saveCopy(first);

  const second = await open(browser, node);
  await openCopy(second, copy);
  await second.getByRole('button', { name: 'Settings' }).click();
  assert.equal(await second.locator('.content code').textContent(), address);

  await second.getByRole('button', { name: 'Add a device' }).click();
  const code = await second.locator('dialog .secret').textContent();
  const third = await open(browser, node);
  await third.getByText('I already use Parley').click();
  await third.getByText('Use another device').click();
  await third.getByLabel('Code').fill(code);
  await third.keyboard.press('Enter');
  const digits = await third.locator('.number').textContent();
  assert.match(digits, /^\d{20}$/);
  assert.equal(await second.locator('dialog .number').textContent(), digits);
  await second.setViewportSize({ width: 320, height: 640 });
  assert.ok(
    await second.locator('dialog[open]').evaluate(dialog => dialog.scrollWidth <= dialog.clientWidth),
    'a phone shows all digits',
  );
  await second.getByRole('button', { name: 'Yes, let it in' }).click();
  await third.getByRole('button', { name: 'Settings' }).click();
  assert.equal(await third.locator('.content code').textContent(), address);
});

test('key backups and files go from the page to the terminal and back, and earlier messages stay readable', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'parley-'));
  const keys = name => join(directory, name);
  const parley = (name, passphrase, ...words) =>
    execFileSync(command[0], [...command.slice(1), ...words, '--key', keys(name)], {
      encoding: 'utf8',
      env: { ...process.env, PARLEY_PASSPHRASE: passphrase },
    });
  const chat = (name, passphrase, ...words) => parley(name, passphrase, 'chat', ...words, '--node', node);
  const sent = page =>
    page
      .locator('.own .meta', { hasText: /Sent|Read/ })
      .last()
      .waitFor();

  const [ken] = parley('ken', 'secret', 'key', 'new', '--light').split('\n');
  chat('ken', 'secret', 'inbox');
  const page = await open(browser, `${node}#${ken}`);
  await start(page, 'Mara');
  await page
    .locator('.attach input')
    .setInputFiles({ name: 'anchor.txt', mimeType: 'text/plain', buffer: Buffer.from('40 kg') });
  await write(page, 'Did the anchor arrive?');
  await sent(page);
  await page.getByRole('button', { name: 'Settings' }).click();
  const mara = await page.locator('.content code').textContent();
  assert.equal(await readFile(chat('ken', 'secret', 'save', mara, '--to', directory).trim(), 'utf8'), '40 kg');
  writeFileSync(keys('photo.jpg'), Buffer.from(await photo(page)));
  chat('ken', 'secret', 'send', mara, 'In one piece.', '--file', keys('photo.jpg'));

  const copy = await saveCopy(page);
  copyFileSync(copy.file, keys('mara'));
  assert.match(chat('mara', copy.passphrase, 'read', ken), /Did the anchor arrive\?[^]*In one piece\./);

  writeFileSync(keys('copy'), parley('ken', 'secret', 'key', 'export'));
  const other = await open(browser, node);
  await openCopy(other, { file: keys('copy'), passphrase: 'secret' });
  await other.locator('.row', { hasText: 'Mara' }).click();
  await sees(other, 'Did the anchor arrive?');
  await sees(other, 'In one piece.');
  await other.getByRole('img', { name: 'In one piece.' }).waitFor();
  await write(other, 'And the rope.');
  await sent(other);
  assert.match(chat('mara', copy.passphrase, 'read', ken), /And the rope\./);
  rmSync(directory, { recursive: true });
});

test('the code that the node prints makes an operator, and only one', async () => {
  const [olga, ken] = await Promise.all([open(browser, `${node}#operator`), open(browser, `${node}#operator`)]);
  await start(olga, 'Olga');
  await start(ken, 'Ken');
  for (const page of [olga, ken]) await page.getByLabel('Code').waitFor();
  await olga.getByLabel('Code').fill(process.env.PARLEY_CODE);
  await olga.keyboard.press('Enter');
  await olga.getByRole('heading', { name: /^This node/ }).waitFor();
  await olga.getByText('Check the stored data').click();
  await olga.getByRole('button', { name: 'Check now' }).click();
  await olga.getByText('no damage').waitFor();
  await ken.getByRole('heading', { name: 'This page is for who runs the node' }).waitFor();
});

test('the first visit stays within its budget of bytes and requests', async () => {
  const page = await open(browser, 'about:blank');
  const network = await page.context().newCDPSession(page);
  await network.send('Network.enable');
  const types = new Map();
  const bytes = { Document: 0, Script: 0, Stylesheet: 0 };
  network.on('Network.responseReceived', ({ requestId, type }) => types.set(requestId, type));
  network.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => {
    bytes[types.get(requestId)] += encodedDataLength;
  });
  await page.goto(node, { waitUntil: 'networkidle' });
  await page.getByLabel('Your name').waitFor();
  const files = [...types.values()].filter(type => type in bytes);
  assert.ok(files.length <= 6, `${files.length} requests`);
  assert.ok(bytes.Script > 0 && bytes.Script <= 90 * 1024, `${bytes.Script} bytes of script`);
  assert.ok(bytes.Stylesheet > 0 && bytes.Stylesheet <= 10 * 1024, `${bytes.Stylesheet} bytes of styles`);
});
