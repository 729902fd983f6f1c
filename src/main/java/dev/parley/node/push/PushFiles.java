package dev.parley.node.push;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The file of the subscriptions, one in each line. A line that begins with "key" has the VAPID key
 * of those that follow; 1.0.0-rc.3 skips it. Only the file's owner can read it. Methods block on
 * disk I/O.
 */
final class PushFiles {

  private static final String KEY = "key ";

  private final Path file;

  PushFiles(Path directory) {
    file = directory.resolve("push");
  }

  /**
   * @param unnamed the key of the subscriptions for which the file names none
   */
  void readInto(Subscriptions subscriptions, VapidKey unnamed) throws IOException {
    if (!Files.exists(file)) {
      return;
    }
    try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
      VapidKey key = unnamed;
      for (String line : lines.limit(2L * Subscriptions.MAX).toList()) {
        if (line.startsWith(KEY)) {
          key = VapidKey.decode(line.substring(KEY.length()));
        } else {
          subscriptions.read(new Subscriptions.Entry(line, key));
        }
      }
    } catch (IllegalArgumentException e) {
      throw new MalformedException(file + " has a damaged key: " + e.getMessage());
    }
  }

  /** Replaces the file atomically. */
  void write(List<Subscriptions.Entry> entries) throws IOException {
    List<String> lines = new ArrayList<>();
    VapidKey key = null;
    for (Subscriptions.Entry entry : entries) {
      if (!entry.key().equals(key)) {
        key = entry.key();
        lines.add(KEY + key.encode());
      }
      lines.add(entry.line());
    }
    SecretFile.replace(file, String.join("\n", lines).getBytes(StandardCharsets.US_ASCII));
  }
}
