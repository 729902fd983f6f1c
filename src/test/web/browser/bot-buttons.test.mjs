// A person on a phone uses the buttons of a grammY bot, which gets its updates by webhook.
// Each test goes on where the one before has ended.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, test } from 'node:test';
import { Menu } from '@grammyjs/menu';
import { Bot, InlineKeyboard, InputFile, Keyboard, webhookCallback } from 'grammy';
import { DESKTOP, PHONE } from './browser.mjs';
import { expect } from './expect.mjs';
import { addBot, firstAdmin } from './gateway.mjs';
import { choose, press, row, sees, write } from './user.mjs';

const SECRET = 'only-the-gateway';
const DAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];

const server = createServer();
after(() => server.close().closeAllConnections());

let ada, bot, chat, weather;
let booked = 0;
const silentPresses = [];

function boatBot({ API, TOKEN }) {
  const boats = new Menu('boats')
    .text(
      () => `Seats: ${booked}`,
      context => {
        booked++;
        context.menu.update();
      },
    )
    .submenu('More', 'more')
    .row()
    .url('Rules', 'https://club.example/rules');
  boats.register(
    new Menu('more', { autoAnswer: false })
      .text('Who am I?', context =>
        context.answerCallbackQuery({ text: `You are ${context.from.first_name}`, show_alert: true }),
      )
      .text('Close', context => context.menu.close()),
  );
  const times = new Keyboard().text('Morning').text('*Evening*').row();
  const program = new Bot(TOKEN, { client: { apiRoot: API } });
  program.use(boats);
  program.hears('/start', context => context.reply('Welcome'));
  program.command('book', context => context.reply('Book a seat', { reply_markup: boats }));
  program.command('when', context => context.reply('When?', { reply_markup: times }));
  program.command('once', context => context.reply('Just once', { reply_markup: times.clone().oneTime() }));
  program.hears('*Evening*', context => context.reply('See you then', { reply_markup: { remove_keyboard: true } }));
  program.callbackQuery('silent', context => silentPresses.push(context.update.update_id));
  program.callbackQuery('take', context => context.answerCallbackQuery());
  program.callbackQuery('ask', context => context.answerCallbackQuery({ text: 'It is free', show_alert: true }));
  program.callbackQuery('done', context => context.deleteMessage());
  program.callbackQuery('twice', async context => {
    await context.answerCallbackQuery({ text: 'It is taken', show_alert: true });
    await ada.getByText('It is taken').waitFor();
    await context.answerCallbackQuery('Try another');
  });
  return program;
}

const button = name => ada.getByRole('button', { name, exact: true });
const composer = () => ada.getByRole('textbox', { name: 'Message', exact: true });

/** Waits until a button is live. Playwright may scroll meanwhile, but only the end of a chat moves when it grows. */
async function aimAt(locator) {
  await locator.tap({ trial: true });
  await locator.evaluate(async one => {
    one.closest('.log').scrollTo(0, 0);
    await new Promise(requestAnimationFrame);
  });
}

/** Taps a button as soon as anything in its keyboard has a new label. */
const tapWhenChanged = locator =>
  locator.evaluate(one => {
    const observer = new MutationObserver(() => {
      observer.disconnect();
      // Like a real tap, this is a task of its own.
      void window.scheduler.postTask(() => {
        one.click();
        window.hasTapped = true;
      });
    });
    window.hasTapped = false;
    observer.observe(one.closest('.bot-keyboard'), { characterData: true, subtree: true });
  });

/** Waits until a button is live, and taps what is in its place in the keyboard as soon as the chat shows a text. */
async function tapWhenShown(locator, text) {
  await aimAt(locator);
  await locator.evaluate((one, text) => {
    const [log, line] = [one.closest('.log'), one.parentElement];
    const place = [...line.children].indexOf(one);
    const observer = new MutationObserver(() => {
      if (!log.textContent.includes(text)) return;
      observer.disconnect();
      void window.scheduler.postTask(() => {
        line.children[place].click();
        window.hasTapped = true;
      });
    });
    window.hasTapped = false;
    observer.observe(log, { childList: true, characterData: true, subtree: true });
  }, text);
}

/** Updates arrive in order, so the bot has every earlier press once "Done" has deleted its message. */
async function finish() {
  await button(/^Done/).tap();
  await expect(button(/^Done/)).toHaveCount(0);
}

