/** The service worker sends the outbox of a closed web client to a real node. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { after, test, type TestContext } from 'node:test';
import { deleteDB, openDB } from 'idb';
import { unbase64 } from 'engine/base/bytes';
import { HOUR } from 'engine/base/time';
import { parse } from 'engine/protocol/e2ee/sealed';
import { pathOf } from 'engine/protocol/records';
import type { WireMessage } from 'engine/protocol/wire';
import { VERSION } from 'engine/store/schema';
import type { Chat, Draft } from 'model';
import { SyncHandler } from '../../../../main/web/src/ui/widgets/notifications/sync-handler';
import { TestEnvironment } from '../../support/environment';
import {
  fileProxy,
  fileWith,
  loaded,
  messageWith,
  newFile,
  pattern,
  refuse,
  reloaded,
  SLICE,
  talk,
} from '../../support/files';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  editDocuments,
  localNode,
  openGroup,
  person,
  say,
  storedIn,
  texts,
} from '../../support/people';
import { apiOf } from '../../support/private-network';
import { idle, until } from '../../support/wait.mjs';
import { WebLocks } from '../../support/web-locks';
import { TEXT } from 'engine/protocol/content';

const locks = new WebLocks();
Object.defineProperty(globalThis, 'navigator', { value: { locks, languages: ['en'], userAgent: '' } });
Object.assign(globalThis, {
  Notification: { permission: 'granted' },
  caches: { match: async () => undefined, delete: async () => false },
});
after(closeAll);

const isSend = ({ method, url }: IncomingMessage): boolean => method === 'POST' && /\/messages(\?|$)/.test(url!);

function workerFor(database: string, node = localNode) {
  const env = new TestEnvironment();
  const shown: string[] = [];
  const showNotification = async (title: string, options?: NotificationOptions) =>
    void shown.push(`${title} ${options?.tag}`);
  const handler = new SyncHandler(env, { showNotification }, new URL(node), async () => false, database);
  return { env, shown, handler };
}

async function scene(context: TestContext) {
  const proxy = await fileProxy(context);
  const people = await talk(proxy.url);
  const { ada } = people;
  const offline = async (act: () => Promise<unknown>): Promise<void> => {
    proxy.setConnected(false);
    await until(() => ada.connection.value.state === 'offline', 'the lost connection');
    await act();
    await idle(ada);
    await closeTabs(ada);
    proxy.setConnected(true);
  };
  return {
    ...people,
    ...workerFor(databaseOf(ada), proxy.url),
    proxy,
    /** Ada acts without a connection, and closes her tab. */
    offline,
    writeOffline: (chat: Chat, draft: Draft) => offline(() => chat.send(draft)),
    /** Resolves when a message to Ben is posted. That one request gets no response. */
    hangs: () =>
      new Promise<void>(resolve => {
        proxy.answer = request => {
          if (!isSend(request) || !request.url!.includes(addressOf(people.ben))) return false;
          proxy.answer = () => false;
          resolve();
          return true;
        };
      }),
  };
}

test('texts and files that were written offline arrive once, also with concurrent events', async context => {
  const { ada, atAda, atBen, id, proxy, handler, shown, offline } = await scene(context);
  await offline(async () => {
    await atAda.send({ text: 'one' });
    await atAda.send({ text: 'two', files: [newFile(pattern(SLICE + 1))] });
  });
  await say(atBen, 'meanwhile');

  await Promise.all([handler.handle(false), handler.handle(true)]);

  assert.deepEqual(await loaded(await fileWith(atBen, 'two')), pattern(SLICE + 1));
  assert.deepEqual(texts(atBen), ['hello', 'meanwhile', 'one', 'two']);
  assert.deepEqual(shown, []);
  proxy.setConnected(false);
  const [again, chat] = await reloaded(ada, id, proxy.url);
  await messageWith(chat, 'two');
  assert.deepEqual([texts(chat), again.unsent.value], [texts(atBen), undefined]);
});

