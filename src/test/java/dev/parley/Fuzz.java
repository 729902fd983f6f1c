package dev.parley;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/// Repeats a check with random input. The seed and the number of rounds are fixed, so a busy
/// machine tests as much as an idle one. `-Dparley.fuzz.seconds` runs each test for that long
/// instead, and `-Dparley.fuzz.seed` chooses other inputs.
public final class Fuzz {

  /// The seed from which a fuzz test draws all of its input.
  public static final long SEED = Long.getLong("parley.fuzz.seed", 1);

  private static final Long SECONDS = Long.getLong("parley.fuzz.seconds");

  private Fuzz() {}

  /// Runs the check `rounds` times at the large size, and otherwise about a fifth as often. A
  /// failure names the round and the seed.
  public static void repeat(int rounds, Runnable check) {
    long start = System.nanoTime();
    for (long round = 0; round == 0 || continues(round, rounds, start); round++) {
      try {
        check.run();
      } catch (AssertionError | RuntimeException | StackOverflowError e) {
        throw new AssertionError("round " + round + " failed with -Dparley.fuzz.seed=" + SEED, e);
      }
    }
  }

  /// Runs the check with [#SEED], and with the following seeds until the time is over.
  public static void forEachSeed(LongConsumer check) {
    long start = System.nanoTime();
    for (long round = 0; round == 0 || continues(round, 1, start); round++) {
      try {
        check.accept(SEED + round);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("failed with -Dparley.fuzz.seed=" + (SEED + round), e);
      }
    }
  }

  private static boolean continues(long round, int rounds, long start) {
    return SECONDS == null
        ? round < TestSize.of(Math.min(rounds, 100 + rounds / 5), rounds)
        : System.nanoTime() - start < TimeUnit.SECONDS.toNanos(SECONDS);
  }
}
