import type { ChatId, Time } from '../../../model';

/** How the user has organized a chat in the list. */
export interface ListFields {
  /** True if the chat is muted indefinitely, or the time at which the mute ends. */
  readonly muted: boolean | Time;
  /** When the user pinned the chat. */
  readonly pinned?: Time | undefined;
  readonly archived?: boolean | undefined;
  /**
   * The HLC timestamp of the newest message when the user archived the chat. It is kept when a later message unarchives
   * it.
   */
  readonly archivedUpTo?: string | undefined;
  /** The new group to which the user has moved on this device. Its offer then stays in force. */
  readonly followed?: ChatId | undefined;
}
