/**
 * Maps keys to people. Rights pass on only over successions that an admin has confirmed, since a thief can name a
 * successor too. Sanctions follow every succession, so that a new key evades none.
 */
import type { Address } from '../../../model';

/** The maximum number of successions that are followed from one key. */
const MAX_STEPS = 400;

export interface Successor {
  /** The successor key; absent if no claim is accepted. */
  readonly next?: Address | undefined;
  /** The admin who has confirmed the successor. Without one, only the old key vouches for it. */
  readonly confirmedBy?: Address | undefined;
  /** Whether both the old key and an admin vouch for the successor. An admin alone can replace anybody. */
  readonly isCosigned?: true | undefined;
}

export class PersonMap {
  /** The keys that were replaced. */
  readonly replaced: readonly Address[];

  constructor(private readonly successors: ReadonlyMap<Address, Successor>) {
    this.replaced = [...successors.keys()];
  }

  /** Returns a key followed by its successors, confirmed or not. */
  chain(key: Address): Address[] {
    const chain = new Set([key]);
    // Iterating a `Set` also visits the keys added meanwhile, and a cycle adds none.
    for (const one of chain) {
      const next = this.successors.get(one)?.next;
      if (next && chain.size <= MAX_STEPS) chain.add(next);
    }
    return [...chain];
  }

  /** Returns a key followed by its successors, up to the first succession that is not confirmed. */
  confirmedChain(key: Address): Address[] {
    const chain = this.chain(key);
    const last = chain.findIndex(one => !this.successors.get(one)?.confirmedBy);
    return last < 0 ? chain : chain.slice(0, last + 1);
  }

  /** Returns the key that has a key's rights today. Keys with the same current key are one person. */
  currentKey(key: Address): Address {
    return this.successors.has(key) ? this.confirmedChain(key).at(-1)! : key;
  }

  /** Returns the keys that a key has succeeded, confirmed or not. */
  earlierKeys(key: Address): Address[] {
    return this.replaced.filter(old => old !== key && this.chain(old).includes(key));
  }

  /** Returns the earlier keys whose own succession awaits an admin's confirmation, oldest first. */
  unconfirmedKeys(key: Address): Address[] {
    return this.earlierKeys(key)
      .filter(old => !this.successors.get(old)!.confirmedBy)
      .sort((a, b) => this.chain(b).length - this.chain(a).length);
  }
}
