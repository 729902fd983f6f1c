/** After a push, the service worker stores the new messages, so that they can be read without a network. */
import assert from 'node:assert/strict';
import { after, test, type TestContext } from 'node:test';
import type { ServerResponse } from 'node:http';
import { openDB } from 'idb';
import { aborted } from 'engine/base/abort';
import { HOUR } from 'engine/base/time';
import { receiveInBackground, sendInBackground } from 'engine/worker-replica';
import type { Chat, ChatId, Parley } from 'model';
import { TestEnvironment } from '../../../support/environment';
import { Node } from '../../../support/nodes.mjs';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  dialog,
  localNode,
  openGroup,
  person,
  restored,
  rowOf,
  say,
  storedIn,
  texts,
} from '../../../support/people';
import { startProxy } from '../../../support/proxy';
import { idle, until } from '../../../support/wait.mjs';
import { WebLocks } from '../../../support/web-locks';

/** More than the node replays. */
const MANY = 210;

const locks = new WebLocks();
Object.defineProperty(globalThis, 'navigator', { value: { locks, languages: ['en'], userAgent: '' } });
Object.assign(globalThis, { caches: { delete: async () => false } });
after(closeAll);

/** Ada has a dialog with Ben. Her page is still open. */
async function scene(context: TestContext, node = localNode) {
  const requests: string[] = [];
  const streams = new Set<ServerResponse>();
  let isRefused = (_url: string): boolean => false;
  const proxy = await startProxy(node, ({ method, url }, response) => {
    requests.push(`${method} ${url}`);
    if (url!.startsWith('/events')) streams.add(response.on('close', () => streams.delete(response)));
    return isRefused(url!) && !!response.writeHead(503).end();
  });
  context.after(proxy.close);
  const [ada, ben] = await Promise.all([person('Ada', proxy.url), person('Ben', node)]);
  await say(await dialog(ada, ben), 'Hello');
  const his = await dialog(ben, ada);
  ada.close();
  await idle(ada);
  const env = new TestEnvironment();

  /** Returns the requests of the worker. */
  async function push(...from: readonly [Chat, Parley][]): Promise<string[]> {
    const before = requests.length;
    const notified = from.map(([{ id, conversation }, author]) => ({
      chat_id: id,
      ...(conversation.value.peer && { peer: addressOf(author) }),
    }));
    await receiveInBackground({ env, name: databaseOf(ada), base: new URL(proxy.url) }, never(), notified);
    return requests.slice(before);
  }

  async function openOffline(id: ChatId) {
    proxy.setConnected(false);
    const page = await browser(proxy.url, databaseOf(ada));
    const { unread } = rowOf(page, id)!;
    await page.open(id);
    const shown = texts(page.opened.value!);
    await closeTabs(page);
    return { unread, last: shown.at(-1) };
  }
  return {
    ada,
    ben,
    his,
    env,
    proxy,
    push,
    openOffline,
    streams,
    refuse: (test: typeof isRefused) => (isRefused = test),
  };
}

const idOf = (chat: Chat, text: string) => until(() => chat.messages.value[texts(chat).indexOf(text)]?.id, text);

const never = (): AbortSignal => new AbortController().signal;

test('the text is stored unread, nothing is posted, and the stream ends', async context => {
  const { ada, ben, his, push, openOffline, streams } = await scene(context);
  await closeTabs(ada);
  await say(his, 'The boat leaks');

  const requests = await push([his, ben]);

  assert.deepEqual(
    requests.filter(one => !one.startsWith('GET')),
    [],
  );
  await until(() => streams.size === 0, 'the end of the stream');
  assert.deepEqual(await openOffline(his.id), { unread: 1, last: 'The boat leaks' });
});

test('a node cannot make the worker sign anything with an event about the user’s identity', async context => {
  const { ada, ben, his, push, refuse } = await scene(context);
  const address = addressOf(ada);
  const laptop = await restored(ada);
  await closeTabs(ada);
  await laptop.account.rename('Ada L.');
  await idle(laptop);
  refuse(url => url === `/identity/${address}`);

  assert.ok(!(await push([his, ben])).includes(`GET /identity/${address}`));
});

test('the text is stored behind a proxy that buffers', async context => {
  const { ada, ben, his, proxy, push, openOffline } = await scene(context);
  await closeTabs(ada);
  proxy.setBuffering('response');
  await say(his, 'The boat leaks');

  await push([his, ben]);

  assert.deepEqual(await openOffline(his.id), { unread: 1, last: 'The boat leaks' });
});

test('after too many missed events the notified texts are stored, also those of a new group', async context => {
  const { ada, ben, his, push, openOffline } = await scene(context);
  const address = addressOf(ada);
  await closeTabs(ada);
  const crew = await openGroup(ben, await ben.groups.create('group', 'Crew', [address]));
  await say(crew, ...Array.from({ length: MANY }, (_, i) => `Text ${i}`));
  await say(his, 'The boat leaks');

  await push([his, ben], [crew, ben]);

  assert.deepEqual(await openOffline(his.id), { unread: 1, last: 'The boat leaks' });
  assert.equal((await openOffline(crew.id)).unread, MANY);
});

