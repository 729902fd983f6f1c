import type { Replacement } from '../../../succession';
import type { People } from '../../sync/people';
import type { Session } from '../../sync/session';

/** Returns the members whose succession no admin has confirmed, each with the oldest key in question. Reactive. */
export function unconfirmedSuccessions({ session, people }: { session: Session; people: People }): Replacement[] {
  const map = session.store.personMap.value;
  const newest = new Set(map.replaced.map(old => map.chain(old).at(-1)!));
  return [...newest].flatMap(key => {
    const [old] = map.unconfirmedKeys(key);
    if (!old || !people.isColleague(key)) return [];
    const knownAs = session.store.tables.person.get(old)?.formerNames?.[0]?.name;
    return { before: people.show(old, true), now: people.show(key, true), ...(knownAs && { knownAs }) };
  });
}
