/**
 * Transfers the user's keys to another device. Both devices know a code, and exchange messages between two single-use
 * addresses through their nodes. Others may have seen the code: they cannot decrypt the keys or answer in place of the
 * old device, and if they ask for the keys, the two screens show different digits.
 */
import { signal } from '@preact/signals';
import { type Address, type DeviceOffer, type OfferState, type Problem, Refusal } from '../../../model';
import { base64, concat, equal, unbase64, unhex, utf8 } from '../../base/bytes';
import { type Environment, sleep } from '../../base/environment';
import { required, tolerate } from '../../base/errors';
import { LINKING } from '../../protocol/content';
import { openBox, publicKeyOf, sealBox } from '../../protocol/e2ee/hpke';
import { derive, isUsable, PUBLIC_KEY_BYTES } from '../../protocol/e2ee/keys';
import { digitGroups } from '../../protocol/e2ee/safety';
import { dialogId, messageContent } from '../../protocol/records';
import { addressOf, keySigner, newPrivateKey } from '../../protocol/signing';
import { originOf } from '../../protocol/urls';
import type { WireConversation, WireMessage } from '../../protocol/wire';
import { Api, hasCode } from '../../sync/node/api';
import { isTemporary, problemOf } from '../../sync/node/problems';
import { CODE_BYTES, codeLink, showCode } from './device-code';

const SEED_BYTES = 32;
const LIFETIME_MS = 5 * 60_000;
const POLL_MS = 2_000;
/** The limit of conversations, and of messages in each, that a device reads. */
const PAGE = 10;
/** The response by which the old device declines to send the keys. */
const DECLINED = Uint8Array.of(0);

const NONE = new Uint8Array();

/**
 * The code is a hash of a seed that only the old device knows, so that the new device can authenticate the response.
 */
const codeOf = (seed: Uint8Array): Uint8Array => derive(NONE, seed, 'device code', [], CODE_BYTES);
/** The key of the address that the new device writes to; both devices derive it from the code. */
const rendezvousKey = (code: Uint8Array): Uint8Array => derive(NONE, code, 'device address', [], 32);
const proof = (code: Uint8Array, newKey: Uint8Array, from: Address): Uint8Array =>
  derive(NONE, code, 'device proof', [newKey, unhex(from)], 32);
/** The 20 digits that the user compares on both screens. With fewer, an attacker could brute-force a matching key. */
const digitsOf = (code: Uint8Array, newKey: Uint8Array): string =>
  digitGroups(derive(NONE, code, 'device digits', [newKey], 20)).join(' ');

/** A throwaway user for one transfer. */
class TemporaryUser {
  readonly address: Address;
  private readonly api: Api;

  constructor(env: Environment, base: URL, key: Uint8Array) {
    this.address = addressOf(key);
    this.api = new Api(env, base.href, keySigner(key));
  }

  async send(to: Address, control: Uint8Array): Promise<void> {
    const message = {
      chat_id: dialogId(this.address, to),
      kind: 'dm',
      peer: to,
      msg_type: LINKING,
      text: '',
      control,
    } as const;
    const body = { text: '', msg_type: LINKING, control: base64(control) };
    await this.api.write(
      await this.api.prepare('POST', `/dialogs/${to}/messages`, body, 'message', messageContent(message)),
    );
  }

  /**
   * The other user of each conversation, undefined for a group. `more` tells whether this is only a part of the list.
   */
  async callers(): Promise<{ peers: (Address | undefined)[]; more: boolean }> {
    const { conversations, next } = await this.api.get<{ conversations: WireConversation[]; next?: string | null }>(
      `/conversations?limit=${PAGE}`,
    );
    return { peers: conversations.slice(0, PAGE).map(({ peer }) => peer), more: Boolean(next) };
  }

  /**
   * The `control` of the newest messages that somebody has sent. `more` tells whether the dialog has any other
   * messages.
   */
  async from(peer: Address): Promise<{ controls: Uint8Array[]; more: boolean }> {
    const { messages, next } = await this.api.get<{ messages: WireMessage[]; next?: string | null }>(
      `/dialogs/${peer}/messages?limit=${PAGE}`,
    );
    const controls = messages
      .slice(0, PAGE)
      .filter(({ author }) => author === peer)
      .map(({ control = '' }) => unbase64(control));
    return { controls, more: Boolean(next) || controls.length < messages.length };
  }
}

function refuse(env: Environment, e: unknown): never {
  throw new Refusal(problemOf(env, e));
}

/** Opens a mailbox for a throwaway address. A private node serves such an address only at a member's request. */
async function openMailbox(owner: Api, address: Address): Promise<void> {
  if ((await owner.node(true)).access === 'private') await owner.post('/guests', { address });
}

/** Translates an error on the new device. On a private node, a missing mailbox means a wrong or expired code. */
function refuseCode(env: Environment, e: unknown): never {
  if (hasCode(e, 'not_invited')) throw new Refusal({ code: 'code_expired' });
  refuse(env, e);
}

/** A device that has proved that it knows the code. */
interface Requester {
  readonly address: Address;
  readonly key: Uint8Array;
}

/** The old device's side of the linking protocol. */
export class Offer implements DeviceOffer {
  private readonly seed: Uint8Array;
  private readonly secret: Uint8Array;
  private readonly rendezvous: TemporaryUser;
  /** All addresses that have had a dialog with the rendezvous address so far. */
  private readonly callers = new Set<Address>();
  private asker: Requester | undefined;
  /** Whether the keys may have left this device. From then on, the screen must not say that nobody got them. */
  private answered = false;

  readonly code: string;
  readonly link?: string;
  readonly expires: number;
  readonly state = signal<OfferState>({ step: 'waiting' });
  readonly problem = signal<Problem | null>(null);

