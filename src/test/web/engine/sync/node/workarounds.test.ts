import assert from 'node:assert/strict';
import { test } from 'node:test';
import { utf8 } from 'engine/base/bytes';
import { readEvents } from 'engine/sync/node/events';
import { newPeerConnection, readAhead } from '../../../../../main/web/src/workarounds';
import { until } from '../../../support/wait.mjs';

/** A response that asks its source for data only while a read is pending. */
function response() {
  let source!: ReadableStreamDefaultController<Uint8Array>;
  const state = { reads: 0 };
  const body = new ReadableStream<Uint8Array>(
    { start: controller => void (source = controller), pull: () => void state.reads++ },
    { highWaterMark: 0 },
  );
  return { body, source, state };
}

test('a read is pending on the event stream while an event is being handled', async () => {
  const { body, source, state } = response();
  const events = readEvents(body, () => undefined);
  const first = events.next();
  await until(() => state.reads === 1, 'the first read');

  source.enqueue(utf8('event: ready\ndata: {}\n\n'));
  await first;

  await until(() => state.reads === 2, 'the next read');
});

test('data that was read ahead comes before the error that followed it', async () => {
  const { body, source, state } = response();
  const reader = readAhead(body).getReader();
  source.enqueue(Uint8Array.of(1));
  source.enqueue(Uint8Array.of(2));
  await until(() => state.reads > 0, 'a pending read');

  source.error(new TypeError('reset'));

  assert.deepEqual([(await reader.read()).value, (await reader.read()).value], [Uint8Array.of(1), Uint8Array.of(2)]);
  await assert.rejects(reader.read(), /reset/);
});

test('attack: reading ahead stops at a mebibyte', async () => {
  let bytes = 0;
  const chunk = new Uint8Array(1 << 16);
  const pull = (source: ReadableStreamDefaultController): void => source.enqueue(((bytes += chunk.length), chunk));
  readAhead(new ReadableStream({ pull }, { highWaterMark: 0 }));

  await until(() => bytes >= 1 << 20, 'a full buffer');
  await new Promise(resolve => setImmediate(resolve));

  assert.equal(bytes, 1 << 20);
});

test('a browser that rejects TURN URLs with a query gets them without', context => {
  class Strict {
    constructor(readonly configuration: RTCConfiguration) {
      if (JSON.stringify(configuration).includes('?')) throw new DOMException('invalid URL', 'SyntaxError');
    }
  }
  Object.assign(globalThis, { RTCPeerConnection: Strict });
  context.after(() => Reflect.deleteProperty(globalThis, 'RTCPeerConnection'));
  const urls = ['turn:a:3478?transport=udp', 'turn:a:3478?transport=tcp', 'turns:a:443?transport=tcp'];

  const { configuration } = newPeerConnection({ iceServers: [{ urls, username: 'u' }] }) as unknown as Strict;

  assert.deepEqual(configuration.iceServers, [{ urls: ['turn:a:3478', 'turns:a:443'], username: 'u' }]);
});
