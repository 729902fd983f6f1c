import type { Address } from '../model';
import type { Api } from './node/api';
import type { Store } from './store/store';

/** The context that all parts of the engine share once the user's keys are loaded. */
export interface Session {
  readonly self: Address;
  readonly store: Store;
  readonly api: Api;
  /**
   * Runs work in the background. A storage failure is shown to the user; requests that the node refused are retried.
   */
  readonly background: (work: Promise<unknown>) => void;
}