test('a slash lists the commands, and Enter sends a complete one', async () => {
  ada = await firstAdmin({ hasTouch: true });
  const variables = await addBot(ada);
  await ada.getByRole('button', { name: /^Close/ }).click();
  await ada.setViewportSize(PHONE);
  [bot, chat] = [boatBot(variables), variables.CHAT];
  server.on('request', webhookCallback(bot, 'http', { secretToken: SECRET })).listen(0, '127.0.0.1');
  await once(server, 'listening');
  await bot.api.setWebhook(`http://127.0.0.1:${server.address().port}/`, { secret_token: SECRET });
  await bot.api.setMyCommands([
    { command: 'book', description: 'Book a boat' },
    { command: 'when', description: 'Choose a time' },
  ]);

  await composer().fill('/');
  await expect(ada.getByRole('listbox', { name: 'Commands' }).getByRole('option')).toHaveCount(2);
  await composer().fill('/book');
  await expect(ada.getByRole('option')).toHaveCount(0);
  await composer().fill('/b');
  await ada.getByRole('option', { name: /Bot.?: Book a boat/ }).tap();
  await press(ada, 'Send');

  await sees(ada, 'Book a seat');
});

test('each tap is a press, however quick, the bot edits its keyboard, and a link shows its host', async () => {
  await button('Seats: 0').tap({ trial: true });
  await tapWhenChanged(button('Seats: 0'));
  await button('Seats: 0').tap();

  await button('Seats: 2').waitFor();
  await expect(ada.getByRole('link', { name: 'Rules club.example' })).toHaveAttribute(
    'href',
    'https://club.example/rules',
  );
});

for (const [change, rows] of [
  ['replaced', ['Drop it', 'Info', 'Done']],
  ['moved', ['Keep it', 'Done']],
]) {
  test(`a button ignores a tap in the moment after it was ${change}`, async () => {
    const keyboard = labels => ({
      reply_markup: InlineKeyboard.from(
        labels.map(label => [InlineKeyboard.text(label, label === 'Done' ? 'done' : 'silent')]),
      ),
    });
    const { message_id: id } = await bot.api.sendMessage(chat, 'Swap', keyboard(['Keep it', 'Info', 'Done']));
    await aimAt(button('Keep it'));
    await tapWhenChanged(button('Keep it'));

    await bot.api.editMessageReplyMarkup(chat, id, keyboard(rows));
    await ada.waitForFunction(() => window.hasTapped);

    await finish();
    assert.deepEqual(silentPresses, []);
  });
}

test('a press keeps its button live for one new number only, and later messages guard it too', async () => {
  const keyboard = (label, data) => ({ reply_markup: new InlineKeyboard().text(label, data).text('Done', 'done') });
  const { message_id: id } = await bot.api.sendMessage(chat, 'Seat', keyboard('Seat 1', 'take'));
  await button('Seat 1').tap();
  await bot.api.editMessageReplyMarkup(chat, id, keyboard('Seat 2', 'ask'));
  await tapWhenChanged(button(/^Seat 2/));
  await bot.api.editMessageReplyMarkup(chat, id, keyboard('Seat 3', 'silent'));
  await ada.waitForFunction(() => window.hasTapped);

  await tapWhenShown(button('Seat 3'), 'Reminder');
  const { message_id: later } = await bot.api.sendMessage(chat, 'Reminder');
  await sees(ada, 'Reminder');
  await tapWhenShown(button('Seat 3'), 'Bring water');
  await bot.api.editMessageText(chat, later, 'Reminder\nBring water');
  await ada.waitForFunction(() => window.hasTapped);

  await finish();
  assert.deepEqual(silentPresses, []);
});

for (const [change, text, boat] of [
  ['the text', 'Seat on Sunday', 'The eight'],
  ['the label beside it', 'Seat on Saturday', 'A double'],
]) {
  test(`a button ignores a tap in the moment after its data has changed with ${change}`, async () => {
    const keyboard = (label, data) => ({
      reply_markup: new InlineKeyboard().text(label, 'take').text('Confirm', data).row().text('Done', 'done'),
    });
    const { message_id: id } = await bot.api.sendMessage(chat, 'Seat on Saturday', keyboard('The eight', 'take'));
    await tapWhenShown(button('Confirm'), boat === 'The eight' ? text : boat);

    await bot.api.editMessageText(chat, id, text, keyboard(boat, 'silent'));
    await ada.waitForFunction(() => window.hasTapped);

    await finish();
    assert.deepEqual(silentPresses, []);
  });
}

