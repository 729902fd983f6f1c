/** The shrinker and the file format of histories, without nodes. */
import assert from 'node:assert/strict';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { readHistory, recordSteps, writeHistory } from '../support/histories/recording';
import { shrink } from '../support/histories/shrink';
import type { Setup, Step } from '../support/histories/steps';

const SETUP: Setup = { nodes: 1, Ada: 'page', Ben: 'Java', Cem: 'page', Dora: 'page' };
const FILE = join(mkdtempSync(join(tmpdir(), 'history-')), 'history.jsonl');

/** The number of seconds identifies a step. */
const stepOf = (seconds: number): Step => ({ action: 'time passes', seconds });
const settled = (id: number): Step => ({ ...stepOf(id), wait: 'settle' });
const has = (steps: readonly Step[], ...ids: number[]) =>
  ids.every(id => steps.some(step => step.action === 'time passes' && step.seconds === id));
const STEPS = Array.from({ length: 200 }, (_, id) => stepOf(id));

async function shrinkWith(fails: (steps: readonly Step[]) => boolean, maxReplays = Infinity) {
  const saved: (readonly Step[])[] = [];
  let replays = 0;
  const result = await shrink(STEPS, {
    async stillFails(steps) {
      replays++;
      return fails(steps);
    },
    save: steps => saved.push(steps),
    isTimeUp: () => replays >= maxReplays,
  });
  assert.ok(saved.every(fails), 'only failing histories are saved');
  assert.deepEqual(saved.at(-1), result.steps);
  return result;
}

test('200 steps shrink to the three that cause the failure, settled, within 50 replays', async () => {
  const result = await shrinkWith(steps => has(steps, 0, 77, 199), 50);
  assert.deepEqual(result, { outcome: 'minimal', steps: [0, 77, 199].map(settled) });
});

test('a race that settling hides shrinks with its original timing', async () => {
  const result = await shrinkWith(steps => has(steps, 5, 6) && steps.every(step => !step.wait));
  assert.deepEqual(result, { outcome: 'minimal', steps: [5, 6].map(stepOf) });
});

test('a step that only a removed step needed is removed too', async () => {
  const result = await shrinkWith(steps => has(steps, 9, 11) && (!has(steps, 10) || has(steps, 150)));
  assert.deepEqual(result, { outcome: 'minimal', steps: [9, 11].map(settled) });
});

test('a failure in the setup shrinks to no steps', async () => {
  const result = await shrinkWith(() => true);
  assert.deepEqual(result, { outcome: 'minimal', steps: [] });
});

test('a failure that does not reproduce is reported as such', async () => {
  const result = await shrinkWith(() => false);
  assert.deepEqual(result, { outcome: 'not reproduced' });
});

test('a timeout leaves the smallest failing history so far', async () => {
  const { outcome, steps } = await shrinkWith(steps => has(steps, 3), 2);
  assert.equal(outcome, 'timeout');
  assert.equal(steps?.length, 100);
});

test('a timeout before the original steps were replayed does not count as not reproduced', async () => {
  const result = await shrinkWith(() => false, 1);
  assert.deepEqual(result, { outcome: 'timeout' });
});

test('a step is in the file before it is executed', () => {
  const steps: Step[] = [
    { action: 'text', device: "Ada's phone", chat: 'Club', name: 't1', wait: 'quiet' },
    { action: 'newcomer', name: 'Eli', kind: 'Java', node: 'A', chat: null, lostAnswers: 0 },
    { action: 'end round' },
  ];
  writeHistory(FILE, { setup: SETUP, steps: [] });
  const recording = recordSteps(FILE, steps);
  for (const [index, step] of steps.entries()) {
    assert.equal(recording.next().value, step);
    assert.deepEqual(readHistory(FILE), { setup: SETUP, steps: steps.slice(0, index + 1) });
  }
});

test('a malformed file is rejected with the line and the reason', () => {
  const header = JSON.stringify(SETUP);
  const cases: [string, RegExp][] = [
    ['', /history\.jsonl:1: expected a JSON object/],
    ['{"action":"end round"}', /:1: missing field "nodes"/],
    [JSON.stringify({ ...SETUP, nodes: 4 }), /:1: invalid field "nodes"/],
    [`${header}\n{"action":"end round"}\n{"action":"ba`, /:3: .*JSON/],
    [`${header}\n{"action":"dance"}`, /:2: unknown action "dance"/],
    [`${header}\n{"action":"backup"}`, /:2: missing field "node"/],
    [`${header}\n{"action":"time passes","seconds":"3"}`, /:2: invalid field "seconds"/],
    [`${header}\n{"action":"end round","wait":true}`, /:2: invalid field "wait"/],
    [`${header}\n{"action":"end round","settle":true}`, /:2: unknown field "settle"/],
  ];
  for (const [content, error] of cases) {
    writeFileSync(FILE, content);
    assert.throws(() => readHistory(FILE), error);
  }
});
