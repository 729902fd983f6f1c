package dev.parley.libp2p.yamux;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// A queue of bytes. Small buffers are merged, so many of them cost little more than their bytes;
/// large buffers are kept without copying.
final class ByteQueue {

  /// Buffers up to this size are merged.
  private static final int SMALL = 4 << 10;

  /// The largest merged buffer.
  private static final int MAX_CHUNK = 64 << 10;

  private final ArrayDeque<ByteBuf> chunks = new ArrayDeque<>(2);

  /// The last chunk, if it is a merged one with room for more.
  private @Nullable ByteBuf open;

  private long length;

  long length() {
    return length;
  }

  /// Returns the retained memory: the queued bytes, plus the unused part of the first chunk's
  /// array.
  long memory() {
    ByteBuf first = chunks.peek();
    return first == null ? 0 : length - first.readableBytes() + arrayLength(first);
  }

  private static int arrayLength(ByteBuf chunk) {
    return chunk.hasArray() ? chunk.array().length : chunk.capacity();
  }

  boolean isEmpty() {
    return length == 0;
  }

  /// Adds a buffer and takes ownership of it.
  void add(ByteBuf bytes) {
    if (bytes.readableBytes() > SMALL && isMostOfItsArray(bytes)) {
      chunks.add(bytes);
      open = null;
      length += bytes.readableBytes();
      return;
    }
    copy(bytes);
    bytes.release();
  }

  /// Whether keeping the buffer wastes little memory: a short slice would keep its whole array
  /// alive.
  private static boolean isMostOfItsArray(ByteBuf bytes) {
    return bytes.hasArray() && bytes.readableBytes() >= bytes.array().length / 2;
  }

  void copy(ByteBuf bytes) {
    length += bytes.readableBytes();
    while (bytes.isReadable()) {
      if (open == null || open.maxWritableBytes() == 0) {
        open = Unpooled.buffer(Math.min(bytes.readableBytes(), MAX_CHUNK), MAX_CHUNK);
        chunks.add(open);
      }
      open.writeBytes(bytes, Math.min(open.maxWritableBytes(), bytes.readableBytes()));
    }
  }

  /// Moves the first bytes to the end of a buffer that has room for them.
  void moveTo(ByteBuf target, int count) {
    int left = count;
    while (left > 0) {
      ByteBuf first = chunks.peek();
      int part = Math.min(left, first.readableBytes());
      target.writeBytes(first, part);
      left -= part;
      if (!first.isReadable()) {
        removeFirst();
      }
    }
    length -= count;
    copyShortRest();
  }

  /// Copies a short remainder out of a large array, so that the array can be freed.
  private void copyShortRest() {
    ByteBuf first = chunks.peek();
    if (first != null && first.readableBytes() <= MAX_CHUNK && arrayLength(first) > 2 * MAX_CHUNK) {
      ByteBuf rest = Unpooled.copiedBuffer(first);
      removeFirst();
      chunks.addFirst(rest);
    }
  }

  /// The first chunk; bytes read from it must be reported by [#taken]. The queue must not be empty.
  ByteBuf first() {
    return chunks.peek();
  }

  /// Removes bytes that were read from [#first].
  void taken(int count) {
    length -= count;
    if (!chunks.peek().isReadable()) {
      removeFirst();
    }
  }

  boolean hasSecond() {
    return chunks.size() > 1;
  }

  /// Merges the first two chunks, for a reader that needs more bytes at once.
  void joinFirst() {
    ByteBuf first = chunks.poll();
    ByteBuf second = chunks.poll();
    // The size doubles, so that repeated merging costs linear time.
    int together = first.readableBytes() + second.readableBytes();
    ByteBuf joined = Unpooled.buffer(Math.max(together, 2 * first.readableBytes()));
    joined.writeBytes(first).writeBytes(second);
    first.release();
    second.release();
    chunks.addFirst(joined);
    if (chunks.size() == 1) {
      open = joined;
    }
  }

  void clear() {
    while (!chunks.isEmpty()) {
      removeFirst();
    }
    length = 0;
  }

  private void removeFirst() {
    ByteBuf first = chunks.poll();
    if (first == open) {
      open = null;
    }
    first.release();
  }
}
