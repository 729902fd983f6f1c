import assert from 'node:assert/strict';
import { test } from 'node:test';
import { effect, signal } from '@preact/signals';
import { eventually, WAIT_MS, watchSignals } from './wait.mjs';

watchSignals(effect);

test('eventually retries an async assertion until it passes', async () => {
  let attempts = 0;
  await eventually(async () => assert.equal(++attempts, 3));
  assert.equal(attempts, 3);
});

test('eventually sees a value that a signal has only for a moment', async () => {
  const state = signal('waiting');
  const seen = eventually(() => assert.equal(state.value, 'sending'));
  state.value = 'sending';
  state.value = 'sent';
  await seen;
});

test('eventually fails with the last error after the timeout', async ({ mock }) => {
  mock.timers.enable({ apis: ['setTimeout'] });
  const state = signal('waiting');
  const seen = eventually(() => assert.equal(state.value, 'sent'));
  state.value = 'failed';
  mock.timers.tick(WAIT_MS);
  await assert.rejects(seen, { actual: 'failed', expected: 'sent' });
});
