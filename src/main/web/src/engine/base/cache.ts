/** A cache with a size limit; it evicts the entry that was written longest ago. */
export class Cache<K, V extends {} | null> extends Map<K, V> {
  constructor(private readonly limit: number) {
    super();
  }

  override set(key: K, value: V): this {
    super.delete(key);
    super.set(key, value);
    const oldest = this.size > this.limit && this.keys().next();
    if (oldest && !oldest.done) super.delete(oldest.value);
    return this;
  }

  /** Returns the value of a key, and computes it if it is missing. */
  of(key: K, make: () => V): V {
    let value = this.get(key);
    if (value === undefined) this.set(key, (value = make()));
    return value;
  }
}
