/** How people enter and leave the network, and change their keys, in the page. */
import { codeIn } from 'engine/features/network/pending-link';
import type { Node } from '../nodes.mjs';
import { Device } from './device';
import type { Person } from './record';
import { pageOf } from './tab';
import { actionOf, attempt, change } from './user-actions';
import type { World } from './world';

/** Lets an admin make the link with approval. */
export const makePoster = (device: Device) =>
  attempt(actionOf(device), 'makes the poster', {}, async () => {
    device.world.poster = (await pageOf(device).links.forPoster()).url!;
  });

/** Somebody without an account asks to join, by the poster. */
export async function apply(world: World, name: string, home: Node): Promise<void> {
  const person: Person = { name, address: '', recoveryWords: '', formerKeys: [], devices: [], isApplicant: true };
  const device = new Device(world, person, home, 'page');
  await device.start();
  await attempt(actionOf(device), 'asks to join', {}, app => app.join(world.poster, name));
  const account = await device.app.finish(device.app.account());
  if (!account) return device.kill();
  Object.assign(person, account);
  person.devices.push(device);
  world.record.people.push(person);
}

export async function approve(device: Device, person: Person): Promise<void> {
  person.approval = actionOf(device);
  await attempt(person.approval, `approves ${person.name}`, {}, async () =>
    (await pageOf(device).admin()).approve([person.address]),
  );
}

/** The oracles stop following a dialog that continues under another id, or that devices keep although nodes delete it. */
function forgetDialogs({ world: { record }, person }: Device): void {
  record.rooms.splice(0, Infinity, ...record.rooms.filter(room => room.admin || !record.wasIn(room, person, 0)));
}

/** Leaves the network, and by default has its nodes delete all that the user has written. */
export async function leaveClub(device: Device, { deletesData } = { deletesData: true }): Promise<void> {
  const { person, world } = device;
  const leave = { ...actionOf(device), person, isIn: false, isPurge: deletesData };
  person.removal = leave;
  for (const room of world.record.rooms) room.changes.push(leave);
  if (deletesData) {
    forgetDialogs(device);
    person.accountDeletion = leave;
    for (const text of world.record.texts.values()) if (text.device.person === person) text.deletes.push(leave);
  }
  await attempt(leave, deletesData ? 'deletes its account' : 'leaves the club', {}, () =>
    pageOf(device).colleagues.leave({ deletesData }),
  );
}

export async function lockOut(device: Device): Promise<void> {
  const { person, world } = device;
  forgetDialogs(device);
  for (const room of world.groups)
    change(device, room, person, false).isHandover = !room.isListed && device.rowOf(room)?.role === 'admin';
  person.lockOut = actionOf(device);
  await attempt(person.lockOut, 'locks its key out', {}, () => pageOf(device).lostDevice.lockOut());
}

/** Lets an admin make the link that replaces a key. That revokes the link by which the key has joined. */
export async function makeReplacementLink(device: Device, person: Person): Promise<void> {
  const { world } = device;
  await attempt(actionOf(device), `makes a link that replaces ${person.name}`, {}, async app => {
    person.replacementLink = (await (await pageOf(device).admin()).replace(person.address)).url;
    world.networkLink = await app.makeLink();
  });
}

/** Joins by the replacement link. The new key returns to the listed groups, and to those that it administers. */
export async function replaceKey(device: Device, link: string): Promise<void> {
  const { person, world } = device;
  for (const room of world.groups.filter(one => device.rowOf(one))) change(device, room, person, true);
  await attempt(actionOf(device), 'joins with a new key', {}, () =>
    pageOf(device).joining.join(codeIn(link)!, '', { replaces: person.address }),
  );
  if (!device.isRunning) await device.start();
  await world.quiet();
  await noteNewKey(device);
}

/** Updates the record if a device that was locked out has changed to its new key. */
export async function noteNewKey(device: Device): Promise<void> {
  const { person, app, world } = device;
  const account = person.lockOut && (await app?.finish(app.account()));
  if (!person.lockOut || !account || account.address === person.address) return;
  const { address, recoveryWords, lockOut: retired } = person;
  person.formerKeys.push({ address, recoveryWords, retired, replaced: world.moment });
  Object.assign(person, account, { lockOut: undefined, replacementLink: undefined, isOut: false });
}