test('texts that the worker has not fetched are not marked as read', async context => {
  const { ada, ben, his, proxy, push, refuse } = await scene(context);
  await closeTabs(ada);
  await say(his, ...Array.from({ length: MANY }, (_, i) => `Text ${i}`));
  let pages = 0;
  refuse(url => url.includes('/messages?') && ++pages > 1);
  await push([his, ben]);
  proxy.setConnected(false);
  const offline = await browser(proxy.url, databaseOf(ada));
  await offline.open(his.id);
  offline.opened.value!.markRead(await idOf(offline.opened.value!, `Text ${MANY - 1}`));
  await until(() => offline.connection.value.state === 'offline', 'the failure to connect');
  await closeTabs(offline);

  refuse(url => url.startsWith('/conversations'));
  proxy.setConnected(true);
  const online = await browser(proxy.url, databaseOf(ada));
  await online.open(his.id);

  const chat = online.opened.value!;
  assert.equal(chat.firstUnread, await idOf(chat, 'Text 0'));
});

test('a running tab stores the text itself, although its stream has died silently', async context => {
  const { ada, ben, his, push, streams } = await scene(context);
  for (const stream of streams) stream.write = () => true;
  await say(his, 'The boat leaks');

  await push([his, ben]);

  await until(() => rowOf(ada, his.id)?.unread && streams.size === 1, 'the text', 15_000);
});

test('a tab that has missed the worker’s broadcasts reloads when it wakes up', async context => {
  const { ben, his, push, streams } = await scene(context);
  const reload = context.mock.fn();
  Object.assign(globalThis, { location: { reload } });
  context.after(() => Reflect.deleteProperty(globalThis, 'location'));
  // While it is suspended, the tab hears nothing, and does not request the lock again.
  for (const stream of streams) stream.write = () => true;
  const broadcasts = context.mock.method(BroadcastChannel.prototype, 'postMessage', () => undefined);
  const awake = new AbortController();
  const request = locks.request.bind(locks);
  context.mock.method(locks, 'request', async (name: string, options: LockOptions, work: () => Promise<unknown>) => {
    if (options.signal) await aborted(awake.signal);
    return request(name, options, work);
  });
  await say(his, 'The boat leaks');
  await push([his, ben]);

  broadcasts.mock.restore();
  awake.abort();

  await until(() => reload.mock.callCount() === 1, 'the reload', 15_000);
});

test('the worker takes the lock from a suspended tab', async context => {
  const { ada, ben, his, push, openOffline } = await scene(context);
  await closeTabs(ada);
  const suspended = locks.request(`${databaseOf(ada)}-leader`, () => new Promise(() => undefined));
  await say(his, 'The boat leaks');

  await Promise.all([push([his, ben]), assert.rejects(suspended, { name: 'AbortError' })]);

  assert.deepEqual(await openOffline(his.id), { unread: 1, last: 'The boat leaks' });
});

test('the text is stored although the worker is sending the outbox, which it then resumes', async context => {
  const { ada, ben, his, env, proxy, push, streams, refuse } = await scene(context);
  const hers = await dialog(ada, ben);
  refuse(url => url.includes('/messages'));
  await hers.send({ text: 'Until noon' });
  await closeTabs(ada);
  await until(() => streams.size === 0, 'the end of the tab’s stream');
  const sending = sendInBackground({ env, name: databaseOf(ada), base: new URL(proxy.url) }, never());
  await until(() => streams.size === 1, 'the worker’s stream');
  for (const stream of streams) stream.write = () => true;
  await say(his, 'The boat leaks');

  await push([his, ben]);

  assert.match(await storedIn(ada), /The boat leaks/);
  refuse(() => false);
  assert.deepEqual(await sending, { pending: [], failed: [] });
  await until(() => texts(his).includes('Until noon'), 'the text of the outbox');
});

test('the worker erases a text that has disappeared, and replaces the key of its row', async context => {
  const server = await new Node('timers').start();
  const { ada, ben, his, env, push } = await scene(context, server.plainUrl);
  await closeTabs(ada);
  await his.setTimer(HOUR / 1_000);
  await say(his, 'The code is 4711');
  await push([his, ben]);
  assert.match(await storedIn(ada), /4711/);

  await closeTabs(ben);
  await server.setClock(2 * HOUR);
  env.aheadMs = server.aheadMs;
  await push();

  assert.doesNotMatch(await storedIn(ada), /4711/);
  const db = await openDB(databaseOf(ada));
  context.after(() => db.close());
  assert.deepEqual((await db.get('keyState', 'current')).stale, []);
});