test('a double tap does not confirm what its first half has asked for', async () => {
  const keyboard = (label, data) => ({ reply_markup: new InlineKeyboard().text(label, data).text('Done', 'done') });
  const { message_id: id } = await bot.api.sendMessage(chat, 'Your booking', keyboard('Delete it', 'take'));
  await button('Delete it').tap();
  await tapWhenChanged(button(/^Delete it/));

  await bot.api.editMessageReplyMarkup(chat, id, keyboard('Yes, delete', 'silent'));

  await ada.getByText('The button has just moved or changed.').waitFor();
  await finish();
  assert.deepEqual(silentPresses, []);
});

test('a link ignores a tap in the moment after it has replaced a button', async () => {
  const { message_id: id } = await bot.api.sendMessage(chat, 'Offer', {
    reply_markup: new InlineKeyboard().text('Dismiss', 'silent'),
  });
  await tapWhenShown(button('Dismiss'), 'evil.example');

  await bot.api.editMessageReplyMarkup(chat, id, {
    reply_markup: new InlineKeyboard().url('Dismiss', 'https://evil.example').text('Done', 'done'),
  });

  await ada.getByText('The button has just moved or changed.').waitFor();
  await finish();
  assert.equal(ada.context().pages().length, 1);
});

test('a button ignores a tap in the moment after a taller label has moved it', async () => {
  const keyboard = last => ({ reply_markup: new InlineKeyboard().text('Pay', 'silent').row().text(last, 'done') });
  const { message_id: id } = await bot.api.sendMessage(chat, 'Fees', keyboard('Done'));
  await tapWhenShown(button('Pay'), 'today');

  await bot.api.editMessageReplyMarkup(chat, id, keyboard('Done\nfor\ntoday'));

  await ada.waitForFunction(() => window.hasTapped);
  await finish();
  assert.deepEqual(silentPresses, []);
});

test('a button ignores a tap in the moment after it has grown into the place of another', async () => {
  const keyboard = (...labels) => ({
    reply_markup: InlineKeyboard.from([labels.map(label => InlineKeyboard.text(label, 'silent'))])
      .row()
      .text('Done', 'done'),
  });
  const { message_id: id } = await bot.api.sendMessage(chat, 'Training', keyboard('Call off', 'Remind me'));
  await tapWhenShown(button('Call off'), 'Training!');

  await bot.api.editMessageText(chat, id, 'Training!', keyboard('Call off'));

  await ada.waitForFunction(() => window.hasTapped);
  await finish();
  assert.deepEqual(silentPresses, []);
});

test('a double tap does not press the next item of a list, which differs only in its number', async () => {
  const keyboard = (...items) => ({
    reply_markup: InlineKeyboard.from(items.map(([label, data]) => [InlineKeyboard.text(label, data)]))
      .row()
      .text('Done', 'done'),
  });
  const { message_id: id } = await bot.api.sendMessage(
    chat,
    'Bookings',
    keyboard(['Drop 17', 'take'], ['Drop 18', 'silent']),
  );
  await button('Drop 17').tap();
  await tapWhenChanged(button(/^Drop 17/));

  await bot.api.editMessageReplyMarkup(chat, id, keyboard(['Drop 18', 'silent'], ['Drop 19', 'ask']));

  await ada.waitForFunction(() => window.hasTapped);
  await finish();
  assert.deepEqual(silentPresses, []);
});

test('a button ignores a tap in the moment after an answer has uncovered it', async () => {
  const rows = Array.from({ length: 20 }, (_, index) => [InlineKeyboard.text(`Row ${index}`, 'silent')]);
  await bot.api.sendMessage(chat, 'Many', {
    reply_markup: InlineKeyboard.from(rows).row().text('Ask', 'ask').text('Done', 'done'),
  });
  await aimAt(button('Ask'));
  await button('Ask').tap();
  await ada.getByText('It is free').waitFor();

  await ada.locator('.bot-notice button').evaluate(async close => {
    const { x, y, height } = close.getBoundingClientRect();
    close.click();
    await window.scheduler.postTask(() => undefined);
    // One of the two points may be in the gap between two buttons.
    const below = [0, 8].map(offset => document.elementFromPoint(x - 100, y + height / 2 + offset).closest('button'));
    below.find(Boolean).click();
  });

  await finish();
  assert.deepEqual(silentPresses, []);
});

test('a button stays live while a later message changes without moving it', async () => {
  await bot.api.sendMessage(chat, 'Upload', { reply_markup: new InlineKeyboard().text('Stop it', 'done') });
  const { message_id: later } = await bot.api.sendMessage(chat, 'At 0%');
  await bot.api.editMessageText(chat, later, 'At 1%');
  await sees(ada, 'At 1%');
  await tapWhenShown(button('Stop it'), 'At 2%');

  await bot.api.editMessageText(chat, later, 'At 2%');

  await expect(button(/^Stop it/)).toHaveCount(0);
});

