// What a member of a club does with a phone. Each step reports the rows that it measures.
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { photo } from '../browser/support/test-media.mjs';
import { press } from '../browser/support/user.mjs';

const [TEXTS_OF_A_YEAR, TEXTS_OF_A_MONTH, TEXTS_OF_A_WEEK] = [9_000, 2_800, 700];
const TEXTS_OF_AN_HOUR = 5;
const WITHOUT_KEY = 60;
const MINUTE_MS = 60_000;
const [ALBUMS, PHOTOS] = [3, 10];
/** A phone's list shows at least so many chats. */
const VISIBLE_CHATS = 8;
/** So many texts fill more than a screen. */
const PAGE = 20;
const [FIELD, SEND] = ['[aria-label="Message"]', 'button[aria-label="Send"]'];
const [ROW, TEXT, SENT] = ['.chat-row', '.message .text', '.message:has([aria-label="Sent"])'];

export const PUSH_HOST = 'push.invalid';

/** Returns the meter, which starts with the last tap. */
async function logIn(phone, club) {
  await phone.switchOn();
  await phone.load();
  await press(phone.page, 'I’m already a member');
  await press(phone.page, 'Other ways to log in');
  await phone.page.getByText('Enter recovery words').click();
  await phone.page.getByLabel('Recovery words').fill(club.words);
  await phone.rests();
  const cost = await phone.startMeter();
  await press(phone.page, 'Restore account');
  return cost;
}

async function newDevice({ club, phone, scale, report }) {
  const last = await club.talk(TEXTS_OF_A_MONTH * scale);
  const cost = await logIn(phone, club);
  report('new device: list with previews', await cost(await phone.shows(ROW, ...last.slice(0, VISIBLE_CHATS))));
  await phone.rests();
  await phone.switchOff();
  await club.subscribeToPushes(`https://${PUSH_HOST}/phone`);
}

/** Leaves the phone switched off, with all chats read and stored. */
async function upToDate({ club, phone }) {
  await club.markAllRead();
  await start(phone);
  await phone.switchOff();
}

/** Somebody writes, and the closed page gets the push. */
async function notified({ club, phone }, room) {
  const text = await club.say(room);
  await club.awaitPush(room);
  const { notification, cost } = await phone.push();
  if (!notification) throw new Error('the push has shown no notification');
  return { text, cost };
}

async function tap(scene) {
  const { club, phone, report } = scene;
  const [crew] = club.rooms.slice(1);
  await upToDate(scene);
  const pushed = await notified(scene, crew);
  report('one push', pushed.cost);
  await phone.switchOn();
  await phone.tap(crew.chat.id);
  const cost = await phone.startMeter();
  await phone.load();
  report('a tap on a notification, until its text shows', await cost(await phone.shows(TEXT, pushed.text)));
  await phone.switchOff();
}

async function afterAnHour(scene) {
  const { club, phone, report } = scene;
  await upToDate(scene);
  const texts = [];
  for (const room of club.rooms.slice(0, TEXTS_OF_AN_HOUR)) texts.push((await notified(scene, room)).text);
  await phone.switchOn();
  const cost = await phone.startMeter();
  await phone.load();
  report(`opening after an hour, ${texts.length} pushed texts`, await cost(await phone.shows(ROW, ...texts)));
  await phone.switchOff();
}

async function openingChat({ club, phone, report }) {
  await club.markAllRead();
  await start(phone);
  const row = await titleOf(phone, 'Crew 1').elementHandle();
  const cost = await phone.startMeter();
  const shown = phone.shows(TEXT, club.rooms[1].texts.at(-1));
  await row.evaluate(element => element.click());
  report('opening a chat', await cost(await shown));
  await phone.switchOff();
}

