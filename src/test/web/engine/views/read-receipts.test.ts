/** Who has read a message in a group, and when the sender's device asks for that. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { forEachConcurrently } from 'engine/base/lists';
import { readContent } from 'engine/protocol/records';
import type { Api } from 'engine/sync/node/api';
import { Poller } from 'engine/views/chat/poller';
import { FAST_POLL_MS } from 'engine/views/chat/receipts';
import type { Chat, ChatId } from 'model';
import { joinedApi } from '../../support/crowd';
import { publishBot } from '../../support/dialogs';
import { ManualEnvironment } from '../../support/environment';
import {
  admin,
  allRecords,
  colleague,
  intercept,
  networkLink,
  node,
  rogue,
  withoutAdmin,
} from '../../support/key-stories';
import { addressOf, closeAll, environmentOf, openGroup, rowOf, say, texts } from '../../support/people';
import { apiOf, changeKey, follow } from '../../support/private-network';
import { sizeOf } from '../../support/size.mjs';
import { eventually, idle, until } from '../../support/wait.mjs';

after(closeAll);

const NEWS = 'Training is cancelled';

async function markRead(id: ChatId, ...readers: Api[]): Promise<void> {
  const position = (await allRecords(id))[0]!.hlc;
  await forEachConcurrently(readers, 8, async api => {
    await api.write(
      await api.prepare('POST', `/groups/${id}/messages/read`, { position }, 'read', readContent(id, position)),
    );
  });
}

async function announce(id: ChatId): Promise<Chat> {
  const chat = await openGroup(admin, id);
  await say(chat, NEWS);
  return chat;
}

const newsIn = (chat: Chat) => chat.messages.value[texts(chat).indexOf(NEWS)]!;
const ticksInList = (id: ChatId) => rowOf(admin, id)!.last!.delivery?.state;
const shows = (chat: Chat, count: number, ...names: string[]) =>
  eventually(() => {
    const { read, unconfirmed } = chat.readersOf(newsIn(chat).id)!;
    assert.deepEqual([read.length, unconfirmed.map(({ name }) => name).sort()], [count, names]);
    assert.equal(newsIn(chat).delivery!.state, names.length > 0 ? 'sent' : 'read');
  });

for (const kind of ['group', 'channel'] as const)
  test(`two ticks in a ${kind} need everybody but bots, later members and those who have gone`, async () => {
    const [ben, cem, dan, eve, late] = [
      await rogue('Ben'),
      await rogue('Cem'),
      await rogue('Dan'),
      await rogue('Eve'),
      await rogue('Late'),
    ];
    const bot = await joinedApi(await networkLink());
    await publishBot(bot);
    const id = await admin.groups.create(kind, 'Crew', [
      ben.address,
      cem.address,
      dan.address,
      eve.address,
      bot.signer.address,
    ]);
    const chat = await announce(id);
    await shows(chat, 0, 'Ben', 'Cem', 'Dan', 'Eve');

    await admin.groups.add(id, [late.address]);
    await markRead(id, ben.api, bot, late.api);
    await admin.groups.remove(id, dan.address);
    await (await admin.admin()).remove(eve.address);
    await shows(chat, 1, 'Cem');
    assert.equal(ticksInList(id), 'sent');

    await withoutAdmin(async () => undefined);
    await markRead(id, cem.api);
    await until(() => ticksInList(id) === 'read', 'two ticks while the chat is closed');
    await withoutAdmin(async () => undefined);
    assert.equal(ticksInList(id), 'read');
    await shows(await openGroup(admin, id), 2);
  });

test('a person with a new key counts once, and keeps the receipt of the old key', async () => {
  const kim = await colleague('Kim');
  const id = await admin.listed.create('group', 'Juniors', true);
  await kim.listed.join(id);
  const chat = await announce(id);
  await markRead(id, await apiOf(kim, node));
  await shows(chat, 1);

  await changeKey(kim, admin);

  await eventually(() =>
    assert.deepEqual(
      chat.readersOf(newsIn(chat).id)?.read.map(({ address }) => address),
      [addressOf(kim)],
    ),
  );
});

test('positions are fetched only while the sender looks and somebody is missing', async context => {
  const [ida, tom] = [await colleague('Ida'), await rogue('Tom')];
  const id = await admin.groups.create('group', 'Crew', [addressOf(ida), tom.address]);
  const chat = await openGroup(admin, id);
  const [clock, timers] = [environmentOf(admin), new ManualEnvironment()];
  const { after: later } = clock;
  context.mock.method(clock, 'after', (ms: number, run: () => void) =>
    ([FAST_POLL_MS, 2 * FAST_POLL_MS].includes(ms) ? timers.after : later)(ms, run),
  );
  let [fetches, isMalformed] = [0, false];
  intercept(context, addressOf(admin), async ({ path }, send) => {
    if (!path.includes(`${id}/members`)) return send();
    fetches++;
    return isMalformed ? Response.json({ members: 7 }) : send();
  });
  const fetchesAfter = async (ms: number) => (timers.advance(ms), await idle(admin), fetches);

  const stop = chat.watchReaders();
  await say(chat, NEWS);
  assert.equal(await fetchesAfter(FAST_POLL_MS), 0);

  await say(await openGroup(ida, id), 'Pity');
  await until(() => texts(chat).includes('Pity'), 'the reply');
  await markRead(id, await apiOf(ida, node));
  assert.equal(await fetchesAfter(FAST_POLL_MS), 1);
  await shows(chat, 1, 'Tom');

  stop();
  await markRead(id, tom.api);
  assert.equal(await fetchesAfter(2 * FAST_POLL_MS), 1);

  isMalformed = true;
  context.after(chat.watchReaders(newsIn(chat).id));
  assert.equal(await fetchesAfter(0), 2);
  isMalformed = false;
  assert.equal(await fetchesAfter(FAST_POLL_MS), 3);
  await shows(chat, 2);
  assert.equal(await fetchesAfter(2 * FAST_POLL_MS), 3);
});

test('polls back off, and steady activity does not postpone them', async () => {
  const [env, times]: [ManualEnvironment, number[]] = [new ManualEnvironment(), []];
  let running: Promise<unknown> | undefined;
  const poller = new Poller(
    { env, background: work => void (running = work) },
    async () => void times.push(env.now()),
    2,
    8,
  );

  while (env.now() < 27) {
    if (env.now() >= 23) poller.restart(2);
    env.advance(1);
    await running;
  }

  assert.deepEqual(times, [2, 6, 14, 22, 25, 27]);
});

test('all readers count in a group with more members than stored positions', async () => {
  const id = await admin.listed.create('channel', 'News', true);
  const size = sizeOf(260, 999);
  const link = await admin.links.forNetwork({ uses: size });
  const readers: Api[] = [];
  await withoutAdmin(() =>
    forEachConcurrently([...Array(size).keys()], 8, async () => {
      const api = await joinedApi(link);
      await api.post(`/network/groups/${id}/join`, {});
      readers.push(api);
    }),
  );
  const chat = await announce(id);

  await markRead(id, ...readers.slice(1));
  const stop = chat.watchReaders();
  await shows(chat, size - 1, '');
  stop();
  await markRead(id, readers[0]!);
  chat.watchReaders();

  await shows(chat, size);
  await until(() => ticksInList(id) === 'read', 'two ticks in the list');
});

test('a person who has not read stays missing through a lock-out, and after being added again', async context => {
  const [uma, lea] = [await colleague('Uma'), await rogue('Lea')];
  const id = await admin.groups.create('group', 'Seniors', [addressOf(uma), lea.address]);
  const chat = await announce(id);
  context.after(chat.watchReaders());
  await markRead(id, lea.api);
  await admin.groups.remove(id, addressOf(uma));
  await until(() => ticksInList(id) === 'read', 'two ticks');

  await admin.groups.add(id, [addressOf(uma)]);
  await shows(chat, 1, 'Uma');
  await until(() => ticksInList(id) === 'sent', 'one tick');

  await uma.lostDevice.lockOut();
  await idle(admin);
  await shows(chat, 1, 'Uma');
  await follow(uma, await (await admin.admin()).replace(addressOf(uma)));
  await idle(admin);
  await shows(chat, 1, 'Uma');
});
