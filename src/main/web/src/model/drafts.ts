/** A message that the user is about to send. */
import type { Extensions } from './features';
import type { NewFile } from './files';
import type { Address, MessageId } from './values';

export interface Draft {
  /** May be empty if there is a file. */
  readonly text: string;
  readonly markdown?: boolean;
  readonly mentions?: readonly DraftMention[];
  /** At most 32. */
  readonly files?: readonly NewFile[];
  readonly replyTo?: MessageId;
  readonly extensions?: Extensions;
}

/** In UTF-16 indexes of the draft's text; `@all` has no address. */
export interface DraftMention {
  readonly start: number;
  readonly end: number;
  readonly address?: Address;
}
