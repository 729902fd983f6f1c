/** The rules for which chat key may encrypt new messages, and who may be granted a key. All functions are pure. */
import type { Address, MessageId, Time } from '../../../model';
import { DAY } from '../../base/time';
import type { Audience } from './audience';
import type { ChatKey } from './chat-key';

const MAX_AHEAD_MS = 2 * 60_000;
export const MAX_AGE_DAYS = 30;
/**
 * The maximum age of a chat key as a fraction of the retention. On an open node, a key grant expires up to this much
 * earlier than the key's last message.
 */
const AGE_SHARE = 1 / 12;

export interface StoredKey {
  readonly id: string;
  readonly key: string;
  /**
   * The key grant that delivered the key, or the user's latest grant of it. A key without a grant is not used for
   * sending.
   */
  readonly grant?: MessageId | undefined;
  /** The authors of the messages that the key has decrypted, and the user if they created or used it. Never empty. */
  readonly writers?: readonly Address[] | undefined;
  /** The ops that the key's grant references and this device did not have. Absent if there were too many. */
  readonly awaits?: readonly string[] | undefined;
}

/** A chat key, with what this device knows about it. */
export interface HeldKey extends ChatKey, Omit<StoredKey, 'key'> {}

export interface Writer {
  readonly self: Address;
  /** The current time by the node's clock. */
  readonly now: Time;
  /** The message retention in days, which may be infinite. */
  readonly messageDays: number;
}

/** Whether a chat key was created for the current membership. */
export const isCurrentKey = ({ state, shared }: ChatKey, { states }: Audience): boolean =>
  state === (shared ? states.shared : states.unshared);

/**
 * Anybody can send a key grant, so a key is trusted only once a reader has encrypted with it. A channel's admin trusts
 * only admins.
 */
function isTrusted({ writers = [] }: HeldKey, { readers, admins }: Audience, self: Address): boolean {
  return writers.some(one => readers.has(one) && (!admins?.includes(self) || admins.includes(one)));
}

export function mayWriteWith(key: HeldKey, audience: Audience, { self, now, messageDays }: Writer): boolean {
  const maxAge = Math.min(MAX_AGE_DAYS, messageDays * AGE_SHARE) * DAY;
  const isFresh = key.made <= now + MAX_AHEAD_MS && key.made >= now - maxAge;
  return isFresh && key.grant !== undefined && isCurrentKey(key, audience) && isTrusted(key, audience, self);
}

/** Returns the newest chat key that may encrypt new messages. */
export function chooseKey(keys: Iterable<HeldKey>, shared: boolean, audience: Audience, writer: Writer) {
  const usable = [...keys].filter(key => key.shared === shared && mayWriteWith(key, audience, writer));
  return usable.sort((a, b) => b.made - a.made || (a.id < b.id ? 1 : -1)).at(0);
}

/**
 * Whether a chat key may be granted to a user.
 * @param noted the readers recorded while the key was current; undefined if it never was on this device
 */
export function mayShare(
  key: HeldKey,
  noted: readonly Address[] | undefined,
  to: Address,
  audience: Audience,
): boolean {
  if (!audience.readers.has(to) || !key.writers?.length) return false;
  if (noted?.includes(to)) return true;
  // A device with fewer ops than the key's users could grant it to somebody whose removal it has missed.
  const knowsEnough = noted !== undefined || key.awaits?.every(op => audience.knows(op)) === true;
  return key.shared && audience.history && knowsEnough;
}
