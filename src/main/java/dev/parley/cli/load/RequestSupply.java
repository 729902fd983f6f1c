package dev.parley.cli.load;

import java.util.SplittableRandom;

/** Where the load loop gets its requests; asked from the loop's thread only. */
interface RequestSupply extends AutoCloseable {

  /** The next request, null if there is none at the moment. */
  byte[] next();

  /** Whether there will never be another. */
  boolean exhausted();

  @Override
  default void close() {}

  /**
   * Mixes two supplies: {@code percent} percent from {@code often}, the rest from {@code seldom}.
   */
  static RequestSupply mixed(RequestSupply often, RequestSupply seldom, int percent, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return new RequestSupply() {
      @Override
      public byte[] next() {
        return random.nextInt(100) < percent ? often.next() : seldom.next();
      }

      @Override
      public boolean exhausted() {
        return often.exhausted() || seldom.exhausted();
      }

      @Override
      public void close() {
        often.close();
        seldom.close();
      }
    };
  }
}
