/**
 * The interface between the UI and the engine: signals to show, and functions to call. The engine has no HTML and no
 * translations, so it returns only codes, numbers and texts that users wrote.
 */
import type { ReadonlySignal } from '@preact/signals';
import type { Admin, Colleagues, Joining, Links, ListedGroups, Network } from './network';
import type { LostDevice, NewAccount, Replacement } from './succession';
import type { Operator } from './operator';

export type { NewAccount, Replacement };

/** `0x` and 40 lowercase hex digits. */
export type Address = string;
/** 64 lowercase hex digits. */
export type ChatId = string;
/** 64 lowercase hex digits. The id does not change when the message is sent. */
export type MessageId = string;
/** Unix milliseconds. */
export type Time = number;

/** A `data:` URL of the small picture of a person or group. Its header has been checked. */
export type PictureUrl = string;

export interface Parley {
  /**
   * `welcome`: there is no account yet. `locked`: `account.unlock` needs the passphrase. `removed`: all data was
   * deleted.
   */
  readonly phase: ReadonlySignal<'loading' | 'welcome' | 'locked' | 'ready' | 'removed' | 'failed'>;
  readonly me: ReadonlySignal<Me | undefined>;
  readonly connection: ReadonlySignal<Connection>;
  /** Who may use the node. It is known in every phase, once the node has answered. */
  readonly access: ReadonlySignal<Access | undefined>;
  /** For a visitor without an account: the node's new base URL, if the page is at a former one. */
  readonly newUrl: ReadonlySignal<string | undefined>;
  /** Set at a private node, once the user is in its network. It is kept on the device. */
  readonly network: ReadonlySignal<Network | undefined>;
  /** Without archived ones. Pinned ones come first, in the order of pinning; then the latest activity. */
  readonly conversations: ReadonlySignal<readonly Conversation[]>;
  /** True after signing in, until the server's list of chats has arrived. An empty list means nothing then. */
  readonly isLoadingChats: ReadonlySignal<boolean>;
  /** Latest activity first. */
  readonly archived: ReadonlySignal<readonly Conversation[]>;
  /** Conversations that strangers began and the user has neither accepted nor blocked. They cause no notifications. */
  readonly requests: ReadonlySignal<readonly Conversation[]>;
  /**
   * People with an accepted dialog, and the members of the accepted groups (not channels) that the user is in. Sorted by
   * name, without the user and blocked people.
   */
  readonly contacts: ReadonlySignal<readonly Person[]>;
  readonly blocked: ReadonlySignal<readonly Person[]>;
  /** Groups to which a blocked person has added the user, until the user accepts them. */
  readonly hidden: ReadonlySignal<readonly Conversation[]>;
  readonly opened: ReadonlySignal<Chat | undefined>;
  readonly found: ReadonlySignal<Found | undefined>;
  readonly backfill: Backfill;
  readonly settings: ReadonlySignal<Settings>;
  /** Current problems that concern the whole page, at most one for each code. */
  readonly problems: ReadonlySignal<readonly Problem[]>;

  /** Loads a newer version of the page; undefined if none is ready. */
  readonly update: ReadonlySignal<(() => void) | undefined>;

  readonly account: Account;
  readonly chats: Chats;
  readonly devices: Devices;
  readonly files: Files;
  readonly people: People;
  readonly groups: Groups;
  readonly joining: Joining;
  readonly links: Links;
  readonly listed: ListedGroups;
  readonly colleagues: Colleagues;
  readonly lostDevice: LostDevice;
  /** The private network as its admins see it. */
  admin(): Promise<Admin>;
  /** The node as its operators see it. */
  operate(): Promise<Operator>;

  open(chat: ChatId): Promise<void>;
  close(): void;
  /**
   * Searches names, titles and messages on this device; with a filter, only messages. The answer is `found`. An empty
   * text without a filter ends the search.
   */
  search(text: string, filter?: SearchFilter): void;
  change(settings: Partial<Settings>): void;
  /** Turns notifications on or off for the time when no page is open; `me.push` is set while they are on. */
  setPush(on: boolean): Promise<void>;
  /**
   * Calls `listener` for each incoming live message, only in the tab that should announce it. Not for
   * requests. For a muted chat only while it is open, or if the message mentions the user.
   */
  onArrival(listener: (arrival: Arrival) => void): () => void;
  /** Calls `listener` for messages that were edited, deleted or have disappeared, so that their notifications can go. */
  onOutdated(listener: (chat: ChatId, messages: readonly MessageId[]) => void): () => void;
  /**
   * Resolves when this tab has no background work, request, received event or send in progress. Work that waits for a
   * timer, such as the next attempt, does not count.
   */
  idle(): Promise<void>;
  /** The engine's state for a bug report. */
  diagnostics(): Diagnostics;
}

/** Only codes and numbers: no texts, names, keys or addresses. */
export interface Diagnostics extends Pick<Connection, 'state' | 'catchingUp' | 'origin'> {
  /** The node's version, once it has answered. */
  readonly version?: string;
  readonly phase: Parley['phase']['value'];
  readonly problems: readonly Problem['code'][];
}

/** `local`: everybody on the node's machine. `private`: the people of its network. `open`: everybody. */
export type Access = 'local' | 'private' | 'open';

/** Why a link does not let the user in. */
export type LinkEnd =
  'expired' | 'used_up' | 'revoked' | 'inviter_left' | 'removed' | 'group_full' | 'members_only' | 'too_many_waiting';

/** The error with which the engine's functions reject. */
export class Refusal extends Error {
  constructor(readonly problem: Problem) {
    super(problem.code);
    this.name = 'Refusal';
  }
}

