/** A second tab, which has never led, was suspended while the service worker stored a text. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { ServerResponse } from 'node:http';
import { receiveInBackground } from 'engine/worker-replica';
import { TestEnvironment } from '../../support/environment';
import {
  addressOf,
  browser,
  closeAll,
  databaseOf,
  dialog,
  localNode,
  person,
  previewIn,
  say,
  texts,
} from '../../support/people';
import { startProxy } from '../../support/proxy';
import { idle, until } from '../../support/wait.mjs';
import { WebLocks } from '../../support/web-locks';

const locks = new WebLocks();
Object.defineProperty(globalThis, 'navigator', { value: { locks, languages: ['en'], userAgent: '' } });
Object.assign(globalThis, { caches: { delete: async () => false } });
after(closeAll);

test('it shows that text, or reloads, when it becomes the leader', async context => {
  const streams = new Set<ServerResponse>();
  const proxy = await startProxy(localNode, ({ url }, response) => {
    if (url!.startsWith('/events')) streams.add(response);
    return false;
  });
  context.after(proxy.close);
  const [first, ben] = await Promise.all([person('Ada', proxy.url), person('Ben')]);
  await say(await dialog(first, ben), 'Hello');
  const his = await dialog(ben, first);
  const reload = context.mock.fn();
  Object.assign(globalThis, { location: { reload } });
  // From now on the second tab gets the lock only when it is awake, and the first never again.
  let wake!: () => void;
  const turns = [new Promise<void>(resolve => (wake = resolve))];
  const request = locks.request.bind(locks);
  context.mock.method(locks, 'request', async (name: string, options: LockOptions, work: () => Promise<unknown>) => {
    if (options.signal) await (turns.shift() ?? new Promise(() => undefined));
    return request(name, options, work);
  });
  const second = await browser(proxy.url, databaseOf(first));
  await second.open(his.id);
  await Promise.all([idle(first), idle(second)]);

  // Both tabs are suspended, and hear nothing.
  for (const stream of streams) stream.write = () => true;
  const broadcasts = context.mock.method(BroadcastChannel.prototype, 'postMessage', () => undefined);
  await say(his, 'The boat leaks');
  const worker = { env: new TestEnvironment(), name: databaseOf(first), base: new URL(proxy.url) };
  await receiveInBackground(worker, new AbortController().signal, [{ chat_id: his.id, peer: addressOf(ben) }]);
  broadcasts.mock.restore();
  wake();
  await say(his, 'See you at nine');

  await until(() => reload.mock.callCount() > 0 || previewIn(second, his.id) === 'See you at nine', 'the tab');
  await idle(second);
  const shown = texts(second.opened.value!);
  assert.ok(reload.mock.callCount() > 0 || shown.includes('The boat leaks'), `no reload, and it shows: ${shown}`);
});
