/** Runs random histories with fresh seeds. Then it shrinks the failures for as long again, or for PARLEY_SHRINK_MINUTES. */
import assert from 'node:assert/strict';
import { copyFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { MINUTE } from '../support/histories/clock';
import { type Failure, replayCommand, reportFailure, shrinkFailure } from '../support/histories/failure';
import { runHistory } from '../support/histories/history';
import { randomSteps, setupOf } from '../support/histories/random';
import { OUTPUT, recordSteps, writeHistory } from '../support/histories/recording';
import { wholeNumberIn } from '../support/histories/variables';
import { SEARCH_MS, seedsUntil } from './seeds';

const SHRINK_MINUTES = wholeNumberIn('PARLEY_SHRINK_MINUTES');
const SHRINK_MS = SHRINK_MINUTES === undefined ? SEARCH_MS : SHRINK_MINUTES * MINUTE;

const failures: Failure[] = [];
const totals = new Map<string, number>();
const count = (what: string, more: number) => totals.set(what, (totals.get(what) ?? 0) + more);

async function runSeed(seed: number, isTimeUp: () => boolean): Promise<void> {
  const name = `seed-${seed}`;
  const file = join(OUTPUT, `${name}.jsonl`);
  const setup = setupOf(seed);
  writeHistory(file, { setup, steps: [] });
  // Printed first, because a crash or a hang ends this process.
  console.log(`Seed ${seed} (nodes: ${setup.nodes}). To replay: ${replayCommand(file)}`);
  try {
    const result = await runHistory(name, setup, world => recordSteps(file, randomSteps(world, seed, isTimeUp)));
    count('histories passed', 1);
    count('steps executed', result.executed);
    count('steps executed that are actions of users', result.userActions);
    count('steps skipped', result.skipped.length);
    count('requests hit by a fault', result.requestsHit);
    result.interruptions.forEach((times, action) => count(`interruptions of "${action}"`, times));
    count('texts', result.texts);
    count('edits, reactions and deletes', result.changes);
    count('votes', result.votes);
    count('pins', result.pins);
    count('blocks', result.blocks);
    count('searches', result.searches);
    count('texts on devices', result.deliveries);
    count('keys replaced', result.replacements);
    count('restores and lost disks', result.losses);
    count('verdicts repeated after a pause', result.repeatedVerdicts);
    result.keyExceptions.forEach((grants, exception) => count(`grants with the exception "${exception}"`, grants));
    result.exemptions.forEach((names, exemption) => count(`texts with the exemption "${exemption}"`, names.size));
  } catch (error) {
    count('histories failed', 1);
    failures.push(reportFailure(file, error));
    // The request log is the only evidence of a failure that does not reproduce.
    const log = join(process.env.TEST_REPORTS!, `${name}.log`);
    if (existsSync(log)) copyFileSync(log, join(OUTPUT, `${name}.log`));
  }
}

async function search(): Promise<void> {
  const deadline = performance.now() + SEARCH_MS;
  const isTimeUp = () => performance.now() >= deadline;
  for (const seed of seedsUntil(deadline)) await runSeed(seed, isTimeUp);
}

/** Gives each failure an equal share of the remaining time. Returns their reports. */
async function shrinkFailures(): Promise<string[]> {
  const deadline = performance.now() + SHRINK_MS;
  const reports: string[] = [];
  for (const [index, failure] of failures.entries())
    reports.push(await shrinkFailure(failure, (deadline - performance.now()) / (failures.length - index)));
  return reports;
}

test('random histories pass the oracle', async () => {
  await search();
  totals.forEach((total, what) => console.log(`${String(total).padStart(7)} ${what}`));
  const reports = await shrinkFailures();
  if (reports.length > 0) assert.fail([`${reports.length} of the histories failed`, ...reports].join('\n'));
});
