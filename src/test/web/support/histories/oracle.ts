/** Ends a round with a verdict, and tells what has gone wrong. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkBlocks, liftBlocks } from './blocks';
import { MINUTE } from './clock';
import { ENGINE } from './engine';
import { type Finding, type Verdict, verdictOn } from './verdict';
import type { View } from './view';
import { World } from './world';

/** The delays after which the oracle checks again. They are longer than any backoff of the engine. */
const RECHECK_DELAYS_MS = [2 * MINUTE, 10 * MINUTE];
const MAX_REPORTED_FINDINGS = 3;

export class GuaranteeViolation extends Error {
  constructor(
    world: World,
    readonly findings: readonly Finding[],
  ) {
    const kinds = [...new Set(findings.map(({ kind }) => kind))];
    const counts = kinds.map(kind => `${findings.filter(one => one.kind === kind).length} ${kind}`);
    const firsts = kinds.map(kind => findings.find(one => one.kind === kind)!).slice(0, MAX_REPORTED_FINDINGS);
    super([`guarantee violated: ${counts.join(', ')}`, ...firsts.map(one => storyOf(world, one))].join('\n\n'));
    Object.defineProperty(this, 'findings', { enumerable: false });
    findings.forEach(one => world.trace(headOf(one)));
  }
}

const headOf = ({ kind, device, node, room, what }: Finding): string =>
  `${kind.toUpperCase()} on ${device?.name ?? `node ${node!.name}`}${room ? ` in ${room.name}` : ''}: ${what}`;

/** The steps that concern a finding: faults of the nodes and of the devices in question, the chat's ops, the text. */
function storyOf({ story, record }: World, finding: Finding): string {
  const { device, room, text } = finding;
  const userActions = text
    ? [text, ...text.edits, ...text.reactions, ...text.votes, ...text.deletes, ...text.pins]
    : [];
  const devices = [device, ...userActions.map(action => action.device)];
  const since = text?.round ?? record.round;
  const lines = story.filter(one => {
    if (one.text) return one.text === text;
    if (one.room) return one.room === room;
    return one.round >= since && (!one.device || devices.includes(one.device));
  });
  return [headOf(finding), ...lines.map(({ line }) => `  ${line}`)].join('\n');
}

/** Runs a check, and throws if it still has findings after the pauses. */
async function eventually<T extends Pick<Verdict, 'findings'>>(world: World, check: (world: World) => Promise<T>) {
  let result = await check(world);
  for (const ms of RECHECK_DELAYS_MS) {
    if (result.findings.length === 0) break;
    world.trace(`the oracle waits, because of ${headOf(result.findings[0]!)}`);
    world.repeatedVerdicts++;
    await world.settle(ms);
    result = await check(world);
  }
  if (result.findings.length > 0) throw new GuaranteeViolation(world, result.findings);
  return result;
}

/** Ends all faults and blocks, lets time pass, and throws unless every device shows what was promised. */
export async function runOracle(world: World): Promise<Verdict> {
  await world.heal();
  await world.settle();
  if (world.record.blocks.some(({ isOver }) => !isOver)) {
    await eventually(world, checkBlocks);
    await liftBlocks(world);
  }
  const verdict = await eventually(world, verdictOn);
  for (const [exemption, names] of verdict.exemptions)
    world.exemptions.set(exemption, new Set([...(world.exemptions.get(exemption) ?? []), ...names]));
  return verdict;
}

/** After the verdict everybody reads everything, and the next round begins. */
export async function endRound(world: World): Promise<Verdict> {
  const verdict = await runOracle(world);
  const { members, views } = verdict;
  world.tell('all devices show what they should');
  // A deleted text is not unread, but would be after a restore.
  const hasNews = ({ row, messages, device }: View) =>
    row && (row.unread > 0 || messages.some(({ id, content }) => content.type === 'deleted' && !device.read.has(id)));
  for (const { device, room } of views.filter(hasNews)) await device.app.markRead(room.id);
  for (const { device, messages } of views) for (const { id } of messages) device.read.add(id);
  await world.rest();
  world.record.round++;
  members.forEach((people, room) => room.members.set(world.record.round, people));
  return verdict;
}

/** What was only in memory must not matter. */
export async function runOracleAfterRestart(world: World): Promise<Verdict> {
  await runOracle(world);
  world.tell('all devices restart');
  world.devices.forEach(device => device.kill());
  return runOracle(world);
}

/** Runs a history in a new world. After a failure, a file with this name has all its steps and requests. */
export async function inWorld<T>(name: string, nodes: number, history: (world: World) => Promise<T>): Promise<T> {
  const world = new World(nodes);
  try {
    return await history(world);
  } catch (error) {
    writeFileSync(join(process.env.TEST_REPORTS!, `${name}.log`), world.log.join('\n'));
    writeFileSync(join(process.env.TEST_REPORTS!, 'engine.js'), ENGINE);
    throw error;
  } finally {
    await world.end();
  }
}
