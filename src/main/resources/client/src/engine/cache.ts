/** A map that forgets what was put first when it has too many entries. */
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

  /** The value of a key, made when it is asked for first. */
  of(key: K, make: () => V): V {
    if (!this.has(key)) this.set(key, make());
    return this.get(key)!;
  }
}