export type Problem =
  /** A defect of the page. It has been reported. */
  | { readonly code: 'unexpected' }
  /** The device's clock is off by `ms`; positive if it is slow. */
  | { readonly code: 'clock'; readonly ms: number }
  /** The node is busy. The engine retries by itself at `until`. */
  | { readonly code: 'busy'; readonly until: Time }
  | {
      readonly code:
        | 'offline'
        | 'node_unavailable'
        | 'node_full'
        | 'not_member'
        | 'not_admin'
        | 'senior_admin'
        | 'group_changed'
        | 'group_busy'
        | 'group_frozen';
    }
  /** The browser has no room for more. The engine goes on by itself when it has. */
  | { readonly code: 'storage_full' }
  /** The other user of the dialog is out of the network. */
  | { readonly code: 'no_reader' }
  | { readonly code: 'too_long'; readonly bytes: number; readonly limit: number }
  /** The other user of the dialog has published no key. */
  | { readonly code: 'no_key'; readonly person: Person }
  /** `group_full`: a group may not grow beyond `limit` members. `too_many`: it has more than can be encrypted for. */
  | { readonly code: 'group_full' | 'too_many'; readonly limit: number }
  /** The user's encryption keys were replaced on another device: `account.useWords` or `account.resetEncryptionKey`. */
  | { readonly code: 'keys_replaced'; readonly time: Time }
  /**
   * The node has no encryption key of the user, or hides it. `account.resetEncryptionKey` announces this device's key.
   */
  | { readonly code: 'keys_unknown' }
  /** This group has more ops than the page can resolve, or they are too complex. */
  | { readonly code: 'group_too_large' }
  /** The node withholds some ops of this group. */
  | { readonly code: 'node_withholds'; readonly chat: ChatId }
  /** Secrets can be entered only over HTTPS or on this machine. */
  | { readonly code: 'exposed' }
  /** `limit` is in bytes. `names` are those of the files, if they are known. */
  /** `isVideo`: the page has tried to make a video among them smaller. */
  | {
      readonly code: 'file_too_large';
      readonly limit: number;
      readonly names?: readonly string[];
      readonly isVideo?: boolean;
    }
  | { readonly code: 'too_many_files'; readonly limit: number }
  | { readonly code: 'file_unreadable' }
  | { readonly code: 'archive_damaged' | 'archive_no_space' | 'archive_outdated' }
  /** The page was closed before a file was encrypted, or the browser has deleted it before it was sent. */
  | { readonly code: 'file_lost' }
  /** A file cannot be loaded or kept, for the reasons that `FileState` has. */
  | { readonly code: 'file_gone' | 'file_damaged' | 'file_no_space' }
  /**
   * In order: the browser forbids notifications, its push service failed, the node does not know that service, or the
   * node's limit is reached.
   */
  | { readonly code: 'push_forbidden' | 'push_failed' | 'push_unknown' | 'push_full' }
  /** A recovery word is not in the list of words. Positions count from 1. */
  | { readonly code: 'word_unknown'; readonly position: number; readonly suggestions: readonly string[] }
  | { readonly code: 'word_differs'; readonly position: number }
  | { readonly code: 'word_count'; readonly count: number }
  | { readonly code: 'words_checksum' | 'words_no_account' | 'words_replaced' }
  /** `passkey_wrong`: it does not give the words of the account that is open. */
  | { readonly code: 'passkey_no_account' | 'passkey_replaced' | 'passkey_wrong' }
  | { readonly code: 'wrong_passphrase' | 'wrong_words' | 'not_a_copy' | 'storage_failed' }
  /**
   * Linking a device failed. `code_used_twice`: a second request or another message came. `code_declined`: the old
   * device gave no keys.
   */
  | { readonly code: 'not_a_code' | 'code_expired' | 'code_used_twice' | 'code_declined' }
  /** A key file or another device has the key of a different user than this browser. */
  | { readonly code: 'other_user'; readonly address: Address }
  /** This browser has the account that wants to move here, but with another encryption secret. */
  | { readonly code: 'other_secret' }
  /** The link is damaged, the node does not know it, or the node's answer does not match it. */
  | { readonly code: 'link_invalid' }
  /** `ask` is the link's maker. */
  | { readonly code: 'link_ended'; readonly reason: LinkEnd; readonly ask?: Person }
  /** The link is for a node, not for a person. */
  | { readonly code: 'link_for_node' }
  /**
   * This account is not in the node's private network. Its history stays readable. `removed`: the node says that it was
   * removed or has left. `replaced`: a new account has taken its place. `lost`: the node has served it before, and has
   * lost its join. `waiting`: no admin has approved it yet.
   */
  | {
      readonly code: 'not_invited';
      readonly removed?: boolean;
      readonly replaced?: boolean;
      readonly lost?: boolean;
      readonly waiting?: boolean;
    }
  /** An admin has removed the user from this listed group. */
  | { readonly code: 'banned' }
  /** The user has created listed groups, or joined this one, too often today. */
  | { readonly code: 'daily_limit' }
  /** At most `limit` listed groups can be for everyone. */
  | { readonly code: 'too_many_for_everyone'; readonly limit: number }
  /** The account is less than a day old as a successor, so only an admin can replace it. */
  | { readonly code: 'replaced_today' }
  /** The node itself is no longer in its private network. */
  | { readonly code: 'node_removed' }
  /** The node is not of the private network that this device has joined. */
  | { readonly code: 'other_network' }
  /** The action would keep `count` joins for good: ask, and call again with `confirmed`. */
  | { readonly code: 'many_joins'; readonly count: number }
  /** The user stores more than `limit` bytes on the nodes, so large messages are refused. */
  | { readonly code: 'quota_exceeded'; readonly limit: number }
  /** The node has little free disk space, so large messages are refused. */
  | { readonly code: 'disk_low' }
  /** `reason` is the node's error code, for which the page may have its own text. */
  | { readonly code: 'refused'; readonly detail: string; readonly requestId?: string; readonly reason?: string };

