import type { MessageId, Time } from '../../../model';

/** Written by `features/pins`. The key exchange reads which records are renewed. */
export interface RenewalFields {
  readonly pinCheck?: PinCheck | undefined;
}

/** The last time that this device has compared a group's old pins with the node. */
export interface PinCheck {
  readonly time: Time;
  /** Describes the pins and what the device had of them. A change makes the next check due. */
  readonly state: string;
  /** The records that the node has in renewals. Their keys are still worth asking for. */
  readonly renewed: readonly MessageId[];
  /** The pins whose text or last edit only devices have. */
  readonly expired: readonly MessageId[];
}
