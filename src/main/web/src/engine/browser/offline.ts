/** Caches the page for offline use with a service worker. Browsers don't allow one over plain HTTP from another machine. */
import { effect, type ReadonlySignal, signal } from '@preact/signals';

const WORKER = '/worker.js';

interface Policies {
  createPolicy(name: string, rules: { createScriptURL: () => string }): { createScriptURL(input: string): string };
}

/** The worker's URL as a Trusted Type; the page's policy allows no other script URL. */
function workerAddress(): string {
  const policies = (globalThis as { trustedTypes?: Policies }).trustedTypes;
  return policies
    ? policies.createPolicy('parley-worker', { createScriptURL: () => WORKER }).createScriptURL('')
    : WORKER;
}

const workers = (): ServiceWorkerContainer | undefined => globalThis.navigator?.serviceWorker;

/** Installs the worker. The signal gets a function that loads a newer version, as soon as the browser has one. */
export function keepPage(isConnected: ReadonlySignal<boolean>): ReadonlySignal<(() => void) | undefined> {
  const update = signal<(() => void) | undefined>(undefined);
  const container = workers();
  const offer = (worker: ServiceWorker | null): void => {
    if (worker?.state !== 'installed' || !container!.controller) return;
    update.value = () => {
      container!.addEventListener('controllerchange', () => location.reload(), { once: true });
      worker.postMessage('update');
    };
  };
  container
    ?.register(workerAddress())
    .then(registration => {
      offer(registration.waiting);
      // Checks for an update after each reconnect: the node may have been upgraded.
      effect(() => {
        if (isConnected.value) registration.update().catch(() => undefined);
      });
      registration.addEventListener('updatefound', () => {
        const worker = registration.installing;
        worker?.addEventListener('statechange', () => offer(worker));
      });
    })
    // The page works without the worker, but not offline.
    .catch(() => undefined);
  return update;
}

/** Deletes the page and its worker from the browser. */
export async function forgetPage(): Promise<void> {
  const registrations = (await workers()?.getRegistrations()) ?? [];
  await Promise.all(registrations.map(registration => registration.unregister()));
  if ('caches' in globalThis) await Promise.all((await caches.keys()).map(name => caches.delete(name)));
}
