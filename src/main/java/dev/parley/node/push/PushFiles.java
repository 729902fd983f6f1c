package dev.parley.node.push;

import dev.parley.base.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The file of the subscriptions. Only its owner can read it. Methods block on disk I/O. */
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
    SecretFile.replace(file, String.join("\n", lines).getBytes(StandardCharsets.US_ASCII));
  }
}
