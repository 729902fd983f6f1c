/** What people do with their devices. Each action goes into the record and the story. */
import { optionsIn, pollText } from 'engine/features/polls/format';
import type { Address, Role } from 'model';
import type { Node } from '../nodes.mjs';
import { type App, isSent, nameIn, type OpenChat, type Shown } from './app';
import { MINUTE } from './clock';
import { Device, type Kind } from './device';
import { isKeyOf, type Person, type Room, type Text, type UserAction } from './record';
import type { About, World } from './world';

/** The only timer that people set. */
export const TIMER_MS = 30 * MINUTE;

/** How the content of each file begins. */
export const FILE_PREFIX = 'the file of';

/** Each person has their own emoji, so a count tells who has reacted. */
export const emojiOf = ({ record }: World, person: Person): string[] =>
  Array.from({ length: 6 }, (_, i) => String.fromCodePoint(0x1f400 + 6 * record.people.indexOf(person) + i));

export const reactionIn = (world: World, { reactions = [] }: Shown, person: Person): string =>
  reactions.find(({ emoji }) => emojiOf(world, person).includes(emoji))?.emoji ?? '';

/** The indexes of the options that a person has chosen, with commas. */
export const voteIn = ({ voters = [] }: Shown, person: Person): string =>
  voters.flatMap((keys, option) => (keys.some(key => isKeyOf(person, key)) ? option : [])).join();

/** Logs an action and performs it. It counts as not done if the program refuses it, or is killed first. */
export async function attempt(action: UserAction, what: string, about: About, work: (app: App) => Promise<unknown>) {
  const { device } = action;
  const { world, app } = device;
  if (!app) return false;
  const { node } = device;
  world.tell(`${device.name} (${device.isLive ? `at ${node.name}` : 'not connected'}) ${what}`, about);
  const outcome = await app.finish(work(app).then(() => 'done')).catch(error => {
    if (error.name !== 'Refusal') throw error;
    return `is refused: ${JSON.stringify(error.problem)}`;
  });
  if (outcome !== 'done' || app.isDead) world.tell(`  which ${outcome ?? 'ends with the program'}`, about);
  else action.done = { time: world.clock.now(), node: device.node };
  return action.done !== undefined;
}

export const actionOf = (device: Device, shown: readonly Address[] = []): UserAction => ({
  device,
  ...device.world.moment,
  shown: new Set(device.world.record.people.filter(({ address }) => shown.includes(address))),
});

const peopleIn = (dialog: Room): Person[] => [...dialog.members.get(0)!];

export const actionIn = (device: Device, room: Room, chat: OpenChat): UserAction =>
  actionOf(device, room.admin ? chat.members : peopleIn(room).map(({ address }) => address));

/** Opens a chat. The result is undefined if the user cannot write there. */
export async function enter(device: Device, room: Room): Promise<OpenChat | undefined> {
  const { app, person, world } = device;
  if (!app) return undefined;
  if (room.admin ? !device.rowOf(room)?.role : !world.record.wasIn(room, person)) return undefined;
  const peer = !room.admin && peopleIn(room).find(one => one !== person)!;
  if (peer && !device.rowOf(room))
    await attempt(actionOf(device), `looks for ${peer.name}`, { room }, () => app.startDialog(peer.address));
  return app.open(room.id);
}

export const messageIn = (chat: OpenChat | undefined, text: Text | undefined): Shown | undefined =>
  text && chat?.messages.find(message => nameIn(message) === text.name);

/** Adds a text to the record, before it is sent. */
export function recordText(
  device: Device,
  room: Room,
  chat: OpenChat,
  about: Pick<Text, 'name' | 'words'> & Partial<Text>,
) {
  const text: Text = {
    ...actionIn(device, room, chat),
    ...{
      edits: [],
      reactions: [],
      votes: [],
      deletes: [],
      restores: [],
      cancellations: [],
      titles: [],
      answers: [],
      pins: [],
    },
    ...{ room, timestamps: new Set(), hadTimer: chat.hasTimer },
    ...{ isPoll: false, isEvent: false, replyTo: undefined, file: undefined },
    ...about,
  };
  if (device.person.accountDeletion) text.deletes.push(device.person.accountDeletion);
  device.world.record.texts.set(text.name, text);
  return text;
}

export async function write(
  device: Device,
  room: Room,
  more: { name?: string; replyTo?: Text; hasFile?: boolean; isPoll?: boolean } = {},
) {
  const chat = await enter(device, room);
  if (!chat) return undefined;
  const { texts } = device.world.record;
  const name = more.name ?? `t${texts.size + 1}`;
  const original = messageIn(chat, more.replyTo);
  const quoted = original && chat.offers('reply', original.id) ? original : undefined;
  const poll = more.isPoll && { question: `${name} poll`, options: [...'abcdef'], several: true };
  const text = recordText(device, room, chat, {
    name,
    words: poll ? pollText(poll) : name,
    isPoll: Boolean(poll),
    replyTo: quoted && more.replyTo,
    file: more.hasFile ? `${FILE_PREFIX} ${name}` : undefined,
  });
  const how = `${poll ? ' as a poll' : ''}${text.file ? ' with a file' : ''}${quoted ? ` in reply to ${more.replyTo!.name}` : ''}`;
  await attempt(text, `writes ${name} in ${room.name}${how}`, { room, text }, () =>
    poll ? chat.sendPoll(poll) : chat.send(name, quoted?.id, text.file),
  );
  return text;
}