async function coldOpen({ club, phone, report }) {
  const text = await club.say(club.rooms[0]);
  await phone.switchOn();
  const cost = await phone.startMeter();
  await phone.load();
  report('opening without pushes: stored list', await cost(await phone.shows(ROW)));
  report('… a new text', await cost(await phone.shows(ROW, text)));
  await phone.rests();
}

const titleOf = (phone, title) => phone.page.locator('.chat-row-title').getByText(title, { exact: true });

/** Starts the page, and lets it come to rest. Returns the cost until the list shows. */
async function start(phone) {
  await phone.switchOn();
  const cost = await phone.startMeter();
  await phone.load();
  const untilList = await cost(await phone.shows(ROW));
  await phone.rests();
  return untilList;
}

async function openChat(phone, title) {
  if (!phone.isOn) await start(phone);
  if (await phone.page.locator(FIELD).count()) await press(phone.page, /^Back/);
  await titleOf(phone, title).click();
  await phone.rests();
}

let sent = 0;

async function send(phone) {
  const text = `Answer ${++sent}.`;
  await phone.page.getByRole('textbox', { name: 'Message', exact: true }).fill(text);
  await phone.rests();
  const cost = await phone.startMeter();
  await phone.page.getByRole('button', { name: 'Send', exact: true }).dispatchEvent('click');
  return cost(await phone.shows(SENT, text));
}

/** Types a text as soon as that is possible, and taps without a pause. Returns the time at which it is sent. */
async function sendAtOnce(phone) {
  const text = `Answer ${++sent}.`;
  await phone.page.evaluate(
    async ([field, button, typed]) => {
      await window.shows(field, ['']);
      document.querySelector(field).focus();
      document.execCommand('insertText', false, typed);
      await window.shows(`${button}:enabled`, ['']);
      document.querySelector(button).click();
    },
    [FIELD, SEND, text],
  );
  return phone.shows(SENT, text);
}

async function removal({ club, phone, report }) {
  await openChat(phone, 'Regatta');
  const remove = async () => {
    await club.removeMember();
    await phone.rests();
  };
  await remove();
  const cost = await phone.startMeter();
  report('first text after a removal: typed and tapped at once', await cost(await sendAtOnce(phone)));
  await remove();
  report('… tap to sent, after a pause', await send(phone));
}

async function withoutKeys({ club, phone, report }) {
  await club.addGroupWithoutKeys('Patrons', WITHOUT_KEY);
  await openChat(phone, 'Patrons');
  await send(phone);
  await sleep(MINUTE_MS);
  report(`tap to sent after an idle minute, ${WITHOUT_KEY} members without a key`, await send(phone));
}

async function sending({ club, phone, report }) {
  for (const [name, title] of [
    ['dialog', 'Rower 1'],
    ['group of 50', 'Crew 1'],
    ['whole club', 'Regatta'],
  ]) {
    await openChat(phone, title);
    report(`tap to sent, ${name}: first`, await send(phone));
    report(`… ${name}: next`, await send(phone));
  }
  const cost = await phone.startMeter();
  report('sender to reader', await cost(await phone.shows(TEXT, await club.say(club.rooms[0]))));
}

async function idling({ phone, report }) {
  if (phone.link.countsTrips || phone.isSlowed) return;
  await openChat(phone, 'Regatta');
  const cost = await phone.startMeter();
  await sleep(MINUTE_MS);
  report('an idle minute, group open', await cost(Date.now()));
}

async function joining({ joinLink, phone, newcomer, report }) {
  // With nobody online, the newcomer has to make a key.
  await phone.switchOff();
  await newcomer.switchOn();
  let cost = await newcomer.startMeter();
  await newcomer.load(new URL(joinLink).hash);
  report('link, until "Join" shows', await cost(await newcomer.shows('button', 'Join')));
  await newcomer.page.getByLabel('Your name').fill('Nora');
  await newcomer.rests();
  cost = await newcomer.startMeter();
  const firstText = sendAtOnce(newcomer);
  await newcomer.page.keyboard.press('Enter');
  report('"Join", until one can write', await cost(await newcomer.shows(FIELD)));
  report('… until the first text is sent', await cost(await firstText));
  await newcomer.rests();
  await openChat(phone, 'Regatta');
  report('tap to sent, after that join', await send(phone));
  await phone.switchOff();
}