export interface Me {
  readonly address: Address;
  readonly name: string;
  readonly picture?: PictureUrl;
  /** Set if a passkey gives the recovery words. */
  readonly passkey?: OwnPasskey;
  readonly locked: boolean;
  /** False while the user should write down recovery words: those that this device has, and an admin's in any case. */
  readonly saved: boolean;
  /** Why the user should write them down now: others have answered, or the browser may delete its data. */
  readonly copyDue?: 'answered' | 'may_forget';
  /** Set while a lost device is being locked out, and after that or a former member's return until `LostDevice.dismiss`. */
  readonly lockOut?: 'running' | 'done' | 'returned';
  /** The id of this browser's push subscription at the node; undefined if push is off. */
  readonly push?: string | undefined;
  /** The user's invitation: a link, or only the address if the link would point to localhost. */
  readonly invitation: string;
}

export interface OwnPasskey {
  /** The credential id, in base64. */
  readonly id: string;
  /** Whether the user has typed its words back on this device. */
  readonly areWordsSaved: boolean;
}

/** A passkey, after the user has unlocked it. */
export interface UnlockedPasskey {
  readonly id: string;
  /** The result of its PRF. */
  readonly secret: Uint8Array;
  /** Whether it outlives this device, as in the keychain of Apple or Google. */
  readonly isBackedUp: boolean;
}

export interface Connection {
  readonly state: 'connecting' | 'live' | 'offline';
  /** The number of nodes known to have the same messages, including this node. */
  readonly nodes: number;
  /** The node is still fetching messages of its network. */
  readonly catchingUp: boolean;
  /** For how many days the node says that it keeps messages; absent if for ever, or if it has not answered yet. */
  readonly messageDays?: number;
  /** `exposed`: plain HTTP from another machine, where others in the network can take the key. */
  readonly origin: 'this_machine' | 'https' | 'exposed';
  /** Set while the page uses another node than its own, or is at a former URL of its own. */
  readonly elsewhere?: Elsewhere | undefined;
}

export interface Elsewhere {
  /** The base URLs of the node in use, and of the one that has served the page. */
  readonly url: string;
  readonly home: string;
  /** Only then is the user urged to move. A mere outage could be the work of the node that would get the user's keys. */
  readonly isHomeRemoved: boolean;
  /** Whether `url` is the new address of the page's own node. Then the user is asked to move too. */
  readonly isNewUrl: boolean;
  /** Set if `parley web` serves the page. Then no move is offered. */
  readonly isSelfHosted?: boolean;
}

export interface Person {
  readonly address: Address;
  /**
   * The person's chosen name, without characters that could hide or reverse text. Empty if it is unknown, if it imitates
   * a word of the page (such as "You"), an address or a tag, or if the person is blocked.
   */
  readonly name: string;
  /** Set if `name` is the user's own name for the person: the name that the person has chosen, which may be empty. */
  readonly profileName?: string;
  /** It is the user. The dialog with this person is the Note to self. */
  readonly isMe?: true;
  /**
   * Four or more decimal digits that derive from the address, to be shown beside the name. All people whose names look
   * alike have one, and their tags differ.
   */
  readonly tag?: string;
  /** Absent for strangers and blocked people. */
  readonly picture?: PictureUrl;
  /** It says that it is a program. */
  readonly bot?: true;
  /** When the user has compared the safety number. */
  readonly verified?: Time;
  readonly blocked?: true;
  /** Not in the private network. It is checked for the open dialog, and by `Colleagues.checkDepartures`. */
  readonly outside?: true;
  /** The person has lost this account. It is never verified. */
  readonly replaced?: true;
}

export type Role = 'member' | 'admin';

export interface Conversation {
  readonly id: ChatId;
  readonly kind: 'dialog' | 'group' | 'channel';
  /** The other user of a dialog. */
  readonly peer?: Person;
  /** The title of a group or channel, sanitized like a name. */
  readonly title: string;
  /** Of a group or channel that is no request. */
  readonly picture?: PictureUrl;
  /** The others who are typing; absent if nobody is. */
  readonly typing?: readonly Person[];
  /** The user's own role in a group or channel, absent after leaving it. */
  readonly role?: Role;
  /** The group is open to all people of the private network. */
  readonly listed?: true;
  /** The user has a new account, which no admin of this group has added yet. */
  readonly awaitsAdmin?: true;
  /** The server has lost that the user joined this group. Messages wait until it knows that again. */
  readonly joinLost?: true;
  /** Set in a dialog until the user has accepted the peer's new account. */
  readonly newAccount?: NewAccount;
  /** Set in a dialog of a replaced account: the dialog that shows it, and in which the user writes now. */
  readonly continuedIn?: ChatId;
  /** In a group, a member whose new account waits for the user to add it. A later message ends this. */
  readonly returning?: Person;
  readonly last?: Line;
  readonly time: Time;
  readonly unread: number;
  /** There are more than `unread`. */
  readonly unreadCapped: boolean;
  /** The user has marked it as unread, and has not opened it since. */
  readonly markedUnread?: boolean;
  /** An unread message mentions the user. */
  readonly mentioned: boolean;
  /** After how many seconds new messages disappear; 0 if they stay. */
  readonly timer: number;
  /** Whether new members see earlier messages. */
  readonly history: boolean;
  readonly encryption: Encryption;
  readonly pinned: boolean;
  readonly archived: boolean;
  /** Turns false by itself at `mutedUntil`. */
  readonly muted: boolean;
  /** Set while it is muted; `Infinity` for always. */
  readonly mutedUntil?: Time;
  readonly draft: string;
  readonly draftMentions?: readonly DraftMention[];
}

