/** Encryption to a public key: HPKE in base mode with X-Wing, HKDF-SHA256 and ChaCha20-Poly1305. */
import { ml_kem768_x25519 } from '@noble/post-quantum/hybrid.js';
import { AEAD_ChaCha20Poly1305, KDF_HKDF_SHA256, KEM_MLKEM768_X25519 } from '@panva/hpke-noble';
import { CipherSuite, DecapError, type KEM, type Key, OpenError } from 'hpke';
import { concat } from '../../base/bytes';
import type { BoxToSeal } from '../../base/environment';
import { decapsulate, encapsulate } from './x-wing';

const ENCAPSULATION_BYTES = 1_120;
/** The size of an HPKE ciphertext minus that of its plaintext. */
export const BOX_OVERHEAD = ENCAPSULATION_BYTES + 16;

interface RawKey extends Key {
  readonly bytes: Uint8Array;
}

const rawKey = (type: 'public' | 'private', bytes: Uint8Array): RawKey => ({
  type,
  bytes,
  algorithm: { name: 'X-Wing' },
  extractable: true,
});

const xWing = (): KEM => ({
  ...KEM_MLKEM768_X25519(),
  DeserializePublicKey: async bytes => rawKey('public', bytes),
  DeserializePrivateKey: async bytes => rawKey('private', bytes),
  async Encap({ bytes }: RawKey) {
    const { sharedSecret, cipherText } = await encapsulate(bytes);
    return { shared_secret: sharedSecret, enc: cipherText };
  },
  Decap: (enc, { bytes }: RawKey) => decapsulate(enc, bytes),
});

export const suite = new CipherSuite(xWing, KDF_HKDF_SHA256, AEAD_ChaCha20Poly1305);

export const publicKeyOf = (privateKey: Uint8Array): Uint8Array => ml_kem768_x25519.getPublicKey(privateKey);

export async function sealBox({ publicKey, info, content }: BoxToSeal): Promise<Uint8Array> {
  const recipient = await suite.DeserializePublicKey(publicKey);
  const { encapsulatedSecret, ciphertext } = await suite.Seal(recipient, content, { info });
  return concat(encapsulatedSecret, ciphertext);
}

/** Decrypts an HPKE ciphertext; undefined if the key or `info` is wrong, or it was tampered with. */
export async function openBox(
  privateKey: Uint8Array,
  info: Uint8Array,
  box: Uint8Array,
): Promise<Uint8Array | undefined> {
  if (box.length < BOX_OVERHEAD) return undefined;
  const own = await suite.DeserializePrivateKey(privateKey, true);
  try {
    return await suite.Open(own, box.subarray(0, ENCAPSULATION_BYTES), box.subarray(ENCAPSULATION_BYTES), { info });
  } catch (e) {
    if (e instanceof DecapError || e instanceof OpenError) return undefined;
    throw e;
  }
}
