import assert from 'node:assert/strict';
import { withEmojiFont } from '../screens/changes.mjs';
import { choose, messageMenu } from '../screens/chat.mjs';
import { chat, details, press, see, steps } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';
import { longPress } from '../support/touch.mjs';

const row = (page, text) => page.locator('.message', { hasText: text });
const button = (within, name, more) => within.getByRole('button', { name, exact: true, ...more });
const callsOf = async (page, name) => (await calls(page)).filter(call => call.startsWith(`${name} `));
const focused = (page, name) => page.locator(`[aria-label="${name}"]:focus`).waitFor();
const composerHas = (page, text) =>
  page.waitForFunction(text => document.getElementById('composer').value === text, text);

test('an admin sees what a former admin has deleted before she restores it', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await chat('Harbour crew')(page);
    await page.evaluate(() => {
      const { parley, people } = window;
      for (const isRestorable of [undefined, true])
        parley.arrive(people.ada, parley.opened.value.id, { type: 'deleted', admin: people.ken, isRestorable });
    });

    await button(page, 'Restore').tap();
    await page.getByRole('dialog').getByText('The regatta starts at nine').waitFor();
    await page.getByRole('dialog').getByText('within a day of it (12)').tap();
    await button(page.getByRole('dialog'), 'Restore').tap();

    await expect.poll(() => callsOf(page, 'restore')).toEqual([expect.stringMatching(/ true$/)]);
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  }));

test('a finger reacts from the sheet, and a tap on a reaction shows who has reacted before it changes anything', ({
  visit,
}) =>
  visit('', { phone: true }, async page => {
    await chat('Rowing club')(page);
    const message = row(page, 'in the office');
    await longPress(message.locator('.text'));
    await button(page.getByRole('dialog'), '👍').tap();
    const sheet = page.getByRole('dialog', { name: 'Reactions' });
    await button(message, '👍 1', { pressed: true }).tap();
    await sheet.getByRole('button', { name: /^Remove my .👍/u }).tap();
    await button(message, '🙏 1', { pressed: false }).tap();
    await sheet.getByText('Jonas Weber').waitFor();
    await expect.poll(() => callsOf(page, 'react')).toStrictEqual(['react 👍', 'react ']);
    await sheet.getByRole('button', { name: /^React with .🙏/u }).tap();
    await longPress(button(message, '🙏 2', { pressed: true }));
    await sheet.getByText('Jonas Weber').waitFor();
    await expect.poll(() => callsOf(page, 'react')).toStrictEqual(['react 👍', 'react ', 'react 🙏']);
  }));

test('the keyboard reaches the quick reactions of the menu, and the mouse those of the tools', ({ visit }) =>
  visit('', {}, async page => {
    await steps(chat('Ada'), messageMenu('tide table'))(page);
    for (const key of ['ArrowUp', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
    const message = row(page, 'tide table');
    await button(message, '❤️ 1').hover();
    await message.getByTitle('Mara').waitFor();
    await button(message, 'React').click();
    await page.getByRole('menuitemcheckbox', { name: '❤️', checked: true }).click();
    await expect.poll(() => callsOf(page, 'react')).toStrictEqual(['react ❤️', 'react ']);
  }));

test('the picker loads when it opens, searches, and remembers emoji and the skin tone', ({ visit }) =>
  visit('', {}, async page => {
    const fetched = [];
    page.on('request', request => /emoji-\w+\.json$/.test(request.url()) && fetched.push(request.url()));
    await steps(withEmojiFont(), chat('Ada'))(page);
    await page.locator('#composer').fill('ab');
    await page.keyboard.press('ArrowLeft');
    assert.equal(fetched.length, 0);
    await steps(press('Insert emoji'), see('Smileys'), press('Skin tone'), press('Medium-dark'))(page);
    const search = page.getByRole('searchbox', { name: 'Search emoji' });
    await search.fill('thumbs up');
    await search.press('Enter');
    await composerHas(page, 'a👍🏾b');

    await steps(messageMenu('tide table'), page => page.getByRole('menuitem', { name: 'More emoji' }).click())(page);
    await page.getByRole('group', { name: 'Recently used' }).waitFor();
    await search.press('ArrowDown');
    await focused(page, 'thumbs up');
    for (const key of ['ArrowDown', 'ArrowRight']) await page.keyboard.press(key);
    await focused(page, 'grinning face with big eyes');
    await search.fill('anchor');
    await search.press('Enter');
    // Without a variation selector, as keyboards send it.
    await expect.poll(() => callsOf(page, 'react')).toStrictEqual(['react \u2693']);
    assert.equal(fetched.length, 1);
  }));

test('the picker names emoji in the user’s language, and finds them by English words too', ({ visit }) =>
  visit('', { locale: 'de-DE' }, async page => {
    await steps(withEmojiFont(), chat('Ada'), press('Emoji einfügen'))(page);
    for (const [words, name] of [
      ['daumen hoch', 'Daumen hoch'],
      ['anchor', 'Anker'],
    ]) {
      await page.getByRole('searchbox', { name: 'Emojis suchen' }).fill(words);
      await page.getByRole('button', { name, exact: true }).waitFor();
    }
  }));

test('the picker can try again after a failure, and hides what the system draws as a box, in parts or as letters', ({
  visit,
}) =>
  visit('', {}, async page => {
    await page.route('**/emoji-*.json', route => route.fulfill({ body: 'cut off' }), { times: 1 });
    const font = withEmojiFont({ '🫠': 14, '🐻‍❄️': 60, '🇩': 10, '🇪': 10, '🇩🇪': 20 });
    await steps(
      font,
      chat('Ada'),
      press('Insert emoji'),
      see('Couldn’t load'),
      press('Try again'),
      see('Smileys'),
    )(page);
    const count = name => page.locator(`.emoji-grid [aria-label="${name}"]`).count();
    const names = ['melting face', 'polar bear', 'flag: Germany', 'bear', 'flag: France'];
    await expect.poll(() => Promise.all(names.map(count))).toStrictEqual([0, 0, 0, 1, 1]);
  }));

test('editing puts the draft aside, and Escape or saving brings it back', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const composer = page.locator('#composer');
    await composer.press('ArrowUp');
    await composerHas(page, 'Thanks, I will print it.');
    await composer.press('Enter');
    await composerHas(page, '');

    await composer.fill('My draft');
    await row(page, 'I have one.').press('e');
    await composerHas(page, 'I have one.');
    await composer.fill('Never mind');
    await expect.poll(() => page.evaluate(() => window.parley.opened.value.conversation.value.draft)).toBe('My draft');
    await composer.press('Escape');
    await composerHas(page, 'My draft');

    await row(page, 'I have one.').press('e');
    await composerHas(page, 'I have one.');
    await composer.fill('I have two.');
    await composer.press('Enter');
    await row(page, 'I have two.').getByText('edited').waitFor();
    await composerHas(page, 'My draft');
    await expect.poll(() => callsOf(page, 'edit')).toStrictEqual(['edit {"text":"I have two."}']);
  }));

