/** What a device knows of a person, whichever of her keys is asked about. All of it is reactive. */
import type { Address } from '../../model';
import type { Person } from './documents';
import type { Store } from './store';

interface User {
  readonly self: Address;
  readonly store: Store;
}

/** Whether a key was the user's before a lock-out. The roster's ops must confirm that it has left the network. */
export const wasOwn = (person: Person | undefined): boolean => Boolean(person?.formerSelf && person.out);

/** Whether a key is the user's, or was. */
export const isOwn = ({ self, store }: User, key: Address): boolean =>
  key === self || store.personMap.value.currentKey(key) === self || wasOwn(store.tables.person.get(key));

/** Whether the user has blocked any key of a person. */
export function isBlocked({ self, store }: User, key: Address): boolean {
  const people = store.personMap.value;
  return people.currentKey(key) !== self && people.keysOf(key).some(one => store.tables.person.get(one)?.blocked);
}

/** Returns the current keys of the people whom the user has blocked. */
export function blockedPeople(user: User): Address[] {
  const { tables, personMap } = user.store;
  const keys = tables.person.ids.value.filter(key => tables.person.get(key)?.blocked && isBlocked(user, key));
  return [...new Set(keys.map(key => personMap.value.currentKey(key)))];
}
