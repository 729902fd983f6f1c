package dev.parley.node.sync.sketch;

import dev.parley.base.MalformedException;
import java.util.Arrays;

/// Decodes the difference between an own set and another one, of which only coded symbols are
/// known.
///
/// The own symbols are subtracted, so that only the difference remains in them. A symbol with one
/// element reveals it; the element is removed from all other symbols, which leaves further symbols
/// with one element. When symbol 0 is empty, the whole difference is known.
public final class PeelingDecoder {

  private final Sketch own;
  private Symbols left = new Symbols(0);

  /// A stack of symbols that contained one element when they were last changed.
  private int[] pure = new int[64];

  private int pureCount;
  private long[] missing = new long[16];
  private int missingCount;
  private long[] surplus = new long[16];
  private int surplusCount;

  public PeelingDecoder(Sketch own) {
    this.own = own;
  }

  /// How many symbols were added: the next ones must begin with this number.
  public int received() {
    return left.size();
  }

  /// Adds the next symbols of the other set.
  ///
  /// @throws MalformedException if they cannot be the symbols of any set
  public void add(Symbols theirs) {
    int from = left.size();
    subtractOwn(theirs);
    for (int i = 0; i < missingCount; i++) {
      remove(missing[i], 1, from);
    }
    for (int i = 0; i < surplusCount; i++) {
      remove(surplus[i], -1, from);
    }
    for (int i = from; i < left.size(); i++) {
      pushIfPure(i);
    }
    peel();
  }

  private void subtractOwn(Symbols theirs) {
    int from = left.size();
    Symbols mine = own.symbols(from, theirs.size());
    Symbols grown = new Symbols(from + theirs.size());
    System.arraycopy(left.sums, 0, grown.sums, 0, from);
    System.arraycopy(left.checks, 0, grown.checks, 0, from);
    System.arraycopy(left.counts, 0, grown.counts, 0, from);
    for (int i = 0; i < theirs.size(); i++) {
      grown.sums[from + i] = theirs.sums[i] ^ mine.sums[i];
      grown.checks[from + i] = theirs.checks[i] ^ mine.checks[i];
      grown.counts[from + i] = theirs.counts[i] - mine.counts[i];
    }
    left = grown;
  }

  private void peel() {
    while (pureCount > 0) {
      int index = pure[--pureCount];
      if (!left.isPure(index)) {
        continue;
      }
      // Symbols of real sets never contain more differences than there are symbols.
      if (missingCount + surplusCount > left.size()) {
        throw new MalformedException("symbols", "do not encode a valid set");
      }
      long element = left.sums[index];
      int sign = left.counts[index];
      if (sign > 0) {
        missing = append(missing, missingCount++, element);
      } else {
        surplus = append(surplus, surplusCount++, element);
      }
      remove(element, sign, 0);
    }
  }

  /// Removes an element from the symbols that contain it, beginning with number `from`.
  private void remove(long element, int sign, int from) {
    int check = Symbols.check(element);
    SymbolIndices indices = new SymbolIndices(element);
    while (indices.index() < left.size()) {
      int index = (int) indices.index();
      if (index >= from) {
        left.add(index, element, check, -sign);
        pushIfPure(index);
      }
      indices.next();
    }
  }

  private void pushIfPure(int index) {
    if (left.isPure(index)) {
      if (pureCount == pure.length) {
        pure = Arrays.copyOf(pure, 2 * pureCount);
      }
      pure[pureCount++] = index;
    }
  }

  private static long[] append(long[] list, int size, long element) {
    long[] grown = size == list.length ? Arrays.copyOf(list, 2 * size) : list;
    grown[size] = element;
    return grown;
  }

  /// Whether the whole difference is known.
  public boolean isDone() {
    return left.size() > 0 && left.isZero(0);
  }

  /// Estimates how many more symbols are needed to decode the difference.
  public int next() {
    return SketchSize.next(left, missingCount + surplusCount);
  }

  /// The elements that only the other set has, as far as they are known.
  public long[] missing() {
    return Arrays.copyOf(missing, missingCount);
  }

  /// The elements that only the own set has, as far as they are known.
  public long[] surplus() {
    return Arrays.copyOf(surplus, surplusCount);
  }
}
