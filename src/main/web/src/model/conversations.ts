import type { NewAccount } from '../succession';
import type { Role } from './groups';
import type { Content, Delivery } from './messages';
import type { Person } from './people';
import type { ChatId, PictureUrl, Time } from './values';

export interface Conversation {
  readonly id: ChatId;
  readonly kind: 'dialog' | 'group' | 'channel';
  /** The other user of a dialog. */
  readonly peer?: Person;
  /** The title of a group or channel, sanitized like a name. */
  readonly title: string;
  /** The picture of a group or channel. It is hidden for a chat request. */
  readonly picture?: PictureUrl;
  /** The others who are typing; absent if nobody is. */
  readonly typing?: readonly Person[];
  /** The user's own role in a group or channel, absent after leaving it. */
  readonly role?: Role;
  /** The group is open to all people of the private network. */
  readonly listed?: true;
  /** An admin of the network has deleted the group. Its title and picture are hidden. */
  readonly purged?: true;
  /** The user has a new account, which no admin of this group has added yet. */
  readonly awaitsAdmin?: true;
  /** The node has lost the user's join of this group. Outgoing messages wait until the join is restored. */
  readonly joinLost?: true;
  /** Set in a dialog until the user has accepted the peer's new account. */
  readonly newAccount?: NewAccount;
  /** For a dialog with a replaced account: the dialog that continues and displays it. */
  readonly continuedIn?: ChatId;
  /** In a group, a member whose new account waits for the user to add it. Set for 30 days after the change. */
  readonly returning?: Person;
  /** Somebody has started this group again, with the user. */
  readonly restart?: Restart;
  /** The group has a `restart` and is archived, which makes it read-only. */
  readonly superseded?: true;
  readonly last?: Line;
  /** Somebody else's reaction to a text of the user, if it is newer than `last`. It does not count as unread. */
  readonly reaction?: { readonly author: Person; readonly emoji: string };
  /** In a dialog: only the user has written, so the peer may still have it as a message request. */
  readonly awaitsReply?: true;
  readonly time: Time;
  readonly unread: number;
  /** Whether the true unread count exceeds `unread`. */
  readonly unreadCapped: boolean;
  /** Whether the user has marked the chat as unread, and has not opened it since. */
  readonly markedUnread?: boolean;
  /** An unread message mentions the user, or replies to one of their messages in a group. */
  readonly mentioned: boolean;
  /** After how many seconds new messages disappear; 0 if they stay. */
  readonly timer: number;
  /** Whether new members see earlier messages. */
  readonly history: boolean;
  readonly encryption: Encryption;
  readonly pinned: boolean;
  readonly archived: boolean;
  /** Whether the chat is muted. Becomes false automatically at `mutedUntil`. */
  readonly muted: boolean;
  /** When the mute ends; `Infinity` for never. Absent unless the chat is muted. */
  readonly mutedUntil?: Time;
  readonly draft: string;
}

/** An offer to follow to a new group. It counts only from an admin, or if no admin is left. */
export interface Restart {
  readonly by: Person;
  readonly to: ChatId;
}

/** The preview of a chat's last message. In a group without one, it says how the user joined. */
export interface Line {
  readonly author: Person;
  readonly own: boolean;
  readonly content: Content;
  readonly time: Time;
  /** The delivery state; set only for the user's own message. */
  readonly delivery?: Delivery;
}

export type Encryption =
  /** In a group, `without` are the members who have no key, and cannot read it yet. */
  | { readonly state: 'encrypted'; readonly without: readonly Person[] }
  /** The encryption state is unknown until the node's first response. */
  | { readonly state: 'unknown' }
  /** The other user of a dialog has no key. Messages wait until there is one. */
  | { readonly state: 'no_key' };

/** The translated strings for an HTML export. */
export type ExportWords = Readonly<
  Record<'title' | 'locale' | 'unknown' | 'edited' | 'forwarded' | 'deleted' | 'reply', string>
>;

/** Organizes the list of conversations, on all of the user's devices. */
export interface Chats {
  /** Exports a chat's locally stored texts as HTML, without disappearing messages. */
  exportPage(chat: ChatId, words: ExportWords): Promise<Blob>;
  exportJson(chat: ChatId): Promise<Blob>;
  /** Whether this device has a chat. A deleted one is in no list, but can still be opened. */
  has(chat: ChatId): boolean;
  /** Pinning also takes a chat out of the archive. */
  pin(chat: ChatId, pinned: boolean): void;
  /** Archiving also unpins. A new message takes a chat out of the archive, unless it is muted. */
  archive(chat: ChatId, archived: boolean): void;
  /** Accepts the offer of a new group, and archives the old one. */
  follow(chat: ChatId, to: ChatId): void;
  /** @param until 0 unmutes, `Infinity` is always */
  mute(chat: ChatId, until: Time): void;
  markRead(chat: ChatId): void;
  /**
   * Marks a chat as unread on all the user's devices, until it is opened or marked as read. Others are not notified.
   */
  markUnread(chat: ChatId): void;
  /** Hides a chat from the lists and the search at once. A new message brings it back, without the older ones. */
  delete(chat: ChatId): Deletion;
}

/**
 * A pending chat deletion. Call exactly one of its methods. If the tab closes first, a later start completes the
 * deletion.
 */
export interface Deletion {
  undo(): void;
  /** Erases the chat's messages and files from this device, and then from the user's others. */
  commit(): Promise<void>;
}
