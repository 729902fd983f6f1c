/** The local replica of the device map: a last-write-wins map of settings that a user's devices share. */
import type { Time } from '../../../model';
import { unbase64 } from '../../base/bytes';
import { append } from '../../base/lists';
import type { Session } from '../../sync/session';
import type { Edit } from '../../store/database';
import type { Message, StoredEntry } from '../../store/documents';
import { supersedes, entriesIn, type Entry, idOf, MAX_AHEAD_MS } from '../../protocol/shared-entries';

const MAX_ENTRIES = 100_000;

/** @param sent the signed time of the message that carried the entry; 0 if it is unsent */
export function merged(old: StoredEntry | undefined, entry: Entry, sent: Time): StoredEntry | undefined {
  if (supersedes(entry, old)) return { ...entry, sent, local: old?.local ?? '', pending: true };
  return old && !supersedes(old, entry) && sent > old.sent ? { ...old, sent } : old;
}

/** An entry that this device has changed, and has yet to send. */
export const changed = (
  old: Entry | undefined,
  { kind, key, value }: Omit<Entry, 'time'>,
  now: Time,
  time = Math.max(now, (old?.time ?? 0) + 1),
): StoredEntry => ({ kind, key, time, value, sent: 0, local: value });

export class DeviceMap {
  constructor(private readonly session: Session) {}

  private get table() {
    return this.session.store.tables.entry;
  }

  /** Returns all entries, including tombstones and unknown kinds. */
  entries(): Entry[] {
    return this.stored().map(({ kind, key, time, value }) => ({ kind, key, time, value }));
  }

  stored(): StoredEntry[] {
    return this.table.peekAll();
  }

  /** Merges the entries of messages that one of the user's devices has sent. */
  take(messages: readonly Message[]): Promise<void> {
    return this.add(
      messages
        .filter(({ ts }) => ts <= this.session.env.now() + MAX_AHEAD_MS)
        .flatMap(({ text, control, ts }) =>
          entriesIn({ text, control: unbase64(control), ts }).map(entry => [entry, ts] as const),
        ),
    );
  }

  /** Marks entries as sent, in a message with this signed time. */
  carried(entries: readonly Entry[], ts: Time): Promise<void> {
    return this.add(entries.map(entry => [entry, ts]));
  }

  private async add(entries: readonly (readonly [entry: Entry, sent: Time])[]): Promise<void> {
    const known = new Set(this.table.ids.peek());
    const byId = new Map<string, (readonly [Entry, Time])[]>();
    for (const one of entries) {
      const id = idOf(one[0]);
      if (one[0].time > this.session.env.now() + MAX_AHEAD_MS || (!known.has(id) && known.size >= MAX_ENTRIES))
        continue;
      known.add(id);
      const old = this.table.at(id).peek();
      if (merged(old, ...one) === old) continue;
      append(byId, id, one);
    }
    const edits = new Map<string, Edit<'entry'>>();
    byId.forEach((all, id) => edits.set(id, old => all.reduce((best, one) => merged(best, ...one), old)));
    if (edits.size > 0) await this.table.changeAll(edits);
  }
}
