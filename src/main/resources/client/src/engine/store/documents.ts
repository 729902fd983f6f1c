/** What a device keeps. Everything is JSON: bytes are hex or base64. */
import type { Address, Attachment, ChatId, MessageId, Problem, Settings, Time } from '../../model';
import type { SignedWrite } from '../api';
import type { FileItem } from '../content';
import type { Period } from '../e2ee/earlier';
import type { Op } from '../group';
import type { Kind } from '../records';

/** The types of documents, and what each is found by. */
export interface Documents {
  /** `me`; the first tab that writes it decides. */
  account: Account;
  /** `settings` */
  settings: Settings;
  /** `current` */
  node: NodeState;
  /** A chat id. */
  chat: Chat;
  /** An address. */
  person: Person;
  /** A chat id. */
  group: Group;
  /** A random id. */
  outgoing: Outgoing;
}

export type DocumentType = keyof Documents;

export interface Account {
  readonly address: Address;
  /** The private key. */
  readonly key: string;
  /** What its words stand for; absent if the key came without words. */
  readonly entropy?: string | undefined;
  /** Whether a browser wallet brings the keys back. */
  readonly wallet: boolean;
  /** Whether the signing key was made here, so no other device can have announced an encryption key. */
  readonly madeHere: boolean;
  /** The secrets for encryption, the present one last. */
  readonly secrets: readonly SecretLine[];
  /** The signed time of the newest identity that this device has seen or published. */
  readonly identityTs: Time;
  /** The name that the user has chosen, until it is published. */
  readonly name?: string | undefined;
  /** When the user has saved a copy of his keys. */
  readonly copied?: Time | undefined;
  /** The node's id of this browser's push subscription. */
  readonly push?: string | undefined;
}

/** A secret and those that follow from it. */
export interface SecretLine {
  readonly epoch: number;
  readonly secret: string;
  /** The newest epoch that was announced. */
  readonly latest: number;
  /** When each epoch after `epoch` was announced, so that the secrets before can be forgotten. */
  readonly announced: readonly Time[];
  /** When a new beginning replaced the line. */
  readonly replaced?: Time | undefined;
}

export interface NodeState {
  readonly peer: string;
  /** Where the stream of events goes on. */
  readonly cursor?: string | undefined;
  /** Changes when events were missed: what was compared with the node before must be compared again. */
  readonly era: string;
}

export interface Chat {
  readonly id: ChatId;
  readonly kind: Kind;
  readonly peer?: Address | undefined;
  readonly title: string;
  readonly accepted: boolean;
  readonly role?: 'member' | 'admin' | undefined;
  /** Who added the user to a group. */
  readonly addedBy?: Address | undefined;
  readonly last?: Preview | undefined;
  /** Whether both sides have written. */
  readonly answered?: boolean | undefined;
  /** Places the conversation in the list. */
  readonly time: Time;
  readonly unread: number;
  readonly unreadCapped: boolean;
  /** The hlc up to which the user has read. */
  readonly position: string;
  /** Whether the node has yet to learn that. */
  readonly untold?: boolean | undefined;
  /** How far others have read. */
  readonly reads: { readonly [address: Address]: Reading };
  /** All messages of the node from here on are on this device; valid in one era. */
  readonly complete?: { readonly era: string; readonly from: string | null } | undefined;
  readonly muted: boolean;
  readonly draft: string;
  /** The user agreed to write here without encryption. */
  readonly plain: boolean;
  /** Keys of messages that others gave to this device, for this chat alone, and when they are forgotten. */
  readonly given?: readonly { readonly id: string; readonly key: string; readonly until: Time }[] | undefined;
  /** Who asks for the keys of earlier messages, and has no answer yet. */
  readonly asking?: readonly KeyRequest[] | undefined;
  /** Whom the user has asked for such keys, and when. */
  readonly asked?: { readonly [address: Address]: Time } | undefined;
}

export interface KeyRequest extends Period {
  readonly by: Address;
}

export interface Reading {
  readonly position: string;
  /** When the reader said so. */
  readonly time: Time;
}

export interface Preview {
  readonly author: Address;
  readonly hlc: string;
  readonly type: number;
  readonly text: string;
  readonly file?: Attachment | undefined;
  readonly closed?: Closed | undefined;
}

export type Closed = 'waiting' | 'no_key' | 'newer_version' | 'damaged';

export interface Message {
  readonly id: MessageId;
  readonly author: Address;
  readonly ts: Time;
  readonly hlc: string;
  readonly type: number;
  readonly text: string;
  /** In base64; what is inside if the message was encrypted and could be opened. */
  readonly control: string;
  readonly encrypted: boolean;
  readonly closed?: Closed | undefined;
  /** Who could open it, if the author named others than the members. */
  readonly readers?: readonly Address[] | undefined;
  readonly oldKey?: boolean | undefined;
  /** The id that the message had on this device before it was sent. */
  readonly local?: string | undefined;
}

export interface Person {
  readonly address: Address;
  /** The identity's blob, in base64. */
  readonly blob: string;
  /** The signed time of the identity; an older one is never taken back. */
  readonly ts: Time;
  /** When the node was asked last. */
  readonly asked: Time;
  readonly hadKey: boolean;
  /** When this device met the name for the first time. */
  readonly since: Time;
  readonly formerName?: { readonly name: string; readonly until: Time } | undefined;
  readonly checked?: Time | undefined;
  readonly blocked?: boolean | undefined;
}

export interface Group {
  readonly ops: readonly Op[];
  /** Where the list of ops goes on. */
  readonly next: string;
  /** Whether the node names heads that its ops do not lead to. */
  readonly withheld: boolean;
}

/** A message that waits to be sent. */
export interface Outgoing {
  readonly id: string;
  readonly chat: ChatId;
  readonly type: number;
  readonly text: string;
  readonly control: string;
  readonly replyTo?: MessageId | undefined;
  /** The only one who can read it, besides the user. */
  readonly to?: Address | undefined;
  readonly plain: boolean;
  readonly file?: OutgoingFile | undefined;
  readonly time: Time;
  /** Signed once, and sent again as it is until the node has answered. */
  readonly signed?: Signed | undefined;
  readonly problem?: Problem | undefined;
}

export interface OutgoingFile extends FileItem {
  /** How many parts the nodes have. */
  readonly sent: number;
}

/** A message as it goes to a node. */
export interface Signed {
  readonly write: SignedWrite;
  readonly id: MessageId;
  readonly encrypted: boolean;
  /** What is inside of it, in base64. */
  readonly control: string;
}
