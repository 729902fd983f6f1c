import assert from 'node:assert/strict';
import { eventually } from '../../support/wait.mjs';
import { choose } from '../screens/chat.mjs';
import { keepFor, LOADING, photos, receive, sendLargeFiles, share, textFile } from '../screens/files.mjs';
import { chat, details, goTo, inNetwork, press, steps } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls, loads } from '../support/sample-calls.mjs';

const attached = page => page.getByRole('list', { name: 'Attachments' }).getByRole('listitem');
const called = async (page, name) => (await calls(page)).filter(call => call.startsWith(`${name} `));
const row = (page, id) => page.locator(`[id="${id}"]`);
const setState = (page, state) => page.evaluate(state => (window.state.value = state), state);

test('files and their text go as one message, and are in the composer again if that fails', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await page.locator('input[type=file]').setInputFiles(['first.txt', 'refused.txt', 'third.txt'].map(textFile));
    await attached(page).nth(2).waitFor();
    await page.locator('#composer').fill('Two files');
    await page.keyboard.press('Enter');
    await page.getByText('That didn’t work').waitFor();
    await attached(page)
      .getByRole('button', { name: /refused.txt/ })
      .click();
    await expect(page.locator('#composer')).toHaveValue('Two files');
    await page.locator('#composer').press('Enter');
    const sent = page.locator('.message', { hasText: 'Two files' });
    await sent.waitFor();
    await expect(sent.locator('.document-name')).toHaveText(['first.txt', 'third.txt']);
  });
});

test('a chosen photo is scaled down and gets a preview of its colour', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const png = await page.evaluate(() => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 4032, height: 3024 });
      Object.assign(canvas.getContext('2d'), { fillStyle: '#f00' }).fillRect(0, 0, 4032, 3024);
      return canvas.toDataURL().split(',')[1];
    });
    await page.locator('input[type=file]').setInputFiles({ ...textFile('red'), buffer: Buffer.from(png, 'base64') });
    await page.locator('#composer').press('Enter');
    await page.locator('.own .album').waitFor();
    const [file] = await page.evaluate(() => window.parley.opened.value.messages.value.at(-1).content.files);
    assert.deepEqual([file.name, file.width, file.height], ['red.png', 1600, 1200]);
    const placeholder = row(page, await receive(page, { ...file, blob: undefined }, LOADING)).locator('.placeholder');
    const [red, green] = await placeholder.evaluate(async ({ style }) => {
      const image = Object.assign(new Image(), { src: style.backgroundImage.slice(5, -2) });
      await image.decode();
      const context = new OffscreenCanvas(1, 1).getContext('2d');
      context.drawImage(image, 0, 0, 1, 1);
      return [...context.getImageData(0, 0, 1, 1).data];
    });
    assert.ok(red > 200 && green < 50, `${red} ${green}`);
  }));

test('files can be dropped, pasted and removed again', async ({ visit }) => {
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
    await expect(page.locator('#composer')).toBeFocused();
  });
});

test('a document shows its name as plain text and its progress, can be cancelled, and is saved once', async ({
  visit,
}) => {
  await visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    const name = '<img src=x onerror=alert(1)>.html';
    await receive(page, { name }, { state: 'failed', reason: 'gone' });
    const message = page.locator('.message').last();
    await message.getByText(name, { exact: true }).waitFor();
    await expect(message.locator('img')).toHaveCount(0);
    const save = message.getByRole('button', { name: 'Save' });
    await save.click();
    await message.getByText(/This file has expired. Ask .Ada Ferreira. to send it again./).waitFor();

    await setState(page, { state: 'absent', stored: false });
    await save.click();
    await setState(page, { state: 'loading', done: 1, of: 2 });
    await message.getByText(/700 kB. of .1.4 MB/).waitFor();
    await message.getByRole('button', { name: 'Cancel the download' }).click();
    await save.dblclick();
    await expect.poll(() => called(page, 'cancel')).toHaveLength(1);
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
    const fileName = (await download).suggestedFilename();
    assert.match(fileName, /html$/);
  });
});

