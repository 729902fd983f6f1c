/**
 * What the page sees of the engine: signals to show, and functions to call. The engine knows no HTML and no language, so
 * everything here that people read is a code, a number, or their own text.
 */
import type { ReadonlySignal } from '@preact/signals';
import type { Operator } from './operator';

/** `0x` and 40 lowercase hex digits. */
export type Address = string;
/** 64 lowercase hex digits. */
export type ChatId = string;
/** 64 lowercase hex digits, the same from before a message is sent. */
export type MessageId = string;
/** Unix milliseconds. */
export type Time = number;

export interface Parley {
  /** `welcome`: nobody has started here. `locked`: `account.unlock` needs the passphrase. `removed`: all data was deleted. */
  readonly phase: ReadonlySignal<'loading' | 'welcome' | 'locked' | 'ready' | 'removed'>;
  readonly me: ReadonlySignal<Me | undefined>;
  readonly connection: ReadonlySignal<Connection>;
  /** Latest activity first. */
  readonly conversations: ReadonlySignal<readonly Conversation[]>;
  /** Conversations that others began and the user has neither accepted nor blocked. They cause no notifications. */
  readonly newPeople: ReadonlySignal<readonly Conversation[]>;
  readonly blocked: ReadonlySignal<readonly Person[]>;
  /** Groups to which somebody who is blocked has added the user, until he accepts them. */
  readonly hidden: ReadonlySignal<readonly Conversation[]>;
  readonly opened: ReadonlySignal<Chat | undefined>;
  readonly found: ReadonlySignal<Found | undefined>;
  readonly settings: ReadonlySignal<Settings>;
  /** What is wrong now and concerns the whole page. Each code is there once. */
  readonly problems: ReadonlySignal<readonly Problem[]>;

  /** Loads a newer version of the page, where one is ready. */
  readonly update: ReadonlySignal<(() => void) | undefined>;

  readonly account: Account;
  readonly people: People;
  readonly groups: Groups;
  /** The node as its operators see it. */
  operate(): Promise<Operator>;

  open(chat: ChatId): Promise<void>;
  close(): void;
  /** Searches names, titles and messages on this device. The answer is `found`; an empty text ends the search. */
  search(text: string): void;
  change(settings: Partial<Settings>): void;
  /** Begins or ends notifications while no page is open; `me.push` says whether there are any. */
  notifyClosed(on: boolean): Promise<void>;
  /** Calls `listener` for each message of others that arrives live, in the one tab that should announce or notify it. */
  onArrival(listener: (arrival: Arrival) => void): () => void;
  /** Text of a bug report, without contents, names and keys. */
  report(): string;
}

/** Functions that cannot do what was asked reject with this error. */
export class Refusal extends Error {
  constructor(readonly problem: Problem) {
    super(problem.code);
    this.name = 'Refusal';
  }
}

export type Problem =
  /** The device's clock is off by `ms`; positive if it is slow. */
  | { readonly code: 'clock'; readonly ms: number }
  /** The node takes it later. The engine repeats it by itself at `until`. */
  | { readonly code: 'busy'; readonly until: Time }
  | { readonly code: 'offline' | 'node_full' | 'not_member' | 'not_admin' | 'group_changed' | 'wallet_refused' }
  /** It was for one person, who has no key or is not in the group any more. */
  | { readonly code: 'no_reader' }
  | { readonly code: 'too_long'; readonly bytes: number; readonly limit: number }
  /** It would leave without encryption: ask, and call again with `plain`. `withdrawn` if there was a key before. */
  | { readonly code: 'no_key'; readonly withdrawn: boolean; readonly people: readonly Person[] }
  /** The group has too many members to encrypt: ask, and call again with `plain`. */
  | { readonly code: 'too_many' }
  /** The user's encryption keys were replaced on another device: `account.useWords` or `account.beginAnew`. */
  | { readonly code: 'keys_replaced'; readonly time: Time }
  /** The node has no encryption key of the user, or hides it. `account.beginAnew` announces that of this device. */
  | { readonly code: 'keys_unknown' }
  /** The node keeps back a part of what happened in this group. */
  | { readonly code: 'node_withholds'; readonly chat: ChatId }
  /** Secrets are taken in only over HTTPS or on this machine. */
  | { readonly code: 'exposed' }
  | { readonly code: 'file_too_large' | 'file_unreadable' }
  /** The browser forbids notifications, or its push service fails. The node does not know that service, or serves enough browsers. */
  | { readonly code: 'push_forbidden' | 'push_failed' | 'push_unknown' | 'push_full' }
  | { readonly code: 'wrong_passphrase' | 'wrong_words' | 'not_a_copy' | 'code_expired' | 'storage_failed' }
  /** A copy or another device has another user's key than this browser. */
  | { readonly code: 'other_user'; readonly address: Address }
  /** `reason`: the code of the node's error, where the page knows more words for it. */
  | { readonly code: 'refused'; readonly detail: string; readonly requestId?: string; readonly reason?: string };

