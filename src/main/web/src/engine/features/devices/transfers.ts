/** The transfers of the history, as the page sees them. The folder `transfer` does the work. */
import { effect } from '@preact/signals';
import type { HistoryTransfer } from '../../../model';
import type { Store } from '../../store/store';
import type { TransferParts } from '../transfer/side';

/** It is reactive. For the old device, uploading is one half of the work. */
export const transfersIn = ({ tables: { transfer } }: Store): HistoryTransfer[] =>
  transfer.ids.value.flatMap(id => {
    const { role, share, storedShare = 0, outcome, dismissed } = transfer.get(id)!;
    return dismissed ? [] : { id, role, outcome, share: role === 'old' ? (share + storedShare) / 2 : share };
  });

/** The document stays until its files are withdrawn and the other device is told. */
export async function endTransfer({ tables }: Store, id: string): Promise<void> {
  await tables.transfer.change(id, old =>
    old?.secret ? { ...old, outcome: old.outcome ?? 'stopped', dismissed: true } : undefined,
  );
}

/** Starts the work on each transfer, also on later ones. Returns how to stop. */
export function watchTransfers(parts: TransferParts, end: AbortSignal): () => void {
  const started = new Set<string>();
  return effect(() => {
    if (parts.status.value.state !== 'live') return;
    for (const id of parts.session.store.tables.transfer.ids.value.filter(id => !started.has(id))) {
      started.add(id);
      const starting = import('../transfer').then(({ runTransfer }) => runTransfer(parts, id, end));
      starting.catch(() => started.delete(id));
      parts.session.background(starting);
    }
  });
}
