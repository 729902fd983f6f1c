// The list of chats, the search, and the ways to start a chat.
import assert from 'node:assert/strict';
import { LINK, noChats, row } from '../screens/list.mjs';
import { chat, goTo, inNetwork } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';
import { longPress, swipe } from '../support/touch.mjs';

const PHONE = { phone: true };

const button = (page, name) => page.getByRole('button', { name });
const heading = (page, name) => page.getByRole('heading', { name });
const hasFocus = locator => locator.and(locator.page().locator(':focus')).waitFor();
const goBack = page => page.evaluate(() => history.back());
const titleIs = (page, title) => page.waitForFunction(title => document.title === title, title);
const lastCall = async page => (await calls(page)).at(-1);

for (const phone of [true, false]) {
  test(`a user without chats can copy a link and paste one on a ${phone ? 'phone' : 'desktop'}`, ({ visit }) =>
    visit('', { phone, permissions: ['clipboard-read', 'clipboard-write'] }, async page => {
      await noChats(page);
      await button(page, 'Copy invite link').click();
      await page.getByText('Link copied').waitFor();
      const own = await page.evaluate(() => navigator.clipboard.readText());
      const field = page.getByLabel('Paste an invite link');

      await field.fill('https://parley.example/#0x7d3e');
      await page.getByRole('alert').getByText('not an invite link').waitFor();
      await field.fill(own);
      await page.getByRole('alert').getByText('your own link').waitFor();
      await expect(button(page, 'Start chat')).toHaveCount(0);

      await field.fill(LINK);
      await page.getByText('Jonas Weber').waitFor();
      await expect(page.locator('body')).not.toHaveText(/0x/, { useInnerText: true });
      await expect(field).not.toHaveValue(/0x/);
      await (phone ? button(page, 'Start chat').tap() : field.press('Enter'));
      await heading(page, 'Jonas Weber').waitFor();
      await goBack(page);
      await hasFocus(row(page, 'Jonas Weber'));
    }));
}

test('the keyboard moves among rows and opens their menu, and the focus outlives a row', ({ visit }) =>
  visit('', {}, async page => {
    await page.keyboard.press('Control+k');
    for (let i = 0; i < 5; i++) await page.keyboard.press('ArrowDown');
    await hasFocus(row(page, 'Harbour crew'));

    await page.keyboard.press('Shift+F10');
    await page.getByRole('menuitem', { name: 'Archive' }).press('Enter');
    await hasFocus(row(page, 'Rowing club'));
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.getByRole('menuitem', { name: 'Pin' }).press('Enter');
    await row(page, 'Rowing club').getByLabel('Pinned').waitFor();

    await button(page, 'Undo').click();
    await row(page, 'Harbour crew').waitFor();
  }));

test('a finger opens the menu of a row, and swipes it to mute or archive', ({ visit }) =>
  visit('', PHONE, async page => {
    await longPress(row(page, 'Harbour crew'));
    await button(page, 'Mark as read').tap();
    await row(page, 'Harbour crew').getByLabel('unread').waitFor({ state: 'detached' });

    await swipe(row(page, 'Harbour crew'), -120);
    await button(page, /^Mute$/).tap();
    await button(page, 'Always').tap();
    await row(page, 'Harbour crew').getByLabel('Muted').waitFor();

    await swipe(row(page, 'Harbour crew'), -120);
    await row(page, 'Node news').tap();
    await button(page, /^Archive$/).waitFor({ state: 'detached' });
    await swipe(row(page, 'Harbour crew'), -120);
    await button(page, /^Archive$/).tap();
    await button(page, 'Archived 3').waitFor();
    await hasFocus(row(page, 'Rowing club'));
  }));

test('on a phone, Back leads from a chat to the archive and then to the list', ({ visit }) =>
  visit('', PHONE, async page => {
    await button(page, 'Archived').tap();
    await hasFocus(heading(page, 'Archived'));
    await row(page, 'Tom Becker').tap();
    await heading(page, 'Tom Becker').waitFor();

    await goBack(page);
    await hasFocus(row(page, 'Tom Becker'));
    await goBack(page);
    await hasFocus(button(page, 'Archived'));
  }));

