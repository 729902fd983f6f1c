/**
 * Chooses what people do in a random history. A new feature adds a row here, in `steps.ts` and in `executor.ts`, and
 * its check in `verdict.ts`. `coverage.ts` lists the actions that have no step.
 */
import { type Device, KINDS } from './device';
import type { SeededRandom, Table } from './seeded-random';
import type { Person, Room, Text } from './record';
import type { Step } from './steps';
import type { World } from './world';

/** Undefined if the world offers no occasion. */
export type Choice = Step | Step[] | undefined;

/**
 * Chooses the next steps. It must not change the world, not even by opening a chat, since a replay would miss that.
 * @param newText returns an unused name for a text
 */
export type Chooser = (world: World, rng: SeededRandom, newText: () => string) => Choice;

const NEWCOMERS = ['Eli', 'Fay', 'Gus'];
const MAX_DEVICES = 7;
const MAX_GROUPS = 4;

const reachableIn = ({ servers }: World) => servers.nodes.filter(node => servers.isReachable(node));

const textsIn = ({ record }: World, room: Room): Text[] =>
  [...record.texts.values()].filter(text => text.room === room && !text.deletes.some(({ done }) => done));

const othersTextsIn = ({ world, person }: Device, room: Room): Text[] =>
  textsIn(world, room).filter(text => text.device.person !== person);

/** Chooses for a running device, and a chat in which it lets its user write. */
export const inChat =
  (
    choose: (device: Device, room: Room, rng: SeededRandom, newText: () => string) => Choice,
    fits: (device: Device, room: Room) => unknown = () => true,
  ): Chooser =>
  (world, rng, newText) => {
    const mayWrite = (device: Device, room: Room) =>
      room.admin ? device.rowOf(room)?.role : world.record.wasIn(room, device.person);
    const devices = world.devices.filter(device => device.isRunning && !device.person.isOut && !device.person.lockOut);
    const writer = rng.pick(
      devices.flatMap(device =>
        world.record.rooms.filter(room => mayWrite(device, room) && fits(device, room)).map(room => ({ device, room })),
      ),
    );
    return writer && choose(writer.device, writer.room, rng, newText);
  };

const isPage = ({ kind }: Device): boolean => kind === 'page';

const hasSeveralKeys = ({ formerKeys, lockOut }: Person): boolean => formerKeys.length > 0 || lockOut !== undefined;

const isSeniorPage = (device: Device, room: Room): boolean => isPage(device) && device.person === room.admin;

const isNetworkAdminPage = (device: Device): boolean =>
  isPage(device) && device.person === device.world.record.people[0];

const isJuniorAdmin = (device: Device, room: Room): boolean =>
  device.person !== room.admin && device.rowOf(room)?.role === 'admin';

const write = (action: 'text' | 'file' | 'poll'): Chooser =>
  inChat((device, room, _, newText) => ({ action, device: device.name, chat: room.name, name: newText() }));

const onEvent = (action: 'event title' | 'event answer'): Chooser =>
  inChat(
    (device, room, rng) => {
      const event = rng.pick(textsIn(device.world, room).filter(({ isEvent }) => isEvent));
      return event && { action, device: device.name, text: event.name };
    },
    (device, room) => isPage(device) && room.admin,
  );

/** Chooses for one of the newest texts of a chat. */
const onText = (
  choose: (names: { device: string; text: string }, rng: SeededRandom, newText: () => string) => Choice,
  isOwn?: boolean,
): Chooser =>
  inChat((device, room, rng, newText) => {
    const fits = (text: Text) => isOwn === undefined || isOwn === (text.device.person === device.person);
    const text = rng.pick(textsIn(device.world, room).filter(fits).slice(-6));
    return text && choose({ device: device.name, text: text.name }, rng, newText);
  });

