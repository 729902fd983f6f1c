package dev.parley.base;

import java.util.ArrayList;
import java.util.List;

/// Partitions lists into fixed-size batches.
public final class Chunks {

  private Chunks() {}

  /// Consecutive views of a list, each with `size` items; the last may have fewer.
  public static <T> List<List<T>> of(List<T> all, int size) {
    List<List<T>> chunks = new ArrayList<>();
    for (int from = 0; from < all.size(); from += size) {
      chunks.add(all.subList(from, Math.min(all.size(), from + size)));
    }
    return chunks;
  }
}
