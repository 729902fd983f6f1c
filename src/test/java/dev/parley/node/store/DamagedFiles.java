package dev.parley.node.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What accidents do to the files of a database.
public final class DamagedFiles {

  private DamagedFiles() {}

  /// Files whose names match, by name.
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

  /// Changes eight bytes.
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

  /// The files of an open database as `kill -9` would leave them. The copy is repeated if a flush
  /// or a compaction changed files meanwhile, since it would mix two moments.
  public static Path killed(Path directory, Path copy) {
    try {
      Files.createDirectories(copy);
      while (!copyUnchanged(directory, copy)) {
        for (Path file : files(copy, ".*")) {
          Files.delete(file);
        }
      }
      return copy;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean copyUnchanged(Path directory, Path copy) throws IOException {
    Map<Path, Long> before = sizes(directory);
    try {
      for (Path file : before.keySet()) {
        Files.copy(file, copy.resolve(file.getFileName().toString()));
      }
    } catch (NoSuchFileException deleted) {
      return false;
    }
    return sizes(directory).equals(before);
  }

  private static Map<Path, Long> sizes(Path directory) {
    return files(directory, ".*").stream()
        .filter(Files::isRegularFile)
        .collect(Collectors.toMap(file -> file, file -> file.toFile().length()));
  }

  /// Names and sizes of all files but those that RocksDB writes about itself.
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
