/** Tracks whether the browser's storage is full, and probes until space is available again. */
import { signal } from '@preact/signals';
import type { Cancel } from '../base/environment';
import { tolerate } from '../base/errors';
import type { Store } from './store';

const PROBE_EVERY_MS = 5_000;
/** The size of the probe write, which exceeds a page of ordinary messages. */
const PROBE_BYTES = 512 * 1024;
/** The key of the probe write in the piece store. No real file has this number. */
const PROBE: [number, number] = [-1, 0];

export class StorageMonitor {
  readonly isFull = signal(false);
  private cancelTimer: Cancel | undefined;

  constructor(
    private readonly store: Store,
    private readonly end: AbortSignal,
  ) {
    end.addEventListener('abort', () => this.cancelTimer?.());
    store.tabs.subscribe(({ full }) => full && this.watch());
  }

  /** Notifies all tabs that a write has failed because the storage is full. */
  ranOut(): void {
    if (this.end.aborted) return;
    this.store.tabs.broadcast({ full: true });
    this.watch();
  }

  private watch(): void {
    if (this.isFull.peek() || this.end.aborted) return;
    this.isFull.value = true;
    this.cancelTimer = this.store.env.every(PROBE_EVERY_MS, () => void this.probe().catch(tolerate(this.store.env)));
  }

  private async probe(): Promise<void> {
    await this.store.db.write(async ({ tx }) => {
      await tx.objectStore('pieces').put(new Uint8Array(PROBE_BYTES), PROBE);
      await tx.objectStore('pieces').delete(PROBE);
    });
    this.cancelTimer?.();
    this.isFull.value = false;
  }
}
