/** Checks that recovery words or a passkey belong to an account, before anything is stored. */
import { Refusal } from '../../../model';
import type { Environment } from '../../base/environment';
import { keySigner } from '../../protocol/signing';
import { checkIdentity, type WireIdentity } from '../../protocol/wire';
import { Api, hasCode } from '../../sync/node/api';
import { problemOf } from '../../sync/node/problems';

type Source = 'words' | 'passkey';

/**
 * Rejects if the node does not know the user. One in sixteen wrong words passes the checksum, and some phones give
 * another secret for the same passkey.
 */
export async function requireAccount(env: Environment, base: URL, key: Uint8Array, source: Source): Promise<void> {
  await ownIdentity(new Api(env, base.href, keySigner(key)), source).catch(e => {
    const problem = problemOf(env, e);
    if (problem.code !== 'not_invited') throw new Refusal(problem);
    if (problem.waiting) return;
    throw new Refusal({ code: problem.replaced ? `${source}_replaced` : `${source}_no_account` });
  });
}

/** Fetches the user's identity; undefined for a member of a private network who has published none. */
async function ownIdentity(api: Api, source: Source): Promise<WireIdentity | undefined> {
  const { address } = api.signer;
  try {
    const identity = { ...(await api.get<WireIdentity>(`/identity/${address}`)), address };
    checkIdentity(identity, api.env.now());
    return identity;
  } catch (e) {
    if (!hasCode(e, 'not_found')) throw e;
    if ((await api.node()).access !== 'private') throw new Refusal({ code: `${source}_no_account` });
    return undefined;
  }
}
