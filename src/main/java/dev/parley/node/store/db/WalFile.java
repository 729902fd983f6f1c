package dev.parley.node.store.db;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/// Reads a write-ahead log of RocksDB, also after damage, where RocksDB itself stops. A log is a
/// sequence of blocks; a batch has one or more fragments, each with checksum and length.
final class WalFile {

  private static final int BLOCK = 32 << 10;
  private static final int HEADER = 7;
  private static final int MASK = 0xa282ead8;

  private static final int FULL = 1;
  private static final int FIRST = 2;
  private static final int LAST = 4;

  /// The condition of a log.
  ///
  /// @param isDamaged whether there is damage before the last complete batch; an incomplete end
  ///   doesn't count
  /// @param soundLength the length up to the first damage, or of the whole log
  record Condition(boolean isDamaged, long soundLength) {}

  private final Consumer<LogBatch> listener;
  private final ByteArrayOutputStream begun = new ByteArrayOutputStream();
  private final byte[] bytes = new byte[BLOCK];
  private final ByteBuffer block = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  private long offset;
  private long sound;
  private int length;
  private boolean isOpen;
  private boolean unreadable;
  private boolean damaged;

  private WalFile(Consumer<LogBatch> listener) {
    this.listener = listener;
  }

  /// Reads all complete batches.
  static Condition read(Path file, Consumer<LogBatch> listener) throws IOException {
    WalFile log = new WalFile(listener);
    try (InputStream in = Files.newInputStream(file)) {
      while ((log.length = in.readNBytes(log.bytes, 0, BLOCK)) > 0) {
        log.block();
        log.offset += log.length;
      }
    }
    return new Condition(log.damaged, log.unreadable ? log.sound : log.offset);
  }

  private void block() {
    int at = 0;
    while (at + HEADER <= length) {
      int size = Short.toUnsignedInt(block.getShort(at + 4));
      int next = at + HEADER + size;
      if (isWhole(at)) {
        fragment(bytes[at + 6], at + HEADER, size);
      } else {
        drop();
        if (!isWhole(next)) {
          // The length may be wrong, so continue at the next block, whose position is fixed.
          return;
        }
      }
      at = next;
    }
  }

  private boolean isWhole(int at) {
    if (at + HEADER > length) {
      return false;
    }
    int size = Short.toUnsignedInt(block.getShort(at + 4));
    if (bytes[at + 6] == 0 || at + HEADER + size > length) {
      return false;
    }
    CRC32C check = new CRC32C();
    check.update(bytes, at + 6, 1 + size);
    int crc = (int) check.getValue();
    return block.getInt(at) == (crc >>> 15 | crc << 17) + MASK;
  }

  private void fragment(int type, int start, int size) {
    if (type == FULL || type == FIRST) {
      begun.reset();
      isOpen = true;
    }
    if (!isOpen || type < FULL || type > LAST) {
      return;
    }
    begun.write(bytes, start, size);
    if (type == FULL || type == LAST) {
      isOpen = false;
      sound = unreadable ? sound : offset + start + size;
      damaged |= unreadable;
      LogBatch.decode(begun.toByteArray(), listener);
    }
  }

  private void drop() {
    isOpen = false;
    unreadable = true;
  }
}
