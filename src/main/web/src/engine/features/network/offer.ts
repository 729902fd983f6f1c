/**
 * Fetches what an invite link offers. The response is verified against the link, so a node cannot redirect the invitee.
 */
import { type Address, type ChatId, Refusal, type Time } from '../../../model';
import { unhex } from '../../base/bytes';
import { isExpected } from '../../base/errors';
import { clean } from '../../protocol/names';
import type { Destination, Inviter, Offer } from '../../protocol/offer';
import type { GroupKind } from '../../protocol/records';
import { consentText } from '../../protocol/rules/key-changes';
import type { Signer } from '../../protocol/signing';
import { writeTerms } from '../../protocol/terms';
import { checkIdentity, isAddress, isHash, type WireIdentity } from '../../protocol/wire';
import { type Api, jsonOf } from '../../sync/node/api';
import { postOps, signOp } from '../../sync/op-sender';
import type { JoinLink } from './link';

const TITLE_CHARS = 256;

function requireMatch(condition: unknown): asserts condition {
  if (!condition) throw new Refusal({ code: 'link_invalid' });
}

/** @param api signs with the link's key */
export async function fetchOffer(api: Api, link: JoinLink): Promise<Offer> {
  const path = link.form === 'group' ? `/invitation?group=${link.lead}` : '/invitation';
  const peer = api.isAway ? undefined : api.siblings.lastChosen;
  const answer = await jsonOf<Offer>(await api.request('GET', path, '', {}, peer));
  const network = checked(answer.network, 'network');
  const group = link.form === 'group' ? checked(answer.group, 'group', 'channel') : undefined;
  const inviter = checkedInviter(answer.inviter, link, api.env.now());
  if (link.form === 'person') requireMatch(network && inviter);
  else requireMatch((link.form === 'group' ? group : network)?.chat_id.startsWith(link.lead));
  const { replaces } = answer;
  if (!network || !isAddress(replaces)) return { network, group, inviter };
  const identity = verifiedIdentity(answer.replaced_identity, replaces, api.env.now());
  return { network, group, inviter, replaces, replaced_identity: identity };
}

function checked(to: Destination | null | undefined, ...kinds: GroupKind[]): Destination | undefined {
  if (!to) return undefined;
  const { chat_id, kind, title, members, op_id } = to;
  requireMatch(isHash(chat_id) && isHash(op_id) && kinds.includes(kind));
  requireMatch(typeof title === 'string' && Number.isSafeInteger(members));
  const flags = { for_nodes: to.for_nodes === true, approval: to.approval === true };
  return { chat_id, kind, title: clean(title.slice(0, TITLE_CHARS)), members, op_id, ...flags };
}

/**
 * Validates the inviter that the node claims against the link. An identity that the inviter has not signed is dropped.
 */
export function checkedInviter(claimed: unknown, link: JoinLink, now: Time): Inviter | undefined {
  const { address, identity } = (claimed ?? {}) as Partial<Inviter>;
  if (!isAddress(address) || (link.form === 'person' && address !== `0x${link.lead}`)) return undefined;
  const verified = verifiedIdentity(identity, address, now);
  return { address, ...(verified && { identity: verified }) };
}

function verifiedIdentity(
  identity: WireIdentity | null | undefined,
  address: Address,
  now: Time,
): WireIdentity | undefined {
  if (identity?.address !== address) return undefined;
  try {
    checkIdentity(identity, now);
    return identity;
  } catch (e) {
    if (!isExpected(e)) throw e;
    return undefined;
  }
}

/** Returns the term by which a new key consents to succeed an old one. */
export async function consentOf(next: Signer, network: ChatId, old: Address): Promise<Uint8Array> {
  return unhex((await next.sign(consentText(network, old, next.address))).sig);
}

/**
 * Posts the joins that add the user of `api` to the link's destinations. Only the node says what a link replaces, so the
 * caller must pass the key that the user has agreed to succeed.
 */
export async function postJoin(api: Api, asLink: Api, offer: Offer, succeeds?: Address): Promise<void> {
  requireMatch(offer.replaces === succeeds);
  const ops = [];
  for (const { chat_id, kind, op_id } of [offer.network ?? [], offer.group ?? []].flat()) {
    const consent = succeeds && kind === 'network' ? await consentOf(api.signer, chat_id, succeeds) : undefined;
    const terms = consent && writeTerms({ consent });
    const add = { op: 'add', target: api.signer.address, role: 'member', kind, prev: [op_id], terms } as const;
    const { role, prev, ts, sig } = (await signOp(asLink, chat_id, add, { endsRole: succeeds !== undefined })).signed;
    ops.push({ chat_id, kind, role, prev, terms, ts, sig });
  }
  await postOps(api, '/join', { invitation: asLink.signer.address, ops });
}
