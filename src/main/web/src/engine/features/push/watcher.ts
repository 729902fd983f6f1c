import { effect, type ReadonlySignal } from '@preact/signals';
import type { Session } from '../../sync/session';

/**
 * Renews the push subscription once per sync epoch, and retries on the next connection after a failure. Returns a stop
 * function.
 */
export function watchPush(session: Session, isLive: ReadonlySignal<boolean>): () => void {
  const { epoch, tables } = session.store;
  let renewedIn: string | undefined;
  const renew = async (): Promise<void> => {
    if (!(await (await import('./subscription')).renew(session))) renewedIn = undefined;
  };
  return effect(() => {
    if (!isLive.value || epoch.value === renewedIn) return;
    renewedIn = epoch.value;
    if (tables.account.at('me').peek()?.push) session.background(renew());
  });
}
