/** Maps keys to people: the keys of one chain of successions are one person. */
import type { Address } from '../../../model';
import { required } from '../../base/errors';
import { append } from '../../base/lists';

/** The maximum number of successions that are followed from one key. */
const MAX_STEPS = 400;

export interface Successor {
  /** The next key; absent until exactly one key has joined by a replacement link. */
  readonly next?: Address | undefined;
  /** The admin who has made that link; absent if the old or the new key has made it. */
  readonly confirmedBy?: Address | undefined;
  /** Whether both the old key and another admin vouch for the successor. An admin alone can replace anybody. */
  readonly isCosigned?: true | undefined;
}

export class PersonMap {
  /** The keys that were replaced. */
  readonly replaced: readonly Address[];
  /** The index of `earlierKeys`, built on first use. */
  private predecessors: Map<Address, Address[]> | undefined;

  constructor(private readonly successors: ReadonlyMap<Address, Successor>) {
    this.replaced = [...successors.keys()];
  }

  /** Returns a key followed by its successors. */
  chain(key: Address): Address[] {
    const chain = new Set([key]);
    // Iterating a `Set` also visits the keys added meanwhile, and a cycle adds none.
    for (const one of chain) {
      const next = this.successors.get(one)?.next;
      if (next && chain.size <= MAX_STEPS) chain.add(next);
    }
    return [...chain];
  }

  /** Returns the key that has a key's rights today. Keys with the same current key are one person. */
  currentKey(key: Address): Address {
    return this.successors.has(key) ? required(this.chain(key).at(-1), 'key') : key;
  }

  /** Returns the key with which a key's chain begins. Of merged chains it takes the lowest, so that all devices agree. */
  firstKey(key: Address): Address {
    const roots = this.earlierKeys(key).filter(old => this.earlierKeys(old).length === 0);
    return roots.sort()[0] ?? key;
  }

  /** Returns all keys of the person who has or had a key, the current one first. */
  keysOf(key: Address): Address[] {
    const current = this.currentKey(key);
    return [current, ...this.earlierKeys(current)];
  }

  /** Returns the keys that a key has succeeded. */
  earlierKeys(key: Address): readonly Address[] {
    if (!this.predecessors) {
      this.predecessors = new Map();
      for (const old of this.replaced)
        for (const next of this.chain(old).slice(1)) append(this.predecessors, next, old);
    }
    return this.predecessors.get(key) ?? [];
  }
}