test('an edit keeps mentions and formatting', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Harbour crew')(page);
    const address = await page.evaluate(() => {
      const { parley, people } = window;
      const mentions = [{ start: 7, end: 11, person: people.ken, me: false }];
      parley.arrive(people.mara, parley.opened.value.id, {
        type: 'text',
        text: '**Hi** @Ken',
        markdown: true,
        mentions,
      });
      return people.ken.address;
    });
    await page.locator('#composer').press('ArrowUp');
    await composerHas(page, '**Hi** @Ken');
    for (const key of ['Home', 'O', 'Space', 'Enter']) await page.keyboard.press(key);
    await see('edited')(page);
    const edit = { text: 'O **Hi** @Ken', markdown: true, mentions: [{ start: 9, end: 13, address }] };
    await expect.poll(() => callsOf(page, 'edit')).toStrictEqual([`edit ${JSON.stringify(edit)}`]);
  }));

test('a message that is deleted or disappears leaves the composer too', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const alter = (id, changes) =>
      page.evaluate(([id, changes]) => window.parley.alter(window.chatNamed('Ada'), id, changes), [id, changes]);
    const [theirs, own] = await Promise.all(['tide table', 'print it'].map(text => row(page, text).getAttribute('id')));
    await row(page, 'tide table').press('r');
    await page.locator('.reply-bar').waitFor();
    await alter(theirs, { content: { type: 'deleted' } });
    await page.locator('.reply-bar').waitFor({ state: 'detached' });

    await alter(own, { disappears: Date.now() });
    await page.locator('#composer').press('ArrowUp');
    await composerHas(page, 'Thanks, I will print it.');
    await alter(own);
    await composerHas(page, '');
    const remaining = await page.locator('body').textContent();
    assert.doesNotMatch(remaining, /tide table|print it/);
  }));

test('the viewer reacts to a photo, and closes when the photo is deleted', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Rowing club')(page);
    const message = row(page, 'This morning');
    await message.scrollIntoViewIfNeeded();
    await message.locator('.photo img').click();
    await button(page.locator('.viewer'), 'React').click();
    for (const key of ['ArrowLeft', 'ArrowLeft', 'Enter']) await page.keyboard.press(key);
    await expect.poll(() => callsOf(page, 'react')).toStrictEqual(['react 🙏']);
    const deleted = id => window.parley.alter(window.chatNamed('Rowing club'), id, { content: { type: 'deleted' } });
    await page.evaluate(deleted, await message.getAttribute('id'));
    await page.locator('.viewer').waitFor({ state: 'detached' });
  }));

test('deleting asks first, says what the server keeps, and leaves a line in the chat and the list', ({ visit }) =>
  visit('', {}, async page => {
    await steps(chat('Harbour crew'), messageMenu('I bring the rope'), choose('Delete…'))(page);
    await steps(see('The server deletes its copy too.'), press('Delete for everyone'))(page);
    await page.locator('.message:focus', { hasText: 'Message deleted' }).waitFor();

    await steps(messageMenu('moved it to Thursday'), choose('Delete…'), see('Everyone will see'))(page);
    await see('A copy stays on the server')(page);
    await press('Delete for everyone')(page);
    await page.locator('.chat-row', { hasText: 'Deleted by you' }).waitFor();
  }));

