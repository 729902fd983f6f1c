import type { MessageId, Time } from '../../../model';

/** Fields cached from a group's ops, so that the chat list need not resolve them. */
export interface GroupFields {
  /** The receipt of the newest purge after which this device has copied the purged admins' deletes. */
  readonly deletesCopiedAt?: Time | undefined;
  /** The user's sent texts whose mention hints are yet to be sent. */
  readonly unhinted?: readonly MessageId[] | undefined;
  readonly title: string;
  /** The picture of a group, as a `data:` URL. */
  readonly picture?: string | undefined;
  /** Whether the group is open to all people of the network. */
  readonly listed?: boolean | undefined;
  /** The timer of a group, in seconds. */
  readonly timer?: number | undefined;
  /** Whether the new members of a group see earlier messages. */
  readonly history?: boolean | undefined;
  /** The numbers of all ops and of authorized ops when these fields were derived. */
  readonly derivedFrom?: OpCounts | undefined;
  /** The signed time of the group's newest op. */
  readonly lastOp?: Time | undefined;
}

export interface OpCounts {
  readonly all: number;
  readonly counting: number;
}
