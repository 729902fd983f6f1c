/**
 * Transfers the user's keys to another device. Both devices know a code, and exchange messages between two single-use addresses through
 * their nodes. The code alone decrypts nothing: the keys are encrypted for a key pair that only the new device has.
 */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { x25519 } from '@noble/curves/ed25519.js';
import type { Address } from '../../model';
import { Refusal } from '../../model';
import { Api } from '../api';
import { base64, concat, equal, hex, Malformed, random, unbase64, unhex } from '../bytes';
import { agree, derive } from '../e2ee/keys';
import { dialogId, messageContent } from '../records';
import { addressOf, keySigner, newPrivateKey } from '../signing';
import type { WireConversation, WireMessage } from '../wire';

export const CODE_BYTES = 16;
const LIFETIME_MS = 5 * 60_000;
const POLL_MS = 2_000;
/** A message type for encryption, which does not count as unread. */
const TYPE = 9;
const PROOF_BYTES = 32;

const NONE = new Uint8Array();

/** The key of the address that the new device writes to; both devices derive it from the code. */
const rendezvousKey = (code: Uint8Array): Uint8Array => derive(NONE, code, 'device address', [], 32);
const proof = (code: Uint8Array, key: Uint8Array): Uint8Array => derive(NONE, code, 'device proof', [key], PROOF_BYTES);

function boxCipher(code: Uint8Array, shared: Uint8Array, from: Uint8Array, to: Uint8Array) {
  const key = derive(code, shared, 'device keys', [from, to], 44);
  return chacha20poly1305(key.subarray(0, 32), key.subarray(32));
}

/** Reads a code as it is shown, or the link with it. */
export function parseCode(text: string): Uint8Array {
  const digits = /[#&]device=([0-9a-f]{32})$/i.exec(text.trim())?.[1] ?? text.replace(/[\s-]/g, '');
  if (!/^[0-9a-f]{32}$/i.test(digits)) throw new Refusal({ code: 'code_expired' });
  return unhex(digits.toLowerCase());
}

export const showCode = (code: Uint8Array): string => hex(code).replace(/(.{4})(?=.)/g, '$1 ');

/** A throwaway user for one transfer. */
class TemporaryUser {
  readonly address: Address;
  private readonly api: Api;

  constructor(origin: string, key: Uint8Array) {
    this.address = addressOf(key);
    this.api = new Api(origin, keySigner(key));
  }

  async send(to: Address, control: Uint8Array): Promise<void> {
    const message = { chat_id: dialogId(this.address, to), kind: 'dm', peer: to, msg_type: TYPE, text: '', control } as const;
    const body = { text: '', msg_type: TYPE, control: base64(control) };
    await this.api.write(await this.api.prepare('POST', `/dialogs/${to}/messages`, body, 'message', messageContent(message)));
  }

  async callers(): Promise<readonly WireConversation[]> {
    return (await this.api.get<{ conversations: WireConversation[] }>('/conversations?limit=100')).conversations;
  }

  async from(peer: Address): Promise<Uint8Array | undefined> {
    const { messages } = await this.api.get<{ messages: WireMessage[] }>(`/dialogs/${peer}/messages?limit=10`);
    const control = messages.find(({ author }) => author === peer)?.control;
    return control === undefined ? undefined : unbase64(control);
  }
}

/** Polls until there is a result or the code has expired. */
async function poll<T>(look: () => Promise<T | undefined>, end: AbortSignal, until: number): Promise<T> {
  while (!end.aborted && Date.now() < until) {
    const found = await look();
    if (found !== undefined) return found;
    await new Promise(resolve => setTimeout(resolve, POLL_MS));
  }
  throw new Refusal({ code: 'code_expired' });
}

export interface LinkRequest {
  /** Sends the keys to the requesting device. */
  answer(keys: string): Promise<void>;
}

export interface Offer {
  readonly code: Uint8Array;
  readonly expires: number;
  /** Resolves when a device has proved that it knows the code. */
  readonly request: Promise<LinkRequest>;
}

export function offer(origin: string, end: AbortSignal): Offer {
  const code = random(CODE_BYTES);
  const expires = Date.now() + LIFETIME_MS;
  const rendezvous = new TemporaryUser(origin, rendezvousKey(code));
  const look = async (): Promise<LinkRequest | undefined> => {
    for (const { peer, last } of await rendezvous.callers()) {
      const control = unbase64(last?.control ?? '');
      const key = control.subarray(0, 32);
      if (!peer || control.length !== 32 + PROOF_BYTES || !equal(proof(code, key), control.subarray(32))) continue;
      return { answer: keys => answer(rendezvous, peer, code, key, keys) };
    }
    return undefined;
  };
  return { code, expires, request: poll(look, end, expires) };
}

async function answer(rendezvous: TemporaryUser, to: Address, code: Uint8Array, key: Uint8Array, keys: string): Promise<void> {
  const own = x25519.keygen();
  const shared = agree(own.secretKey, key);
  if (!shared) throw new Malformed('a key on which every secret agrees');
  const box = boxCipher(code, shared, own.publicKey, key).encrypt(new TextEncoder().encode(keys));
  await rendezvous.send(to, concat(own.publicKey, box));
}

/** Requests the keys for the new device, and waits until the user has agreed on the other one. */
export async function join(origin: string, code: Uint8Array, end: AbortSignal): Promise<string> {
  const own = x25519.keygen();
  const self = new TemporaryUser(origin, newPrivateKey());
  const rendezvous = addressOf(rendezvousKey(code));
  await self.send(rendezvous, concat(own.publicKey, proof(code, own.publicKey)));
  const answered = await poll(() => self.from(rendezvous), end, Date.now() + LIFETIME_MS);
  const from = answered.subarray(0, 32);
  const shared = agree(own.secretKey, from);
  if (!shared) throw new Refusal({ code: 'code_expired' });
  try {
    return new TextDecoder().decode(boxCipher(code, shared, from, own.publicKey).decrypt(answered.subarray(32)));
  } catch {
    throw new Refusal({ code: 'code_expired' });
  }
}
