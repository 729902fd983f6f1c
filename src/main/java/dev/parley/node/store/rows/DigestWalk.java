package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Computes digests of ranges, in a time that grows with the logarithm of the store. Each
/// [block][Range#block] of more than 64 records has a row with the digests of its 16 parts. Only
/// parts that have changed since, or that a bound of the range cuts, are computed again. A missing
/// row costs time, but changes no result.
final class DigestWalk implements AutoCloseable {

  private static final int PART_BYTES = Long.BYTES + Hash.LENGTH;
  private static final int ROW_BYTES = Range.PARTS * PART_BYTES;

  /// The placeholder digest of an unreadable subrange, which is recomputed at each use.
  private static final RangeDigest UNKNOWN = new RangeDigest(-1, RangeDigest.EMPTY.hash());

  /// The source of saved digest rows.
  interface Rows {
    Rows NONE = _ -> null;

    byte @Nullable [] of(Range block);
  }

  private final TimelineScan timeline;
  private final Rows saved;
  private final NavigableSet<BigInteger> changed;
  private final BiConsumer<Range, byte @Nullable []> computed;

  /// @param changed the positions at which records were added or removed since the rows were saved
  /// @param computed takes the new row of each whole block that was walked, children before their
  ///   parent; null if the block needs no row any more
  DigestWalk(
      Database database,
      Domain domain,
      Rows saved,
      NavigableSet<BigInteger> changed,
      BiConsumer<Range, byte @Nullable []> computed) {
    this.timeline = new TimelineScan(database, domain);
    this.saved = saved;
    this.changed = changed;
    this.computed = computed;
  }

  /// The digest of a range.
  ///
  /// @throws StoreException if some of its records cannot be read, after all others were walked
  RangeDigest digest(Range range) {
    if (range.isEmpty()) {
      return RangeDigest.EMPTY;
    }
    // One position is not a block, and has at most one record.
    boolean single = range.to().subtract(range.from()).equals(BigInteger.ONE);
    byte[] row = single ? null : saved.of(range.block());
    RangeDigest leaf = row == null ? leaf(List.of(range)) : null;
    return leaf != null ? leaf : branch(range, row);
  }

  /// The digest of the records in some ranges; null if they are too many for a leaf.
  private @Nullable RangeDigest leaf(List<Range> ranges) {
    List<byte[]> items = new ArrayList<>();
    boolean fits =
        timeline.items(ranges, item -> items.add(item) && items.size() <= RangeDigest.LEAF_RECORDS);
    return fits ? RangeDigest.ofItems(items) : null;
  }

  private RangeDigest branch(Range range, byte @Nullable [] row) {
    Range block = range.block();
    List<Range> used = new ArrayList<>(Range.PARTS);
    List<RangeDigest> digests = new ArrayList<>(Range.PARTS);
    StoreException failure = null;
    for (Range part : range.split()) {
      RangeDigest digest = UNKNOWN;
      try {
        digest = part(block, part, row);
      } catch (StoreException e) {
        failure = e;
      }
      digests.add(digest);
      if (digest.count() > 0) {
        used.add(part);
      }
    }
    boolean isLeaf = failure == null && RangeDigest.count(digests) <= RangeDigest.LEAF_RECORDS;
    if (range.equals(block)) {
      computed.accept(block, isLeaf ? null : encode(digests));
    }
    if (failure != null) {
      throw failure;
    }
    RangeDigest leaf = isLeaf ? leaf(used) : null;
    return leaf != null ? leaf : RangeDigest.ofParts(digests);
  }

  private RangeDigest part(Range block, Range part, byte @Nullable [] row) {
    BigInteger next = changed.ceiling(part.from());
    if (row != null && (next == null || !part.contains(next))) {
      RangeDigest digest = decode(row, block.indexOf(part.from()));
      boolean whole = part.to().subtract(part.from()).testBit(block.partBits());
      if (digest.count() == 0 || digest.count() > 0 && whole) {
        return digest;
      }
    }
    return digest(part);
  }

  /// Whether a value is a well-formed digest row.
  static boolean isRow(byte @Nullable [] value) {
    return value != null && value.length == ROW_BYTES;
  }

  /// Decodes the subrange digests of a row.
  static List<RangeDigest> parts(byte[] row) {
    return IntStream.range(0, Range.PARTS).mapToObj(index -> decode(row, index)).toList();
  }

  /// The number of records in those parts of a row that have no rows of their own.
  static long inLeaves(byte[] row) {
    return parts(row).stream()
        .mapToLong(RangeDigest::count)
        .filter(count -> count > 0 && count <= RangeDigest.LEAF_RECORDS)
        .sum();
  }

  /// Encodes a digest row: `count[8] hash[32]` for each subrange.
  private static byte[] encode(List<RangeDigest> parts) {
    ByteBuffer row = ByteBuffer.allocate(ROW_BYTES);
    parts.forEach(part -> row.putLong(part.count()).put(part.hash().view()));
    return row.array();
  }

  private static RangeDigest decode(byte[] row, int index) {
    int at = index * PART_BYTES;
    return new RangeDigest(
        Keys.longAt(row, at), Bytes.of(Keys.slice(row, at + Long.BYTES, Hash.LENGTH)));
  }

  @Override
  public void close() {
    timeline.close();
  }
}