test('attack: a photo keeps its place whatever size and preview it claims, and only a real picture is shown', async ({
  visit,
}) => {
  await visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    const message = page.locator('.message').last();
    const size = () => message.locator('.photo').evaluate(photo => [photo.offsetWidth, photo.offsetHeight]);
    for (const [width, height] of [
      [1, 60_000],
      [60_000, 1],
      [9, 9],
    ]) {
      const id = await receive(page, { width, height, preview: 'AAAAAAAA' }, LOADING);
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
      const after = await size();
      assert.deepEqual(after, before);
    }
    await page.evaluate(
      () => (window.state.value = { state: 'here', file: new Blob(['<svg/>']), format: { kind: 'other' } }),
    );
    await message.getByRole('button', { name: 'Save' }).waitFor();
    await expect(message.locator('.photo, img')).toHaveCount(0);
  });
});

test('a stranger’s photos are loaded one by one on request, also in the viewer', async ({ visit }) => {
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
    await expect.poll(() => loads(page)).toStrictEqual([`load ${ids[0]} 0`]);
  });
});

test('the menu saves and shares a photo under the ending of what it is, and only saves other files', async ({
  visit,
}) => {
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
    const fileName = (await download).suggestedFilename();
    assert.equal(fileName, 'photo.html.jpg');
    await page.locator('.photo img').click({ button: 'right' });
    await item('Share').click();
    await page.waitForFunction(() => window.shared === 'photo.html.jpg image/jpeg');

    await receive(page, { name: 'page.html' });
    await page.locator('.document').click({ button: 'right' });
    await item('Save').waitFor();
    await expect(item('Share')).toHaveCount(0);
  });
});

test('a document waits for a lost connection, and is saved when it has arrived', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const id = await receive(page, { name: 'Tides.pdf' }, { state: 'absent', stored: false });
    await row(page, id).getByRole('button', { name: 'Save' }).click();
    await setState(page, { state: 'failed', reason: 'offline' });
    await row(page, id).getByText('Couldn’t download').waitFor();
    await page.evaluate(
      () => (window.parley.connection.value = { ...window.parley.connection.value, state: 'offline' }),
    );
    await row(page, id).getByText('Waiting for connection').waitFor();
    await expect(row(page, id).getByRole('alert')).toHaveCount(0);
    const download = page.waitForEvent('download');
    await setState(page, LOADING);
    await page.evaluate(id => window.parley.files.of(id).finish(), id);
    const fileName = (await download).suggestedFilename();
    assert.equal(fileName, 'Tides.pdf');
  }));

test('old files that the device lacks show as expired, and the storage page warns before it clears the others', ({
  visit,
}) =>
  visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    const video = { width: 16, height: 9, milliseconds: 5_000 };
    const lacking = await receive(page, [{ name: 'Tides.pdf' }, video, { milliseconds: 5_000 }]);
    const kept = await receive(page, { name: 'Crew.ods' }, { state: 'absent', stored: true });
    await row(page, lacking).locator('.video').waitFor();
    await expect(page.locator('.log').getByText('Expired')).toHaveCount(0);
    await page.evaluate(() => {
      const now = Date.now;
      Date.now = () => now() + 3 * 86_400_000;
      window.parley.files.days.value = 2;
    });
    await row(page, lacking).getByText('Expired').nth(2).waitFor();
    await expect(row(page, kept).getByText('Expired')).toHaveCount(0);

    await goTo({ at: 'settings', page: 'storage' })(page);
    await page.getByText('Files are kept for 2 days').waitFor();
    await page.locator('.page').getByRole('button', { name: 'Ada Ferreira' }).click();
    await page.getByText(/5.6 MB. of them have expired on the server, and will be lost for good/).waitFor();
  }));

test('files say until when they are available, but only if their message stays longer', ({ visit }) =>
  visit('', {}, async page => {
    await page.clock.setFixedTime(new Date('2031-03-01T12:00Z'));
    await chat('Ada')(page);
    const message = row(page, await receive(page, [{ name: 'Tides.pdf' }, { width: 16, height: 9, milliseconds: 1 }]));
    const until = message.getByText(/Available until .*31 March/);
    for (const messageDays of [365, 0]) {
      await keepFor(messageDays, 30)(page);
      await until.nth(1).waitFor();
      await keepFor(messageDays, messageDays || Infinity)(page);
      await message.getByText('Available until').first().waitFor({ state: 'detached' });
    }
    await keepFor(365, 30)(page);
    await message.locator('.document').click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Info' }).click();
    await page
      .getByRole('dialog')
      .getByText(/Files expire on the server.*31 March/)
      .waitFor();
  }));

