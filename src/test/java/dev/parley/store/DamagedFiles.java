package dev.parley.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What accidents do to the files of a database. */
public final class DamagedFiles {

  private DamagedFiles() {}

  /** Files whose names match, by name. */
  public static List<Path> files(Path directory, String form) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.getFileName().toString().matches(form)).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static void delete(Path directory, String form) {
    try {
      for (Path file : files(directory, form)) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Changes eight bytes. */
  public static void alter(Path file, int at) {
    try {
      byte[] bytes = Files.readAllBytes(file);
      for (int i = at; i < at + 8; i++) {
        bytes[i] ^= 0x55;
      }
      Files.write(file, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void append(Path file, byte[] bytes) {
    try {
      Files.write(file, bytes, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void truncate(Path file, long length) {
    try {
      Files.write(file, java.util.Arrays.copyOf(Files.readAllBytes(file), (int) length));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The files of an open database as {@code kill -9} would leave them. */
  public static Path killed(Path directory, Path copy) {
    try {
      Files.createDirectories(copy);
      for (Path file : files(directory, ".*")) {
        if (Files.isRegularFile(file)) {
          Files.copy(file, copy.resolve(file.getFileName().toString()));
        }
      }
      return copy;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Names and sizes of all files but those that RocksDB writes about itself. */
  static Map<String, Long> listing(Path directory) {
    Map<String, Long> listing = new TreeMap<>();
    for (Path file : files(directory, "(?!LOG).*")) {
      try {
        listing.put(file.getFileName().toString(), Files.size(file));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return listing;
  }
}
