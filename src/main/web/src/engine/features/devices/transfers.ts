/** The UI's view of history transfers. The folder `transfer` implements them. */
import { effect } from '@preact/signals';
import type { HistoryTransfer } from '../../../model';
import type { Store } from '../../store/store';
import type { TransferParts } from '../transfer/side';

/** Lists the history transfers. Reactive. On the old device, the upload counts as half of the progress. */
export const transfersIn = ({ tables: { transfer } }: Store): HistoryTransfer[] =>
  transfer.ids.value.flatMap(id => {
    const { role, share, storedShare = 0, outcome, dismissed } = transfer.getRequired(id);
    return dismissed ? [] : { id, role, outcome, share: role === 'old' ? (share + storedShare) / 2 : share };
  });

/** Ends a transfer. Its document is kept until its files are withdrawn and the other device is notified. */
export async function endTransfer({ tables }: Store, id: string): Promise<void> {
  await tables.transfer.change(id, old =>
    old?.secret ? { ...old, outcome: old.outcome ?? 'stopped', dismissed: true } : undefined,
  );
}

/** Runs each current and future transfer. Returns a stop function. */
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
