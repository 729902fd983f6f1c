import { choose, messageMenu } from '../screens/chat.mjs';
import { deletingChat, details, fill, newEvent, notice, repeat, training } from '../screens/events.mjs';
import { keepFor } from '../screens/files.mjs';
import { press, see, steps } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';

const eventMenu = steps(training, messageMenu('Bring a towel'));

test('forwarding an event says that the copy is separate', ({ visit }) =>
  visit('', {}, steps(eventMenu, choose('Forward'), see(/separate event/))));

test('an event names who has changed its description, on its card and in its details', ({ visit }) =>
  visit('', {}, async page => {
    await training(page);

    await expect(page.locator('.event-card')).toContainText(/Description changed by \W?Ada/);
    await press('View event')(page);
    await expect(page.getByRole('dialog')).toContainText(/Description changed by \W?Ada/);
  }));

test('the form says why later members will not see an event, and says nothing if they will', ({ visit }) =>
  visit('', {}, async page => {
    const form = page.getByRole('dialog');
    const startIn = days => fill('Starts', new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 16));
    await steps(newEvent, startIn(7), repeat)(page);
    await expect(form).toContainText('earlier messages are off');

    await page.evaluate(() => window.parley.groups.setHistory(window.parley.opened.value.id, true));
    await keepFor(365, 0)(page);
    await expect(form).not.toContainText(/won’t see/);

    await startIn(200)(page);
    await expect(form).toContainText('The server keeps this event only until');

    await page.evaluate(() => window.parley.opened.value.setTimer(86_400));
    await expect(form).toContainText('because messages in this group disappear');
  }));

test('a form keeps its draft until that is discarded', ({ visit }) =>
  visit('', {}, async page => {
    const reopen = steps(() => page.keyboard.press('Escape'), press('Attach'), choose('Event'));
    await steps(newEvent, fill('Starts', '2031-04-12T09:30'), repeat, reopen)(page);
    await expect(page.getByLabel('Title')).toHaveValue('Training');
    await expect(page.getByLabel('Repeat until')).toHaveValue('2031-10-11');

    await steps(press('Discard draft'), reopen)(page);

    await expect(page.getByLabel('Title')).toHaveValue('');
  }));

test('deleting a chat names the events that go with it, and waits for consent', ({ visit }) =>
  visit('', {}, async page => {
    await deletingChat(page);
    await expect(page.getByRole('dialog')).toContainText('Training');
    await steps(press('Cancel'), press('Chat options'), choose('Delete chat'), see('gone from Upcoming'))(page);

    await steps(press('Delete chat'), see('Chat deleted from your devices'))(page);
  }));

for (const [userAgent, link] of [
  ['Mozilla/5.0 (Linux; Android 14)', 'geo:0,0?q=At%20the%20boathouse'],
  ['Mozilla/5.0 (Macintosh)', 'https://maps.apple.com/?q=At%20the%20boathouse'],
]) {
  test(`a card begins with its title, and its place opens the map of ${userAgent}`, ({ visit }) =>
    visit('', { userAgent }, async page => {
      await training(page);
      const card = page.locator('.log').getByRole('group', { name: 'Training' });

      await expect(card).toHaveText(/^Training.*Sat.*boathouse.*Coming: 3/s);
      await expect(card.getByRole('link', { name: 'At the boathouse' })).toHaveAttribute('href', link);
    }));
}

test('whoever names a guest chooses whether she comes too, and Enter chooses nothing', ({ visit }) =>
  visit('', {}, async page => {
    const parties = async () => (await calls(page)).filter(call => call.startsWith('setParty'));
    const open = press('Answer for children or guests');
    await steps(details, open, fill('Name of one child', 'Lisa'))(page);
    await page.keyboard.press('Enter');
    await press('Me and Lisa')(page);
    await expect.poll(parties).toStrictEqual(['setParty ["","Lisa"]']);

    await steps(open, fill('Another name', 'Tom'), press(/^Only .?Mia and Tom/))(page);

    await expect.poll(parties).toStrictEqual(['setParty ["","Lisa"]', 'setParty ["Mia","Tom"]']);
  }));

test('Upcoming plans a new event in a chosen chat', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await steps(press('Upcoming'), press('New event'))(page);
    await page.getByRole('dialog').getByRole('button', { name: 'Rowing club' }).first().click();

    await steps(fill('Title', 'Picnic'), fill('Starts', '2031-04-12T09:30'), press('Send event'))(page);

    await page.locator('.own', { hasText: 'Picnic' }).waitFor();
    await expect(page.locator('.chat-header')).toContainText('Rowing club');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }));

test('a cancellation adds only the next date to its words, and any other notice says that its date is cancelled', ({
  visit,
}) =>
  visit('', {}, async page => {
    const state = page.locator('.message').last().getByRole('group', { name: 'Current state' });
    await steps(training, notice('❌ Cancelled: Training\nStorm'))(page);
    await expect(state).toHaveText(/^Next: /);

    await notice('⏰ Are you coming? Training')(page);

    await expect(state).toHaveText(/Training.*Cancelled.*Storm.*Next: /s);
  }));
