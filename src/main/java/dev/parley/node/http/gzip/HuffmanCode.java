package dev.parley.node.http.gzip;

import java.util.Arrays;
import java.util.PriorityQueue;

/** A canonical Huffman code as DEFLATE needs it: frequent symbols get few bits. */
final class HuffmanCode {

  static final int MAX_BITS = 15;

  /** A leaf has a symbol and no children. */
  private record Tree(int weight, int symbol, Tree left, Tree right) implements Comparable<Tree> {

    @Override
    public int compareTo(Tree other) {
      return Integer.compare(weight, other.weight);
    }
  }

  private final int[] lengths;
  private final int[] bits;

  /**
   * @param counts how often each symbol occurs
   */
  HuffmanCode(int[] counts) {
    lengths = new int[counts.length];
    bits = new int[counts.length];
    int[] weights = counts.clone();
    // A code needs at least two symbols.
    weights[0]++;
    weights[1]++;
    while (setLengths(tree(weights), 0) > MAX_BITS) {
      // Weights that differ less give a flatter tree.
      Arrays.setAll(weights, symbol -> (weights[symbol] + 1) / 2);
    }
    setBits();
  }

  int symbols() {
    return lengths.length;
  }

  /** The number of bits of a symbol; 0 if it does not occur. */
  int length(int symbol) {
    return lengths[symbol];
  }

  /** The bits of a symbol. The lowest is written first. */
  int bits(int symbol) {
    return bits[symbol];
  }

  /** The number of bits for all occurrences of all symbols. */
  long bitsFor(int[] counts) {
    long sum = 0;
    for (int symbol = 0; symbol < counts.length; symbol++) {
      sum += (long) counts[symbol] * lengths[symbol];
    }
    return sum;
  }

  /** The lowest bits of a number, in reverse order. */
  static int reversed(int number, int length) {
    return Integer.reverse(number) >>> (Integer.SIZE - length);
  }

  private static Tree tree(int[] weights) {
    PriorityQueue<Tree> trees = new PriorityQueue<>();
    for (int symbol = 0; symbol < weights.length; symbol++) {
      if (weights[symbol] > 0) {
        trees.add(new Tree(weights[symbol], symbol, null, null));
      }
    }
    while (trees.size() > 1) {
      Tree left = trees.remove();
      Tree right = trees.remove();
      trees.add(new Tree(left.weight() + right.weight(), -1, left, right));
    }
    return trees.remove();
  }

  /** Gives each symbol its depth as its length, and returns the greatest. */
  private int setLengths(Tree tree, int depth) {
    if (tree.left() == null) {
      lengths[tree.symbol()] = depth;
      return depth;
    }
    return Math.max(setLengths(tree.left(), depth + 1), setLengths(tree.right(), depth + 1));
  }

  /** Numbers the symbols by length, and those of one length in their order. */
  private void setBits() {
    int next = 0;
    for (int length = 1; length <= MAX_BITS; length++) {
      for (int symbol = 0; symbol < lengths.length; symbol++) {
        if (lengths[symbol] == length) {
          bits[symbol] = reversed(next++, length);
        }
      }
      next <<= 1;
    }
  }
}
