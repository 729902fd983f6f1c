/** The interface between the UI and the engine for links and private networks. See `model/`. */
import type { ReadonlySignal } from '@preact/signals';
import type { Address, ChatId, MessageId, Person, Role, Time } from './model';
import type { LostAccount, ReplaceOptions } from './succession';

/** 0 means for ever, or no limit. Sizes are in bytes. */
export interface NetworkSettings {
  readonly messageDays: number;
  /** Here 0 means as long as messages. */
  readonly fileDays: number;
  readonly quota: number;
  readonly largestFile: number;
}

/** The private network that the user is in. */
export interface Network {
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
  /** Of the group or channel, or else of the network. */
  readonly title: string;
  /** The name of the private network that a group or channel is in. */
  readonly network?: string;
  /** 0 for the link of a network's first admin. */
  readonly members: number;
  readonly chat?: ChatId;
  readonly inviter?: Person;
  /** An admin has made the link for the user, whose account on this device was lost. Joining makes a new one. */
  readonly replacesAccount?: true;
  /** The user is a former member. Joining makes a new account, if the link is a new personal one. */
  readonly isReturn?: true;
  /** Who joins by it waits until an admin approves. */
  readonly needsApproval?: true;
  /** The user is in already, so joining only opens the chat. */
  readonly joined: boolean;
}

export interface JoinRequest {
  /** The network's name; empty if another device of the user has asked. */
  readonly network: string;
  readonly state: 'waiting' | 'approved' | 'declined';
}

export interface Joining {
  /** The code of the link that the page was opened with. It stays until `join` or `dismiss`. */
  readonly pending: ReadonlySignal<string | undefined>;
  /** Set from a newcomer's join by a link with approval until `ListedGroups.arrive`. It survives a reload. */
  readonly request: ReadonlySignal<JoinRequest | undefined>;
  /** The code in a pasted link; undefined if the text is no such link. */
  readCode(text: string): string | undefined;
  /** Asks the node about a link, and sends nothing else. It works in every phase. Rejects with `link_invalid` or `link_ended`. */
  look(code: string): Promise<LinkPreview>;
  /**
   * Joins, and resolves to the chat to open, if there is one. In the phase `welcome` it first creates an account with
   * `name`; if joining then fails, the phase stays `welcome`. A network's first admin gives `networkName`, which is
   * set as soon as the node has made the user an admin, even after a reload.
   */
  join(code: string, name?: string, networkName?: string): Promise<ChatId | undefined>;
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
  /** Absent if it was made in the server's shell. */
  readonly maker?: Person;
  readonly created: Time;
  /** Both are `Infinity` without a limit. */
  readonly expires: Time;
  readonly uses: number;
  readonly used: number;
  /** At most 100. */
  readonly joined: readonly Person[];
  readonly state: LinkState;
  /** Only its maker has it, unless it is the poster's. */
  readonly url?: string;
}

export interface LinkOptions {
  readonly days?: number;
  readonly uses?: number;
}

export interface Links {
  /** For the network's admins: a link that also opens a dialog with the user. Once it is used, this device lists that. */
  forPerson(): Promise<Link>;
  /** For the group's admins. Unless the user is an admin of the network too, it works for colleagues only. */
  forGroup(chat: ChatId, options?: LinkOptions): Promise<Link>;
  /** For the network's admins. */
  forNetwork(options?: LinkOptions): Promise<Link>;
  /** The URL of the network's lasting link with approval, if it has one. Every member may pass it on. */
  poster(): Promise<string | undefined>;
  /** For the network's admins: the same, after making one if necessary. */
  forPoster(): Promise<string>;
  forNode(): Promise<Link>;
  /** The links of a group, or else of the network, that the user may see. Newest first. */
  list(chat?: ChatId): Promise<readonly Link[]>;
  /**
   * Turns a link off, in the group and in the network. With `removeInvitees`, all who came by it are removed too. Rejects with
   * `many_joins` unless the user has `confirmed` that.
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
  /** All people join it without a tap. */
  readonly forEveryone: boolean;
  /** The user's standing. `due`: the engine is about to join it. */
  readonly state: 'member' | 'open' | 'due' | 'banned';
}

export interface ListedGroups {
  /** Those for everyone first, then by title. */
  list(): Promise<readonly ListedGroup[]>;
  join(chat: ChatId): Promise<void>;
  /** @param history whether new members see earlier messages */
  create(kind: ListedGroup['kind'], title: string, history: boolean): Promise<ChatId>;
  /** For the network's admins. */
  setForEveryone(chat: ChatId, isOn: boolean): Promise<void>;
  /** For somebody who has just come into the network: joins the groups for everyone, and resolves to the first. */
  arrive(): Promise<ChatId | undefined>;
}

