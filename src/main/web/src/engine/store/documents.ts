/** The documents that a device stores. Everything is JSON: bytes are hex or base64. */
import type {
  Access,
  Address,
  ChatId,
  MessageId,
  OwnPasskey,
  Period,
  Problem,
  Settings,
  Time,
  TransferOutcome,
} from '../../model';
import type { Founding, Network } from '../../network';
import type { Attempt, Content, MOVED } from '../protocol/content';
import type { Erased, Posted } from '../protocol/conversation/posted';
import type { KeyRequest } from '../protocol/e2ee/key-request';
import type { StoredKey } from '../protocol/e2ee/key-rules';
import type { FileItem } from '../protocol/files/item';
import type { Op } from '../protocol/group';
import type { NameHistory } from '../protocol/name-conflicts';
import type { Offer } from '../protocol/offer';
import type { Kind } from '../protocol/records';
import type { Succession } from '../protocol/rules/key-changes';
import type { ReceivedPurge } from '../protocol/rules/purges';
import type { Entry } from '../protocol/shared-entries';
import type { SignedWrite } from '../protocol/signing';
import type { WireMessage, WireOp } from '../protocol/wire';
import type { DeletionFields } from './chat/deletion';
import type { DraftFields } from './chat/draft';
import type { GroupFields } from './chat/group';
import type { HousekeepingFields } from './chat/housekeeping';
import type { ListFields } from './chat/list';
import type { MembershipFields } from './chat/membership';
import type { ReadingFields } from './chat/reading';
import type { RenewalFields } from './chat/renewals';
import type { Closed, SummaryFields } from './chat/summary';
import type { SyncFields } from './chat/sync';

/** The document types of the local database. */
export interface Documents {
  /** A singleton with the id `me`. The first tab to write it wins. */
  account: Account;
  /** A singleton with the id `settings`. */
  settings: Partial<Settings>;
  /** A singleton with the id `current`. */
  node: NodeState;
  /** A singleton with the id `current`. */
  nodes: NodeList;
  /** A singleton with the id `current`: how far the device's clock was behind the node's. */
  clockSkew: { readonly ms: number };
  /** A singleton with the id `current`. */
  admissions: Admissions;
  /** The verified roster ops that determine a network's nodes, by network id. */
  rosterOps: readonly Op[];
  /** A singleton with the id `current`. */
  network: StoredNetwork;
  /** A singleton with the id `current`. */
  purges: StoredPurges;
  /** A singleton with the id `current`. */
  joining: JoinAttempt;
  /** The chats, by chat id. */
  chat: Chat;
  /** A singleton with the id `current`. */
  coverage: Coverage;
  /** The chat keys, by chat id. */
  keys: readonly StoredKey[];
  /**
   * The readers of a chat while a key was current, by chat id and key id. Stored separately, since the list can be
   * long.
   */
  keyReaders: readonly Address[];
  /** The key requests, by chat id. */
  keyRequests: KeyRequests;
  /** The known users, by address. */
  person: Person;
  /** The ops of each group, by chat id. */
  group: Group;
  /**
   * The members of an accepted group or the roster, by its id. Stored apart from the ops, which are slow to load and
   * resolve.
   */
  members: readonly Address[];
  /** The entries of the map that the user's devices share, by kind and key. */
  entry: StoredEntry;
  /** A singleton with the id `this`. */
  device: ThisDevice;
  /** The outbox, by a random id. */
  outgoing: Outgoing;
  /** The user's files that the nodes must delete, by file id. */
  withdrawal: ChatAddress;
  /** The history transfers, by a random id. */
  transfer: Transfer;
}

export type DocumentType = keyof Documents;

