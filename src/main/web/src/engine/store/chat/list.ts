import type { Time } from '../../../model';

/** How the user has organized a chat in the list. */
export interface ListFields {
  /** True for always, or until when. */
  readonly muted: boolean | Time;
  /** When the user pinned it. */
  readonly pinned?: Time | undefined;
  readonly archived?: boolean | undefined;
  /** The hlc of its newest message when the user archived it. It stays when a later message brings the chat back. */
  readonly archivedUpTo?: string | undefined;
}