test('on a desktop, the requests stay open until the last one is dealt with', ({ visit }) =>
  visit('', {}, async page => {
    await button(page, 'Message requests').click();
    await row(page, 'Unknown person').click();
    await button(page, 'Accept').click();
    await row(page, 'Unknown person').waitFor({ state: 'detached' });

    await row(page, 'My new number').click({ button: 'right' });
    await page.getByRole('menu').waitFor();
    await expect(page.getByRole('menuitem')).toHaveText(['Delete chat'], { useInnerText: true });
    await page.keyboard.press('Enter');
    await row(page, 'Unknown person').waitFor();
    await expect(button(page, 'Message requests')).toHaveCount(0);
  }));

test('a chat that is marked as unread closes, and counts in the title until it is marked as read', ({ visit }) =>
  visit('', {}, async page => {
    const choose = async name => {
      await row(page, 'Ada Ferreira').click({ button: 'right' });
      await page.getByRole('menuitem', { name }).click();
    };
    await row(page, 'Ada Ferreira').click();
    await page.locator('.at-chat').waitFor();
    await titleIs(page, '(2) Parley');

    await choose('Mark as unread');
    await page.locator('.at-list').getByText('Unread', { exact: true }).waitFor();
    await titleIs(page, '(3) Parley');
    await choose('Mark as read');
    await titleIs(page, '(2) Parley');
  }));

test('the title and the icon count unread chats, and strangers can only add a dot', ({ visit }) =>
  visit('', {}, async page => {
    await titleIs(page, '(2) Parley');
    await page.evaluate(() => {
      navigator.setAppBadge = async count => void (window.badge = count);
      window.parley.chats.mute(window.chatNamed('Rowing club'), Infinity);
    });
    await expect.poll(() => page.evaluate(() => [document.title, window.badge])).toStrictEqual(['(1) Parley', 1]);

    await page.evaluate(() => window.parley.chats.markRead(window.chatNamed('Harbour crew')));
    await expect.poll(() => page.evaluate(() => [document.title, window.badge])).toStrictEqual(['• Parley', 0]);
    await page.evaluate(() => window.parley.requests.value.forEach(({ id }) => window.parley.chats.markRead(id)));
    await titleIs(page, 'Parley');
  }));

test('Back counts the other unread chats, mentions in muted ones, and requests', ({ visit }) =>
  visit('', PHONE, async page => {
    await chat('Ada')(page);
    const back = button(page, /^Back$/);
    const counts = count => expect(back).toHaveAccessibleDescription(`Unread chats and requests: ${count}`);
    const setUnread = (list, changes) =>
      page.evaluate(
        ([list, changes]) => {
          const { [list]: chats, opened } = window.parley;
          const read = { unread: 0, muted: false, mentioned: false };
          chats.value = chats.value.map(one => ({
            ...one,
            ...read,
            ...(one.id === opened.value.id ? { unread: 1 } : changes.shift()),
          }));
        },
        [list, changes],
      );
    await setUnread('requests', []);
    await setUnread('conversations', [{ unread: 3, muted: true }]);
    await expect(back).toHaveAccessibleDescription(/^(Back)?$/);

    await setUnread('conversations', [{ unread: 3, muted: true, mentioned: true }, { unread: 5 }]);
    await counts(2);
    await setUnread('requests', [{ unread: 1 }]);
    await counts(3);
    await inNetwork({ role: 'admin' })(page);
    await page.evaluate(() => window.parley.roster.ask('Noor', 'Tom'));
    await counts(5);
  }));

test('a desktop shows the whole name of the club', ({ visit }) =>
  visit('', {}, async page => {
    await inNetwork({ name: 'Riverside Rowing Club' })(page);
    const title = heading(page, 'Riverside Rowing Club');
    const isCut = h1 =>
      [h1, h1.firstChild].some(one => one.scrollWidth > one.clientWidth || one.scrollHeight > one.clientHeight + 2);
    await expect.poll(() => title.evaluate(isCut)).toBe(false);
  }));

