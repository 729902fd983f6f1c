/** The public key of this device's secret, and whether the user's identity announces it. */
import { equal, unhex } from '../../base/bytes';
import { Cache } from '../../base/cache';
import { keyOf } from '../../protocol/identity';
import { identityOf } from '../people';
import type { Session } from '../session';
import { publicKeyOf } from '../../protocol/e2ee/hpke';
import { privateKeyOf } from '../../protocol/e2ee/keys';

const publicKeys = new Cache<string, Uint8Array>(16);

/** @param secret in hex */
export const publicKeyOfSecret = (secret: string): Uint8Array =>
  publicKeys.of(secret, () => publicKeyOf(privateKeyOf(unhex(secret))));

export const isSecretOf = (secret: string | undefined, key: Uint8Array | undefined): boolean =>
  secret !== undefined && key !== undefined && equal(publicKeyOfSecret(secret), key);

/** This device's secret, if the user's identity announces its key. Without it the device sends nothing. Reactive. */
export function announcedSecret({ store: { tables }, self }: Session): string | undefined {
  const secret = tables.account.get('me')?.secret;
  return isSecretOf(secret, keyOf(identityOf(tables.person.get(self)))) ? secret : undefined;
}