test('an upload keeps its progress without a connection, and a cancel puts its caption back', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    await page.locator('input[type=file]').setInputFiles(textFile('tides.txt'));
    await page.locator('#composer').fill('For Sunday');
    await page.keyboard.press('Enter');
    await page.locator('.own .document').waitFor();
    await page.evaluate(() =>
      window.parley.deliver(window.parley.opened.value.id, { state: 'waiting', offline: true, uploaded: 0.5 }),
    );
    await expect(page.getByRole('progressbar', { name: 'Sending' })).toHaveJSProperty('value', 0.5);
    await page.locator('#composer').fill('And then');
    await page.getByRole('button', { name: 'Cancel sending' }).click();
    await page.waitForFunction(() => document.querySelector('#composer').value === 'For Sunday\nAnd then');
  }));

test('a quote shows that a text has photos, and a voice message is saved under its date', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    await row(page, await receive(page, photos(3), [], 'This morning')).press('r');
    await page.locator('#reply-bar').getByRole('img', { name: '3 photos' }).waitFor();
    await row(page, await receive(page, { milliseconds: 5_000 }))
      .getByRole('button', { name: 'Play' })
      .click({ button: 'right' });
    const download = page.waitForEvent('download');
    await page.getByRole('menuitem', { name: 'Save' }).click();
    const fileName = (await download).suggestedFilename();
    assert.match(fileName, /^Voice message \d{4}-\d\d-\d\d \d\d\.\d\d\.\d\d/);
  }));

test('a file that is being sent can be cancelled', async ({ visit }) => {
  await visit('', { phone: true }, async page => {
    await chat('نور')(page);
    const meter = page.getByRole('progressbar', { name: 'Sending' });
    await expect.poll(() => meter.evaluate(({ value }) => Math.round(value * 7))).toBe(3);
    await page.getByRole('button', { name: 'Cancel sending' }).tap();
    await meter.waitFor({ state: 'detached' });
  });
});

test('an unreadable file, a large one and the 33rd are refused with a reason, and the others stay attached', ({
  visit,
}) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const choose = files => page.locator('input[type=file]').setInputFiles(files);
    await choose([{ ...textFile('empty.txt'), buffer: Buffer.of() }, textFile('full.txt')]);
    await page.getByText('This file is empty').waitFor();
    await attached(page).filter({ hasText: 'full.txt' }).waitFor();

    await page.evaluate(() => (window.parley.files.largest.value = 5_000));
    await choose([5_001, 5_000].map(size => ({ ...textFile(`${size}.txt`), buffer: Buffer.alloc(size) })));
    await page.getByText(/5001.txt. is too large. The limit is .5 kB/).waitFor();

    await choose(Array.from({ length: 31 }, (_, index) => textFile(`${index}.txt`)));
    await page.getByText('You can send up to 32 files at once.').waitFor();
    await eventually(async () => {
      const names = await attached(page).locator('bdi').allTextContents();
      assert.deepEqual([names.length, names[0], names[1]], [32, 'full.txt', '5000.txt']);
    });

    await page.locator('#composer').press('Enter');
    await page.getByText('You can send up to 32 files at once.').waitFor({ state: 'detached' });
    await page.locator('.own .document').first().click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Delete…' }).click();
    await page.getByRole('dialog').getByText('The server deletes its copy too').waitFor();
  }));

test('an album has full rows, loads only what is in view, and does not move when its photos arrive', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    const boxes = id =>
      row(page, id)
        .locator('.album')
        .evaluate(album => ({
          width: album.offsetWidth,
          tiles: [...album.children].map(tile => [
            tile.offsetLeft,
            tile.offsetTop,
            tile.offsetWidth,
            tile.offsetHeight,
          ]),
        }));
    for (const count of [2, 3, 4, 5, 6, 7]) {
      const id = await receive(page, photos(count), Array(count).fill(LOADING));
      const before = await boxes(id);
      const ends = new Map(before.tiles.map(([left, top, width]) => [top, left + width]));
      for (const end of ends.values()) assert.ok(Math.abs(end - before.width) <= 1, `${count} photos`);
      await page.evaluate(id => window.parley.files.of(id, 1).finish(), id);
      await row(page, id)
        .locator('img')
        .evaluate(image => image.decode());
      const after = await boxes(id);
      assert.deepEqual(after, before);
    }
    await page.evaluate(() => window.go({ at: 'list' }));
    const far = await page.evaluate(
      files => {
        const { parley, people } = window;
        const chat = people.chatWith(people.ada);
        const id = parley.arrive(people.ada, chat, { type: 'text', text: '', files });
        for (let i = 0; i < 60; i++) parley.arrive(people.ada, chat, 'text');
        parley.arrive(people.ada, chat, { type: 'text', text: '', files });
        parley.chats.markRead(chat);
        return id;
      },
      [{ ...photos(1)[0], size: 9000, milliseconds: 0 }],
    );
    await chat('Ada')(page);
    await page.locator('.message').last().locator('img').waitFor();
    await expect.poll(() => loads(page)).not.toContain(`load ${far} 0`);
    await row(page, far).scrollIntoViewIfNeeded();
    await row(page, far).locator('img').waitFor();
  }));

