/** The interface between the UI and the engine for links and private networks. See `model/`. */
import type { ReadonlySignal } from '@preact/signals';
import type { Address, ChatId, MessageId, Person, Role, Time } from './model';
import type { LostAccount, ReplaceOptions, UndoPreview } from './succession';

/** A private network's retention and size limits. 0 means unlimited. Sizes are in bytes. */
export interface NetworkSettings {
  readonly messageDays: number;
  /** The file retention in days; 0 means the same as for messages. */
  readonly fileDays: number;
  readonly quota: number;
  readonly largestFile: number;
}

export type Retention = Pick<NetworkSettings, 'messageDays' | 'fileDays'>;

/** What a network's first admin has changed. */
export interface Founding {
  readonly name?: string | undefined;
}

/** The private network that the user is in. */
export interface Network {
  readonly id: ChatId;
  readonly name: string;
  readonly people: number;
  readonly role: Role;
  readonly settings: NetworkSettings;
  /** How many bytes the nodes store for the user. */
  readonly stored: number;
  /** Set if messages are kept for a shorter time than this device knew, until `Colleagues.dismissNotice`. */
  readonly shortened?: { readonly from: number; readonly to: number };
}

/** Where a link leads. The engine has checked it against the link. */
export interface LinkPreview {
  readonly leadsTo: 'person' | 'group' | 'channel' | 'network' | 'node' | 'replacement';
  /** The title of the group or channel, or else the network's name. */
  readonly title: string;
  /** The name of the private network that a group or channel is in. */
  readonly network?: string;
  /** The destination's member count; 0 for the link of a network's first admin. */
  readonly members: number;
  readonly chat?: ChatId;
  readonly inviter?: Person;
  /** The lost account whose owner the link is for. */
  readonly replaces?: Person;
  /** An admin has made the link for the user, whose account on this device was lost. Joining makes a new one. */
  readonly replacesAccount?: true;
  /** The user is a former member. Joining makes a new account, if the link is a new personal one. */
  readonly isReturn?: true;
  /** Whether invitees must wait for an admin's approval. */
  readonly needsApproval?: true;
  /** The link leads on to a listed group, whose title only members can see. */
  readonly continuesToGroup?: true;
  /** Set for the link of a network's first admin. */
  readonly isFirst?: true;
  /** Whether the user is already a member, so that joining only opens the chat. */
  readonly joined: boolean;
}

export interface JoinRequest {
  /** The network's name; empty if another device of the user has asked. */
  readonly network: string;
  readonly state: 'waiting' | 'approved' | 'declined';
}

export interface JoinOptions {
  /**
   * Given by a network's first admin. It is applied as soon as the node has made the user an admin, even after a
   * reload. That also creates the poster.
   */
  readonly founding?: Founding | undefined;
  /** The address of `LinkPreview.replaces`, which the user must have seen: the new account consents to succeed that one. */
  readonly replaces?: Address | undefined;
}

export interface Joining {
  /** The code of the link that the web client was opened with, with its parameters. It stays until `join` or `dismiss`. */
  readonly pending: ReadonlySignal<string | undefined>;
  /** Set from a newcomer's join by a link with approval until `ListedGroups.arrive`. It survives a reload. */
  readonly request: ReadonlySignal<JoinRequest | undefined>;
  /** The code in a pasted link; undefined if the text is no such link. */
  readCode(text: string): string | undefined;
  /**
   * Previews an invite link without side effects. Works in every phase. Rejects with `link_invalid` or `link_ended`.
   */
  look(code: string): Promise<LinkPreview>;
  /**
   * Whether a member of the link's network has this name or a lookalike; false if the node does not say. Ask before
   * making a passkey. `join` itself accepts any name.
   */
  isNameTaken(code: string, name: string): Promise<boolean>;
  /**
   * Joins, and resolves to the chat to open, if there is one. In the phase `welcome` it first creates an account with
   * `name`; if joining then fails, the phase stays `welcome`.
   */
  join(code: string, name?: string, options?: JoinOptions): Promise<ChatId | undefined>;
  dismiss(): void;
}

export type LinkState = 'live' | 'expired' | 'used_up' | 'revoked' | 'inviter_left';

export interface Link {
  /** The address of the link's key. */
  readonly id: Address;
  /** Whoever uses a `replacement` becomes the successor of a lost account, so it is never offered as an invitation. */
  readonly leadsTo: 'people' | 'poster' | 'admin' | 'group' | 'node' | 'replacement';
  /** The lost account, for a `replacement`. */
  readonly replaces?: Person;
  /** The group; its title is empty if the user is not in it. */
  readonly group?: { readonly id: ChatId; readonly title: string };
  /** The link's creator; absent if it was created on the server's command line. */
  readonly maker?: Person;
  readonly created: Time;
  /** The link's expiry and use limit. Each is `Infinity` if unlimited. */
  readonly expires: Time;
  readonly uses: number;
  readonly used: number;
  /** The link's invitees, at most 100. */
  readonly joined: readonly Person[];
  readonly state: LinkState;
  /** The link's URL. Only its creator has it, unless it is a poster. */
  readonly url?: string;
}