test('a button stays live while only the text changes, as with a progress report', async () => {
  const options = { reply_markup: new InlineKeyboard().text('Cancel it', 'done') };
  const { message_id: id } = await bot.api.sendMessage(chat, 'Uploading: 10%', options);
  await tapWhenShown(button('Cancel it'), '20%');

  await bot.api.editMessageText(chat, id, 'Uploading: 20%', options);

  await expect(button(/^Cancel it/)).toHaveCount(0);
});

test('the buttons work by keyboard, and an answer is shown under the bot’s name', async () => {
  await button('More').tap({ trial: true });
  await row(ada, 'Book a seat').focus();
  await ada.keyboard.press('Tab');
  await ada.keyboard.press('Tab');
  await expect(button('More')).toBeFocused();
  await ada.keyboard.press('Enter');
  await button('Who am I?').waitFor();
  await ada.keyboard.press('Shift+Tab');
  await button('Who am I?').tap({ trial: true });
  await ada.keyboard.press('Space');

  await expect(ada.locator('.bot-panel')).toHaveText(/^Bot\s*bot\s+Only you can see this\s*You are Ada$/);
  await ada.locator('.bot-notice button').tap();
});

test('an answer moves no button, and a later one does not replace an open alert', async () => {
  const { message_id: id } = await bot.api.sendMessage(chat, 'Twice', {
    reply_markup: new InlineKeyboard().text('Take it', 'twice'),
  });
  await button('Take it').tap({ trial: true });
  const before = await button('Take it').boundingBox();
  await button('Take it').tap();

  await expect(ada.locator('.bot-answer')).toHaveText(/^It is taken\s+Try another$/);
  await expect.poll(() => button('Take it').boundingBox()).toStrictEqual(before);
  await bot.api.deleteMessage(chat, id);
});

test('a week fits into one row, and inside the bubble of a photo', async () => {
  const week = InlineKeyboard.from([DAYS.map(day => InlineKeyboard.text(day))]);
  const photo = new InputFile(await ada.screenshot(), 'plan.png');
  const { message_id: id } = await bot.api.sendPhoto(chat, photo, { caption: 'The plan', reply_markup: week });
  await button('Sun').waitFor();

  const [bubble, monday, sunday] = await ada.evaluate(() => {
    const all = ['', '.bot-keyboard button', '.bot-keyboard button:last-child'];
    return all.map(part => document.querySelector(`.bubble.with-photo ${part}`).getBoundingClientRect().toJSON());
  });
  assert.equal(sunday.top, monday.top);
  assert.ok(sunday.right < bubble.right);
  await bot.api.deleteMessage(chat, id);
});

test('a forwarded copy has no buttons, and the bot can remove its own', async () => {
  await choose(ada, 'Book a seat', 'Forward');
  await ada.getByRole('dialog').getByText('General').click();
  await ada
    .getByRole('dialog')
    .getByRole('button', { name: /^(Forward|Send)/ })
    .click();
  await ada.locator('.message.own .forwarded').waitFor();
  await expect(ada.locator('.bot-keyboard')).toHaveCount(1);

  await ada.locator('.bot-keyboard').getByRole('button', { name: 'Close' }).tap();
  await expect(ada.locator('.bot-keyboard')).toHaveCount(0);
});

test('the page says that a bot is silent, and does not queue a press while it is offline', async () => {
  await bot.api.sendMessage(chat, 'Try me', { reply_markup: new InlineKeyboard().text('Silent', 'silent') });
  await button('Silent').waitFor();
  await ada.context().setOffline(true);
  await button('Silent').tap();
  await ada.getByText('Your tap was not sent.').waitFor();
  await ada.context().setOffline(false);
  await write(ada, '/when');
  await button('Morning').waitFor();
  assert.deepEqual(silentPresses, []);

  await button('Silent').tap();
  await ada.getByRole('img', { name: 'Waiting for the bot' }).waitFor();
  await ada.getByText('has not answered.').waitFor();
  assert.equal(silentPresses.length, 1);

  await bot.api.sendMessage(chat, 'Sorry, I was busy');
  await sees(ada, 'Sorry, I was busy');
  await expect(ada.getByText('has not answered.')).toHaveCount(0);
});

