/**
 * Executes the steps of random and of replayed histories. Every precondition that the oracle relies on is checked here,
 * so any subsequence of a history is a valid history.
 */
import type { Node } from '../nodes.mjs';
import * as accountActions from './account-actions';
import { addBackdated, lieTo } from './adversaries';
import { nameIn } from './app';
import { setBlocked } from './blocks';
import { SECOND } from './clock';
import * as userActions from './user-actions';
import type { Device } from './device';
import { endRound } from './oracle';
import { passMonths } from './months';
import * as eventActions from './event-actions';
import * as pageActions from './page-actions';
import { type Change, isColleague, type Person, type Room, type Text } from './record';
import { search } from './searches';
import type { Action, Step } from './steps';
import { Tab } from './tab';
import { receiveByPush } from './push-worker';
import { badGateway, bufferBody, killBeforeResponse, loseResponse, MESSAGE, rateLimited, WRITE } from './wire';
import type { World } from './world';

const REQUESTS = { requests: /./, writes: WRITE, messages: MESSAGE };

class Skipped extends Error {}

/** Returns false if the step was skipped, because its subject does not exist or its precondition does not hold. */
export async function execute<A extends Action>(world: World, step: Step<A>): Promise<boolean> {
  let wasExecuted = true;
  try {
    const actor =
      'device' in step && USER_ACTIONS.has(step.action) && world.devices.find(one => one.name === step.device);
    if (actor) actor.latestAction = step.action;
    await EXECUTORS[step.action](world, step);
  } catch (error) {
    if (!(error instanceof Skipped)) throw error;
    world.trace(`skipped ${JSON.stringify(step)}`);
    wasExecuted = false;
  }
  if (step.wait === 'quiet') await world.quiet();
  if (step.wait === 'settle') await world.settle();
  return wasExecuted;
}

function skipUnless(condition: unknown): asserts condition {
  if (!condition) throw new Skipped();
}

function named<T extends { name: string }>(items: Iterable<T>, name: string): T {
  const item = [...items].find(one => one.name === name);
  skipUnless(item);
  return item;
}

const roomOf = ({ record }: World, step: { chat: string }): Room => named(record.rooms, step.chat);
const textOf = ({ record }: World, step: { text: string }): Text => named(record.texts.values(), step.text);
const nodeOf = ({ servers }: World, step: { node: string }): Node => named(servers.nodes, step.node);

function runningDevice(world: World, step: { device: string }): Device {
  const device = named(world.devices, step.device);
  skipUnless(device.isRunning);
  return device;
}

function writer(world: World, step: { device: string }): Device {
  const device = runningDevice(world, step);
  skipUnless(!device.person.isOut && !device.person.lockOut);
  return device;
}

/** Opens a group on a connected device of its admin. `members` are the other colleagues whom the device shows there. */
async function asAdmin(world: World, step: { device: string }, room: Room) {
  const device = runningDevice(world, step);
  skipUnless(device.isLive && device.person === room.admin);
  const chat = await userActions.enter(device, room);
  skipUnless(chat);
  const isOtherMember = (person: Person) => person !== room.admin && chat.members.includes(person.address);
  return { device, room, members: world.colleagues.filter(isOtherMember) };
}

/** Returns a group, and a connected device of a colleague who is not its admin. */
function asColleague(world: World, step: { device: string; chat: string }) {
  const device = runningDevice(world, step);
  const room = roomOf(world, step);
  skipUnless(device.isLive && isColleague(device.person) && room.admin && room.admin !== device.person);
  return { device, room, isMember: Boolean(device.rowOf(room)?.role) };
}

async function write(world: World, step: Step<'text' | 'file' | 'poll'>): Promise<void> {
  skipUnless(!world.record.texts.has(step.name));
  const options = { name: step.name, hasFile: step.action === 'file', isPoll: step.action === 'poll' };
  skipUnless(await userActions.write(writer(world, step), roomOf(world, step), options));
}

async function add(world: World, step: Step<'add' | 'backdated add'>): Promise<void> {
  const person = named(world.colleagues, step.person);
  const { device, room, members } = await asAdmin(world, step, roomOf(world, step));
  skipUnless(person !== room.admin && !members.includes(person));
  if (step.action === 'add') return void (await userActions.add(device, room, person));
  skipUnless(device.isRunning);
  await addBackdated(device, room, person);
}

async function block(world: World, step: Step<'block' | 'unblock'>): Promise<void> {
  const [device, person] = [writer(world, step), named(world.record.people, step.person)];
  skipUnless(isColleague(device.person) && person !== device.person);
  await setBlocked(device, person, step.action === 'block');
}

