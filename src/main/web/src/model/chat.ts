import type { ReadonlySignal } from '@preact/signals';
import type { Replacement } from '../succession';
import type { Conversation } from './conversations';
import type { Draft, Written } from './drafts';
import type { Answer, ChatFeatures, ResponseNames } from './features';
import type { ChatFile } from './files';
import type { Member } from './groups';
import type { Message, Readers } from './messages';
import type { Person } from './people';
import type { Problem } from './problems';
import type { Found, SearchFilter } from './search';
import type { Address, ChatId, MessageId, Time } from './values';

export interface ReportOptions {
  /** Words the first line. It gets the author's profile name, since the user's nickname for them is private. */
  readonly heading: (author: string) => string;
  /** Whether the admins get copies of the message's files. The report then fails if one cannot be loaded. */
  readonly includesFiles?: boolean;
  /** The admins of the message's group who get the report too. */
  readonly groupAdmins?: readonly Address[];
}

/** The open conversation. It has separate signals, so that a new message is rendered without the others. */
export interface Chat {
  readonly id: ChatId;
  readonly conversation: ReadonlySignal<Conversation>;
  /** A window of at most 300 messages, oldest first. */
  readonly messages: ReadonlySignal<readonly Message[]>;
  readonly members: ReadonlySignal<readonly Member[]>;
  /** Those who have left the network, but would be members again if an admin added them to it. Not in `members`. */
  readonly departed: ReadonlySignal<readonly Member[]>;
  /** The group's description; empty if it has none. */
  readonly description: ReadonlySignal<string>;
  readonly features: ChatFeatures;
  /** The members with a successor account that the user, as an admin, can substitute for the old one. */
  readonly replacements: ReadonlySignal<readonly Replacement[]>;
  /**
   * Set if the group has no admin left, so that any member may start it again. `newAccounts` are the successors of
   * members who have left the network, and `awaited` the admins whose locked account has no successor yet.
   */
  readonly withoutAdmin: ReadonlySignal<
    { readonly newAccounts: readonly Replacement[]; readonly awaited: readonly Person[] } | undefined
  >;
  /**
   * Open decisions for an admin: dead links that are not revoked yet, or a former admin whose authority nobody can
   * terminate.
   */
  readonly housekeeping: ReadonlySignal<{ readonly isOverdue?: boolean; readonly departedSenior?: Person }>;
  /** Whether older messages can be loaded. `end`: neither the device nor the node has any. */
  readonly earlier: ReadonlySignal<'more' | 'loading' | 'end'>;
  /** Whether the window ends before the newest message. */
  readonly later: ReadonlySignal<boolean>;
  /** The others who are typing. Always empty without read receipts. */
  readonly typing: ReadonlySignal<readonly Person[]>;
  /** The first message that was unread when the conversation was opened, or when many came at once. */
  readonly firstUnread?: MessageId;
  /** The late messages before the read position that the user has not seen, oldest first. They count as unread. */
  readonly unseen: ReadonlySignal<readonly MessageId[]>;

  showEarlier(): Promise<void>;
  showLater(): Promise<void>;
  showNewest(): Promise<void>;
  /** Moves the window to a message on this device, such as a search result. */
  show(message: MessageId): Promise<void>;
  /**
   * Moves the window to a quoted message. If this device lacks it, earlier messages are fetched until it comes or
   * `signal` is aborted. `progress` is called before each request, with the time that was reached so far.
   */
  showQuoted(message: MessageId, signal: AbortSignal, progress: (reached?: Time) => void): Promise<QuoteOutcome>;
  /**
   * The id by which other devices know a message of the window. It differs for one that this device has sent, which
   * keeps its outbox id here. Undefined if the message is not sent, or belongs to the group that this one continues.
   */
  recordIdOf(message: MessageId): MessageId | undefined;
  /** Moves the window to the first unread message that mentions the user, and returns it. */
  showMention(): Promise<MessageId | undefined>;
  /** A file of a message, or its thumbnail. It is the same object each time, and fetches nothing by itself. */
  file(message: MessageId, index: number, part?: 'thumbnail'): ChatFile;
  /**
   * A page of the messages on this device that have a file of a kind, newest first. `media` are pictures and videos,
   * `files` documents and sounds with a name. It loads no files.
   */
  attachments(
    kind: 'media' | 'files' | 'voice',
    before?: MessageId,
  ): Promise<{ readonly messages: readonly Message[]; readonly more: boolean }>;
  /**
   * The messages on this device that have a picture or a video, oldest first, also outside the window: at most 1000
   * on each side of `around`. It loads no files.
   */
  photos(around: MessageId): Promise<readonly Message[]>;

