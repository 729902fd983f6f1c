/** What people do with their devices. Each deed goes into the record and the story. */
import type { Chat, Message, Parley } from 'model';
import type { Node } from '../nodes.mjs';
import { until } from '../wait.mjs';
import { MINUTE } from './clock';
import { Device } from './device';
import type { Deed, Person, Room, Text } from './record';
import type { About, World } from './world';

/** The only timer that people set. */
export const TIMER_MS = 30 * MINUTE;

/** The name of the text that a message shows. */
export const nameIn = ({ content }: Pick<Message, 'content'>): string | undefined =>
  content.type === 'text' ? content.text.split(' ')[0] : undefined;

/** Each person has their own emoji, so a count tells who has reacted. */
export const emojiOf = ({ record }: World, person: Person): string[] =>
  Array.from({ length: 6 }, (_, i) => String.fromCodePoint(0x1f400 + 6 * record.people.indexOf(person) + i));

export const reactionIn = (world: World, { reactions = [] }: Message, person: Person): string =>
  reactions.find(({ emoji }) => emojiOf(world, person).includes(emoji))?.emoji ?? '';

/** Tells a deed, and does it. It counts as not done if the engine refuses it, or the tab is killed first. */
async function attempt(deed: Deed, what: string, about: About, work: (parley: Parley) => Promise<unknown>) {
  const { device } = deed;
  const { world, tab } = device;
  if (!tab) return false;
  const { node } = device;
  world.tell(`${device.name} (${device.isLive ? `at ${node.name}` : 'not connected'}) ${what}`, about);
  const outcome = await tab.finish(work(tab.parley).then(() => 'done')).catch(error => {
    if (error.name !== 'Refusal') throw error;
    return `is refused: ${JSON.stringify(error.problem)}`;
  });
  if (outcome !== 'done' || tab.isDead) world.tell(`  which ${outcome ?? 'ends with the tab'}`, about);
  else deed.done = { time: world.clock.now(), node: device.node };
  return deed.done !== undefined;
}

function deedOf(device: Device, chat?: Chat): Deed {
  const { peer } = chat?.conversation.value ?? {};
  const members = chat?.members.value.map(({ person }) => person.address) ?? [];
  return { device, ...device.world.moment, shown: new Set(peer ? [peer.address, device.person.address] : members) };
}

/** Opens a chat. The result is undefined if the user cannot write there. */
export async function enter(device: Device, room: Room): Promise<Chat | undefined> {
  const { tab, person, world } = device;
  if (!tab) return undefined;
  if (room.admin ? !device.rowOf(room)?.role : !world.record.wasIn(room, person)) return undefined;
  if (tab.parley.opened.value?.id !== room.id) {
    const peer = !room.admin && [...room.members.get(0)!].find(one => one !== person)!;
    if (peer && !device.rowOf(room))
      await attempt(deedOf(device), `looks for ${peer.name}`, { room }, parley => parley.people.dialog(peer.address));
    await tab.finish(tab.parley.open(room.id));
  }
  return tab.isDead || tab.parley.opened.value?.id !== room.id ? undefined : tab.parley.opened.value;
}

const messageIn = (chat: Chat | undefined, text: Text | undefined): Message | undefined =>
  text && chat?.messages.value.find(message => nameIn(message) === text.name);

export async function write(device: Device, room: Room, more: { replyTo?: Text; hasFile?: boolean } = {}) {
  const chat = await enter(device, room);
  if (!chat) return undefined;
  const { texts } = device.world.record;
  const name = `t${texts.size + 1}`;
  const quoted = messageIn(chat, more.replyTo);
  const text: Text = {
    ...deedOf(device, chat),
    ...{ room, name, edits: [], reactions: [], deletes: [], stamps: new Set() },
    replyTo: quoted && more.replyTo,
    file: more.hasFile ? `the file of ${name}` : undefined,
    hadTimer: chat.conversation.value.timer > 0,
  };
  texts.set(name, text);
  const about = { name: 'notes.txt', width: 0, height: 0, milliseconds: 0, preview: '' };
  const files = text.file ? [{ ...about, blob: new Blob([text.file]) }] : undefined;
  const how = `${files ? ' with a file' : ''}${quoted ? ` in reply to ${more.replyTo!.name}` : ''}`;
  await attempt(text, `writes ${name} in ${room.name}${how}`, { room, text }, () =>
    chat.send({ text: name, replyTo: quoted?.id, files }),
  );
  return text;
}

