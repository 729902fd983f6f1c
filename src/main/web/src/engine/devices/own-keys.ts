/** Which of the user's keys the devices trust for their map. */
import { equal, hex } from '../bytes';
import { Cache } from '../cache';
import { follow, keysOf } from '../e2ee/keyring';
import type { InboxKey } from '../e2ee/keys';
import type { KeySource } from '../e2ee/sealed';
import { keyOf } from '../identity';
import { identityOf } from '../people';
import type { Session } from '../session';

/** To find out that a key does not follow from a secret takes a thousand steps. */
const follows = new Cache<string, boolean>(16);

function stateOf({ store: { tables }, self }: Session) {
  const identity = identityOf(tables.person.at(self).peek());
  return { line: tables.account.at('me').peek()?.secrets.at(-1), identity, announced: keyOf(identity) };
}

/** The key that the user's identity announces; undefined if this device does not have it. */
export function announcedKey(session: Session): InboxKey | undefined {
  const { line, announced } = stateOf(session);
  return line && announced && keysOf(line).find(key => equal(key.public, announced));
}

/**
 * Whether a message is sealed from and to keys of the user's present secret. Anybody can seal to a public key, and a
 * thief may have a secret that was replaced.
 */
export function isBetweenOwnKeys(session: Session, source: KeySource): boolean {
  const { line, identity, announced } = stateOf(session);
  if (source.way !== 1 || !line || !announced) return false;
  const isOwn = (key: Uint8Array): boolean => keysOf(line).some(own => equal(own.public, key));
  if (!isOwn(source.from) || !isOwn(source.to)) return false;
  // The device may not have moved on to the announced epoch yet.
  return isOwn(announced) || follows.of(hex(source.to) + hex(announced), () => !!follow(line, identity!, 0));
}
