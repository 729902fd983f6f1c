// However a test file goes wrong, it ends, and its failure has a name.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { runFile } from './test-process.mjs';

const TIMEOUT_MS = 60_000;
const from = path => JSON.stringify(new URL(path, import.meta.url));

/**
 * Runs a file that leaves a channel open, as an engine does. Its time is over when it prints "stuck".
 */
async function run({ mock }, code, options) {
  const script = join(tmpdir(), 'sample.mjs');
  writeFileSync(
    script,
    `import { after, before, describe, test } from 'node:test'; new BroadcastChannel('');\n${code}`,
  );
  const lines = [];
  mock.timers.enable({ apis: ['setTimeout'] });
  mock.method(console, 'log', line => {
    lines.push(line);
    if (line.endsWith('] stuck')) setImmediate(() => mock.timers.tick(TIMEOUT_MS));
  });
  return { ...(await runFile({ name: 'runner/sample', script, ...options }, TIMEOUT_MS)), output: lines.join('\n') };
}

test('all passed tests are counted', async context => {
  const { passed, failure } = await run(context, `for (let i = 0; i < 200; i++) test('t' + i, () => {});`);
  assert.deepEqual([passed, failure], [200, undefined]);
});

test('an endless loop is named with its stack', async context => {
  // The interrupt may come while it prints, and the frames of `console.log` would fill the stack.
  const spin = `function spin() { writeSync(1, 'stuck\\n'); for (;;); }`;
  const { failure, output } = await run(
    context,
    `import { writeSync } from 'node:fs'; describe('s', () => test('a', ${spin}));`,
  );
  assert.match(failure, /^a: timeout/);
  assert.match(output, /at .*spin/);
});

const FOR_EVER = 'new Promise(() => {})';
const THROWS = `() => { throw new Error('boom'); }`;
const FAILURES = {
  'a failed last test': [`test('a', () => {}); test('b', ${THROWS});`, /^b: Error: boom/],
  'a failed set-up': [`describe('s', () => { before(${THROWS}); test('a', () => {}); });`, /boom/],
  'a failed clean-up': [`after(${THROWS}); test('a', () => {});`, /boom/],
  'a wait without end': [`test('a', () => (console.log('stuck'), ${FOR_EVER}));`, /^a: timeout/],
  'an early exit': [`test('a', () => process.exit(0));`, /^a: the process ended early/],
  'a rejection that nobody handles': [`test('a', () => (Promise.reject('boom'), ${FOR_EVER}));`, /^a: .*boom/],
  'a failed test behind a top-level await': [
    `test('a', () => {}); await new Promise(resolve => setTimeout(resolve, 300)); test('b', ${THROWS});`,
    /^b: Error: boom/,
  ],
  'an ERROR in the log of a node': [
    `import fs from 'node:fs'; test('a', () => fs.writeFileSync(process.env.TEST_NODE_ERRORS, 'boom'));`,
    /a node logged an ERROR: boom/,
  ],
  'a failed import': [`import './missing.mjs';`, /^before the first test: .*missing/],
};

for (const [name, [code, expected]] of Object.entries(FAILURES))
  test(`${name} fails the file`, async context => assert.match((await run(context, code)).failure, expected));

test('a wait without a timeout fails when the file has made no progress for too long', async context => {
  const code = `import { until } from ${from('../support/wait.mjs')};
    test('a', async () => { await until(() => true, 'the reply'); await ${FOR_EVER}; });`;
  assert.match(
    (await run(context, code, { stallMs: 5_000 })).failure,
    /^a: .*no progress .* the last step was: the reply/,
  );
});

test('a name selects its test, also behind a top-level await and in a suite', async context => {
  const code = `test('a', ${THROWS}); await new Promise(resolve => setTimeout(resolve, 300));
    describe('s', () => { test('b', ${THROWS}); test('is it (really) so?', () => {}); });`;
  const { passed, failure } = await run(context, code, { testName: 'it (really) so?' });
  assert.deepEqual([passed, failure], [1, undefined]);
});