/** Opens the chat of a text. The result is undefined unless the page offers that change of it. */
async function offered(device: Device, text: Text, change: 'edit' | 'react' | 'delete') {
  const chat = await enter(device, text.room);
  const message = messageIn(chat, text);
  if (!chat || message?.content.type !== 'text' || !chat.can(message)[change]) return undefined;
  return { chat, message, words: message.content.text, about: { room: text.room, text } };
}

export async function edit(device: Device, text: Text): Promise<void> {
  const found = await offered(device, text, 'edit');
  if (!found) return;
  const { chat, message, words, about } = found;
  const value = `${text.name} edit ${text.edits.length + 1}`;
  const update = { ...deedOf(device, chat), value, replaces: words };
  text.edits.push(update);
  await attempt(update, `changes "${words}" to "${value}"`, about, () => chat.edit(message.id, { text: value }));
}

/** Reacts with an emoji that is new for this text, or takes the reaction back. */
export async function react(device: Device, text: Text, takesBack = false): Promise<void> {
  const { world, person } = device;
  const found = await offered(device, text, 'react');
  const fresh = emojiOf(world, person).find(emoji => !text.reactions.some(({ value }) => value === emoji));
  if (!found || !fresh) return;
  const { chat, message, about } = found;
  const replaces = reactionIn(world, message, person);
  const update = { ...deedOf(device, chat), value: takesBack && replaces ? '' : fresh, replaces };
  text.reactions.push(update);
  await attempt(update, `sets the reaction to ${text.name} from "${replaces}" to "${update.value}"`, about, () =>
    chat.react(message.id, update.value),
  );
}

export async function erase(device: Device, text: Text): Promise<void> {
  const found = await offered(device, text, 'delete');
  if (!found) return;
  const deed = deedOf(device, found.chat);
  text.deletes.push(deed);
  await attempt(deed, `deletes ${text.name}`, found.about, () => found.chat.delete([found.message.id]));
}

export async function readAll(device: Device, room: Room): Promise<void> {
  const chat = await enter(device, room);
  if (!chat) return;
  if (chat.later.value) await device.tab.finish(chat.showNewest());
  const last = chat.messages.value.findLast(nameIn);
  if (last) chat.markRead(last.id);
  chat.markSeen(chat.unseen.value);
}

export async function switchTimer(device: Device, room: Room): Promise<void> {
  const chat = await enter(device, room);
  if (!chat) return;
  const seconds = chat.conversation.value.timer ? 0 : TIMER_MS / 1_000;
  room.timerSince ??= device.world.clock.now();
  await attempt(deedOf(device), `sets the timer of ${room.name} to ${seconds} s`, { room }, () =>
    chat.setTimer(seconds),
  );
}

export async function rename(device: Device, room: Room): Promise<void> {
  const chat = await enter(device, room);
  if (!chat) return;
  const value = `${room.name} ${room.titles.length + 2}`;
  const update = { ...deedOf(device), value, replaces: chat.conversation.value.title };
  room.titles.push(update);
  await attempt(update, `renames ${room.name} to "${value}"`, { room }, parley => parley.groups.rename(room.id, value));
}

function change(device: Device, room: Room, person: Person, isIn: boolean) {
  room.changes.push({ ...deedOf(device), person, isIn });
  return room.changes.at(-1)!;
}

export const add = (device: Device, room: Room, person: Person) =>
  attempt(change(device, room, person, true), `adds ${person.name} to ${room.name}`, { room }, parley =>
    parley.groups.add(room.id, [person.address]),
  );

export const remove = (device: Device, room: Room, person: Person) =>
  attempt(change(device, room, person, false), `removes ${person.name} from ${room.name}`, { room }, parley =>
    parley.groups.remove(room.id, person.address),
  );

