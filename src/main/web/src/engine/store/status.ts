/** The connection status that the leader tab broadcasts to all tabs. */
import type { Problem, Time } from '../../model';

export interface Status {
  readonly state: 'connecting' | 'live' | 'offline';
  readonly catchingUp: boolean;
  /** The numeric part of the node's version. */
  readonly version?: string;
  readonly messageDays?: number;
  readonly fileDays?: number;
  /** The node's file size limit in bytes; 0 for none. */
  readonly largestFile?: number;
  /** For each other node, the time up to which it is known to have the same messages. */
  readonly equal: readonly Time[];
  readonly problems: readonly Problem[];
}

/** Keeps the last problem of each code. */
export const oneOfEachCode = (problems: Iterable<Problem>): Problem[] => [
  ...new Map(Array.from(problems, problem => [problem.code, problem])).values(),
];

export const CONNECTING: Status = { state: 'connecting', catchingUp: false, equal: [], problems: [] };
