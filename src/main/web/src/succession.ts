/** The interface between the UI and the engine for lost devices and new accounts. See `model/`. */
import type { Address, ChatId, Conversation, Person, Role, Time } from './model';

/** The replacement of a lost account, as derived from the roster's signed ops. */
export interface NewAccount {
  readonly before: Person;
  /** The successor account; absent if there is none yet, or if several claim to be it. */
  readonly now?: Person;
  /** The admin whose link has admitted the successor. Absent if the old account, which may be stolen, has made it. */
  readonly confirmedBy?: Person;
  /** Whether adding the successor to a group makes it an admin, as the old account was. */
  readonly becomesAdmin?: boolean;
}

export interface Replacement extends NewAccount {
  readonly now: Person;
}

/** A current member or node that was granted its role by a former account of the user. */
export interface Added {
  readonly person: Person;
  readonly role: Role | 'node';
  /** The group in which the role was granted; undefined for the network. */
  readonly chat: Conversation | undefined;
  readonly since: Time;
}

export interface LostDevice {
  /**
   * Retires the user's account in a private network. An admin changes to a new one, with new recovery words, at once; a
   * member waits for a link. After an interruption it resumes on the next connection. Rejects with `not_invited` if the
   * account is out already.
   */
  lockOut(): Promise<void>;
  /** The people and nodes that the user's former accounts have added, newest first. A thief may have done that. */
  added(): Promise<readonly Added[]>;
  /** Ends `Me.lockOut`, after the user has seen the closing screen. */
  dismiss(): Promise<void>;
  /** Accepts a person's successor account. Resolves to the dialog that continues the old one. */
  accept(change: Replacement): Promise<ChatId>;
  /** Puts the new account of a member in the place of the old one. */
  replaceIn(chat: ChatId, change: Replacement): Promise<void>;
}

/** What an admin needs to know to replace a lost account. */
export interface LostAccount {
  /** The account's predecessors, newest first, and when each was retired, possibly by a thief. */
  readonly earlier: readonly { readonly person: Person; readonly until: Time }[];
  /** Whether the account or one of its successors is or was a network admin. */
  readonly wasAdmin: boolean;
  /** Whether the account is an admin, or was one when it left. Its replacement then becomes one too. */
  readonly returnsAsAdmin: boolean;
  /** Whether the link by which the account joined still works. A replacement revokes it. */
  readonly hasLiveLink: boolean;
  /** The accounts that claim to succeed this one and are still in the network. */
  readonly followers: readonly Person[];
  /** The people whom the account or its successors have admitted, and their own successors, newest first. */
  readonly invitees: readonly { readonly person: Person; readonly since: Time }[];
}

/** What an undo of a lost account's ops would change in the network. */
export interface UndoPreview {
  /** The people whose removal it reverts. */
  readonly back: readonly Person[];
  /** The people whose admission it reverts. */
  readonly gone: readonly Person[];
}

export interface ReplaceOptions {
  /** Those of `LostAccount.invitees` who are removed too. */
  readonly remove?: readonly Address[];
  /** Whether the links by which the account has joined are revoked, since the lost device has them. The default. */
  readonly withUsedLinks?: boolean;
  /** Undoes what the account has done as an admin of the network since then. */
  readonly undoSince?: Time | undefined;
  /** Whether the user has confirmed a `many_joins` warning. */
  readonly confirmed?: boolean;
}
