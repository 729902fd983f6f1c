/** Finds the account that recovery words belong to, before anything is stored. */
import { Refusal } from '../../model';
import { follow, upTo } from '../e2ee/keyring';
import type { Environment } from '../environment';
import { keyOf } from '../identity';
import { Api, ApiError } from '../node/api';
import { problemOf } from '../outbox';
import { identityOf } from '../people';
import { keySigner } from '../signing';
import type { SecretLine } from '../store/documents';
import { checkIdentity, type WireIdentity } from '../wire';

/**
 * Advances the first secret of the words to the user's present epoch. Rejects if the node does not know the user: one
 * in sixteen wrong words passes the checksum, and would open an empty account.
 */
export async function recoverLine(
  env: Environment,
  base: URL,
  key: Uint8Array,
  first: SecretLine,
): Promise<SecretLine> {
  const served = await ownIdentity(new Api(env, base.href, keySigner(key))).catch(e => {
    const problem = problemOf(env, e);
    if (problem.code !== 'not_invited') throw new Refusal(problem);
    throw new Refusal({ code: problem.replaced ? 'words_replaced' : 'words_no_account' });
  });
  const identity = identityOf(served);
  if (!identity || !keyOf(identity)) return first;
  // The past epochs count as replaced now, so none is forgotten before the device knows which chats to fetch.
  const now = env.now();
  // After a new beginning, these words still open what was written before it.
  return follow(first, identity, now) ?? upTo(first, identity.epoch - 1, now);
}

/** Undefined for a member of a private network who has published none. */
async function ownIdentity(api: Api): Promise<WireIdentity | undefined> {
  const { address } = api.signer;
  try {
    const identity = { ...(await api.get<WireIdentity>(`/identity/${address}`)), address };
    checkIdentity(identity, api.env.now());
    return identity;
  } catch (e) {
    if (api.isClockWrong) throw new Refusal({ code: 'clock', ms: api.clockErrorMs });
    if (!(e instanceof ApiError && e.code === 'not_found')) throw e;
    if ((await api.node()).access !== 'private') throw new Refusal({ code: 'words_no_account' });
    return undefined;
  }
}
