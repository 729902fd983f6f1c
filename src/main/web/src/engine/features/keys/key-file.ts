/**
 * The backup of the user's keys, encrypted with a passphrase. It is the terminal client's key file, which Ethereum
 * wallets can read too.
 */
import { ctr } from '@noble/ciphers/aes.js';
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { pbkdf2Async } from '@noble/hashes/pbkdf2.js';
import { scryptAsync } from '@noble/hashes/scrypt.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { keccak_256 } from '@noble/hashes/sha3.js';
import { Refusal } from '../../../model';
import { concat, equal, Malformed, uint, unhex, utf8 } from '../../base/bytes';
import { derive } from '../../protocol/e2ee/keys';
import { addressOf, isPrivateKey } from '../../protocol/signing';

const MAX_CHARS = 16 * 1024;
const MAX_SALT_BYTES = 256;
const KEY_BYTES = 32;
const SALT_BYTES = 16;
/** Limits for a file's KDF parameters: 256 MiB of memory and a few seconds. */
const MAX_BLOCKS = 2 ** 21;
const MAX_WORK = 2 ** 22;
const MAX_ITERATIONS = 5_000_000;

export interface Keys {
  readonly key: Uint8Array;
  /** The secret for encryption; absent in the files of other programs. */
  readonly secret?: Uint8Array | undefined;
}

interface KeyFile {
  readonly version: number;
  readonly crypto: {
    readonly cipher: string;
    readonly ciphertext: string;
    readonly cipherparams: { readonly iv: string };
    readonly kdf: string;
    readonly kdfparams: { readonly dklen: number; readonly salt: string; readonly [name: string]: unknown };
    readonly mac: string;
  };
  readonly parley?: { readonly epoch: number; readonly secret: string };
}

/** Decrypts a key file; rejects with a refusal if that fails or would be too expensive. */
export async function readKeyFile(text: string, passphrase: string): Promise<Keys> {
  const file = parse(text);
  const { ciphertext, cipherparams, kdf, kdfparams, mac } = file.crypto;
  const encrypted = bytes(ciphertext, KEY_BYTES);
  const derived = await deriveKey(kdf, kdfparams, passphrase);
  if (!equal(macOf(derived, encrypted), bytes(mac, 32))) throw new Refusal({ code: 'wrong_passphrase' });
  const key = ctr(derived.subarray(0, 16), bytes(cipherparams.iv, 16)).decrypt(encrypted);
  if (!isPrivateKey(key)) throw new Refusal({ code: 'not_a_copy' });
  return { key, secret: file.parley && openSecret(key, file.parley) };
}

function parse(text: string): KeyFile {
  try {
    if (text.length > MAX_CHARS) throw new Malformed('too long');
    const { Crypto: old, ...file } = JSON.parse(text);
    const read: KeyFile = { ...file, crypto: old ?? file.crypto };
    if (read.version !== 3 || read.crypto.cipher !== 'aes-128-ctr' || typeof read.crypto.cipherparams.iv !== 'string')
      throw new Malformed('not a key file');
    return read;
  } catch {
    throw new Refusal({ code: 'not_a_copy' });
  }
}

function bytes(text: unknown, length: number): Uint8Array {
  if (typeof text !== 'string' || text.length !== 2 * length || !/^[0-9a-f]*$/i.test(text))
    throw new Refusal({ code: 'not_a_copy' });
  return unhex(text);
}

export const macOf = (derived: Uint8Array, ciphertext: Uint8Array): Uint8Array =>
  keccak_256(concat(derived.subarray(16), ciphertext));

function deriveKey(kdf: string, parameters: KeyFile['crypto']['kdfparams'], passphrase: string): Promise<Uint8Array> {
  const { dklen, salt: text, n, r, p, c, prf } = parameters;
  const isSalt = typeof text === 'string' && text.length <= 2 * MAX_SALT_BYTES;
  const salt = bytes(text, isSalt ? text.length >> 1 : 0);
  if (dklen !== KEY_BYTES) throw new Refusal({ code: 'not_a_copy' });
  if (kdf === 'scrypt' && isScrypt(n, r, p))
    return scryptAsync(utf8(passphrase), salt, { N: n as number, r: r as number, p: p as number, dkLen: dklen });
  if (kdf === 'pbkdf2' && prf === 'hmac-sha256' && isCount(c) && c <= MAX_ITERATIONS)
    return pbkdf2Async(sha256, utf8(passphrase), salt, { c, dkLen: dklen });
  throw new Refusal({ code: 'not_a_copy' });
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) > 0;

function isScrypt(n: unknown, r: unknown, p: unknown): boolean {
  if (!isCount(n) || !isCount(r) || !isCount(p) || n < 2 || !Number.isInteger(Math.log2(n))) return false;
  return n * r <= MAX_BLOCKS && n * r * p <= MAX_WORK;
}

/** The cipher for the encryption secret; its key is derived from the signing key. */
export const secretCipher = (key: Uint8Array, salt: Uint8Array, epoch: number) => {
  const derived = derive(salt, key, 'copy', [], 44);
  return chacha20poly1305(derived.subarray(0, 32), derived.subarray(32), concat(unhex(addressOf(key)), uint(epoch, 4)));
};

function openSecret(key: Uint8Array, { epoch, secret }: NonNullable<KeyFile['parley']>): Uint8Array {
  const sealed = bytes(secret, SALT_BYTES + KEY_BYTES + 16);
  try {
    return secretCipher(key, sealed.subarray(0, SALT_BYTES), epoch).decrypt(sealed.subarray(SALT_BYTES));
  } catch {
    throw new Refusal({ code: 'not_a_copy' });
  }
}