export interface Account {
  readonly address: Address;
  readonly key: string;
  /** The entropy of the recovery words, until the user has written them down. Absent if a passkey is their backup. */
  readonly entropy?: string | undefined;
  /**
   * The entropy of the second set of words, from which a reset encryption secret derives, until they are written down.
   */
  readonly secondEntropy?: string | undefined;
  /** The passkey from which the words derive. */
  readonly passkey?: OwnPasskey | undefined;
  /** The entry of the passkey that was last added or used here. It is republished if a stale device drops it. */
  readonly passkeyEntry?: string | undefined;
  /** Whether the signing key was made here, so no other device can have announced an encryption key. */
  readonly madeHere: boolean;
  /** The secret for encryption; absent if only a signing key was imported. */
  readonly secret?: string | undefined;
  /**
   * A pending encryption secret and its words. They replace the current ones once the user's identity publishes the
   * key.
   */
  readonly next?: { readonly secret: string; readonly secondEntropy: string } | undefined;
  /** The keys of archives that were saved before a new secret or a lock-out. */
  readonly formerBackupKeys?: readonly string[] | undefined;
  /** The signed time of the newest identity that this device has seen or published. */
  readonly identityTs: Time;
  /** The name that the user has chosen, until it is published. */
  readonly name?: string | undefined;
  /** The chosen picture in base64, until it is published; empty if the user has removed it. */
  readonly picture?: string | undefined;
  /** Set from the moment the user has asked to lock out a device until the new key is in use. */
  readonly lockOut?: LockOutPlan | undefined;
  /** Set after the switch to a new key, until the other documents are migrated. */
  readonly carryOver?: { readonly from: Address; readonly groups: LockOutPlan['groups'] } | undefined;
  /** Set after the switch to a new key, until the user has seen the closing screen. */
  readonly lockedOut?: boolean | 'replaced' | 'returned' | undefined;
  /** The node's id of this browser's push subscription. */
  readonly push?: string | undefined;
  /** The ids of earlier push subscriptions, which a previously used node may still have. */
  readonly formerPushes?: readonly string[] | undefined;
}

export interface LockOutPlan {
  /** The entropy of the new key's recovery words. */
  readonly entropy: string;
  /** Set if the new key joins through an admin's link. Otherwise the old key has yet to retire itself. */
  readonly byLink?: boolean | undefined;
  /** Set once a node has confirmed the lock-out, while the new key awaits that link. */
  readonly isLocked?: boolean | undefined;
  /** The groups that the old key is leaving, and whether the new key is an admin there or has to wait for one. */
  readonly groups: { readonly [chat: ChatId]: 'admin' | 'waiting' };
}

export interface NodeState {
  /** The schema version under whose rules all records were processed: see `reprocess.ts`. */
  readonly processedWith?: number | undefined;
  readonly peer: string;
  /** The cursor at which the event stream resumes. */
  readonly cursor?: string | undefined;
  /** The peer id of the node that served the last stream. Behind a load balancer that can be a sibling of `peer`. */
  readonly servedBy: string;
  /** Whether a proxy held the event stream back, so that the next connection begins with long polling. */
  readonly isPolling?: boolean | undefined;
  /** The sync epoch. It changes when events were missed, which invalidates all earlier comparisons with the node. */
  readonly epoch: string;
  /** Whether the list of conversations was read in this epoch. From then on, events keep it up to date. */
  readonly listed?: boolean | undefined;
  /** The node's message retention in days; absent or 0 if unlimited. */
  readonly messageDays?: number | undefined;
  /** The high-water mark up to which the node was checked for lost records; absent if it never was. */
  readonly checkedUpTo?: Time | undefined;
  /** The chats with records that the node has lost, and that are not re-uploaded yet. */
  readonly unreturned?: readonly ChatId[] | undefined;
}

export interface KnownNode extends NodeAddress {
  /** In a private network, the signed time of the identity that has the URL. */
  readonly ts?: Time | undefined;
}

/** The failover candidates for the home node, which serves the web client. */
export interface NodeList {
  /** The network id; absent in an open network. */
  readonly network?: ChatId | undefined;
  /** The peer id of the home node. */
  readonly home: string;
  readonly homeRemoved?: boolean | undefined;
  /** The home node's current base URL, if the web client was loaded from a former one. */
  readonly newUrl?: string | undefined;
  readonly nodes: readonly KnownNode[];
  /** The hash of the node list that was last verified, so that an unchanged list is not verified again. */
  readonly claim?: string | undefined;
  /** The node in use after a failover. */
  readonly away?: NodeAddress | undefined;
  /** When the client last switched nodes. */
  readonly switched?: Time | undefined;
}