/** Chooses for a connected device of a group's admin. `members` are the others who are in the group by the record. */
const asAdmin =
  (choose: (device: Device, room: Room, members: Person[], rng: SeededRandom) => Choice): Chooser =>
  ({ record, groups, colleagues }, rng) => {
    const room = rng.pick(groups)!;
    const device = rng.pick(room.admin!.devices.filter(one => one.isLive));
    const isMember = (person: Person) =>
      record.changesOf(room, person).findLast(({ done }) => done)?.isIn ?? record.wasIn(room, person);
    const members = colleagues.filter(person => person !== room.admin && isMember(person));
    return device && choose(device, room, members, rng);
  };

/** Chooses for a connected device of somebody who has not created the group. */
const asColleague =
  (action: 'leave' | 'join'): Chooser =>
  (world, rng) => {
    const isMember = action === 'leave';
    const room = rng.pick(world.groups.filter(({ link, isListed }) => isMember || link || isListed))!;
    const devices = world.colleagues.flatMap(person => (person === room.admin ? [] : person.devices));
    const device = rng.pick(devices.filter(one => one.isLive && Boolean(one.rowOf(room)?.role) === isMember));
    return device && { action, device: device.name, chat: room.name };
  };

/** Chooses for a connected page of the network's admin, and one of the people who fit. */
const onPerson =
  (action: 'approval' | 'replacement link', fits: (person: Person) => unknown): Chooser =>
  ({ devices, record }, rng) => {
    const device = devices.find(one => one.isLive && isNetworkAdminPage(one));
    const person = rng.pick(record.people.filter(fits));
    return device && person && { action, device: device.name, person: person.name };
  };

/** Chooses for a connected page of somebody who has created no group. It prefers junior admins, who may have deleted texts. */
const asLeaver =
  (action: 'leave the club' | 'leave without deleting' | 'lock-out'): Chooser =>
  ({ nonAdmins, groups }, rng) => {
    const people = nonAdmins.filter(({ devices }) => action !== 'lock-out' || devices.length === 1);
    const devices = people.flatMap(person => person.devices).filter(one => one.isLive && isPage(one));
    const device = rng.pick(devices.filter(one => groups.some(room => isJuniorAdmin(one, room)))) ?? rng.pick(devices);
    return device && { action, device: device.name };
  };

const unusedName = ({ record, devices }: World): string | undefined =>
  devices.length < MAX_DEVICES ? NEWCOMERS.find(one => !record.people.some(({ name }) => name === one)) : undefined;

