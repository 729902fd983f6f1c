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
  /** The high-water mark: all messages up to this HLC timestamp are deleted. */
  readonly upTo: string;
  /** Individual deleted messages after `upTo`, each as its HLC timestamp and author. */
  readonly also: readonly string[];
  /** When the user deleted the chat. */
  readonly time: Time;
}

interface Deleting {
  /** The fields that an undo restores. */
  readonly before: Omit<DeletionFields, 'deleting'> &
    DraftFields &
    Omit<ListFields, 'muted'> &
    Pick<ReadingFields, 'untold'>;
  /** The ids of the chat's messages in the outbox. They are not sent meanwhile. */
  readonly outgoing: readonly string[];
}