export interface StoredNetwork {
  readonly access?: Access | undefined;
  /** The node's latest description of the private network. */
  readonly roster?: ListedRoster | undefined;
  /** What the network's first admin has chosen, until it is applied. */
  readonly founding?: (Founding & { readonly network: ChatId }) | undefined;
  /** The name of the network that the user has requested to join, until the user is admitted. */
  readonly asked?: string | undefined;
  /** The code of the link to the group that the user joins once admitted. */
  readonly afterApproval?: string | undefined;
  /** The applicants whom this device approves, until they have the groups for everyone and their shared keys. */
  readonly onboarding?: readonly Address[] | undefined;
  /** How many limited ops the user's ops have referenced since a time within the last day. */
  readonly named?: { readonly since: Time; readonly count: number } | undefined;
  /** The codes of the links by which the user has joined on this device, by the id of the group or the roster. */
  readonly joinedBy?: { readonly [id: ChatId]: string | undefined } | undefined;
  /** The key that the user has consented to succeed, in the join of the roster on this device. */
  readonly replaced?: Address | undefined;
  /** When the user's key first joined the roster. */
  readonly joinedAt?: Time | undefined;
  /** The retired keys, each with the time after which this device ignores its records. */
  readonly retired?: { readonly [key: Address]: Time | undefined } | undefined;
  /** The facts with which the summaries of all chats were last derived. */
  readonly derivedWith?: ComparableFacts | undefined;
}

/** What the summaries of chats depend on beside their own records, in a form that shows a change. */
export interface ComparableFacts {
  readonly standings: string;
  readonly strangers: { readonly [group: ChatId]: string | undefined };
}

/** Whom the verified roster has admitted, so that the rules of a chat need not load and resolve its ops. */
export interface Admissions {
  /** The keys that are or were members; absent if the roster cannot be resolved. */
  readonly members?: readonly Address[] | undefined;
  /** The keys that are or were nodes; absent like `members`. */
  readonly nodes?: readonly Address[] | undefined;
  /** The terms of the network's admins, in HLC timestamps. */
  readonly admins: readonly { readonly user: Address; readonly from: string; readonly until?: string | undefined }[];
}

export interface StoredPurges {
  /** The purges that are in effect, according to the roster's ops. */
  readonly active: readonly ReceivedPurge[];
  /** The new and the cancelled purges whose messages have yet to be re-evaluated. */
  readonly unswept: readonly ReceivedPurge[];
}

export interface ListedRoster extends Network {
  /** The address of the root key, which belongs to no person. */
  readonly root: Address;
  /** For an admin: those who wait for approval, if there are any. */
  readonly waiting?: readonly Address[];
}

/** The state for retrying a join whose response was lost, since the link may be used up by then. */
export interface JoinAttempt {
  /** The entropy of a newcomer's key. The account is created only after the join has succeeded. */
  readonly entropy?: string | undefined;
  /** The passkey that has given this entropy. */
  readonly passkey?: { readonly id: string; readonly isBackedUp: boolean } | undefined;
  /** The newcomer's picture, in base64. */
  readonly picture?: string | undefined;
  /** The address of the link's key, and the node's description of the link. */
  readonly link?: Address | undefined;
  readonly offer?: Offer | undefined;
}

/** One flat document. Each subject declares its fields in the folder `chat`. */
export interface Chat
  extends
    DeletionFields,
    DraftFields,
    GroupFields,
    HousekeepingFields,
    ListFields,
    MembershipFields,
    ReadingFields,
    RenewalFields,
    SummaryFields,
    SyncFields {
  readonly id: ChatId;
  readonly kind: Kind;
  readonly peer?: Address | undefined;
}