async function photos({ phone, newcomer, report }) {
  if (!newcomer.isOn) throw new Error('the step "photos" needs the step "joining"');
  const file = await photo(newcomer.page);
  for (let album = 1; album <= ALBUMS; album++) {
    await newcomer.page.locator('input[type=file]').setInputFiles(Array(PHOTOS).fill(file));
    await newcomer.page
      .locator('.attached-photo img')
      .nth(PHOTOS - 1)
      .waitFor();
    const cost = await send(newcomer);
    if (album === ALBUMS) report(`send ${PHOTOS} photos`, cost);
  }
  await newcomer.switchOff();

  await phone.switchOn();
  const cost = await phone.startMeter();
  await phone.load();
  await titleOf(phone, 'Regatta').click();
  report(`cold open, ${ALBUMS * PHOTOS} new photos: the first`, await cost(await phone.shows('.photo-open img')));
  await phone.rests();
  await phone.switchOff();
}

async function weekAway(scene) {
  const { club, phone, report } = scene;
  await upToDate(scene);
  const last = await club.talk(TEXTS_OF_A_WEEK);
  await phone.switchOn();
  const cost = await phone.startMeter();
  await phone.load();
  const shown = await phone.shows(ROW, ...last.slice(0, VISIBLE_CHATS));
  report('a week away, until the newest texts show', await cost(shown));
  await phone.rests();
  await phone.switchOff();
}

/** The CPU seconds of a node's threads, apart from those that compile its code. */
function cpuOfNode(pid) {
  const read = (thread, name) => readFileSync(`/proc/${pid}/task/${thread}/${name}`, 'utf8');
  const threads = readdirSync(`/proc/${pid}/task`).filter(thread => !read(thread, 'comm').includes('Compiler'));
  return threads.reduce((sum, thread) => sum + parseInt(read(thread, 'schedstat')) / 1e9, 0);
}

async function everybodyReads({ club, phone, pid, report }) {
  if (phone.link.countsTrips || phone.isSlowed) return;
  const rounds = [];
  for (let i = 0; i < 9; i++) rounds.push(await club.readByAll(() => cpuOfNode(pid)));
  // The first rounds only let the node compile its code.
  const { events, ...cost } = rounds.slice(-3).sort((a, b) => a.cpuSeconds - b.cpuSeconds)[1];
  report('the node: one text that all read', { ...cost, requests: `${events} events` });
}

async function thirdYear({ club, phone, scale, report }) {
  const last = await club.age(TEXTS_OF_A_YEAR * scale);
  const cost = await logIn(phone, club);
  report(
    'new device in year 3: list with previews',
    await cost(await phone.shows(ROW, ...last.slice(0, VISIBLE_CHATS))),
  );
  await titleOf(phone, 'Regatta').dispatchEvent('click');
  report('… and the newest page of a chat', await cost(await phone.shows(TEXT, ...club.rooms[0].texts.slice(-PAGE))));
  await phone.rests();
}

async function missingKey({ club, phone, report }) {
  report('a start in year 3', await start(phone));
  await club.sayWithLostKey();
  await phone.rests();
  report('… with a text whose key is missing for good', await start(phone));
}

/** The steps that people feel most often. They are repeated, and their medians are reported. */
export const DAILY = [tap, afterAnHour, openingChat, weekAway];

/** Each scenario has a club of its own. Its first step logs the user in, and the others need that. */
export const SCENARIOS = [
  [newDevice, ...DAILY, coldOpen, sending, idling, joining, photos, removal, withoutKeys, everybodyReads],
  [thirdYear, missingKey],
];
