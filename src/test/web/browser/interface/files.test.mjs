import assert from 'node:assert/strict';
import { test } from 'node:test';
import { receive, textFile } from '../screens/files.mjs';
import { chat } from '../screens/steps.mjs';
import { calls, visit } from './visit.mjs';

const attached = page => page.getByRole('list', { name: 'Attachments' }).getByRole('listitem');
const setState = (page, state) => page.evaluate(state => (window.state.value = state), state);

test('if the second file cannot be sent, only that file is in the composer again', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await page.locator('input[type=file]').setInputFiles([textFile('first.txt'), textFile('refused.txt')]);
    await attached(page).nth(1).waitFor();
    await page.locator('#composer').fill('Two files');
    await page.keyboard.press('Enter');
    await page.locator('.message', { hasText: 'first.txt' }).waitFor();
    await attached(page).filter({ hasText: 'refused.txt' }).waitFor();
    assert.equal(await attached(page).count(), 1);
    assert.equal(await page.locator('#composer').inputValue(), '');
  });
});

test('files can be dropped, pasted and removed again', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const dataTransfer = await page.evaluateHandle(() => {
      const data = new DataTransfer();
      data.items.add(new File(['tides'], 'tides.txt'));
      return data;
    });
    const target = page.getByText('Drop photos and files here');
    for (const end of ['dragleave', 'drop']) {
      await page.dispatchEvent('.log', 'dragenter', { dataTransfer });
      await target.waitFor();
      await page.dispatchEvent('.log', end, { dataTransfer });
      await target.waitFor({ state: 'detached' });
    }
    await page
      .locator('#composer')
      .evaluate(
        (field, clipboardData) => field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true })),
        dataTransfer,
      );
    await attached(page).nth(1).waitFor();
    await attached(page).first().getByRole('button', { name: 'Remove' }).press('Enter');
    await attached(page).nth(1).waitFor({ state: 'detached' });
    assert.equal(await page.evaluate(() => document.activeElement.id), 'composer');
  });
});

test('a document shows its name as plain text and its progress, and is saved once when it has arrived', async () => {
  await visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    const name = '<img src=x onerror=alert(1)>.html';
    await receive(page, { name }, { state: 'failed', reason: 'gone' });
    const message = page.locator('.message').last();
    await message.getByText(name, { exact: true }).waitFor();
    assert.equal(await message.locator('img').count(), 0);
    const save = message.getByRole('button', { name: 'Save' });
    await save.click();
    await message.getByText(/This file has expired. Ask .Ada Ferreira. to send it again./).waitFor();

    await setState(page, { state: 'arriving', done: 1, of: 2 });
    await message.getByText(/700 kB. of .1.4 MB/).waitFor();
    await save.dblclick();
    const download = page.waitForEvent('download');
    const saved = await page.evaluate(async () => {
      const { createObjectURL } = URL;
      let count = 0;
      URL.createObjectURL = file => (count++, createObjectURL(file));
      window.state.value = { state: 'here', file: new Blob(['<script>']), format: { kind: 'other' } };
      await new Promise(requestAnimationFrame);
      return count;
    });
    assert.equal(saved, 1);
    assert.match((await download).suggestedFilename(), /html$/);
  });
});

test('a photo keeps its place while it loads, whatever size it claims, and only a real picture is shown', async () => {
  await visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    const message = page.locator('.message').last();
    const size = () => message.locator('.photo').evaluate(photo => [photo.offsetWidth, photo.offsetHeight]);
    for (const [width, height] of [
      [1, 60_000],
      [60_000, 1],
      [9, 0],
    ]) {
      const id = await receive(page, { width, height }, { state: 'loading' });
      await page.locator(`[id="${id}"]`).getByRole('img', { name: 'Loading photo' }).waitFor();
      const before = await size();
      assert.ok(
        before.every(side => side > 90 && side < 400),
        `${before}`,
      );
      await page.evaluate(() => {
        window.state.value = {
          state: 'here',
          file: new Blob(['GIF89a']),
          format: { kind: 'picture', width: 500, height: 500 },
        };
      });
      await message.getByText('This photo can’t be shown.').waitFor();
      assert.deepEqual(await size(), before);
    }
    await page.evaluate(
      () => (window.state.value = { state: 'here', file: new Blob(['<svg/>']), format: { kind: 'other' } }),
    );
    await message.getByRole('button', { name: 'Save' }).waitFor();
    assert.equal(await message.locator('.photo, img').count(), 0);
  });
});

test('a stranger’s photos are loaded one by one on request, also in the viewer', async () => {
  await visit('', {}, async page => {
    const ids = await page.evaluate(() => {
      const { parley, people } = window;
      const content = {
        type: 'text',
        text: '',
        files: [{ name: 'a.jpg', size: 9000, width: 160, height: 120, milliseconds: 0, preview: '' }],
      };
      const chat = people.chatWith(people.unnamed);
      const ids = [1, 2].map(() => parley.arrive(people.unnamed, chat, content));
      window.go({ at: 'chat', chat });
      return ids;
    });
    await page.getByRole('button', { name: 'Show photo' }).first().click();
    await page.getByRole('button', { name: 'a.jpg' }).click();
    await page.getByRole('dialog').getByRole('img', { name: 'a.jpg' }).waitFor();
    const loaded = (await calls(page)).filter(call => call.startsWith('file '));
    assert.deepEqual([...new Set(loaded)], [`file ${ids[0]}`]);
  });
});

test('the menu saves and shares a photo under the ending of what it is, and only saves other files', async () => {
  await visit('', {}, async page => {
    await page.evaluate(() => {
      navigator.canShare = () => true;
      navigator.share = async ({ files }) => void (window.shared = `${files[0].name} ${files[0].type}`);
    });
    await chat('Ada')(page);
    const item = name => page.getByRole('menuitem', { name });
    await receive(page, { name: 'photo.html', width: 160, height: 120 });
    await page.locator('.photo img').click({ button: 'right' });
    const download = page.waitForEvent('download');
    await item('Save').click();
    assert.equal((await download).suggestedFilename(), 'photo.html.jpg');
    await page.locator('.photo img').click({ button: 'right' });
    await item('Share').click();
    await page.waitForFunction(() => window.shared === 'photo.html.jpg image/jpeg');

    await receive(page, { name: 'page.html' });
    await page.locator('.document').click({ button: 'right' });
    await item('Save').waitFor();
    assert.equal(await item('Share').count(), 0);
  });
});

test('a file that is being sent can be cancelled', async () => {
  await visit('', { phone: true }, async page => {
    await chat('نور')(page);
    const meter = page.getByRole('progressbar', { name: 'Sending' });
    assert.equal(await meter.evaluate(({ value }) => Math.round(value * 7)), 3);
    await page.getByRole('button', { name: 'Cancel sending' }).tap();
    await meter.waitFor({ state: 'detached' });
  });
});

test('an unreadable file and the eleventh one are refused with a reason, and the others stay attached', () =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const choose = files => page.locator('input[type=file]').setInputFiles(files);
    await choose([{ ...textFile('empty.txt'), buffer: Buffer.of() }, textFile('full.txt')]);
    await page.getByText('This file is empty').waitFor();
    await attached(page).filter({ hasText: 'full.txt' }).waitFor();

    await choose(Array.from({ length: 10 }, (_, index) => textFile(`${index}.txt`)));
    await page.getByText('You can send up to 10 files at once.').waitFor();
    assert.equal(await attached(page).count(), 10);
    assert.match(await attached(page).first().textContent(), /full\.txt/);
  }));
