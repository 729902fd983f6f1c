import assert from 'node:assert/strict';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Api, Unreachable } from 'engine/sync/node/api';
import { NodeOperator } from 'engine/features/operator';
import { keySigner, newPrivateKey } from 'engine/protocol/signing';
import { signOp } from 'engine/sync/op-sender';
import { Refusal } from 'model';
import { env, random, TestEnvironment } from '../../../support/environment';
import { startProxy } from '../../../support/proxy';

const HOUR = 3_600_000;

/** How far ahead a request is dated for a node whose clock is so far ahead. */
async function signedAhead(nodeAhead: number): Promise<number> {
  let asked: IncomingHttpHeaders = {};
  const server = createServer((request, answer) => {
    if (request.url !== '/node') asked = request.headers;
    answer.writeHead(200, { 'X-Date': new Date(Date.now() + nodeAhead).toUTCString() });
    answer.end('{"peer_id":"16Uiu2"}');
  });
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  try {
    await new Api(
      new TestEnvironment(),
      `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      keySigner(newPrivateKey(random)),
    ).get('/conversations');
    return Number(asked['x-ts']) - Date.now();
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

test('requests are signed with the node’s time, but never far in the future', async () => {
  const near = (time: number, hours: number) =>
    assert.ok(Math.abs(time - hours * HOUR) < HOUR / 2, `${time / HOUR} hours`);
  near(await signedAhead(HOUR), 1);
  near(await signedAhead(24 * HOUR), 0);
  near(await signedAhead(-24 * HOUR), 0);
});

test('an operator learns that the clock is why a node refuses every request', async context => {
  const headers = { 'X-Date': new Date(Date.now() - 3 * HOUR).toUTCString() };
  context.mock.method(globalThis, 'fetch', async (path: string) =>
    path === '/node'
      ? Response.json({ peer_id: '16Uiu2' }, { headers })
      : Response.json({ code: 'stale_timestamp' }, { status: 401, headers: { 'WWW-Authenticate': 'Parley' } }),
  );
  const operator = new NodeOperator(new Api(new TestEnvironment(), '', keySigner(newPrivateKey(random))));

  await operator.refresh();

  assert.equal(operator.view.value.silentSince, undefined);
  assert.equal(Math.round(operator.view.value.clockAheadMs! / HOUR), -3);
});

test('the node’s time counts, although a proxy has replaced the Date header', async context => {
  const headers = { Date: new Date().toUTCString(), 'X-Date': new Date(Date.now() + HOUR).toUTCString() };
  context.mock.method(globalThis, 'fetch', async () => Response.json({ peer_id: '16Uiu2' }, { headers }));
  const own = new TestEnvironment();

  await new Api(own, '', keySigner(newPrivateKey(random))).node();

  assert.equal(Math.round((own.now() - Date.now()) / HOUR), 1);
});

test('a node that is not in use does not change the device’s time', async context => {
  const headers = { 'X-Date': new Date(Date.now() + HOUR).toUTCString() };
  context.mock.method(globalThis, 'fetch', async () => Response.json({ peer_id: '16Uiu2' }, { headers }));
  const own = new TestEnvironment();

  await new Api(own, '', keySigner(newPrivateKey(random))).forNode({ url: '', peer: '16Uiu2' }).node();

  assert.equal(own.clock.skewMs.value, 0);
});

test('a response that arrives late, as at a suspended page, does not move the clock', async context => {
  const own = new TestEnvironment();
  context.mock.method(globalThis, 'fetch', async () => {
    const headers = { 'X-Date': new Date().toUTCString() };
    own.aheadMs = HOUR;
    return Response.json({ peer_id: '16Uiu2' }, { headers });
  });

  await new Api(own, '', keySigner(newPrivateKey(random))).node();

  assert.equal(own.clock.skewMs.value, 0);
});

test('a request for events tells the node of a correction of the clock', async context => {
  let nodeAheadMs = 0;
  let correction: string | null = null;
  context.mock.method(globalThis, 'fetch', async (path: string, init: RequestInit) => {
    if (path === '/events') correction = new Headers(init.headers).get('X-Clock-Correction');
    return Response.json(
      { peer_id: '16Uiu2' },
      { headers: { 'X-Date': new Date(Date.now() + nodeAheadMs).toUTCString() } },
    );
  });
  const reportedHours = async (aheadMs: number) => {
    nodeAheadMs = aheadMs;
    await new Api(new TestEnvironment(), '', keySigner(newPrivateKey(random))).request('GET', '/events');
    return correction === null ? undefined : Math.round(Number(correction) / HOUR);
  };

  assert.equal(await reportedHours(HOUR), 1);
  assert.equal(await reportedHours(-HOUR), -1);
  assert.equal(await reportedHours(0), undefined);
  // Beyond its bound, the client signs with its own time.
  assert.equal(await reportedHours(24 * HOUR), undefined);
});

test('a redirect is not followed', async context => {
  const paths: string[] = [];
  const node = await startProxy([], ({ url }, response) => {
    paths.push(url!);
    return Boolean(response.writeHead(307, { Location: '/elsewhere' }).end());
  });
  context.after(() => node.close());

  await assert.rejects(new Api(env, node.url, keySigner(newPrivateKey(random))).node(), Unreachable);

  assert.deepEqual(paths, ['/node']);
});

test('a 401 that is not the node’s asks for a login whatever its body, until a signed request passes', async context => {
  let isLoggedIn = false;
  context.mock.method(globalThis, 'fetch', async (path: string) =>
    isLoggedIn || path === '/node'
      ? Response.json({ peer_id: '16Uiu2' })
      : Response.json({ code: 'not_invited', reason: 'removed' }, { status: 401 }),
  );
  const own = new TestEnvironment();
  const api = new Api(own, '', keySigner(newPrivateKey(random)));

  await assert.rejects(api.forNode(undefined).get('/conversations'), Unreachable);
  assert.equal(own.isLoginRequired.value, false);
  await assert.rejects(api.get('/conversations'), Unreachable);
  await api.node(true);
  assert.equal(own.isLoginRequired.value, true);

  isLoggedIn = true;
  await api.get('/conversations');
  assert.equal(own.isLoginRequired.value, false);
});

test('an abort ends a stream, also after a garbage collection', async context => {
  const node = await startProxy([], (_, response) => response.write(': hello\n') || true);
  context.after(() => node.close());
  const api = new Api(env, node.url, keySigner(newPrivateKey(random)));
  const stop = new AbortController();
  const reader = (await api.request('GET', '/events', '', { signal: stop.signal }, '16Uiu2')).body!.getReader();
  await reader.read();
  await new Promise(setImmediate);
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');

  stop.abort();

  await assert.rejects(reader.read(), { name: 'AbortError' });
});

test('a node cannot date a demotion by changing its time after the clocks were compared', async context => {
  let aheadMs = 0;
  context.mock.method(globalThis, 'fetch', async () =>
    Response.json({ peer_id: '16Uiu2' }, { headers: { 'X-Date': new Date(Date.now() + aheadMs).toUTCString() } }),
  );
  const api = new Api(new TestEnvironment(), '', keySigner(newPrivateKey(random)));
  const demotion = { op: 'add', target: api.signer.address, role: 'member', kind: 'network', prev: [] } as const;
  await api.ownSigningTime();

  aheadMs = HOUR;
  await api.node(true);

  await assert.rejects(
    signOp(api, `0x${'0'.repeat(64)}`, demotion, { endsRole: true }),
    e => e instanceof Refusal && e.problem.code === 'clock',
  );
});
