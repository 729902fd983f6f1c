// Measures what people feel: the page in Chromium, behind a mobile link, in a club's private network.
//
//   node src/test/web/benchmark/run.mjs [OPTION…] PROGRAM…
//
//   --people=250,1000   the sizes of the club, at least 40
//   --steps=removal,…   only these steps of steps.mjs
//   --scale=0.1         a factor for the number of texts that a new device downloads
//   --repeats=5         how often the daily steps run
//   --passes=time,…     only these passes
//   --verbose           prints the requests of each row
//
// Each PROGRAM is a build of `parley`. It goes through the steps in three passes, with a node for each: `trips` counts
// the round trips, `slowed` times a main thread that is four times slower, and `time` measures everything else. The
// builds take turns at each step.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { install } from '../../../main/web/build.mjs';
import { bundle, fastSignatures, TESTS } from '../runner/build.mjs';

const PASSES = ['time', 'trips', 'slowed'];

const { values: options, positionals: programs } = parseArgs({
  options: {
    people: { type: 'string', default: '250,1000' },
    steps: { type: 'string' },
    scale: { type: 'string', default: '1' },
    repeats: { type: 'string', default: '5' },
    passes: { type: 'string', default: PASSES.join() },
    verbose: { type: 'boolean' },
  },
  allowPositionals: true,
});
if (programs.length === 0) throw new Error('name a build, such as target/parley');

const directory = mkdtempSync(join(tmpdir(), 'parley-benchmark-'));
const clubScript = join(directory, 'club.mjs');
install(join(TESTS, 'browser'));
await bundle({ entryPoints: [join(TESTS, 'benchmark/club.ts')], outfile: clubScript, plugins: [fastSignatures] });
const [{ Club }, { Phone }, { DAILY, PUSH_HOST, SCENARIOS }] = await Promise.all(
  [pathToFileURL(clubScript).href, './phone.mjs', './steps.mjs'].map(path => import(path)),
);

const names = SCENARIOS.flat().map(({ name }) => name);
const selected = options.steps?.split(',') ?? names;
if (!selected.every(name => names.includes(name))) throw new Error(`the steps are ${names.join(', ')}`);
const isSelected = ({ name }) => selected.includes(name);
const passes = options.passes.split(',');
if (!passes.every(pass => PASSES.includes(pass))) throw new Error(`the passes are ${PASSES.join(', ')}`);

const env = {
  ...process.env,
  PARLEY_ACCESS: 'private',
  PARLEY_P2P_LISTEN: '/ip4/127.0.0.1/tcp/0',
  PARLEY_HTTP_LIMITS_ADDRESS_RATE: '0',
  PARLEY_HTTP_LIMITS_IP_RATE: '0',
  PARLEY_HTTP_LIMITS_IP_CONNECTIONS: '4000',
  PARLEY_HTTP_PUSH_HOSTS: PUSH_HOST,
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
async function setUp(program, people, pass) {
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
  await run('chat', 'group', 'add', group, club.admin.address, '--admin');
  await run('network', 'add', club.admin.address, '--admin', '--node', new URL(firstLink).origin);
  const [phone, newcomer] = await Promise.all(
    ['phone', 'newcomer'].map(name => Phone.at(new URL(firstLink).origin, join(home, name), pass)),
  );
  stops.push(
    () => phone.switchOff(),
    () => newcomer.switchOff(),
  );
  return { club, phone, newcomer, joinLink, pid, scale: Number(options.scale) };
}

const seconds = value => `${value.toFixed(2)} s`;
const kilobytes = bytes => Math.round(bytes / 1000);
const elapsed = ms => seconds(ms / 1000);
const longestTask = ms => (ms === 0 ? 'short' : `${Math.round(ms)} ms`);

const COLUMNS = [
  { title: 'time', pass: 'time', field: 'ms', format: elapsed },
  { title: 'round trips', pass: 'trips', field: 'trips' },
  { title: 'requests', pass: 'time', field: 'requests' },
  { title: 'KB down', pass: 'time', field: 'bytes', format: kilobytes },
  { title: 'KB up', pass: 'time', field: 'bytesUp', format: kilobytes },
  { title: 'CPU', pass: 'time', field: 'cpuSeconds', format: seconds },
  { title: 'main thread', pass: 'time', field: 'mainThreadSeconds', format: seconds },
  { title: 'longest task', pass: 'time', field: 'longestTaskMs', format: longestTask },
  { title: 'slowed: time', pass: 'slowed', field: 'ms', format: elapsed },
  { title: 'slowed: longest task', pass: 'slowed', field: 'longestTaskMs', format: longestTask },
].filter(({ pass }) => passes.includes(pass));

const median = values => values.toSorted((a, b) => a - b)[values.length >> 1];

const printRow = cells => console.log(`| ${cells.join(' | ')} |`);

/** Runs a step in each pass of a build. Returns the costs by the name of the row, and then by the pass. */
async function rowsOf(step, build) {
  const rows = new Map();
  for (const pass of passes)
    await step({ ...build[pass], report: (name, cost) => rows.set(name, { ...rows.get(name), [pass]: cost }) });
  return rows;
}

async function round(people, steps) {
  const builds = [];
  for (const program of programs) {
    const build = {};
    for (const pass of passes) build[pass] = await setUp(program, people, pass);
    builds.push(build);
  }
  console.log(`\n${people} people. Each cell has ${programs.join(' → ')}.\n`);
  const titles = ['', ...COLUMNS.map(({ title }) => title)];
  printRow(titles);
  printRow(titles.map(() => '---'));
  for (const step of steps) {
    const reports = builds.map(() => []);
    for (let repeat = DAILY.includes(step) ? Number(options.repeats) : 1; repeat > 0; repeat--)
      for (const [i, build] of builds.entries()) reports[i].push(await rowsOf(step, build));
    for (const name of reports[0][0].keys()) {
      const costs = reports.map(repeats => repeats.map(rows => rows.get(name)));
      const cellOf = ({ pass, field, format = String }) =>
        costs
          .flatMap(repeats => median(repeats.flatMap(cost => cost[pass]?.[field] ?? [])) ?? [])
          .map(value => format(value))
          .join(' → ');
      printRow([name, ...COLUMNS.map(cellOf)]);
      if (options.verbose)
        for (const [{ trips, time }] of costs)
          console.log((trips ?? time)?.log?.map(line => `    ${line}\n`).join('') ?? '');
    }
  }
}

try {
  for (const people of options.people.split(',').map(Number)) {
    for (const [first, ...others] of SCENARIOS.filter(steps => steps.some(isSelected))) {
      try {
        await round(people, [first, ...others.filter(isSelected)]);
      } finally {
        for (const stop of stops.splice(0).reverse()) await stop();
      }
    }
  }
} finally {
  rmSync(directory, { recursive: true, force: true });
}
