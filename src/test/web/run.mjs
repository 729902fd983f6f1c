// Runs tests of the web client, each file in its own process and with its own nodes.
//
//   node src/test/web/run.mjs                      the gate, as `mvn verify` does
//   node src/test/web/run.mjs talk browser/docs    two files
//   node src/test/web/run.mjs browser/devices      the gate and slow files of a folder; `engine` stands for this one
//   node src/test/web/run.mjs --tier=slow          one tier; see runner/tiers.mjs
//
// --timeout=MINUTES is the time for one test (default: 5). --jobs=N files run at once (default: cores + 1).
// --shards=N runs each file in N processes at once, for a random search with N ranges of seeds.
import { mkdirSync, readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { posix } from 'node:path';
import { parseArgs } from 'node:util';
import { prepareClasses, prepareScripts, REPORTS, TESTS } from './runner/build.mjs';
import { startNodeServer } from './runner/node-server.mjs';
import { runFile, seconds } from './runner/test-process.mjs';
import { LISTED, tierOf } from './runner/tiers.mjs';
import { WAIT_MS } from './wait.mjs';

const USAGE =
  'usage: node src/test/web/run.mjs [--tier=TIER] [--timeout=MINUTES] [--jobs=N] [--shards=N] [FILE or FOLDER]…';
const SUFFIX = /\.test\.(ts|mjs)$/;
const SLOWEST_SHOWN = 10;
/** Ends the gate's waits that have no timeout. The others get the time to fail by themselves, with a better message. */
const STALL_MS = WAIT_MS + 5_000;

/** The longest files start first, so that no core is idle at the end. */
const FOLDERS = ['browser/devices', 'browser', 'engine', 'browser/interface', 'runner'];

const ALL = readdirSync(TESTS, { recursive: true })
  .map(path => path.replaceAll('\\', '/'))
  .filter(path => SUFFIX.test(path) && !path.includes('node_modules/'))
  .map(path => ({ path, name: path.replace(SUFFIX, ''), folder: path.includes('/') ? posix.dirname(path) : 'engine' }))
  .sort((a, b) => FOLDERS.indexOf(a.folder) - FOLDERS.indexOf(b.folder) || a.name.localeCompare(b.name));

function exitWithUsage(problem) {
  console.error(`${problem}\n${USAGE}`);
  process.exit(2);
}

function filesNamed(argument, tiers) {
  const wanted = argument.replace(/^.*src\/test\/web\/|\/$/g, '').replace(SUFFIX, '');
  const found = ALL.filter(
    ({ name, folder }) => name === wanted || (folder === wanted && tiers.includes(tierOf(name))),
  );
  if (found.length > 0) return found;
  const start = posix.basename(wanted).slice(0, 2);
  const similar = ALL.map(({ name }) => name).filter(name => posix.basename(name).startsWith(start));
  return exitWithUsage(`There is no "${argument}". Try one of: ${[...similar, ...FOLDERS].join(' ')}`);
}

function readArguments() {
  const options = {
    help: { type: 'boolean' },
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

const { values, positionals } = readArguments();
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}
const [timeoutMs, jobs, shards] = [Number(values.timeout) * 60_000, Number(values.jobs), Number(values.shards)];
if (!(timeoutMs > 0 && jobs >= 1 && shards >= 1))
  exitWithUsage('--timeout, --jobs and --shards take positive numbers.');
const missing = LISTED.filter(listed => !ALL.some(({ name }) => name === listed));
if (missing.length > 0) exitWithUsage(`runner/tiers.mjs lists files that do not exist: ${missing.join(' ')}`);
const { tier } = values;
const files = positionals.length
  ? [...new Set(positionals.flatMap(argument => filesNamed(argument, tier ? [tier] : ['gate', 'slow'])))]
  : ALL.filter(({ name }) => tierOf(name) === (tier ?? 'gate'));
if (files.length === 0) exitWithUsage(`Unknown tier: ${tier}`);

// The listeners for "exit" stop the child processes.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1));

mkdirSync(REPORTS, { recursive: true });
const queue = (await prepareScripts(files)).flatMap(file =>
  Array.from({ length: shards }, (_, shard) => ({ ...file, shard })),
);
const count = queue.length;
const withNodes = files.filter(({ folder }) => !['browser/interface', 'runner'].includes(folder));
const servesPage = withNodes.some(({ folder }) => folder.startsWith('browser'));
const nodeServer = withNodes.length > 0 ? await startNodeServer(prepareClasses({ servesPage })) : undefined;

const results = [];
async function work() {
  for (let file; (file = queue.shift());) {
    const stallMs = tierOf(file.name) === 'gate' ? STALL_MS : undefined;
    results.push(await runFile({ ...file, stallMs }, timeoutMs, nodeServer));
    console.log(`Progress: ${results.length} of ${count} web test files`);
  }
}
await Promise.all(Array.from({ length: Math.max(jobs, shards) }, work));
nodeServer?.stop();

const failed = results.filter(({ failure }) => failure);
const total = field => results.reduce((sum, result) => sum + result[field], 0);
console.log();
for (const { name, ms } of results.toSorted((a, b) => b.ms - a.ms).slice(0, SLOWEST_SHOWN))
  console.log(`Slowest: ${seconds(ms).padStart(8)}  ${name}`);
for (const { name, failure } of failed) console.log(`FAILED ${name}: ${failure}`);
if (failed.length > 0)
  console.log(`To repeat: node src/test/web/run.mjs ${[...new Set(failed.map(({ name }) => name))].join(' ')}`);
console.log(`web: ${total('passed')} passed, ${failed.length} failed, ${total('skipped')} skipped`);
process.exitCode = failed.length > 0 ? 1 : 0;
