/** Registers a Background Sync for unsent messages, so that the service worker sends them if the tab is closed. */
import { computed, effect, signal } from '@preact/signals';
import type { Parley } from '../../model';
import { pageBase } from '../../base-url';

type Registration = ServiceWorkerRegistration & { readonly sync?: { register(tag: string): Promise<void> } };

/** A message that is sent within this time neither wakes the service worker nor causes a warning. */
const GRACE_MS = 2_000;

/** Whether there are delayed messages that only an open tab can send. */
export const mustStayOpen = signal(false);

/** Returns a stop function. */
export function watchUnsent({ unsent, me, connection }: Parley): () => void {
  // The registration is looked up in advance, since a closing tab cannot wait for it.
  const manager = signal<Registration['sync']>(undefined);
  void navigator.serviceWorker?.ready.then(({ scope, sync }: Registration) => {
    if (scope === pageBase().href) manager.value = sync;
  });
  const [isDelayed, isRefused, isHidden] = [signal(false), signal(false), signal(document.hidden)];
  const oldest = computed(() => unsent.value?.oldest);
  const hasUnsent = computed(() => oldest.value !== undefined);
  // The service worker does not have the passphrase.
  const usable = computed(() => (me.value?.locked ? undefined : manager.value));
  const isStuck = computed(() => isDelayed.value || connection.value.state !== 'live');

  const register = (): void => {
    // A tag that has failed before would keep its backoff and its count of attempts, so each backlog gets a new one.
    usable.value?.register(`outbox-${oldest.peek()}`).then(
      () => (isRefused.value = false),
      () => (isRefused.value = true),
    );
  };
  const followVisibility = (): void => void (isHidden.value = document.hidden);
  document.addEventListener('visibilitychange', followVisibility);
  const stops = [
    () => document.removeEventListener('visibilitychange', followVisibility),
    effect(() => {
      isDelayed.value = false;
      if (!hasUnsent.value) return undefined;
      const timer = setTimeout(() => (isDelayed.value = true), GRACE_MS);
      // This event comes early enough: browsers refuse a registration once the tab is gone.
      addEventListener('beforeunload', register);
      return () => {
        clearTimeout(timer);
        removeEventListener('beforeunload', register);
      };
    }),
    effect(() => {
      if (hasUnsent.value && (isHidden.value || isStuck.value)) register();
    }),
    effect(() => {
      mustStayOpen.value = isDelayed.value && (!usable.value || isRefused.value || unsent.value?.isEncrypting === true);
    }),
  ];
  return () => stops.forEach(stop => stop());
}
