package dev.parley.client.files;

import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;

/// Random access to the plaintext of a file, in fixed-size slices. Any thread may read any slice
/// repeatedly.
interface Slices {

  int BYTES = Pieces.SLICE_BYTES;

  long size();

  /// Reads one slice. May block.
  byte[] read(int index) throws IOException;

  /// Returns the whole content, which the caller must not modify. May block.
  default byte[] readAll() throws IOException {
    ByteBuffer whole = ByteBuffer.allocate(Math.toIntExact(size()));
    for (int index = 0; whole.hasRemaining(); index++) {
      whole.put(read(index));
    }
    return whole.array();
  }

  default void close() throws IOException {}

  static int count(long size) {
    return (int) ((size + BYTES - 1) / BYTES);
  }

  static long start(int index) {
    return (long) index * BYTES;
  }

  static int length(long size, int index) {
    return (int) Math.min(BYTES, size - start(index));
  }

  static Slices of(byte[] content) {
    return new Slices() {
      @Override
      public long size() {
        return content.length;
      }

      @Override
      public byte[] readAll() {
        return content;
      }

      @Override
      public byte[] read(int index) {
        int start = (int) start(index);
        return Arrays.copyOfRange(content, start, start + length(size(), index));
      }
    };
  }

  /// Reads a range of a channel; fewer bytes if it ends earlier.
  static byte[] read(FileChannel channel, long position, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (channel.read(bytes, position + bytes.position()) < 0) {
        return Arrays.copyOf(bytes.array(), bytes.position());
      }
    }
    return bytes.array();
  }

  static void write(FileChannel channel, long position, byte[] content) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(content);
    while (bytes.hasRemaining()) {
      channel.write(bytes, position + bytes.position());
    }
  }
}