test('the key is rotated if a member was removed while the tab was closed', async context => {
  const { ada, ben, handler, writeOffline } = await scene(context);
  const cem = await person('Cem');
  const id = await ben.groups.create('group', 'Crew', [addressOf(ada), addressOf(cem)]);
  const [atAda, atBen] = [await openGroup(ada, id), await openGroup(ben, id)];
  await say(atAda, 'before');
  await writeOffline(atAda, { text: 'after' });
  await ben.groups.remove(id, addressOf(cem));

  await handler.handle(false);

  const ids = [(await messageWith(atBen, 'before')).id, (await messageWith(atBen, 'after')).id];
  const { messages } = await (await apiOf(ben, localNode)).get<{ messages: WireMessage[] }>(`/groups/${id}/messages`);
  const [oldKey, newKey] = ids.map(
    one => parse(unbase64(messages.find(({ msg_id }) => msg_id === one)!.control!)).keyId,
  );
  assert.notEqual(newKey, oldKey);
});

test('the worker also sends the hint by which a mention passes a mute', async context => {
  const { ada, ben, handler, writeOffline } = await scene(context);
  const id = await ben.groups.create('group', 'Crew', [addressOf(ada)]);
  const atAda = await openGroup(ada, id);
  await say(atAda, 'before');
  await writeOffline(atAda, { text: '@Ben', mentions: [{ start: 0, end: 4, address: addressOf(ben) }] });

  await handler.handle(false);

  const { messages } = await (
    await apiOf(ben, localNode)
  ).get<{ messages: WireMessage[] }>(`/groups/${id}/messages?to=${addressOf(ben)}`);
  assert.ok(messages.some(({ msg_type }) => msg_type === TEXT));
});

test('a sender who was removed is told that the message was not sent', async context => {
  const { ada, ben, handler, shown, writeOffline } = await scene(context);
  const id = await ben.groups.create('group', 'Crew', [addressOf(ada)]);
  const address = addressOf(ada);
  await writeOffline(await openGroup(ada, id), { text: 'too late' });
  await ben.groups.remove(id, address);

  await handler.handle(false);
  await handler.handle(true);

  assert.deepEqual(shown, [`Message not sent unsent:${id}`]);
});

test('a rejected reaction is reported although it leaves the outbox', async context => {
  const { atAda, proxy, handler, shown, offline } = await scene(context);
  await offline(() => atAda.react(atAda.messages.value[0]!.id, '👍'));
  proxy.answer = (request, response) => isSend(request) && refuse(response, 400, 'validation');

  await handler.handle(false);

  assert.equal(shown.length, 1);
});

test('a node that never answers causes retries, and a notification only at the last chance', async context => {
  const { atAda, atBen, handler, shown, writeOffline, hangs } = await scene(context);
  await writeOffline(atAda, { text: 'patient' });

  for (const isLastChance of [false, true]) {
    const deadline = new AbortController();
    void hangs().then(() => deadline.abort());
    await assert.rejects(handler.handle(isLastChance, deadline.signal), /not empty/);
    assert.equal(shown.length, Number(isLastChance));
  }

  await handler.handle(false);
  await messageWith(atBen, 'patient');
});

test('a worker that stops after the node has stored the message does not duplicate it', async context => {
  const { ben, atAda, atBen, id, proxy, handler, writeOffline } = await scene(context);
  await say(atAda, 'first');
  await writeOffline(atAda, { text: 'once' });
  const deadline = new AbortController();
  proxy.answer = request => {
    if (!isSend(request)) return false;
    const { url, method, headers } = request;
    void buffer(request).then(body => {
      deadline.abort();
      httpRequest(new URL(url!, localNode), { method, headers }, response => response.resume()).end(body);
    });
    return true;
  };
  await assert.rejects(handler.handle(false, deadline.signal), /not empty/);
  await messageWith(atBen, 'once');
  proxy.answer = () => false;

  await handler.handle(false);

  const path = `${pathOf({ id, kind: 'dm', peer: atBen.conversation.value.peer!.address })}/messages`;
  const { messages } = await (await apiOf(ben, localNode)).get<{ messages: WireMessage[] }>(path);
  assert.equal(messages.filter(({ msg_type }) => msg_type === 0).length, 3);
});

