/** The documents that a device stores. Everything is JSON: bytes are hex or base64. */
import type {
  DraftMention,
  Access,
  Address,
  Attachment,
  ChatId,
  MessageId,
  Problem,
  RefusedChange,
  Settings,
  Time,
} from '../../model';
import type { Network } from '../../network';
import type { Offer } from '../network/offer';
import type { SignedWrite } from '../node/api';
import type { Content, Markup, Previous } from '../content';
import type { Erased, Posted } from '../conversation/posted';
import type { Period } from '../e2ee/key-messages';
import type { FileItem, OldFile } from '../files/item';
import type { Op } from '../group';
import type { Kind } from '../records';

/** The document types; the comment on each names its id. */
export interface Documents {
  /** `me`; the first tab that writes it decides. */
  account: Account;
  /** `settings` */
  settings: Partial<Settings>;
  /** `current` */
  node: NodeState;
  /** `current` */
  network: NetworkState;
  /** `current` */
  joining: JoinAttempt;
  /** A chat id. */
  chat: Chat;
  /** An address. */
  person: Person;
  /** A chat id. */
  group: Group;
  /** The chat id of an accepted group. Its members are stored apart from its ops, which are slow to load and resolve. */
  members: readonly Address[];
  /** A random id. */
  outgoing: Outgoing;
  /** The id of a file of the user that the nodes must delete. */
  withdrawal: ChatAddress;
}

export type DocumentType = keyof Documents;

export interface Account {
  readonly address: Address;
  /** The private key. */
  readonly key: string;
  /** The entropy of the key's recovery words; absent if the key was imported without words. */
  readonly entropy?: string | undefined;
  /** Whether the keys are derived from a browser wallet. */
  readonly wallet: boolean;
  /** Whether the signing key was made here, so no other device can have announced an encryption key. */
  readonly madeHere: boolean;
  /** The secrets for encryption, the current one last. */
  readonly secrets: readonly SecretLine[];
  /** The `Opener.ownKeys` with which all stored undecrypted messages were tried. */
  readonly triedKeys?: string | undefined;
  /** The signed time of the newest identity that this device has seen or published. */
  readonly identityTs: Time;
  /** The name that the user has chosen, until it is published. */
  readonly name?: string | undefined;
  /** The same for the picture, in base64; empty if the user has removed it. */
  readonly picture?: string | undefined;
  /** When the user last saved a copy of the current keys, or restored them from one. */
  readonly copied?: Time | undefined;
  /** The node's id of this browser's push subscription. */
  readonly push?: string | undefined;
}

/** A chain of secrets: the oldest one that is kept, from which the later ones are derived. */
export interface SecretLine {
  readonly epoch: number;
  readonly secret: string;
  /** The newest epoch that was announced. */
  readonly latest: number;
  /** When each epoch after `epoch` was announced, so that the secrets before can be forgotten. */
  readonly announced: readonly Time[];
  /** When a key reset replaced the line. */
  readonly replaced?: Time | undefined;
}

export interface NodeState {
  readonly peer: string;
  /** The cursor at which the event stream resumes. */
  readonly cursor?: string | undefined;
  /** Changes when events were missed: what was compared with the node before must be compared again. */
  readonly era: string;
  /** Whether the list of conversations was read in this era. From then on, events keep it up to date. */
  readonly listed?: boolean | undefined;
  /** Events after this hlc may have been missed. It is set until the list was read. */
  readonly missedAfter?: string | undefined;
}

export interface NetworkState {
  readonly access?: Access | undefined;
  /** Of a private network, as the node described it last. */
  readonly roster?: Roster | undefined;
  /** The name that the network's first admin has typed, until it is set. */
  readonly newName?: { readonly network: ChatId; readonly name: string } | undefined;
  /** How many ops of links and nodes the user's ops have named since a time within the last day. */
  readonly named?: { readonly since: Time; readonly count: number } | undefined;
  /** The addresses of the personal links that were made on this device, until they are used or have ended. */
  readonly friendLinks?: readonly Address[] | undefined;
}

export interface Roster extends Network {
  readonly id: ChatId;
  /** The address of the root key, which belongs to no person. */
  readonly root: Address;
}

/** What a retry needs if the answer to a join was lost: the link may be used up by then. */
export interface JoinAttempt {
  /** Of the key of a newcomer, who gets an account only when the join has succeeded. */
  readonly entropy?: string | undefined;
  /** The address of the link's key, and the node's answer about it. */
  readonly link?: Address | undefined;
  readonly offer?: Offer | undefined;
}

