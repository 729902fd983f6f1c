/**
 * The X-Wing KEM (draft-connolly-cfrg-xwing-kem). The library's own is synchronous, so it cannot use WebCrypto, which is
 * several times faster. Each of the two algorithms falls back to the library: older browsers lack them, and pages over
 * plain HTTP lack WebCrypto.
 */
import { x25519 } from '@noble/curves/ed25519.js';
import { sha3_256, shake256 } from '@noble/hashes/sha3.js';
import { ml_kem768 } from '@noble/post-quantum/ml-kem.js';
import { concat, unhex, utf8 } from '../../base/bytes';

const LABEL = utf8('\\.//^\\');
const X25519_BYTES = 32;
const ML_KEM = 'ML-KEM-768';
const ML_KEM_SEED_BYTES = 64;
/** WebCrypto imports no raw private keys. This is the header of RFC 8410. */
const PKCS8_PREFIX = unhex('302e020100300506032b656e04220420');

// oxlint-disable-next-line no-restricted-globals -- like the library, a KEM draws its own randomness
const subtle = crypto.subtle as SubtleCrypto & SubtleKem;

/** The result of X25519 for one side. */
interface Agreement {
  readonly publicKey: Uint8Array;
  readonly secret: Uint8Array;
}

async function multiply(own: CryptoKey, point: Uint8Array): Promise<Uint8Array> {
  const other = await subtle.importKey('raw', point.slice(), 'X25519', true, []);
  return new Uint8Array(await subtle.deriveBits({ name: 'X25519', public: other }, own, 8 * X25519_BYTES));
}

async function agreeInWebCrypto(peer: Uint8Array, privateKey: Uint8Array | undefined): Promise<Agreement> {
  if (!privateKey) {
    const pair = (await subtle.generateKey('X25519', false, ['deriveBits'])) as CryptoKeyPair;
    const publicKey = new Uint8Array(await subtle.exportKey('raw', pair.publicKey));
    return { publicKey, secret: await multiply(pair.privateKey, peer) };
  }
  const own = await subtle.importKey('pkcs8', concat(PKCS8_PREFIX, privateKey), 'X25519', false, ['deriveBits']);
  return { publicKey: await multiply(own, x25519.GuBytes), secret: await multiply(own, peer) };
}

/** Uses an ephemeral key unless one is given. Throws if the peer's key has low order. */
async function agree(peer: Uint8Array, privateKey?: Uint8Array): Promise<Agreement> {
  // Browsers differ in how they treat low-order keys, so any WebCrypto failure is left to the library to decide.
  const native = await agreeInWebCrypto(peer, privateKey).catch(() => undefined);
  if (native?.secret.some(byte => byte !== 0)) return native;
  const own = privateKey ?? x25519.utils.randomSecretKey();
  return { publicKey: x25519.getPublicKey(own), secret: x25519.getSharedSecret(own, peer) };
}

/** The part of "Modern Algorithms in the Web Cryptography API" that is used here. */
interface SubtleKem {
  importKey(format: string, key: Uint8Array, name: string, extractable: boolean, usages: string[]): Promise<CryptoKey>;
  encapsulateBits(name: string, key: CryptoKey): Promise<{ sharedKey: ArrayBuffer; ciphertext: ArrayBuffer }>;
  decapsulateBits(name: string, key: CryptoKey, ciphertext: Uint8Array): Promise<ArrayBuffer>;
}

async function encapsulateInWebCrypto(publicKey: Uint8Array) {
  const key = await subtle.importKey('raw-public', publicKey, ML_KEM, true, ['encapsulateBits']);
  const { sharedKey, ciphertext } = await subtle.encapsulateBits(ML_KEM, key);
  return { sharedSecret: new Uint8Array(sharedKey), cipherText: new Uint8Array(ciphertext) };
}

async function decapsulateInWebCrypto(cipherText: Uint8Array, seed: Uint8Array): Promise<Uint8Array> {
  const key = await subtle.importKey('raw-seed', seed, ML_KEM, false, ['decapsulateBits']);
  return new Uint8Array(await subtle.decapsulateBits(ML_KEM, key, cipherText));
}

/** Splits a public key, a ciphertext or a seed into its parts for ML-KEM and for X25519. */
const split = (bytes: Uint8Array) => [bytes.subarray(0, -X25519_BYTES), bytes.subarray(-X25519_BYTES)] as const;

export async function encapsulate(publicKey: Uint8Array) {
  const [pkM, pkX] = split(publicKey);
  const { publicKey: ctX, secret: ssX } = await agree(pkX);
  const { cipherText: ctM, sharedSecret: ssM } = await encapsulateInWebCrypto(pkM).catch(() =>
    ml_kem768.encapsulate(pkM),
  );
  return { sharedSecret: sha3_256(concat(ssM, ssX, ctX, pkX, LABEL)), cipherText: concat(ctM, ctX) };
}

export async function decapsulate(cipherText: Uint8Array, privateKey: Uint8Array): Promise<Uint8Array> {
  const [ctM, ctX] = split(cipherText);
  const [seedM, skX] = split(shake256(privateKey, { dkLen: ML_KEM_SEED_BYTES + X25519_BYTES }));
  const { publicKey: pkX, secret: ssX } = await agree(ctX, skX);
  const ssM = await decapsulateInWebCrypto(ctM, seedM).catch(() =>
    ml_kem768.decapsulate(ctM, ml_kem768.keygen(seedM).secretKey),
  );
  return sha3_256(concat(ssM, ssX, ctX, pkX, LABEL));
}
