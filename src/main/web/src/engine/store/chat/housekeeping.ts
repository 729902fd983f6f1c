import type { Address } from '../../../model';

/** The state of `features/housekeeping`, which revokes dead links and departed admins. */
export interface HousekeepingFields {
  /** How many admins have left or stepped down. */
  readonly resignations?: number | undefined;
  /** Whether dead links or departed admins could not be revoked without asking the user. */
  readonly isHousekeepingOverdue?: boolean | undefined;
  /** A former admin whose authority no current admin can terminate. */
  readonly departedSenior?: Address | undefined;
  /** Whether the user has chosen to keep the group in spite of {@link departedSenior}. */
  readonly isSeniorTrusted?: boolean | undefined;
}
