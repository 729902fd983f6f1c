/** Keys as words (BIP-39), the same as in the terminal and in Ethereum wallets. */
import { secp256k1 } from '@noble/curves/secp256k1.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { entropyToMnemonic, mnemonicToEntropy, mnemonicToSeed } from '@scure/bip39';
import { wordlist } from '@scure/bip39/wordlists/english.js';
import { Refusal } from '../../../model';
import { isWord, WORD_COUNT, wordsIn } from '../../../word-list';
import { concat, uint, utf8 } from '../../base/bytes';
import { derive } from '../../protocol/e2ee/keys';
import type { Random } from '../../base/environment';

const HARDENED = 0x8000_0000;
/** The derivation path of the first key in Ethereum wallets: m/44'/60'/0'/0/0. */
const PATH = [44 + HARDENED, 60 + HARDENED, HARDENED, 0, 0];

const ENTROPY_BYTES = 16;

export const newEntropy = (random: Random): Uint8Array => random(ENTROPY_BYTES);

/** @param secret the result of the passkey's PRF */
export const entropyOfPasskey = (secret: Uint8Array): Uint8Array =>
  derive(new Uint8Array(), secret, 'passkey entropy', [], ENTROPY_BYTES);

export const wordsOf = (entropy: Uint8Array): string => entropyToMnemonic(entropy, wordlist);

/** Decodes twelve recovery words to their entropy, ignoring case, numbers and punctuation. */
export function entropyOf(text: string): Uint8Array {
  const words = wordsIn(text);
  const wrong = words.findIndex(word => !isWord(word));
  if (wrong >= 0) throw new Refusal({ code: 'word_unknown', position: wrong + 1 });
  if (words.length !== WORD_COUNT) throw new Refusal({ code: 'word_count', count: words.length });
  try {
    return mnemonicToEntropy(words.join(' '), wordlist);
  } catch {
    throw new Refusal({ code: 'words_checksum' });
  }
}

export const secretOf = (entropy: Uint8Array): Uint8Array => derive(new Uint8Array(), entropy, 'first', [], 32);

export async function signingKey(entropy: Uint8Array): Promise<Uint8Array> {
  const seed = await mnemonicToSeed(wordsOf(entropy));
  let node: Uint8Array = hmac(sha512, utf8('Bitcoin seed'), seed);
  for (const index of PATH) node = child(node, index);
  return node.slice(0, 32);
}

/** A step of BIP-32: the key is the first half of a node, its chain code the second. */
function child(node: Uint8Array, index: number): Uint8Array {
  const key = node.slice(0, 32);
  const data = index >= HARDENED ? concat(uint(0, 1), key) : secp256k1.getPublicKey(key);
  const derived = hmac(sha512, node.slice(32), concat(data, uint(index, 4)));
  const { Fn } = secp256k1.Point;
  return concat(Fn.toBytes(Fn.add(Fn.fromBytes(derived.slice(0, 32)), Fn.fromBytes(key))), derived.slice(32));
}
