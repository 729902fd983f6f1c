import type { Address, Time } from '../../../model';
import type { Posted } from '../../protocol/conversation/posted';

export interface ReadingFields {
  /** The read position: the HLC timestamp up to which the user has read. */
  readonly position: string;
  /** Whether the read position still has to be sent to the node. */
  readonly untold?: boolean | undefined;
  /** While the read position is `untold`, or is past an unseen text: the position that the node has. */
  readonly told?: string | undefined;
  /** The texts that were waiting for their keys when the user read past them, and since when. */
  readonly skipped?: readonly (Pick<Posted, 'id' | 'hlc'> & { readonly since: Time })[] | undefined;
  /** How far others have read. */
  readonly reads: { readonly [address: Address]: Reading };
  /**
   * The HLC timestamp of the user's message that all recipients had read while it was a group's last. The chat list
   * cannot derive that: it loads no ops, and a large group's `reads` are incomplete.
   */
  readonly readByAll?: string | undefined;
  /** How many stored messages after the read position are unread. */
  readonly unread: number;
  /** Whether the user, or the arrival of the history, has marked the chat as unread. The read position stays. */
  readonly markedUnread?: boolean | undefined;
  /** The node's unread count, which is shown until this device has fetched all unread messages. */
  readonly listedUnread?: ListedUnread | undefined;
  /** The HLC range that this device has shown as complete. A text that arrives within it is marked as late. */
  readonly shown?: { readonly from: string; readonly upTo: string } | undefined;
  /** The late texts before the read position that the user has not seen yet. */
  readonly late?: readonly Pick<Posted, 'id' | 'hlc'>[] | undefined;
  /** The newest messages that mentioned or answered the user while they were unread. */
  readonly mentions?: readonly Pick<Posted, 'author' | 'hlc'>[] | undefined;
}

export interface ListedUnread {
  readonly count: number;
  /** Whether the node's count has reached its cap. */
  readonly isCapped: boolean;
  /** The HLC range that the node has counted. The count is stale once the read position moves. */
  readonly after: string;
  readonly upTo: string;
}

export interface Reading {
  readonly position: string;
  /** When the reader reported this read position. */
  readonly time: Time;
}
