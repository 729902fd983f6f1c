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
import type { Network } from '../../network';
import type { Attempt, Content, MOVED } from '../protocol/content';
import type { Erased, Posted } from '../protocol/conversation/posted';
import type { KeyRequest } from '../protocol/e2ee/key-request';
import type { StoredKey } from '../protocol/e2ee/key-rules';
import type { FileItem } from '../protocol/files/item';
import type { Op } from '../protocol/group';
import type { Offer } from '../protocol/offer';
import type { Kind } from '../protocol/records';
import type { Succession } from '../protocol/rules/key-changes';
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

/** The document types; the comment on each names its id. */
export interface Documents {
  /** `me`; the first tab that writes it decides. */
  account: Account;
  /** `settings` */
  settings: Partial<Settings>;
  /** `current` */
  node: NodeState;
  /** `current` */
  nodes: NodeList;
  /** A network id. The verified ops of its roster that decide about its nodes. */
  rosterOps: readonly Op[];
  /** `current` */
  network: StoredNetwork;
  /** `current` */
  joining: JoinAttempt;
  /** A chat id. */
  chat: Chat;
  /** `current` */
  coverage: Coverage;
  /** A chat id. */
  keys: readonly StoredKey[];
  /** A chat id and a key id. Who read the chat while the key did fit. It is stored apart, since it can be long. */
  keyReaders: readonly Address[];
  /** A chat id. */
  keyRequests: KeyRequests;
  /** An address. */
  person: Person;
  /** A chat id. */
  group: Group;
  /** The id of an accepted group or of the roster. Its members are stored apart from its ops, which are slow to load and resolve. */
  members: readonly Address[];
  /** The kind and key of an entry in the map that the user's devices share. */
  entry: StoredEntry;
  /** `this` */
  device: ThisDevice;
  /** A random id. */
  outgoing: Outgoing;
  /** The id of a file of the user that the nodes must delete. */
  withdrawal: ChatAddress;
  /** A random id. */
  transfer: Transfer;
}

export type DocumentType = keyof Documents;

export interface Account {
  readonly address: Address;
  /** The private key. */
  readonly key: string;
  /** The entropy of the recovery words, until the user has written them down. Absent if a passkey is their backup. */
  readonly entropy?: string | undefined;
  /** The same for the second set of words, from which a new secret derives. */
  readonly secondEntropy?: string | undefined;
  /** The passkey from which the words derive. */
  readonly passkey?: OwnPasskey | undefined;
  /** Whether the signing key was made here, so no other device can have announced an encryption key. */
  readonly madeHere: boolean;
  /** The secret for encryption; absent if only a signing key was imported. */
  readonly secret?: string | undefined;
  /** A new secret and its words. They replace the present ones once the user's identity announces them. */
  readonly next?: { readonly secret: string; readonly secondEntropy: string } | undefined;
  /** The signed time of the newest identity that this device has seen or published. */
  readonly identityTs: Time;
  /** The name that the user has chosen, until it is published. */
  readonly name?: string | undefined;
  /** The same for the picture, in base64; empty if the user has removed it. */
  readonly picture?: string | undefined;
  /** Set from the moment the user has asked to lock out a device until the new key is in use. */
  readonly lockOut?: LockOutPlan | undefined;
  /** Set after the change to a new key until the other documents have followed. */
  readonly carryOver?: { readonly from: Address; readonly groups: LockOutPlan['groups'] } | undefined;
  /** Set after that change, until the user has seen what is left to do. */
  readonly lockedOut?: boolean | 'returned' | undefined;
  /** The node's id of this browser's push subscription. */
  readonly push?: string | undefined;
  /** The ids that it had before. A node that the page has left may still have one of them. */
  readonly formerPushes?: readonly string[] | undefined;
}