export interface Colleague {
  readonly person: Person;
  readonly role: Role;
  readonly since: Time;
  /** Who added the person, or made the link. Absent if that was the server's shell. */
  readonly invitedBy?: Person;
  /** In bytes; only admins get it. */
  readonly stored?: number;
}

export interface ColleagueQuery {
  readonly text?: string;
  readonly adminsOnly?: boolean;
  readonly order?: 'name' | 'joined' | 'stored';
  readonly limit: number;
}

/** The people of a private network. There may be 10 000, so only the names that are shown are verified. */
export interface Colleagues {
  /** `total` is the number of all that match. */
  find(query: ColleagueQuery): Promise<{ readonly colleagues: readonly Colleague[]; readonly total: number }>;
  /** For admins: those who have asked to join. */
  readonly waiting: ReadonlySignal<readonly Person[]>;
  /**
   * The people whose names look alike, each beside the other. `active` is the latest sign of life that the user can
   * see, such as a read receipt in a listed group.
   */
  namesakes(): Promise<readonly (Colleague & { readonly active: Time })[]>;
  /** Tells the network's admins about a message of a channel, with a link by which they can purge it. */
  report(chat: ChatId, message: MessageId): Promise<void>;
  dismissNotice(): void;
}

export interface NetworkNode {
  readonly address: Address;
  /** These three are unknown until the node has published them. */
  readonly peerId?: string;
  readonly name?: string;
  readonly url?: string;
  readonly isThis: boolean;
  readonly connected: boolean;
  /** Set if neither it nor this node can be dialled, as with two nodes at home. Then this node cannot tell if it runs. */
  readonly isOutOfReach?: true;
  readonly lastSeen?: Time;
  /** The bytes of new records that it has brought to this node in the last day, and how many of them strangers wrote. */
  readonly brought: number;
  readonly broughtOfStrangers: number;
  /**
   * Set if it has brought much data of strangers, and such data is still stored. `most` means that no node has brought
   * more, also none that was removed since. It proves nothing: honest nodes pass on what they get.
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
  /** The bytes of keys that were never in the network. */
  readonly storedByStrangers: number;
  /** The largest first, at most 100. */
  readonly outsiders: readonly Outsider[];
}

export interface Purge {
  readonly messages?: readonly MessageId[];
  readonly chats?: readonly ChatId[];
  readonly authors?: readonly Address[];
  readonly strangers?: boolean;
}

/** What a removal would leave behind. */
export interface Leftovers {
  /** The people whom the person or node has let in, and the new accounts of those. */
  readonly invitees: readonly Person[];
  /** The live links by which the person came. */
  readonly usedLinks: readonly Link[];
  /** Further live links of others that the person or node could know. */
  readonly links: readonly Link[];
  /** The other nodes that came by the node's link. They are always removed with it. */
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
  /** See `Links.revoke`. */
  readonly confirmed?: boolean;
}

/** What the admins of a private network can do. A removal works without the roster's ops too, as in a flooded roster. */
export interface Admin {
  overview(): Promise<Overview>;
  rename(name: string): Promise<void>;
  configure(settings: Partial<NetworkSettings>): Promise<void>;
  add(people: readonly Address[]): Promise<void>;
  /** Both answer people who wait for approval. */
  approve(people: readonly Address[]): Promise<void>;
  decline(people: readonly Address[]): Promise<void>;
  setRole(person: Address, role: Role): Promise<void>;
  /** The closed groups and channels that have no other admin than the user. */
  soleAdminGroups(): Promise<readonly { readonly id: ChatId; readonly title: string }[]>;
  /** Makes a member an admin of the network and of these groups. Then the user steps down as an admin of the network. */
  handOver(person: Address, groups: readonly ChatId[]): Promise<void>;
  leftovers(personOrNode: Address): Promise<Leftovers>;
  /**
   * Both also remove the people from the groups in which the user is an admin. They resolve to the titles of those
   * groups in which that has failed.
   */
  remove(person: Address, options?: RemoveOptions): Promise<readonly string[]>;
  removeNode(node: Address, options?: RemoveOptions): Promise<readonly string[]>;
  lostAccount(person: Address): Promise<LostAccount>;
  /** Removes a lost account and those that have claimed its place. Resolves to the link by which its owner comes back. */
  replace(person: Address, options?: ReplaceOptions): Promise<Link>;
  purge(what: Purge): Promise<void>;
}
