import type { Address } from '../model';
import type { Api } from './api';
import type { Store } from './store/store';

/** What every part of the engine works with once the user's keys are there. */
export interface Session {
  readonly self: Address;
  readonly store: Store;
  readonly api: Api;
  /** For work that nobody waits for. A page that cannot store says so; what a node refuses is tried again. */
  readonly background: (work: Promise<unknown>) => void;
}

