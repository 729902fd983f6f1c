import type { Time } from '../../../model';
import type { DraftFields } from './draft';
import type { ListFields } from './list';
import type { ReadingFields } from './reading';

/** The state of `features/deletions`, which deletes a chat from the device. */
export interface DeletionFields {
  /** The messages that the user has deleted. They are never stored again. */
  readonly deleted?: Deleted | undefined;
  /** Set until the deleted messages are erased. */
  readonly deleting?: Deleting | undefined;
  /** The chat was deleted, and nothing new has happened in it since. */
  readonly unlisted?: boolean | undefined;
}

export interface Deleted {
  /** All messages up to this hlc. */
  readonly upTo: string;
  /** Single messages with later stamps, each as its hlc and author. */
  readonly also: readonly string[];
  /** When the user deleted them. */
  readonly time: Time;
}

export interface Deleting {
  /** What an undo restores. */
  readonly before: Omit<DeletionFields, 'deleting'> &
    DraftFields &
    Omit<ListFields, 'muted'> &
    Pick<ReadingFields, 'untold'>;
  /** The ids of the chat's messages in the outbox. They are not sent meanwhile. */
  readonly outgoing: readonly string[];
}
