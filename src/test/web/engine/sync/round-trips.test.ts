/**
 * What the usual steps of a member cost. A proxy holds all requests, and a test lets those of one round trip pass
 * together. So a step that needs another request, or needs them one after the other, never ends.
 */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, beforeEach, test } from 'node:test';
import { forEachConcurrently } from 'engine/base/lists';
import { Device } from 'engine/device';
import { AccountActions } from 'engine/features/actions/account';
import { hlcAt, pathOf, readContent } from 'engine/protocol/records';
import type { Chat, Parley } from 'model';
import { Club } from '../../benchmark/club';
import { joinAll } from '../../support/crowd';
import { env } from '../../support/environment';
import { Node, privateNetwork } from '../../support/nodes.mjs';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  deviceConnected,
  localNode,
  openGroup,
  person,
  previewIn,
  say,
  texts,
} from '../../support/people';
import { codeOf, newcomer } from '../../support/private-network';
import { startProxy } from '../../support/proxy';
import { idle, until } from '../../support/wait.mjs';

const [GROUPS, DIALOGS] = [5, 25];
const [NODE, EVENTS, NETWORK, LIST] = [/^GET \/node$/, /^GET \/events/, /^GET \/network$/, /^GET \/conversations/];
const [OPS, GRANTS, SUCCESSORS] = [/^GET .*\/ops\?/, /^GET .*\/messages\?to=/, /^GET \/network\/successors/];
const [NEWEST, IDENTITIES, POST] = [/^GET .*\/messages\?limit/, /^POST \/identities/, /^POST \/groups.*\/messages$/];
const times = (count: number, request: RegExp): RegExp[] => Array(count).fill(request);

const [node] = await privateNetwork(new Node('club'));
let held: { line: string; pass: () => void }[] | undefined;
const proxy = await startProxy(
  node!.plainUrl,
  ({ method, url }) =>
    held !== undefined && new Promise(resolve => held!.push({ line: `${method} ${url}`, pass: () => resolve(false) })),
);

const hold = (): void => void (held = []);

function passAll(): void {
  held?.forEach(({ pass }) => pass());
  held = undefined;
}

/** Waits until these requests are all there, and lets only them pass. */
async function roundTrip(...requests: RegExp[]): Promise<void> {
  const found = await until(
    () => {
      const left = [...held!];
      const taken = requests.map(request => left.splice(left.findIndex(({ line }) => request.test(line)) >>> 0, 1)[0]);
      return taken.every(Boolean) && taken;
    },
    `the requests ${[...new Set(requests)]}`,
  );
  held = held!.filter(one => !found.includes(one));
  for (const one of found) one!.pass();
}

let club: Club, group: string, link: string, ada: Parley;

const showsAll = (previews: readonly string[]): Promise<unknown> =>
  until(() => club.rooms.every(({ chat }, i) => previewIn(ada, chat.id) === previews[i]), 'all previews');

async function firstScreen(): Promise<Parley> {
  const one = await browser(proxy.url);
  await until(() => one.access.value, 'the first screen');
  return one;
}

before(async () => {
  const admin = await newcomer('Olga', { url: node!.firstLink });
  group = await admin.groups.create('group', 'Regatta', []);
  link = (await admin.links.forGroup(group)).url!;
  await closeTabs(admin);
  club = await Club.fill(link, group, DIALOGS + 1);
});
beforeEach(passAll);
after(async () => {
  passAll();
  await closeAll();
  proxy.close();
});

