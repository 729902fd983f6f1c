// A person on a phone uses the buttons of a grammY bot, which gets its updates by webhook.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { Menu } from '@grammyjs/menu';
import { Bot, InlineKeyboard, InputFile, Keyboard, webhookCallback } from 'grammy';
import { DESKTOP, PHONE } from '../support/browser.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { addBot, firstAdmin } from '../support/gateway.mjs';
import { choose, press, row, sees, write } from '../support/user.mjs';

story();

const SECRET = 'only-the-gateway';
const DAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];

const server = createServer();
test.afterAll(() => server.close().closeAllConnections());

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
  program.callbackQuery('twice', async context => {
    await context.answerCallbackQuery({ text: 'It is taken', show_alert: true });
    await ada.getByText('It is taken').waitFor();
    await context.answerCallbackQuery('Try another');
  });
  return program;
}

const button = name => ada.getByRole('button', { name, exact: true });
const composer = () => ada.getByRole('textbox', { name: 'Message', exact: true });

test('a slash lists the commands, and Enter sends a complete one', async ({ browser, nodes }) => {
  ada = await firstAdmin(browser, nodes, { hasTouch: true });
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

test('each tap is a press, the bot edits its keyboard, and a link shows its host', async () => {
  await button('Seats: 0').tap();
  await button('Seats: 1').tap();

  await button('Seats: 2').waitFor();
  await expect(ada.getByRole('link', { name: 'Rules club.example' })).toHaveAttribute(
    'href',
    'https://club.example/rules',
  );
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

test('a bot with a hundred commands leaves room in the menu for those of another', async () => {
  await ada.getByRole('button', { name: /^Close/ }).click();
  await ada.setViewportSize(PHONE);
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
  await row(ada, 'Just once').locator('.flag').click();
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