export interface Chat {
  readonly id: ChatId;
  readonly kind: Kind;
  readonly peer?: Address | undefined;
  readonly title: string;
  /** The picture of a group, as a `data:` URL. */
  readonly picture?: string | undefined;
  /**
   * The user has begun it, written in it or accepted it, or has opened it when it came from a contact. In a group this
   * holds for one membership.
   */
  readonly accepted: boolean;
  /** Set if the user was added to a group again. The user's records and read positions before this hlc accept nothing. */
  readonly rejoined?: string | undefined;
  readonly role?: 'member' | 'admin' | undefined;
  /** Who added the user to a group, whoever has changed the user's role since. */
  readonly addedBy?: Address | undefined;
  /** Whether the user came by a link; `addedBy` is then its maker. */
  readonly byLink?: boolean | undefined;
  /** Whether the group has a link that no admin has ended yet. */
  readonly hasLinks?: boolean | undefined;
  /** The hlc at which the user last joined a group. */
  readonly joined?: string | undefined;
  readonly last?: Preview | undefined;
  /** The user's newest text, from any device. The next one names it. */
  readonly lastText?: Previous | undefined;
  /** Whether both sides have written. */
  readonly answered?: boolean | undefined;
  /** The sort key of the conversation in the list. */
  readonly time: Time;
  readonly unread: number;
  readonly unreadCapped: boolean;
  /** The newest messages that mentioned the user while they were unread. */
  readonly mentions?: readonly Pick<Message, 'author' | 'hlc'>[] | undefined;
  /** The timer of a group, in seconds. */
  readonly timer?: number | undefined;
  /** In a dialog, the message that has set the timer, and any that were signed for a later time. */
  readonly timers?: readonly Pick<Posted, 'id' | 'ts' | 'content'>[] | undefined;
  /** Messages have disappeared here. The node still counts them as unread. */
  readonly hasDisappeared?: boolean | undefined;
  /** The hlc up to which the user has read. */
  readonly position: string;
  /** Whether the read position still has to be sent to the node. */
  readonly untold?: boolean | undefined;
  /** How far others have read. */
  readonly reads: { readonly [address: Address]: Reading };
  /** The local history is complete from this cursor on; valid only in this era. */
  readonly complete?: { readonly era: string; readonly from: string | null } | undefined;
  /** True for always, or until when. */
  readonly muted: boolean | Time;
  /** When the user pinned it. */
  readonly pinned?: Time | undefined;
  readonly archived?: boolean | undefined;
  /** The messages that the user has deleted. They are never stored again. */
  readonly deleted?: Deleted | undefined;
  /** Set until the deleted messages are erased. */
  readonly deleting?: Deleting | undefined;
  /** The chat was deleted, and nothing new has happened in it since. */
  readonly unlisted?: boolean | undefined;
  readonly draft: string;
  readonly draftMentions?: readonly DraftMention[] | undefined;
  /** The user agreed to write here without encryption. */
  readonly plain: boolean;
  /** Message keys that others shared with this device, for this chat only, with their expiry times. */
  readonly given?: readonly { readonly id: string; readonly key: string; readonly until: Time }[] | undefined;
  /** The unanswered requests for the keys of earlier messages. */
  readonly asking?: readonly KeyRequest[] | undefined;
  /** The people whom the user has asked for keys, and when. */
  readonly asked?: { readonly [address: Address]: Time } | undefined;
  readonly refused?: RefusedChange;
  /** The messages whose pictures or voice messages the device has yet to fetch. */
  readonly unfetched?: readonly MessageId[] | undefined;
}

/** How requests name a chat. */
export type ChatAddress = Pick<Chat, 'id' | 'kind' | 'peer'>;

export interface Deleted {
  /** All messages up to this hlc. */
  readonly upTo: string;
  /** Single messages with later stamps, each as its hlc and author. */
  readonly also: readonly string[];
  /** When the user deleted them. */
  readonly time: Time;
}

export interface Deleting {
  /** What an undo restores. */
  readonly before: Pick<
    Chat,
    | 'deleted'
    | 'unlisted'
    | 'last'
    | 'unread'
    | 'unreadCapped'
    | 'untold'
    | 'draft'
    | 'draftMentions'
    | 'pinned'
    | 'archived'
  >;
  /** The ids of the chat's messages in the outbox. They are not sent meanwhile. */
  readonly outgoing: readonly string[];
}

export interface KeyRequest extends Period {
  readonly by: Address;
}

export interface Reading {
  readonly position: string;
  /** When the reader reported it. */
  readonly time: Time;
}

