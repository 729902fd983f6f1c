/** The interface between the UI and the engine for lost devices and new accounts. See `model/`. */
import type { Address, ChatId, Conversation, Person, Role, Time } from './model';

/** Somebody has lost an account. All of it follows from the roster's signed ops. */
export interface NewAccount {
  readonly before: Person;
  /** Absent if there is none yet, or if several accounts claim to be it. */
  readonly now?: Person;
  /** The admin who says so. Otherwise it is only the word of the old account, which may be stolen. */
  readonly confirmedBy?: Person;
}

export interface Replacement extends NewAccount {
  readonly now: Person;
}

/** A person or a node that has got a role through an old account of the user, and is still in. */
export interface Added {
  readonly person: Person;
  readonly role: Role | 'node';
  /** Undefined for the network. */
  readonly chat: Conversation | undefined;
  readonly since: Time;
}

/** What is left to do after a lock-out. */
export interface LockedOut {
  /** The groups in which an admin has to put the new account in. */
  readonly waiting: readonly Conversation[];
  /** The groups that an old account has created. With a node's help it could take them over. */
  readonly created: readonly Conversation[];
  /** Those of the last 30 days, the latest first. A thief may have added them. */
  readonly added: readonly Added[];
}

export interface LostDevice {
  /**
   * Replaces the user's account with a new one, which has new recovery words, in a private network. If it fails or the
   * page is closed, it goes on with the next connection. Rejects with `not_invited` if somebody else was first.
   */
  lockOut(): Promise<void>;
  leftToDo(): Promise<LockedOut>;
  /** Ends `Me.lockOut`, after the user has seen what is left to do. */
  dismiss(): Promise<void>;
  /** Goes on with a person's new account. Resolves to the dialog, which continues the one with the old account. */
  accept(change: Replacement): Promise<ChatId>;
  /** Puts the new account of a member in the place of the old one. */
  replaceIn(chat: ChatId, change: Replacement): Promise<void>;
}

/** What an admin needs to know to replace a lost account. */
export interface LostAccount {
  /** The accounts that this one has followed, the latest first, and when each was left. A thief may have done that. */
  readonly earlier: readonly { readonly person: Person; readonly until: Time }[];
  /** Whether it, or an account that took its place, is or was an admin of the network. */
  readonly wasAdmin: boolean;
  /** Whether it is an admin, or was one when it went out. Then the new account becomes one too. */
  readonly returnsAsAdmin: boolean;
  /** The accounts that have claimed its place and are still in the network. */
  readonly followers: readonly Person[];
  /** The people whom it or they have let in, and the new accounts of those, the latest first. */
  readonly invitees: readonly { readonly person: Person; readonly since: Time }[];
}

export interface ReplaceOptions {
  /** Those of `LostAccount.invitees` who are removed too. */
  readonly remove?: readonly Address[];
  /** Undoes what the account has done as an admin of the network since then. */
  readonly undoSince?: Time | undefined;
  /** See `Links.revoke`. */
  readonly confirmed?: boolean;
}
