/**
 * Blocks and their oracle. A block lasts until the end of its round: the oracle checks what it hides, and then lifts it.
 * So the verdict that follows also checks that everything has come back.
 */
import { noteNewKey } from './account-actions';
import { nameIn } from './app';
import type { Device } from './device';
import { type Block, isKeyOf, type Person } from './record';
import { checkSearches } from './searches';
import { actionOf, attempt } from './user-actions';
import type { Finding } from './verdict';
import { type View, viewOf } from './view';
import type { World } from './world';

/** Blocks or unblocks a person by her current key. */
export async function setBlocked(device: Device, person: Person, isBlocked: boolean): Promise<void> {
  const block = { ...actionOf(device), person, isBlocked };
  device.world.record.blocks.push(block);
  await attempt(block, `${isBlocked ? 'blocks' : 'unblocks'} ${person.name}`, {}, app =>
    app.setBlocked(person.address, isBlocked),
  );
}

const blocksBy = ({ record }: World, user: Person, person: Person): Block[] =>
  record.blocks.filter(one => !one.isOver && one.device.person === user && one.person === person);

/** Each user with each person whom she has tried to block or unblock. */
const pairsIn = (world: World): Block[] =>
  world.record.blocks.filter(one => blocksBy(world, one.device.person, one.person)[0] === one);

async function hasBlocked({ app }: Device, person: Person): Promise<boolean> {
  return (await app.finish(app.blocked()))!.some(key => isKeyOf(person, key));
}

/** Whether a person must be blocked after these attempts; undefined if the record allows both. */
function outcomeOf(blocks: readonly Block[]): boolean | undefined {
  const last = blocks.at(-1)!;
  if (blocks.every(one => !one.isBlocked)) return false;
  if (blocks.every(one => one.isBlocked)) return blocks.some(one => one.done) || undefined;
  // Of changes on two devices, either may win. A device may not know yet that two keys belong together.
  const isNewKey = last.person.formerKeys.some(({ replaced }) => replaced.round === last.round);
  return last.done && !isNewKey && blocks.every(one => one.device === last.device) ? last.isBlocked : undefined;
}

/** Returns what a chat reveals of a blocked person. */
function tracesOf(person: Person, { device, room, row, messages }: View): string[] {
  const { record } = device.world;
  if (!row) return [];
  if (!room.admin) return record.wasIn(room, person, 0) ? ['it lists the dialog'] : [];
  const lines = messages.filter(({ own, content }) => !own && ['text', 'deleted', 'closed'].includes(content.type));
  const shown = lines.filter(({ author }) => isKeyOf(person, author.address));
  const previewed = record.texts.get((row.last && nameIn(row.last)) ?? '');
  const most = lines.filter(({ id }) => !device.read.has(id)).length;
  return [
    ...shown.map(line => `it shows ${nameIn(line) ?? `a ${line.content.type} text`}`),
    ...(previewed?.device.person === person ? [`it previews ${previewed.name}`] : []),
    ...(row.unread > most ? [`it counts ${row.unread} unread texts, but shows ${most}`] : []),
  ];
}

/** Checks that all devices of a user agree on whom she has blocked, and hide those people. */
export async function checkBlocks(world: World): Promise<{ findings: Finding[] }> {
  const findings: Finding[] = [];
  for (const device of world.devices) await noteNewKey(device);
  for (const { device: first, person } of pairsIn(world)) {
    const user = first.person;
    if (user.removal || user.lockOut) continue;
    const isBlocked = outcomeOf(blocksBy(world, user, person)) ?? (await hasBlocked(first, person));
    for (const device of user.devices) {
      if ((await hasBlocked(device, person)) !== isBlocked)
        findings.push({ kind: 'block', device, what: `${person.name} should ${isBlocked ? '' : 'not '}be blocked` });
      if (!isBlocked) continue;
      const views: View[] = [];
      for (const room of world.record.rooms) views.push(await viewOf(device, room));
      for (const view of views)
        for (const trace of tracesOf(person, view))
          findings.push({ kind: 'block', device, room: view.room, what: `${person.name} is blocked, but ${trace}` });
      findings.push(...(await checkSearches(device, views)));
    }
  }
  return { findings };
}

/** Lifts each block on one device of its user. */
export async function liftBlocks(world: World): Promise<void> {
  for (const { device, person } of pairsIn(world)) {
    // The devices of somebody who is out of the network no longer reach each other.
    const { devices, removal, lockOut } = device.person;
    for (const one of removal || lockOut ? devices : devices.slice(-1))
      if (await hasBlocked(one, person)) await setBlocked(one, person, false);
  }
  await world.settle();
  // The Java client reports no change of the blocks, so its list of chats is outdated until it is asked.
  for (const { app } of world.devices) await app.finish(app.blocked());
  for (const block of world.record.blocks) block.isOver = true;
}
