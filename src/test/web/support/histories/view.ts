/** What a user sees of a chat: its row in the list, and all its messages after scrolling to the beginning. */
import type { Address } from 'model';
import { nameIn, type Row, type Shown } from './app';
import type { Device } from './device';
import type { Room } from './record';

export interface View {
  readonly device: Device;
  readonly room: Room;
  /** As it was before the chat was opened. Absent if the list lacks the chat. */
  readonly row?: Row;
  readonly members: readonly Address[];
  /** Oldest first. */
  readonly messages: readonly Shown[];
  /** The messages that show each text, by its name. */
  readonly texts: ReadonlyMap<string, readonly Shown[]>;
  /** The names of the pinned texts. */
  readonly pins: ReadonlySet<string>;
  /** The content of each text's file, or why there is none. */
  readonly files: ReadonlyMap<string, string>;
}

export async function viewOf(device: Device, room: Room): Promise<View> {
  const [texts, files] = [new Map<string, Shown[]>(), new Map<string, string>()];
  const whole = device.rowOf(room) && (await device.app.scrollThrough(room.id));
  const { row, members = [], messages = [], pins: pinned = [], files: filesById = {} } = whole ?? {};
  // The Java client tells of a refused text once, and does not list a dialog that has no other.
  const isShown = (text: Shown) => messages.some(one => nameIn(one) === nameIn(text));
  const refused = device.refused.filter(text => text.chat === room.id && !isShown(text));
  for (const message of [...messages, ...refused]) {
    const [name, file] = [nameIn(message), filesById[message.id]];
    if (name) texts.set(name, [...(texts.get(name) ?? []), message]);
    if (name && file !== undefined) files.set(name, file);
  }
  const pins = new Set(messages.flatMap(message => (pinned.includes(message.id) && nameIn(message)) || []));
  return { device, room, row, members: [...members].sort(), messages, texts, pins, files };
}
