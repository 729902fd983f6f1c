/**
 * Two-way sync between the documents of one type and their entries in the device map. Each entry records its document's
 * last known value. If the document differs from that, it was changed locally; otherwise a remote entry is applied.
 * Both steps are idempotent, and code that changes documents need not know about the map.
 */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { Time } from '../../../model';
import { Malformed } from '../../base/bytes';
import { required } from '../../base/errors';
import { computedFor } from '../../base/signals';
import type { Edit } from '../../store/database';
import type { Documents, StoredEntry } from '../../store/documents';
import type { Store } from '../../store/store';
import { changed } from './device-map';
import { supersedes, type Entry, idOf } from '../../protocol/shared-entries';
import type { Field } from './fields';

type Mirrored = 'chat' | 'person' | 'settings';

interface Mapping<T extends Mirrored> {
  readonly type: T;
  readonly fields: readonly Field<Documents[T]>[];
  /** The key of a document's entries. */
  keyOf(document: Documents[T]): string;
  /** Maps an entry key to a document id; undefined if the key is invalid. */
  idOf(key: string): string | undefined;
  /** A new document for a key; undefined if its entries must wait until there is one. */
  create(key: string): Documents[T] | undefined;
  /** Whether a document has a change that can still be undone. Such a document is not synced yet. */
  isUnsettled?(document: Documents[T]): boolean;
}

function applied<D>(field: Field<D>, document: D, entry: Entry, now: Time): D {
  try {
    return field.write(document, entry, now);
  } catch (e) {
    if (e instanceof Malformed) return document;
    throw e;
  }
}

export class Mirror<T extends Mirrored> {
  private readonly valuesOf = computedFor(id => {
    const document = this.table.get(id);
    if (!document || this.mapping.isUnsettled?.(document)) return undefined;
    return this.mapping.fields.map(field => field.read(document, this.store.env.now())).join();
  });

  /** A signal that changes only when a shared field changes or a document is added. */
  readonly revision: ReadonlySignal<unknown> = computed(() => this.table.ids.value.map(id => this.valuesOf(id).value));

  constructor(
    private readonly store: Store,
    private readonly mapping: Mapping<T>,
  ) {}

  private get table() {
    return this.store.tables[this.mapping.type];
  }

  /** Turns the changes that were made on this device into entries. */
  async collect(): Promise<void> {
    const edits = new Map<string, Edit<'entry'>>();
    for (const id of this.table.ids.peek()) {
      if (this.changesOf(this.table.at(id).peek()).length === 0) continue;
      // Read from disk, since another tab's change notification may be stale.
      const stored = await this.store.db.get(this.mapping.type, id);
      for (const [entry, edit] of this.changesOf(stored?.value)) edits.set(entry, edit);
    }
    if (edits.size > 0) await this.store.tables.entry.changeAll(edits);
  }

  private changesOf(document: Documents[T] | undefined): [string, Edit<'entry'>][] {
    if (!document || this.mapping.isUnsettled?.(document)) return [];
    return this.mapping.fields.flatMap((field): [string, Edit<'entry'>][] => {
      const [name, value] = [
        { kind: field.kind, key: field.key ?? this.mapping.keyOf(document) },
        field.read(document, this.store.env.now()),
      ];
      if (value === undefined || value === (this.store.tables.entry.at(idOf(name)).peek()?.local ?? '')) return [];
      const edit: Edit<'entry'> = old => {
        const next = changed(
          old,
          { ...name, value },
          this.store.env.now(),
          field.time?.(document, old, this.store.env.now()),
        );
        return old && (old.value === value || !supersedes(next, old)) ? { ...old, local: value } : next;
      };
      return [[idOf(name), edit]];
    });
  }

  /** Applies remote entries to their documents, and returns the applied ones. */
  async apply(pending: readonly StoredEntry[]): Promise<Entry[]> {
    const due = new Map<string, [Field<Documents[T]>, StoredEntry][]>();
    for (const field of this.mapping.fields) {
      for (const entry of pending.filter(({ kind, key }) => kind === field.kind && key === (field.key ?? key))) {
        const id = this.mapping.idOf(entry.key);
        if (id && this.isReady(this.table.at(id).peek() ?? this.mapping.create(entry.key)))
          due.set(id, [...(due.get(id) ?? []), [field, entry]]);
      }
    }
    if (due.size === 0) return [];
    const done = new Map<StoredEntry, string>();
    const edits = new Map<string, Edit<T>>();
    due.forEach((all, id) =>
      edits.set(id, old => {
        // The edit runs again if its transaction was rolled back.
        for (const [, entry] of all) done.delete(entry);
        const before = old ?? this.mapping.create(required(all[0], 'entry')[1].key);
        if (!before || !this.isReady(before)) return old;
        // Skip fields that have changed locally meanwhile: they must become entries first.
        const unchanged = all.filter(
          ([field, { local }]) => (field.read(before, this.store.env.now()) ?? local) === local,
        );
        const after = unchanged.reduce(
          (document, [field, entry]) => applied(field, document, entry, this.store.env.now()),
          before,
        );
        for (const [field, entry] of unchanged) done.set(entry, field.read(after, this.store.env.now()) ?? entry.local);
        return after;
      }),
    );
    await this.table.changeAll(edits);
    const marks = [...done].map(([entry, local]): [string, Edit<'entry'>] => [
      idOf(entry),
      old => old && { ...old, local, pending: supersedes(old, entry) && old.pending },
    ]);
    if (marks.length > 0) await this.store.tables.entry.changeAll(new Map(marks));
    return [...done.keys()];
  }

  private isReady(document: Documents[T] | undefined): boolean {
    return document !== undefined && !this.mapping.isUnsettled?.(document);
  }
}
