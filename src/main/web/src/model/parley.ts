/** The root object of the engine. */
import type { ReadonlySignal } from '@preact/signals';
import type { Admin, Colleagues, Joining, Links, ListedGroups, Network } from '../network';
import type { LostDevice } from '../succession';
import type { Operator } from '../operator';
import type { Account, Me } from './account';
import type { Chat } from './chat';
import type { Access, Backfill, Connection } from './connection';
import type { Chats, Conversation } from './conversations';
import type { Devices } from './devices';
import type { UserFeatures } from './features';
import type { Files } from './files';
import type { Groups } from './groups';
import type { Message } from './messages';
import type { People, Person } from './people';
import type { Problem } from './problems';
import type { Found, SearchFilter } from './search';
import type { Settings } from './settings';
import type { Address, ChatId, MessageId } from './values';

/** An application that hosts the page. It derives its users' keys, so it can read their chats. */
export interface Application {
  readonly name: string;
  /** Its own account, which is the network's only admin, and has created its groups. */
  readonly address: Address;
}

export interface Parley {
  /** Set if an application hosts the page. There is no sign-in then: the application's login yields the account. */
  readonly application?: Application | undefined;
  /**
   * `welcome`: there is no account yet. `locked`: `account.unlock` needs the passphrase. `unreadable`: the browser
   * cannot read the keys of the stored messages. `removed`: all data was deleted.
   */
  readonly phase: ReadonlySignal<'loading' | 'welcome' | 'locked' | 'unreadable' | 'ready' | 'removed' | 'failed'>;
  readonly me: ReadonlySignal<Me | undefined>;
  readonly connection: ReadonlySignal<Connection>;
  /** Who may use the node. It is known in every phase, once the node has answered. */
  readonly access: ReadonlySignal<Access | undefined>;
  /** For a visitor without an account: the node's new base URL, if the web client runs at a former one. */
  readonly newUrl: ReadonlySignal<string | undefined>;
  /** The private network that the user is a member of. Cached on the device. */
  readonly network: ReadonlySignal<Network | undefined>;
  /** The name of this device's private network, also while the user is locked out or removed. */
  readonly networkName: ReadonlySignal<string | undefined>;
  /** The chat list without archived chats: pinned ones in pinning order, then the others by latest activity. */
  readonly conversations: ReadonlySignal<readonly Conversation[]>;
  /** True after signing in, until the server's list of chats has arrived. An empty list means nothing then. */
  readonly isLoadingChats: ReadonlySignal<boolean>;
  /** The archived chats, by latest activity. */
  readonly archived: ReadonlySignal<readonly Conversation[]>;
  /** Conversations that strangers began and the user has neither accepted nor blocked. They cause no notifications. */
  readonly requests: ReadonlySignal<readonly Conversation[]>;
  /**
   * People with an accepted dialog, and the members of the accepted groups (not channels) that the user is in. Sorted by
   * name, without the user, blocked people and former members of the private network.
   */
  readonly contacts: ReadonlySignal<readonly Person[]>;
  readonly blocked: ReadonlySignal<readonly Person[]>;
  /** Groups to which a blocked person has added the user, until the user accepts them. */
  readonly hidden: ReadonlySignal<readonly Conversation[]>;
  readonly opened: ReadonlySignal<Chat | undefined>;
  readonly found: ReadonlySignal<Found | undefined>;
  readonly backfill: Backfill;
  /** Set while the outbox has messages that are yet to be sent. */
  readonly unsent: ReadonlySignal<Unsent | undefined>;
  readonly settings: ReadonlySignal<Settings>;
  /** Current problems that concern the whole client, at most one for each code. */
  readonly problems: ReadonlySignal<readonly Problem[]>;

  /** Loads a newer version of the web client; undefined if none is ready. */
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
  /** Available only while the phase is `ready`. */
  readonly features: UserFeatures;
  /** The private network as its admins see it. */
  admin(): Promise<Admin>;
  /** The node as its operators see it. */
  operate(): Promise<Operator>;
  /** Asks the node how many peers it is connected to. */
  countPeers(): Promise<number>;

  open(chat: ChatId): Promise<void>;
  close(): void;
  /**
   * Searches names, titles and messages locally; with a filter, only messages. The result appears in `found`. An empty
   * text without a filter ends the search.
   */
  search(text: string, filter?: SearchFilter): void;
  change(settings: Partial<Settings>): void;
  /** Enables or disables Web Push, for notifications while no tab is open. */
  setPush(on: boolean): Promise<void>;
  /** Subscribes to Web Push, and asks the node for a push at once. */
  testPush(): Promise<PushTest>;
  /** Closes this tab's event stream for a few seconds. */
  pauseConnection(): void;
  /**
   * Calls `listener` for each incoming live message, only in the tab that should announce it. Not for
   * requests. For a muted chat only while it is open, or if the message mentions or answers the user.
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

/** The engine's state for a bug report. It has only codes, numbers and ids of records: no texts, names, keys or addresses. */
export interface Diagnostics extends Pick<Connection, 'state' | 'catchingUp' | 'origin'> {
  /** The node's version, once it has answered. */
  readonly version?: string;
  readonly phase: Parley['phase']['value'];
  readonly problems: readonly Problem['code'][];
  /** The ids of some of the records that this device has failed to process, and will try again. */
  readonly unprocessed: readonly string[];
}

export interface Unsent {
  readonly oldest: MessageId;
  /** Whether a tab is still encrypting files, which are lost if it closes. */
  readonly isEncrypting: boolean;
  /** Whether any of the messages has files to upload. */
  readonly isUploading: boolean;
}

export interface Arrival {
  readonly chat: Conversation;
  readonly message: Message;
  /** Whether the message mentions the user or replies to them, in a group. It then passes a mute. */
  readonly addressesUser?: boolean;
}

/** The answer of the browser's push service to a test. */
export interface PushTest {
  readonly host: string;
  readonly result: 'sent' | 'gone' | 'refused' | 'unreachable';
  /** With `refused`: the HTTP status, and the start of the response. */
  readonly status?: number;
  readonly reason?: string;
}