export interface PendingKeyRequest extends KeyRequest, Pick<Message, 'id' | 'author' | 'ts' | 'hlc'> {
  /** Whether this device has answered the key request, or has seen that enough others have. */
  readonly isAnswered?: boolean | undefined;
}

export interface SentRequest extends KeyRequest, Pick<Message, 'id' | 'ts' | 'hlc'> {
  /** When this device last requested keys, not counting withdrawals. */
  readonly asked: Time;
  readonly isAnswered?: true | undefined;
}

/** A negative cache entry: a search of a chat's key grants that did not find these keys. */
export interface FailedSearch {
  readonly keyIds: readonly string[];
  /** A hash of the secret with which the grants were opened. */
  readonly secretHash: string;
  readonly round: string;
  /** The time from which on the grants were read. */
  readonly since: Time;
  /** When all of these keys were sought for the first time, and for the last time. */
  readonly first: Time;
  readonly last: Time;
}

export interface KeyRequests {
  /** Each user's newest key request. */
  readonly standing: readonly PendingKeyRequest[];
  /** This device's latest key request. */
  readonly sent?: SentRequest | undefined;
  readonly failedSearch?: FailedSearch | undefined;
}

export interface Coverage {
  /** The periods of which this device has all messages, oldest first. */
  readonly periods: readonly Period[];
  /** The latest period in which this device was offline. */
  readonly absence?: Period | undefined;
  /** The user knows about the missing periods up to this time. */
  readonly told?: Time | undefined;
}

/** The fields that identify a chat in API requests. */
export type ChatAddress = Pick<Chat, 'id' | 'kind' | 'peer'>;

export interface Message {
  readonly id: MessageId;
  readonly author: Address;
  readonly ts: Time;
  readonly hlc: string;
  readonly type: number;
  readonly text: string;
  /** In base64; the decrypted `control` if the message was encrypted and could be decrypted. */
  readonly control: string;
  readonly encrypted: boolean;
  readonly closed?: Closed | undefined;
  /** Whether the message was encrypted with a shared key, which later members may receive. */
  readonly shared?: boolean | undefined;
  /** The signed expiry time, at which nodes and devices erase the message. */
  readonly until?: Time | undefined;
  /**
   * Set on a renewed message until it is decrypted. It must then turn out to be one of these pins, or an edit of one.
   */
  readonly renewedPins?: readonly MessageId[] | undefined;
  /** See `Posted.isErasure`. */
  readonly isErasure?: boolean | undefined;
  /** The arrival time of a late message: one in a range that this device had already shown as complete. */
  readonly late?: Time | undefined;
  /** The ids of the other attempts to send this text. A change of any of them applies to it. */
  readonly attempts?: readonly MessageId[] | undefined;
  /** The id that the message had on this device before it was sent. */
  readonly local?: string | undefined;
  /** The message's reactions, responses, edits and deletes, without most of the superseded ones. */
  readonly changes?: readonly Change[] | undefined;
  /** The ids of the text's superseded edits, which a delete must erase on the nodes too. */
  readonly replacedEdits?: readonly MessageId[] | undefined;
  /** Set once the message is a tombstone, without text, items and changes. */
  readonly erased?: Erased | undefined;
}

/** A reaction, a response, an edit or a delete, as it is stored with its target. A delete names only that target. */
export interface Change extends Posted {
  readonly content: Content;
  readonly receivedAt: Time;
}

