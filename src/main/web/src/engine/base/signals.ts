/** Memoized computed signals, which avoid needless recomputation of their dependents. */
import { computed, type ReadonlySignal } from '@preact/signals';

/**
 * Lazily creates one computed signal per id. Dependents are recomputed only if that value changes, not on every change
 * of the underlying document.
 * @param compute receives the id and its previous value
 */
export function computedFor<T>(compute: (id: string, old: T | undefined) => T): (id: string) => ReadonlySignal<T> {
  const signals = new Map<string, ReadonlySignal<T>>();
  return id => {
    let signal = signals.get(id);
    if (!signal) {
      let value: T | undefined;
      signal = computed(() => (value = compute(id, value)));
      signals.set(id, signal);
    }
    return signal;
  };
}

/** A computed list that keeps its object identity while its items are unchanged. */
export function computedList<T>(compute: () => readonly T[]): ReadonlySignal<readonly T[]> {
  let list: readonly T[] = [];
  return computed(() => {
    const next = compute();
    return next.length === list.length && next.every((item, i) => item === list[i]) ? list : (list = next);
  });
}
