import type { MessageId } from '../../../model';

/** Written together with the messages, and read by the job that publishes events. */
export interface PublicationFields {
  /** Whether the chat has ever had a text that can be amended, such as an event. Other chats need not be searched. */
  readonly hasAmendable?: true | undefined;
  /** The missing texts whose publications are unauthorized. An op that arrives later may authorize them. */
  readonly unauthorizedPublications?: readonly MessageId[] | undefined;
  /** The texts that were published after their delete, which a later member may therefore not get. */
  readonly publishedAfterDelete?: readonly MessageId[] | undefined;
}