export interface Me {
  readonly address: Address;
  readonly name: string;
  /** Where the signing key is. A wallet is asked for each write. */
  readonly key: 'browser' | 'wallet';
  readonly locked: boolean;
  /** Why the user should keep a copy now: others have answered, or this browser may forget. */
  readonly copyDue?: 'answered' | 'may_forget';
  /** The node's name for this browser, which it wakes for new messages while no page is open. */
  readonly push?: string | undefined;
  /** For others to begin a conversation: a link, or the address alone where a link would lead them to their own machine. */
  readonly invitation: string;
}

export interface Connection {
  readonly state: 'connecting' | 'live' | 'offline';
  /** The node and those that it knows to hold the same. */
  readonly nodes: number;
  /** The node is still fetching messages of its network. */
  readonly catchingUp: boolean;
  /** `exposed`: plain HTTP from another machine, where others in the network can take the key. */
  readonly origin: 'this_machine' | 'https' | 'exposed';
}

export interface Person {
  readonly address: Address;
  /** What this person calls itself, without characters that could hide or reverse text. Empty if unknown. */
  readonly name: string;
  /** Somebody else, known for longer, has a name that looks alike: show more of the address. */
  readonly lookalike: boolean;
  /** When the user has compared the safety number. */
  readonly checked?: Time;
}

export type Role = 'member' | 'admin';

export interface Conversation {
  readonly id: ChatId;
  readonly kind: 'dialog' | 'group' | 'channel';
  /** The other one of a dialog. */
  readonly peer?: Person;
  /** Of a group or channel, cleaned like a name. */
  readonly title: string;
  /** The user's own role in a group or channel, absent after leaving it. */
  readonly role?: Role;
  readonly last?: Line;
  readonly time: Time;
  readonly unread: number;
  /** There are more than `unread`. */
  readonly unreadCapped: boolean;
  readonly encryption: Encryption;
  readonly muted: boolean;
  readonly draft: string;
}

/** A conversation's last message, cut for the list. */
export interface Line {
  readonly author: Person;
  readonly own: boolean;
  readonly content: Content;
  readonly time: Time;
}

export type Encryption =
  /** In a group, `without` are the members who have no key and cannot read it. */
  | { readonly state: 'encrypted'; readonly without: readonly Person[] }
  /** Not known before the node has answered for the first time. */
  | { readonly state: 'unknown' }
  | { readonly state: 'plain'; readonly reason: 'no_key' | 'key_withdrawn' | 'channel' | 'too_many' };

/** The conversation that is open. Signals change one by one, so that a new message draws itself alone. */
export interface Chat {
  readonly id: ChatId;
  readonly conversation: ReadonlySignal<Conversation>;
  /** A window of at most 300 messages, oldest first. */
  readonly messages: ReadonlySignal<readonly Message[]>;
  readonly members: ReadonlySignal<readonly Member[]>;
  /** `end`: the device and the node have nothing earlier. */
  readonly earlier: ReadonlySignal<'more' | 'loading' | 'end'>;
  /** Whether the window ends before the newest message. */
  readonly later: ReadonlySignal<boolean>;
  /** The first message that was unread when the conversation was opened. */
  readonly firstUnread?: MessageId;

  showEarlier(): Promise<void>;
  showLater(): Promise<void>;
  showNewest(): Promise<void>;
  /** Moves the window to a message that was found, or that another one answers. */
  show(message: MessageId): Promise<void>;
  /** Brings the file of a message, or tries it again if that has failed. */
  file(message: MessageId): ReadonlySignal<FileState>;

  /** Searches the messages of this conversation on this device. The answer is `found`; an empty text ends the search. */
  search(text: string): void;
  readonly found: ReadonlySignal<Found | undefined>;

