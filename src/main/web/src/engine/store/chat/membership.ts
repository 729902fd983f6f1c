import type { Address } from '../../../model';

/** The user's membership in a chat, and whether the user has accepted it. */
export interface MembershipFields {
  /**
   * The user has begun it, written in it or accepted it, or has opened it when it came from a contact. In a group this
   * holds for one membership.
   */
  readonly accepted: boolean;
  /** Set if the user was added to a group again. The user's records and read positions before this hlc accept nothing. */
  readonly rejoined?: string | undefined;
  readonly role?: 'member' | 'admin' | undefined;
  /** Set if a former key of the user was in the group: `waiting` until the present key is in it too. */
  readonly handover?: 'waiting' | 'done' | undefined;
  /** Who added the user to a group, whoever has changed the user's role since. */
  readonly addedBy?: Address | undefined;
  /** Whether the user came by a link; `addedBy` is then its maker. */
  readonly byLink?: boolean | undefined;
  /** The hlc at which the user last joined a group. */
  readonly joined?: string | undefined;
  /** The node has never heard of the membership that the ops on this device prove. */
  readonly joinLost?: boolean | undefined;
}
