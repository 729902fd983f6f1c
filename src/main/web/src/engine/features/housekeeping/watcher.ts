import { computed, effect, type ReadonlySignal } from '@preact/signals';
import { Queue } from '../../base/queue';
import { MINUTE } from '../../base/time';
import type { Status } from '../../store/status';
import type { HousekeepingParts } from './housekeeping';

const PERIOD_MS = 15 * MINUTE;

/**
 * Runs the housekeeping wherever the user is an admin, on each connection and then periodically. A connection is live
 * only after the node's missing ops were re-uploaded. Returns a stop function.
 */
export function watchHousekeeping(parts: HousekeepingParts & { readonly status: ReadonlySignal<Status> }): () => void {
  const { session, status } = parts;
  const { chat, network } = session.store.tables;
  const queue = new Queue();
  const runAll = async (): Promise<void> => {
    // Skip listed groups, which their node maintains.
    const groups = chat.peekAll().filter(({ listed }) => !listed);
    for (const one of [network.at('current').peek()?.roster, ...groups]) {
      if (one?.role === 'admin') await new (await import('./housekeeping')).Housekeeping(parts, one.id).run();
    }
  };
  const start = (): void => session.background(queue.run(runAll));
  // The ops that were signed while the device was away may come after the connection is live.
  const trigger = computed(() => {
    const { state, catchingUp } = status.value;
    return state === 'live' && `${catchingUp} ${chat.all().reduce((sum, one) => sum + (one.resignations ?? 0), 0)}`;
  });
  return effect(() => {
    if (!trigger.value) return undefined;
    queueMicrotask(start);
    return session.env.every(PERIOD_MS, start);
  });
}