/** A conversation's last message, shortened for the list. In a group without one to show, how the user joined. */
export interface Line {
  readonly author: Person;
  readonly own: boolean;
  readonly content: Content;
  readonly time: Time;
  /** Set only for the user's own message. */
  readonly delivery?: Delivery;
}

/** One of the user's devices, as it describes itself. */
export interface OwnDevice {
  readonly id: string;
  readonly name: string;
  readonly added: Time;
  /** Up to a day before it was last connected. */
  readonly seen: Time;
  readonly isThis: boolean;
  /** It has logged in after this device, and the user has not dismissed that here. */
  readonly isNew: boolean;
}

export interface Devices {
  /** This device first, then the one that was seen last. Empty for a moment after the start. */
  readonly all: ReadonlySignal<readonly OwnDevice[]>;
  /** Renames this device. */
  rename(name: string): Promise<void>;
  /** Takes another device off the list until it connects again. This locks nobody out. */
  forget(id: string): Promise<void>;
  /** Ends `isNew`. */
  dismiss(id: string): Promise<void>;
  readonly transfers: ReadonlySignal<readonly HistoryTransfer[]>;
  /** Stops a transfer if it still runs, and takes it off the list. */
  endTransfer(id: string): Promise<void>;
  /** It stays after the page has deleted itself. */
  readonly move: ReadonlySignal<Move | undefined>;
}

/** The account on its way to the page of another node. */
export interface Move {
  /** Of its transfer. */
  readonly id: string;
  /** The base URL of that node. */
  readonly to: string;
  /** `words` and `unsent`: only this page has recovery words or messages. `ready`: it can be deleted. */
  readonly step: 'copying' | 'words' | 'unsent' | 'ready';
}

/** `no_space`: the node has no room for it. `expired`: it made no progress for a week. */
export type TransferOutcome = 'done' | 'stopped' | 'no_space' | 'damaged' | 'expired';

/** The history on its way to a device that was just linked. */
export interface HistoryTransfer {
  readonly id: string;
  /** Which of the two devices this one is. */
  readonly role: 'old' | 'new';
  /** From 0 to 1. */
  readonly share: number;
  /** Absent while it runs. */
  readonly outcome?: TransferOutcome | undefined;
}

/** Organizes the list of conversations, on all of the user's devices. */
/** What an exported page says, in the user's language. */
export type ExportWords = Readonly<
  Record<'title' | 'locale' | 'unknown' | 'edited' | 'forwarded' | 'deleted' | 'reply', string>
>;

export interface Chats {
  /** The texts of a chat on this device, without those that disappear. */
  exportPage(chat: ChatId, words: ExportWords): Promise<Blob>;
  exportJson(chat: ChatId): Promise<Blob>;
  /** Pinning also takes a chat out of the archive. */
  pin(chat: ChatId, pinned: boolean): void;
  /** Archiving also unpins. A new message takes a chat out of the archive, unless it is muted. */
  archive(chat: ChatId, archived: boolean): void;
  /** @param until 0 unmutes, `Infinity` is always */
  mute(chat: ChatId, until: Time): void;
  /** Marks all messages as read. */
  markRead(chat: ChatId): void;
  /** Marks a chat on all the user's devices, until it is opened or marked as read. Others are not told. */
  markUnread(chat: ChatId): void;
  /** Hides a chat from the lists and the search at once. A new message brings it back, without the older ones. */
  delete(chat: ChatId): Deletion;
}

/** Call exactly one of the two. If the page closes before that, the deletion is completed at a later start. */
export interface Deletion {
  undo(): void;
  /** Erases the chat's messages and files from this device, and then from the user's others. */
  commit(): Promise<void>;
}

export type Encryption =
  /** In a group, `without` are the members who have no key, and cannot read it yet. */
  | { readonly state: 'encrypted'; readonly without: readonly Person[] }
  /** Not known before the node has answered for the first time. */
  | { readonly state: 'unknown' }
  /** The other user of a dialog has no key. Messages wait until there is one. */
  | { readonly state: 'no_key' };

/** The open conversation. It has separate signals, so that a new message is rendered without the others. */
export interface Chat {
  readonly id: ChatId;
  readonly conversation: ReadonlySignal<Conversation>;
  /** A window of at most 300 messages, oldest first. */
  readonly messages: ReadonlySignal<readonly Message[]>;
  readonly members: ReadonlySignal<readonly Member[]>;
  /** Of a group; empty if it has none. */
  readonly description: ReadonlySignal<string>;
  /**
   * The pinned messages of a group, the newest pin first, without those that are gone or unreadable. One without an
   * author is not on this device yet: `showQuoted` fetches it.
   */
  readonly pins: ReadonlySignal<readonly PinnedQuote[]>;
  /** The members whose new account the user, as an admin, can put in the place of the old one. */
  readonly replacements: ReadonlySignal<readonly Replacement[]>;
  /**
   * Set if nobody can manage the group any more, so that a member has to recreate it. `newAccounts` are those of members
   * who are out.
   */
  readonly withoutAdmin: ReadonlySignal<{ readonly newAccounts: readonly Replacement[] } | undefined>;
  /** What an admin should decide: old links that are not revoked yet, or a former admin whom nobody can shut out. */
  readonly housekeeping: ReadonlySignal<{ readonly isOverdue?: boolean; readonly departedSenior?: Person }>;
  /** `end`: the device and the node have nothing earlier. */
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
  /** Retries a failed message. */
  retry(message: MessageId): Promise<void>;
  /** Deletes a message of the user that failed, or whose file is still being sent. False if the message stays. */
  discard(message: MessageId): Promise<boolean>;

