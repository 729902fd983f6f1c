/** Key derivation from a user's secret, and validation of public keys. */
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { byteAt, concat, hex, utf8 } from '../../base/bytes';

const EMPTY = new Uint8Array();

/** An X-Wing public key is one of ML-KEM-768, followed by one of X25519. */
export const PUBLIC_KEY_BYTES = 1_216;

/** HKDF with the purpose and the parts in its info. */
export const derive = (
  salt: Uint8Array,
  secret: Uint8Array,
  purpose: string,
  parts: readonly Uint8Array[],
  length: number,
): Uint8Array => hkdf(sha256, secret, salt, concat(utf8(`parley-e2ee-1 ${purpose}\0`), ...parts), length);

/** The user's X-Wing private key. */
export const privateKeyOf = (secret: Uint8Array): Uint8Array => derive(EMPTY, secret, 'kem', [], 32);

/** ML-KEM's key begins with 768 numbers of 12 bits, each below the modulus. */
const COEFFICIENT_BYTES = 1_152;
const MODULUS = 3_329;

const P = 2n ** 255n - 19n;
/** All u-coordinates of the points of order 2, 4 and 8, on Curve25519 and on its twist. */
const LOW_ORDER = [
  0n,
  1n,
  P - 1n,
  325606250916557431795983626356110631294008115727848805560023387167927233504n,
  39382357235489614581723060781553021112529911719440698176882885853963445705823n,
];

/** Whether HPKE accepts a public key. This is far cheaper than trying it. */
export function isUsable(key: Uint8Array): boolean {
  if (key.length !== PUBLIC_KEY_BYTES) return false;
  for (let at = 0; at < COEFFICIENT_BYTES; at += 3) {
    const pair = byteAt(key, at) | (byteAt(key, at + 1) << 8) | (byteAt(key, at + 2) << 16);
    if ((pair & 0xfff) >= MODULUS || pair >> 12 >= MODULUS) return false;
  }
  const u = BigInt.asUintN(255, BigInt(`0x${hex(key.slice(-32).reverse())}`));
  return !LOW_ORDER.includes(u % P);
}