test('a very large photo waits for a tap, and so does one whose download has failed', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const [small] = photos(1);
    const id = await receive(page, [small, { ...small, size: 90e6 }], { state: 'failed', reason: 'offline' });
    await row(page, id).getByRole('button', { name: 'Couldn’t download this file. Try again' }).click();
    await expect.poll(() => loads(page)).toStrictEqual([`load ${id} 0`]);
    await row(page, id).getByRole('button', { name: 'Show photo 90 MB' }).click();
    await row(page, id).locator('img').waitFor();
  }));

test('the list and a reply say what the files of a message are', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const video = { width: 16, height: 9, milliseconds: 1 };
    for (const [files, words] of [
      [photos(1), 'Photo'],
      [video, 'Video'],
      [[video, ...photos(1)], '2 photos and videos'],
      [{ milliseconds: 1 }, 'Voice message'],
      [{ name: 'Tides.pdf' }, 'Tides.pdf'],
      [[{}, video], '2 files'],
      [photos(3), '3 photos'],
    ]) {
      await receive(page, files);
      await page.locator('.chat-row', { hasText: 'Ada' }).getByText(words, { exact: true }).first().waitFor();
    }
    await page.locator('.message').last().press('r');
    await page.locator('#reply-bar').getByText('3 photos').waitFor();
  }));

test('the gallery pages through a chat’s files, drops deleted ones, and leads back to the chat', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    const ids = await page.evaluate(() => {
      const { parley, people } = window;
      const file = { size: 9, width: 0, height: 0, milliseconds: 0, preview: '' };
      const content = i => ({ type: 'text', text: '', files: [{ ...file, name: `${i}.txt` }] });
      return Array.from({ length: 62 }, (_, i) => parley.arrive(people.ada, parley.opened.value.id, content(i)));
    });
    const album = await receive(page, [...photos(2), { name: 'Crew.ods' }]);
    await details('Ada')(page);
    const open = page.getByRole('button', { name: 'Photos and files' });
    await open.click();
    await page.goBack();
    await open.and(page.locator(':focus')).click();
    const gallery = page.getByRole('region', { name: 'Photos and files' });
    await gallery.getByRole('button', { name: 'eight.jpg' }).click();
    await page.getByRole('dialog').getByText('2 of 2').waitFor();
    await page.keyboard.press('Escape');

    await gallery.getByRole('radio', { name: 'Files' }).check();
    await gallery.getByText('Crew.ods').waitFor();
    await gallery.locator('.gallery-line').last().scrollIntoViewIfNeeded();
    await gallery.getByText('0.txt', { exact: true }).waitFor();
    await page.evaluate(id => window.parley.alter(window.parley.opened.value.id, id), album);
    await gallery.getByText('Crew.ods').waitFor({ state: 'detached' });
    await expect(gallery.locator('.gallery-line')).toHaveCount(62);
    await gallery.getByRole('button', { name: 'Show in chat' }).last().click();
    await row(page, ids[0]).and(page.locator(':focus')).waitFor();
  }));

test('the storage page clears a chat’s files after asking, and sets the limit', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await goTo({ at: 'settings', page: 'storage' })(page);
    const club = page.locator('.page').getByRole('button', { name: 'Rowing club' });
    await club.click();
    await expect.poll(() => called(page, 'clear')).toStrictEqual([]);
    await page.getByRole('dialog').getByRole('button', { name: 'Clear' }).click();
    await club.waitFor({ state: 'detached' });
    const id = await page.evaluate(() => window.chatNamed('Rowing'));
    await expect.poll(() => called(page, 'clear')).toStrictEqual([`clear ${id}`]);
    await page.getByRole('button', { name: 'Keep up to' }).click();
    await page.getByRole('radio', { name: '2 GB' }).check();
    await expect.poll(() => page.evaluate(() => window.parley.settings.value.fileBudget)).toBe(2e9);
  }));

