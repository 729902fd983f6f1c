/** The device's interface for the actions that create or replace the account. */
import type { ReadonlySignal } from '@preact/signals';
import type { Environment } from '../base/environment';
import type { Store } from '../store/store';

/** @template Parts the components of the signed-in user that an action needs */
export interface Host<Parts = unknown> {
  readonly env: Environment;
  readonly base: URL;
  readonly store: Store;
  readonly user: ReadonlySignal<Parts | undefined>;
  /** Starts the session of the stored account. */
  start(): Promise<void>;
}

/** Starts the session for newly stored keys, and requests persistent storage from the browser. */
export async function startAndPersist(host: Host): Promise<void> {
  await host.start();
  void globalThis.navigator?.storage?.persist?.().catch(() => false);
}
