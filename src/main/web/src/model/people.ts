import type { Conversation } from './conversations';
import type { Address, ChatId, PictureUrl, Time } from './values';

/**
 * A warning about a name that looks like another person's. `taken`: this device knew it as the other's first. `shared`:
 * the device cannot tell whose it is. `former`: this is the one who has left the network.
 */
export type NameMark = 'taken' | 'shared' | 'former';

export interface Person {
  readonly address: Address;
  /**
   * The person's chosen name, without characters that could hide or reverse text. Empty if it is unknown, if it
   * imitates a label of the UI (such as "You"), an address or a tag, or if the person is blocked.
   */
  readonly name: string;
  /** The person's own profile name, which may be empty. Set only if `name` is a nickname that the user has given. */
  readonly profileName?: string;
  /** Whether this person is the user. The dialog with oneself is the Note to self. */
  readonly isMe?: true;
  /** Must be shown wherever the name is. */
  readonly nameMark?: NameMark;
  /** For a replaced account: its confirmed successor, whose name and picture are shown. */
  readonly current?: Address;
  /** Whether the person is an admin of the private network. Anybody can be the admin of a group. */
  readonly admin?: true;
  /** The profile picture; absent for strangers and blocked people. */
  readonly picture?: PictureUrl;
  /** Whether the account declares itself a bot. */
  readonly bot?: true;
  /** When the user has compared the safety number. */
  readonly verified?: Time;
  readonly blocked?: true;
  /** Whether the person is not a member of the private network. */
  readonly outside?: true;
  /** Whether a former member's data is deleted. The name is then shown only to admins and in a dialog's title. */
  readonly deleted?: true;
  /** Whether this is a lost account that was replaced. Such an account is never shown as verified. */
  readonly replaced?: true;
}

export interface People {
  /** The address in an invitation or a text, undefined if there is none. */
  readInvitation(text: string): Address | undefined;
  /** Looks up a person at the node. The person is not notified. */
  lookUp(address: Address): Promise<Person>;
  /** The first key of an address's person, by verified successions. It determines the flag and the colour. Reactive. */
  firstKey(address: Address): Address;
  /** The conversation with this person, which may have no message yet. */
  dialog(address: Address): Promise<ChatId>;
  /** Moves a conversation from `requests` to the others. */
  accept(chat: ChatId): Promise<void>;
  /** Hides this person's messages, and moves groups to which the person adds the user to `hidden`. */
  block(address: Address): Promise<void>;
  unblock(address: Address): Promise<void>;
  /** The safety number for verifying a person: 12 groups of 5 digits, the same on both sides. */
  safetyNumber(address: Address): string;
  /** Gives a person a name that only the user sees; an empty one removes it. */
  setNickname(address: Address, name: string): Promise<void>;
  setVerified(address: Address, verified: boolean): Promise<void>;
  /** The accepted groups (not channels) that the user shares with this person. It reads signals, so it is reactive. */
  commonGroups(address: Address): readonly Conversation[];
}
