package dev.parley.client.archive;

import dev.parley.base.Malformed;
import dev.parley.client.e2ee.ArchiveKey;
import dev.parley.crypto.InvalidKey;
import dev.parley.crypto.KeyDerivation;
import dev.parley.crypto.SharedRandom;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import org.bouncycastle.crypto.digests.SHA256Digest;

/** The encryption of an archive: a header, and chunks that can't be moved or cut off unnoticed. */
final class Container {

  private static final byte[] MAGIC = "parley-archive-1".getBytes(StandardCharsets.US_ASCII);
  private static final int SALT_BYTES = 32;
  private static final int CHECKSUM_BYTES = 4;
  private static final int FIELDS_BYTES = MAGIC.length + 3 + SALT_BYTES + ArchiveKey.CHECK_BYTES;
  private static final int HEADER_BYTES = FIELDS_BYTES + CHECKSUM_BYTES;
  private static final int CHUNK_BYTES = 65_536;

  private Container() {}

  /** The usual cost with a new salt. */
  static KeyDerivation.Scrypt newDerivation() {
    byte[] salt = new byte[SALT_BYTES];
    SharedRandom.INSTANCE.nextBytes(salt);
    return new KeyDerivation.Scrypt(1 << 17, 8, 1, salt);
  }

  private static byte[] checksum(byte[] header) {
    SHA256Digest digest = new SHA256Digest();
    byte[] hash = new byte[digest.getDigestSize()];
    digest.update(header, 0, FIELDS_BYTES);
    digest.doFinal(hash, 0);
    return Arrays.copyOf(hash, CHECKSUM_BYTES);
  }

  /** Checks the header and the passphrase. Throws {@link Malformed} if the header is damaged. */
  static ArchiveKey unlock(InputStream in, char[] passphrase) throws IOException {
    byte[] header = in.readNBytes(HEADER_BYTES);
    if (!Arrays.equals(MAGIC, Arrays.copyOf(header, MAGIC.length))) {
      throw new ArchiveException(
          ArchiveException.Reason.NOT_AN_ARCHIVE, "the file is not a Parley archive");
    }
    if (header.length < HEADER_BYTES
        || !Arrays.equals(
            checksum(header), Arrays.copyOfRange(header, FIELDS_BYTES, HEADER_BYTES))) {
      throw new Malformed("its header was changed");
    }
    ByteBuffer fields = ByteBuffer.wrap(header).position(MAGIC.length);
    ArchiveKey key = new ArchiveKey(passphrase, derivation(fields));
    if (!MessageDigest.isEqual(
        key.check(), Arrays.copyOfRange(header, fields.position(), FIELDS_BYTES))) {
      throw new ArchiveException(
          ArchiveException.Reason.WRONG_PASSPHRASE, "wrong passphrase for the archive");
    }
    return key;
  }

  private static KeyDerivation derivation(ByteBuffer fields) {
    int logN = Byte.toUnsignedInt(fields.get());
    int r = Byte.toUnsignedInt(fields.get());
    int p = Byte.toUnsignedInt(fields.get());
    byte[] salt = new byte[SALT_BYTES];
    fields.get(salt);
    try {
      return new KeyDerivation.Scrypt(1 << Math.min(logN, Integer.SIZE - 2), r, p, salt);
    } catch (InvalidKey e) {
      throw new Malformed("its scrypt parameters are out of bounds");
    }
  }

  /** Encrypts content. Without {@link #finish}, the file counts as cut off. */
  static final class Output {
    private final OutputStream out;
    private final ArchiveKey key;
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    private long index;

    Output(OutputStream out, char[] passphrase, KeyDerivation.Scrypt cost) throws IOException {
      this.out = out;
      this.key = new ArchiveKey(passphrase, cost);
      ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).put(MAGIC);
      header.put((byte) Integer.numberOfTrailingZeros(cost.n()));
      header.put((byte) cost.r()).put((byte) cost.p()).put(cost.salt()).put(key.check());
      out.write(header.put(checksum(header.array())).array());
    }

    void write(byte[] bytes) throws IOException {
      for (int at = 0; at < bytes.length; ) {
        if (!chunk.hasRemaining()) {
          out.write(key.seal(index++, false, chunk.array()));
          chunk.clear();
        }
        int length = Math.min(chunk.remaining(), bytes.length - at);
        chunk.put(bytes, at, length);
        at += length;
      }
    }

    void finish() throws IOException {
      out.write(key.seal(index, true, Arrays.copyOf(chunk.array(), chunk.position())));
    }
  }

  /** Decrypts a file of a known size. It throws {@link Malformed} at the first wrong chunk. */
  static final class Input {
    private final InputStream in;
    private final long size;
    private final ArchiveKey key;
    private ByteBuffer chunk;
    private long index;
    private long position = HEADER_BYTES;

    Input(InputStream in, long size, ArchiveKey key) throws IOException {
      this.in = in;
      this.size = size;
      this.key = key;
      in.skipNBytes(HEADER_BYTES);
      nextChunk();
    }

    private void nextChunk() throws IOException {
      byte[] sealed = in.readNBytes(CHUNK_BYTES + ArchiveKey.TAG_BYTES);
      position += sealed.length;
      chunk = ByteBuffer.wrap(key.open(index++, position == size, sealed));
    }

    boolean atEnd() {
      return position == size && !chunk.hasRemaining();
    }

    /** The share of the file that was read. */
    double share() {
      return (double) position / size;
    }

    byte[] read(int length) throws IOException {
      byte[] bytes = new byte[length];
      for (int at = 0; at < length; ) {
        if (!chunk.hasRemaining()) {
          nextChunk();
        }
        int some = Math.min(chunk.remaining(), length - at);
        chunk.get(bytes, at, some);
        at += some;
      }
      return bytes;
    }
  }
}