  /** What the user may do with a message now. It reads signals, so it is reactive. */
  can(message: Message): { react: boolean; edit: boolean; delete: boolean; forward: boolean };
  /** Sets the user's reaction; an empty `emoji` takes it back. Like all changes it shows at once, also offline. */
  react(message: MessageId, emoji: string): Promise<void>;
  /** Who has reacted to a message, and how. */
  reactors(message: MessageId): Promise<readonly { person: Person; emoji: string }[]>;
  /** Sets the user's vote in a poll: the indexes of the chosen options. None takes it back. */
  vote(message: MessageId, options: readonly number[]): Promise<void>;
  voters(message: MessageId): Promise<Voters | undefined>;
  /** An event as an iCalendar file; undefined if the message is gone. */
  calendarFile(message: MessageId): Promise<Blob | undefined>;
  edit(message: MessageId, to: Pick<Draft, 'text' | 'markdown' | 'mentions'>): Promise<void>;
  /** Deletes messages for everybody: the user's own, or as an admin those of others. */
  delete(messages: readonly MessageId[]): Promise<void>;
  /** Sends a copy of a message to other chats, without its author. Rejects if its file cannot be loaded. */
  forward(message: MessageId, to: readonly ChatId[]): Promise<void>;
  /** Pins a sent message for everybody, or unpins it. It needs an admin and a node. A sixth pin replaces the oldest. */
  pin(message: MessageId, isPinned: boolean): Promise<void>;
  /** Makes new messages disappear after so many seconds; 0 turns that off. In a group it needs an admin and a node. */
  setTimer(seconds: number): Promise<void>;
  /** The latest change that could not be sent and was taken back, until `dismissRefused`. */
  readonly refused: ReadonlySignal<RefusedChange | undefined>;
  dismissRefused(): void;

  /** Tells the others that the user is typing, and prepares the send. Call it for each keystroke. */
  typed(): void;
  saveDraft(text: string, mentions?: readonly DraftMention[]): void;
  /** Marks all messages up to this row as read. A request gets no read receipt before `people.accept`. */
  markRead(message: MessageId): void;
  /** Notes that some messages of `unseen` were on the screen. */
  markSeen(messages: readonly MessageId[]): void;
  /** Asks whether a second node has a sent message of the user. If so, its `delivery` says it. Never fails. */
  checkCopies(message: MessageId): Promise<Copies>;
  /** Asks who in a group has read how far. Before that, the readers in a `delivery` are only some. Never fails. */
  askReaders(): Promise<void>;
}

/** A message is `missing` if the node does not have it: it has expired, or was lost with the node that took it. */
export type Copies = 'replicated' | 'missing' | 'unknown';

export interface Draft {
  /** May be empty if there is a file. */
  readonly text: string;
  readonly markdown?: boolean;
  readonly mentions?: readonly DraftMention[];
  /** At most 32. */
  readonly files?: readonly NewFile[];
  readonly replyTo?: MessageId;
  /** It takes the place of the text. */
  readonly poll?: Poll;
}

export interface Poll {
  /** Like each option, it is one line of 1 to 600 bytes. */
  readonly question: string;
  /** 2 to 12. Those of an event stand for yes, maybe and no, whatever their words are. */
  readonly options: readonly string[];
  /** Whether a vote may choose more than one. */
  readonly several: boolean;
  readonly event?: PollEvent;
}

export interface PollEvent {
  readonly start: Time;
  /** 0 if it has no end. */
  readonly minutes: number;
}

export interface VoteCounts {
  /** For each option. */
  readonly counts: readonly number[];
  /** The indexes of the options that the user has chosen. */
  readonly own: readonly number[];
  /** How many people have voted. */
  readonly people: number;
}

/** For each option of a poll, who has chosen it. It changes while their names are fetched. */
export type Voters = ReadonlySignal<readonly (readonly Person[])[]>;

/** In UTF-16 indexes of the draft's text; `@all` has no address. */
export interface DraftMention {
  readonly start: number;
  readonly end: number;
  readonly address?: Address;
}

/** A file attached to a message. */
export interface Attachment {
  /** Without paths, and without characters that could hide or reverse text. May be empty. */
  readonly name: string;
  /** In bytes. */
  readonly size: number;
  /** Of a picture or a video; 0 for other files. Like the following fields, it is only the author's claim. */
  readonly width: number;
  readonly height: number;
  /** The duration of a video or a sound, 1 if it is unknown; 0 for other files. */
  readonly milliseconds: number;
  /** At most 32 bytes in base64: a ThumbHash, or the levels of a sound. May be empty. */
  readonly preview: string;
  /** A small copy of a picture, or a frame of a video, which stands in for it until the user opens it. */
  readonly thumbnail?: { readonly size: number };
}

export interface NewFile extends Omit<Attachment, 'size' | 'thumbnail'> {
  readonly blob: Blob;
  /** It is left out if it has more than `MAX_THUMBNAIL_BYTES`. */
  readonly thumbnail?: Blob | undefined;
}

/**
 * What a file is by its bytes. A file of the kind `other` must only be saved: if opened, it would run with this page's
 * origin.
 */
export interface Format {
  readonly kind: 'picture' | 'playable' | 'other';
  /** A MIME type. */
  readonly type: string;
  /** Of a picture. */
  readonly width?: number;
  readonly height?: number;
}

export type FileState =
  /** It is not loaded. `stored`: all of it is on this device, so loading needs no connection. */
  | { readonly state: 'absent'; readonly stored: boolean }
  /** In bytes. `arriving`: the node does not have the next piece yet. */
  | { readonly state: 'loading' | 'arriving'; readonly done: number; readonly of: number }
  | { readonly state: 'here'; readonly file: Blob; readonly format: Format }
  /** `gone`: the nodes no longer keep it. `no_space`: the browser's storage is full. */
  | { readonly state: 'failed'; readonly reason: 'gone' | 'damaged' | 'offline' | 'no_space' };

