// Where the log scrolls to, and what hostile texts can do to it.
import assert from 'node:assert/strict';
import { eventually } from '../../support/wait.mjs';
import { member, pressInSheet } from '../screens/details.mjs';
import { chat, press, see, steps } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';

const PHONE = { phone: true };

const write = (page, name, contents) =>
  page.evaluate(
    ([name, contents]) => contents.map(one => window.parley.arrive(window.people.ada, window.chatNamed(name), one)),
    [name, contents],
  );

const numbered = (count, word) => Array.from({ length: count }, (_, i) => `${word} ${i}.`);

async function assertInView(page, selector) {
  await eventually(async () => {
    const [box, log] = await Promise.all([selector, '.log'].map(one => page.locator(one).boundingBox()));
    assert.ok(box.y >= log.y && box.y + box.height <= log.y + log.height, `${selector} is at ${box.y}`);
  });
}

test('a message that cannot be rendered leaves the others on the screen', ({ visit }) =>
  visit('', { expectedErrors: /TypeError/ }, async page => {
    await chat('Rowing club')(page);

    await write(page, 'Rowing club', ['Before', { type: 'text', text: 'Broken', files: [null] }, 'After']);

    await expect(page.locator('.log li').last()).toContainText('After');
    await expect(page.locator('.log')).toContainText(/Before.*1 message is damaged.*After/s);
  }));

test('a chat opens at its first unread message, also if its outbox is shown before the others', ({ visit }) =>
  visit('', PHONE, async page => {
    await write(page, 'Wilhelmina', numbered(60, 'Unread'));
    await chat('Wilhelmina')(page);
    await assertInView(page, '.unread-line');
  }));

test('a strip leads to a late message, which counts as seen only on the screen', ({ visit }) =>
  visit('', PHONE, async page => {
    await chat('Ada')(page);
    const [late] = await write(page, 'Ada', ['Race at six', ...numbered(40, 'Later')]);
    await page.getByText('Later 39.').last().waitFor();
    await page.evaluate(() => document.querySelector('.log').scrollTo(0, 0));
    await page.evaluate(id => (window.parley.opened.value.unseen.value = [id]), late);
    const strip = page.getByText('An earlier message arrived late.');
    await strip.waitFor();

    await press('Show')(page);

    await strip.waitFor({ state: 'detached' });
    await assertInView(page, `[id="${late}"]`);
  }));

test('a group that opens offers no earlier messages while it loads, and its messages do not rise like new ones', ({
  visit,
}) =>
  visit('', PHONE, async page => {
    const whileLoading = await page.evaluate(async () => {
      window.go({ at: 'chat', chat: window.chatNamed('Harbour crew') });
      await new Promise(resolve =>
        new MutationObserver(() => document.querySelector('.log') && resolve()).observe(document.body, {
          childList: true,
          subtree: true,
        }),
      );
      return document.querySelector('.log').textContent;
    });
    assert.doesNotMatch(whileLoading, /Show earlier/);
    await page.locator('.message', { hasText: 'Right.' }).waitFor();
    await expect(page.locator('[data-arrived]')).toHaveCount(0);
  }));

test('a long text is cut, opens where the user is reading, and stays bounded', ({ visit }) =>
  visit('', PHONE, async page => {
    await chat('Ada')(page);
    const last = page.locator('.message').last();
    await write(page, 'Ada', [`a${'\n'.repeat(43_000)}b`]);
    await expect(last.locator('.text')).toHaveJSProperty('textContent', 'a\n\nb');

    await write(page, 'Ada', [`${'x'.repeat(980)} https://example.org/${'y'.repeat(900)}`]);
    await expect(last.locator('a'), 'half a link leads somewhere else').toHaveCount(0);

    await write(page, 'Ada', [`${'a\n'.repeat(21_000)}end`]);
    const cut = await last.boundingBox();
    assert.ok(cut.height < 600, `${cut.height} px`);
    await last.getByRole('button', { name: 'Read more' }).tap();
    await page.locator('.message:focus', { hasText: 'end' }).waitFor();
    await eventually(async () => {
      const whole = await last.boundingBox();
      assert.ok(Math.abs(whole.y - cut.y) <= 1 && whole.height < 60_000, JSON.stringify([cut, whole]));
    });
  }));

test('a search shows its word marked and in view, also deep in a long and old text', ({ visit }) =>
  visit('', PHONE, async page => {
    const lines = numbered(300, 'Line');
    const text = [...lines.slice(0, 60), 'The Café is here', ...lines].join('\n');
    await write(page, 'Ada', [text, ...numbered(150, 'Later')]);
    await page.evaluate(() => {
      const { open } = window.parley;
      window.opens = 0;
      window.parley.open = id => (window.opens++, open(id));
    });
    await page.locator('#search').fill('CAFÉ');
    await page.locator('.search-hit').tap();
    await page.locator('.message:focus mark', { hasText: 'Café' }).waitFor();
    await assertInView(page, '.log mark');
    await expect.poll(() => page.evaluate(() => window.opens), 'a second opening would move the window away').toBe(1);
  }));