test('an admin’s delete warns that later members could recover the copy, if the group shares its history', ({
  visit,
}) =>
  visit('', {}, async page => {
    const shareHistory = history =>
      page.evaluate(history => window.parley.describe(window.chatNamed('Harbour crew'), { history }), history);
    await shareHistory(true);
    await steps(chat('Harbour crew'), messageMenu('moved it to Thursday'), choose('Delete…'))(page);
    await see('could recover that copy')(page);

    await shareHistory(false);

    await expect(page.getByText('could recover that copy')).toHaveCount(0);
  }));

test('a message is forwarded to the chosen chats, and only those where the user can write are offered', ({ visit }) =>
  visit('', {}, async page => {
    await steps(chat('Harbour crew'), messageMenu('Wind from'), choose('Forward'))(page);
    await page.getByRole('checkbox', { name: 'Rowing club' }).check();
    await expect(page.getByRole('checkbox', { name: 'Node news' })).toHaveCount(0);
    await page.getByRole('searchbox', { name: 'Search chats' }).fill('ada');
    await page.getByRole('checkbox', { name: 'Ada' }).check();
    await steps(press('Forward to 2 chats'), see('Forwarded to 2 chats'), chat('Ada'))(page);
    await row(page, 'Wind from').getByText('Forwarded').waitFor();
  }));

test('a message is forwarded to somebody with whom the user has no chat yet', ({ visit }) =>
  visit('', {}, async page => {
    await steps(chat('Harbour crew'), messageMenu('Wind from'), choose('Forward'))(page);
    const { name } = await page.evaluate(() => {
      const { contacts, conversations, archived } = window.parley;
      const peers = [...conversations.value, ...archived.value].map(({ peer }) => peer?.address);
      return contacts.value.find(({ address, name, tag }) => name && !tag && !peers.includes(address));
    });
    await page.getByRole('searchbox', { name: 'Search chats and people' }).fill(name);
    await page.getByRole('checkbox', { name }).check();
    await steps(press('Forward'), see('Forwarded to'), chat(name))(page);
    await row(page, 'Wind from').getByText('Forwarded').waitFor();
  }));

test('editing does not count as typing', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Rowing club')(page);
    await page.evaluate(() => {
      window.typed = 0;
      window.parley.opened.value.typed = () => window.typed++;
    });
    const composer = page.locator('#composer');
    await composer.fill('Wich boat?');
    await composer.press('Enter');
    await row(page, 'Wich boat?').waitFor();
    await composer.press('ArrowUp');
    await composerHas(page, 'Wich boat?');
    await composer.fill('Which boat?');
    await expect.poll(() => page.evaluate(() => window.typed)).toBe(1);
  }));

test('a timer shows in the details, the header and the chat; in a group only admins set it', ({ visit }) =>
  visit('', {}, async page => {
    await steps(details('Ada'), press('Disappearing messages'), see('deletes its encrypted copy too'))(page);
    await page.getByRole('radio', { name: '4 weeks' }).check();
    await press('Save')(page);
    await page.locator('.chat-header', { hasText: /Messages disappear after .4 weeks/ }).waitFor();
    await page.locator('.event-line', { hasText: 'You set messages to disappear after 4 weeks.' }).waitFor();
    await expect.poll(() => callsOf(page, 'setTimer')).toStrictEqual(['setTimer 2419200']);

    await steps(details('Node news'), press('Disappearing messages'), see('Only admins can change this.'))(page);
    await expect(page.getByRole('radio')).toHaveCount(0);
  }));

test('a change that fails says so, and an edit keeps its text', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Rowing club')(page);
    const composer = page.locator('#composer');
    await composer.fill('refuse');
    await steps(
      press('🙏 1'),
      see('Your reaction wasn’t sent.'),
      messageMenu('if somebody helps'),
      choose('Edit'),
    )(page);
    await page.locator('.reply-bar').waitFor();
    await composer.fill('I cannot.');
    await composer.press('Enter');
    await page.locator('.composer').getByRole('alert').getByText('That didn’t work.').waitFor();
    await expect(composer).toHaveValue('I cannot.');

    // The server refuses them later.
    await page.evaluate(
      id => {
        const problem = { code: 'node_full' };
        const open = window.parley.opened.value;
        open.refused.value = { change: 'timer', problem };
        window.parley.alter(open.id, id, { delivery: { state: 'failed', problem, change: 'delete' } });
      },
      await row(page, 'if somebody helps').getAttribute('id'),
    );
    await button(row(page, 'The message wasn’t deleted.'), 'Cancel').waitFor();
    await steps(see('wasn’t changed.'), press('Close'))(page);
    await page.locator('.refused-change').waitFor({ state: 'detached' });
  }));
