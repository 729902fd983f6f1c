import type { Time } from '../../../model';

/** What is derived from a group's ops, so that the list need not resolve them. */
export interface GroupFields {
  readonly title: string;
  /** The picture of a group, as a `data:` URL. */
  readonly picture?: string | undefined;
  /** Whether the group is open to all people of the network. */
  readonly listed?: boolean | undefined;
  /** The timer of a group, in seconds. */
  readonly timer?: number | undefined;
  /** Whether the new members of a group see earlier messages. */
  readonly history?: boolean | undefined;
  /** How many ops the group had when this document was derived from them, and how many of them counted. */
  readonly derivedFrom?: OpCounts | undefined;
  /** The signed time of the group's newest op. */
  readonly lastOp?: Time | undefined;
}

export interface OpCounts {
  readonly all: number;
  readonly counting: number;
}