  /** Resolves when the message is kept on this device; what becomes of it is its `delivery`. */
  send(message: Draft): Promise<MessageId>;
  /** By how many bytes a text is too long for one message; 0 if it fits. */
  excess(text: string): number;
  /** Tries again what failed; `plain` after the user agreed to send it without encryption. */
  retry(message: MessageId, plain?: boolean): Promise<void>;
  /** Deletes an own message that was not sent, or whose file is on its way. */
  discard(message: MessageId): Promise<void>;
  /** Who asks for the keys of earlier messages of this conversation. */
  readonly asking: ReadonlySignal<readonly Person[]>;
  /** Asks somebody for the keys of everything here that this device cannot open. */
  askForKeys(of: Address): Promise<void>;
  /** What somebody could read if the user gave the keys: what was asked for, or everything. */
  offerKeys(to: Address): Promise<KeyOffer>;
  /** Gives no answer, and asks the user no more. */
  refuseKeys(to: Address): Promise<void>;
  keepDraft(text: string): void;
  /** The user has seen everything up to this message. Accepts nobody: new people learn of it only after `people.accept`. */
  markRead(message: MessageId): void;
  mute(muted: boolean): void;
}

/** Keys of earlier messages. They leave this device with `give` only. */
export interface KeyOffer {
  /** How many texts they open. */
  readonly messages: number;
  /** When the first of them was written. */
  readonly since: Time;
  give(): Promise<void>;
}

export interface Draft {
  /** May be empty if there is a file. */
  readonly text: string;
  readonly file?: NewFile;
  readonly replyTo?: MessageId;
  /** The user agreed to send it without encryption. */
  readonly plain?: boolean;
}

/** A file that a message brings. */
export interface Attachment {
  /** Without paths, and without characters that could hide or reverse text. May be empty. */
  readonly name: string;
  /** In bytes. */
  readonly size: number;
  /** Of a picture, as its author says; 0 of any other file. */
  readonly width: number;
  readonly height: number;
}

export interface NewFile extends Omit<Attachment, 'size'> {
  readonly bytes: Uint8Array;
}

export type FileState =
  | { readonly state: 'loading' }
  /** The node has some of its parts. */
  | { readonly state: 'arriving'; readonly parts: number; readonly of: number }
  /** `picture` if it can be shown. Anything else is to be saved, and never opened: it would have the rights of this page. */
  | { readonly state: 'here'; readonly file: Blob; readonly picture?: Pick<Attachment, 'width' | 'height'> }
  /** `gone`: nodes keep files for 30 days. */
  | { readonly state: 'failed'; readonly reason: 'gone' | 'damaged' | 'offline' };

export interface Message {
  readonly id: MessageId;
  readonly author: Person;
  readonly own: boolean;
  readonly time: Time;
  readonly content: Content;
  readonly encrypted: boolean;
  /** Only of own messages. */
  readonly delivery?: Delivery;
  readonly warning?: Warning;
}

export type Content =
  | { readonly type: 'text'; readonly text: string; readonly replyTo?: Quote; readonly file?: Attachment }
  /**
   * `waiting`: the key may still come. `no_key`: written for a key that this device does not have. `ask` is who may have it,
   * and whether the user has asked.
   */
  | { readonly type: 'closed'; readonly reason: 'waiting' | 'no_key' | 'newer_version' | 'damaged'; readonly ask?: { readonly person: Person; readonly asked: boolean } }
  /** The author asked for the keys of earlier messages, or gave them. */
  | { readonly type: 'keys'; readonly change: 'asked' | 'gave' }
  /** The group goes on as another one, says the author. */
  | { readonly type: 'moved'; readonly to: ChatId }
  /** Something happened in a group. `whom` is absent if the author did it to himself. */
  | { readonly type: 'member'; readonly change: 'created' | 'added' | 'removed' | 'left' | 'made_admin' | 'made_member'; readonly whom?: Person }
  | { readonly type: 'title'; readonly title: string }
  /** The person goes by another name now. */
  | { readonly type: 'renamed'; readonly from: string; readonly to: string };

export interface Quote {
  readonly id: MessageId;
  /** Absent if this device does not have the message. */
  readonly author?: Person;
  readonly text: string;
}

export type Delivery =
  /** For a connection, or for its turn. */
  | { readonly state: 'waiting' }
  /** So many parts of its file have been sent. */
  | { readonly state: 'sending'; readonly parts: number; readonly of: number }
  | { readonly state: 'sent' }
  | { readonly state: 'on_nodes'; readonly nodes: number }
  | { readonly state: 'read'; readonly time: Time; readonly by: readonly Person[] }
  | { readonly state: 'failed'; readonly problem: Problem };

export type Warning =
  /** Others than the known members could or could not read it. */
  | { readonly type: 'readers'; readonly more: readonly Person[]; readonly fewer: readonly Person[] }
  /** Sealed to a key that its reader had already replaced. */
  | { readonly type: 'old_key' };

export interface Member {
  readonly person: Person;
  readonly role: Role;
  /** Of an admin: 1 for the most senior one, who can remove all others. */
  readonly rank?: number;
  readonly since: Time;
  readonly addedBy: Person;
  /** What the user may do with this member now. */
  readonly can: { readonly remove: boolean; readonly changeRole: boolean; readonly undo: boolean };
}