test('an avatar shows initials, or a short name with a number', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => window.parley.groups.create('group', 'U10 Lions', []));

    await expect(row(page, 'Ada Ferreira').locator('.flag div')).toHaveAttribute('data-text', 'A\u200cF');
    await expect(row(page, 'U10 Lions').locator('.flag div')).toHaveAttribute('data-text', 'U\u200c1\u200c0');
  }));

test('only the most urgent notice is shown above the chats, and the next one follows it', ({ visit }) =>
  visit('', PHONE, async page => {
    await page.evaluate(() => {
      const { me, problems, update } = window.parley;
      me.value = { ...me.value, copyDue: 'answered' };
      problems.value = [{ code: 'clock', ms: 1e7 }, { code: 'storage_full' }];
      update.value = () => {};
    });
    const shown = page.locator('.list :is(.strip, .setup-row):visible');
    await expect(shown).toHaveCount(1);
    await expect(shown).toContainText('clock');

    await page.evaluate(() => ([window.parley.problems.value, window.parley.update.value] = [[], undefined]));
    await expect(shown).toContainText('Save your recovery words');
    await button(page, 'Later').tap();
    await expect(shown).toContainText('Notifications are off');
  }));

test('the warning about a removed server comes before the reminders', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => {
      const { me, update, connection } = window.parley;
      me.value = { ...me.value, copyDue: 'answered' };
      update.value = () => {};
      const elsewhere = { home: 'https://a.example/', url: 'https://b.example/', isHomeRemoved: true };
      connection.value = { ...connection.value, elsewhere };
    });

    await expect(page.locator('.list .strip:visible')).toContainText('could take over your account');
  }));

test('a reaction to the user’s message takes the place of the preview', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => {
      const { parley, people, chatNamed } = window;
      parley.describe(chatNamed('Ada'), { reaction: { author: people.ada, emoji: '👍' } });
    });

    await expect(row(page, 'Ada Ferreira')).toContainText(/reacted .?👍.? to your message/);
  }));

test('a colour is that of the person’s first key', ({ visit }) =>
  visit('', {}, async page => {
    const own = button(page, /^Settings$/).locator('.flag');
    const before = await own.innerHTML();
    await page.evaluate(() => {
      const { me, people } = window.parley;
      const [first, next] = [me.value.address, `0x${'5a'.repeat(20)}`];
      people.firstKey = key => (key === next ? first : key);
      me.value = { ...me.value, address: next };
    });
    await goTo({ at: 'settings' })(page);
    await expect.poll(() => own.innerHTML()).toBe(before);
    await expect.poll(() => page.locator('.own-profile .flag').innerHTML()).toBe(before);
  }));

test('a lost connection is announced once, however often the page tries again', ({ visit }) =>
  visit('', {}, async page => {
    await page.clock.install();
    await page.evaluate(() => {
      const region = document.querySelector('.layout ~ [aria-live]');
      window.said = [];
      const note = () => region.textContent && window.said.push(region.textContent);
      new MutationObserver(note).observe(region, { subtree: true, childList: true, characterData: true });
    });
    const connect = state =>
      page.evaluate(
        state => void (window.parley.connection.value = { ...window.parley.connection.value, state }),
        state,
      );
    const strip = page.locator('.list .strip');

    await connect('offline');
    while ((await strip.count()) === 0) await page.clock.runFor(1_000);
    await expect(strip).toHaveText('Can’t reach the server. Messages will send later.', { useInnerText: true });
    for (const state of ['connecting', 'offline', 'live']) await connect(state);
    await strip.waitFor({ state: 'detached' });

    await expect
      .poll(() => page.evaluate(() => window.said))
      .toStrictEqual(['Can’t reach the server.', 'The connection is back.']);
  }));