/** One file of a message. */
export interface ChatFile {
  readonly state: ReadonlySignal<FileState>;
  /** Loads the whole file, without the pieces that the device has. It also retries after a failure. */
  load(): void;
  /** Stops loading. The state is `absent` again. */
  cancel(): void;
  /** Fetches only the first piece. Show a picture only by the format in `state`, which has seen all of it. */
  format(): Promise<Format>;
  /** The bytes from `from` to before `to`, or to the end. Fetches only their pieces. Rejects with a `Refusal`. */
  read(from: number, to: number): Promise<Uint8Array>;
}

/** The files on this device. */
export interface Files {
  /** The size in bytes of the largest file that can be sent. */
  readonly largest: ReadonlySignal<number>;
  /** For how many days the nodes keep files, which may be infinite; undefined if the node has not said it yet. */
  readonly days: ReadonlySignal<number | undefined>;
  /**
   * The bytes that files take, without those that are not sent yet. The largest chat comes first. `expired` is the part
   * that is older than `days`, and so cannot be loaded again.
   */
  usage(): Promise<{
    readonly total: number;
    readonly chats: readonly { readonly chat: ChatId; readonly bytes: number; readonly expired: number }[];
  }>;
  /** Deletes the files of a chat, or of all chats. They can be loaded again while the nodes keep them. */
  clear(chat?: ChatId): Promise<void>;
  /** The user's largest messages with files that the nodes still keep and the user may delete, the largest first. */
  sent(): Promise<readonly SentFiles[]>;
}

/** The files of one message of the user. */
export interface SentFiles {
  readonly id: MessageId;
  readonly chat: Conversation;
  readonly time: Time;
  readonly files: readonly Attachment[];
  /** In bytes, with the thumbnails. */
  readonly size: number;
  /** Deletes the message for everybody, which frees that much of the quota. */
  delete(): Promise<void>;
}

export interface Message {
  readonly id: MessageId;
  readonly author: Person;
  readonly own: boolean;
  readonly time: Time;
  readonly content: Content;
  readonly encrypted: boolean;
  /** Set only for the user's own messages. */
  readonly delivery?: Delivery;
  /** It arrived after this device had shown its part of the conversation without it. */
  readonly late?: true;
  /** When it was last edited. */
  readonly edited?: Time;
  /** At most 20, the most used first. */
  readonly reactions?: readonly Reaction[];
  /** Set for a poll. */
  readonly votes?: VoteCounts;
  /** When it is erased from this device. */
  readonly disappears?: Time;
}

/** `delete` is that of an admin; the user's own messages show their failed changes in `delivery`. */
export interface RefusedChange {
  readonly change: 'reaction' | 'vote' | 'timer' | 'delete';
  readonly problem: Problem;
}

export interface Reaction {
  readonly emoji: string;
  readonly count: number;
  /** The user is among those who chose it. */
  readonly own: boolean;
}

/** A part of a text that names somebody, in UTF-16 indexes. */
export interface Mention {
  readonly start: number;
  readonly end: number;
  /** Absent for `@all`. */
  readonly person?: Person;
  /** It names the user, or everybody. */
  readonly me: boolean;
}

export type Content =
  | {
      readonly type: 'text';
      readonly text: string;
      readonly replyTo?: Quote;
      readonly files?: readonly Attachment[];
      readonly markdown?: true;
      readonly mentions?: readonly Mention[];
      readonly forwarded?: true;
      /** The text has its question and its options too. */
      readonly poll?: Poll;
    }
  /** The author has deleted the message, or `admin` has. */
  | { readonly type: 'deleted'; readonly admin?: Person }
  /** The author has set the timer for disappearing messages; 0 turns it off. */
  | { readonly type: 'timer'; readonly seconds: number }
  /** The author wrote a message here that this device cannot get. */
  | { readonly type: 'missing' }
  /** Messages of this period had expired before this device could fetch them, if there were any. */
  | ({ readonly type: 'expired' } & Period)
  /** It is undecrypted. `waiting`: another member's device may still give its key. */
  | { readonly type: 'closed'; readonly reason: 'waiting' | 'unavailable' | 'newer_version' | 'damaged' }
  /** The author has decided whether new members see earlier messages. */
  | { readonly type: 'history'; readonly isOn: boolean }
  /** The author has replaced their encryption key. */
  | { readonly type: 'reset' }
  /** The author says that the group continues as another group. */
  | { readonly type: 'moved'; readonly to: ChatId }
  /**
   * A membership change. `whom` is absent if it concerns the author. `joined`: the author came by a link, and `whom` is
   * its maker; it is absent in a listed group. `gained_access` and `lost_access`: the author has become a reader, or is
   * none any more, without an add or a removal by a person.
   */
  | {
      readonly type: 'member';
      readonly change:
        | 'created'
        | 'added'
        | 'joined'
        | 'removed'
        | 'left'
        | 'made_admin'
        | 'made_member'
        | 'gained_access'
        | 'lost_access';
      readonly whom?: Person;
    }
  | { readonly type: 'title'; readonly title: string }
  /** The author has changed the group's description, or its pinned messages. */
  | { readonly type: 'description' | 'pins' }
  /** The author has changed or removed the group's picture. */
  | { readonly type: 'picture'; readonly removed: boolean }
  /** The author has a new account. In a group, `addedBy` has put it in the place of the old one. */
  | { readonly type: 'new_account'; readonly confirmedBy?: Person; readonly addedBy?: Person }
  /** The person has changed their name. */
  | { readonly type: 'renamed'; readonly from: string; readonly to: string };

export interface Quote {
  readonly id: MessageId;
  /** Absent if this device does not have the message, or if it is `unavailable`. */
  readonly author?: Person;
  /** It was deleted, has disappeared or cannot be read, so there is nothing to fetch. */
  readonly unavailable?: true;
  readonly text: string;
  readonly files?: readonly Attachment[];
}

