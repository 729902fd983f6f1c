/**
 * Registers a Background Sync for unsent messages, so that the service worker sends them if the tab is closed. Keeps the
 * screen on during an upload.
 */
import { computed, effect, signal } from '@preact/signals';
import { pageBase } from '../../base-url';
import type { Parley } from '../../model';
import { keepScreenOn } from './wake-lock';

type Registration = ServiceWorkerRegistration & { readonly sync?: { register(tag: string): Promise<void> } };

/** A message that is sent within this time neither wakes the service worker nor causes a warning. */
const GRACE_MS = 2_000;

/** Whether there are delayed messages that only an open tab can send. */
export const mustStayOpen = signal(false);

/** Returns a stop function. */
export function watchUnsent({ unsent, me, connection }: Parley): () => void {
  // The registration is looked up in advance, since a closing tab cannot wait for it.
  const registration = signal<Registration | undefined>(undefined);
  void navigator.serviceWorker?.ready.then((ready: Registration) => {
    if (ready.sync && ready.scope === pageBase().href) registration.value = ready;
  });
  const [isDelayed, isHidden] = [signal(false), signal(document.hidden)];
  /** The browser's answer for the current backlog. */
  const answer = signal<'registered' | 'refused' | undefined>(undefined);
  const oldest = computed(() => unsent.value?.oldest);
  const hasUnsent = computed(() => oldest.value !== undefined);
  const isUploading = computed(() => unsent.value?.isUploading && connection.value.state === 'live');
  // The service worker does not have the passphrase.
  const usable = computed(() => (me.value?.locked ? undefined : registration.value));
  const isStuck = computed(() => isDelayed.value || connection.value.state !== 'live');

  const register = (): void => {
    // A tag that has failed before would keep its backoff and its count of attempts, so each backlog gets a new one.
    usable.value?.sync?.register(`outbox-${oldest.peek()}`).then(
      () => (answer.value = 'registered'),
      () => (answer.value = 'refused'),
    );
  };
  // Chromium may not fire a sync that a tab registers as it closes or freezes, but it delivers a message.
  const handOver = (): void => {
    if (hasUnsent.value && !answer.value) usable.value?.active?.postMessage('send');
  };
  const listeners = new AbortController();
  addEventListener('pagehide', handOver, { signal: listeners.signal });
  document.addEventListener('freeze', handOver, { signal: listeners.signal });
  addEventListener('visibilitychange', () => (isHidden.value = document.hidden), { signal: listeners.signal });
  const stops = [
    () => listeners.abort(),
    effect(() => (isUploading.value ? keepScreenOn() : undefined)),
    effect(() => {
      isDelayed.value = false;
      answer.value = undefined;
      if (!hasUnsent.value) return undefined;
      const timer = setTimeout(() => (isDelayed.value = true), GRACE_MS);
      return () => clearTimeout(timer);
    }),
    effect(() => {
      if (hasUnsent.value && (isHidden.value || isStuck.value)) register();
    }),
    effect(() => {
      // Online, a slow send needs no warning, unless it is not stored yet and would be lost with the tab.
      const waitsForTab = connection.value.state !== 'live' && (!usable.value || answer.value === 'refused');
      mustStayOpen.value = isDelayed.value && (waitsForTab || unsent.value?.isEncrypting === true);
    }),
  ];
  return () => stops.forEach(stop => stop());
}
