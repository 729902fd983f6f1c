/** The actions that only the page offers. Each returns false if the device does not offer it now. */
import { DAY } from 'engine/base/time';
import { roleOf } from 'engine/protocol/group';
import { hlcAt } from 'engine/protocol/records';
import { resolved } from 'engine/protocol/rules/resolve';
import type { Time } from 'model';
import { isSent, nameIn } from './app';
import type { Device } from './device';
import type { Person, Room, Text } from './record';
import { Tab } from './tab';
import { actionIn, actionOf, attempt, enter, messageIn, recordText } from './user-actions';

/** Opens a chat in the page. `view` is the engine's own interface to it. */
export async function enterInPage(device: Device, room: Room) {
  const { app } = device;
  const chat = app instanceof Tab && (await enter(device, room));
  const view = chat && app.parley.opened.value;
  return view ? { chat, view, parley: app.parley } : undefined;
}

export async function mention(device: Device, room: Room, name: string, person: Person): Promise<boolean> {
  const opened = await enterInPage(device, room);
  if (!opened) return false;
  const words = `${name} @${person.name}`;
  const text = recordText(device, room, opened.chat, { name, words });
  const mentions = [{ start: name.length + 1, end: words.length, address: person.address }];
  await attempt(text, `writes ${words} in ${room.name}`, { room, text }, () =>
    opened.view.send({ text: words, mentions }),
  );
  return true;
}

/** Restores a text whose placeholder offers that. */
export async function restoreText(device: Device, text: Text, withOthers = false): Promise<boolean> {
  const { room } = text;
  const opened = await enterInPage(device, room);
  for (const message of opened?.view.messages.value.filter(one => opened.view.can(one).restore) ?? []) {
    const words = (await device.app?.finish(opened!.view.restorable(message.id)))?.text;
    if (!words || nameIn({ content: { type: 'text', text: words } }) !== text.name) continue;
    const action = actionIn(device, room, opened!.chat);
    text.restores.push(action);
    await attempt(action, `restores ${text.name}`, { room, text }, () => opened!.view.restore(message.id, withOthers));
    return true;
  }
  return false;
}

/** Deletes a text from the nodes, as an admin of the network. */
export async function purge(device: Device, text: Text): Promise<boolean> {
  const opened = await enterInPage(device, text.room);
  const message = messageIn(opened?.chat, text);
  if (!opened || !message || message.own || !isSent(message)) return false;
  const action = { ...actionOf(device), isPurge: true };
  text.deletes.push(action);
  await attempt(action, `purges ${text.name}`, { room: text.room, text }, async () =>
    (await opened.parley.admin()).purge({ messages: [message.id] }),
  );
  return true;
}

/** Undoes the purge of a text, if it is the latest one that anybody has tried. */
export async function undoPurge(device: Device, text: Text): Promise<boolean> {
  const { app, world } = device;
  const purges = [...world.record.texts.values()].flatMap(one =>
    one.deletes.filter(deletion => deletion.isPurge && deletion !== one.device.person.accountDeletion),
  );
  const latest = purges.sort((a, b) => a.time - b.time).at(-1);
  if (!(app instanceof Tab) || !latest?.done || latest.undo || latest.device !== device) return false;
  if (!text.deletes.includes(latest) || world.clock.now() - latest.time > DAY) return false;
  latest.undo = actionOf(device);
  await attempt(latest.undo, `undoes the purge of ${text.name}`, { room: text.room, text }, async () => {
    const admin = await app.parley.admin();
    // The list also has the account deletions.
    const newest = (await admin.overview()).recentPurges.find(({ authors }) => authors.length === 0);
    if (newest) await admin.undoPurge(newest);
  });
  return true;
}

/** The record keeps no press, so the oracle fails if any client shows one, or counts it as unread. */
export async function press(device: Device, text: Text): Promise<boolean> {
  const { room } = text;
  const opened = await enterInPage(device, room);
  const message = opened?.view.messages.value.find(one => nameIn(one) === text.name);
  if (!opened || !message || message.own) return false;
  await attempt(actionOf(device), `presses a button of ${text.name}`, { room, text }, async () =>
    (await opened.parley.features.botControls()).press(opened.view.id, message, 'data', () => undefined),
  );
  return true;
}

/** Reads a chat to its end, and closes it. */
export async function read(device: Device, room: Room): Promise<boolean> {
  const group =
    room.admin && device.kind === 'page' && resolved((await device.app.storedOps([room.id]))[room.id] ?? []);
  // A read position confirms a text only for its recipients, who were members at its timestamp.
  const isRecipient = (time: Time) => !group || roleOf(group, device.person.address, BigInt(hlcAt(time))) !== undefined;
  const opened = await enterInPage(device, room);
  if (opened?.view.later.value) await device.app.finish(opened.view.showNewest());
  if (!opened || !device.isRunning) return false;
  const { view, parley } = opened;
  const messages = view.messages.value.filter(isSent);
  const last = messages.at(-1);
  if (!last) return false;
  const reading = {
    ...actionOf(device),
    room,
    seen: new Set(messages.flatMap(message => nameIn(message) ?? [])),
    waiting: messages.flatMap(({ content, own, time }) =>
      content.type === 'closed' && content.reason === 'waiting' && !own && isRecipient(time) ? time : [],
    ),
  };
  device.world.record.readings.push(reading);
  await attempt(
    reading,
    `reads ${room.name}, where ${reading.waiting.length} texts wait for keys`,
    { room },
    async () => {
      view.markRead(last.id);
      view.markSeen(messages.map(({ id }) => id));
      parley.close();
    },
  );
  return true;
}

export async function mute(device: Device, room: Room, isMuted: boolean): Promise<boolean> {
  const { app } = device;
  if (!(app instanceof Tab) || !device.rowOf(room)) return false;
  await attempt(actionOf(device), `${isMuted ? 'mutes' : 'unmutes'} ${room.name}`, { room }, async () =>
    app.parley.chats.mute(room.id, isMuted ? Infinity : 0),
  );
  return true;
}