/** A message after its changes, shortened. */
export interface Preview {
  /** Absent if an earlier version has stored the preview. */
  readonly id?: MessageId | undefined;
  readonly local?: string | undefined;
  readonly author: Address;
  readonly hlc: string;
  readonly type: number;
  readonly text: string;
  readonly files?: readonly Attachment[] | undefined;
  /** In place of `files`, if an earlier version has stored the preview. */
  readonly file?: Omit<OldFile, 'hash'> | undefined;
  /** Whom each `MENTION_MARK` in the text stands for. */
  readonly mentioned?: readonly Address[] | undefined;
  /** What a message of the type `TIMER` sets. */
  readonly seconds?: number | undefined;
  readonly disappears?: Time | undefined;
  readonly deleted?: { readonly admin?: Address | undefined } | undefined;
  /** Somebody has sent a delete for it, which counts or not depending on who is an admin. */
  readonly hasDeletes?: boolean | undefined;
  readonly encrypted?: boolean | undefined;
  /** See `Message.sealedFor`. */
  readonly sealedFor?: readonly Address[] | undefined;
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
  /** In base64; the decrypted `control` if the message was encrypted and could be decrypted. */
  readonly control: string;
  readonly encrypted: boolean;
  readonly closed?: Closed | undefined;
  /** The readers named in the message's slots, if it has slots. */
  readonly readers?: readonly Address[] | undefined;
  /**
   * Of the user's own encrypted message in a group: who can decrypt it, also if the slots are in an earlier message.
   */
  readonly sealedFor?: readonly Address[] | undefined;
  readonly oldKey?: boolean | undefined;
  /** The id that the message had on this device before it was sent. */
  readonly local?: string | undefined;
  /** Its reactions, edits and deletes, without those that later ones have replaced. */
  readonly changes?: readonly Change[] | undefined;
  /** Set once its text, its items and its changes are gone. */
  readonly erased?: Erased | undefined;
}

/** A reaction, an edit or a delete, as it is stored with its target. A delete names only that target. */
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
  readonly hadKey: boolean;
  readonly formerName?: { readonly name: string; readonly until: Time } | undefined;
  readonly checked?: Time | undefined;
  readonly blocked?: boolean | undefined;
  /** Whether the node has said that the person is not in its private network. */
  readonly outside?: boolean | undefined;
  /** Whether the person was in the user's private network when the node was asked; absent until then. */
  readonly colleague?: boolean | undefined;
}

export interface Group {
  readonly ops: readonly Op[];
  /** The cursor for fetching newer ops; empty to fetch all. */
  readonly cursor: string;
  /** The era in which the ops were last fetched. */
  readonly era?: string | undefined;
  /** Whether the node reports heads that don't follow from the ops that it delivered. */
  readonly withheld: boolean;
  /** The heads that the node reported last, as one text. */
  readonly heads?: string | undefined;
}

/** A message that waits to be sent. */
export interface Outgoing {
  readonly id: string;
  readonly chat: ChatId;
  readonly type: number;
  readonly text: string;
  /** Only for types that `Content` does not have. */
  readonly control: string;
  readonly replyTo?: MessageId | undefined;
  /** The messages that it changes. Like `replyTo`, it can name a message that is in the outbox. */
  readonly targets?: readonly MessageId[] | undefined;
  readonly markup?: Markup | undefined;
  readonly forwarded?: boolean | undefined;
  /** In seconds: the timer of a text, or what a message of the type `TIMER` sets. */
  readonly timer?: number | undefined;
  /** The only reader besides the user. */
  readonly to?: Address | undefined;
  readonly plain: boolean;
  readonly files?: readonly FileItem[] | undefined;
  /** Set before the records of its files are sent. */
  readonly announced?: boolean | undefined;
  /** When the node had all of its files. */
  readonly uploaded?: Time | undefined;
  /** In place of `files`, if an earlier version has stored the message. */
  readonly file?: OldFile | undefined;
  /** Of a delete: the ids of the user's files that go with its targets. */
  readonly withdraws?: readonly string[] | undefined;
  readonly time: Time;
  /** Signed once, and sent again as it is until the node has answered. */
  readonly signed?: Signed | undefined;
  readonly problem?: Problem | undefined;
}

/** A signed message, ready to send. */
export interface Signed {
  readonly write: SignedWrite;
  readonly id: MessageId;
  readonly encrypted: boolean;
  /** In a group, who can decrypt it. */
  readonly sealedFor?: readonly Address[] | undefined;
  /** The `control` before encryption, in base64. */
  readonly control: string;
}