export interface LockOutPlan {
  /** Of the recovery words of the new key. */
  readonly entropy: string;
  /** Set if an admin's link brings the new key in. Otherwise the old key names it. */
  readonly byLink?: boolean | undefined;
  /** The groups that the old key is leaving, and whether the new key is an admin there or has to wait for one. */
  readonly groups: { readonly [chat: ChatId]: 'admin' | 'waiting' };
}

export interface NodeState {
  readonly peer: string;
  /** The cursor at which the event stream resumes. */
  readonly cursor?: string | undefined;
  /** The peer id of the node that served the last stream. Behind a load balancer that can be a sibling of `peer`. */
  readonly servedBy: string;
  /** Changes when events were missed: what was compared with the node before must be compared again. */
  readonly epoch: string;
  /** Whether the list of conversations was read in this epoch. From then on, events keep it up to date. */
  readonly listed?: boolean | undefined;
  /** For how many days the node keeps messages; absent or 0 for ever. */
  readonly messageDays?: number | undefined;
  /** The node was asked whether it has this device's records that are older than this. Absent: about none. */
  readonly checkedUpTo?: Time | undefined;
  /** The chats of which the node lacks records, and has not taken them back yet. */
  readonly unreturned?: readonly ChatId[] | undefined;
}

export interface KnownNode extends NodeAddress {
  /** In a private network, the signed time of the identity that has the URL. */
  readonly ts?: Time | undefined;
}

/** The nodes at which the page may go on when its own node fails. */
export interface NodeList {
  /** Absent in an open network. */
  readonly network?: ChatId | undefined;
  /** The peer id of the page's own node. */
  readonly home: string;
  readonly homeRemoved?: boolean | undefined;
  /** The base URL that the page's own node has now, if the page is at a former one. */
  readonly newUrl?: string | undefined;
  readonly nodes: readonly KnownNode[];
  /** The hash of what a node said about the nodes when they were verified. The same words need no second look. */
  readonly claim?: string | undefined;
  /** The node that is used in place of the page's own. */
  readonly away?: NodeAddress | undefined;
  /** When the page last went from one node to another. */
  readonly switched?: Time | undefined;
}

export interface StoredNetwork {
  readonly access?: Access | undefined;
  /** Of a private network, as the node described it last. */
  readonly roster?: ListedRoster | undefined;
  /** The name that the network's first admin has typed, until it is set. */
  readonly newName?: { readonly network: ChatId; readonly name: string } | undefined;
  /** The name of the network that the user has asked to join, until she has arrived in it. */
  readonly asked?: string | undefined;
  /** How many ops of links and nodes the user's ops have named since a time within the last day. */
  readonly named?: { readonly since: Time; readonly count: number } | undefined;
  /** The addresses of the personal links that were made on this device, until they are used or have ended. */
  readonly friendLinks?: readonly Address[] | undefined;
  /** The codes of the links by which the user has joined on this device, by the id of the group or the roster. */
  readonly joinedBy?: { readonly [id: ChatId]: string | undefined } | undefined;
}

export interface ListedRoster extends Network {
  readonly id: ChatId;
  /** The address of the root key, which belongs to no person. */
  readonly root: Address;
  /** For an admin: those who wait for approval, if there are any. */
  readonly waiting?: readonly Address[];
}

/** What a retry needs if the answer to a join was lost: the link may be used up by then. */
export interface JoinAttempt {
  /** Of the key of a newcomer, who gets an account only when the join has succeeded. */
  readonly entropy?: string | undefined;
  /** The passkey that has given this entropy. */
  readonly passkey?: { readonly id: string; readonly isBackedUp: boolean } | undefined;
  /** The newcomer's picture, in base64. */
  readonly picture?: string | undefined;
  /** The address of the link's key, and the node's answer about it. */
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
  /** This device has answered it, or has seen that enough others have. */
  readonly isAnswered?: boolean | undefined;
}

export interface SentRequest extends KeyRequest, Pick<Message, 'id' | 'ts' | 'hlc'> {
  /** When this device last asked. A withdrawal does not count. */
  readonly asked: Time;
  readonly isAnswered?: true | undefined;
}

