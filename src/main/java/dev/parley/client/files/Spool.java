package dev.parley.client.files;

import dev.parley.client.cipher.PieceCipher;
import dev.parley.client.content.Attachment;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/// A temporary copy of content that an upload has to read twice. It is encrypted with a key that
/// exists only in memory, and the system deletes it when it is closed or the process ends.
final class Spool implements Slices {

  private final PieceCipher cipher =
      PieceCipher.random(Hash.of(new byte[Hash.LENGTH]), Address.of(new byte[Address.LENGTH]));
  private final FileChannel channel;
  private volatile long size;

  Spool() throws IOException {
    channel =
        FileChannel.open(
            Files.createTempFile("parley-", ".upload"),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
  }

  /// Reads a stream to its end. Content of one slice stays in memory.
  static Slices of(InputStream in) throws IOException {
    byte[] slice = in.readNBytes(BYTES);
    if (slice.length < BYTES) {
      return Slices.of(slice);
    }
    Spool spool = new Spool();
    try {
      while (slice.length > 0) {
        spool.append(slice);
        slice = slice.length < BYTES ? new byte[0] : in.readNBytes(BYTES);
      }
      return spool;
    } catch (IOException | RuntimeException e) {
      spool.close();
      throw e;
    }
  }

  /// Adds the next slice. Only the last one may be short.
  @SuppressWarnings("NonAtomicVolatileUpdate") // Slices are appended one after the other.
  void append(byte[] slice) throws IOException {
    if (size + slice.length > Attachment.MAX_BYTES) {
      throw FileUpload.tooLarge("the file", Attachment.MAX_BYTES);
    }
    int index = Slices.count(size);
    Slices.write(channel, (long) index * Pieces.PIECE_BYTES, cipher.seal(index, slice));
    size += slice.length;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public byte[] read(int index) throws IOException {
    int length = Slices.length(size, index);
    long position = (long) index * Pieces.PIECE_BYTES;
    return cipher.open(
        index, Slices.read(channel, position, PieceCipher.sealedLength(length)), length);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
