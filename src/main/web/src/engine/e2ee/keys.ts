/** A user's encryption keys: a secret that is ratcheted forward, and an X25519 key for each epoch. */
import { x25519 } from '@noble/curves/ed25519.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concat, hex, utf8 } from '../bytes';

const EMPTY = new Uint8Array();

/** HKDF with the purpose and the parts in its info. */
export const derive = (
  salt: Uint8Array,
  secret: Uint8Array,
  purpose: string,
  parts: readonly Uint8Array[],
  length: number,
): Uint8Array => hkdf(sha256, secret, salt, concat(utf8(`parley-e2ee-1 ${purpose}\0`), ...parts), length);

export interface UserSecret {
  /** Counts from 1. */
  readonly epoch: number;
  readonly secret: Uint8Array;
}

export interface InboxKey {
  readonly private: Uint8Array;
  readonly public: Uint8Array;
}

/** Derives the secret of the next epoch with a one-way function. */
export const next = ({ epoch, secret }: UserSecret): UserSecret => ({
  epoch: epoch + 1,
  secret: derive(EMPTY, secret, 'next', [], 32),
});

export function inboxKey({ secret }: UserSecret): InboxKey {
  const key = derive(EMPTY, secret, 'inbox', [], 32);
  return { private: key, public: x25519.getPublicKey(key) };
}

/** The X25519 shared secret; undefined for a low-order public key, which gives everybody the same result. */
export function agree(privateKey: Uint8Array, publicKey: Uint8Array): Uint8Array | undefined {
  try {
    return x25519.getSharedSecret(privateKey, publicKey);
  } catch {
    return undefined;
  }
}

const P = 2n ** 255n - 19n;
/** All u-coordinates of the points of order 2, 4 and 8, on the curve and on its twist. */
const LOW_ORDER = [
  0n,
  1n,
  P - 1n,
  325606250916557431795983626356110631294008115727848805560023387167927233504n,
  39382357235489614581723060781553021112529911719440698176882885853963445705823n,
];

/** Whether messages can be encrypted to a key of 32 bytes: {@link agree} accepts it. This needs no multiplication. */
export function isUsable(publicKey: Uint8Array): boolean {
  const u = BigInt.asUintN(255, BigInt(`0x${hex(publicKey.slice().reverse())}`));
  return !LOW_ORDER.includes(u % P);
}