/** Opens the chat of a text. The result is undefined unless the device offers that change of it. */
async function offered(device: Device, text: Text, change: 'edit' | 'react' | 'delete') {
  const chat = await enter(device, text.room);
  const message = messageIn(chat, text);
  if (!chat || message?.content.type !== 'text' || !chat.offers(change, message.id)) return undefined;
  return { chat, message, words: message.content.text, about: { room: text.room, text } };
}

// The functions from `edit` to `rename` return false if the device does not offer the action.

export async function edit(device: Device, text: Text): Promise<boolean> {
  const found = await offered(device, text, 'edit');
  if (!found) return false;
  const { chat, message, words, about } = found;
  const value = `${text.name} edit ${text.edits.length + 1}`;
  const update = { ...actionIn(device, text.room, chat), value, replaces: words };
  text.edits.push(update);
  await attempt(update, `changes "${words}" to "${value}"`, about, () => chat.edit(message.id, value));
  return true;
}

/** Reacts with an emoji that is new for this text, or takes the reaction back. */
export async function react(device: Device, text: Text, revokes = false): Promise<boolean> {
  const { world, person } = device;
  const found = await offered(device, text, 'react');
  const fresh = emojiOf(world, person).find(emoji => !text.reactions.some(({ value }) => value === emoji));
  if (!found || !fresh) return false;
  const { chat, message, about } = found;
  const replaces = reactionIn(world, message, person);
  const update = { ...actionIn(device, text.room, chat), value: revokes && replaces ? '' : fresh, replaces };
  text.reactions.push(update);
  await attempt(update, `sets the reaction to ${text.name} from "${replaces}" to "${update.value}"`, about, () =>
    chat.react(message.id, update.value),
  );
  return true;
}

/** Votes for options that nobody has chosen together in this poll, or takes the vote back. */
export async function vote(device: Device, poll: Text, revokes = false): Promise<boolean> {
  const found = await offered(device, poll, 'react');
  const fresh = optionsIn(poll.votes.length + 1);
  if (!found || fresh.includes(6)) return false;
  const { chat, message, about } = found;
  const replaces = message.votes!.own.join();
  const options = revokes && replaces ? [] : fresh;
  const update = { ...actionIn(device, poll.room, chat), value: options.join(), replaces };
  poll.votes.push(update);
  await attempt(update, `sets the vote in ${poll.name} from "${replaces}" to "${update.value}"`, about, () =>
    chat.vote(message.id, options),
  );
  return true;
}

export async function erase(device: Device, text: Text): Promise<boolean> {
  const found = await offered(device, text, 'delete');
  if (!found) return false;
  const action = actionIn(device, text.room, found.chat);
  text.deletes.push(action);
  await attempt(action, `deletes ${text.name}`, found.about, () => found.chat.delete(found.message.id));
  return true;
}

export async function pin(device: Device, text: Text, isPinned: boolean): Promise<boolean> {
  const found = await offered(device, text, 'react');
  if (!found || !isSent(found.message)) return false;
  const action = { ...actionOf(device), isPinned };
  text.pins.push(action);
  await attempt(action, `${isPinned ? 'pins' : 'unpins'} ${text.name}`, found.about, () =>
    found.chat.pin(found.message.id, isPinned),
  );
  return true;
}

export async function switchTimer(device: Device, room: Room): Promise<boolean> {
  const chat = await enter(device, room);
  if (!chat) return false;
  const seconds = chat.hasTimer ? 0 : TIMER_MS / 1_000;
  room.timerSince ??= device.world.clock.now();
  await attempt(actionOf(device), `sets the timer of ${room.name} to ${seconds} s`, { room }, () =>
    chat.setTimer(seconds),
  );
  return true;
}

export async function rename(device: Device, room: Room): Promise<boolean> {
  const chat = await enter(device, room);
  if (!chat) return false;
  const value = `${room.name} ${room.titles.length + 2}`;
  const update = { ...actionOf(device), value, replaces: chat.title };
  room.titles.push(update);
  await attempt(update, `renames ${room.name} to "${value}"`, { room }, app => app.rename(room.id, value));
  return true;
}

export function change(device: Device, room: Room, person: Person, isIn: boolean) {
  room.changes.push({ ...actionOf(device), person, isIn });
  return room.changes.at(-1)!;
}

export const add = (device: Device, room: Room, person: Person) =>
  attempt(change(device, room, person, true), `adds ${person.name} to ${room.name}`, { room }, app =>
    app.add(room.id, person.address),
  );

export const remove = (device: Device, room: Room, person: Person) =>
  attempt(change(device, room, person, false), `removes ${person.name} from ${room.name}`, { room }, app =>
    app.remove(room.id, person.address),
  );

