/** Choices that follow from a seed. */
import { createHash } from 'node:crypto';

/** Things that can happen, by name. Each has a weight. */
export type Table<T> = Readonly<Record<string, readonly [weight: number, entry: T]>>;

export class SeededRandom {
  private throws = 0;

  constructor(private readonly seed: string) {}

  /** From 0 to below `limit`. */
  below(limit: number): number {
    return createHash('sha256').update(`${this.seed} ${this.throws++}`).digest().readUInt32BE() % limit;
  }

  oneIn(count: number): boolean {
    return this.below(count) === 0;
  }

  pick<T>(items: readonly T[]): T | undefined {
    return items[this.below(items.length)];
  }

  /** Applies the filters in turn. It skips each one in so many times, and whenever nothing would be left. */
  narrow<T>(items: readonly T[], filters: readonly [skippedOneIn: number, test: (item: T) => boolean][]): readonly T[] {
    return filters.reduce((all, [skippedOneIn, test]) => {
      const some = this.oneIn(skippedOneIn) ? [] : all.filter(test);
      return some.length > 0 ? some : all;
    }, items);
  }

  pickFrom<T>(table: Table<T>, weights: Readonly<Record<string, number>> = {}): T {
    return this.pick(
      Object.entries(table).flatMap(([name, [weight, entry]]) => Array<T>(weights[name] ?? weight).fill(entry)),
    )!;
  }
}