const tell = (device: Device, what: string) => device.world.tell(`${device.name} ${what}`, { device });

type Executors = { [A in Action]: (world: World, step: Step<A>) => Promise<void> | void };

/** Returns a connected device of the network's admin. */
function networkAdmin(world: World, step: { device: string }): Device {
  const device = runningDevice(world, step);
  skipUnless(device.isLive && device.person === world.record.people[0]);
  return device;
}

/** Returns a connected device with the page, of somebody who may leave the network. */
function leaver(world: World, step: { device: string }): Device {
  const device = runningDevice(world, step);
  skipUnless(device.isLive && device.kind === 'page');
  skipUnless(world.nonAdmins.includes(device.person) && world.nonAdmins.length > 1);
  return device;
}

const USER_EXECUTORS = {
  text: write,
  file: write,
  poll: write,
  async mention(world, step) {
    skipUnless(!world.record.texts.has(step.name));
    const person = named(world.record.people, step.person);
    skipUnless(await pageActions.mention(writer(world, step), roomOf(world, step), step.name, person));
  },
  async event(world, step) {
    skipUnless(!world.record.texts.has(step.name));
    skipUnless(await eventActions.planEvent(writer(world, step), named(world.groups, step.chat), step.name));
  },
  async cancellation(world, step) {
    const [device, event] = [writer(world, step), textOf(world, step)];
    skipUnless(event.isEvent && device.person === event.room.admin && !world.record.texts.has(step.name));
    skipUnless(await eventActions.cancelEvent(device, event, step.name));
  },
  async 'event title'(world, step) {
    const [device, event] = [writer(world, step), textOf(world, step)];
    skipUnless(event.isEvent && [event.room.admin, event.device.person].includes(device.person));
    skipUnless(await eventActions.editTitle(device, event));
  },
  async 'event answer'(world, step) {
    skipUnless(await eventActions.answerEvent(writer(world, step), textOf(world, step)));
  },
  async reply(world, step) {
    skipUnless(!world.record.texts.has(step.name));
    const device = writer(world, step);
    const replyTo = textOf(world, step);
    const chat = await userActions.enter(device, replyTo.room);
    skipUnless(chat?.messages.some(message => nameIn(message) === replyTo.name));
    skipUnless(await userActions.write(device, replyTo.room, { name: step.name, replyTo }));
  },
  async edit(world, step) {
    skipUnless(!textOf(world, step).isEvent);
    skipUnless(await userActions.edit(writer(world, step), textOf(world, step)));
  },
  async reaction(world, step) {
    skipUnless(await userActions.react(writer(world, step), textOf(world, step), step.undo));
  },
  async vote(world, step) {
    const poll = textOf(world, step);
    skipUnless(poll.isPoll);
    skipUnless(await userActions.vote(writer(world, step), poll, step.undo));
  },
  async pin(world, step) {
    const text = textOf(world, step);
    skipUnless(!step.undo || text.pins.length > 0);
    const { device } = await asAdmin(world, step, text.room);
    skipUnless(await userActions.pin(device, text, !step.undo));
  },
  async delete(world, step) {
    skipUnless(await userActions.erase(writer(world, step), textOf(world, step)));
  },
  async 'restore text'(world, step) {
    const [device, text] = [writer(world, step), textOf(world, step)];
    skipUnless(device.person === text.room.admin);
    skipUnless(await pageActions.restoreText(device, text));
  },
  async purge(world, step) {
    const text = textOf(world, step);
    skipUnless(text.room.admin);
    skipUnless(await pageActions.purge(networkAdmin(world, step), text));
  },
  async 'undo purge'(world, step) {
    skipUnless(await pageActions.undoPurge(networkAdmin(world, step), textOf(world, step)));
  },
  async press(world, step) {
    skipUnless(await pageActions.press(writer(world, step), textOf(world, step)));
  },
  async read(world, step) {
    skipUnless(await pageActions.read(writer(world, step), roomOf(world, step)));
  },
  async mute(world, step) {
    skipUnless(await pageActions.mute(writer(world, step), roomOf(world, step), !step.undo));
  },
  block,
  unblock: block,
  async search(world, step) {
    const device = writer(world, step);
    const { words, mentions } = step;
    const room = step.chat === null ? undefined : named(world.record.rooms, step.chat);
    const author = step.person === null ? undefined : named(world.record.people, step.person);
    skipUnless((words || room || author || mentions) && (!mentions || device.kind === 'page'));
    await search(device, { words: words ?? '', room, author, mentions });
  },
  async timer(world, step) {
    const device = writer(world, step);
    const room = roomOf(world, step);
    skipUnless(!room.admin || room.admin === device.person);
    skipUnless(await userActions.switchTimer(device, room));
  },
  async rename(world, step) {
    const { device, room } = await asAdmin(world, step, roomOf(world, step));
    skipUnless(await userActions.rename(device, room));
  },
  add,
  'backdated add': add,
  async role(world, step) {
    const { device, room, members } = await asAdmin(world, step, roomOf(world, step));
    await userActions.setRole(device, room, named(members, step.person), step.role);
  },
  async remove(world, step) {
    const { device, room, members } = await asAdmin(world, step, roomOf(world, step));
    skipUnless(members.length > 1);
    await userActions.remove(device, room, named(members, step.person));
  },
  async leave(world, step) {
    const { device, room, isMember } = asColleague(world, step);
    skipUnless(isMember);
    await userActions.leave(device, room);
  },
  async join(world, step) {
    const { device, room, isMember } = asColleague(world, step);
    skipUnless(!isMember && (room.link || room.isListed));
    await userActions.join(device, room);
  },
  async newcomer(world, step) {
    const node = nodeOf(world, step);
    const room = step.chat === null ? undefined : named(world.groupsForNewcomers, step.chat);
    skipUnless(world.servers.isReachable(node) && !world.record.people.some(({ name }) => name === step.name));
    await userActions.newcomer(world, step.name, step.kind, node, room, device =>
      device.trap(/^POST \/join|^PUT \/identity/, step.lostAnswers, loseResponse),
    );
  },
  async 'removal from the network'(world, step) {
    skipUnless(world.nonAdmins.length > 1);
    await userActions.expel(networkAdmin(world, step), named(world.nonAdmins, step.person));
  },
  async applicant(world, step) {
    const node = nodeOf(world, step);
    skipUnless(world.servers.isReachable(node) && !world.record.people.some(({ name }) => name === step.name));
    await accountActions.apply(world, step.name, node);
  },
  async approval(world, step) {
    const [device, person] = [networkAdmin(world, step), named(world.record.people, step.person)];
    skipUnless(device.kind === 'page' && person.isApplicant && !person.approval?.done);
    // An admin sees only the requests that have reached her node.
    const { roster = [] } = await device.app.storedOps([]);
    skipUnless(roster.some(({ target }) => target === person.address));
    await accountActions.approve(device, person);
  },
  'leave the club': (world, step) => accountActions.leaveClub(leaver(world, step)),
  'leave without deleting': (world, step) => accountActions.leaveClub(leaver(world, step), { deletesData: false }),
  async 'lock-out'(world, step) {
    const device = leaver(world, step);
    skipUnless(device.person.devices.length === 1);
    await accountActions.lockOut(device);
  },
  async 'replacement link'(world, step) {
    const { record, servers } = world;
    // The revocation of the old key's link undoes the joins that the admin's node has not seen.
    const isJoin = ({ round, device, person, isIn }: Change) =>
      round === record.round && isIn && device.person === person;
    const hasJoins =
      world.devices.some(({ round }) => round === record.round) ||
      world.groups.some(room => room.link && room.changes.some(isJoin));
    skipUnless(servers.isolated.size === 0 || !hasJoins);
    await world.rest();
    const [device, person] = [networkAdmin(world, step), named(record.people, step.person)];
    const isRefused = ({ app }: Device) => app?.problems.some(({ code }) => code === 'not_invited');
    skipUnless(device.kind === 'page' && person.lockOut && (person.lockOut.done || person.devices.some(isRefused)));
    await accountActions.makeReplacementLink(device, person);
  },
  async replacement(world, step) {
    const device = runningDevice(world, step);
    skipUnless(device.isOnline && device.person.replacementLink);
    await accountActions.replaceKey(device, device.person.replacementLink);
  },
  async 'another device'(world, step) {
    const { devices, formerKeys } = named(world.colleagues, step.person);
    const node = nodeOf(world, step);
    skipUnless(devices.length === 1 && formerKeys.length === 0 && world.servers.isReachable(node));
    await userActions.anotherDevice(devices[0]!, step.kind, node);
  },
  async 'new group'(world, step) {
    skipUnless(!world.record.rooms.some(({ name }) => name === step.name));
    const { device, members } = await asAdmin(world, step, named(world.groups, step.from));
    const others = step.members.map(name => named(members, name));
    await userActions.createGroup(device, step.name, others, step.hasHistory);
  },
} satisfies Partial<Executors>;