export interface Found {
  readonly text: string;
  readonly searching: boolean;
  readonly conversations: readonly Conversation[];
  readonly messages: readonly { readonly chat: Conversation; readonly message: Message }[];
  /** The time of the oldest message on this device. */
  readonly since?: Time;
}

export interface Arrival {
  readonly chat: Conversation;
  readonly message: Message;
}

export interface Settings {
  /** A language tag, empty for the browser's. */
  readonly language: string;
  readonly theme: 'system' | 'day' | 'night';
  readonly enterSends: boolean;
  readonly singleKeys: boolean;
  readonly notify: boolean;
  readonly notifyWithText: boolean;
  /** Whether others learn how far the user has read. */
  readonly tellReads: boolean;
}

/** The user's keys: where they come from, and where else they are. */
export interface Account {
  /** Makes a key, and the user with it. */
  start(name: string): Promise<void>;
  readonly hasWallet: boolean;
  startWithWallet(name: string): Promise<void>;
  rename(name: string): Promise<void>;

  /** Reads whose key a copy holds. */
  readCopy(file: string, passphrase: string): Promise<Copy>;
  /** A file with the keys, encrypted with `passphrase`. */
  saveCopy(passphrase: string): Promise<Blob>;
  /** Six random words. */
  proposePassphrase(): Promise<string>;

  /** The words of the signing key and of the encryption key, 24 each. */
  words(): Promise<{ readonly address: readonly string[]; readonly encryption: readonly string[] }>;
  startWithWords(address: string, encryption: string): Promise<void>;
  /** Takes the encryption key that another device uses now. */
  useWords(encryption: string): Promise<void>;
  /** Replaces the encryption key: what was written for the lost one stays closed. */
  beginAnew(): Promise<void>;

  /** Encrypts keys and history on this device; an empty passphrase takes that back. */
  lock(passphrase: string): Promise<void>;
  unlock(passphrase: string): Promise<void>;

  /** Lets another device of the user in. */
  offerDevice(): Promise<DeviceOffer>;
  /** The other side: `code` is what the first device shows, or the link with it. */
  joinDevice(code: string): Promise<void>;

  /** Deletes everything of Parley in this browser, in all tabs. */
  remove(): Promise<void>;
}

export interface Copy {
  readonly address: Address;
  /** Whether this browser has another user's key, which would be gone. */
  readonly replaces: boolean;
  use(): Promise<void>;
}

export interface DeviceOffer {
  readonly code: string;
  /** For a QR code; absent where a phone could not open it. */
  readonly link?: string;
  readonly expires: Time;
  /** `asking`: a device wants the keys; `confirm` gives them, `cancel` does not. */
  readonly state: ReadonlySignal<'waiting' | 'asking' | 'done' | 'expired'>;
  confirm(): Promise<void>;
  cancel(): void;
}

export interface People {
  /** The address in an invitation or a text, undefined if there is none. */
  readInvitation(text: string): Address | undefined;
  /** Asks the node who that is. Tells the other one nothing. */
  look(address: Address): Promise<Person>;
  /** The conversation with this person, which may have no message yet. */
  dialog(address: Address): Promise<ChatId>;
  /** Moves a conversation from `newPeople` to the others. */
  accept(chat: ChatId): Promise<void>;
  /** Hides all that this person writes, and groups that it adds the user to: these are in `hidden`. */
  block(address: Address): Promise<void>;
  unblock(address: Address): Promise<void>;
  /** 12 groups of 5 digits, the same on both sides. */
  safetyNumber(address: Address): string;
  setChecked(address: Address, checked: boolean): Promise<void>;
}

export interface Groups {
  create(kind: 'group' | 'channel', title: string, members: readonly Address[]): Promise<ChatId>;
  add(chat: ChatId, people: readonly Address[], role?: Role): Promise<void>;
  setRole(chat: ChatId, member: Address, role: Role): Promise<void>;
  remove(chat: ChatId, member: Address): Promise<void>;
  /** What it would change to remove an admin and take back what it did since `since`. Nothing happens before `apply`. */
  undo(chat: ChatId, admin: Address, since: Time): Promise<Undo>;
  rename(chat: ChatId, title: string): Promise<void>;
  leave(chat: ChatId): Promise<void>;
  /** Founds the group again with the same people but `without`, and tells the old one. */
  moveOn(chat: ChatId, without: readonly Address[]): Promise<ChatId>;
}

export interface Undo {
  readonly back: readonly Person[];
  readonly gone: readonly Person[];
  apply(): Promise<void>;
}
