/** What the actions that create or replace the account need from the device. */
import type { ReadonlySignal } from '@preact/signals';
import type { Environment } from '../base/environment';
import type { Store } from '../store/store';

/** @template Parts what an action needs of the user, once there is one */
export interface Host<Parts = unknown> {
  readonly env: Environment;
  readonly base: URL;
  readonly store: Store;
  readonly user: ReadonlySignal<Parts | undefined>;
  /** Starts the user of the stored account. */
  start(): Promise<void>;
}

/** Starts the user whose keys have just been stored, and asks the browser to keep them. */
export async function startAndPersist(host: Host): Promise<void> {
  await host.start();
  void globalThis.navigator?.storage?.persist?.().catch(() => false);
}
