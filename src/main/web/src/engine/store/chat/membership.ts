import type { Address } from '../../../model';

/** The user's membership in a chat, and whether the user has accepted it. */
export interface MembershipFields {
  /**
   * Whether the user has started, written in or accepted the chat, or has opened it when it came from a contact. In a
   * group this applies to one membership.
   */
  readonly accepted: boolean;
  /**
   * Set if the user was added to a group again. The user's records before this HLC timestamp do not imply acceptance.
   */
  readonly rejoined?: string | undefined;
  readonly role?: 'member' | 'admin' | undefined;
  /** Set if a former key of the user was in the group: `waiting` until the current key is a member too. */
  readonly handover?: 'waiting' | 'done' | undefined;
  /** Who added the user to a group, whoever has changed the user's role since. */
  readonly addedBy?: Address | undefined;
  /** Whether the user joined through an invite link; `addedBy` is then its creator. */
  readonly byLink?: boolean | undefined;
  /** The HLC timestamp at which the user last joined the group. */
  readonly joined?: string | undefined;
  /** If `joined` was in the future when this device learned of it: that time, as an HLC timestamp. */
  readonly joinReceived?: string | undefined;
  /** Whether the node has lost the user's membership, which the local ops prove. */
  readonly joinLost?: boolean | undefined;
}
