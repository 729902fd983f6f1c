import type { Extensions } from './features';
import type { NewFile } from './files';
import type { Address, MessageId } from './values';

export interface Draft {
  /** The text, which may be empty if there is an attachment. */
  readonly text: string;
  readonly markdown?: boolean;
  readonly mentions?: readonly DraftMention[];
  /** The attachments, at most 32. */
  readonly files?: readonly NewFile[];
  readonly replyTo?: MessageId;
  readonly extensions?: Extensions;
}

/** The contents of the composer. */
export interface Written {
  readonly text: string;
  /** The mentions, in text order. */
  readonly mentions: readonly DraftMention[];
}

/** A mention, as a UTF-16 range of the draft's text. `@all` has no address. */
export interface DraftMention {
  readonly start: number;
  readonly end: number;
  readonly address?: Address;
}
