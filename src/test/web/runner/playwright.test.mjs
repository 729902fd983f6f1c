// However a browser test goes wrong, it ends, and leaves what is needed to find the cause.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { install } from '../../../main/web/build.mjs';
import { HOME, PLAYWRIGHT, resultsOf, specsIn } from './playwright.mjs';

const FILE = { name: 'failing', path: 'browser/support/failing-tests.mjs' };

const folder = mkdtempSync(join(tmpdir(), 'playwright-'));
const config = join(folder, 'config.mjs');
const changes = { testDir: HOME, testMatch: 'failing-tests.mjs', outputDir: join(folder, 'results') };
writeFileSync(
  config,
  `import usual from ${JSON.stringify(pathToFileURL(join(HOME, 'playwright.config.mjs')))};
  export default { ...usual, ...${JSON.stringify(changes)} };`,
);
install(HOME);
const { stdout, status } = spawnSync(process.execPath, [PLAYWRIGHT, 'test', `--config=${config}`, '--reporter=json']);
const report = JSON.parse(stdout);

function outcomeOf(title) {
  const [{ errors, attachments }] = specsIn(report).find(spec => spec.title === title).tests[0].results;
  return {
    errors: errors.map(({ message }) => message).join('\n'),
    attachment: wanted => readFileSync(attachments.find(({ name }) => name === wanted).path),
  };
}

test('the summary names the first failure of a file', () => {
  const [{ passed, failure, trace }, ...others] = resultsOf([FILE], report, status);
  assert.deepEqual([passed, others], [0, []]);
  assert.match(failure, /^throws: Error: boom/);
  assert.match(trace, /throws.*trace\.zip$/);
});

test('a failure outside of any test is a failure too', () => {
  const failureOf = (errors, code) => resultsOf([FILE], { errors }, code).at(-1).failure;
  assert.equal(failureOf([{ message: 'SyntaxError: boom\n at line 1' }], 1), 'SyntaxError: boom');
  assert.match(failureOf([], 137), /137/);
});

test('a test that hangs shows its step and the text of its page', () => {
  const { errors, attachment } = outcomeOf('hangs');
  assert.match(errors, /Test timeout[^]*page\.evaluate[^]*failing-tests\.mjs:\d/);
  assert.match(attachment('error-context').toString(), /Harbour[^]*No chats/);
});

for (const title of [
  'throws',
  'has an exception in another tab',
  'has a page error while it waits',
  'has a page error just before it closes its page',
])
  test(`a test that ${title} fails, and leaves a trace`, () => {
    const { errors, attachment } = outcomeOf(title);
    assert.match(errors, /boom/);
    assert.doesNotMatch(errors, /Test timeout/);
    assert.ok(attachment('trace').includes('trace.trace'));
    assert.ok(attachment('trace').includes('PK\x05\x06'), 'the archive has its end record');
  });

test('an ERROR in the log of a node fails the test', () =>
  assert.match(outcomeOf('has a node that logs an ERROR').errors, /a node logged an ERROR: boom/));

test('a missing program is named', () =>
  assert.match(outcomeOf('lacks a program').errors, /there is no no-such-program/));
