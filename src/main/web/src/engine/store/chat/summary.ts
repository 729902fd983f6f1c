import type { Address, Attachment, ChatId, Extensions, MessageId, Time } from '../../../model';
import type { Posted } from '../../protocol/conversation/posted';
import type { Previous } from '../../protocol/items';

/** The fields that `store/messages` derives from a chat's messages as it stores them. */
export interface SummaryFields {
  readonly last?: Preview | undefined;
  /** Somebody else's newest reaction to one of the user's recent texts, if it is later than `last`. */
  readonly reaction?: LatestReaction | undefined;
  /** The HLC timestamp of the oldest locally stored message. */
  readonly oldest?: string | undefined;
  /** The user's newest text, from any device. The next text references it, for gap detection. */
  readonly lastText?: Previous | undefined;
  /** Whether both sides have written. */
  readonly answered?: boolean | undefined;
  /** The sort key of the conversation in the list. */
  readonly time: Time;
  /** In a dialog, the message that has set the timer, and any that were signed for a later time. */
  readonly timers?: readonly Pick<Posted, 'id' | 'ts' | 'content'>[] | undefined;
  /** Each author's newest unerased text that sets or removes a reply keyboard, oldest first. Only those of bots count. */
  readonly replyKeyboards?: readonly Pick<Posted, 'id' | 'hlc' | 'author'>[] | undefined;
  /** Each author's newest offer of a new group, oldest first, whether or not it counts. */
  readonly moves?: readonly Move[] | undefined;
  /** Whether the chat has ever had a text that can be amended, such as an event. Other chats need not be searched. */
  readonly hasAmendable?: true | undefined;
  /** The messages whose pictures or voice messages the device has yet to fetch. */
  readonly unfetched?: readonly MessageId[] | undefined;
}

interface LatestReaction extends Pick<Posted, 'author' | 'hlc'> {
  readonly emoji: string;
}

/** A `MOVED` message. */
export interface Move extends Pick<Posted, 'author' | 'hlc'> {
  readonly to: ChatId;
  readonly isOwn: boolean;
}

/** A truncated message with its changes applied, for the chat list. */
export interface Preview {
  readonly id: MessageId;
  readonly local?: string | undefined;
  readonly author: Address;
  readonly hlc: string;
  readonly type: number;
  readonly text: string;
  readonly files?: readonly Attachment[] | undefined;
  /** Kept only if the text's format has a label. */
  readonly extensions?: Extensions | undefined;
  /** Whom each `MENTION_MARK` in the text stands for. */
  readonly mentioned?: readonly Address[] | undefined;
  /** The duration that a `TIMER` message sets. */
  readonly seconds?: number | undefined;
  readonly disappears?: Time | undefined;
  readonly deleted?: { readonly admin?: Address | undefined } | undefined;
  readonly encrypted?: boolean | undefined;
  readonly shared?: boolean | undefined;
  readonly closed?: Closed | undefined;
}

/**
 * Why a message is undecryptable. `waiting`: its key may still arrive. `unavailable`: an earlier version encrypted it.
 */
export type Closed = 'waiting' | 'unavailable' | 'newer_version' | 'damaged';
