package dev.parley.node.backup;

import dev.parley.base.Digests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// Reads and copies files, computes their SHA-256, and counts the bytes for the progress.
final class Transfer {

  /// A file's size and SHA-256.
  record Content(long size, String sha256) {}

  private final ByteBuffer buffer = ByteBuffer.allocate(256 << 10);
  private final BackupProgress progress;
  private long done;
  private long total;

  Transfer(BackupProgress progress) {
    this.progress = progress;
  }

  static FileChannel open(Path file) throws IOException {
    // Accept only regular files: opening a named pipe would block forever.
    if (!Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
        .isRegularFile()) {
      throw new FileSystemException(file.toString(), null, "not a regular file");
    }
    return FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
  }

  static String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(Digests.sha256(bytes));
  }

  /// Adds to the total of the progress.
  void expect(long bytes) {
    total += bytes;
  }

  void advance(long bytes) {
    done += bytes;
    progress.at(done, Math.max(done, total));
  }

  Content read(Path file) throws IOException {
    try (FileChannel from = open(file)) {
      return pump(from, Files.size(file), null);
    }
  }

  /// Copies at most `length` bytes into a new file, and syncs it.
  Content copy(FileChannel from, long length, Path to) throws IOException {
    try (FileChannel out = PrivateFiles.create(to)) {
      Content content = pump(from, length, out);
      out.force(true);
      return content;
    }
  }

  private Content pump(FileChannel from, long length, @Nullable FileChannel to) throws IOException {
    MessageDigest digest = Digests.newSha256();
    long size = 0;
    while (size < length) {
      buffer.clear().limit((int) Math.min(buffer.capacity(), length - size));
      int read = from.read(buffer, size);
      if (read < 0) {
        break;
      }
      digest.update(buffer.array(), 0, read);
      for (buffer.flip(); to != null && buffer.hasRemaining(); ) {
        to.write(buffer);
      }
      size += read;
      advance(read);
    }
    return new Content(size, HexFormat.of().formatHex(digest.digest()));
  }
}
