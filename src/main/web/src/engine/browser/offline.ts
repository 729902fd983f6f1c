/**
 * Caches the web client for offline use with a service worker, which browsers forbid over plain HTTP from another
 * machine.
 */
import { effect, type ReadonlySignal, signal } from '@preact/signals';
import { filesCache, pushCache } from '../../base-url';
import type { Environment } from '../base/environment';
import { scriptUrl } from './script-urls';

const workers = (): ServiceWorkerContainer | undefined => globalThis.navigator?.serviceWorker;

/** Returns the registration of this node's service worker, ignoring one with a wider scope. */
export async function ownRegistration(base: string): Promise<ServiceWorkerRegistration | undefined> {
  const registration = await workers()?.getRegistration(base);
  return registration?.scope === base ? registration : undefined;
}

/** Whether the node no longer has the running script, whose name contains the hash of the whole web client. */
async function isScriptReplaced(): Promise<boolean> {
  const script = globalThis.document?.querySelector<HTMLScriptElement>('script[integrity]');
  return !!script && (await fetch(script.src, { method: 'HEAD', cache: 'no-store' })).status === 404;
}

/** Registers the service worker. Once an update is available, the returned signal holds a function that loads it. */
export function installWorker(
  env: Environment,
  isConnected: ReadonlySignal<boolean>,
): ReadonlySignal<(() => void) | undefined> {
  const update = signal<(() => void) | undefined>(undefined);
  const container = workers();
  const offer = (worker: ServiceWorker | null, { active }: ServiceWorkerRegistration): void => {
    if (worker?.state !== 'installed' || !active || active !== container?.controller) return;
    update.value = () => {
      container.addEventListener('controllerchange', () => location.reload(), { once: true });
      worker.postMessage('update');
      // Reload after a timeout: the new worker takes over only when the old one is idle, which requests can prevent.
      env.after(10_000, () => location.reload());
    };
  };
  // After each reconnect, the node may have been upgraded.
  const checkOnConnect = (check: () => Promise<unknown>): void =>
    void effect(() => {
      if (isConnected.value) check().catch(() => undefined);
    });
  const checkWithoutWorker = async (): Promise<void> => {
    if (await isScriptReplaced()) update.value = () => location.reload();
  };
  if (!container) checkOnConnect(checkWithoutWorker);
  container?.register(scriptUrl('service')).then(
    registration => {
      offer(registration.waiting, registration);
      // A tab that has installed the worker, or was loaded by a hard reload, is not controlled by it.
      checkOnConnect(() => Promise.all([registration.update(), container.controller ?? checkWithoutWorker()]));
      registration.addEventListener('updatefound', () => {
        const worker = registration.installing;
        worker?.addEventListener('statechange', () => offer(worker, registration));
      });
    },
    // The web client works without the worker, but not offline.
    () => checkOnConnect(checkWithoutWorker),
  );
  return update;
}

/** Makes the service worker control this tab, even if this tab has only just installed it. */
export function enableOfflineCache(): void {
  const container = workers();
  if (container && !container.controller) void container.ready.then(({ active }) => active?.postMessage('claim'));
}

/**
 * Deletes the cached web client and its service worker. Other nodes and applications of the same origin keep theirs.
 */
export async function removeWorker(base: URL): Promise<void> {
  await (await ownRegistration(base.href))?.unregister();
  if ('caches' in globalThis) await Promise.all([caches.delete(filesCache(base)), caches.delete(pushCache(base))]);
}
