import type { DraftMention } from '../../../model';

/** The unsent text in the composer. */
export interface DraftFields {
  readonly draft: string;
  readonly draftMentions?: readonly DraftMention[] | undefined;
}
