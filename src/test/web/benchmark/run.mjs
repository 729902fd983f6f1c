// Measures what people feel: the page in Chromium, behind a mobile link, in a club's private network.
//
//   node src/test/web/benchmark/run.mjs [--people=250,1000] [--verbose] PROGRAM…
//
// Each PROGRAM is a build of `parley`. It goes through all steps twice, with a node for each: once to count the round
// trips, and once for everything else. The builds take turns at each step. --verbose prints the requests of each trip.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { install } from '../../../main/web/build.mjs';
import { bundle, TESTS } from '../runner/build.mjs';

const { values: options, positionals: programs } = parseArgs({
  options: { people: { type: 'string', default: '250,1000' }, verbose: { type: 'boolean' } },
  allowPositionals: true,
});
if (programs.length === 0) throw new Error('name a build, such as target/parley');

const directory = mkdtempSync(join(tmpdir(), 'parley-benchmark-'));
const [clubScript, floorScript] = ['club.mjs', 'floor.js'].map(name => join(directory, name));
install(join(TESTS, 'browser'));
await bundle({ entryPoints: [join(TESTS, 'benchmark/club.ts')], outfile: clubScript });
await bundle({
  entryPoints: [join(TESTS, 'benchmark/floor.ts')],
  outfile: floorScript,
  platform: 'browser',
  format: 'iife',
  globalName: 'floor',
});
const [{ Club }, { Phone }, { STEPS }] = await Promise.all(
  [pathToFileURL(clubScript).href, './phone.mjs', './steps.mjs'].map(path => import(path)),
);

const env = {
  ...process.env,
  PARLEY_ACCESS: 'private',
  PARLEY_P2P_LISTEN: '/ip4/127.0.0.1/tcp/0',
  PARLEY_HTTP_LIMITS_ADDRESS_RATE: '0',
  PARLEY_HTTP_LIMITS_IP_RATE: '0',
  PARLEY_HTTP_LIMITS_IP_CONNECTIONS: '4000',
  PARLEY_PASSPHRASE: 'benchmark',
  PARLEY_KEEP_KEY: '0',
};

/** What has to be stopped at the end of a round. */
const stops = [];

/** Starts a node, and returns the link for its first admin. */
async function startNode(program, home) {
  const args = ['node', '--data', join(home, 'node'), '--http', '127.0.0.1:0'];
  const node = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'ignore'] });
  const ended = once(node, 'exit');
  stops.push(() => node.kill() && ended);
  for await (const line of createInterface(node.stdout)) {
    const [firstLink] = line.match(/http\S+#join=\S+/) ?? [];
    if (firstLink) return { pid: node.pid, firstLink };
  }
  throw new Error(`${program} has ended before it was ready`);
}

/** A node with a club, and the phones of a member and of a newcomer. */
async function setUp(program, people, countsTrips) {
  const home = mkdtempSync(join(directory, 'build-'));
  const { pid, firstLink } = await startNode(resolve(program), home);
  const run = async (...words) =>
    (await promisify(execFile)(resolve(program), [...words, '--key', join(home, 'key')], { env })).stdout.trim();
  await run('key', 'new', '--light');
  await run('chat', 'join', firstLink, '--name', 'Olga');
  const group = await run('chat', 'group', 'create', 'Regatta', '--history');
  const joinLink = await run('chat', 'group', 'invite', group, '--uses', String(2 * people));
  // The admin and the newcomer are two of the people.
  const club = await Club.fill(joinLink, group, people - 2);
  const [phone, newcomer] = await Promise.all(
    ['phone', 'newcomer'].map(name => Phone.at(new URL(firstLink).origin, join(home, name), countsTrips)),
  );
  stops.push(
    () => phone.switchOff(),
    () => newcomer.switchOff(),
  );
  return { club, phone, newcomer, joinLink, floorScript, pid };
}

const COLUMNS = {
  time: ({ ms }) => ms && `${(ms / 1000).toFixed(2)} s`,
  'round trips': ({ trips }) => trips,
  requests: ({ requests }) => requests,
  KB: ({ bytes }) => bytes && Math.round(bytes / 1000),
  CPU: ({ cpuSeconds }) => `${cpuSeconds.toFixed(2)} s`,
  'longest task': ({ longestTaskMs: ms }) => (ms === 0 ? 'short' : ms && `${Math.round(ms)} ms`),
};

const printRow = cells => console.log(`| ${cells.join(' | ')} |`);

async function rowsOf(step, setting) {
  const rows = [];
  await step({ ...setting, report: (name, cost) => rows.push({ name, ...cost }) });
  return rows;
}

async function round(people) {
  const builds = [];
  for (const program of programs)
    builds.push([await setUp(program, people, false), await setUp(program, people, true)]);
  console.log(`\n${people} people. Each cell has ${programs.join(' → ')}.\n`);
  printRow(['', ...Object.keys(COLUMNS)]);
  printRow(['', ...Object.keys(COLUMNS)].map(() => '---'));
  for (const step of STEPS) {
    const reports = [];
    for (const [timed, counted] of builds) {
      const [rows, counts] = [await rowsOf(step, timed), await rowsOf(step, counted)];
      reports.push(rows.map((row, i) => ({ ...row, trips: counts[i]?.trips, log: counts[i]?.log })));
    }
    for (const [row, { name }] of reports[0].entries()) {
      const costs = reports.map(rows => rows[row]);
      const cellOf = format => costs.flatMap(cost => format(cost) ?? []).join(' → ');
      printRow([name, ...Object.values(COLUMNS).map(cellOf)]);
      if (options.verbose) for (const { log = [] } of costs) console.log(log.map(line => `    ${line}\n`).join(''));
    }
  }
}

try {
  for (const people of options.people.split(',').map(Number)) {
    try {
      await round(people);
    } finally {
      for (const stop of stops.splice(0).reverse()) await stop();
    }
  }
} finally {
  rmSync(directory, { recursive: true, force: true });
}
