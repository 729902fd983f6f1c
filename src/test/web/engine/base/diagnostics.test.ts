import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ErrorLog, summaryOf } from '../../../../main/web/src/diagnostics';

const SCRIPTS = 'https://club.example/secret/client';

function thrownInChromium(message: string): Error {
  const stack = `TypeError: ${message}\n    at Ada (${SCRIPTS}/main-ABCD2345.js:1:20)`;
  return Object.assign(new TypeError(message), { stack });
}

test('a message is left out, also if its lines imitate frames', () => {
  for (const message of ['Hello Ben', `Hello: Ben\n    at ${SCRIPTS}/secret-PASSWORD.js:12:34\n`])
    assert.deepEqual(summaryOf(thrownInChromium(message)), { type: 'TypeError', frames: ['main-ABCD2345.js:1:20'] });
});

test('no frames are kept if the message has changed since the stack was written', () => {
  const error = thrownInChromium(`Hello\n    at ${SCRIPTS}/secret-PASSWORD.js:12:34`);
  error.message = 'another';

  assert.deepEqual(summaryOf(error).frames, []);
});

test('frames of Firefox and Safari keep only the names of own scripts', () => {
  const stack = [
    `send@${SCRIPTS}/chats-ABCD2345.js?key=1#link:3:4`,
    '@https://club.example/#join=/secret-PASSWORD.js:1:1',
    'run@moz-extension://1234/wallet.js:5:6',
    '@https://club.example/worker.js:7:8',
  ].join('\n');

  const { frames } = summaryOf(Object.assign(new Error('Hello'), { stack }));

  assert.deepEqual(frames, ['chats-ABCD2345.js:3:4', 'worker.js:7:8']);
});

test('only standard types are named', () => {
  const thrown = [
    'Hello',
    { name: 'Ada' },
    Object.assign(new Error(), { name: 'Ada' }),
    new DOMException('', 'DataError'),
  ];

  assert.deepEqual(
    thrown.map(one => summaryOf(one).type),
    ['string', 'object', 'Error', 'DataError'],
  );
});

test('the log counts equal errors, and keeps the latest 20', () => {
  const log = new ErrorLog();
  const repeated = { type: 'TypeError', frames: [] };
  for (let line = 1; line <= 100; line++) {
    log.add({ type: 'Error', frames: [`worker.js:${line}:1`] }, line);
    log.add(repeated, line);
  }

  assert.equal(log.list().length, 20);
  assert.deepEqual(log.list().at(-1), { ...repeated, time: '1970-01-01T00:00:00.100Z', count: 100 });
});