export const leave = (device: Device, room: Room) =>
  attempt(change(device, room, device.person, false), `leaves ${room.name}`, { room }, parley =>
    parley.groups.leave(room.id),
  );

const codeIn = (link: string): string => link.split('#join=')[1]!;

export const join = (device: Device, room: Room) =>
  attempt(change(device, room, device.person, true), `joins ${room.name} by its link`, { room }, parley =>
    parley.joining.join(codeIn(room.link!), device.person.name),
  );

/** Removes a person from the network. */
export async function expel(device: Device, person: Person): Promise<void> {
  person.removal = { ...deedOf(device), person, isIn: false };
  for (const room of device.world.record.rooms) room.changes.push(person.removal);
  await attempt(person.removal, `removes ${person.name} from the network`, {}, async parley =>
    (await parley.admin()).remove(person.address, { withUsedLinks: false }),
  );
}

export async function createGroup(device: Device, name: string, others: readonly Person[], hasHistory: boolean) {
  const deed = deedOf(device);
  let id = '';
  const what = `creates ${name} ${hasHistory ? 'with' : 'without'} history for ${others.map(one => one.name).join(', ')}`;
  const addresses = others.map(({ address }) => address);
  const isDone = await attempt(
    deed,
    what,
    {},
    async parley => (id = await parley.groups.create('group', name, addresses, hasHistory)),
  );
  if (!isDone) return undefined;
  const changes = [device.person, ...others].map(person => ({ ...deed, person, isIn: true }));
  const room: Room = { id, name, admin: device.person, hasHistory, members: new Map(), changes, titles: [] };
  device.world.record.rooms.push(room);
  return room;
}

export const makeLink = (device: Device, room: Room) =>
  attempt(deedOf(device), `makes a link to ${room.name}`, { room }, async ({ links }) => {
    room.link = (await links.forGroup(room.id, { uses: Infinity, days: 30 })).url!;
  });

/** The dialog of two people who are in the network from the first round on. */
export async function dialogOf(one: Person, other: Person): Promise<Room> {
  const { tab, world } = one.devices[0]!;
  const id = (await tab.finish(tab.parley.people.dialog(other.address)))!;
  const members = new Map([[0, new Set([one, other])]]);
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
  home: Node,
  room?: Room,
  prepare?: (device: Device) => void,
) {
  const person: Person = { name, address: '', recoveryWords: '', devices: [] };
  const device = new Device(world, person, home);
  await device.openTab();
  prepare?.(device);
  if (room) await join(device, room);
  else
    await attempt(deedOf(device), 'joins the network', {}, parley =>
      parley.joining.join(codeIn(world.networkLink), name),
    );
  if (!device.isRunning) await device.recover();
  if (device.parley.phase.value !== 'ready') return void device.kill();
  person.address = device.parley.me.value!.address;
  person.recoveryWords = (await device.parley.account.words()).first!;
  person.devices.push(device);
  world.record.people.push(person);
  return device;
}

export async function anotherDevice({ world, person }: Device, home: Node): Promise<Device | undefined> {
  const device = new Device(world, person, home);
  await device.openTab();
  const start = (parley: Parley) => parley.account.startWithWords(person.recoveryWords);
  if (!(await attempt(deedOf(device), `is set up at ${home.name}`, { device }, start))) return void device.kill();
  person.devices.push(device);
  return device;
}

/** Starts the nodes, and lets people join: each at the next node. The first is the admin. Returns their devices. */
export async function found(world: World, names: readonly string[]): Promise<Device[]> {
  const { nodes } = world.servers;
  await world.servers.start();
  world.networkLink = nodes[0]!.firstLink;
  const admin = (await newcomer(world, names[0]!, nodes[0]!))!;
  await until(() => admin.parley.network.value?.role === 'admin', 'the role of the first admin');
  world.networkLink = (await admin.parley.links.forNetwork({ uses: Infinity, days: 30 })).url!;
  await world.rest();
  for (const [i, name] of names.entries()) if (i > 0) await newcomer(world, name, nodes[i % nodes.length]!);
  await world.settle();
  return world.devices;
}
