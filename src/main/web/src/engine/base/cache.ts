/** A cache with a size limit; it evicts the entry that was written longest ago. */
export class Cache<K, V> extends Map<K, V> {
  constructor(private readonly limit: number) {
    super();
  }

  override set(key: K, value: V): this {
    super.delete(key);
    super.set(key, value);
    if (this.size > this.limit) super.delete(this.keys().next().value!);
    return this;
  }

  /** Returns the value of a key, and computes it if it is missing. */
  of(key: K, make: () => V): V {
    if (!this.has(key)) this.set(key, make());
    return this.get(key)!;
  }
}
