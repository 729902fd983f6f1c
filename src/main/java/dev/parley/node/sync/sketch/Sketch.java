package dev.parley.node.sync.sketch;

/// A set of 64-bit elements as an endless sequence of coded symbols, computed in parts.
public final class Sketch {

  private final long[] elements;

  /// Takes ownership of the array, which must not change afterwards.
  public Sketch(long[] elements) {
    this.elements = elements;
  }

  public int size() {
    return elements.length;
  }

  /// Computes `count` symbols, beginning with number `from`.
  public Symbols symbols(int from, int count) {
    Symbols symbols = new Symbols(count);
    long end = (long) from + count;
    SymbolIndices indices = new SymbolIndices(0);
    for (long element : elements) {
      int check = Symbols.check(element);
      indices.start(element);
      while (indices.index() < end) {
        if (indices.index() >= from) {
          symbols.add((int) (indices.index() - from), element, check, 1);
        }
        indices.next();
      }
    }
    return symbols;
  }
}
