/** A persistent queue of withdrawals: requests that the node delete files of the user. */
import { computed, type ReadonlySignal } from '@preact/signals';
import { reportIfUnexpected, required } from '../../base/errors';
import { retryWhileDue } from '../../base/retry';
import { ApiError, hasCode } from '../../sync/node/api';
import { isRetryable } from '../../sync/node/problems';
import type { Session } from '../../sync/session';
import type { FileApi } from './file-api';

/** Sends the queued withdrawals while connected. Returns a stop function. */
export function sendWithdrawals(session: Session, api: FileApi, isLive: ReadonlySignal<boolean>): () => void {
  const table = session.store.tables.withdrawal;
  return retryWhileDue(
    session,
    computed(() => isLive.value && table.ids.value.length > 0),
    async () => {
      const id = required(table.ids.peek()[0], 'withdrawal');
      try {
        await api.record(table.peekRequired(id), id, 0);
      } catch (e) {
        reportIfUnexpected(session.env, e);
        // Only transient errors are retried. Any other rejection is final.
        if (!(e instanceof ApiError) || isRetryable(e) || hasCode(e, 'disk_low')) return false;
      }
      await table.change(id, () => undefined);
      return true;
    },
  );
}
