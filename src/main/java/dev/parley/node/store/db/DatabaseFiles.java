package dev.parley.node.store.db;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks the files of a database before RocksDB opens it. If the file CURRENT is missing, RocksDB
/// would create an empty database and delete all tables.
final class DatabaseFiles {

  static final Pattern TABLE = Pattern.compile("\\d+\\.sst");
  static final Pattern LOG = Pattern.compile("\\d+\\.log");

  private static final String CURRENT = "CURRENT";
  private static final Pattern MANIFEST = Pattern.compile("MANIFEST-\\d+");
  private static final Pattern OPTIONS = Pattern.compile("OPTIONS-\\d+");

  /// RocksDB's initial manifest. It exists alone if a process died while creating the database.
  private static final String FIRST_MANIFEST = "MANIFEST-000001";

  private static final int CURRENT_BYTES = 64;

  private DatabaseFiles() {}

  /// Whether there is a database, or remains of one.
  static boolean exist(Path directory) {
    return Files.exists(directory.resolve(CURRENT)) || hasRemains(directory);
  }

  /// Rejects files of another user, which remain after a command was run as root.
  static void requireAccess(Path directory) {
    for (String name : names(directory)) {
      Path file = directory.resolve(name);
      if (Files.isRegularFile(file) && !(Files.isReadable(file) && Files.isWritable(file))) {
        throw new StoreException(
            String.format(
                Locale.ROOT,
                "%s may not be read and written: it belongs to %s; give it to the node's user",
                file,
                owner(file)));
      }
    }
  }

  private static String owner(Path file) {
    try {
      return Files.getOwner(file).getName();
    } catch (IOException | UnsupportedOperationException _) {
      return "somebody else";
    }
  }

  /// Rejects a directory whose tables RocksDB would not find.
  static void requireWhole(Path directory) {
    if (Files.exists(Replacement.byRepair(directory).finished())) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "a repair of the database in %s was interrupted: run %s again",
              directory,
              Repair.command(directory)));
    }
    String defect = defect(directory);
    if (defect != null) {
      throw refusal(directory, defect);
    }
  }

  /// The error for a corrupt database, with advice.
  static StoreException refusal(Path directory, String defect) {
    return new StoreException(
        String.format(
            Locale.ROOT,
            "the database in %s is damaged: %s. Nothing was changed. Run %s, or restore a backup",
            directory,
            defect,
            Repair.command(directory)),
        defect);
  }

  /// The reason why RocksDB would not find its tables.
  static @Nullable String defect(Path directory) {
    Path current = directory.resolve(CURRENT);
    if (!Files.exists(current, LinkOption.NOFOLLOW_LINKS)) {
      return hasRemains(directory) ? "its file CURRENT is missing" : null;
    }
    String manifest;
    try (InputStream in = Files.newInputStream(current)) {
      manifest = new String(in.readNBytes(CURRENT_BYTES), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "its file CURRENT cannot be read (" + e + ")";
    }
    if (!manifest.endsWith("\n") || !MANIFEST.matcher(manifest.strip()).matches()) {
      return "its file CURRENT does not name a manifest";
    }
    Path named = directory.resolve(manifest.strip());
    return Files.exists(named) ? null : "its file " + named.getFileName() + " is missing";
  }

  private static boolean hasRemains(Path directory) {
    List<String> names =
        names(directory).stream()
            .filter(name ->
                Stream.of(TABLE, LOG, MANIFEST, OPTIONS)
                    .anyMatch(form -> form.matcher(name).matches()))
            .toList();
    return !names.isEmpty() && !names.equals(List.of(FIRST_MANIFEST));
  }

  /// The files whose names match, oldest first.
  static List<Path> of(Path directory, Pattern form) {
    return names(directory).stream()
        .filter(name -> form.matcher(name).matches())
        .sorted(Comparator.comparingLong(DatabaseFiles::number))
        .map(directory::resolve)
        .toList();
  }

  private static long number(String name) {
    return Long.parseLong(name.substring(0, name.indexOf('.')));
  }

  private static List<String> names(Path directory) {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    } catch (IOException e) {
      throw new StoreException("cannot read the directory " + directory + ": " + e, e);
    }
  }

  static long size(List<Path> files) {
    long bytes = 0;
    for (Path file : files) {
      try {
        bytes += Files.size(file);
      } catch (IOException e) {
        throw new StoreException("cannot read " + file + ": " + e, e);
      }
    }
    return bytes;
  }

  static StoreException lacksWrites(Path directory) {
    return new StoreException(
        String.format(
            Locale.ROOT,
            "the database in %s lacks writes that it has acknowledged. Restart the node, which"
                + " recovers what it can, and try again",
            directory));
  }
}
