package dev.parley.node.sync.sketch;

/// Estimates how many symbols it takes to decode a difference.
public final class SketchSize {

  /// The minimum number of symbols per request, enough for a few differences.
  static final int MIN = 16;

  /// Measured: symbols for each difference, when there are many.
  private static final double FOR_EACH = 1.36;

  /// Measured: extra symbols for small differences, as a factor of their square root.
  private static final double IN_ADDITION = 1.5;

  /// Asks for 15 % more than estimated, because another round trip costs more.
  private static final double MARGIN = 1.15;

  /// Each request is at least an eighth of all earlier ones, so that a bad estimate costs few round
  /// trips.
  private static final int MIN_GROWTH = 8;

  private SketchSize() {}

  /// Returns the number of symbols to request first, when only the sizes of both sets are known.
  public static int first(long difference) {
    return clamp((long) Math.ceil(needed((double) difference)), 0);
  }

  /// Returns the number of symbols to request next.
  ///
  /// @param left the residual symbols, after the decoded differences were removed
  /// @param found how many differences are decoded
  static int next(Symbols left, int found) {
    double wanted = MARGIN * needed(found + remaining(left)) - left.size();
    return clamp(Math.max((long) wanted, left.size() / MIN_GROWTH), left.size());
  }

  private static double needed(double difference) {
    return FOR_EACH * difference + IN_ADDITION * Math.sqrt(difference);
  }

  /// Estimates how many differences are left in the symbols, from the variance of their counts:
  /// symbol `i` contains each difference with probability `1 / (1 + i / 2)`. Symbol 0 contains all,
  /// so its count is a lower bound.
  private static double remaining(Symbols left) {
    double squares = 0;
    double variances = 0;
    for (int i = 1; i < left.size(); i++) {
      double probability = 1 / (1 + i / 2.0);
      double deviation = left.counts[i] - left.counts[0] * probability;
      squares += deviation * deviation;
      variances += probability * (1 - probability);
    }
    double atLeast = Math.abs((double) left.counts[0]);
    return variances == 0 ? atLeast : Math.max(atLeast, squares / variances);
  }

  private static int clamp(long wanted, int received) {
    long possible = Integer.MAX_VALUE / 2L - received;
    return (int) Math.max(MIN, Math.min(Math.min(wanted, possible), Symbols.MAX));
  }
}
