import type { Address } from '../../model';
import { keyChangesOf } from '../protocol/rules/key-changes';
import type { Store } from './store';

/**
 * Whether the verified roster says that a key's owner has left the network or was removed. Closed groups still list such a
 * key, but it gets no chat keys. The owner of a retired key is expected back. Reactive.
 */
export function hasDeparted({ tables, personMap }: Store, key: Address): boolean {
  const id = tables.network.get('current')?.roster?.id;
  const ops = id && tables.group.get(id)?.ops;
  const roster = ops && keyChangesOf(id, ops);
  const current = personMap.value.currentKey(key);
  return !!roster && roster.isOut(key) && roster.isRemoved(current) && !roster.isRetired(current);
}
