/** What people do in a random history. A new feature adds a row here, its deed, and its check in `verdict.ts`. */
import { sizeOf } from '../size.mjs';
import { nameIn } from './app';
import * as deeds from './deeds';
import { type Device, KINDS } from './device';
import type { Dice, Table } from './dice';
import type { Person, Room, Text } from './record';
import { loseAnswer } from './wire';
import type { World } from './world';

/** One step of a history. It does nothing if the world offers no occasion. */
export type Step = (world: World, dice: Dice) => Promise<unknown>;

const NEWCOMERS = ['Eli', 'Fay', 'Gus'];
const MAX_DEVICES = 7;
const MAX_GROUPS = 4;

const groupsIn = ({ record }: World): Room[] => record.rooms.filter(room => room.admin);

/** The people whom nobody has tried to remove from the network. */
const colleaguesIn = ({ record }: World): Person[] => record.people.filter(person => !person.removal);

const reachableIn = ({ servers }: World) => servers.nodes.filter(node => servers.isReachable(node));

/** A running device, and a chat in which it lets its user write. */
export function pickWriter(world: World, dice: Dice): { device: Device; room: Room } | undefined {
  const mayWrite = (device: Device, room: Room) =>
    room.admin ? device.rowOf(room)?.role : world.record.wasIn(room, device.person);
  const devices = world.devices.filter(device => device.isRunning && !device.person.isOut);
  return dice.pick(
    devices.flatMap(device =>
      world.record.rooms.filter(room => mayWrite(device, room)).map(room => ({ device, room })),
    ),
  );
}

const inChat =
  (act: (device: Device, room: Room, dice: Dice) => Promise<unknown>): Step =>
  async (world, dice) => {
    const { device, room } = pickWriter(world, dice) ?? {};
    if (device && room) await act(device, room, dice);
  };

/** Acts on one of the newest texts that a device shows. */
const onText = (act: (device: Device, text: Text, dice: Dice) => Promise<unknown>, isOwn?: boolean): Step =>
  inChat(async (device, room, dice) => {
    const shown = (await deeds.enter(device, room))?.messages ?? [];
    const names = shown.filter(({ own }) => own === (isOwn ?? own)).flatMap(message => nameIn(message) ?? []);
    const name = dice.pick(names.slice(-6));
    if (name) await act(device, device.world.record.texts.get(name)!, dice);
  });

/** Acts with a connected device of a group's admin. `members` are the others whom it shows there. */
const asAdmin =
  (act: (device: Device, room: Room, members: Person[], dice: Dice) => Promise<unknown> | undefined): Step =>
  async (world, dice) => {
    const room = dice.pick(groupsIn(world))!;
    const device = dice.pick(room.admin!.devices.filter(one => one.isLive));
    const chat = device && (await deeds.enter(device, room));
    const isShown = ({ address }: Person) => chat!.members.includes(address);
    if (chat)
      await act(
        device,
        room,
        colleaguesIn(world).filter(one => one !== room.admin && isShown(one)),
        dice,
      );
  };

/** Acts with a connected device of somebody who is not the admin of a group. */
const asColleague =
  (isMember: boolean, act: (device: Device, room: Room) => Promise<unknown>): Step =>
  async (world, dice) => {
    const room = dice.pick(groupsIn(world).filter(({ link, isListed }) => isMember || link || isListed))!;
    const devices = colleaguesIn(world).flatMap(person => (person === room.admin ? [] : person.devices));
    const device = dice.pick(devices.filter(one => one.isLive && Boolean(one.rowOf(room)?.role) === isMember));
    if (device) await act(device, room);
  };

export const ACTIONS: Table<Step> = {
  text: [40, inChat((device, room) => deeds.write(device, room))],
  burst: [
    24,
    inChat(async (device, room, dice) => {
      for (let left = 3 + dice.below(sizeOf(8, 24)); left > 0; left--) await deeds.write(device, room);
    }),
  ],
  file: [6, inChat((device, room) => deeds.write(device, room, { hasFile: true }))],
  reply: [12, onText((device, replyTo) => deeds.write(device, replyTo.room, { replyTo }))],
  edit: [14, onText(deeds.edit, true)],
  reaction: [14, onText((device, text, dice) => deeds.react(device, text, dice.oneIn(3)))],
  poll: [6, inChat((device, room) => deeds.write(device, room, { isPoll: true }))],
  vote: [
    20,
    inChat(async (device, room, dice) => {
      const polls = [...device.world.record.texts.values()].filter(text => text.isPoll && text.room === room);
      const poll = dice.pick(polls.slice(-2));
      if (poll) await deeds.vote(device, poll, dice.oneIn(3));
    }),
  ],
  delete: [8, onText(deeds.erase, true)],
  "admin's delete": [10, onText(deeds.erase, false)],
  timer: [
    2,
    inChat(async (device, room) => (room.admin ?? device.person) === device.person && deeds.switchTimer(device, room)),
  ],
  rename: [3, asAdmin((device, room) => deeds.rename(device, room))],
  pin: [
    6,
    asAdmin((device, room, _, dice) => {
      const texts = [...device.world.record.texts.values()].filter(text => text.room === room);
      const isPinned = !dice.oneIn(3);
      const text = dice.pick(isPinned ? texts.slice(-6) : texts.filter(({ pins }) => pins.length > 0));
      return text && deeds.pin(device, text, isPinned);
    }),
  ],
  add: [
    6,
    asAdmin((device, room, members, dice) => {
      const person = dice.pick(colleaguesIn(device.world).filter(one => one !== room.admin && !members.includes(one)));
      return person && deeds.add(device, room, person);
    }),
  ],
  remove: [3, asAdmin((device, room, members, dice) => members[1] && deeds.remove(device, room, dice.pick(members)!))],
  leave: [2, asColleague(true, deeds.leave)],
  join: [3, asColleague(false, deeds.join)],
  newcomer: [
    2,
    async (world, dice) => {
      const name = NEWCOMERS.find(one => !world.record.people.some(person => person.name === one));
      // Only a link of the network's admin lets a stranger in.
      const room = groupsIn(world).find(({ admin, link }) => link && admin === world.record.people[0]);
      if (!name || world.devices.length >= MAX_DEVICES) return;
      await deeds.newcomer(
        world,
        name,
        dice.pick(KINDS)!,
        dice.pick(reachableIn(world))!,
        dice.pick([room, undefined]),
        device => device.trap(/^POST \/join|^PUT \/identity/, dice.below(3), loseAnswer),
      );
    },
  ],
  'removal from the network': [
    1,
    async (world, dice) => {
      const device = dice.pick(world.record.people[0]!.devices.filter(one => one.isLive));
      const people = colleaguesIn(world).filter(person => !groupsIn(world).some(({ admin }) => admin === person));
      if (device && people.length > 1) await deeds.expel(device, dice.pick(people)!);
    },
  ],
  'another device': [
    1,
    async (world, dice) => {
      const person = dice.pick(colleaguesIn(world).filter(({ devices }) => devices.length < 2));
      if (person && world.devices.length < MAX_DEVICES)
        await deeds.anotherDevice(person.devices[0]!, dice.pick(KINDS)!, dice.pick(reachableIn(world))!);
    },
  ],
  'new group': [
    1,
    asAdmin((device, _, members, dice) =>
      groupsIn(device.world).length < MAX_GROUPS
        ? deeds.createGroup(device, 'Trip', members, dice.oneIn(2))
        : undefined,
    ),
  ],
};
