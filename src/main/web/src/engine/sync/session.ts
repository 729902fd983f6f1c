import type { Address } from '../../model';
import { Activity } from '../base/activity';
import type { Environment } from '../base/environment';
import { dialogId } from '../protocol/records';
import type { Chat } from '../store/documents';
import type { Store } from '../store/store';
import type { Api } from './node/api';

/** Whether a dialog belongs to a former key of the user. Nodes do not serve it to the current key. */
export const isFormerDialog = ({ id, peer }: Pick<Chat, 'id' | 'peer'>, { self }: Session): boolean =>
  peer !== undefined && dialogId(self, peer) !== id;

/** The context that all parts of the engine share once the user's keys are loaded. */
export interface Session {
  readonly self: Address;
  readonly env: Environment;
  readonly store: Store;
  readonly api: Api;
  /** Tracks fire-and-forget work. A storage failure is shown to the user, and an unexpected error is reported. */
  readonly background: (work: Promise<unknown>) => void;
  /** Like `background`, for a loop that may wait for ever. Only the steps that it tracks keep the engine busy. */
  readonly loop: (work: Promise<unknown>) => void;
  /** The work in progress, including everything passed to `background`. */
  readonly activity: Activity;
}
