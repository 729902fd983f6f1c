import { Queue } from '../../base/queue';
import type { SweepParts } from './sweep';

/** The leader tab's job that applies new and cancelled purges to the stored messages. Returns a stop function. */
export function watchPurges(parts: SweepParts): () => void {
  const queue = new Queue();
  return parts.session.store.tables.purges.at('current').subscribe(purges => {
    if (purges?.unswept.length) parts.session.background(queue.run(async () => (await import('./sweep')).sweep(parts)));
  });
}
