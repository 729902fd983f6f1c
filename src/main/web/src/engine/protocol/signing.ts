/** Signatures of users: ECDSA on secp256k1 over the Keccak-256 of a string. */
import { secp256k1 } from '@noble/curves/secp256k1.js';
import { keccak_256 } from '@noble/hashes/sha3.js';
import type { Address } from '../../model';
import { byteAt, concat, hex, Malformed, unhex, utf8 } from '../base/bytes';
import type { Random } from '../base/environment';

type SigVersion = 1 | 2;

export interface Signature {
  /** r, s and v in hex. */
  readonly sig: string;
  readonly sig_version: SigVersion;
}

/** Signs requests and records with a user's key, by which nodes and other clients authenticate them. */
export interface Signer {
  readonly address: Address;
  sign(text: string): Promise<Signature>;
}

export const addressOfPoint = (uncompressed: Uint8Array): Address =>
  '0x' + hex(keccak_256(uncompressed.slice(1)).slice(12));

export const addressOf = (privateKey: Uint8Array): Address => addressOfPoint(secp256k1.getPublicKey(privateKey, false));

export const newPrivateKey = (random: Random): Uint8Array => secp256k1.utils.randomSecretKey(random(48));

export const isPrivateKey = (key: Uint8Array): boolean => secp256k1.utils.isValidSecretKey(key);

/** The hash to sign. Version 2 adds the prefix that wallets use (EIP-191). */
function digest(text: string, version: SigVersion): Uint8Array {
  const bytes = utf8(text);
  return keccak_256(version === 1 ? bytes : concat(utf8(`\x19Ethereum Signed Message:\n${bytes.length}`), bytes));
}

/** @param address if it is known: the first use of the curve is slow, since it computes tables */
export function keySigner(privateKey: Uint8Array, address = addressOf(privateKey)): Signer {
  return {
    address,
    async sign(text) {
      const signature = secp256k1.sign(digest(text, 1), privateKey, { prehash: false, format: 'recovered' });
      return { sig: hex(signature.slice(1)) + hex(signature.slice(0, 1)), sig_version: 1 };
    },
  };
}

/** Whether `user` signed the text. A wrong recovery id is accepted, and so are the values 27 and 28 of wallets. */
export function isSignedBy(user: Address, text: string, { sig, sig_version }: Signature): boolean {
  const bytes = unhex(sig);
  if (bytes.length !== 65) throw new Malformed('a signature has 65 bytes');
  const named = byteAt(bytes, 64) % 27;
  return [named, 1 - named].some(recovery => {
    try {
      const signature = secp256k1.Signature.fromBytes(
        concat(Uint8Array.of(recovery), bytes.subarray(0, 64)),
        'recovered',
      );
      return (
        !signature.hasHighS() &&
        addressOfPoint(signature.recoverPublicKey(digest(text, sig_version)).toBytes(false)) === user
      );
    } catch {
      return false;
    }
  });
}

/** A signed write. It is idempotent: if it is sent again, the node stores it only once. */
export interface SignedWrite extends Signature {
  readonly method: 'POST' | 'PUT' | 'DELETE';
  readonly path: string;
  readonly body: string;
  readonly ts: number;
  readonly node: string;
}
