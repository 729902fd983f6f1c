/** The setup of hand-written histories: three people in one group. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Role } from 'model';
import type { Node } from '../nodes.mjs';
import { type Shown } from './app';
import * as userActions from './user-actions';
import { type Device, type Kind, KINDS } from './device';
import { endRound, inWorld } from './oracle';
import type { Room, Text } from './record';
import type { Verdict } from './verdict';
import type { World } from './world';

export interface Cast {
  readonly world: World;
  /** Of all devices. */
  readonly kind: Kind;
  readonly a: Node;
  /** Only with two nodes. Ben uses it, the others use `a`. */
  readonly b: Node;
  readonly ada: Device;
  readonly ben: Device;
  readonly cem: Device;
  /** Ada's group of all three, without history. */
  readonly club: Room;
}

export function story(name: string, nodes: 1 | 2, tell: (cast: Cast) => Promise<unknown>, kind: Kind = 'page'): void {
  test(kind === 'page' ? name : `Java: ${name}`, () =>
    inWorld('story', nodes, async world => {
      const [ada, ben, cem] = (await userActions.found(world, { Ada: kind, Ben: kind, Cem: kind })) as [
        Device,
        Device,
        Device,
      ];
      const club = (await userActions.createGroup(ada, 'Club', [ben.person, cem.person], false))!;
      await userActions.makeLink(ada, club);
      await endRound(world);
      const [a, b] = world.servers.nodes as [Node, Node];
      await tell({ world, kind, a, b, ada, ben, cem, club });
    }),
  );
}

/** Tells a story once with the page, and once with the Java client. */
export function storyOfBoth(name: string, nodes: 1 | 2, tell: (cast: Cast) => Promise<unknown>): void {
  for (const kind of KINDS) story(name, nodes, tell, kind);
}

/** Writes a text, and lets it get as far as it can. */
export async function say(...args: Parameters<typeof userActions.write>) {
  const text = (await userActions.write(...args))!;
  await args[0].world.settle();
  return text;
}

/** The texts of a chat on a device, and its lines for those that it cannot open. */
export const shown = ({ views }: Verdict, device: Device, room: Room): string[] =>
  views
    .find(view => view.device === device && view.room === room)!
    .messages.flatMap(({ content }) => (content.type === 'text' ? content.text : content.type === 'closed' ? '?' : []));

/** Deletes a text, and lets the delete get as far as it can. */
export async function erase(device: Device, text: Text): Promise<void> {
  assert.ok(await userActions.erase(device, text));
  await device.world.settle();
}

/** Lets Ada change somebody's role in the club. */
export async function setRole({ world, ada, club }: Cast, { person }: Device, role: Role): Promise<void> {
  assert.ok(await userActions.setRole(ada, club, person, role));
  await world.settle();
}

export async function newDevice(of: Device, kind = of.kind, home = of.home): Promise<Device> {
  const device = (await userActions.anotherDevice(of, kind, home))!;
  await of.world.settle();
  return device;
}

/** Gives the first node and some devices the same clock error. */
export async function setClockErrors({ world, a }: Cast, ms: number, ...devices: Device[]): Promise<void> {
  await world.servers.setClockError(a, ms);
  for (const device of devices) device.setClockError(ms);
}

export const linesOf = (messages: readonly Pick<Shown, 'content'>[]): string[] =>
  messages.flatMap(({ content }) =>
    content.type === 'text' ? content.text : content.type === 'deleted' ? 'deleted' : [],
  );

/** The texts and placeholders that a device shows. It bypasses the oracle. */
export const linesOn = async (device: Device, { id }: Pick<Room, 'id'>): Promise<string[]> =>
  linesOf((await device.app.scrollThrough(id)).messages);
