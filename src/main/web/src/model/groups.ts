import type { Person } from './people';
import type { Address, ChatId, Time } from './values';

export type Role = 'member' | 'admin';

export interface Member {
  readonly person: Person;
  readonly role: Role;
  /** An admin's rank: 1 for the most senior one, who can remove all others. */
  readonly rank?: number;
  readonly since: Time;
  /**
   * Who has added the member, or has created the invite link. Members who joined a listed group have added themselves.
   */
  readonly addedBy: Person;
  /** An admin has removed this member, who is back without a later add or a newer link. */
  readonly hasReturned?: boolean;
  /** The actions that the user may currently take on this member. */
  readonly can: { readonly remove: boolean; readonly changeRole: boolean; readonly undo: boolean };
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
  /** Sets a group's description, which is not encrypted. At most 500 bytes; an empty text removes it. */
  setDescription(chat: ChatId, text: string): Promise<void>;
  /** Decides whether new members see the messages that were written while this was on. */
  setHistory(chat: ChatId, isOn: boolean): Promise<void>;
  /** Sets or removes a group's picture, which must pass `profilePictureIn`. */
  setPicture(chat: ChatId, picture: Uint8Array | undefined): Promise<void>;
  leave(chat: ChatId): Promise<void>;
  /**
   * Starts a group again: creates a new one, offers it in the old one, and archives that. Its members are the old ones
   * plus `also`, minus `without` and those who have left the network.
   */
  recreate(chat: ChatId, without: readonly Address[], also?: ReadonlyMap<Address, Role>): Promise<ChatId>;
  /** Revokes the dead links and departed admins that `Chat.housekeeping` reports as overdue. */
  revokeOverdue(chat: ChatId): Promise<void>;
  /** Declines to recreate a group whose most senior admin has left. */
  trustSenior(chat: ChatId): Promise<void>;
}

export interface Undo {
  readonly back: readonly Person[];
  readonly gone: readonly Person[];
  /** The other members whom the admin has added. An op's timestamp can be forged, so the user decides about them. */
  readonly staying: readonly Person[];
  /** @param alsoRemoved some of `staying` */
  apply(alsoRemoved?: readonly Address[]): Promise<void>;
}
