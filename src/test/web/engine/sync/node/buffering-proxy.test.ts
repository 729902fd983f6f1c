/** The page polls while a proxy holds its event stream back. */
import assert from 'node:assert/strict';
import { after, test, type TestContext } from 'node:test';
import { keySigner, newPrivateKey } from 'engine/protocol/signing';
import { Api } from 'engine/sync/node/api';
import { PollingFallback } from 'engine/sync/node/polling-fallback';
import { env, random } from '../../../support/environment';
import { Node } from '../../../support/nodes.mjs';
import {
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  dialog,
  localNode,
  person,
  say,
  texts,
} from '../../../support/people';
import { type Buffering, startProxy } from '../../../support/proxy';
import { startPushService } from '../../../support/push-service';
import { eventually, until } from '../../../support/wait.mjs';

after(closeAll);

/** Starts a proxy that records the `poll` parameter of each request for events. */
async function bufferingProxy(context: TestContext, held: Buffering, node = localNode) {
  const polls: (string | null)[] = [];
  const proxy = await startProxy(node, ({ url }) => {
    const { pathname, searchParams } = new URL(url!, node);
    if (pathname === '/events') polls.push(searchParams.get('poll'));
    return false;
  });
  proxy.setBuffering(held);
  context.after(proxy.close);
  return { ...proxy, polls };
}

for (const held of ['response', 'body'] as const)
  test(`if the ${held} is held back, all texts arrive, and the page stays live`, async context => {
    const proxy = await bufferingProxy(context, held);
    const [ada, ben] = await Promise.all([person('Ada', proxy.url), person('Ben')]);
    const states = new Set<string>();
    context.after(ada.connection.subscribe(({ state }) => states.add(state)));
    const [hers, his] = [await dialog(ada, ben), await dialog(ben, ada)];
    const lines = Array.from({ length: 12 }, (_, i) => `text ${i}`);

    await say(hers, 'Hello');
    await eventually(() => assert.deepEqual(texts(his), ['Hello']));
    for (const line of lines) await say(his, line);

    await eventually(() => assert.deepEqual(texts(hers), ['Hello', ...lines]));
    assert.deepEqual(proxy.polls.slice(0, 3), [null, '0', '25']);
    assert.deepEqual([...states], ['live']);
  });

test('the next visit polls at once, and streams again when the proxy has stopped buffering', async context => {
  const proxy = await bufferingProxy(context, 'response');
  const [ada, ben] = await Promise.all([person('Ada', proxy.url), person('Ben')]);
  await until(() => proxy.polls.includes('25'), 'a long poll');
  await closeTabs(ada);
  proxy.setBuffering(undefined);
  proxy.polls.length = 0;

  const again = await browser(proxy.url, databaseOf(ada));
  await connected(again);
  await until(() => proxy.polls.includes(null), 'a stream');

  assert.equal(proxy.polls[0], '0');
  const hers = await dialog(again, ben);
  await say(await dialog(ben, again), 'Streamed');
  await eventually(() => assert.deepEqual(texts(hers), ['Streamed']));
});

test('a user who is between two polls gets no push for a text that she then reads', async context => {
  const service = await startPushService();
  const node = (await new Node('pushing', service.settings).start()).plainUrl;
  let gap = Promise.resolve();
  let isInGap = false;
  const proxy = await startProxy(node, async ({ url }) => {
    if (url!.startsWith('/events')) await ((isInGap = true), gap);
    return false;
  });
  proxy.setBuffering('response');
  context.after(proxy.close);
  const [ada, ben, cem] = await Promise.all([person('Ada', proxy.url), person('Ben', node), person('Cem', node)]);
  const [hers, his] = [await dialog(ada, ben), await dialog(ben, ada)];
  await say(hers, 'Hello');
  await say(await dialog(cem, ben), 'Hello');
  await eventually(() => assert.deepEqual(texts(his), ['Hello']));
  const [pushesToAda, pushesToCem] = [await service.subscribe(ada, node), await service.subscribe(cem, node)];

  let endGap!: () => void;
  gap = new Promise(resolve => (endGap = resolve));
  isInGap = false;
  await say(hers, 'Anybody?');
  await until(() => isInGap, 'the end of a poll');
  await say(his, 'In the gap');
  endGap();
  await eventually(() => assert.equal(texts(hers).at(-1), 'In the gap'));
  hers.markRead(hers.messages.value.at(-1)!.id);

  // Cem is present but does not read, so his push comes after the delay that Ada's would have had.
  await say(await dialog(ben, cem), 'Later');
  await until(() => pushesToCem() > 0, 'the push to Cem');
  assert.equal(pushesToAda(), 0);
});

const ready = (id: string, node: string) => `id: ${id}\nevent: ready\ndata: {"node":"${node}"}\n\n`;
const event = (id: string, type: string, data = '{}') => `id: ${id}\nevent: ${type}\ndata: ${data}\n\n`;
const endOfPoll = (id: string) => event(id, 'end', '{"reason":"poll"}');

/** Reads a logical stream from scripted responses. A text that ends with "…" stays open. */
async function readScript(context: TestContext, isPolling: boolean, responses: string[]) {
  const queries: string[] = [];
  const proxy = await startProxy(localNode, ({ url }, response) => {
    if (!url!.startsWith('/events')) return false;
    queries.push(url!.replace(/^\/events\??|&max_missed=\d+/g, ''));
    const next = responses.shift()!;
    if (next.endsWith('…')) response.write(next.slice(0, -1));
    else response.end(next);
    return true;
  });
  context.after(proxy.close);
  const api = new Api(env, proxy.url, keySigner(newPrivateKey(random)));
  const mode = { isPolling: () => isPolling, setPolling: (value: boolean) => void (isPolling = value) };
  const events: string[] = [];
  const stream = new PollingFallback(api, mode, undefined, new AbortController().signal);
  for await (const { id, type, data } of stream.events(() => undefined)) if (data) events.push(`${type} ${id}`);
  return { queries, events, isPolling };
}

test('a poll repeats `ready` only after a resync, or from another sibling', async context => {
  const { events, queries } = await readScript(context, true, [
    ready('1', 'a') + endOfPoll('2'),
    event('3', 'read') + ready('3', 'a') + endOfPoll('3'),
    event('4', 'resync') + ready('4', 'a') + endOfPoll('4'),
    ready('5', 'b') + event('5', 'end', '{"reason":"stopping"}'),
  ]);

  assert.deepEqual(events, ['ready 1', 'read 3', 'resync 4', 'ready 4', 'ready 5', 'end 5']);
  assert.deepEqual(queries, ['poll=0', 'after=2&poll=25', 'after=3&poll=25', 'after=4&poll=25']);
});

test('the held tail of a backlog is polled without waiting', async context => {
  const { events, queries } = await readScript(context, false, [
    `${event('1', 'read')}id: 2\nevent: re…`,
    event('2', 'read') + endOfPoll('2'),
    ready('2', 'a'),
  ]);

  assert.deepEqual(events, ['read 1', 'read 2', 'ready 2']);
  assert.deepEqual(queries, ['', 'after=1&poll=0', 'after=2&poll=0']);
});
