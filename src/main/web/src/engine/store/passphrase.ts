/** Encrypts and decrypts the vault's key with a passphrase. */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { scryptAsync } from '@noble/hashes/scrypt.js';
import { utf8 } from '../base/bytes';
import type { Random } from '../base/environment';
import { generationOf, type Lock, NONCE_BYTES } from './vault';

const COST = { N: 2 ** 17, r: 8, p: 1, dkLen: 32 };

const passphraseKey = (passphrase: string, salt: Uint8Array): Promise<Uint8Array> =>
  scryptAsync(utf8(passphrase.normalize('NFKC')), salt, COST);

export async function lockWith(passphrase: string, key: Uint8Array, random: Random): Promise<Lock> {
  const salt = random(32);
  // A zero nonce is safe, because this cipher key is used only once.
  const box = chacha20poly1305(await passphraseKey(passphrase, salt), new Uint8Array(NONCE_BYTES)).encrypt(key);
  return { generation: generationOf(key), salt, box };
}

/** The vault's key; undefined if the passphrase is wrong. */
export async function unlockWith(passphrase: string, { salt, box }: Lock): Promise<Uint8Array | undefined> {
  const key = await passphraseKey(passphrase, salt);
  try {
    return chacha20poly1305(key, new Uint8Array(NONCE_BYTES)).decrypt(box);
  } catch {
    return undefined;
  }
}
