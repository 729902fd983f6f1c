/** Chooses what goes wrong in a random history. A fault lasts until another row ends it, or until the round ends. */
import { type Choice, type Chooser, inChat } from './actions';
import { type Lie, LIES } from './adversaries';
import type { Device } from './device';
import { isColleague } from './record';
import type { SeededRandom, Table } from './seeded-random';
import type { Step } from './steps';

const CLOCK_ERROR_SECONDS = [-24 * 3_600, -3_600, -300, -15, 15, 300, 3_600];
const NODE_CLOCK_ERROR_SECONDS = [-300, -45, -4, 4, 45, 300];

/** Chooses a fault of a running device. */
const ofDevice =
  (choose: (device: Device, rng: SeededRandom) => Choice): Chooser =>
  (world, rng) => {
    const device = rng.pick(world.devices.filter(one => one.isRunning));
    return device && choose(device, rng);
  };

export const DEVICE_FAULTS: Table<Chooser> = {
  offline: [3, ofDevice(({ name }) => ({ action: 'offline', device: name }))],
  killed: [2, ofDevice(({ name }) => ({ action: 'killed', device: name }))],
  'killed while it stores': [
    3,
    ofDevice(({ name }, rng) => ({ action: 'killed while it stores', device: name, atWrite: 1 + rng.below(20) })),
  ],
  'killed before an answer': [
    2,
    ofDevice(({ name }) => ({ action: 'killed before an answer', device: name, to: 'writes' })),
  ],
  'lost answers': [
    4,
    ofDevice(({ name }, rng) => ({
      action: 'lost answers',
      device: name,
      count: 1 + rng.below(3),
      to: rng.oneIn(3) ? 'requests' : 'writes',
    })),
  ],
  'bad gateway': [2, ofDevice(({ name }, rng) => ({ action: 'bad gateway', device: name, count: 1 + rng.below(5) }))],
  'rate limit': [
    2,
    ofDevice(({ name }, rng) => ({ action: 'rate limit', device: name, to: 'requests', count: 1 + rng.below(5) })),
  ],
  'buffering proxy': [2, ofDevice(({ name }) => ({ action: 'buffering proxy', device: name }))],
  'lost database': [2, ofDevice(({ name }) => ({ action: 'lost database', device: name }))],
  'wrong clock': [
    2,
    ofDevice(({ name }, rng) => ({ action: 'wrong clock', device: name, seconds: rng.pick(CLOCK_ERROR_SECONDS)! })),
  ],
  'lying node': [
    2,
    ofDevice(({ name }, rng) => ({ action: 'lying node', device: name, lie: rng.pick(Object.keys(LIES) as Lie[])! })),
  ],
  'two tabs': [
    3,
    ofDevice(({ name, kind, apps }) => {
      if (kind === 'Java') return { action: 'restart', device: name };
      return { action: apps.length > 1 ? 'close tab' : 'open tab', device: name };
    }),
  ],
  push: [
    6,
    (world, rng) => {
      const pages = world.devices.filter(({ kind }) => kind === 'page');
      // A page that is closed already tends to receive by push alone for a while.
      const device = rng.pick(pages.filter(one => !one.isRunning)) ?? rng.pick(pages);
      return device && { action: 'push', device: device.name, atWrite: rng.oneIn(2) ? 1 + rng.below(6) : 0 };
    },
  ],
  recovery: [
    16,
    (world, rng) => {
      const device = rng.pick(world.devices.filter(one => !one.isRunning || !one.isOnline || one.clockErrorMs));
      return device && { action: 'recovery', device: device.name };
    },
  ],
  'time passes': [
    8,
    (_, rng) => ({ action: 'time passes', seconds: rng.oneIn(15) ? 2 * 3_600 : rng.pick([3, 12, 35])! }),
  ],
};

const ofNode =
  (action: 'backup' | 'restore' | 'node killed' | 'split' | 'failover' | 'lost disk'): Chooser =>
  ({ servers }, rng) => ({ action, node: rng.pick(servers.nodes)!.name });

export const NODE_FAULTS: Table<Chooser> = {
  backup: [1, ofNode('backup')],
  restore: [2, ofNode('restore')],
  'node killed': [1, ofNode('node killed')],
  'node clock': [
    2,
    ({ servers }, rng) => {
      const node = rng.pick(servers.nodes)!;
      const seconds = servers.clockErrorOf(node) === 0 ? rng.pick(NODE_CLOCK_ERROR_SECONDS)! : 0;
      return { action: 'node clock', node: node.name, seconds };
    },
  ],
};

export const NETWORK_FAULTS: Table<Chooser> = {
  split: [5, ofNode('split')],
  failover: [3, ofNode('failover')],
  'lost disk': [1, ofNode('lost disk')],
  reunion: [
    6,
    ({ servers }, rng) => {
      const node = rng.pick([...servers.isolated]);
      return node && { action: 'reunion', node: node.name };
    },
  ],
  'a text waits for its key': [
    4,
    (world, rng, newText) => {
      const room = rng.pick(world.groups.filter(({ hasHistory }) => hasHistory));
      const live = world.devices.filter(device => device.isLive && isColleague(device.person));
      const admin = live.find(({ person }) => person === room?.admin);
      if (!room || !admin) return undefined;
      const writer = rng.pick(live.filter(one => one.node !== admin.node && one.rowOf(room)?.role));
      const reader = rng.pick(
        live.filter(
          one => one.kind === 'page' && one !== admin && one.person !== writer?.person && one.person !== room.admin,
        ),
      );
      if (!writer || !reader) return undefined;
      const member = { device: admin.name, chat: room.name, person: reader.person.name };
      const others = world.devices.filter(one => one.isRunning && one !== reader);
      const text = (): Step => ({
        action: 'text',
        device: writer.name,
        chat: room.name,
        name: newText(),
        wait: 'quiet',
      });
      // The writer does not know of the reader, and all who have the key are gone when the texts reach her.
      return [
        { action: 'remove', ...member, wait: 'settle' },
        { action: 'split', node: writer.node.name },
        { action: 'add', ...member, wait: 'quiet' },
        text(),
        text(),
        ...others.map((one): Step => ({ action: 'offline', device: one.name })),
        { action: 'reunion', node: writer.node.name, wait: 'settle' },
        { action: 'read', device: reader.name, chat: room.name, wait: 'quiet' },
        ...others.map((one): Step => ({ action: 'recovery', device: one.name })),
      ];
    },
  ],
  'a node takes a text away unanswered': [
    3,
    inChat((device, room, rng, newText) => {
      if (!device.isLive || !device.world.servers.canSpare(device.node)) return undefined;
      const steps: Step[] = [
        { action: 'split', node: device.node.name },
        { action: 'killed before an answer', device: device.name, to: 'messages' },
        { action: 'text', device: device.name, chat: room.name, name: newText(), wait: 'quiet' },
        { action: 'failover', node: device.node.name },
      ];
      // It is sent again when it is too old, or at once if the members change meanwhile.
      if (rng.oneIn(3)) return steps;
      return [
        ...steps,
        { action: 'time passes', seconds: 35 },
        { action: 'recovery', device: device.name, wait: 'quiet' },
      ];
    }),
  ],
};