/** A search of a chat's grants that has not found some keys. */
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

/** The key requests in a chat. */
export interface KeyRequests {
  /** The newest one of each user. */
  readonly standing: readonly PendingKeyRequest[];
  /** The last one of this device. */
  readonly sent?: SentRequest | undefined;
  readonly failedSearch?: FailedSearch | undefined;
}

export interface Coverage {
  /** The periods of which this device has all messages, oldest first. */
  readonly periods: readonly Period[];
  /** The user knows about the missing periods up to this time. */
  readonly told?: Time | undefined;
}

/** How requests name a chat. */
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
  /** Whether its key is one that later members may get. */
  readonly shared?: boolean | undefined;
  /** The time at which its author has asked nodes and devices to erase it. */
  readonly until?: Time | undefined;
  /** Set until it is decrypted, if it came in a renewal. It must then be one of these pins, or an edit of one. */
  readonly renewedPins?: readonly MessageId[] | undefined;
  /** See `Posted.isErasure`. */
  readonly isErasure?: boolean | undefined;
  /** When it arrived, if this device had shown its part of the chat as complete before. */
  readonly late?: Time | undefined;
  /** The ids of the other attempts to send this text. A change of any of them applies to it. */
  readonly attempts?: readonly MessageId[] | undefined;
  /** The id that the message had on this device before it was sent. */
  readonly local?: string | undefined;
  /** Its reactions, responses, edits and deletes, without those that later ones have replaced. */
  readonly changes?: readonly Change[] | undefined;
  /** Of the user's own text: the ids of the edits that later ones have replaced. A delete erases them on the nodes. */
  readonly replacedEdits?: readonly MessageId[] | undefined;
  /** Set once its text, its items and its changes are gone. */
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
  /** The signed time of the identity; an older identity never replaces it. */
  readonly ts: Time;
  /** When the node was asked last. */
  readonly asked: Time;
  /** When this device saw that the person has replaced their public key. */
  readonly keyChanged?: Time | undefined;
  readonly formerName?: { readonly name: string; readonly until: Time } | undefined;
  /** The user's own name for the person. */
  readonly nickname?: string | undefined;
  readonly checked?: Time | undefined;
  readonly blocked?: boolean | undefined;
  /** Whether the roster's signed ops say that the key is out of the network. */
  readonly out?: boolean | undefined;
  /** The user had this key before locking out a device. */
  readonly formerSelf?: boolean | undefined;
  /** What the roster's ops say about who has taken the place of this key. */
  readonly succession?: Succession | undefined;
  /** The new key that the user has accepted as this person's. It counts only while it is `succession.next`. */
  readonly continuedAs?: Address | undefined;
}

export interface StoredEntry extends Entry {
  /** The signed time of the newest message that had it; 0 if it has yet to be sent. */
  readonly sent: Time;
  /** The value that the documents of this device had when they were last compared with it. */
  readonly local: string;
  /** It has come from elsewhere, and has yet to be applied to the documents. */
  readonly pending?: boolean | undefined;
}

export interface ThisDevice {
  readonly id: string;
  readonly name: string;
  readonly added: Time;
  /** The ids of the later devices whose notice the user has dismissed. */
  readonly noticed: readonly string[];
  /** In which epoch the user's own dialog was last read, and with the secret of which key. */
  readonly read?: { readonly epoch: string; readonly key: string } | undefined;
}

/** The history on its way from this device to a new one, or to this one. */
export interface Transfer {
  readonly role: 'old' | 'new';
  /** Only the two devices have it. It is deleted when nothing is left to do. */
  readonly secret?: string | undefined;
  readonly began: Time;
  /** When it last made progress. */
  readonly active: Time;
  /** How many parts this device has sent or stored, and which share of the whole they are. */
  readonly count: number;
  readonly share: number;
  readonly outcome?: TransferOutcome | undefined;
  /** The page no longer shows it. */
  readonly dismissed?: boolean | undefined;