export interface Person {
  readonly address: Address;
  /** The identity's blob, in base64. */
  readonly blob: string;
  /** The signed time of the identity. An older identity replaces it only while it is provisional. */
  readonly ts: Time;
  /** Whether that time was in the future when the identity was stored, and each time that a node has served it. */
  readonly isProvisional?: true | undefined;
  /** When the identity was last requested from the node. */
  readonly asked: Time;
  /** When this device saw that the person has replaced their public key. */
  readonly keyChanged?: Time | undefined;
  /** The names that this device has seen the person give up, oldest first. */
  readonly formerNames?: readonly { readonly name: string; readonly until: Time }[] | undefined;
  /** Absent until the first identity is stored. */
  readonly named?: NameHistory | undefined;
  /** When the key joined the network. Set only if this device was in use by then. */
  readonly joined?: Time | undefined;
  /** Whether the roster's signed ops make the key an admin of the network. */
  readonly admin?: boolean | undefined;
  /** The user's own name for the person. */
  readonly nickname?: string | undefined;
  readonly checked?: Time | undefined;
  /** Whether the user has blocked this key. Ask `isBlocked`, since a block applies to all keys of a person. */
  readonly blocked?: boolean | undefined;
  /** Whether the roster's signed ops say that the key is out of the network. */
  readonly out?: boolean | undefined;
  /** The user had this key before locking out a device. */
  readonly formerSelf?: boolean | undefined;
  /** This key's successor, according to the roster's ops. */
  readonly succession?: Succession | undefined;
  /** The successor key that the user has accepted. It applies only while it equals `succession.next`. */
  readonly continuedAs?: Address | undefined;
  /** Whether the user, as an admin, has chosen not to send this retired key's owner a link. */
  readonly isLockOutDismissed?: boolean | undefined;
}

export interface StoredEntry extends Entry {
  /** The signed time of the newest message that carried the entry; 0 if it is unsent. */
  readonly sent: Time;
  /** The local document's value at the last reconciliation, for detecting local changes. */
  readonly local: string;
  /** Whether this is a remote entry that is not yet applied to the documents. */
  readonly pending?: boolean | undefined;
}

export interface ThisDevice {
  readonly id: string;
  readonly name: string;
  readonly added: Time;
  /** The ids of the later devices whose notice the user has dismissed. */
  readonly noticed: readonly string[];
  /** In which epoch the user's own dialog was last read, and with the secret of which key. */
  readonly read?: { readonly epoch: string | undefined; readonly key: string } | undefined;
}

/** A history transfer to or from another device of the user. */
export interface Transfer {
  readonly role: 'old' | 'new';
  /** The transfer's encryption secret, known only to the two devices, and deleted on completion. */
  readonly secret?: string | undefined;
  readonly began: Time;
  /** When the transfer last made progress. */
  readonly active: Time;
  /** How many parts this device has sent or stored, and which share of the whole they are. */
  readonly count: number;
  readonly share: number;
  readonly outcome?: TransferOutcome | undefined;
  /** Whether the transfer is hidden from the UI. */
  readonly dismissed?: boolean | undefined;

  /** The parts that the new device has not acknowledged. This and the following fields exist only on the old device. */
  readonly parts?: readonly Part[] | undefined;
  /** The new base URL, if the account is moving to another origin. */
  readonly movesTo?: string | undefined;
  readonly storedShare?: number | undefined;
  /** The ids of the files of an unfinished part. */
  readonly uploading?: readonly string[] | undefined;
  /** The size of all parts so far, and where the next one begins. */
  readonly bytes?: number | undefined;
  readonly cursor?: TransferCursor | undefined;
}

export type PartFile = Pick<FileItem, 'id' | 'key' | 'size'>;

export interface Part {
  readonly files: readonly PartFile[];
  /** The fraction of the history sent up to and including this part. It is 1 only for the last part. */
  readonly share: number;
}

export interface TransferCursor {
  /** The number of a chat's document. */
  readonly chat: number;
  /** Set once all messages are sent: the sort position of the message whose files are next. */
  readonly message?: string;
}

export interface Group {
  /** The group's ops in arrival order. Those from an archive have no signature until a node delivers them. */
  readonly ops: readonly (Op | WireOp)[];
  /** The cursor for fetching newer ops; empty to fetch all. */
  readonly cursor: string;
  /** Whether events have delivered ops beyond the cursor. A node would reject it as a message's precondition. */
  readonly isCursorOld?: true | undefined;
  /** Whether the node reports heads that don't follow from the ops that it delivered. */
  readonly withheld: boolean;
  /** Whether this device has failed to apply an op. It sends nothing in the group until it has applied them all. */
  readonly hasFailedOp?: true | undefined;
  /** The heads that the node reported last, as one text. */
  readonly heads?: string | undefined;
  /** The local log of membership changes; absent until the ops can be resolved. */
  readonly log?: GroupLog | undefined;
}

