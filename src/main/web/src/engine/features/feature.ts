/** The engine's API for the feature modules in the registry. */
import type { ReadonlySignal } from '@preact/signals';
import type {
  Address,
  ChatId,
  Conversation,
  Message as ShownMessage,
  MessageId,
  Quote,
  Time,
  UserFeatures,
} from '../../model';
import type { Response, Text } from '../protocol/content';
import type { MessageView } from '../protocol/conversation/message-view';
import type { Message, Outgoing } from '../store/documents';
import type { Messages } from '../store/messages/messages';
import type { Status } from '../store/status';
import type { Audiences } from '../sync/e2ee/audiences';
import type { GrantWriter } from '../sync/e2ee/grant-writer';
import type { KeyStore } from '../sync/e2ee/key-store';
import type { Chats } from '../sync/chats';
import type { Groups } from '../sync/groups';
import type { Ingest } from '../sync/ingest';
import type { People } from '../sync/people';
import type { Session } from '../sync/session';

export interface FoundMessage {
  readonly message: Message | Outgoing;
  readonly view: MessageView;
}

/** Looks up quoted messages. Both functions are reactive. */
export interface QuoteSource {
  quote(id: MessageId): Quote;
  /** Whether the lookup on disk that `quote` has started is complete. */
  isLookedUp(id: MessageId): boolean;
}

/** A feature's access to the open chat. */
export interface ChatContext {
  readonly id: ChatId;
  readonly session: Session;
  readonly people: People;
  readonly groups: Groups;
  readonly messages: Messages;
  readonly quotes: QuoteSource;
  /** Finds a message on this device or in the outbox. */
  find(id: MessageId): Promise<FoundMessage | undefined>;
}

/** A feature's access to all of the user's chats. The functions that return no promise are reactive. */
export interface UserContext {
  readonly session: Session;
  readonly people: People;
  readonly chats: Chats;
  readonly audiences: Audiences;
  readonly isOutside: ReadonlySignal<boolean>;
  /** `watch` recomputes the calling signal at a time. */
  readonly clock: { watch(time: Time): void };
  readonly messages: Messages;
  /** What the user sees of a message, with its changes in the outbox; undefined if nothing. */
  readonly contents: {
    view(chat: ChatId, message: Message): MessageView | undefined;
    viewOfOutgoing(outgoing: Outgoing): MessageView;
    message(chat: ChatId, message: Message): ShownMessage | undefined;
  };
  readonly conversationOf: (chat: ChatId) => Conversation;
  /** Signs a message that bypasses the outbox. Returns a function that posts it, even from a closing tab. */
  readonly presign: (outgoing: Outgoing) => Promise<() => void>;
  readonly isAccepted: (chat: ChatId) => boolean;
}

export interface JobContext {
  readonly session: Session;
  readonly status: ReadonlySignal<Status>;
  readonly groups: Groups;
  readonly messages: Messages;
  readonly ingest: Ingest;
  readonly audiences: Audiences;
  readonly chatKeys: KeyStore;
  readonly grantWriter: GrantWriter;
  readonly isAccepted: (chat: ChatId) => boolean;
}

/** A feature's background job, which runs in the leader tab and returns a function that stops it. */
export type BackgroundJob = (context: JobContext, end: AbortSignal) => () => void;

/** A text to forward, and the responses that give the copy the state of its source. */
export interface Forwarded extends Pick<Text, 'text' | 'extensions'> {
  readonly responses: readonly Omit<Response, 'type' | 'target'>[];
}

/** Returns the current state of a feature's text for forwarding; undefined for any other text. */
export type Forwarder = (view: MessageView, now: Time) => Promise<Forwarded | undefined>;

/** Copies what a feature has in a group to the group that replaces it, except what the people `leftOut` have written. */
export type GroupCopier = (
  features: UserFeatures,
  from: ChatId,
  to: ChatId,
  leftOut: readonly Address[],
) => Promise<void>;
