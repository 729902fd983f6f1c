// Runs one test file. The timeout is kept outside of its process, so it also ends an endless loop.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { REPORTS } from './build.mjs';
import { LOADING } from './reporter.mjs';

/** The time that a process gets to print its stack. */
const STACK_MS = 3_000;

const ARGUMENTS = [
  '--enable-source-maps',
  '--trace-sigint',
  '--test-force-exit',
  `--test-reporter=${new URL('reporter.mjs', import.meta.url)}`,
  fileURLToPath(new URL('entry.mjs', import.meta.url)),
];

const temporary = mkdtempSync(join(tmpdir(), 'parley-'));
const running = new Set();
process.on('exit', () => {
  running.forEach(killGroup);
  rmSync(temporary, { recursive: true, force: true, maxRetries: 5 });
});

/** Kills a process and all that it has started. */
function killGroup(child) {
  try {
    process.kill(process.platform === 'win32' ? child.pid : -child.pid, 'SIGKILL');
  } catch (error) {
    if (error.code !== 'ESRCH') throw error;
  }
}

export const seconds = ms => `${(ms / 1000).toFixed(1)} s`;

/**
 * Prints what happens, and stops at the first failure: later tests often build on earlier ones. With `stallMs`, the file
 * also fails if it reports no `progress` for that long. With `testName`, only the tests run whose name contains it.
 */
export async function runFile({ name, script, stallMs, shard, testName, inspect }, timeoutMs, nodeServer) {
  const label = shard ? `${name}-${shard}` : name;
  const print = text => console.log(text.replace(/^/gm, `[${label}] `));
  const reports = join(REPORTS, label);
  rmSync(reports, { recursive: true, force: true });
  mkdirSync(reports, { recursive: true });
  const nodeErrors = join(reports, 'node-errors.log');
  const began = performance.now();
  const options = [
    testName && `--test-name-pattern=^${LOADING}$|${RegExp.escape(testName)}`,
    inspect && '--inspect-wait',
  ].filter(Boolean);
  const child = spawn(process.execPath, [...options, ...ARGUMENTS, script], {
    env: {
      ...process.env,
      ...nodeServer?.environment,
      TMPDIR: temporary,
      TEST_REPORTS: reports,
      TEST_NODE_ERRORS: nodeErrors,
      TEST_STALL_MS: stallMs,
      TEST_SHARD: shard,
    },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    detached: true,
  });
  running.add(child);
  child.on('exit', () => killGroup(child));

  const result = { name, passed: 0, skipped: 0, failure: undefined };
  let isComplete = false;
  let place = LOADING;
  function fail(details) {
    if (result.failure) return;
    result.failure = `${place}: ${details.split('\n')[0]}`;
    print(`✖ ${place}\n${details}`);
  }

  const timer = setTimeout(() => {
    fail(`timeout after ${seconds(timeoutMs)} (--timeout)`);
    nodeServer?.dumpThreads();
    // Because of --trace-sigint, this prints the stack of an endless loop.
    child.kill('SIGINT');
    setTimeout(() => child.kill('SIGKILL'), STACK_MS).unref();
  }, timeoutMs);

  const handlers = {
    start: ({ test }) => {
      place = test;
      timer.refresh();
    },
    pass: ({ test, ms }) => {
      result.passed++;
      if (place === test) place = `after "${test}"`;
      print(`✔ ${test} (${seconds(ms)})`);
    },
    skip: ({ reason }) => {
      result.skipped++;
      if (process.env.CI === 'true') fail(`CI=true allows no skip: ${reason}`);
      else console.log(`SKIPPED ${name}: ${reason}`);
    },
    end: () => (isComplete = true),
    fail: ({ test = place, details }) => {
      place = test;
      fail(details);
      child.kill('SIGKILL');
    },
  };
  for (const output of [child.stdout, child.stderr]) createInterface(output).on('line', print);
  createInterface(child.stdio[3]).on('line', line => {
    if (result.failure) return;
    const event = JSON.parse(line);
    handlers[event.type](event);
  });

  const [code, signal] = await once(child, 'close');
  clearTimeout(timer);
  running.delete(child);
  if (existsSync(nodeErrors)) fail(`a node logged an ERROR: ${readFileSync(nodeErrors, 'utf8')}`);
  if (code !== 0 || !isComplete) fail(`the process ended early, with ${signal ?? `exit code ${code}`}`);
  if (result.passed + result.skipped === 0 && !testName) fail('the file has no test');
  result.ms = performance.now() - began;
  print(
    result.failure ? `FAILED; any logs are in ${reports}, and nodes.log beside it` : `done in ${seconds(result.ms)}`,
  );
  return result;
}
