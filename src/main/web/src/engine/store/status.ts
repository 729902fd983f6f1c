/** What the leader tab tells all tabs about its connection. */
import type { Problem, Time } from '../../model';

export interface Status {
  readonly state: 'connecting' | 'live' | 'offline';
  readonly catchingUp: boolean;
  /** The numbers of the node's version. */
  readonly version?: string;
  readonly messageDays?: number;
  readonly fileDays?: number;
  /** In bytes; 0 for no limit. */
  readonly largestFile?: number;
  /** For each other node, the time up to which it is known to have the same messages. */
  readonly equal: readonly Time[];
  readonly problems: readonly Problem[];
}

export const CONNECTING: Status = { state: 'connecting', catchingUp: false, equal: [], problems: [] };
