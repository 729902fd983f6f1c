package dev.parley.http.push;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** The file of the subscriptions. Only its owner can read it. Methods block on the disk. */
final class PushFiles {

  private final Path file;

  PushFiles(Path directory) {
    file = directory.resolve("push");
  }

  void readInto(Subscriptions subscriptions) throws IOException {
    if (Files.exists(file)) {
      try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
        lines.limit(Subscriptions.MAX).forEach(subscriptions::read);
      }
    }
  }

  /** Replaces the file atomically. */
  void write(List<String> lines) throws IOException {
    byte[] content = String.join("\n", lines).getBytes(StandardCharsets.US_ASCII);
    // A temporary file is its owner's alone, wherever the system knows owners.
    Path fresh = Files.createTempFile(file.toAbsolutePath().getParent(), ".push", ".new");
    try {
      try (FileChannel channel = FileChannel.open(fresh, StandardOpenOption.WRITE)) {
        ByteBuffer remaining = ByteBuffer.wrap(content);
        while (remaining.hasRemaining()) {
          channel.write(remaining);
        }
        channel.force(true);
      }
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(fresh);
    }
  }
}