test('the reminder to save the recovery words can be put off, and leads to them', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => void (window.parley.me.value = { ...window.parley.me.value, copyDue: 'answered' }));
    await button(page, 'Later').click();
    await button(page, 'Save now').waitFor({ state: 'detached' });

    await page.evaluate(() => window.parley.change({ remindAfter: Date.now() - 1 }));
    await button(page, 'Save now').click();
    await expect.poll(() => page.evaluate(() => history.state.route)).toStrictEqual({ at: 'settings', page: 'words' });
  }));

test('on a phone, Back leads from a result to the results and then ends the search', ({ visit }) =>
  visit('', PHONE, async page => {
    const field = page.getByRole('searchbox');
    await field.fill('hannah');
    await button(page, /^Hannah Clarke/).tap();
    await heading(page, 'Hannah Clarke').waitFor();
    await goBack(page);
    await hasFocus(button(page, /^Hannah Clarke/));

    await field.fill('TOW');
    await expect(button(page, 'Who can tow').locator('mark')).toHaveText('tow', { useInnerText: true });
    await field.fill('zebra');
    await page.getByRole('status').getByText('No results').waitFor();
    await goBack(page);
    await row(page, 'Harbour crew').waitFor();
    await expect(field).toHaveValue('');
  }));

test('a new group needs a name, and takes fellow members and people whose link was pasted', ({ visit }) =>
  visit('', {}, async page => {
    await goTo({ at: 'create' })(page);
    await button(page, /^Private group/).click();
    const stranger = await page.evaluate(() => window.people.unnamed.address);
    await page.getByLabel('Search people').fill('elise');
    await page.getByRole('checkbox', { name: 'Élise Martin' }).check();
    await page.getByLabel('Search people').fill('');
    await page.getByRole('checkbox', { name: 'Ada' }).check();
    await button(page, 'Add by invite link').click();
    await page.getByLabel('Paste an invite link').fill(`https://parley.example/#${stranger}`);
    await button(page, /Remove.*Ada/).click();
    await hasFocus(button(page, /Remove.*Unknown person/));

    await button(page, 'Continue').click();
    await page.getByLabel('Second admin').waitFor();
    await goBack(page);
    await button(page, /Remove.*Élise/).waitFor();
    await button(page, 'Continue').click();
    await button(page, 'Create group').click();
    await hasFocus(page.getByLabel('Group name'));
    await page.keyboard.type(' Regatta ');
    await button(page, 'Create group').click();
    await heading(page, 'Regatta').waitFor();
    await expect.poll(() => lastCall(page)).toMatch(new RegExp(`^create group Regatta 0xf25a\\w+ ${stranger}$`));
  }));

test('long lists of chats and contacts are rendered as the user scrolls', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => window.parley.crowd(1000, 1));
    await goTo({ at: 'begin' })(page);
    for (const rows of [page.locator('.chat-item'), page.locator('.page .row.with-picture')]) {
      await rows.nth(10).waitFor();
      const count = await rows.count();
      assert.ok(count < 100);
      await rows.last().scrollIntoViewIfNeeded();
      await rows.nth(count).waitFor({ state: 'attached' });
    }

    await page.getByLabel('Search people').fill('person 987');
    await page.keyboard.press('Enter');
    await heading(page, 'Person 987').waitFor();
  }));

test('the times in the list become days when the page stays open over night', ({ visit }) =>
  visit('', {}, async page => {
    await page.clock.install({ time: new Date('2026-12-01T12:00:00Z') });
    await page.reload();
    const row = page.locator('.chat-row', { hasText: 'Ada Ferreira' });
    await row.getByText(/\d:\d\d/).waitFor();
    await page.clock.fastForward('24:00:00');
    await row.getByText('Tue').waitFor();
  }));

test('the preview of a group’s message shortens a long name to its first word', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await page.evaluate(() => {
      const author = { ...window.people.ada, name: 'Hildegard Schönberger' };
      window.parley.arrive(author, window.chatNamed('Harbour crew'), 'Until Sunday');
    });

    await expect(page.locator('.chat-row', { hasText: 'Until Sunday' })).toContainText(/Hildegard:\s*Until Sunday/);
  }));