test('a tab that opens takes over from a worker that waits for the node', async context => {
  const { ada, atAda, atBen, id, proxy, handler, writeOffline, hangs } = await scene(context);
  await writeOffline(atAda, { text: 'handed over' });
  const [posted, handled] = [hangs(), handler.handle(false)];
  await posted;
  // The tab gets a route of its own, so the worker cannot be the one that sends.
  proxy.answer = isSend;

  const again = await browser(localNode, databaseOf(ada));
  await handled;

  await again.open(id);
  await say(again.opened.value!, 'next');
  await messageWith(atBen, 'next');
  assert.deepEqual(texts(atBen), ['hello', 'handed over', 'next']);
});

test('the worker leaves the lock to a running tab, and sends once that tab closes', async context => {
  const { ada, atAda, atBen, handler, hangs } = await scene(context);
  await Promise.all([hangs(), atAda.send({ text: 'slow' })]);
  const requests = context.mock.method(locks, 'request');
  const handled = handler.handle(false);
  await until(() => requests.mock.callCount() > 1, 'the second poll');
  assert.ok(ada.unsent.value);

  await closeTabs(ada);
  await handled;

  await messageWith(atBen, 'slow');
});

test('a frozen tab leaves the sending to the worker, and leads again when it resumes', async context => {
  const { ada, atBen, id, proxy, handler } = await scene(context);
  const document = new EventTarget();
  Object.assign(globalThis, { document, location: new URL(localNode), addEventListener: () => undefined });
  context.after(() => ['document', 'location'].forEach(name => Reflect.deleteProperty(globalThis, name)));
  const [again, atAda] = await reloaded(ada, id, proxy.url);
  await connected(again);
  proxy.setConnected(false);
  await until(() => again.connection.value.state === 'offline', 'the lost connection');
  await atAda.send({ text: 'later' });

  for (const type of ['freeze', 'resume', 'freeze']) document.dispatchEvent(new Event(type));
  again.change({ theme: 'night' });
  proxy.setConnected(true);
  await handler.handle(false);
  await messageWith(atBen, 'later');
  assert.equal(again.settings.value.theme, 'system', 'no transaction while frozen');

  document.dispatchEvent(new Event('resume'));
  await until(() => again.settings.value.theme === 'night', 'the deferred transaction');
  await say(atBen, 'reply');
  await messageWith(atAda, 'reply');
});

test('nothing is signed while the clock is more than two hours off', async context => {
  const { ada, atAda, env, handler, writeOffline } = await scene(context);
  await writeOffline(atAda, { text: 'from the future' });
  env.aheadMs = 3 * HOUR;
  const [deadline, channel] = [new AbortController(), new BroadcastChannel(databaseOf(ada))];
  context.after(() => channel.close());
  channel.onmessage = ({ data }) => data.status?.problems[0]?.code === 'clock' && deadline.abort();

  await assert.rejects(handler.handle(false, deadline.signal), /not empty/);

  assert.doesNotMatch(await storedIn(ada), /"signed":/);
});

test('an unfinished lock-out is left to a tab', async context => {
  const { ada, atAda, handler, writeOffline } = await scene(context);
  await writeOffline(atAda, { text: 'of the old key' });
  await editDocuments(ada, 'account', account => ({ ...account, carryOver: {} }));
  const stored = await storedIn(ada);

  await assert.rejects(handler.handle(false), /not empty/);

  assert.equal(await storedIn(ada), stored);
});

test('a locked account causes no request', async context => {
  const { ada, atAda, proxy, handler, writeOffline } = await scene(context);
  await ada.account.lock('high water');
  await writeOffline(atAda, { text: 'locked' });
  const answer = context.mock.method(proxy, 'answer');

  await handler.handle(false);

  assert.equal(answer.mock.callCount(), 0);
});

test('the worker neither blocks a logout nor recreates the database', async context => {
  const { ada, atAda, handler, shown, writeOffline, hangs } = await scene(context);
  await writeOffline(atAda, { text: 'never' });
  const [posted, handled] = [hangs(), assert.rejects(handler.handle(true), { name: 'AbortError' })];
  await posted;

  await deleteDB(databaseOf(ada));
  await handled;
  await handler.handle(true);

  assert.ok((await indexedDB.databases()).every(({ name, version }) => name !== databaseOf(ada) || version === 0));
  assert.deepEqual(shown, []);
});

test('a database of a newer version is left to the next worker', async () => {
  const name = randomUUID();
  (await openDB(name, VERSION + 1)).close();

  await assert.rejects(workerFor(name).handler.handle(false), /newer version/);
});
