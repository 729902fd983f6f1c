/** A message that the user is about to send. */
import type { NewFile } from './files';
import type { Address, MessageId, Time } from './values';

export interface Draft {
  /** May be empty if there is a file. */
  readonly text: string;
  readonly markdown?: boolean;
  readonly mentions?: readonly DraftMention[];
  /** At most 32. */
  readonly files?: readonly NewFile[];
  readonly replyTo?: MessageId;
  /** It takes the place of the text. */
  readonly poll?: Poll;
}

/** In UTF-16 indexes of the draft's text; `@all` has no address. */
export interface DraftMention {
  readonly start: number;
  readonly end: number;
  readonly address?: Address;
}

export interface Poll {
  /** Like each option, it is one line of 1 to 600 bytes. */
  readonly question: string;
  /** 2 to 12. Those of an event stand for yes, maybe and no, whatever their words are. */
  readonly options: readonly string[];
  /** Whether a vote may choose more than one. */
  readonly several: boolean;
  readonly event?: PollEvent;
}

export interface PollEvent {
  readonly start: Time;
  /** 0 if it has no end. */
  readonly minutes: number;
}
