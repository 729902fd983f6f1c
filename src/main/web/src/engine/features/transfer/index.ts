/** Copies the history to a device that was just linked. This folder is loaded lazily, by the leader tab. */
import { computed } from '@preact/signals';
import { retryWhileDue } from '../../base/retry';
import { Receiver } from './receiver';
import { Sender } from './sender';
import type { TransferParts } from './side';

/** The exponential backoff for polling the other device's notes. */
const INITIAL_BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 4_000;

/** Runs a transfer while the device is connected and has free space, until it completes or `end` aborts. */
export function runTransfer(parts: TransferParts, id: string, end: AbortSignal): void {
  const transfer = parts.session.store.tables.transfer.at(id);
  const role = transfer.peek()?.role;
  if (end.aborted || !role) return;
  const side = role === 'old' ? new Sender(parts, id) : new Receiver(parts, id);
  const isDue = computed(() => {
    const { secret, outcome } = transfer.value ?? {};
    return (
      secret !== undefined && parts.status.value.state === 'live' && (Boolean(outcome) || !parts.room.isFull.value)
    );
  });
  let idle = 0;
  const stop = retryWhileDue(parts.session, isDue, async signal => {
    if (!(await side.step(signal))) return Math.min(MAX_BACKOFF_MS, INITIAL_BACKOFF_MS * 2 ** idle++);
    idle = 0;
    return true;
  });
  end.addEventListener('abort', stop);
}
