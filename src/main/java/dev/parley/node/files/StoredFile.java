package dev.parley.node.files;

import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.BitSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The format of a file on the disk. For a file of n pieces:
///
/// ```
/// magic[8] u64 size marks[n] crc32c[4 n] list[32 n] pieces[size]
/// ```
///
/// Each piece has a fixed place, and a missing one is a hole. A piece is written before its mark.
/// After a power failure the disk may have the mark without the piece, so the mark says only
/// [#WRITTEN] until the piece is synced.
final class StoredFile implements AutoCloseable {

  static final byte ABSENT = 0;
  static final byte WRITTEN = 'w';
  static final byte SYNCED = 's';

  /// The magic number: "PARLEYF1" in ASCII.
  private static final long MAGIC = 0x5041524c45594631L;

  private static final int MARKS_AT = 2 * Long.BYTES;

  /// Thrown if a file's header is corrupt, which makes all its pieces unusable.
  static final class Damaged extends IOException {
    private static final long serialVersionUID = 1;

    Damaged(String what) {
      super(what);
    }
  }

  private final FileChannel channel;
  private final long size;
  private final int count;

  private StoredFile(FileChannel channel, long size) {
    this.channel = channel;
    this.size = size;
    this.count = Pieces.count(size);
  }

  /// Begins a file without pieces. The caller closes the channel.
  static StoredFile create(FileChannel empty, long size, byte[] list) throws IOException {
    StoredFile file = new StoredFile(empty, size);
    ByteBuffer head = ByteBuffer.allocate((int) file.pieceAt(0)).putLong(MAGIC).putLong(size);
    file.write(0, head.put((int) file.idAt(0), list).array());
    return file;
  }

  static @Nullable StoredFile open(Path path, boolean writable) throws IOException {
    FileChannel channel;
    try {
      StandardOpenOption mode = writable ? StandardOpenOption.WRITE : StandardOpenOption.READ;
      channel = FileChannel.open(path, StandardOpenOption.READ, mode, LinkOption.NOFOLLOW_LINKS);
    } catch (NoSuchFileException absent) {
      return null;
    }
    try {
      ByteBuffer head = ByteBuffer.wrap(read(channel, 0, MARKS_AT));
      long size = head.getLong(Long.BYTES);
      if (head.getLong(0) != MAGIC || size < 1 || size > Pieces.MAX_SIZE) {
        throw new Damaged("its header is damaged");
      }
      return new StoredFile(channel, size);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  long size() {
    return size;
  }

  /// Reads the piece list. Throws [Damaged] unless it hashes to the file id.
  byte[] list(Hash fileId) throws IOException {
    byte[] list = read(channel, idAt(0), count * Hash.LENGTH);
    if (!Arrays.equals(Blake3.hash(list), fileId.view())) {
      throw new Damaged("its list is damaged");
    }
    return list;
  }

  /// Whether the list has this hash at an index.
  boolean names(int index, byte[] hash) throws IOException {
    return Arrays.equals(read(channel, idAt(index), Hash.LENGTH), hash);
  }

  byte mark(int index) throws IOException {
    byte mark = read(channel, MARKS_AT + index, 1)[0];
    return mark == WRITTEN || mark == SYNCED ? mark : ABSENT;
  }

  void setMark(int index, byte mark) throws IOException {
    write(MARKS_AT + index, new byte[] {mark});
  }

  /// The pieces that have this mark.
  BitSet marked(byte mark) throws IOException {
    byte[] marks = read(channel, MARKS_AT, count);
    BitSet marked = new BitSet(count);
    for (int index = 0; index < count; index++) {
      marked.set(index, marks[index] == mark);
    }
    return marked;
  }

  /// The pieces that are written or synced.
  BitSet marked() throws IOException {
    BitSet marked = marked(WRITTEN);
    marked.or(marked(SYNCED));
    return marked;
  }

  long bytesOf(BitSet pieces) {
    return pieces.stream().mapToLong(index -> Pieces.length(size, index)).sum();
  }

  /// Reads a piece; returns null if its CRC fails. The CRC is much cheaper than the hash.
  byte @Nullable [] piece(int index) throws IOException {
    byte[] piece = uncheckedPiece(index);
    boolean isSound =
        Arrays.equals(crc(piece), read(channel, crcAt(index), Integer.BYTES))
            || names(index, Blake3.hash(piece));
    return isSound ? piece : null;
  }

  /// Reads a piece; returns null if its hash does not match the piece list.
  byte @Nullable [] verifiedPiece(int index) throws IOException {
    byte[] piece = uncheckedPiece(index);
    return names(index, Blake3.hash(piece)) ? piece : null;
  }

  private byte[] uncheckedPiece(int index) throws IOException {
    return read(channel, pieceAt(index), Pieces.length(size, index));
  }

  void put(int index, byte[] piece, byte mark) throws IOException {
    write(pieceAt(index), piece);
    write(crcAt(index), crc(piece));
    setMark(index, mark);
  }

  /// Truncates the bytes that a failed write has left after the last piece.
  void trim() throws IOException {
    channel.truncate(pieceAt(marked().length()));
  }

  void force() throws IOException {
    channel.force(false);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  private long crcAt(int index) {
    return MARKS_AT + count + (long) index * Integer.BYTES;
  }

  private long idAt(int index) {
    return crcAt(count) + (long) index * Hash.LENGTH;
  }

  private long pieceAt(int index) {
    return idAt(count) + (long) index * Pieces.PIECE_BYTES;
  }

  private static byte[] crc(byte[] piece) {
    CRC32C crc = new CRC32C();
    crc.update(piece);
    return ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
  }

  /// Reads a byte range. Bytes beyond the end of the file read as zeros, as in a sparse file.
  private static byte[] read(FileChannel channel, long position, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    int read = 0;
    while (read >= 0 && bytes.hasRemaining()) {
      read = channel.read(bytes, position + bytes.position());
    }
    return bytes.array();
  }

  private void write(long position, byte[] content) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(content);
    while (bytes.hasRemaining()) {
      channel.write(bytes, position + bytes.position());
    }
  }
}
