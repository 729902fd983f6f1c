/** A verified, locally stored message, as input to the conversation rules. */
import type { Address, MessageId, Time } from '../../../model';
import type { Content } from '../content';

/** The tombstone of an erased text, which is kept with its id, author and times. */
export interface Erased {
  /** True if the text's timer has expired; otherwise the text was deleted. */
  readonly hasDisappeared?: true | undefined;
  /** The admin who has deleted the text; absent if its author did. */
  readonly admin?: Address | undefined;
  /** When the "deleted" placeholder disappears too. */
  readonly disappearsAt?: Time | undefined;
}

export interface Posted {
  readonly id: MessageId;
  readonly author: Address;
  /** The signed time. */
  readonly ts: Time;
  readonly hlc: string;
  /** The decrypted message type, or the outer type while the message is undecryptable. */
  readonly type: number;
  readonly encrypted: boolean;
  /** Whether this is a delete or a restore with the signed directive `erases`, which needs no chat key. */
  readonly isErasure?: boolean | undefined;
  /** The signed expiry time, at which nodes and devices erase the message. */
  readonly until?: Time | undefined;
  /** Absent if the message is undecryptable, malformed or erased, or its type has no `Content`. */
  readonly content?: Content | undefined;
  /** When this device received the message. Without this time, an admin's delete only hides and never erases. */
  readonly receivedAt?: Time | undefined;
  /** When this device was last in sync without this delete. Unlike the HLC timestamp, that cannot be backdated. */
  readonly postedAfter?: Time | undefined;
  readonly erased?: Erased | undefined;
}

type Signed = Pick<Posted, 'ts' | 'id'>;

export const compareIds = (a: MessageId, b: MessageId): number => (a < b ? -1 : a > b ? 1 : 0);

/** The last-write-wins order of changes: by signed time, then by id. */
export const bySignedTime = (a: Signed, b: Signed): number => a.ts - b.ts || compareIds(a.id, b.id);

/**
 * An unencrypted change applies only to an unencrypted text, or plaintext would be displayed as encrypted. An erasure
 * has no content to display.
 */
export const mayChange = (change: Posted, text: Pick<Posted, 'encrypted'>): boolean =>
  change.encrypted || change.isErasure === true || !text.encrypted;