export const USER_ACTIONS: ReadonlySet<string> = new Set(Object.keys(USER_EXECUTORS));

const EXECUTORS: Executors = {
  ...USER_EXECUTORS,

  offline(world, step) {
    const device = runningDevice(world, step);
    tell(device, 'goes offline');
    device.setOnline(false);
  },
  killed(world, step) {
    const device = runningDevice(world, step);
    tell(device, 'is killed');
    device.kill();
  },
  'killed while it stores'(world, step) {
    const device = runningDevice(world, step);
    tell(device, `will be killed at its write number ${step.atWrite}`);
    device.killAtWrite(step.atWrite);
  },
  'killed before an answer'(world, step) {
    const device = runningDevice(world, step);
    tell(device, `will be killed before the answer to the next of its ${step.to}`);
    device.trap(REQUESTS[step.to], 1, killBeforeResponse);
  },
  'lost answers'(world, step) {
    const device = runningDevice(world, step);
    tell(device, `will lose the answers to its next ${step.count} ${step.to}`);
    device.trap(REQUESTS[step.to], step.count, loseResponse);
  },
  'bad gateway'(world, step) {
    const device = runningDevice(world, step);
    tell(device, `will get 502 for its next ${step.count} requests`);
    device.trap(REQUESTS.requests, step.count, badGateway);
  },
  'rate limit'(world, step) {
    const device = runningDevice(world, step);
    tell(device, `will get 429 for its next ${step.count} ${step.to}`);
    device.trap(REQUESTS[step.to], step.count, rateLimited);
  },
  'buffering proxy'(world, step) {
    const device = runningDevice(world, step);
    tell(device, 'is behind a proxy that buffers');
    device.trap(/^GET \/events$/, Infinity, bufferBody);
    device.app.streams.forEach(stream => stream.cut());
  },
  'lost database'(world, step) {
    const device = runningDevice(world, step);
    skipUnless(device.app instanceof Tab);
    tell(device, 'loses the connection to its database');
    device.interrupt();
    device.app.loseDatabase();
  },
  'wrong clock'(world, step) {
    const device = runningDevice(world, step);
    tell(device, `has a clock that is off by ${step.seconds} s`);
    device.setClockError(step.seconds * SECOND);
  },
  'lying node': (world, step) => lieTo(runningDevice(world, step), step.lie),
  async push(world, step) {
    const device = named(world.devices, step.device);
    skipUnless(device.kind === 'page');
    if (device.isRunning) device.kill();
    tell(device, `gets a push while its page is closed${step.atWrite ? `, until write number ${step.atWrite}` : ''}`);
    await receiveByPush(device, step.atWrite);
  },
  async restart(world, step) {
    const device = runningDevice(world, step);
    tell(device, 'is killed, and starts again at once');
    device.kill();
    await device.start();
  },
  async 'open tab'(world, step) {
    const device = runningDevice(world, step);
    skipUnless(device.kind === 'page' && device.apps.length === 1);
    tell(device, 'opens a second tab');
    await device.start();
  },
  'close tab'(world, step) {
    const device = runningDevice(world, step);
    skipUnless(device.apps.length > 1);
    tell(device, 'loses its first tab');
    device.apps[0]!.kill();
  },
  async recovery(world, step) {
    const device = named(world.devices, step.device);
    tell(device, 'runs, is online and has the right time');
    await device.recover();
  },
  async 'time passes'(world, { seconds }) {
    await world.quiet();
    world.tell(`${seconds} s pass`);
    await world.clock.skip(seconds * SECOND);
  },

  backup: (world, step) => world.servers.backUp(nodeOf(world, step)),
  restore: (world, step) => world.servers.restore(nodeOf(world, step)),
  'node killed': (world, step) => world.servers.kill(nodeOf(world, step)),
  'node clock': (world, step) => world.servers.setClockError(nodeOf(world, step), step.seconds * SECOND),
  split: (world, step) => world.servers.isolate(nodeOf(world, step)),
  async failover(world, step) {
    const node = nodeOf(world, step);
    skipUnless(world.servers.canSpare(node));
    await world.servers.takeDown(node);
  },
  async 'lost disk'(world, step) {
    const node = nodeOf(world, step);
    // The first node never loses its disk, so the network outlives all faults.
    skipUnless(node !== world.servers.nodes[0]);
    await world.servers.loseDisk(node);
  },
  async reunion(world, step) {
    await world.servers.bringBack(named(world.servers.isolated, step.node));
  },

  'end round': async world => void (await endRound(world)),
  'months pass': (world, { days }) => passMonths(world, days),
};
