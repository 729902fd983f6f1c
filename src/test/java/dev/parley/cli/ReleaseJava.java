package dev.parley.cli;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * Finds the version of Java that releases bundle. Its collector behaves differently from that of
 * Java 17.
 */
final class ReleaseJava {

  private static final int VERSION = 25;

  private ReleaseJava() {}

  /** Returns its home directory. Aborts the test or the benchmark if it is not installed. */
  static Path home() {
    Stream<Path> installed =
        Stream.ofNullable(new File("/usr/lib/jvm").listFiles())
            .flatMap(Arrays::stream)
            .map(File::toPath)
            .sorted();
    return Stream.concat(Stream.of(Path.of(System.getProperty("java.home"))), installed)
        .filter(ReleaseJava::hasVersion)
        .findFirst()
        .orElseGet(() -> abort("there is no Java " + VERSION + " in JAVA_HOME or /usr/lib/jvm"));
  }

  private static boolean hasVersion(Path home) {
    Path release = home.resolve("release");
    try {
      return Files.exists(release)
          && Files.readString(release).contains("JAVA_VERSION=\"" + VERSION);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
