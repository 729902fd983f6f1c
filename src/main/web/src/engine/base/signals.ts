/** Computed signals that spare their dependents needless work. */
import { computed, type ReadonlySignal } from '@preact/signals';

/**
 * One computed signal for each id, made on first use. What depends on such a signal is computed again only if its value
 * has changed, not whenever the document behind it has.
 * @param compute gets the id and its previous value
 */
export function computedFor<T>(compute: (id: string, old: T | undefined) => T): (id: string) => ReadonlySignal<T> {
  const signals = new Map<string, ReadonlySignal<T>>();
  return id => {
    if (!signals.has(id)) {
      let value: T | undefined;
      signals.set(
        id,
        computed(() => (value = compute(id, value))),
      );
    }
    return signals.get(id)!;
  };
}

/** A computed list that stays the same object while its items do. */
export function computedList<T>(compute: () => readonly T[]): ReadonlySignal<readonly T[]> {
  let list: readonly T[] = [];
  return computed(() => {
    const next = compute();
    return next.length === list.length && next.every((item, i) => item === list[i]) ? list : (list = next);
  });
}
