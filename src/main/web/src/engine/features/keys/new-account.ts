/** Creates or imports the account of this browser. */
import { Refusal, type UnlockedPasskey } from '../../../model';
import { base64, hex, unhex } from '../../base/bytes';
import { DAY } from '../../base/time';
import { requireValidPicture } from '../../protocol/profile-picture';
import { addressOf } from '../../protocol/signing';
import type { Account, JoinAttempt } from '../../store/documents';
import { type Host, startAndPersist } from '../host';
import { entropyOfPasskey, newEntropy, secretOf, signingKey } from './words';

export interface Keys {
  readonly key: Uint8Array;
  readonly secret?: Uint8Array | undefined;
}

/** See `Account.prepare`. */
export async function prepareAccount(device: Host, passkey?: UnlockedPasskey, picture?: Uint8Array): Promise<void> {
  requireValidPicture(picture);
  const keys = passkey
    ? { entropy: hex(entropyOfPasskey(passkey.secret)), passkey: { id: passkey.id, isBackedUp: passkey.isBackedUp } }
    : { entropy: hex(newEntropy(device.env.random)) };
  await device.store.tables.joining.change('current', old => ({
    ...old,
    ...(!old?.entropy && keys),
    picture: picture && base64(picture),
  }));
}

/** Makes both keys from the recovery words that were prepared, or else from new ones. */
export async function createAccount(device: Host, name: string): Promise<void> {
  const { entropy: prepared, passkey, picture, offer } = (await device.store.tables.joining.read('current')) ?? {};
  const entropy = prepared ? unhex(prepared) : newEntropy(device.env.random);
  const keys = { key: await signingKey(entropy), secret: secretOf(entropy) };
  // A new member has nothing to lose yet, so the reminder to save the words waits.
  await device.store.tables.settings.change('settings', old => ({ ...old, remindAfter: device.env.now() + DAY }));
  const lockedOut = offer?.replaces ? 'replaced' : undefined;
  await beginAccount(device, keys, { ...backupOf(entropy, passkey), madeHere: true, name, picture, lockedOut });
}

/** Returns the recovery data to store. The words are omitted if a passkey that outlives this device can derive them. */
export function backupOf(entropy: Uint8Array, passkey: JoinAttempt['passkey']): Pick<Account, 'entropy' | 'passkey'> {
  return {
    ...(!passkey?.isBackedUp && { entropy: hex(entropy) }),
    ...(passkey && { passkey: { id: passkey.id, areWordsSaved: false } }),
  };
}

/** Stores the keys and starts the session, unless another tab has won the race. */
export async function beginAccount(device: Host, { key, secret }: Keys, about: Partial<Account> = {}): Promise<void> {
  const address = addressOf(key);
  const account: Account = {
    address,
    key: hex(key),

    madeHere: false,
    secret: secret && hex(secret),
    identityTs: 0,
    ...about,
  };
  const kept = await device.store.tables.account.change('me', old => old ?? account);
  if (kept.address !== address && !about.madeHere) throw new Refusal({ code: 'other_user' });
  // Remove the recovery words from the stored join attempt.
  await device.store.tables.joining.change('current', old => old && { link: old.link, offer: old.offer });
  await startAndPersist(device);
}
