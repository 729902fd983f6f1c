import type { Address, Time } from '../../../model';
import type { Posted } from '../../protocol/conversation/posted';

/** Read positions and unread counts. */
export interface ReadingFields {
  /** The hlc up to which the user has read. */
  readonly position: string;
  /** Whether the read position still has to be sent to the node. */
  readonly untold?: boolean | undefined;
  /** How far others have read. */
  readonly reads: { readonly [address: Address]: Reading };
  /** How many stored messages after the read position are unread. */
  readonly unread: number;
  /** The user wants to come back to it. This leaves the read position where it is. */
  readonly markedUnread?: boolean | undefined;
  /** The node's count of them. It is shown until this device has fetched them all. */
  readonly listedUnread?: ListedUnread | undefined;
  /** The hlcs between which this device has shown the chat as complete. A text that arrives there is late. */
  readonly shown?: { readonly from: string; readonly upTo: string } | undefined;
  /** The late texts before the read position that the user has not seen yet. */
  readonly late?: readonly Pick<Posted, 'id' | 'hlc'>[] | undefined;
  /** The newest messages that mentioned the user while they were unread. */
  readonly mentions?: readonly Pick<Posted, 'author' | 'hlc'>[] | undefined;
}

export interface ListedUnread {
  readonly count: number;
  /** Whether the node has stopped counting. */
  readonly isCapped: boolean;
  /** The hlcs between which it has counted. The count is void once the read position has moved. */
  readonly after: string;
  readonly upTo: string;
}

export interface Reading {
  readonly position: string;
  /** When the reader reported it. */
  readonly time: Time;
}
