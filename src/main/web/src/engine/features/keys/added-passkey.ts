/** Adds a passkey to an existing account, and logs in with it. */
import { type Address, type PasskeyRequest, Refusal, type UnlockedPasskey } from '../../../model';
import { base64, byteAt, concat, hex, unbase64, unhex, utf8 } from '../../base/bytes';
import { required, tolerate } from '../../base/errors';
import { derive } from '../../protocol/e2ee/keys';
import { cipher } from '../../protocol/e2ee/sealed';
import { encodePasskey, hasPasskey, passkeysAt, passkeysOf, tagOf } from '../../protocol/passkeys';
import { addressOf, keySigner, newPrivateKey, type Signer } from '../../protocol/signing';
import { checkIdentity, type WireIdentity } from '../../protocol/wire';
import { publicKeyOfSecret } from '../../sync/e2ee/own-key';
import { Api, hasCode } from '../../sync/node/api';
import { problemOf } from '../../sync/node/problems';
import type { OwnIdentity } from '../../sync/own-identity';
import { identityOf, type People } from '../../sync/people';
import type { Roster } from '../../sync/roster';
import type { Session } from '../../sync/session';
import type { Host } from '../host';
import type { Successors } from '../succession/successors';
import { beginAccount } from './new-account';

const TOKEN_BYTES = 64;
const SALT_BYTES = 16;
const NO_ENTROPY = '00'.repeat(16);

export interface PasskeyParts {
  readonly session: Session;
  readonly people: People;
  readonly identity: OwnIdentity;
  readonly roster: Roster;
  readonly successors: Successors;
}

/** Whether a passkey wraps an account's keys. Those of the other kind have a shorter, random user id. */
export const isAdded = ({ userId }: UnlockedPasskey): boolean => userId?.length === TOKEN_BYTES;

/** The bearer token for `POST /recovery`: a compact signature (EIP-2098), which just fits a credential's user id. */
async function recoveryToken(signer: Signer): Promise<Uint8Array> {
  const signature = unhex((await signer.sign('parley/recovery-token/1')).sig);
  signature[32] = byteAt(signature, 32) | (byteAt(signature, 64) << 7);
  return signature.subarray(0, TOKEN_BYTES);
}

const wrapper = ({ secret }: UnlockedPasskey, salt: Uint8Array, address: Address) =>
  cipher(derive(salt, secret, 'passkey wrap', [unhex(address)], 44));

const knownIdentity = ({ store, self }: Session) => identityOf(store.tables.person.at(self).peek());
const hostOf = ({ api }: Session): string => new URL(api.base).hostname;

/** Publishes pending changes. Rejects unless this device has the user's current secret. */
async function requireCurrent({ identity, session }: PasskeyParts): Promise<void> {
  const problem = await identity.check().catch(e => problemOf(session.env, e));
  if (problem) throw new Refusal(problem);
}

async function hasPredecessor({ session, roster, successors }: PasskeyParts): Promise<boolean> {
  if (session.store.tables.account.peekRequired('me').lockedOut || successors.former.peek().length > 0) return true;
  if ((await session.api.node()).access !== 'private') return false;
  return (await roster.verify()).predecessorOf(session.self) !== undefined;
}

export async function preparePasskey(parts: PasskeyParts): Promise<PasskeyRequest> {
  const { session } = parts;
  await requireCurrent(parts);
  return {
    userId: await recoveryToken(session.api.signer),
    existing: passkeysAt(knownIdentity(session), hostOf(session)).flatMap(({ id }) => base64(id) || []),
    followsLoss: await hasPredecessor(parts).catch(tolerate(session.env, true)),
  };
}

export async function addPasskey(parts: PasskeyParts, passkey: UnlockedPasskey): Promise<void> {
  const { env, store, self } = parts.session;
  const { key, secret, entropy = NO_ENTROPY } = store.tables.account.peekRequired('me');
  if (!secret) throw new Refusal({ code: 'keys_unknown' });
  const salt = env.random(SALT_BYTES);
  const passkeyEntry = encodePasskey({
    time: Math.max(env.now(), ...passkeysOf(knownIdentity(parts.session)).map(({ time }) => time + 1)),
    keyTag: tagOf(publicKeyOfSecret(secret)),
    hostTag: tagOf(utf8(hostOf(parts.session))),
    isBackedUp: passkey.isBackedUp,
    wrapped: concat(salt, wrapper(passkey, salt, self).encrypt(unhex(key + secret + entropy))),
    id: unbase64(passkey.id),
  });
  // The credential exists by now. If the node fails, the stored entry is published on the next connection.
  await parts.identity.change(old => ({ ...old, passkeyEntry }));
  await requireCurrent(parts);
  const served = await parts.people.fetch(self).catch(tolerate(env));
  if (!hasPasskey(identityOf(served), passkeyEntry)) throw new Refusal({ code: 'node_unavailable' });
}

export async function startWithAddedPasskey(device: Host, passkey: UnlockedPasskey): Promise<void> {
  const identity = await fetchIdentity(device, required(passkey.userId, 'user id'));
  for (const entry of passkeysOf(identityOf(identity))) {
    const plain = unwrap(passkey, entry.wrapped, identity.address);
    if (!plain) continue;
    const [key, secret, entropy] = [plain.subarray(0, 32), plain.subarray(32, 64), hex(plain.subarray(64))];
    const about = { passkeyEntry: encodePasskey(entry), ...(entropy !== NO_ENTROPY && { entropy }) };
    if (addressOf(key) === identity.address) return beginAccount(device, { key, secret }, about);
  }
  throw new Refusal({ code: 'passkey_no_account' });
}

function unwrap(passkey: UnlockedPasskey, wrapped: Uint8Array, address: Address): Uint8Array | undefined {
  try {
    return wrapper(passkey, wrapped.subarray(0, SALT_BYTES), address).decrypt(wrapped.subarray(SALT_BYTES));
  } catch {
    return undefined;
  }
}

async function fetchIdentity({ env, base }: Host, token: Uint8Array): Promise<WireIdentity> {
  const api = new Api(env, base.href, keySigner(newPrivateKey(env.random)));
  try {
    const identity = await api.post<WireIdentity>('/recovery', { token: hex(token) });
    checkIdentity(identity, env.now());
    return identity;
  } catch (e) {
    if (hasCode(e, 'not_invited', 'not_found', 'validation'))
      throw new Refusal({ code: e.members['reason'] === 'replaced' ? 'passkey_replaced' : 'passkey_no_account' });
    throw new Refusal(problemOf(env, e));
  }
}
