import type { Fetching } from './connection';
import type { Conversation } from './conversations';
import type { Message } from './messages';
import type { Person } from './people';
import type { Time } from './values';

/** Narrows a search. Without a text, the search lists all messages that pass it. */
export interface SearchFilter {
  readonly author?: Person | undefined;
  readonly chat?: Conversation | undefined;
  /** Only the messages that mention the user. */
  readonly mentions?: boolean | undefined;
}

export interface Found {
  readonly text: string;
  readonly filter: SearchFilter;
  readonly searching: boolean;
  readonly conversations: readonly Conversation[];
  /** Matching contacts whose dialog is not among `conversations`. */
  readonly people: readonly Person[];
  /** The matching messages, newest first. */
  readonly messages: readonly { readonly chat: Conversation; readonly message: Message }[];
  /** There are older matches than `messages`. */
  readonly capped?: boolean;
  /** If no message was found: the time of the oldest one on this device. */
  readonly since?: Time | undefined;
  /** Set if the searched chats have messages that this device has yet to fetch. The search is repeated then. */
  readonly unfetched?: Fetching | undefined;
}
