// However a test file goes wrong, it ends, and its failure has a name.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { REPORTS } from './build.mjs';
import { REPORT_MS, runFile } from './test-process.mjs';

const TIMEOUT_MS = 60_000;
const from = path => JSON.stringify(new URL(path, import.meta.url));

/**
 * Runs a file that leaves a channel open, as an engine does. Its time is over when it prints "stuck". With "spinning",
 * the time for its report is over too.
 */
async function run({ mock }, code, stallMs) {
  const script = join(tmpdir(), 'sample.mjs');
  writeFileSync(
    script,
    `import { after, before, describe, test } from 'node:test'; new BroadcastChannel('');\n${code}`,
  );
  const lines = [];
  mock.timers.enable({ apis: ['setTimeout'] });
  mock.method(console, 'log', line => {
    lines.push(line);
    if (/] (stuck|spinning)$/.test(line)) setImmediate(() => mock.timers.tick(TIMEOUT_MS));
    if (line.endsWith('] spinning')) setImmediate(() => mock.timers.tick(REPORT_MS));
  });
  return { ...(await runFile({ name: 'runner/sample', script, stallMs }, TIMEOUT_MS)), output: lines.join('\n') };
}

test('all passed tests are counted', async context => {
  const { passed, failure } = await run(context, `for (let i = 0; i < 200; i++) test('t' + i, () => {});`);
  assert.deepEqual([passed, failure], [200, undefined]);
});

test('an endless loop is named with its stack', async context => {
  // The interrupt may come while it prints, and the frames of `console.log` would fill the stack.
  const spin = `function spin() { writeSync(1, 'spinning\\n'); for (;;); }`;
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
  const code = `import { until } from ${from('../wait.mjs')};
    test('a', async () => { await until(() => true, 'the reply'); await ${FOR_EVER}; });`;
  assert.match((await run(context, code, 5_000)).failure, /^a: .*no progress .* the last step was: the reply/);
});

test('a browser test that hangs shows its step and the text of its page', async context => {
  const { failure, output, skipped } = await run(
    context,
    `import { launch, open } from ${from('../browser/browser.mjs')};
    test('a', async () => {
      const page = await open(await launch(), 'data:text/html,<h1>Harbour</h1><p>No chats');
      page.on('console', () => console.log('stuck'));
      await page.evaluate(() => (console.log('waiting'), ${FOR_EVER}));
    });`,
  );
  if (skipped) return context.skip();
  assert.match(failure, /^a: timeout/);
  assert.match(output, /Unfinished step: page.evaluate at sample.mjs:\d/);
  assert.match(output, /Page 1, .*: Harbour \| No chats/);
});

test('an exception in any tab of a browser fails the file', async context => {
  const { failure, skipped } = await run(
    context,
    `import { launch, open } from ${from('../browser/browser.mjs')};
    test('a', async () => {
      const tab = await (await open(await launch(), 'about:blank')).context().newPage();
      await tab.evaluate(() => setTimeout(${THROWS}));
      await ${FOR_EVER};
    });`,
  );
  if (skipped) context.skip();
  else assert.match(failure, /^a: Error: the page reported: .*boom/);
});

const PAGE_ERROR = `await page.evaluate(() => console.error('boom'));`;
const BROWSER_FAILURES = {
  'a failed browser test': `throw new Error('boom');`,
  'a page error while the test waits': `${PAGE_ERROR} await ${FOR_EVER};`,
  'a page error just before the test closes its page': `${PAGE_ERROR} await page.context().close();`,
};

for (const [name, code] of Object.entries(BROWSER_FAILURES))
  test(`${name} leaves a trace`, async context => {
    const { failure, skipped } = await run(
      context,
      `import { launch, open } from ${from('../browser/browser.mjs')};
      const page = await open(await launch(), 'about:blank');
      test('a', async () => { ${code} });`,
    );
    if (skipped) return context.skip();
    assert.match(failure, /^a: .*boom/);
    const zip = readFileSync(join(REPORTS, 'runner/sample/trace-1.zip'));
    assert.ok(zip.includes('trace.trace'));
    assert.ok(zip.includes('PK\x05\x06'), 'the archive has its end record');
  });

test('a missing program skips the file, but fails it with CI=true', async context => {
  const code = `import { program } from ${from('programs.mjs')}; program('no-such-program');`;
  process.env.CI = '';
  const { skipped, failure } = await run(context, code);
  assert.deepEqual([skipped, failure], [1, undefined]);
  context.mock.reset();
  process.env.CI = 'true';
  assert.match((await run(context, code)).failure, /there is no no-such-program/);
});