export interface LinkOptions {
  readonly days?: number;
  readonly uses?: number;
}

export interface Links {
  /**
   * Creates a group's invite link, for its admins. Unless the user is a network admin too, only network members can use
   * it.
   */
  forGroup(chat: ChatId, options?: LinkOptions): Promise<Link>;
  /** Creates an invite link to the network. For network admins only. */
  forNetwork(options?: LinkOptions): Promise<Link>;
  /**
   * Returns the URL of the network's poster, a permanent invite link that needs approval, if any. Every member may
   * share it.
   */
  poster(): Promise<string | undefined>;
  /** Returns the poster, and creates it if necessary. For network admins only. */
  forPoster(): Promise<Link>;
  forNode(): Promise<Link>;
  /** The links of a group, or else of the network, that the user may see. Newest first. */
  list(chat?: ChatId): Promise<readonly Link[]>;
  /**
   * Revokes a link in the group and in the network, optionally removing its invitees. Rejects with `many_joins` if that
   * needs the user's confirmation.
   */
  revoke(link: Link, options?: { readonly removeInvitees?: boolean; readonly confirmed?: boolean }): Promise<void>;
}

/** A group that all people of the network can find and join, as the node describes it. */
export interface ListedGroup {
  readonly id: ChatId;
  readonly kind: 'group' | 'channel';
  readonly title: string;
  readonly members: number;
  readonly admins: number;
  /** The member who has made the group. */
  readonly creator?: Address;
  /** Whether all members of the network join the group automatically. */
  readonly forEveryone: boolean;
  /** The user's membership status. `due`: the engine is about to auto-join the group. */
  readonly state: 'member' | 'open' | 'due' | 'banned';
}

export interface ListedGroups {
  /** Fetches the listed groups: auto-joined ones first, then by title. */
  list(): Promise<readonly ListedGroup[]>;
  join(chat: ChatId): Promise<void>;
  /** @param history whether new members see earlier messages */
  create(kind: ListedGroup['kind'], title: string, history: boolean): Promise<ChatId>;
  /** Sets whether all members of the network join a group automatically. For network admins only. */
  setForEveryone(chat: ChatId, isOn: boolean): Promise<void>;
  /**
   * For somebody who has just come into the network: joins the group of her link and the groups for everyone, and
   * resolves to the first. If the link's group refuses her, its code becomes `Joining.pending`.
   */
  arrive(): Promise<ChatId | undefined>;
}

export interface Colleague {
  readonly person: Person;
  readonly role: Role;
  readonly since: Time;
  /** Who added the person, or made the link. Absent if that was the server's shell. */
  readonly invitedBy?: Person;
  /** The bytes that the nodes store for this person; visible only to admins. */
  readonly stored?: number;
}

export interface ColleagueQuery {
  readonly text?: string;
  readonly adminsOnly?: boolean;
  readonly order?: 'name' | 'joined' | 'stored';
  readonly limit: number;
}

export interface LeaveOptions {
  /** Whether the nodes delete the user's data, also that of earlier accounts. */
  readonly deletesData: boolean;
}

export interface SoleAdminGroup {
  readonly id: ChatId;
  readonly title: string;
  /** The members who could become admins. */
  readonly candidates: readonly Person[];
  /** Who takes over a closed group unless the user chooses somebody. The network's admins can take over a listed one. */
  readonly successor?: Person | undefined;
}

/** What the user should know before leaving the network. */
export interface LeavePreview {
  /** Whether the network would have members, but no admin. */
  readonly isSoleAdmin: boolean;
  /** The closed and listed groups that would have members, but no admin. */
  readonly groups: readonly SoleAdminGroup[];
  /** Whether the outbox has failed messages, which `Parley.unsent` omits. */
  readonly hasFailedMessages: boolean;
}

/** The people of a private network. There may be 10 000, so only the names that are shown are verified. */
export interface Colleagues {
  /** Searches the network's members. `total` counts all matches. */
  find(query: ColleagueQuery): Promise<{ readonly colleagues: readonly Colleague[]; readonly total: number }>;
  /** For admins: those who have asked to join. */
  readonly waiting: ReadonlySignal<readonly Person[]>;
  /**
   * The people whose names look alike, each beside the other. `active` is the latest sign of life that the user can
   * see, such as a read receipt in a listed group.
   */
  namesakes(): Promise<readonly (Colleague & { readonly active: Time })[]>;
  /** For an admin: the members who have locked their accounts, and need a link to return. */
  readonly lockedOut: ReadonlySignal<readonly Person[]>;
  /** Takes a person off `lockedOut` on this device. */
  dismissLockOut(person: Address): void;
  previewLeave(): Promise<LeavePreview>;
  /** Leaves the network. Messages in the outbox can then no longer be sent. */
  leave(options: LeaveOptions): Promise<void>;
  dismissNotice(): void;
}

