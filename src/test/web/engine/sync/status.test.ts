import assert from 'node:assert/strict';
import { test } from 'node:test';
import { statusOf } from 'engine/sync/status';

test('a node cannot name so many days that they give no date', () => {
  const daysOf = (days: number) => {
    const { messageDays, fileDays } = statusOf({ message_days: days, file_days: days });
    return [messageDays, fileDays];
  };

  assert.deepEqual(daysOf(30), [30, 30]);
  assert.deepEqual(daysOf(1e15), [36_500, 36_500]);
  assert.deepEqual(daysOf(-1e15), [0, 0]);
});
