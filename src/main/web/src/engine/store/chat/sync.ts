import type { MessageId, RefusedChange, Time } from '../../../model';

/** How far a chat is in sync with the node, and what the node has lost or refused. */
export interface SyncFields {
  /** In a group without history, a day before the user first joined. Earlier messages are not fetched. */
  readonly readableFrom?: Time | undefined;
  /** Counts the reasons to compare this chat with the node again, apart from a new epoch. */
  readonly rechecks?: number | undefined;
  /** This device has all that the node lists from a cursor on. That holds for one round: see `history-state.ts`. */
  readonly synced?: { readonly round: string; readonly from: string } | undefined;
  /** The user is back in the group. While she was out, she could not hand back what the node may have lost. */
  readonly isHandBackDue?: true | undefined;
  /** The user's messages that the node has lost, and has not taken back yet. */
  readonly undelivered?: readonly MessageId[] | undefined;
  readonly refused?: RefusedChange;
}
