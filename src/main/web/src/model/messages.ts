import type { CountedResponse, EncodedKeyboard, Extensions } from './features';
import type { Attachment } from './files';
import type { Person } from './people';
import type { Problem } from './problems';
import type { ChatId, MessageId, Period, Time } from './values';

export interface Message {
  readonly id: MessageId;
  readonly author: Person;
  readonly own: boolean;
  readonly time: Time;
  readonly content: Content;
  readonly encrypted: boolean;
  /** The delivery state; set only for the user's own messages. */
  readonly delivery?: Delivery;
  /** Whether the message arrived after this device had shown that part of the chat without it. */
  readonly late?: true;
  /** When the message was last edited. */
  readonly edited?: Time;
  /** The reactions per emoji: at most 20, most used first. */
  readonly reactions?: readonly Reaction[];
  /** The valid responses, such as votes, oldest first. Absent unless the message's feature accepts responses. */
  readonly responses?: readonly CountedResponse[];
  /** When the message's timer expires. */
  readonly disappears?: Time;
}

export interface Reaction {
  readonly emoji: string;
  readonly count: number;
  /** Whether the user has reacted with this emoji. */
  readonly own: boolean;
}

/** A part of a text that names somebody, in UTF-16 indexes. */
export interface Mention {
  readonly start: number;
  readonly end: number;
  /** Absent for `@all`. */
  readonly person?: Person;
  /** Whether the mention is of the user, or `@all`. */
  readonly me: boolean;
}

export type Content =
  | {
      readonly type: 'text';
      readonly text: string;
      readonly replyTo?: Quote;
      readonly files?: readonly Attachment[];
      readonly markdown?: true;
      readonly mentions?: readonly Mention[];
      readonly forwarded?: true;
      readonly extensions?: Extensions;
      readonly keyboard?: EncodedKeyboard;
    }
  /** The author has deleted the message, or `admin` has. */
  | { readonly type: 'deleted'; readonly admin?: Person; readonly isRestorable?: true }
  /** The author has set the timer for disappearing messages; 0 turns it off. */
  | { readonly type: 'timer'; readonly seconds: number }
  /** The author wrote a message here that this device cannot get. */
  | { readonly type: 'missing' }
  /** Messages of this period had expired before this device could fetch them, if there were any. */
  | ({ readonly type: 'expired' } & Period)
  /** An undecryptable message. `waiting`: another member's device may still grant its key. */
  | { readonly type: 'closed'; readonly reason: 'waiting' | 'unavailable' | 'newer_version' | 'damaged' }
  /** The author has decided whether new members see earlier messages. */
  | { readonly type: 'history'; readonly isOn: boolean }
  /** The author has replaced their encryption key. */
  | { readonly type: 'reset' }
  /** The author says that the group continues as another group. */
  | { readonly type: 'moved'; readonly to: ChatId }
  /**
   * A membership change. `whom` is absent if it concerns the author. `joined`: the author used an invite link that
   * `whom` created, or joined a listed group. `gained_access` and `lost_access`: the author's read access has changed
   * without an add or removal by a person. `locked`: the author's account was retired, and has no successor yet.
   */
  | {
      readonly type: 'member';
      readonly change:
        | 'created'
        | 'added'
        | 'joined'
        | 'removed'
        | 'left'
        | 'made_admin'
        | 'made_member'
        | 'gained_access'
        | 'lost_access'
        | 'locked';
      readonly whom?: Person;
    }
  | { readonly type: 'title'; readonly title: string }
  /** The author has changed the group's description, or its pinned messages. */
  | { readonly type: 'description' | 'pins' }
  /** The author has changed or removed the group's picture. */
  | { readonly type: 'picture'; readonly removed: boolean }
  /** The author has a new account. In a group, `addedBy` has put it in the place of the old one. */
  | { readonly type: 'new_account'; readonly confirmedBy?: Person; readonly addedBy?: Person }
  /** The person has changed their name. */
  | { readonly type: 'renamed'; readonly from: string; readonly to: string };

export interface Quote {
  readonly id: MessageId;
  /** Absent if this device does not have the message, or if it is `unavailable`. */
  readonly author?: Person;
  /** Why there is nothing to fetch. `unreadable`: the message is undecryptable, hidden, or has disappeared. */
  readonly unavailable?: 'deleted' | 'unreadable';
  readonly text: string;
  readonly files?: readonly Attachment[];
}

/** The recipients of a message: the people who were in the group at its time and still are, without bots and its author. */
export interface Readers {
  readonly read: readonly Person[];
  /** Those without a read receipt, who may have turned receipts off. */
  readonly unconfirmed: readonly Person[];
}

export type Delivery =
  /**
   * The message is in the outbox. It waits for a connection if `offline`, or for `reader` to publish a key, or else
   * just for its turn. `uploaded` is the fraction of its files sent before the connection broke.
   */
  | { readonly state: 'waiting'; readonly offline: boolean; readonly uploaded?: number; readonly reader?: Person }
  /** The upload progress of the message's files, in bytes. */
  | { readonly state: 'sending'; readonly done: number; readonly of: number }
  | { readonly state: 'sent' }
  /** The node has lost the sent message, and has not accepted its re-upload yet. The device keeps retrying. */
  | { readonly state: 'lost' }
  | { readonly state: 'on_nodes'; readonly nodes: number }
  /** All recipients have read the message. `time` is known only in a dialog, while the peer has read nothing newer. */
  | { readonly state: 'read'; readonly time?: Time; readonly nodes?: number }
  /** With `change`, the message was sent but its edit or delete was not. `retry` and `discard` then concern that. */
  | { readonly state: 'failed'; readonly problem: Problem; readonly change?: 'edit' | 'delete' };