test('the warning about the quota leads to the largest files, which are deleted after asking', ({ visit }) =>
  visit('', {}, async page => {
    await inNetwork({ stored: 472e6 })(page);
    await chat('Ada')(page);
    await sendLargeFiles(page);
    const id = await page.evaluate(() => window.parley.opened.value.messages.value.at(-1).id);
    await page.getByRole('button', { name: 'Free up space' }).click();
    const largest = page.locator('.page').getByRole('button', { name: /^Final race.mp4.*94 MB.*Ada/ });
    await largest.click();
    await expect.poll(() => called(page, 'deleteMessages')).toStrictEqual([]);
    await page.getByRole('dialog').getByRole('button', { name: 'Delete for everyone' }).click();
    await page.locator('.page').getByText('Final race').waitFor({ state: 'detached' });
    await expect.poll(() => called(page, 'deleteMessages')).toStrictEqual([`deleteMessages ${id}`]);
  }));

test('a share joins the draft of the chosen chat, once, and is not sent', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    await page.locator('#composer').fill('Look:');
    await chat('Rowing club')(page);
    await share('Tide tables', ['tides.txt'])(page);
    await page.getByRole('dialog', { name: 'Share to' }).getByRole('button', { name: 'Ada Ferreira' }).first().click();
    await attached(page).filter({ hasText: 'tides.txt' }).waitFor();
    await chat('Rowing club')(page);
    await chat('Ada')(page);
    await expect(page.locator('#composer')).toHaveValue('Look:\nTide tables');
    await expect.poll(() => called(page, 'send')).toStrictEqual([]);
  }));

test('the attach menu of a phone opens the camera, the photos or any file', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    const opened = [];
    for (const name of ['Camera', 'Photos', 'File']) {
      await page.getByRole('button', { name: 'Attach' }).tap();
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), choose(name)(page)]);
      opened.push(await chooser.element().evaluate(input => [input.accept, input.getAttribute('capture')]));
    }

    assert.deepEqual(opened, [
      ['image/*', 'environment'],
      ['image/*,video/*', null],
      ['', null],
    ]);
  }));

const attach = (page, name) => page.locator('input[type=file]').setInputFiles(textFile(name));
const asksBeforeClosing = page => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));

test('an attachment stays with the draft of its chat, and the list shows that', ({ visit }) =>
  visit('', {}, async page => {
    const inList = page.locator('.chat-row', { hasText: 'Ada Ferreira' }).first();
    await chat('Ada')(page);
    await attach(page, 'budget.txt');
    await chat('Rowing club')(page);
    await expect(attached(page)).toHaveCount(0);
    await expect(inList).toContainText('Draft:');

    await chat('Ada')(page);
    await attached(page).filter({ hasText: 'budget.txt' }).waitFor();
    await page.locator('#composer').press('Enter');

    await expect(page.locator('.own .document-name').last()).toHaveText('budget.txt');
    await expect(inList).not.toContainText('Draft:');
  }));

test('the attachments of a draft go when its chat is deleted for good, and at a logout', ({ visit }) =>
  visit('', {}, async page => {
    const deleteChat = steps(press('Chat options'), choose('Delete chat'));
    await page.clock.install();
    await chat('Ada')(page);
    await attach(page, 'budget.txt');
    await steps(deleteChat, press('Undo'), chat('Ada'))(page);
    await expect(attached(page)).toHaveCount(1);
    await expect.poll(() => asksBeforeClosing(page)).toBe(true);

    await deleteChat(page);
    await page.getByRole('button', { name: 'Undo' }).waitFor();
    await page.mouse.move(0, 0);
    await page.clock.fastForward(60_000);
    await expect.poll(() => asksBeforeClosing(page)).toBe(false);

    await chat('Rowing club')(page);
    await attach(page, 'crew.txt');
    await expect.poll(() => asksBeforeClosing(page)).toBe(true);
    await page.evaluate(() => (window.parley.phase.value = 'welcome'));
    await expect.poll(() => asksBeforeClosing(page)).toBe(false);
  }));
