package dev.parley.node.sync.sketch;

/// Iterates over the numbers of the symbols that contain an element. Symbol `i` contains it with
/// probability `1 / (1 + i / 2)` (Yang, Gilad and Alizadeh, SIGCOMM 2024). All nodes must compute
/// the same numbers, so only integers and operations are used whose results IEEE 754 defines
/// exactly.
final class SymbolIndices {

  /// Multiplier of a 64-bit generator (Steele and Vigna, 2021).
  private static final long MULTIPLIER = 0xda942042e4dd58b5L;

  private long state;
  private long index;

  SymbolIndices(long element) {
    start(element);
  }

  /// Starts again at symbol 0, for another element.
  void start(long element) {
    // Elements are keyed hashes, which are a good seed; only 0 would stay 0.
    state = element == 0 ? MULTIPLIER : element;
    index = 0;
  }

  long index() {
    return index;
  }

  void next() {
    state *= MULTIPLIER;
    double uniform = (state >>> 32) + 1;
    double gap = (index + 1.5) * (65_536 / Math.sqrt(uniform) - 1);
    index += Math.max(1, (long) Math.ceil(gap));
  }
}