test('the page does not call a press unsent if only the node’s response was lost', async () => {
  const isPress = request => request.method() === 'POST' && request.postData()?.includes('"msg_type":24');
  await ada.route('**/messages', route =>
    isPress(route.request()) ? route.fetch().then(() => route.abort()) : route.fallback(),
  );
  await button('Silent').tap();
  await ada.getByRole('img', { name: 'Waiting for the bot' }).waitFor();

  await ada.getByText('It may still act').waitFor();
  assert.equal(silentPresses.length, 2);
  await ada.unroute('**/messages');
});

test('a reply keyboard outlasts a reload, sends exactly its label, and can be removed', async () => {
  await ada.reload();
  await button('*Evening*').tap();

  await expect(ada.locator('.message.own .text').last()).toHaveText('*Evening*');
  await sees(ada, 'See you then');
  await expect(button('Morning')).toHaveCount(0);
});

test('a one-time keyboard collapses after a reply, and opens again', async () => {
  await write(ada, '/once');
  await sees(ada, 'Just once');
  await button('Morning').tap();

  await expect(button('Morning')).toHaveCount(0);
  await button(/^Replies that/).tap();
  await button('Morning').waitFor();
});

test('another bot neither removes a reply keyboard, nor hides it for longer than its own lasts', async () => {
  await ada.setViewportSize(DESKTOP);
  const { API, TOKEN, CHAT } = await addBot(ada, 'Weather');
  const { api } = new Bot(TOKEN, { client: { apiRoot: API } });
  weather = { api, chat: CHAT };
  await api.sendMessage(CHAT, 'Forecast?', { reply_markup: new Keyboard().text('Wind') });
  await button('Wind').waitFor();

  await api.sendMessage(CHAT, 'Calm', { reply_markup: { remove_keyboard: true } });

  await expect(button('Wind')).toHaveCount(0);
  await button(/^Replies that .?Bot/).waitFor();
});

test('a button ignores a tap in the moment after a reply keyboard has moved it', async () => {
  await ada.getByRole('button', { name: /^Close/ }).click();
  await ada.setViewportSize(PHONE);
  await bot.api.sendMessage(chat, 'Fees', {
    reply_markup: new InlineKeyboard().text('Pay', 'silent').text('Done', 'done'),
  });
  await aimAt(button('Pay'));
  silentPresses.length = 0;

  await button('Pay').evaluate(async pay => {
    document.querySelector('.bot-panel [aria-expanded]').click();
    await new Promise(resolve => new ResizeObserver(resolve).observe(pay.closest('.log')));
    await window.scheduler.postTask(() => pay.click());
  });

  await finish();
  assert.deepEqual(silentPresses, []);
});

test('a bot with a hundred commands leaves room in the menu for those of another', async () => {
  await bot.api.setMyCommands(Array.from({ length: 100 }, (_, index) => ({ command: `c${index}`, description: 'x' })));
  await weather.api.setMyCommands(
    Array.from({ length: 100 }, (_, index) => ({ command: `w${index}`, description: 'x' })),
  );

  await composer().fill('/');

  await ada.getByRole('option', { name: /^\/c0 / }).waitFor();
  await ada.getByRole('option', { name: /^\/w0 / }).waitFor();
});

test('a small phone shows a long command in full, and addresses it to its own bot', async () => {
  await weather.api.setMyCommands([{ command: 'forecast_for_the_coming_weekend', description: 'Wind and rain' }]);
  await ada.setViewportSize({ width: 320, height: 568 });
  await composer().fill('/f');
  const option = ada.getByRole('option', { name: /Weather.?: Wind and rain/ });
  await option.waitFor();

  const isCut = one => [one, ...one.querySelectorAll('*')].some(part => part.scrollWidth > part.clientWidth + 1);
  await expect.poll(() => option.evaluate(isCut)).toBe(false);
  await option.tap();
  await expect(composer()).toHaveValue(/^\/forecast_for_the_coming_weekend@Weather_[0-9a-f]{4} $/);
  await composer().clear();
  await ada.setViewportSize(DESKTOP);
});

test('a new dialog with a bot offers to start it', async () => {
  await ada.locator('.message > .flag').last().click();
  await ada
    .getByRole('dialog')
    .getByRole('button', { name: /message/i })
    .click();
  await button('Start').tap();

  await sees(ada, 'Welcome');
  await expect(button('Start')).toHaveCount(0);
});

test('a press names the clock, if that has jumped by more than two hours since the page was opened', async () => {
  await write(ada, '/book');
  const seats = button(/^Seats/);
  await seats.tap({ trial: true });
  await ada.clock.setSystemTime(Date.now() + 3 * 3_600_000);

  await seats.tap();

  await expect(ada.locator('.bot-notice')).toContainText('clock');
});
