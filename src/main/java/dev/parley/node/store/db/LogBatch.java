package dev.parley.node.store.db;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A batch of changes in RocksDB's write-ahead log.
///
/// @param sequence the sequence number of its first change
/// @param count the number of changes; each has its own sequence number
public record LogBatch(long sequence, int count, ByteBuffer changes) {

  /// Receives each row that is written or deleted.
  public interface Listener {
    /// @param column the number of the column family
    /// @param value null if the row is deleted
    void row(int column, byte[] key, byte @Nullable [] value);
  }

  private static final int HEADER = 12;

  private static final int DELETION = 0x0;
  private static final int VALUE = 0x1;
  private static final int LOG_DATA = 0x3;
  private static final int COLUMN_DELETION = 0x4;
  private static final int COLUMN_VALUE = 0x5;
  private static final int NOOP = 0xd;
  private static final int COLUMN_RANGE_DELETION = 0xe;
  private static final int RANGE_DELETION = 0xf;

  static void decode(byte[] encoded, Consumer<LogBatch> listener) {
    if (encoded.length >= HEADER) {
      ByteBuffer in = ByteBuffer.wrap(encoded).order(ByteOrder.LITTLE_ENDIAN);
      listener.accept(new LogBatch(in.getLong(), in.getInt(), in));
    }
  }

  /// Passes each row to the listener, without deletions of ranges.
  public void each(Listener listener) {
    ByteBuffer in = changes.duplicate();
    try {
      while (in.hasRemaining()) {
        int tag = in.get();
        switch (tag) {
          case VALUE -> listener.row(0, bytes(in), bytes(in));
          case COLUMN_VALUE -> listener.row(varint(in), bytes(in), bytes(in));
          case DELETION -> listener.row(0, bytes(in), null);
          case COLUMN_DELETION -> listener.row(varint(in), bytes(in), null);
          case RANGE_DELETION -> skipRange(in);
          case COLUMN_RANGE_DELETION -> {
            varint(in);
            skipRange(in);
          }
          case LOG_DATA -> bytes(in);
          case NOOP -> {}
          default -> throw new StoreException("the log contains an unknown kind of change: " + tag);
        }
      }
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new StoreException("the log contains a truncated batch", e);
    }
  }

  private static void skipRange(ByteBuffer in) {
    bytes(in);
    bytes(in);
  }

  private static byte[] bytes(ByteBuffer in) {
    int length = varint(in);
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static int varint(ByteBuffer in) {
    int value = 0;
    for (int shift = 0; shift < 32; shift += 7) {
      byte next = in.get();
      value |= (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new BufferUnderflowException();
  }
}