/** See `group-log.ts`. */
export interface GroupLog {
  /** The time of the first download; 0 if it is unknown. */
  readonly since: Time;
  /** The members when the ops were last resolved. */
  readonly members: readonly Address[];
  /** For the roster: the keys that were out of the network when the ops were last resolved. */
  readonly out: readonly Address[];
  /** When each op took effect locally, by op id, in timeline order. */
  readonly receipts: Readonly<Record<string, OpReceipt>>;
  readonly access: readonly AccessChange[];
  /** The members who are back despite a removal, until the user decides about them. */
  readonly returned: readonly Address[];
}

interface LogEntry {
  /** The arrival time, by this device's clock. */
  readonly received: Time;
  /** The time at which the entry's notice is placed in the timeline. */
  readonly shown: Time;
}

/** Records when an op first took effect on this device. */
export interface OpReceipt extends LogEntry {
  /** Whether the op's target was a member before. */
  readonly wasMember: boolean;
}

/** Records that a user has gained or lost read access, where no op's notice explains it. */
export interface AccessChange extends LogEntry {
  readonly user: Address;
  readonly hasAccess: boolean;
}

/** A message whose type has no `Content`. */
interface RawContent {
  readonly type: typeof MOVED;
  readonly text: string;
  /** The message's `control` bytes, in base64. */
  readonly control: string;
}

export interface Outgoing {
  readonly id: string;
  readonly chat: ChatId;
  /** The content. A reply or a change can reference a message that is still in the outbox. */
  readonly content: Content | RawContent;
  /** Shared by entries that belong together. If a change is rolled back, the rest of its batch is discarded. */
  readonly batch?: string | undefined;
  /** Marks a response as a heartbeat, which causes no push, and which nodes delete at this time. */
  readonly heartbeatUntil?: Time | undefined;
  /** Set before the message's file records are sent. */
  readonly announced?: boolean | undefined;
  /** When the upload of the message's files completed. */
  readonly uploaded?: Time | undefined;
  /** For a delete: the ids of the user's files that are withdrawn with its targets. */
  readonly withdraws?: readonly string[] | undefined;
  readonly time: Time;
  /** The signed request. Retries resend it unchanged, which is idempotent. */
  readonly signed?: Signed | undefined;
  /** The first send attempt, and the ids of all attempts. A node may have stored any of them. */
  readonly first?: Attempt | undefined;
  readonly attempts?: readonly MessageId[] | undefined;
  /** The ids of the attempts that the user's former key has made in the same group. */
  readonly formerAttempts?: readonly MessageId[] | undefined;
  readonly problem?: Problem | undefined;
}

/** The preconditions that a node checks before it accepts a message: the `if` of the request. */
export interface Conditions {
  /** The cursors after the ops that the author knows, of the group and of the roster. */
  readonly ops?: string | undefined;
  readonly roster?: string | undefined;
  readonly identities?: readonly { readonly address: Address; readonly ts: Time; readonly digest: string }[];
  /** The grant of the message's key. */
  readonly record?: MessageId | undefined;
}

export interface SignedMessage {
  readonly write: SignedWrite;
  readonly id: MessageId;
}

/** A message of the outbox, ready to send. */
export interface Signed extends SignedMessage {
  /** The key id, timer and conditions are absent from an erasure, which is not encrypted. */
  readonly keyId?: string | undefined;
  readonly timer?: number | undefined;
  readonly conditions?: Conditions | undefined;
}

/** A node other than the home node. */
export interface NodeAddress {
  /** The node's base URL, which ends with a slash. */
  readonly url: string;
  /** The pinned peer id for which requests are signed, whatever id the node reports. */
  readonly peer: string;
}

export interface SignedCopy {
  readonly wire: WireMessage;
  /** For a delete: the ids of the files that were withdrawn with it. */
  readonly withdraws?: readonly string[] | undefined;
}
