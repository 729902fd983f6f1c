/** What a user sees of a chat: its row in the list, and all its messages after scrolling to the beginning. */
import type { Address, Conversation, Message } from 'model';
import { nameIn } from './deeds';
import type { Device } from './device';
import type { Room } from './record';

export interface View {
  readonly device: Device;
  readonly room: Room;
  /** As it was before the chat was opened. Absent if the list lacks the chat. */
  readonly row?: Conversation;
  readonly members: readonly Address[];
  /** Oldest first. */
  readonly messages: readonly Message[];
  /** The messages that show each text, by its name. */
  readonly texts: ReadonlyMap<string, readonly Message[]>;
  /** The content of each text's file, or why there is none. */
  readonly files: ReadonlyMap<string, string>;
}

const MAX_PAGES = 200;

export async function viewOf(device: Device, room: Room): Promise<View> {
  const { tab, parley, world } = device;
  const row = device.rowOf(room);
  const [texts, files] = [new Map<string, Message[]>(), new Map<string, string>()];
  if (!row) return { device, room, members: [], messages: [], texts, files };
  await tab.finish(parley.open(room.id));
  const chat = parley.opened.value!;
  await tab.finish(chat.showNewest());
  let messages: Message[] = [];
  for (let pages = 0; pages < MAX_PAGES; pages++) {
    const isLast = chat.earlier.value === 'end';
    // Files and quotes are loaded only while their messages are in the window.
    const loading = chat.messages.value.flatMap(message =>
      message.content.type === 'text' && message.content.files ? { message, file: chat.file(message.id, 0) } : [],
    );
    for (const { file } of loading) if (file.state.value.state !== 'here') file.load();
    await world.clock.quiet();
    for (const { message, file } of loading) {
      const state = file.state.value;
      files.set(nameIn(message)!, state.state === 'here' ? await state.file.text() : JSON.stringify(state));
    }
    const window = new Set(chat.messages.value.map(({ id }) => id));
    messages = [...chat.messages.value, ...messages.filter(({ id }) => !window.has(id))];
    if (isLast) break;
    await tab.finish(chat.showEarlier());
  }
  const members = chat.members.value.map(({ person }) => person.address).sort();
  parley.close();
  for (const message of messages) {
    const name = nameIn(message);
    if (name) texts.set(name, [...(texts.get(name) ?? []), message]);
  }
  return { device, room, row, members, messages, texts, files };
}
