/** The connection status, which the leader tab shares with all tabs. */
import type { Problem, Time } from '../../model';
import type { NodeInfo } from './node/api';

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

/** A comparison leaves out the newest records, which may still be on their way. */
const NOT_COMPARED_MS = 10_000;

/** When each peer of the node was known to hold the same messages. */
export function equalSince({ network }: NodeInfo, now: Time): Time[] {
  return (network.peers ?? []).flatMap(({ sync }) => {
    const ago = sync.find(({ domain }) => domain === 'message')?.equal_ms_ago;
    return typeof ago === 'number' ? [now - ago - NOT_COMPARED_MS] : [];
  });
}