export interface PinnedQuote extends Quote {
  /** Set for an admin if the node no longer has the message, so that new devices and newcomers do not get it. */
  readonly hasExpired?: true;
}

/**
 * `unreadable`: it is on this device, but cannot be shown. `gone`: the node does not have it either. `further_back`: it
 * was not among the messages that one call fetches; another call continues.
 */
export type QuoteOutcome = 'shown' | 'unreadable' | 'gone' | 'further_back';

export type Delivery =
  /**
   * In the outbox. It waits for a connection if `offline`, otherwise only for its turn and the node's answer.
   * `uploaded` is the part of its files that was sent before the connection broke, from 0 to 1. With `reader`, it
   * waits until that person has a key.
   */
  | { readonly state: 'waiting'; readonly offline: boolean; readonly uploaded?: number; readonly reader?: Person }
  /** This many bytes of its files have been sent. */
  | { readonly state: 'sending'; readonly done: number; readonly of: number }
  | { readonly state: 'sent' }
  /** It was sent, but the server has lost it and does not take it back yet. The device keeps trying. */
  | { readonly state: 'lost' }
  | { readonly state: 'on_nodes'; readonly nodes: number }
  /** `time` is when the last of them read it; it is known only while they have read nothing newer. */
  | { readonly state: 'read'; readonly time?: Time; readonly by: readonly Person[]; readonly nodes?: number }
  /** With `change`, the message was sent but its edit or delete was not. `retry` and `discard` then concern that. */
  | { readonly state: 'failed'; readonly problem: Problem; readonly change?: 'edit' | 'delete' };

export interface Member {
  readonly person: Person;
  readonly role: Role;
  /** An admin's rank: 1 for the most senior one, who can remove all others. */
  readonly rank?: number;
  readonly since: Time;
  /** For somebody who came by a link, its maker. Who has joined a listed group has added themselves. */
  readonly addedBy: Person;
  /** An admin has removed this member, who is back without a later add or a newer link. */
  readonly hasReturned?: boolean;
  /** What the user may do with this member now. */
  readonly can: { readonly remove: boolean; readonly changeRole: boolean; readonly undo: boolean };
}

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
  /** The newest first. */
  readonly messages: readonly { readonly chat: Conversation; readonly message: Message }[];
  /** There are older matches than `messages`. */
  readonly capped?: boolean;
  /** If no message was found: the time of the oldest one on this device. */
  readonly since?: Time | undefined;
  /** Set if the searched chats have messages that this device has yet to fetch. The search is repeated then. */
  readonly unfetched?: Fetching | undefined;
}

/** The device fetches all messages of the accepted chats in the background. */
export interface Backfill {
  /** Undefined if nothing is left to fetch. */
  readonly fetching: ReadonlySignal<Fetching | undefined>;
  /** The newest period whose messages had expired before this device could fetch them, until `dismissMissing`. */
  readonly missing: ReadonlySignal<Period | undefined>;
  dismissMissing(): void;
}

export interface Fetching {
  /** In chats. */
  readonly done: number;
  readonly of: number;
  /** All messages after this time are here. */
  readonly reached: Time;
}

export interface Period {
  readonly from: Time;
  readonly to: Time;
}

export interface Arrival {
  readonly chat: Conversation;
  readonly message: Message;
}

export const DEFAULT_FILE_BUDGET = 500_000_000;

export interface Settings {
  /** A language tag, empty for the browser's. */
  readonly language: string;
  readonly theme: 'system' | 'day' | 'night';
  readonly enterSends: boolean;
  readonly singleKeys: boolean;
  readonly notify: boolean;
  readonly notifyWithText: boolean;
  /** Whether to send read receipts, and to send and show that somebody is typing. */
  readonly tellReads: boolean;
  /** Whether the page has offered to turn on notifications. */
  readonly notificationsOffered: boolean;
  /** The reminder to save the recovery words is put off until then. */
  readonly remindAfter: Time;
  /** The emoji that the user has picked last, the latest first and without skin tones. */
  readonly recentEmoji: readonly string[];
  /** Of emoji: 1 to 5 from light to dark, or 0 for none. */
  readonly skinTone: number;
  /** How many bytes of files the device keeps. Within that, it fetches pictures and voice messages by itself. */
  readonly fileBudget: number;
}

/** The recovery words that this device has, and the user has not written down yet. Twelve each, with spaces. */
export interface UnsavedWords {
  readonly first?: string | undefined;
  /** After a reset of the encryption key, or for a signing key that has no words. */
  readonly second?: string | undefined;
}

/** Creates, imports, exports and locks the user's keys. */
export interface Account {
  /**
   * Chooses the keys and the picture of the account that `start` or `Joining.join` will create. Without a passkey the
   * keys are random. Keys that were chosen before stay: the server may know them already.
   */
  prepare(passkey: UnlockedPasskey | undefined, picture?: Uint8Array): Promise<void>;
  /** Whether keys were chosen, also before a reload. */
  isPrepared(): Promise<boolean>;
  /** Creates a new user. */
  start(name: string): Promise<void>;
  /** Signs in. Rejects with `passkey_no_account` if the node does not know its user. */
  startWithPasskey(passkey: UnlockedPasskey): Promise<void>;
  rename(name: string): Promise<void>;
  /** Sets or removes the picture. It must pass `profilePictureIn`. */
  setPicture(picture: Uint8Array | undefined): Promise<void>;

  /** Checks an archive or a key file, and finds out whose it is. `progress` gets a share from 0 to 1. */
  readCopy(file: Blob, passphrase: string, progress?: (share: number) => void): Promise<Copy>;
  /** An archive with the keys, the history and the saved files, encrypted with `passphrase`. */
  saveCopy(passphrase: string, progress?: (share: number) => void): Promise<Blob>;
  /** Six random words. */
  proposePassphrase(): Promise<string>;