  private constructor(
    private readonly env: Environment,
    base: URL,
    purpose: 'link' | 'move',
    private readonly keys: () => Promise<string>,
  ) {
    this.seed = env.random(SEED_BYTES);
    this.secret = codeOf(this.seed);
    this.code = showCode(this.secret);
    this.expires = env.now() + LIFETIME_MS;
    this.rendezvous = new TemporaryUser(env, base, rendezvousKey(this.secret));
    if (purpose === 'move') this.link = codeLink(base, this.secret, 'move');
    else if (originOf(base) === 'https') this.link = codeLink(base, this.secret);
  }

  /**
   * Starts the offer. Fails if the node is unreachable, since the code would be useless.
   * @param keys called once the user has confirmed
   */
  static async start(base: URL, owner: Api, purpose: 'link' | 'move', keys: () => Promise<string>): Promise<Offer> {
    const offer = new Offer(owner.env, base, purpose, keys);
    await openMailbox(owner, offer.rendezvous.address).catch(e => refuse(owner.env, e));
    await offer.poll().catch(e => refuse(owner.env, e));
    void offer.watch();
    return offer;
  }

  private get isOpen(): boolean {
    return !this.answered && this.state.peek().step !== 'ended';
  }

  /** Polls until the keys are sent, also while the user compares the digits: a second device may ask later. */
  private async watch(): Promise<void> {
    for (await sleep(this.env, POLL_MS); this.isOpen; await sleep(this.env, POLL_MS)) {
      this.problem.value = await this.poll().then(
        () => null,
        e => problemOf(this.env, e),
      );
    }
  }

  /**
   * Accepts one dialog with one valid request, and ends the offer on anything else. Whoever has seen the code can write
   * as the rendezvous address, and could bury the request of the real device under other messages or conversations.
   */
  private async poll(): Promise<void> {
    if (this.env.now() >= this.expires) return this.end('code_expired');
    const { peers, more } = await this.rendezvous.callers();
    for (const peer of peers) if (peer) this.callers.add(peer);
    if (peers.length === 0 && !more) return;
    const [address] = peers;
    const key = address && !more && peers.length === 1 && this.callers.size === 1 && (await this.requestedBy(address));
    if (!key || !equal(key, (this.asker ??= { address, key }).key)) return this.end('code_used_twice');
    if (this.isOpen) this.state.value = { step: 'asking', digits: digitsOf(this.secret, key) };
  }

  /** The key in a request; undefined unless the request is valid and the only message of its dialog. */
  private async requestedBy(address: Address): Promise<Uint8Array | undefined> {
    const {
      controls: [control, second],
      more,
    } = await this.rendezvous.from(address);
    if (!control || second || more) return undefined;
    const key = control.subarray(0, PUBLIC_KEY_BYTES);
    return equal(proof(this.secret, key, address), control.subarray(PUBLIC_KEY_BYTES)) && isUsable(key)
      ? key
      : undefined;
  }

  private end(code: 'code_expired' | 'code_used_twice' | 'code_declined'): void {
    if (!this.isOpen) return;
    this.state.value = { step: 'ended', problem: { code } };
    // If this message is lost, the new device waits until the code has expired.
    for (const address of this.callers) this.rendezvous.send(address, DECLINED).catch(tolerate(this.env));
  }

  async confirm(): Promise<void> {
    if (this.state.peek().step !== 'asking') return;
    if (!this.answered) await this.poll().catch(e => refuse(this.env, e));
    if (this.state.peek().step !== 'asking') return;
    const { address, key } = required(this.asker, 'asker');
    this.answered = true;
    const content = concat(this.seed, utf8(await this.keys()));
    const answer = await sealBox({ publicKey: key, info: this.secret, content });
    this.problem.value = null;
    await this.rendezvous.send(address, answer).catch(e => refuse(this.env, e));
    this.state.value = { step: 'done' };
  }

  cancel(): void {
    this.end('code_declined');
  }
}

/**
 * Requests the keys for the new device, and waits until the user has agreed on the other one. `show` gets the digits to
 * compare.
 */
export async function join(
  env: Environment,
  base: URL,
  code: Uint8Array,
  show: (digits: string) => void,
  signal?: AbortSignal,
): Promise<string> {
  const privateKey = env.random(32);
  const publicKey = publicKeyOf(privateKey);
  const self = new TemporaryUser(env, base, newPrivateKey(env.random));
  const rendezvous = addressOf(rendezvousKey(code));
  await self.send(rendezvous, concat(publicKey, proof(code, publicKey, self.address))).catch(e => refuseCode(env, e));
  show(digitsOf(code, publicKey));
  for (const expires = env.now() + LIFETIME_MS; env.now() < expires; await sleep(env, POLL_MS)) {
    signal?.throwIfAborted();
    const answers = await self.from(rendezvous).then(
      ({ controls }) => controls,
      e => (isTemporary(e) ? [] : refuseCode(env, e)),
    );
    signal?.throwIfAborted();
    for (const answer of answers) {
      const keys = await keysIn(answer, code, privateKey);
      if (keys !== undefined) return keys;
    }
    if (answers.some(answer => equal(answer, DECLINED))) throw new Refusal({ code: 'code_declined' });
  }
  throw new Refusal({ code: 'code_expired' });
}

/** Decrypts a response; undefined if it is not from the device that created the code. */
async function keysIn(answer: Uint8Array, code: Uint8Array, privateKey: Uint8Array): Promise<string | undefined> {
  const content = await openBox(privateKey, code, answer);
  if (!content || !equal(codeOf(content.subarray(0, SEED_BYTES)), code)) return undefined;
  return new TextDecoder().decode(content.subarray(SEED_BYTES));
}
