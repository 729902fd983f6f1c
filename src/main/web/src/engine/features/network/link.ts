/** The code of a link, `u8 form || random[16] || lead`, and the key that derives from it. */
import { type Address, type ChatId, Refusal, type Time } from '../../../model';
import { base64, byteAt, concat, hex, uint, unbase64, unhex } from '../../base/bytes';
import { required } from '../../base/errors';
import { hash } from '../../protocol/records';
import { keySigner, type Signer } from '../../protocol/signing';

/** The destination types of an invite link. Each is encoded as its index plus one. */
const FORMS = ['person', 'group', 'network'] as const;
export type Form = (typeof FORMS)[number];

const RANDOM_BYTES = 16;
const leadBytes = (form: Form): number => (form === 'person' ? 20 : 16);

export class JoinLink {
  readonly form: Form;
  /** The destination in hex: the inviter's address, or a prefix of the id of the group or network. */
  readonly lead: string;
  /** The link's key. */
  readonly signer: Signer;

  private constructor(private readonly bytes: Uint8Array) {
    this.form = required(FORMS[byteAt(bytes, 0) - 1], 'form');
    this.lead = hex(bytes.subarray(1 + RANDOM_BYTES));
    this.signer = keySigner(hash('parley/link/1', bytes));
  }

  /** Fails with `link_invalid` if the code is damaged. */
  static parse(code: string): JoinLink {
    const isBase64 = /^[\w-]{1,100}$/.test(code) && code.length % 4 !== 1;
    const bytes = unbase64(isBase64 ? code.replaceAll('-', '+').replaceAll('_', '/') : '');
    const form = FORMS[(bytes[0] ?? 0) - 1];
    if (!form || bytes.length !== 1 + RANDOM_BYTES + leadBytes(form)) throw new Refusal({ code: 'link_invalid' });
    return new JoinLink(bytes);
  }

  /** Derives a link deterministically, so that each of its creator's devices can recompute it. */
  static derive(privateKey: Uint8Array, form: Form, to: Address | ChatId, expires: Time): JoinLink {
    const number = uint(FORMS.indexOf(form) + 1, 1);
    const lead = unhex(to).subarray(0, leadBytes(form));
    const secret = hash('parley/link-secret/1', privateKey, number, lead, uint(expires, 8));
    return new JoinLink(concat(number, secret.subarray(0, RANDOM_BYTES), lead));
  }

  /** Derives a poster: an invite link that needs approval, which every member of the network can compute. */
  static poster(network: ChatId, expires: Time): JoinLink {
    const random = hash('parley/poster/1', unhex(network), uint(expires, 8)).subarray(0, RANDOM_BYTES);
    const lead = unhex(network).subarray(0, leadBytes('network'));
    return new JoinLink(concat(uint(FORMS.indexOf('network') + 1, 1), random, lead));
  }

  get address(): Address {
    return this.signer.address;
  }

  /** @param base the node's base URL */
  url(base: string): string {
    return `${base}#join=${base64(this.bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
  }
}
