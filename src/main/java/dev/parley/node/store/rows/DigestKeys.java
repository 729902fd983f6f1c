package dev.parley.node.store.rows;

import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/// The keys of [Column#DIGESTS]. The rows that change most are next to each other, so that a
/// compaction rewrites few others.
final class DigestKeys {

  private static final byte JOURNAL = (byte) 0xff;

  /// The key of the checkpoint header: `format[1]`, `number[8]` of the first journal entry after
  /// the checkpoint, and `count[8]` of each domain. Without it, the other rows are incomplete.
  static final byte[] HEADER = {(byte) 0xfe};

  private DigestKeys() {}

  /// `domain[1] last[40] bits[2]` to the digests of the 16 parts of a block.
  static byte[] block(Domain domain, Range block) {
    return ByteBuffer.allocate(1 + Range.POSITION_LENGTH + Short.BYTES)
        .put((byte) domain.ordinal())
        .put(Range.bytes(block.to().subtract(BigInteger.ONE)))
        .putShort((short) block.partBits())
        .array();
  }

  /// Returns the key of a journal entry, which holds the [RecordChange]s of one write.
  static byte[] journal(long number) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(JOURNAL).putLong(number).array();
  }

  static long journalNumber(byte[] key) {
    return Keys.longAt(key, 1);
  }
}
