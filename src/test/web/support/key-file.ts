/** Writes the key files that the page reads, as the terminal client does, but with a cheap key derivation. */
import { scryptSync } from 'node:crypto';
import { ctr } from '@noble/ciphers/aes.js';
import { concat, hex } from 'engine/base/bytes';
import { type Keys, macOf, secretCipher } from 'engine/features/keys/key-file';
import { random } from './environment';

export function keyFile({ key, secret }: Keys, passphrase: string): string {
  const [salt, iv] = [random(16), random(16)];
  const derived = scryptSync(passphrase, salt, 32, { N: 16, r: 8, p: 1 });
  const ciphertext = ctr(derived.subarray(0, 16), iv).encrypt(key);
  const crypto = {
    cipher: 'aes-128-ctr',
    ciphertext: hex(ciphertext),
    cipherparams: { iv: hex(iv) },
    kdf: 'scrypt',
    kdfparams: { dklen: 32, salt: hex(salt), n: 16, r: 8, p: 1 },
    mac: hex(macOf(derived, ciphertext)),
  };
  const parley = secret && {
    epoch: 1,
    secret: hex(concat(salt, secretCipher(key, salt, 1).encrypt(secret))),
  };
  return JSON.stringify({ version: 3, crypto, parley });
}