test('a new device shows its list with previews after 6 round trips', async () => {
  const newest = await club.talk(0);
  ada = await firstScreen();
  hold();

  const restored = ada.account.startWithWords(club.words);
  await roundTrip(NODE);
  await roundTrip(/^GET \/identity\//);
  await restored;
  await roundTrip(NODE);
  await roundTrip(EVENTS, NETWORK);
  await roundTrip(LIST, SUCCESSORS, OPS);
  await roundTrip(...times(GROUPS, OPS), ...times(GROUPS + DIALOGS, GRANTS));

  await showsAll(newest);
});

/** Closes the page, lets something happen, and opens the page while all requests are held. */
async function away<T>(meanwhile: () => Promise<T>): Promise<T> {
  await connected(ada);
  await until(() => !ada.backfill.fetching.value, 'all messages');
  await closeTabs(ada);
  const result = await meanwhile();
  hold();
  ada = await browser(proxy.url, databaseOf(ada));
  return result;
}

test('a page that is opened shows its stored list at once, and a new text after 1 round trip', async () => {
  const before = previewIn(ada, group);
  const text = await away(() => club.say(club.rooms[0]!));
  assert.equal(previewIn(ada, group), before);

  await roundTrip(NODE, EVENTS);

  await until(() => previewIn(ada, group) === text, 'the new text');
});

test('after a long absence the newest texts, under new keys, show after 3 round trips', async () => {
  const newest = await away(() => club.talk(250));

  await roundTrip(NODE, EVENTS);
  await roundTrip(LIST);
  await roundTrip(...times(GROUPS + DIALOGS, GRANTS));

  await showsAll(newest);
});

async function sendInOneTrip(chat: Chat, text: string): Promise<void> {
  await idle(ada);
  hold();
  await Promise.all([say(chat, text), roundTrip(/^POST .*\/messages$/)]);
  passAll();
}

test('the first text after loading the page takes 1 round trip', async () => {
  await connected(ada);

  await sendInOneTrip(await openGroup(ada, group), 'Count me in');
});

test('a text takes 1 round trip although somebody has joined the network', async () => {
  const crew = await openGroup(ada, club.rooms[1]!.chat.id);
  const people = ada.network.value!.people;
  await joinAll(link, 1);
  await until(() => ada.network.value!.people > people, 'the newcomer');

  crew.typed();

  await sendInOneTrip(crew, 'Welcome');
});

test('after a long absence the open chat shows that a text was read meanwhile', async () => {
  const { chat, members } = club.rooms[2]!;
  const crew = await openGroup(ada, chat.id);
  crew.watchReaders();
  await say(crew, 'Who has the key?');
  await idle(ada);
  proxy.setConnected(false);
  const [{ api }, position] = [members[1]!, hlcAt(Date.now() + 1_000)];
  await api.write(
    await api.prepare('POST', `${pathOf(chat)}/messages/read`, { position }, 'read', readContent(chat.id, position)),
  );
  await forEachConcurrently(Array(210).fill(club.rooms[3]), 8, async room => void (await club.say(room)));

  proxy.setConnected(true);

  await until(() => crew.readersOf(crew.messages.value.at(-1)!.id)?.read.length, 'the reader');
});

test('a chat that is open during a long absence goes on at its first unread text, without a gap', async () => {
  const room = club.rooms[4]!;
  const crew = await openGroup(ada, room.chat.id);
  await say(crew, 'Back soon');
  crew.markRead(crew.messages.value.at(-1)!.id);
  await idle(ada);
  proxy.setConnected(false);
  const first = await club.say(room);
  await forEachConcurrently(Array(210).fill(room), 8, async () => void (await club.say(room)));

  proxy.setConnected(true);

  await until(() => texts(crew).at(-1) !== 'Back soon', 'new texts');
  await idle(ada);
  const next = texts(crew).indexOf('Back soon') + 1;
  assert.deepEqual(
    [texts(crew)[next], crew.firstUnread, crew.later.value],
    [first, crew.messages.value[next]!.id, true],
  );
});

test('a text under a new key takes 3 round trips, even if it is sent at once', async () => {
  const chat = await openGroup(ada, group);
  await idle(ada);
  hold();

  chat.typed();
  const sent = say(chat, 'Welcome to the regatta');
  await roundTrip(OPS, OPS, SUCCESSORS, NEWEST, IDENTITIES);
  await roundTrip(POST, POST);
  await roundTrip(POST);

  await sent;
});

test('a newcomer can write 4 round trips after "Join", and is live after 5', async () => {
  const nora = await firstScreen();
  await nora.joining.look(codeOf({ url: link }));
  await idle(ada);
  await closeTabs(ada);
  hold();

  const joined = nora.joining.join(codeOf({ url: link }), 'Nora');
  await roundTrip(NODE, /^GET \/invitation/);
  await roundTrip(/^POST \/join/);
  await roundTrip(NODE, NODE);
  await roundTrip(NETWORK, NETWORK, OPS, EVENTS, /^GET \/identity\//);
  assert.equal(await joined, group);

  await roundTrip(NETWORK, /^PUT \/identity/);
  await until(() => nora.connection.value.state === 'live', 'the connection');
});

test('concurrent lookups download an identity only once', async context => {
  const ben = addressOf(await person('Ben'));
  const device = await Device.open(env, randomUUID(), new URL(localNode), () => undefined);
  context.after(() => device.remove());
  await new AccountActions(device).start('Nora');
  await deviceConnected(device);
  const { people, session } = device.user.value!;
  const posts = context.mock.method(session.api, 'post').mock;

  await Promise.all([people.askAll([ben]), people.askAll([ben]), people.refresh([ben])]);

  const downloaded = posts.calls.flatMap(
    ({ arguments: [, body] }) => (body as { addresses?: string[] }).addresses ?? [],
  );
  assert.deepEqual(downloaded, [ben]);
});
