/**
 * The last step of moving an account to another origin: the old web client deletes its data once nothing would be lost.
 */
import { effect } from '@preact/signals';
import type { Move, Parley } from '../../../model';
import { allIdle } from '../../base/activity';
import { required } from '../../base/errors';
import type { Store } from '../../store/store';
import type { Host } from '../host';

/** After this time, deleting needs the user's confirmation: the new origin may have lost its data meanwhile. */
const FRESH_MS = 10 * 60_000;

/** Returns the latest move to another origin that has not failed. Reactive. */
export function moveIn({ tables: { transfer, account, outgoing, withdrawal } }: Store): Move | undefined {
  const id = transfer.ids.value.findLast(id => {
    const { movesTo, outcome = 'done', dismissed } = transfer.getRequired(id);
    return movesTo && outcome === 'done' && !dismissed;
  });
  const me = account.get('me');
  if (!id || !me) return undefined;
  const step = (): Move['step'] => {
    if (transfer.all().some(one => one.secret) || withdrawal.ids.value.length > 0) return 'copying';
    // A passkey is bound to its host, so it does not move with the account.
    if (me.entropy || me.secondEntropy || me.passkey?.areWordsSaved === false || me.lockOut) return 'words';
    return outgoing.ids.value.length > 0 ? 'unsent' : 'ready';
  };
  return { id, to: required(transfer.getRequired(id).movesTo, 'origin'), step: step() };
}

interface Leaving extends Pick<Host, 'env' | 'store'> {
  readonly phase: Parley['phase'];
  remove(): Promise<void>;
}

export function removeWhenMoved(device: Leaving): void {
  effect(() => {
    const move = device.phase.value === 'ready' ? moveIn(device.store) : undefined;
    if (
      move?.step !== 'ready' ||
      device.env.now() - device.store.tables.transfer.getRequired(move.id).active > FRESH_MS
    )
      return;
    // Wait for the triggering write: it notifies the other tabs, and may queue file withdrawals.
    void allIdle(() => [device.store.db.activity]).then(async () => {
      if (moveIn(device.store)?.step === 'ready') await device.remove();
    });
  });
}
