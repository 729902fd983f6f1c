// What a member of a club does with a phone. The steps build on each other. Each reports the rows that it measures.
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { photo } from '../browser/test-media.mjs';
import { press } from '../browser/user.mjs';

const [TEXTS_OF_A_MONTH, TEXTS_OF_A_WEEK] = [2_800, 700];
const [ALBUMS, PHOTOS] = [3, 10];
/** A phone's list shows at least so many chats. */
const VISIBLE_CHATS = 8;
const [ROW, TEXT, SENT] = ['.chat-row', '.message .text', '.message:has([aria-label="Sent"])'];

async function newDevice({ club, phone, report }) {
  const last = await club.talk(TEXTS_OF_A_MONTH);
  await phone.switchOn();
  await phone.load();
  await press(phone.page, 'I’m already a member');
  await phone.page.getByText('Enter recovery words').click();
  await phone.page.getByLabel('Recovery words').fill(club.words);
  await phone.rests();
  const cost = await phone.startMeter();
  await press(phone.page, 'Restore account');
  report('new device: list with previews', await cost(await phone.shows(ROW, ...last.slice(0, VISIBLE_CHATS))));
  report('… all texts', await cost(await phone.rests()));
  await phone.switchOff();
}

async function coldOpen({ club, phone, report }) {
  const text = await club.say(club.rooms[0]);
  await phone.switchOn();
  const cost = await phone.startMeter();
  await phone.load();
  report('cold open: stored list', await cost(await phone.shows(ROW)));
  report('… a new text', await cost(await phone.shows(ROW, text)));
  await phone.rests();
}

const titleOf = (phone, title) => phone.page.locator('.chat-row-title').getByText(title, { exact: true });

async function openChat(phone, title) {
  if (await phone.page.locator('.message').count()) await press(phone.page, /^Back/);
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

async function sending({ club, phone, report }) {
  for (const [name, title] of [
    ['dialog', 'Rower 1'],
    ['group of 50', 'Crew 1'],
    ['whole club', 'Regatta'],
  ]) {
    await openChat(phone, title);
    report(`tap to sent, ${name}: first`, await send(phone));
    report('… next', await send(phone));
  }
  const cost = await phone.startMeter();
  report('sender to reader', await cost(await phone.shows(TEXT, await club.say(club.rooms[0]))));
}

async function idling({ phone, report }) {
  if (phone.link.countsTrips) return;
  await phone.rests();
  const cost = await phone.startMeter();
  await sleep(60_000);
  report('an idle minute, group open', await cost(Date.now()));
}

async function joining({ joinLink, phone, newcomer, report }) {
  await newcomer.switchOn();
  let cost = await newcomer.startMeter();
  await newcomer.load(new URL(joinLink).hash);
  report('link, until "Join" shows', await cost(await newcomer.shows('button', 'Join')));
  await newcomer.page.getByLabel('Your name').fill('Nora');
  await newcomer.rests();
  cost = await newcomer.startMeter();
  await newcomer.page.keyboard.press('Enter');
  report('"Join", until one can write', await cost(await newcomer.shows('[aria-label="Message"]')));
  report('… with the background work', await cost(await newcomer.rests()));
  report('tap to sent, after that join', await send(phone));
  await phone.switchOff();
}

async function photos({ phone, newcomer, report }) {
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
  report('… all', await cost(await phone.rests()));
  await phone.switchOff();
}

async function weekAway({ club, phone, report, floorScript }) {
  const last = await club.talk(TEXTS_OF_A_WEEK);
  await phone.switchOn();
  const cost = await phone.startMeter();
  await phone.load();
  report('a week away: newest texts', await cost(await phone.shows(ROW, ...last.slice(0, VISIBLE_CHATS))));
  report(`… all ${TEXTS_OF_A_WEEK}`, await cost(await phone.rests()));

  const sample = await club.sample();
  await phone.page.goto('about:blank');
  await phone.page.addScriptTag({ path: floorScript });
  await phone.page.evaluate(input => (window.input = input), [sample, Object.fromEntries(club.keys)]);
  const verifyAndOpen = () => window.floor.verifyAndOpen(...window.input);
  // The first round only lets the browser compile the code.
  await phone.cpuOf(verifyAndOpen);
  const cpuSeconds = ((await phone.cpuOf(verifyAndOpen)) * TEXTS_OF_A_WEEK) / sample.length;
  report('… only verifying and decrypting them', { cpuSeconds });
  await phone.switchOff();
}

/** The CPU seconds of a node's threads, apart from those that compile its code. */
function cpuOfNode(pid) {
  const read = (thread, name) => readFileSync(`/proc/${pid}/task/${thread}/${name}`, 'utf8');
  const threads = readdirSync(`/proc/${pid}/task`).filter(thread => !read(thread, 'comm').includes('Compiler'));
  return threads.reduce((sum, thread) => sum + parseInt(read(thread, 'schedstat')) / 1e9, 0);
}

async function everybodyReads({ club, phone, pid, report }) {
  if (phone.link.countsTrips) return;
  const rounds = [];
  for (let i = 0; i < 9; i++) rounds.push(await club.readByAll(() => cpuOfNode(pid)));
  // The first rounds only let the node compile its code.
  const { events, ...cost } = rounds.slice(-3).sort((a, b) => a.cpuSeconds - b.cpuSeconds)[1];
  report('the node: one text that all read', { ...cost, requests: `${events} events` });
}

export const STEPS = [newDevice, coldOpen, sending, idling, joining, photos, weekAway, everybodyReads];
