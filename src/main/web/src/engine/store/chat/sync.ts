import type { MessageId, RefusedChange, Time } from '../../../model';

/** How far a chat is in sync with the node, and what the node has lost or refused. */
export interface SyncFields {
  /** In a group without history, a day before the user first joined. Earlier messages are not fetched. */
  readonly readableFrom?: Time | undefined;
  /** A counter that is incremented to force another sync of this chat within the same epoch. */
  readonly rechecks?: number | undefined;
  /** The cursor from which on the chat is in sync with the node. Valid for one sync round: see `history-state.ts`. */
  readonly synced?: { readonly round: string; readonly from: string } | undefined;
  /** The records that this device has failed to process in a sync round: see `unprocessed.ts`. */
  readonly unprocessed?: { readonly round: string; readonly ids: readonly string[] } | undefined;
  /** Set when the user has rejoined the group, and a re-upload is due that a non-member could not do. */
  readonly isHandBackDue?: true | undefined;
  /** The user's messages that the node has lost, and that are not re-uploaded yet. */
  readonly undelivered?: readonly MessageId[] | undefined;
  readonly refused?: RefusedChange;
}