export const setRole = (device: Device, room: Room, person: Person, role: Role) =>
  attempt(
    Object.assign(change(device, room, person, true), { role }),
    `gives ${person.name} the role ${role} in ${room.name}`,
    { room },
    app => app.setRole(room.id, person.address, role),
  );

export const leave = (device: Device, room: Room) =>
  attempt(change(device, room, device.person, false), `leaves ${room.name}`, { room }, app => app.leave(room.id));

export const join = (device: Device, room: Room) =>
  attempt(change(device, room, device.person, true), `joins ${room.name}`, { room }, app =>
    room.isListed ? app.joinListed(room.id) : app.join(room.link!, device.person.name),
  );

/** Removes a person from the network. */
export async function expel(device: Device, person: Person): Promise<void> {
  person.removal = { ...actionOf(device), person, isIn: false };
  for (const room of device.world.record.rooms) room.changes.push(person.removal);
  await attempt(person.removal, `removes ${person.name} from the network`, {}, app => app.expel(person.address));
}

export async function createGroup(device: Device, name: string, others: readonly Person[], hasHistory: boolean) {
  const action = actionOf(device);
  let id = '';
  const what = `creates ${name} ${hasHistory ? 'with' : 'without'} history for ${others.map(one => one.name).join(', ')}`;
  const addresses = others.map(({ address }) => address);
  const isDone = await attempt(
    action,
    what,
    {},
    async app => (id = await app.createGroup(name, addresses, hasHistory)),
  );
  if (!isDone) return undefined;
  const changes = [device.person, ...others].map(person => ({ ...action, person, isIn: true }));
  const room: Room = { id, name, admin: device.person, hasHistory, members: new Map(), changes, titles: [] };
  device.world.record.rooms.push(room);
  return room;
}

/** The device's node creates the group, and maintains it. */
export async function createListed(device: Device, name: string): Promise<Room> {
  const { person, world } = device;
  const action = actionOf(device);
  let id = '';
  await attempt(action, `creates the listed group ${name}`, {}, async app => (id = await app.createListed(name)));
  const changes = [{ ...action, person, isIn: true }];
  world.record.rooms.push({
    id,
    name,
    admin: person,
    hasHistory: true,
    isListed: true,
    members: new Map(),
    changes,
    titles: [],
  });
  return world.record.rooms.at(-1)!;
}

export const makeLink = (device: Device, room: Room) =>
  attempt(actionOf(device), `makes a link to ${room.name}`, { room }, async app => {
    room.link = await app.makeLink(room.id);
    room.linkSince = device.world.clock.now();
  });

/** The dialog of two people who are in the network from the first round on. */
export async function dialogOf(one: Person, other: Person): Promise<Room> {
  const { app, world } = one.devices[0]!;
  const id = (await app.finish(app.startDialog(other.address)))!;
  const members = new Map([0, world.record.round].map(round => [round, new Set([one, other])]));
  const name = `the dialog of ${one.name} and ${other.name}`;
  world.record.rooms.push({ id, name, hasHistory: false, members, changes: [], titles: [] });
  return world.record.rooms.at(-1)!;
}

/**
 * Somebody without an account joins by a link: that of a group, or else that of the network. The result is the device.
 * @param prepare may give the device its faults
 */
export async function newcomer(
  world: World,
  name: string,
  kind: Kind,
  home: Node,
  room?: Room,
  prepare?: (device: Device) => void,
) {
  const person: Person = { name, address: '', recoveryWords: '', formerKeys: [], devices: [] };
  const device = new Device(world, person, home, kind);
  await device.start();
  prepare?.(device);
  if (room) await join(device, room);
  else await attempt(actionOf(device), 'joins the network', {}, app => app.join(world.networkLink, name));
  if (!device.isRunning) await device.recover();
  const account = await device.app.finish(device.app.account());
  if (!account) return void device.kill();
  Object.assign(person, account);
  person.devices.push(device);
  world.record.people.push(person);
  return device;
}

export async function anotherDevice({ world, person }: Device, kind: Kind, home: Node): Promise<Device | undefined> {
  const device = new Device(world, person, home, kind);
  await device.start();
  const signIn = (app: App) => app.signIn(person.recoveryWords);
  if (!(await attempt(actionOf(device), `is set up at ${home.name}`, { device }, signIn))) return void device.kill();
  person.devices.push(device);
  return device;
}

/** Starts the nodes, and lets people join: each at the next of `nodes`. The first is the admin. Returns their devices. */
export async function found(
  world: World,
  kinds: Readonly<Record<string, Kind>>,
  nodes = world.servers.nodes,
): Promise<Device[]> {
  await world.servers.start();
  world.networkLink = nodes[0]!.firstLink;
  for (const [i, [name, kind]] of Object.entries(kinds).entries()) {
    const { app } = (await newcomer(world, name, kind, nodes[i % nodes.length]!))!;
    if (i > 0) continue;
    world.networkLink = await app.makeLink();
    await world.rest();
  }
  await world.settle();
  return world.devices;
}