export interface NetworkNode {
  readonly address: Address;
  /** The node's peer id, name and URL, which are unknown until it has published them. */
  readonly peerId?: string;
  readonly name?: string;
  readonly url?: string;
  readonly isThis: boolean;
  readonly connected: boolean;
  /** Set if neither that node nor the current one accepts inbound connections, so its liveness is unknown. */
  readonly isOutOfReach?: true;
  readonly lastSeen?: Time;
  /** The bytes of new records received from that node in the last day, and the part of them that strangers wrote. */
  readonly brought: number;
  readonly broughtOfStrangers: number;
  /**
   * Set if that node has delivered much data of strangers, and such data is still stored. `most`: no current or former
   * node has delivered more. This is no proof of abuse, since honest nodes relay what they receive.
   */
  readonly strangers?: 'most' | 'some';
}

/** Somebody who is not in the network, but has records on the nodes or was removed. */
export interface Outsider {
  readonly person: Person;
  /** `replaced` is a former account whose place another one has taken. */
  readonly standing: 'former' | 'replaced' | 'stranger';
  readonly stored: number;
}

export interface Overview {
  readonly nodes: readonly NetworkNode[];
  /** The bytes stored by keys that were never in the network. */
  readonly storedByStrangers: number;
  /** The non-members who store the most, largest first; at most 100. */
  readonly outsiders: readonly Outsider[];
  /** The purges and account deletions that can still be undone, newest first. */
  readonly recentPurges: readonly RecentPurge[];
}

export interface RecentPurge {
  readonly id: string;
  readonly by: Person;
  readonly time: Time;
  /** The people whose data is deleted. */
  readonly authors: readonly Person[];
  /** The titles of the deleted groups; an empty one if this device does not know it. */
  readonly groups: readonly string[];
  /** The author of a single deleted message, if this device has it. */
  readonly messageAuthor?: Person;
}

export interface Purge {
  readonly messages?: readonly MessageId[];
  readonly chats?: readonly ChatId[];
  readonly authors?: readonly Address[];
  readonly strangers?: boolean;
}

/** The people, links and nodes that are connected to a person or node about to be removed. */
export interface Leftovers {
  /** The listed groups that the person has made, with any of their accounts. */
  readonly groups: readonly ListedGroup[];
  /** The people whom the person or node has admitted, and their successor accounts. */
  readonly invitees: readonly Person[];
  /** The still valid invite links through which the person joined. */
  readonly usedLinks: readonly Link[];
  /** Further live links of others that the person or node could know. */
  readonly links: readonly Link[];
  /** The other nodes that joined through the node's link. They are always removed with it. */
  readonly nodes: readonly Pick<NetworkNode, 'address' | 'name' | 'url'>[];
}

export interface RemoveOptions {
  /** Also revokes `Leftovers.usedLinks`. That is the default. */
  readonly withUsedLinks?: boolean;
  /** Also removes those in `Leftovers.invitees`. */
  readonly withInvitees?: boolean;
  /** Also revokes `Leftovers.links`. */
  readonly withLinks?: boolean;
  /** Also purges the records of all who are removed; for a node, those of all strangers. */
  readonly purge?: boolean;
  /** Those of `Leftovers.groups` that are purged too. */
  readonly groups?: readonly ChatId[];
  /** Whether the user has confirmed a `many_joins` warning. */
  readonly confirmed?: boolean;
}

/** The admin API of a private network. Removals work even if the roster's ops cannot be resolved, as after a flood. */
export interface Admin {
  overview(): Promise<Overview>;
  rename(name: string): Promise<void>;
  configure(settings: Partial<NetworkSettings>): Promise<void>;
  add(people: readonly Address[]): Promise<void>;
  /** Approves join requests, and brings the newcomers into the groups for everyone, with their history. */
  approve(people: readonly Address[]): Promise<void>;
  decline(people: readonly Address[]): Promise<void>;
  setRole(person: Address, role: Role): Promise<void>;
  /** The closed groups and channels that have no other admin than the user. */
  soleAdminGroups(): Promise<readonly { readonly id: ChatId; readonly title: string }[]>;
  /** Makes a member an admin of the network and of these groups. Then the user steps down as an admin of the network. */
  handOver(person: Address, groups: readonly ChatId[]): Promise<void>;
  leftovers(personOrNode: Address): Promise<Leftovers>;
  /**
   * Removes a person from the network, and from the groups that the user administers. Resolves to the titles of the
   * groups in which that has failed.
   */
  remove(person: Address, options?: RemoveOptions): Promise<readonly string[]>;
  removeNode(node: Address, options?: RemoveOptions): Promise<readonly string[]>;
  lostAccount(person: Address): Promise<LostAccount>;
  /** Describes what `replace` would revert with this `undoSince`. */
  previewUndo(person: Address, since: Time): Promise<UndoPreview>;
  /** Removes a lost account and all that claim to succeed it. Resolves to a replacement link for its owner. */
  replace(person: Address, options?: ReplaceOptions): Promise<Link>;
  /** Deletes records on all nodes, and in groups also on all devices. `authors` includes their earlier accounts. */
  purge(what: Purge): Promise<void>;
  undoPurge(purge: RecentPurge): Promise<void>;
  /** Returns the chat of a reported message; undefined if this device cannot show the message. */
  chatOf(message: MessageId): Promise<ChatId | undefined>;
}
