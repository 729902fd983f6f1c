/** Encrypts what is stored on this device, once there is a passphrase. */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { blake3 } from '@noble/hashes/blake3.js';
import { concat, fromUtf8, hex, utf8 } from '../base/bytes';
import type { Random } from '../base/environment';

/** How documents are stored: as plaintext, or encrypted with a key that is never stored unencrypted. */
export interface Vault {
  /** Identifies the vault's key. If the database has another generation, this vault is outdated. */
  readonly generation: string;
  seal(value: unknown): unknown;
  open(stored: unknown): unknown;
  sealBytes(bytes: Uint8Array): Uint8Array;
  openBytes(stored: Uint8Array): Uint8Array;
  /** The index key of a document: its id, or a keyed hash of it. */
  tag(id: string): string;
}

export const OPEN_GENERATION = '';

const same = <T>(value: T): T => value;

export const openVault: Vault = {
  generation: OPEN_GENERATION,
  seal: same,
  open: same,
  sealBytes: same,
  openBytes: same,
  tag: same,
};

export const NONCE_BYTES = 12;

/** The key of an encrypted vault, encrypted with a passphrase. */
export interface Lock {
  readonly generation: string;
  readonly salt: Uint8Array;
  readonly box: Uint8Array;
}

export const newVaultKey = (random: Random): Uint8Array => random(32);

export function encrypt(key: Uint8Array, bytes: Uint8Array, random: Random): Uint8Array {
  const nonce = random(NONCE_BYTES);
  return concat(nonce, chacha20poly1305(key, nonce).encrypt(bytes));
}

export const decrypt = (key: Uint8Array, stored: Uint8Array): Uint8Array =>
  chacha20poly1305(key, stored.subarray(0, NONCE_BYTES)).decrypt(stored.subarray(NONCE_BYTES));

export const generationOf = (key: Uint8Array): string => hex(blake3(concat(utf8('generation'), key))).slice(0, 32);

export function lockedVault(key: Uint8Array, random: Random): Vault {
  const sealBytes = (bytes: Uint8Array): Uint8Array => encrypt(key, bytes, random);
  const openBytes = (stored: Uint8Array): Uint8Array => decrypt(key, stored);
  return {
    generation: generationOf(key),
    seal: value => sealBytes(utf8(JSON.stringify(value))),
    open: stored => JSON.parse(fromUtf8(openBytes(stored as Uint8Array))),
    sealBytes,
    openBytes,
    tag: id => hex(blake3(utf8(id), { key })).slice(0, 32),
  };
}
