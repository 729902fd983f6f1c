package dev.parley.client.history;

import dev.parley.base.Malformed;
import dev.parley.base.SecretFile;
import dev.parley.client.e2ee.StorageKey;
import dev.parley.crypto.SharedRandom;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An append-only file of encrypted batches. A batch can be decrypted only at its own offset in its
 * own file. A batch that is damaged or truncated by a crash is skipped; later batches are still
 * found.
 *
 * <p>The file is 16 random bytes, then for each batch a {@link Frame} and its two sealed parts.
 * Writers must hold the lock of the directory; readers need no lock.
 */
final class SealedLog {

  private static final int MAX_BYTES = 32 * 1024 * 1024;
  private static final int SALT_BYTES = 16;

  /** The number of failed decryptions after which the rest of a file is skipped. */
  private static final int MAX_FAILURES = 1_000;

  private final Path file;
  private final StorageKey key;

  SealedLog(Path file, StorageKey key) {
    this.file = file;
    this.key = key.derive(Bytes.of(file.getFileName().toString().getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * The unit of writing.
   *
   * @param summary tells whether the body is worth decrypting
   */
  record Batch(byte[] summary, byte[] body) {}

  /**
   * The lengths of the sealed parts of a batch, and their offset in the file. The summary comes
   * after the body, so a summary that decrypts proves that the batch is not truncated.
   */
  private record Frame(int at, int summaryLength, int bodyLength) {

    private static final int LENGTH = 2 * Integer.BYTES;
    private static final int MAX_PART = 320 * 1024;

    /** Reads the frame at an offset; empty if its lengths are invalid. */
    private static Optional<Frame> read(byte[] content, int at) {
      ByteBuffer in = ByteBuffer.wrap(content, at, LENGTH);
      Frame frame = new Frame(at, in.getInt(), in.getInt());
      return isPart(frame.summaryLength)
              && isPart(frame.bodyLength)
              && frame.end() <= content.length
          ? Optional.of(frame)
          : Optional.empty();
    }

    private static boolean isPart(int length) {
      return length >= StorageKey.OVERHEAD && length <= MAX_PART;
    }

    private int body() {
      return at + LENGTH;
    }

    private int summary() {
      return body() + bodyLength;
    }

    private int end() {
      return summary() + summaryLength;
    }

    /** The associated data that binds a part to its position. */
    private byte[] context(int part) {
      return ByteBuffer.allocate(4 * Integer.BYTES)
          .putInt(at)
          .putInt(summaryLength)
          .putInt(bodyLength)
          .putInt(part)
          .array();
    }

    private static byte[] seal(StorageKey key, int at, Batch batch) {
      int summary = batch.summary.length + StorageKey.OVERHEAD;
      int body = batch.body.length + StorageKey.OVERHEAD;
      Frame frame = new Frame(at, summary, body);
      return ByteBuffer.allocate(LENGTH + summary + body)
          .putInt(summary)
          .putInt(body)
          .put(key.seal(frame.context(0), batch.body))
          .put(key.seal(frame.context(1), batch.summary))
          .array();
    }

    private Optional<byte[]> openSummary(StorageKey key, byte[] content) {
      return open(key, context(1), Arrays.copyOfRange(content, summary(), end()));
    }

    private Optional<byte[]> openBody(StorageKey key, byte[] content) {
      return open(key, context(0), Arrays.copyOfRange(content, body(), summary()));
    }

    private static Optional<byte[]> open(StorageKey key, byte[] context, byte[] sealed) {
      try {
        return Optional.of(key.open(context, sealed));
      } catch (Malformed damaged) {
        return Optional.empty();
      }
    }
  }

  /** The batches that are whole and whose summary is wanted. */
  List<Batch> read(Predicate<byte[]> wanted) {
    byte[] content = content();
    List<Batch> batches = new ArrayList<>();
    StorageKey fileKey = fileKey(content);
    int failures = 0;
    int at = SALT_BYTES;
    while (at + Frame.LENGTH < content.length && failures < MAX_FAILURES) {
      Optional<Frame> frame = Frame.read(content, at);
      Optional<byte[]> summary = frame.flatMap(found -> found.openSummary(fileKey, content));
      if (summary.isEmpty()) {
        failures += frame.isPresent() ? 1 : 0;
        at++;
        continue;
      }
      if (wanted.test(summary.get())) {
        frame
            .get()
            .openBody(fileKey, content)
            .ifPresent(body -> batches.add(new Batch(summary.get(), body)));
      }
      at = frame.get().end();
    }
    return batches;
  }

  /** The length of the file, 0 if there is none. */
  long bytes() {
    return file.toFile().length();
  }

  /** Whether a batch may have been dropped for lack of room. */
  boolean isFull() {
    return bytes() > MAX_BYTES - 2 * Frame.MAX_PART;
  }

  /** Makes what was appended survive a power failure. */
  void force() throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(false);
    }
  }

  private byte[] content() {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(MAX_BYTES);
    } catch (NoSuchFileException e) {
      return new byte[0];
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Appends batches. A full file stays as it is. */
  void append(List<Batch> batches) throws IOException {
    if (!Files.exists(file) || Files.size(file) < SALT_BYTES) {
      replace(batches);
      return;
    }
    try (InputStream in = Files.newInputStream(file);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.APPEND)) {
      write(channel, fileKey(in.readNBytes(SALT_BYTES)), batches);
    }
  }

  /** Replaces the whole file, or deletes it if there are no batches. */
  void replace(List<Batch> batches) throws IOException {
    if (batches.isEmpty()) {
      Files.deleteIfExists(file);
      return;
    }
    byte[] salt = new byte[SALT_BYTES];
    SharedRandom.INSTANCE.nextBytes(salt);
    SecretFile.replace(
        file,
        channel -> {
          write(channel, salt);
          write(channel, fileKey(salt), batches);
        });
  }

  private StorageKey fileKey(byte[] content) {
    return key.derive(Bytes.of(Arrays.copyOf(content, SALT_BYTES)));
  }

  private static void write(FileChannel channel, StorageKey fileKey, List<Batch> batches)
      throws IOException {
    for (Batch batch : batches) {
      byte[] sealed = Frame.seal(fileKey, (int) channel.size(), batch);
      if (channel.size() + sealed.length <= MAX_BYTES) {
        write(channel, sealed);
      }
    }
  }

  private static void write(FileChannel channel, byte[] bytes) throws IOException {
    ByteBuffer remaining = ByteBuffer.wrap(bytes);
    while (remaining.hasRemaining()) {
      channel.write(remaining);
    }
  }
}
