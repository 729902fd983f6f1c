import type { MessageId, Time } from '../../../model';

/** Written by `features/pins`. The key exchange reads which records are renewed. */
export interface RenewalFields {
  readonly pinCheck?: PinCheck | undefined;
}

/** The last time that this device has compared a group's old pins with the node. */
interface PinCheck {
  readonly time: Time;
  /** A fingerprint of the pins and their local copies. When it changes, another check is due. */
  readonly state: string;
  /** The ids of the records that the node has as renewals. Their chat keys are still worth requesting. */
  readonly renewed: readonly MessageId[];
  /** The pins whose text or last edit has expired on the node. */
  readonly expired: readonly MessageId[];
}
