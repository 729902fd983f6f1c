/** Which chat key a device writes with, and whom it may give one. Everything here is pure. */
import type { Address, MessageId, Time } from '../../../model';
import { DAY } from '../../base/time';
import type { Audience } from './audience';
import type { ChatKey } from './chat-key';

const MAX_AHEAD_MS = 2 * 60_000;
export const MAX_AGE_DAYS = 30;
/** At an open node, a grant expires before the last message of its key by up to this share of the retention. */
const AGE_SHARE = 1 / 12;

/** A chat key. */
export interface StoredKey {
  readonly id: string;
  readonly key: string;
  /** The grant that has brought it, or the last one that the user posted for it. Without one it is not written with. */
  readonly grant?: MessageId | undefined;
  /** The authors of the messages that it has opened, and the user who has made it or written with it. Never empty. */
  readonly writers?: readonly Address[] | undefined;
  /** The ops that its grant names and this device did not know. Absent if they were many. */
  readonly awaits?: readonly string[] | undefined;
}

/** A chat key, with what this device knows about it. */
export interface HeldKey extends ChatKey, Omit<StoredKey, 'key'> {}

export interface Writer {
  readonly self: Address;
  /** By the node's clock. */
  readonly now: Time;
  /** For how long nodes keep messages. It may be infinite. */
  readonly messageDays: number;
}

/** Whether a key was made for the membership as it is now. */
export const isCurrentKey = ({ state, shared }: ChatKey, { states }: Audience): boolean =>
  state === (shared ? states.shared : states.unshared);

/** Anybody can grant a key, so only a message shows that a reader trusts it. A channel's admin trusts only admins. */
function isTrusted({ writers = [] }: HeldKey, { readers, admins }: Audience, self: Address): boolean {
  return writers.some(one => readers.has(one) && (!admins?.includes(self) || admins.includes(one)));
}

export function mayWriteWith(key: HeldKey, audience: Audience, { self, now, messageDays }: Writer): boolean {
  const maxAge = Math.min(MAX_AGE_DAYS, messageDays * AGE_SHARE) * DAY;
  const isFresh = key.made <= now + MAX_AHEAD_MS && key.made >= now - maxAge;
  return isFresh && key.grant !== undefined && isCurrentKey(key, audience) && isTrusted(key, audience, self);
}

/** The newest key that may be written with. */
export function chooseKey(keys: Iterable<HeldKey>, shared: boolean, audience: Audience, writer: Writer) {
  const usable = [...keys].filter(key => key.shared === shared && mayWriteWith(key, audience, writer));
  return usable.sort((a, b) => b.made - a.made || (a.id < b.id ? 1 : -1)).at(0);
}

/** @param noted the readers that this device has seen while the key did fit; undefined if it never did */
export function mayShare(
  key: HeldKey,
  noted: readonly Address[] | undefined,
  to: Address,
  audience: Audience,
): boolean {
  if (!audience.readers.has(to) || !key.writers?.length) return false;
  if (noted?.includes(to)) return true;
  // A device that knows less than the key's writers could give it to somebody whose removal it has missed.
  const knowsEnough = noted !== undefined || key.awaits?.every(op => audience.knows(op)) === true;
  return key.shared && audience.history && knowsEnough;
}