  words(): Promise<UnsavedWords>;
  /** Rejects with `passkey_wrong` unless they are the user's. */
  wordsOfPasskey(passkey: UnlockedPasskey): Promise<string>;
  /** Checks that these are the user's first or second words. Then this device forgets them. */
  confirmWords(words: string): Promise<void>;
  /** Rejects with `words_no_account` if the node does not know their user, unless `anyway` is set. */
  startWithWords(words: string, options?: { anyway?: boolean }): Promise<void>;
  /** Imports the encryption key that another device uses now, from the words that it derives from. */
  useWords(words: string): Promise<void>;
  /** Replaces the encryption key with one from a second set of words. Others then give the chat keys again. */
  resetEncryptionKey(): Promise<void>;

  /** Encrypts keys and history on this device; an empty passphrase removes the encryption. */
  lock(passphrase: string): Promise<void>;
  unlock(passphrase: string): Promise<void>;

  /**
   * Starts to link another device of the user. For a move that is the page of the node in use, and this page deletes
   * itself afterwards.
   */
  offerDevice(purpose?: 'link' | 'move'): Promise<DeviceOffer>;
  /**
   * Links this device as the new one. `code` is the code that the first device shows, or a link that contains it.
   * `show` gets the digits that the user compares on both devices. After `signal` is aborted, it rejects and takes no keys.
   */
  joinDevice(code: string, show: (digits: string) => void, signal?: AbortSignal): Promise<void>;

  /** Deletes everything of Parley in this browser, in all tabs. */
  remove(): Promise<void>;
}

export interface Copy {
  readonly address: Address;
  /** Whether this browser already has another user's key; `use` then fails with `other_user`. */
  readonly replaces: boolean;
  /** Takes the account, and merges what an archive holds. A failure changes nothing. */
  use(progress?: (share: number) => void): Promise<void>;
}

export type OfferState =
  | { readonly step: 'waiting' | 'done' }
  /**
   * A device wants the keys. It is the user's if it shows the same digits. `confirm` gives the keys, `cancel` does not.
   */
  | { readonly step: 'asking'; readonly digits: string }
  /** The code is no longer valid, and no device got the keys. */
  | { readonly step: 'ended'; readonly problem: Problem };

export interface DeviceOffer {
  readonly code: string;
  /** For a QR code; absent where a phone could not open it. */
  readonly link?: string;
  readonly expires: Time;
  readonly state: ReadonlySignal<OfferState>;
  /** Why the node could not be asked for new devices just now. The code stays valid. */
  readonly problem: ReadonlySignal<Problem | null>;
  confirm(): Promise<void>;
  cancel(): void;
}

export interface People {
  /** The address in an invitation or a text, undefined if there is none. */
  readInvitation(text: string): Address | undefined;
  /** Looks up a person at the node. The person is not notified. */
  lookUp(address: Address): Promise<Person>;
  /** The conversation with this person, which may have no message yet. */
  dialog(address: Address): Promise<ChatId>;
  /** Moves a conversation from `requests` to the others. */
  accept(chat: ChatId): Promise<void>;
  /** Hides this person's messages, and moves groups to which the person adds the user to `hidden`. */
  block(address: Address): Promise<void>;
  unblock(address: Address): Promise<void>;
  /** 12 groups of 5 digits, the same on both sides. */
  safetyNumber(address: Address): string;
  /** Gives a person a name that only the user sees; an empty one removes it. */
  setNickname(address: Address, name: string): Promise<void>;
  setVerified(address: Address, verified: boolean): Promise<void>;
  /** The accepted groups (not channels) that the user shares with this person. It reads signals, so it is reactive. */
  commonGroups(address: Address): readonly Conversation[];
}

export interface Groups {
  /** @param history whether new members see earlier messages */
  create(kind: 'group' | 'channel', title: string, members: readonly Address[], history?: boolean): Promise<ChatId>;
  add(chat: ChatId, people: readonly Address[], role?: Role): Promise<void>;
  setRole(chat: ChatId, member: Address, role: Role): Promise<void>;
  remove(chat: ChatId, member: Address): Promise<void>;
  /**
   * Previews the removal of an admin that also reverts the admin's ops since `since`. Nothing changes before `apply`.
   */
  undo(chat: ChatId, admin: Address, since: Time): Promise<Undo>;
  /** Clears `Member.hasReturned` on this device. */
  keep(chat: ChatId, members: readonly Address[]): Promise<void>;
  rename(chat: ChatId, title: string): Promise<void>;
  /** At most 500 bytes; an empty one removes it. It is not encrypted. */
  setDescription(chat: ChatId, text: string): Promise<void>;
  /** Decides whether new members see the messages that were written while this was on. */
  setHistory(chat: ChatId, isOn: boolean): Promise<void>;
  /** As `Account.setPicture`. */
  setPicture(chat: ChatId, picture: Uint8Array | undefined): Promise<void>;
  leave(chat: ChatId): Promise<void>;
  /**
   * Creates a new group, and announces it in the old one. It has the same members, except `without` and those who are out
   * of the network, and `also`.
   */
  recreate(chat: ChatId, without: readonly Address[], also?: readonly Address[]): Promise<ChatId>;
  /** Revokes what `Chat.housekeeping` calls overdue. */
  revokeOverdue(chat: ChatId): Promise<void>;
  /** Declines to replace a group whose most senior admin has left. */
  trustSenior(chat: ChatId): Promise<void>;
}

export interface Undo {
  readonly back: readonly Person[];
  readonly gone: readonly Person[];
  /** Everybody else whom the admin has let in. An op's date proves nothing, so the user decides about them. */
  readonly staying: readonly Person[];
  /** @param alsoRemoved some of `staying` */
  apply(alsoRemoved?: readonly Address[]): Promise<void>;
}
