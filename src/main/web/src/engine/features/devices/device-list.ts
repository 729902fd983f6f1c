/** The list of the user's devices. Each device registers itself in the shared device map. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { OwnDevice } from '../../../model';
import { hex, Malformed } from '../../base/bytes';
import { type Environment, within } from '../../base/environment';
import { tolerate } from '../../base/errors';
import { DAY } from '../../base/time';
import { clean } from '../../protocol/names';
import { idOf, inMessages, Kind } from '../../protocol/shared-entries';
import type { StoredEntry, ThisDevice } from '../../store/documents';
import type { Session } from '../../sync/session';
import { changed } from './device-map';
import { encodeName, parse, readName, readTime, u64 } from './fields';
import { sendEntries } from './send';

/** The timeout for deregistering this device, so that an unresponsive node cannot block the logout. */
const LEAVE_MS = 3_000;

/** User-agent patterns. The first match wins, since a user agent also names the browsers that it derives from. */
const BROWSERS = { Edge: /Edg/, Opera: /OPR/, Firefox: /Firefox|FxiOS/, Chrome: /Chrome|CriOS/, Safari: /Safari/ };
const SYSTEMS = {
  iPhone: /iPhone/,
  iPad: /iPad/,
  Android: /Android/,
  Windows: /Windows/,
  Mac: /Macintosh/,
  ChromeOS: /CrOS/,
  Linux: /Linux/,
};

/** A name that needs no translation, such as "Android (Chrome)". */
export function nameOfBrowser(userAgent: string): string {
  const [system, browser] = [SYSTEMS, BROWSERS].map(
    known => Object.entries(known).find(([, pattern]) => pattern.test(userAgent))?.[0],
  );
  return system && browser ? `${system} (${browser})` : (system ?? browser ?? 'Browser');
}

export const newDevice = (env: Environment): ThisDevice => ({
  id: hex(env.random(16)),
  name: nameOfBrowser(globalThis.navigator?.userAgent ?? ''),
  added: env.now(),
  noticed: [],
});

function deviceIn(entry: StoredEntry, own: ThisDevice): OwnDevice[] {
  try {
    const about = parse(entry, reader => ({ added: readTime(reader), name: readName(reader) }));
    if (!about) return [];
    const isNew = about.added > own.added && !own.noticed.includes(entry.key);
    return [{ id: entry.key, ...about, seen: entry.time, isThis: false, isNew }];
  } catch (e) {
    if (e instanceof Malformed) return [];
    throw e;
  }
}

export class DeviceList {
  /** The user's devices: this one first, then the most recently seen. */
  readonly all: ReadonlySignal<readonly OwnDevice[]> = computed(() => {
    const { entry, device } = this.session.store.tables;
    const own = device.get('this');
    if (!own) return [];
    const others = entry.ids.value
      .filter(id => id.startsWith(`${Kind.device} `))
      .map(id => entry.getRequired(id))
      .filter(({ key }) => key.length === own.id.length && key !== own.id)
      .flatMap(one => deviceIn(one, own))
      .sort((a, b) => b.seen - a.seen);
    const { id, name, added } = own;
    return [{ id, name, added, seen: this.session.env.now(), isThis: true, isNew: false }, ...others];
  });

  constructor(private readonly session: Session) {}

  private get tables() {
    return this.session.store.tables;
  }

  /** Writes the entry of this device if it is missing, differs or is a day old. */
  async announce(): Promise<void> {
    const { id: key, name, added } = this.tables.device.peekRequired('this');
    const entry = { kind: Kind.device, key, value: u64(added) + encodeName(name) };
    const known = this.tables.entry.at(idOf(entry)).peek();
    if (known?.value !== entry.value || this.session.env.now() - known.time >= DAY)
      await this.tables.entry.change(idOf(entry), old => changed(old, entry, this.session.env.now()));
  }

  async rename(name: string): Promise<void> {
    await this.tables.device.change('this', old => old && { ...old, name: clean(name) || old.name });
    await this.announce();
  }

  async forget(key: string): Promise<void> {
    const entry = { kind: Kind.device, key, value: '' };
    await this.tables.entry.change(idOf(entry), old => old && changed(old, entry, this.session.env.now()));
  }

  async dismiss(id: string): Promise<void> {
    await this.tables.device.change('this', old => old && { ...old, noticed: [...old.noticed, id] });
  }

  /** Sends the removal of this device, and what is still unsent. It reads only memory, since the storage is closing. */
  async leave(): Promise<void> {
    const { entry, device } = this.tables;
    const all = entry.peekAll();
    const own = all.find(({ kind, key }) => kind === Kind.device && key === device.at('this').peek()?.id);
    if (!own || (all.length === 1 && own.sent === 0)) return;
    const unsent = all.filter(one => one !== own && one.sent === 0 && one.time <= this.session.env.now());
    const messages = inMessages([changed(own, { ...own, value: '' }, this.session.env.now()), ...unsent]);
    await within(
      this.session.env,
      LEAVE_MS,
      Promise.all(messages.map(entries => sendEntries(this.session, entries).catch(tolerate(this.session.env)))),
    );
  }
}
