package dev.parley.protocol.sync;

import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import java.util.List;

/// The root of the Merkle tree over the records in a [Range]. It depends on the records alone, not
/// on the bounds of the range. A leaf hashes up to 64 records, and the children of an inner node
/// are the parts of its range.
///
/// @param count the number of records
public record RangeDigest(long count, Bytes hash) {

  /// The maximum number of records whose items are hashed directly.
  public static final int LEAF_RECORDS = 64;

  private static final byte[] LEAF = {0};
  private static final byte[] BRANCH = {1};

  public static final RangeDigest EMPTY = ofItems(List.of());

  /// The digest of up to 64 records, from their items in the order of their positions.
  public static RangeDigest ofItems(List<byte[]> items) {
    Blake3.Hasher hasher = new Blake3.Hasher();
    hasher.update(LEAF);
    items.forEach(hasher::update);
    return new RangeDigest(items.size(), Bytes.of(hasher.digest()));
  }

  /// The digest of more than 64 records, from the digests of the parts of their range.
  public static RangeDigest ofParts(List<RangeDigest> parts) {
    List<RangeDigest> used = parts.stream().filter(part -> part.count > 0).toList();
    if (used.size() == 1) {
      return used.getFirst();
    }
    Blake3.Hasher hasher = new Blake3.Hasher();
    hasher.update(BRANCH);
    used.forEach(part -> hasher.update(part.hash.view()));
    return new RangeDigest(count(used), Bytes.of(hasher.digest()));
  }

  /// The number of records in all ranges.
  public static long count(List<RangeDigest> digests) {
    return digests.stream().mapToLong(RangeDigest::count).sum();
  }
}
