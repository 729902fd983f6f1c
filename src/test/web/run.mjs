// Runs tests of the web client. It is `npm test` in src/main/web.
import { url as debuggerUrl } from 'node:inspector';
import { availableParallelism } from 'node:os';
import { relative } from 'node:path';
import { parseArgs } from 'node:util';
import { prepareClasses, prepareScripts } from './runner/build.mjs';
import { ALL_FILES, filesNamed, filesOfTiers, filesWithText, similarNames } from './runner/files.mjs';
import { startNodeServer } from './runner/node-server.mjs';
import { runInPlaywright } from './runner/playwright.mjs';
import { runFile, seconds } from './runner/test-process.mjs';
import { LISTED, tierOf } from './runner/tiers.mjs';
import { WAIT_MS } from './support/wait.mjs';

const USAGE = `usage: npm test -- [OPTION…] [FILE or FOLDER…]

Without a file, it runs the web tests of the gate. The end of a path is enough, such as talk or interface/pins.

  --name=TEXT        runs only the tests whose name contains the text
  --inspect          makes a test of the engine wait for a debugger, and turns the timeouts off
  --tier=TIER        runs only the files of a tier: gate, slow, release or fuzz
  --timeout=MINUTES  the time for one test (default: 5)
  --jobs=N           how many files run at once (default: cores + 1)
  --shards=N         runs each file in N processes at once, for a random search with N ranges of seeds`;

const SLOWEST_SHOWN = 10;
/** Ends the gate's waits that have no timeout. The others get the time to fail by themselves, with a better message. */
const STALL_MS = WAIT_MS + 5_000;
const DEBUGGING_MS = 24 * 3_600_000;

function exitWithUsage(problem) {
  console.error(`${problem}\n\n${USAGE}`);
  process.exit(2);
}

function readArguments() {
  const options = {
    help: { type: 'boolean' },
    name: { type: 'string' },
    inspect: { type: 'boolean' },
    tier: { type: 'string' },
    timeout: { type: 'string', default: '5' },
    jobs: { type: 'string', default: String(availableParallelism() + 1) },
    shards: { type: 'string', default: '1' },
  };
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return exitWithUsage(error.message);
  }
}

function selectFiles({ values: { tier, name }, positionals }) {
  if (positionals.length === 0) return name ? filesWithText(name) : filesOfTiers([tier ?? 'gate']);
  const files = positionals.flatMap(argument => {
    const found = filesNamed(argument, tier ? [tier] : ['gate', 'slow']);
    if (found.length === 0) exitWithUsage(`There is no "${argument}". Similar: ${similarNames(argument).join(' ')}`);
    return found;
  });
  return [...new Set(files)];
}

const { values, positionals } = readArguments();
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}
// An editor's debugger attaches to this process, and from there to its children.
const isDebugged = values.inspect || debuggerUrl() !== undefined;
const timeoutMs = isDebugged ? DEBUGGING_MS : Number(values.timeout) * 60_000;
const [jobs, shards] = [isDebugged ? 1 : Number(values.jobs), Number(values.shards)];
if (!(timeoutMs > 0 && jobs >= 1 && shards >= 1))
  exitWithUsage('--timeout, --jobs and --shards take positive numbers.');
const missing = LISTED.filter(listed => !ALL_FILES.some(({ name }) => name === listed));
if (missing.length > 0) exitWithUsage(`runner/tiers.mjs lists files that do not exist: ${missing.join(' ')}`);
const files = selectFiles({ values, positionals });
if (files.length === 0)
  exitWithUsage(values.name ? `No test file contains "${values.name}".` : `Unknown tier: ${values.tier}`);
if (isDebugged) process.env.TEST_WAIT_MS = String(DEBUGGING_MS);
const testName = values.name || undefined;

// The listeners for "exit" stop the child processes.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1));

const isInBrowser = ({ name }) => name.startsWith('browser/');
const browserFiles = files.filter(isInBrowser);
const scripts = await prepareScripts(files.filter(file => !isInBrowser(file)));
const withNodes = files.filter(({ name }) => !/^(browser\/interface|runner|ui)\//.test(name));
const nodeServer =
  withNodes.length > 0 ? await startNodeServer(prepareClasses({ servesPage: withNodes.some(isInBrowser) })) : undefined;

/** Each job resolves to the results of its files. */
const queue = scripts.flatMap(file =>
  Array.from({ length: shards }, (_, shard) => async () => {
    const stallMs = tierOf(file.name) === 'gate' && !isDebugged ? STALL_MS : undefined;
    return [await runFile({ ...file, shard, stallMs, testName, inspect: values.inspect }, timeoutMs, nodeServer)];
  }),
);
if (browserFiles.length > 0) {
  // Beside other files, Playwright gets its share of the jobs.
  const workers = Math.ceil((jobs * browserFiles.length) / files.length);
  queue.unshift(() => runInPlaywright(browserFiles, { workers, timeoutMs, testName }, nodeServer));
}

const results = [];
async function work() {
  for (let job; (job = queue.shift());) {
    results.push(...(await job()));
    console.log(`Progress: ${results.length} of ${browserFiles.length + scripts.length * shards} web test files`);
  }
}
await Promise.all(Array.from({ length: Math.max(jobs, shards) }, work));
nodeServer?.stop();

const failed = results.filter(({ failure }) => failure);
const total = field => results.reduce((sum, result) => sum + result[field], 0);
console.log();
if (results.length > 1)
  for (const { name, ms } of results.toSorted((a, b) => b.ms - a.ms).slice(0, SLOWEST_SHOWN))
    console.log(`Slowest: ${seconds(ms).padStart(8)}  ${name}`);
for (const { name, failure, trace } of failed) {
  console.log(`FAILED ${name}: ${failure}`);
  if (trace) console.log(`  Its trace, beside its screenshots: ${trace}`);
}
if (failed.length > 0) {
  // npm runs a script in its own directory.
  const self = relative(process.env.INIT_CWD ?? '.', import.meta.filename);
  const names = [...new Set(failed.map(({ name }) => name))].join(' ');
  console.log(`To repeat: node ${self} ${names}${testName ? ` --name=${JSON.stringify(testName)}` : ''}`);
}
console.log(`web: ${total('passed')} passed, ${failed.length} failed, ${total('skipped')} skipped`);
const hasRunNothing = failed.length + total('passed') + total('skipped') === 0;
if (hasRunNothing) console.log(`FAILED: no test of these files has "${values.name}" in its name`);
process.exitCode = failed.length > 0 || hasRunNothing ? 1 : 0;
