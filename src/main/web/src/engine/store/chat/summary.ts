import type { Address, Attachment, MessageId, Time } from '../../../model';
import type { Posted } from '../../protocol/conversation/posted';
import type { Previous } from '../../protocol/items';

/** What `store/messages` derives from a chat's messages as it stores them. */
export interface SummaryFields {
  readonly last?: Preview | undefined;
  /** The hlc of the oldest message that this device has stored. */
  readonly oldest?: string | undefined;
  /** The user's newest text, from any device. The next one names it. */
  readonly lastText?: Previous | undefined;
  /** Whether both sides have written. */
  readonly answered?: boolean | undefined;
  /** The sort key of the conversation in the list. */
  readonly time: Time;
  /** In a dialog, the message that has set the timer, and any that were signed for a later time. */
  readonly timers?: readonly Pick<Posted, 'id' | 'ts' | 'content'>[] | undefined;
  /** The messages whose pictures or voice messages the device has yet to fetch. */
  readonly unfetched?: readonly MessageId[] | undefined;
}

/** A message after its changes, shortened. */
export interface Preview {
  readonly id: MessageId;
  readonly local?: string | undefined;
  readonly author: Address;
  readonly hlc: string;
  readonly type: number;
  readonly text: string;
  readonly files?: readonly Attachment[] | undefined;
  /** Whom each `MENTION_MARK` in the text stands for. */
  readonly mentioned?: readonly Address[] | undefined;
  /** What a message of the type `TIMER` sets. */
  readonly seconds?: number | undefined;
  readonly disappears?: Time | undefined;
  readonly deleted?: { readonly admin?: Address | undefined } | undefined;
  readonly encrypted?: boolean | undefined;
  readonly shared?: boolean | undefined;
  readonly closed?: Closed | undefined;
}

/** Why a message is undecrypted. `waiting`: its key may still come. `unavailable`: an earlier version encrypted it. */
export type Closed = 'waiting' | 'unavailable' | 'newer_version' | 'damaged';