  /** Like `Parley.search`, for the messages of this conversation. */
  search(text: string, filter?: SearchFilter): void;
  readonly found: ReadonlySignal<Found | undefined>;

  /**
   * Resolves when the message is stored on this device; its `delivery` shows the further progress. Its files are
   * encrypted and uploaded afterwards, and later texts do not wait for that.
   */
  send(message: Draft): Promise<MessageId>;
  /** By how many bytes a text is too long for one message; 0 if it fits. */
  excess(text: string): number;
  retry(message: MessageId): Promise<void>;
  /** Deletes a message of the user that failed, or whose file is still being sent. False if the message stays. */
  discard(message: MessageId): Promise<boolean>;

  /** Returns the actions that the user may currently take on a message. Reactive. */
  can(message: Message): { react: boolean; edit: boolean; delete: boolean; restore: boolean; forward: boolean };
  /**
   * Sets the user's reaction; an empty `emoji` removes it. Like all changes it is applied optimistically, even offline.
   */
  react(message: MessageId, emoji: string): Promise<void>;
  reactors(message: MessageId): Promise<readonly { person: Person; emoji: string }[]>;
  /** Replaces the user's response with the same kind and sub-key. Rejects if the message does not allow it. */
  respond(message: MessageId, answer: Answer): Promise<void>;
  edit(message: MessageId, to: Pick<Draft, 'text' | 'markdown' | 'mentions'>): Promise<void>;
  /** Deletes messages for everybody: the user's own, or as an admin those of others. */
  delete(messages: readonly MessageId[]): Promise<void>;
  /** Describes what `restore` would bring back. */
  restorable(message: MessageId): Promise<Restorable | undefined>;
  /**
   * Undoes a former admin's delete for everybody.
   * @param withOthers also restores `Restorable.others`
   */
  restore(message: MessageId, withOthers?: boolean): Promise<void>;
  /** Erases a message on the user's devices only. */
  deleteForMe(message: MessageId): Promise<void>;
  /** Sends a message's text to the network's admins, except its author, with a link by which they can purge it. */
  report(message: MessageId, options: ReportOptions): Promise<void>;
  /**
   * Sends a copy of a message to other chats, without its author. Rejects if its file cannot be loaded.
   * @param only the index of the one file to send, without the message's text
   */
  forward(message: MessageId, to: readonly ChatId[], only?: number): Promise<void>;
  /** Makes new messages disappear after so many seconds; 0 turns that off. In a group it needs an admin and a node. */
  setTimer(seconds: number): Promise<void>;
  /** The latest change that failed and was rolled back, until `dismissRefused`. */
  readonly refused: ReadonlySignal<RefusedChange | undefined>;
  dismissRefused(): void;

  /** Sends a typing indicator, and prepares the chat key. Call it on each keystroke. */
  typed(): void;
  /** What the user has typed so far, in any tab. */
  readonly draft: ReadonlySignal<Written>;
  saveDraft(draft: Written): void;
  /** Marks all messages up to this row as read. A request gets no read receipt before `people.accept`. */
  markRead(message: MessageId): void;
  /** Notes that some messages of `unseen` were on the screen. */
  markSeen(messages: readonly MessageId[]): void;
  /** Checks whether a sent message is replicated to a second node, and updates its `delivery`. Never rejects. */
  checkCopies(message: MessageId): Promise<Copies>;
  /** Who has read the user's sent message in a group. Undefined if it has no recipients. Reactive. */
  readersOf(message: MessageId): Readers | undefined;
  /**
   * Keeps the readers of a message up to date, by default those of the user's latest text. This polls the node, so call
   * the returned stop function as soon as they are not visible.
   */
  watchReaders(message?: MessageId): () => void;
}

/**
 * The result of a replication check. `missing`: the message has expired, or was lost with the node that accepted it.
 */
export type Copies = 'replicated' | 'missing' | 'unknown';

/**
 * The result of jumping to a quoted message. `unreadable`: it is stored, but cannot be shown. `gone`: the node does not
 * have it either. `further_back`: it was not reached yet, and another call continues.
 */
export type QuoteOutcome = 'shown' | 'unreadable' | 'gone' | 'further_back';

/**
 * A change that was rolled back. `delete` means an admin's; failed changes of the user's own messages appear in
 * `delivery`.
 */
export interface RefusedChange {
  readonly change: 'reaction' | 'timer' | 'edit' | 'delete' | 'restore' | keyof ResponseNames;
  readonly problem: Problem;
}

/** A message that a former admin has deleted. */
export interface Restorable {
  readonly text: string;
  /** The number of the chat's other restorable messages that the same account has deleted within a day of it. */
  readonly others: number;
}
