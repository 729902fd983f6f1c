import type { DraftMention } from '../../../model';

export interface DraftFields {
  readonly draft: string;
  readonly draftMentions?: readonly DraftMention[] | undefined;
}