  /** Only the old device has the rest. These are the parts that the new one has not confirmed yet. */
  readonly parts?: readonly Part[] | undefined;
  /** In a move, the base URL of the new page. */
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
  /** How much of the history has been sent with it. It is 1 only for the last part. */
  readonly share: number;
}

export interface TransferCursor {
  /** The number of a chat's document. */
  readonly chat: number;
  /** Set once all messages are sent: the sort position of the message whose files are next. */
  readonly message?: string;
}

export interface Group {
  /** In the order of their arrival. Those from an archive have no signature until a node lists them. */
  readonly ops: readonly (Op | WireOp)[];
  /** The cursor for fetching newer ops; empty to fetch all. */
  readonly cursor: string;
  /** Whether events have brought ops that are after the cursor. A node would refuse a message that names it. */
  readonly isCursorOld?: true | undefined;
  /** Whether the node reports heads that don't follow from the ops that it delivered. */
  readonly withheld: boolean;
  /** The heads that the node reported last, as one text. */
  readonly heads?: string | undefined;
  /** Absent until the ops can be resolved. */
  readonly log?: GroupLog | undefined;
}

/** See `group-log.ts`. */
export interface GroupLog {
  /** The time of the first download; 0 if it is unknown. */
  readonly since: Time;
  /** The members when the ops were last resolved. */
  readonly members: readonly Address[];
  /** In the roster, the keys that were out of the network then. */
  readonly out: readonly Address[];
  /** By op id, in the order of their lines. */
  readonly receipts: Readonly<Record<string, OpReceipt>>;
  readonly access: readonly AccessChange[];
  /** The members who are back despite a removal, until the user decides about them. */
  readonly returned: readonly Address[];
}

interface LogEntry {
  /** By the clock of this device. */
  readonly received: Time;
  /** The position of its line among the messages. */
  readonly shown: Time;
}

/** An op has taken effect on this device for the first time. */
export interface OpReceipt extends LogEntry {
  /** Whether the op's target was a member before. */
  readonly wasMember: boolean;
}

/** Somebody has become a reader, or is none any more, without a line of an op that says so. */
export interface AccessChange extends LogEntry {
  readonly user: Address;
  readonly hasAccess: boolean;
}

/** A message whose type has no `Content`. */
export interface RawContent {
  readonly type: typeof MOVED;
  readonly text: string;
  /** In base64. */
  readonly control: string;
}

/** A message that waits to be sent. */
export interface Outgoing {
  readonly id: string;
  readonly chat: ChatId;
  /** A reply or a change can name a message that is still in the outbox. */
  readonly content: Content | RawContent;
  /** Set before the records of its files are sent. */
  readonly announced?: boolean | undefined;
  /** When the node had all of its files. */
  readonly uploaded?: Time | undefined;
  /** Of a delete: the ids of the user's files that go with its targets. */
  readonly withdraws?: readonly string[] | undefined;
  readonly time: Time;
  /** Signed once, and sent again as it is until the node has answered. */
  readonly signed?: Signed | undefined;
  /** Of a text: its first attempt, and the ids of all attempts. A node may have stored any of them. */
  readonly first?: Attempt | undefined;
  readonly attempts?: readonly MessageId[] | undefined;
  readonly problem?: Problem | undefined;
}

/** What a node must agree with before it takes a message. They are the `if` of the request. */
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
  /** These are absent from an erasure, which needs no key. */
  readonly keyId?: string | undefined;
  readonly timer?: number | undefined;
  readonly conditions?: Conditions | undefined;
}

/** Another node than the page's own. */
export interface NodeAddress {
  /** Its base URL, which ends with a slash. */
  readonly url: string;
  /** The peer id for which requests to it are signed, whatever it says. */
  readonly peer: string;
}

export interface SignedCopy {
  readonly wire: WireMessage;
  /** Of a delete: the ids of the files that were withdrawn with it. */
  readonly withdraws?: readonly string[] | undefined;
}
