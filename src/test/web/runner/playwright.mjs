// Runs browser tests with Playwright Test, and returns a result for each file, as test-process.mjs does.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { install } from '../../../main/web/build.mjs';
import { REPORTS, TESTS } from './build.mjs';

export const HOME = join(TESTS, 'browser');
export const PLAYWRIGHT = join(HOME, 'node_modules/@playwright/test/cli.js');
const RESULTS = join(REPORTS, 'playwright.json');

const firstLineOf = ({ message, value }) => stripVTControlCharacters(message ?? value).split('\n')[0];

export const specsIn = ({ specs = [], suites = [] }) => [...specs, ...suites.flatMap(specsIn)];

function resultOf(name, specs) {
  const tests = specs.map(({ title, tests: [{ status, results }] }) => ({ ...results[0], title, outcome: status }));
  const withOutcome = wanted => tests.filter(({ outcome }) => outcome === wanted);
  const [failed] = withOutcome('unexpected');
  return {
    name,
    passed: withOutcome('expected').length,
    skipped: withOutcome('skipped').length,
    failure: failed && `${failed.title}: ${firstLineOf(failed.errors[0])}`,
    trace: failed?.attachments.find(attachment => attachment.name === 'trace')?.path,
    ms: tests.reduce((sum, { duration = 0 }) => sum + duration, 0),
  };
}

function withoutChromium({ name }) {
  const reason = 'there is no Chromium; in src/test/web/browser, run: npx playwright install chromium';
  if (process.env.CI === 'true') return { name, passed: 0, skipped: 0, failure: reason, ms: 0 };
  console.log(`SKIPPED ${name}: ${reason}`);
  return { name, passed: 0, skipped: 1, ms: 0 };
}

/** Matches the tests with this text in their name. A test of a story needs the earlier ones, so its whole file runs. */
function patternOf(testName, files) {
  const stories = files.filter(({ path }) => {
    const source = readFileSync(join(TESTS, path), 'utf8');
    return /^story\(/m.test(source) && source.includes(testName);
  });
  const paths = stories.map(({ path }) => relative(HOME, join(TESTS, path)));
  return [testName, ...paths].map(text => RegExp.escape(text)).join('|');
}

export async function runInPlaywright(files, { workers, timeoutMs, testName }, nodeServer) {
  install(HOME);
  const { hasChromium } = await import('../browser/support/chromium.mjs');
  if (!hasChromium()) return files.map(withoutChromium);

  rmSync(RESULTS, { force: true });
  const command = [
    ...[PLAYWRIGHT, 'test', '--reporter=list,json', '--pass-with-no-tests'],
    ...[
      `--workers=${workers}`,
      `--timeout=${timeoutMs}`,
      ...(testName ? [`--grep=${patternOf(testName, files)}`] : []),
    ],
    ...files.map(({ path }) => `${RegExp.escape(path)}$`),
  ];
  const playwright = spawn(process.execPath, command, {
    cwd: HOME,
    env: {
      ...process.env,
      ...nodeServer?.environment,
      PLAYWRIGHT_JSON_OUTPUT_FILE: RESULTS,
      TEST_SMALL_TRACES: files.length > 1 ? 'true' : undefined,
    },
    stdio: 'inherit',
  });
  process.on('exit', () => playwright.kill('SIGINT'));
  const [code] = await once(playwright, 'exit');

  return resultsOf(files, existsSync(RESULTS) ? JSON.parse(readFileSync(RESULTS, 'utf8')) : { errors: [] }, code);
}

/** Takes Playwright's JSON report and its exit code. */
export function resultsOf(files, report, code) {
  const specs = specsIn(report);
  const results = files.map(({ name, path }) =>
    resultOf(
      name,
      specs.filter(({ file }) => `browser/${file}` === path),
    ),
  );
  // A file that cannot be loaded, or a fixture that fails at its end, belongs to no test.
  if (report.errors.length === 0 && (code === 0 || results.some(({ failure }) => failure))) return results;
  const failure = report.errors.length > 0 ? firstLineOf(report.errors[0]) : `Playwright has exited with ${code}`;
  return [...results, { name: 'browser', passed: 0, skipped: 0, failure, ms: 0 }];
}
