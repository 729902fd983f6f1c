/** Stores the first keys of this browser. */
import { Refusal } from '../../../model';
import { hex } from '../../base/bytes';
import { addressOf } from '../../protocol/signing';
import type { Account } from '../../store/documents';
import { type Host, startAndPersist } from '../host';
import { newEntropy, secretOf, signingKey } from './words';

/** Imported keys. */
export interface Keys {
  readonly key: Uint8Array;
  readonly secret?: Uint8Array | undefined;
}

/** Makes both keys from recovery words, and keeps these until the user has written them down. */
export async function createAccount(device: Host, about: Partial<Account>, chosen?: Uint8Array): Promise<void> {
  const entropy = chosen ?? newEntropy(device.env.random);
  const keys = { key: await signingKey(entropy), secret: secretOf(entropy) };
  await beginAccount(device, keys, { entropy: hex(entropy), madeHere: true, ...about });
}

/** Stores the keys and starts their user, unless another tab was faster. */
export async function beginAccount(device: Host, { key, secret }: Keys, about: Partial<Account> = {}): Promise<void> {
  const address = addressOf(key);
  const account: Account = {
    address,
    key: hex(key),
    wallet: false,
    madeHere: false,
    secret: secret && hex(secret),
    identityTs: 0,
    ...about,
  };
  const kept = await device.store.tables.account.change('me', old => old ?? account);
  if (kept!.address !== address && !about.madeHere) throw new Refusal({ code: 'other_user', address: kept!.address });
  await startAndPersist(device);
}
