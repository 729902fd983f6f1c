package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.base.SecretFile;
import dev.parley.base.Stable;
import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.Hkdf;
import dev.parley.client.cipher.OneTimeCipher;
import dev.parley.crypto.SharedRandom;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.UnaryOperator;

/**
 * A {@link DeviceStore} in a file that is encrypted with the user's signing key. That key is itself
 * protected by a passphrase, so a stolen file reveals only its length, which is rounded up. Several
 * processes may use the file at the same time.
 */
@Stable
public final class EncryptedFile implements DeviceStore {

  private static final int NONCE_BYTES = 16;
  private static final int SMALLEST = 4 * 1024;
  private static final int MAX_BYTES = 16 * 1024 * 1024;

  private final Path file;
  private final SigningKey key;

  public EncryptedFile(Path file, SigningKey key) {
    this.file = file.toAbsolutePath();
    this.key = key;
  }

  @Override
  public Bytes read() {
    try (InputStream in = Files.newInputStream(file)) {
      return decrypt(in.readNBytes(MAX_BYTES));
    } catch (NoSuchFileException e) {
      return Bytes.EMPTY;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Bytes update(UnaryOperator<Bytes> change) {
    // The file lock excludes only other processes, not other threads.
    synchronized (EncryptedFile.class) {
      return updateLocked(change);
    }
  }

  /**
   * A file in the directory {@code FILE.d}. Its name does not reveal the one that is given here.
   */
  @Override
  public DeviceStore child(String name) {
    byte[] hidden =
        Hkdf.derive(
            null,
            key.privateKey(),
            "file name",
            NONCE_BYTES,
            Bytes.of(name.getBytes(StandardCharsets.UTF_8)));
    return new EncryptedFile(
        file.resolveSibling(file.getFileName() + ".d").resolve(HexFormat.of().formatHex(hidden)),
        key);
  }

  private Bytes updateLocked(UnaryOperator<Bytes> change) {
    try {
      Files.createDirectories(file.getParent());
      Path lock = file.resolveSibling(file.getFileName() + ".lock");
      try (FileChannel channel =
          FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        // Closing the channel releases the lock.
        channel.lock();
        Bytes before = read();
        Bytes after = change.apply(before);
        if (after != before) {
          SecretFile.replace(file, encrypt(after));
        }
        return after;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The length of the content, the content, and zeros up to the next power of two. */
  private byte[] encrypt(Bytes content) {
    int length = Integer.BYTES + content.length();
    int padded = Math.max(SMALLEST, Integer.highestOneBit(length - 1) << 1);
    byte[] text = ByteBuffer.allocate(padded).putInt(content.length()).put(content.view()).array();
    byte[] nonce = new byte[NONCE_BYTES];
    SharedRandom.INSTANCE.nextBytes(nonce);
    byte[] sealed = OneTimeCipher.seal(fileKey(nonce), nonce, text);
    if (NONCE_BYTES + sealed.length > MAX_BYTES) {
      throw new Malformed(file + " would be too large to read, and was not changed");
    }
    return ByteBuffer.allocate(NONCE_BYTES + sealed.length).put(nonce).put(sealed).array();
  }

  private Bytes decrypt(byte[] content) {
    try {
      byte[] nonce = Arrays.copyOf(content, NONCE_BYTES);
      byte[] sealed =
          Arrays.copyOfRange(content, NONCE_BYTES, Math.max(NONCE_BYTES, content.length));
      return new ByteReader(Bytes.of(OneTimeCipher.open(fileKey(nonce), nonce, sealed))).sized();
    } catch (Malformed e) {
      throw new Malformed(file + " is damaged, or belongs to another key");
    }
  }

  private byte[] fileKey(byte[] nonce) {
    return Hkdf.derive(nonce, key.privateKey(), "file", OneTimeCipher.KEY_BYTES);
  }
}
