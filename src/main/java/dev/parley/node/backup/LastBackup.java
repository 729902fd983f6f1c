package dev.parley.node.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.time.Instant;

/** The file of a data directory from which the node learns when its last backup was made. */
public final class LastBackup {

  static final String NAME = "last-backup";

  private LastBackup() {}

  /** In milliseconds since 1970; 0 if there was none. Blocks on the disk. */
  public static long read(Path data) {
    return readTime(data.resolve(NAME));
  }

  static long readTime(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      String time = new String(in.readNBytes(64), StandardCharsets.ISO_8859_1);
      return Instant.parse(time.strip()).toEpochMilli();
    } catch (IOException | DateTimeException | ArithmeticException e) {
      return 0;
    }
  }

  static void write(Path data, Instant time) throws IOException {
    writeTime(data, NAME, time);
  }

  static void writeTime(Path data, String name, Instant time) throws IOException {
    Path temporary = data.resolve("." + name + ".new");
    Files.deleteIfExists(temporary);
    PrivateFiles.write(temporary, (time + "\n").getBytes(StandardCharsets.US_ASCII));
    Owner.of(data).give(temporary);
    Files.move(temporary, data.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }
}