export const ACTIONS: Table<Chooser> = {
  text: [40, write('text')],
  burst: [
    24,
    inChat((device, room, rng, newText) => {
      const names = Array.from({ length: 3 + rng.below(24) }, newText);
      return names.map(name => ({ action: 'text', device: device.name, chat: room.name, name }));
    }),
  ],
  file: [6, write('file')],
  mention: [
    6,
    inChat((device, room, rng, newText) => {
      const person = rng.pick(device.world.colleagues.filter(one => one !== device.person));
      return (
        person && { action: 'mention', device: device.name, chat: room.name, name: newText(), person: person.name }
      );
    }, isPage),
  ],
  event: [
    4,
    inChat(
      (device, room, _, newText) => ({ action: 'event', device: device.name, chat: room.name, name: newText() }),
      (device, room) => isPage(device) && room.admin,
    ),
  ],
  cancellation: [
    6,
    inChat((device, room, rng, newText) => {
      const event = rng.pick(textsIn(device.world, room).filter(one => one.isEvent && one.cancellations.length === 0));
      return event && { action: 'cancellation', device: device.name, text: event.name, name: newText() };
    }, isSeniorPage),
  ],
  'event title': [5, onEvent('event title')],
  'event answer': [8, onEvent('event answer')],
  read: [10, inChat((device, room) => ({ action: 'read', device: device.name, chat: room.name }), isPage)],
  mute: [
    2,
    inChat(
      (device, room, rng) => ({ action: 'mute', device: device.name, chat: room.name, undo: rng.oneIn(3) }),
      isPage,
    ),
  ],
  block: [
    5,
    inChat((device, _, rng) => {
      const others = device.world.record.people.filter(one => one !== device.person);
      const person = rng.pick(others.filter(one => rng.oneIn(3) || hasSeveralKeys(one))) ?? rng.pick(others)!;
      return { action: 'block', device: device.name, person: person.name };
    }),
  ],
  unblock: [
    2,
    ({ record }, rng) => {
      const block = rng.pick(record.blocks.filter(({ isOver }) => !isOver));
      const device = block && rng.pick(block.device.person.devices);
      return device && { action: 'unblock', device: device.name, person: block.person.name };
    },
  ],
  search: [
    8,
    inChat((device, room, rng) => {
      const { people } = device.world.record;
      const author = rng.pick(people.filter(one => rng.oneIn(3) || hasSeveralKeys(one)));
      return {
        action: 'search',
        device: device.name,
        words: rng.pick([null, null, 'edit', 'poll', `t${1 + rng.below(9)}`, `t${10 + rng.below(30)}`]) ?? null,
        chat: rng.oneIn(3) ? room.name : null,
        person: (rng.oneIn(2) && author?.name) || null,
        mentions: isPage(device) && rng.oneIn(4),
      };
    }),
  ],
  reply: [12, onText((names, _, newText) => ({ action: 'reply', ...names, name: newText() }))],
  edit: [14, onText(names => ({ action: 'edit', ...names }), true)],
  reaction: [14, onText((names, rng) => ({ action: 'reaction', ...names, undo: rng.oneIn(3) }))],
  poll: [6, write('poll')],
  vote: [
    20,
    inChat((device, room, rng) => {
      const polls = textsIn(device.world, room).filter(text => text.isPoll);
      const poll = rng.pick(polls.slice(-2));
      return poll && { action: 'vote', device: device.name, text: poll.name, undo: rng.oneIn(3) };
    }),
  ],
  press: [
    6,
    inChat((device, room, rng) => {
      const text = rng.pick(othersTextsIn(device, room).slice(-6));
      return text && { action: 'press', device: device.name, text: text.name };
    }, isPage),
  ],
  delete: [8, onText(names => ({ action: 'delete', ...names }), true)],
  "admin's delete": [10, onText(names => ({ action: 'delete', ...names }), false)],
  "junior admin's delete": [
    8,
    inChat((device, room, rng) => {
      const text = rng.pick(othersTextsIn(device, room).slice(-6));
      return text && { action: 'delete', device: device.name, text: text.name };
    }, isJuniorAdmin),
  ],
  'restore text': [
    4,
    inChat((device, room, rng) => {
      const isByJunior = ({ deletes: [first], device: { person } }: Text) =>
        first && ![person, room.admin].includes(first.device.person);
      const text = rng.pick(
        [...device.world.record.texts.values()].filter(one => one.room === room && isByJunior(one)),
      );
      return text && { action: 'restore text', device: device.name, text: text.name };
    }, isSeniorPage),
  ],
  purge: [
    3,
    inChat(
      (device, room, rng) => {
        const text = rng.pick(othersTextsIn(device, room).slice(-6));
        return text && { action: 'purge', device: device.name, text: text.name };
      },
      (device, room) => isNetworkAdminPage(device) && room.admin,
    ),
  ],
  'undo purge': [
    2,
    ({ record }) => {
      const purges = [...record.texts.values()].flatMap(text =>
        text.deletes.flatMap(({ isPurge, device, time }) =>
          isPurge && isNetworkAdminPage(device) ? { text, device, time } : [],
        ),
      );
      const latest = purges.sort((a, b) => a.time - b.time).at(-1);
      return latest && { action: 'undo purge', device: latest.device.name, text: latest.text.name };
    },
  ],
  timer: [2, inChat((device, room) => ({ action: 'timer', device: device.name, chat: room.name }))],
  rename: [3, asAdmin((device, room) => ({ action: 'rename', device: device.name, chat: room.name }))],
  pin: [
    6,
    asAdmin((device, room, _, rng) => {
      const texts = textsIn(device.world, room);
      const undo = rng.oneIn(3);
      const text = rng.pick(undo ? texts.filter(({ pins }) => pins.length > 0) : texts.slice(-6));
      return text && { action: 'pin', device: device.name, text: text.name, undo };
    }),
  ],
  add: [
    6,
    asAdmin((device, room, members, rng) => {
      const person = rng.pick(device.world.colleagues.filter(one => one !== room.admin && !members.includes(one)));
      const action = rng.oneIn(4) ? 'backdated add' : 'add';
      return person && { action, device: device.name, chat: room.name, person: person.name };
    }),
  ],
  role: [
    6,
    asAdmin((device, room, members, rng) => {
      const person = rng.pick(members);
      const role = person?.devices.some(one => one.isRunning && isJuniorAdmin(one, room)) ? 'member' : 'admin';
      return person && { action: 'role', device: device.name, chat: room.name, person: person.name, role };
    }),
  ],
  "junior admin's leave": [
    2,
    inChat((device, room) => ({ action: 'leave', device: device.name, chat: room.name }), isJuniorAdmin),
  ],
  remove: [
    3,
    asAdmin((device, room, members, rng) => {
      const person = rng.pick(members);
      return person && { action: 'remove', device: device.name, chat: room.name, person: person.name };
    }),
  ],
  leave: [2, asColleague('leave')],
  join: [3, asColleague('join')],
  newcomer: [
    2,
    (world, rng) => {
      const name = unusedName(world);
      if (!name) return undefined;
      return {
        action: 'newcomer',
        name,
        kind: rng.pick(KINDS)!,
        node: rng.pick(reachableIn(world))!.name,
        chat: rng.pick([...world.groupsForNewcomers, undefined])?.name ?? null,
        lostAnswers: rng.below(3),
      };
    },
  ],
  'removal from the network': [
    1,
    (world, rng) => {
      const device = rng.pick(world.record.people[0]!.devices.filter(one => one.isLive));
      const person = rng.pick(world.nonAdmins);
      return device && person && { action: 'removal from the network', device: device.name, person: person.name };
    },
  ],
  applicant: [
    2,
    (world, rng) => {
      const name = unusedName(world);
      return name ? { action: 'applicant', name, node: rng.pick(reachableIn(world))!.name } : undefined;
    },
  ],
  approval: [10, onPerson('approval', ({ isApplicant, approval }) => isApplicant && !approval?.done)],
  'leave the club': [1, asLeaver('leave the club')],
  'leave without deleting': [1, asLeaver('leave without deleting')],
  'lock-out': [3, asLeaver('lock-out')],
  'replacement link': [12, onPerson('replacement link', ({ lockOut, replacementLink }) => lockOut && !replacementLink)],
  replacement: [
    16,
    ({ devices }, rng) => {
      const device = rng.pick(devices.filter(one => one.isRunning && one.person.replacementLink));
      return device && { action: 'replacement', device: device.name };
    },
  ],
  'another device': [
    1,
    (world, rng) => {
      const person = rng.pick(world.colleagues.filter(({ devices }) => devices.length < 2));
      if (!person || world.devices.length >= MAX_DEVICES) return undefined;
      const node = rng.pick(reachableIn(world))!;
      return { action: 'another device', person: person.name, kind: rng.pick(KINDS)!, node: node.name };
    },
  ],
  'new group': [
    1,
    asAdmin((device, room, members, rng) => {
      if (device.world.groups.length >= MAX_GROUPS) return undefined;
      return {
        action: 'new group',
        device: device.name,
        name: 'Trip',
        from: room.name,
        members: members.map(({ name }) => name),
        hasHistory: rng.oneIn(2),
      };
    }),
  ],
};
