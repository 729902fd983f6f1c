/** A verified message that a device has, as the rules see it. */
import type { Address, MessageId, Time } from '../../../model';
import type { Content } from '../content';

/** What a device keeps of an erased text, beside its id, author and times. */
export interface Erased {
  /** Whether its timer ran out; otherwise it was deleted. */
  readonly hasDisappeared?: true | undefined;
  /** The admin who deleted it; absent if its author did. */
  readonly admin?: Address | undefined;
  /** When the line that says "deleted" goes too. */
  readonly disappearsAt?: Time | undefined;
}

export interface Posted {
  readonly id: MessageId;
  readonly author: Address;
  /** The time that its author signed. */
  readonly ts: Time;
  readonly hlc: string;
  /** The inner type, or the outer one while it is unreadable. */
  readonly type: number;
  readonly encrypted: boolean;
  /** It is a delete by the signed field `erases`: it needs no key, and counts only for its author's own messages. */
  readonly isErasure?: boolean | undefined;
  /** The time at which its author has asked nodes and devices to erase it. */
  readonly until?: Time | undefined;
  /** Absent if it is unreadable, malformed, erased or of another type. */
  readonly content?: Content | undefined;
  /** When this device got it. Without it, an admin's delete hides and never erases. */
  readonly receivedAt?: Time | undefined;
  readonly erased?: Erased | undefined;
}

type Signed = Pick<Posted, 'ts' | 'id'>;

export const compareIds = (a: MessageId, b: MessageId): number => (a < b ? -1 : a > b ? 1 : 0);

/** Of two changes, the later one in this order wins. */
export const bySignedTime = (a: Signed, b: Signed): number => a.ts - b.ts || compareIds(a.id, b.id);

/** A plain change counts only for a plain text: else the result would look as if it were secret. */
export const mayChange = (change: Posted, text: Pick<Posted, 'encrypted'>): boolean =>
  change.encrypted || !text.encrypted;
