/** What goes wrong in a random history. A fault lasts until another row ends it, or until the round ends. */
import type { Node } from '../nodes.mjs';
import { pickWriter, type Step } from './actions';
import { MINUTE, SECOND } from './clock';
import { write } from './deeds';
import type { Device } from './device';
import type { Dice, Table } from './dice';
import type { Servers } from './servers';
import { badGateway, killBeforeAnswer, loseAnswer, MESSAGE, WRITE } from './wire';

const CLOCK_ERRORS = [-24 * 60 * MINUTE, -5 * MINUTE, -15 * SECOND, 15 * SECOND, 5 * MINUTE, 60 * MINUTE];

/** A fault of a running device. It returns what it has done, for the story. */
const ofDevice =
  (fault: (device: Device, dice: Dice) => Promise<string> | string): Step =>
  async (world, dice) => {
    const device = dice.pick(world.devices.filter(one => one.isRunning));
    if (device) world.tell(`${device.name} ${await fault(device, dice)}`, { device });
  };

export const DEVICE_FAULTS: Table<Step> = {
  offline: [3, ofDevice(device => (device.setOnline(false), 'goes offline'))],
  killed: [2, ofDevice(device => (device.kill(), 'is killed'))],
  'killed while it stores': [
    3,
    ofDevice((device, dice) => `will be killed at its write number ${device.killAtWrite(1 + dice.below(20))}`),
  ],
  'killed before an answer': [
    2,
    ofDevice(device => (device.trap(WRITE, 1, killBeforeAnswer), 'will be killed before the answer to its next write')),
  ],
  'lost answers': [
    4,
    ofDevice((device, dice) => {
      const [count, isAny] = [1 + dice.below(3), dice.oneIn(3)];
      device.trap(isAny ? /./ : WRITE, count, loseAnswer);
      return `will lose the answers to its next ${count} ${isAny ? 'requests' : 'writes'}`;
    }),
  ],
  'bad gateway': [
    2,
    ofDevice((device, dice) => {
      const count = 1 + dice.below(5);
      device.trap(/./, count, badGateway);
      return `will get 502 for its next ${count} requests`;
    }),
  ],
  'wrong clock': [
    2,
    ofDevice(
      (device, dice) => `has a clock that is off by ${device.setClockError(dice.pick(CLOCK_ERRORS)!) / SECOND} s`,
    ),
  ],
  'two tabs': [
    3,
    ofDevice(async device => {
      if (device.kind === 'Java') return (device.kill(), await device.start(), 'is killed, and starts again at once');
      if (device.apps.length > 1) return (device.apps[0]!.kill(), 'loses its first tab');
      await device.start();
      return 'opens a second tab';
    }),
  ],
  recovery: [
    16,
    async (world, dice) => {
      const device = dice.pick(world.devices.filter(one => !one.isRunning || !one.isOnline || one.clockErrorMs));
      if (!device) return;
      world.tell(`${device.name} runs, is online and has the right time`, { device });
      await device.recover();
    },
  ],
  'time passes': [
    8,
    async (world, dice) => {
      const seconds = dice.oneIn(15) ? 2 * 3_600 : dice.pick([3, 12, 35])!;
      await world.clock.quiet();
      world.tell(`${seconds} s pass`);
      await world.clock.skip(seconds * SECOND);
    },
  ],
};

const ofNode =
  (fault: (servers: Servers, node: Node) => Promise<unknown>): Step =>
  ({ servers }, dice) =>
    fault(servers, dice.pick(servers.nodes)!);

export const NODE_FAULTS: Table<Step> = {
  backup: [1, ofNode((servers, node) => servers.backUp(node))],
  restore: [2, ofNode((servers, node) => servers.restore(node))],
};

/** The first node never loses its disk, so the network outlives all faults. One node is always reachable. */
export const NETWORK_FAULTS: Table<Step> = {
  split: [5, ofNode((servers, node) => servers.isolate(node))],
  failover: [3, ofNode(async (servers, node) => servers.canSpare(node) && servers.takeDown(node))],
  'lost disk': [1, ofNode(async (servers, node) => node !== servers.nodes[0] && servers.loseDisk(node))],
  reunion: [
    6,
    async ({ servers }, dice) => servers.isolated.size > 0 && servers.bringBack(dice.pick([...servers.isolated])!),
  ],
  'a node takes a text away unanswered': [
    3,
    async (world, dice) => {
      const { servers, clock } = world;
      const { device, room } = pickWriter(world, dice) ?? {};
      if (!device?.isLive || !room || !servers.canSpare(device.node)) return;
      const { node } = device;
      await servers.isolate(node);
      world.tell(`${device.name} will be killed before the answer to its next message`, { device });
      device.trap(MESSAGE, 1, killBeforeAnswer);
      await write(device, room);
      await clock.quiet();
      await servers.takeDown(node);
      // It is sent again when it is too old, or at once if the members change meanwhile.
      if (dice.oneIn(3)) return;
      await clock.skip(35 * SECOND);
      world.tell(`35 s pass, and ${device.name} starts again`, { device });
      await device.recover();
      await clock.quiet();
    },
  ],
};
