/** The entries of added passkeys in an identity. Each has the user's keys, wrapped with the secret of one passkey. */
import type { Time } from '../../model';
import { concat, equal, hex, Reader, uint, unhex, utf8 } from '../base/bytes';
import { type Identity, passkeyItemOf, withPasskeyItem } from './identity';
import { hash } from './records';

const MAX_ENTRIES = 4;
const MAX_ID_BYTES = 255;
const TIME_BYTES = 6;
const TAG_BYTES = 8;
const WRAPPED_BYTES = 112;
/** The length of an entry up to its credential id. */
const HEAD_BYTES = TIME_BYTES + 2 * TAG_BYTES + 1 + WRAPPED_BYTES + 1;

interface PasskeyEntry {
  readonly time: Time;
  /** Identifies the public key whose secret is wrapped. */
  readonly keyTag: Uint8Array;
  /** Identifies the host at which the passkey works. */
  readonly hostTag: Uint8Array;
  readonly isBackedUp: boolean;
  readonly wrapped: Uint8Array;
  /** The credential id; empty if it is too long. */
  readonly id: Uint8Array;
}

export const tagOf = (bytes: Uint8Array): Uint8Array => hash('parley/passkey-tag/1', bytes).subarray(0, TAG_BYTES);

/** Encodes an entry in hex, which sorts by time. */
export function encodePasskey({ time, keyTag, hostTag, isBackedUp, wrapped, id }: PasskeyEntry): string {
  const kept = id.length > MAX_ID_BYTES ? new Uint8Array() : id;
  return hex(
    concat(uint(time, TIME_BYTES), keyTag, hostTag, uint(Number(isBackedUp), 1), wrapped, uint(kept.length, 1), kept),
  );
}

/** Decodes the entries that are for this public key. An incomplete one at the end is ignored. */
function decode(bytes: Uint8Array, key: Uint8Array | undefined): PasskeyEntry[] {
  const reader = new Reader(bytes);
  const entries: PasskeyEntry[] = [];
  while (reader.left >= HEAD_BYTES) {
    const [time, keyTag, hostTag] = [reader.uint(TIME_BYTES), reader.take(TAG_BYTES), reader.take(TAG_BYTES)];
    const [flag, wrapped, length] = [reader.uint(1), reader.take(WRAPPED_BYTES), reader.uint(1)];
    if (length > reader.left) break;
    entries.push({ time, keyTag, hostTag, isBackedUp: flag === 1, wrapped, id: reader.take(length) });
  }
  return entries.filter(({ keyTag }) => key && equal(keyTag, tagOf(key)));
}

/** The entries that wrap the user's current secret. */
export const passkeysOf = (identity: Identity | undefined): PasskeyEntry[] =>
  identity ? decode(passkeyItemOf(identity), identity.key) : [];

/** The entries with which the user can log in at a host. */
export const passkeysAt = (identity: Identity | undefined, host: string): PasskeyEntry[] =>
  passkeysOf(identity).filter(({ hostTag }) => equal(hostTag, tagOf(utf8(host))));

export const hasPasskey = (identity: Identity | undefined, entry: string | undefined): boolean =>
  passkeysOf(identity).some(one => encodePasskey(one) === entry);

/**
 * Merges an encoded entry into an identity, and keeps the newest ones of the current secret. The order of merges does
 * not matter, so devices do not keep overwriting each other.
 */
export function withPasskey(identity: Identity, entry = ''): Identity {
  const all = new Set([...passkeysOf(identity), ...decode(unhex(entry), identity.key)].map(encodePasskey));
  return withPasskeyItem(identity, unhex([...all].sort().slice(-MAX_ENTRIES).join('')));
}

/** Whether merging would add an entry. */
export const lacksPasskey = (identity: Identity, entry: string | undefined): boolean =>
  !hasPasskey(identity, entry) && hasPasskey(withPasskey(identity, entry), entry);