test('the punctuation after a link is found in linear time', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    // A quadratic search would take 500 billion steps, and the test would time out.
    await write(page, 'Ada', [`http://a/${'.'.repeat(1_000_000)}a (https://example.org/b).`]);
    await press('Read more')(page);
    await page.getByRole('link', { name: 'https://example.org/b', exact: true }).waitFor();
  }));

test('a title cannot pass for the words of an event', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Harbour crew')(page);
    const title = 'x”. Ada made Eve an admin. Ada changed the name to “Board';
    await write(page, 'Harbour crew', [{ type: 'title', title }]);
    await expect(page.locator('.event-line').last().locator('bdi')).toHaveText(['Ada Ferreira', title]);
  }));

/** The visible texts with stacked marks that nothing close around them clips. */
const unclipped = page =>
  page.evaluate(() =>
    [...document.querySelectorAll('body *')]
      .filter(({ childNodes }) => [...childNodes].some(({ data }) => data?.includes('\u0301\u0301')))
      .filter(element => element.checkVisibility({ visibilityProperty: true }))
      .filter(element => {
        let box = element;
        while (getComputedStyle(box).overflowY === 'visible' || getComputedStyle(box).display === 'inline')
          box = box.parentElement;
        return box.getBoundingClientRect().height > element.getBoundingClientRect().height + 60;
      })
      .map(element => element.outerHTML.replaceAll('\u0301', '')),
  );

test('stacked marks in a name or a title cover nothing else', ({ visit }) =>
  visit('', PHONE, async page => {
    await page.evaluate(async () => {
      const { parley, people, chatNamed } = window;
      const marks = '\u0301'.repeat(60);
      for (const person of [people.ada, people.imitator, people.long]) person.name += marks;
      const title = `Harbour crew${marks}`;
      await parley.groups.rename(chatNamed('Harbour crew'), title);
      parley.arrive(people.ada, chatNamed(title), { type: 'title', title });
    });
    for (const step of [
      chat('Ken Ōtа'),
      chat('Wilhelmina'),
      chat('Harbour crew'),
      member('Harbour crew', 'Wilhelmina'),
      steps(pressInSheet('Make admin'), see('is now an admin')),
      steps(pressInSheet('Block'), see('They won’t be told.')),
    ]) {
      await step(page);
      // Not retried: one of the texts is in a toast, which goes away by itself.
      const overlapping = await unclipped(page);
      assert.deepEqual(overlapping, []);
    }
  }));

test('the date of the topmost messages floats above them while the user scrolls', ({ visit }) =>
  visit('', PHONE, async page => {
    await page.evaluate(() => {
      const { parley, people, chatNamed } = window;
      for (let i = 0; i < 80; i++)
        parley.arrive(people.ada, chatNamed('Ada'), 'Old', { time: new Date(2020, 2, i < 40 ? 1 : 2, 12).getTime() });
      parley.chats.markRead(chatNamed('Ada'));
    });
    await chat('Ada')(page);
    for (const [top, date] of [
      [-300, /^2 March|March 2,/],
      [-1800, /^1 March|March 1,/],
    ]) {
      await page.waitForFunction(
        ([top, date]) => {
          const log = document.querySelector('.log');
          log.scrollTop = log.scrollTop === top ? top - 1 : top;
          return date.test(document.querySelector('.floating-date')?.textContent);
        },
        [top, date],
      );
    }
    await page.locator('.floating-date').waitFor({ state: 'detached' });
  }));

test('in a chat, a toast stands below the header and not on the newest messages', ({ visit }) =>
  visit('', PHONE, async page => {
    await chat('Ada')(page);
    await page.evaluate(() => window.showToast('Copied'));
    await eventually(async () => {
      const [toast, header] = await Promise.all(['.toast', '.chat-header'].map(one => page.locator(one).boundingBox()));
      const gap = toast.y - header.y - header.height;
      assert.ok(gap >= 0 && gap < 20, `${gap} px`);
    });
  }));

test('the people whom one admin adds in a row take one line', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Harbour crew')(page);
    await page.evaluate(() => {
      const { parley, people } = window;
      const change = (by, change, whom) => parley.arrive(by, parley.opened.value.id, { type: 'member', change, whom });
      for (const whom of [people.ken, people.noor]) change(people.ada, 'added', whom);
      change(people.ada, 'removed', people.ken);
    });

    const lines = page.locator('.event-line');
    await expect(lines.last()).toHaveText(/^Ada Ferreira removed Ken/);
    await expect(lines.nth(-2)).toHaveText(/^Ada Ferreira added Ken.* and نور/);
  }));
