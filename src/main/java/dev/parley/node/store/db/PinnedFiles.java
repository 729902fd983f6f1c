package dev.parley.node.store.db;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A checkpoint of a database, taken without the help of the process that writes to it.
///
/// RocksDB only appends to its files, and it notes in the manifest that a file is obsolete before
/// it deletes the file. So the files that are opened while the manifest does not change are what a
/// crash would have left at that moment. An open file stays readable after it is deleted, and the
/// system frees it when the reader ends, however it ends.
public final class PinnedFiles implements AutoCloseable {

  /// A file of the database at one time. A finished table never changes.
  public record Version(String name, long size, long modifiedNanos) {

    public boolean isTable() {
      return DatabaseFiles.TABLE.matcher(name).matches();
    }
  }

  /// An open file. Only the bytes up to the size of its version belong to the checkpoint.
  public record Pinned(Version version, FileChannel channel) {}

  /// The database state that must stay unchanged while a checkpoint's files are opened.
  private record State(Object directory, Version manifest, List<Path> logs) {}

  /// Files that a copy does not need. `LOCK` must never be opened: when a process closes a file, it
  /// loses its lock on that file. Without `EPOCH`, a restored database accepts no cursor of the
  /// original.
  private static final Pattern LEFT_OUT =
      Pattern.compile(
          "LOCK|WRITTEN|EPOCH|LOG(\\.old\\..*)?|(OPTIONS|MANIFEST)-\\d+|.*\\.(dbtmp|new)");

  /// The limit on pinned SST files, so that a node's own backup cannot exhaust its file
  /// descriptors.
  private static final int OPEN_TABLES = 128;

  private static final String CURRENT = "CURRENT";

  private final List<Pinned> opened = new ArrayList<>();
  private final long acknowledged;

  private PinnedFiles(long acknowledged) {
    this.acknowledged = acknowledged;
  }

  /// Whether the directory holds a database.
  public static boolean isDatabase(Path directory) {
    return Files.exists(directory.resolve(CURRENT));
  }

  /// Lists the current SST files, including unfinished and obsolete ones.
  public static List<Version> tables(Path directory) throws IOException {
    return versions(directory).stream().filter(Version::isTable).toList();
  }

  /// Opens one file; empty if it was deleted.
  public static Optional<FileChannel> open(Path directory, Version file) throws IOException {
    try {
      return Optional.of(
          FileChannel.open(
              directory.resolve(file.name()), StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS));
    } catch (NoSuchFileException deleted) {
      return Optional.empty();
    }
  }

  /// Tries to take a checkpoint.
  ///
  /// @param isCopied the tables that the caller has already, which are not opened
  /// @return empty if the database changed meanwhile, or if the caller must copy more tables first
  public static Optional<PinnedFiles> take(Path directory, Predicate<Version> isCopied)
      throws IOException {
    PinnedFiles files = new PinnedFiles(HighWaterMark.read(directory).sequence());
    boolean isWhole = false;
    try {
      State before = state(directory);
      isWhole = files.pin(directory, before, isCopied) && before.equals(state(directory));
    } catch (NoSuchFileException replacedMeanwhile) {
      return Optional.empty();
    } finally {
      if (!isWhole) {
        files.close();
      }
    }
    return isWhole ? Optional.of(files) : Optional.empty();
  }

  /// Fails if the database is so damaged that [#take] can never succeed.
  public static void requireWhole(Path directory) {
    DatabaseFiles.requireWhole(directory);
  }

  private boolean pin(Path directory, State state, Predicate<Version> isCopied) throws IOException {
    List<Version> files = new ArrayList<>(versions(directory));
    files.add(state.manifest());
    files.removeIf(file -> file.isTable() && isCopied.test(file));
    if (files.stream().filter(Version::isTable).count() > OPEN_TABLES) {
      return false;
    }
    for (Version file : files) {
      Optional<FileChannel> channel = open(directory, file);
      if (channel.isPresent()) {
        opened.add(new Pinned(file, channel.get()));
      } else if (!file.isTable()) {
        return false;
      }
    }
    return true;
  }

  private static State state(Path directory) throws IOException {
    String manifest;
    try (var in = Files.newInputStream(directory.resolve(CURRENT), LinkOption.NOFOLLOW_LINKS)) {
      manifest = new String(in.readNBytes(64), StandardCharsets.ISO_8859_1).strip();
    }
    if (!manifest.matches("MANIFEST-\\d+")) {
      throw new NoSuchFileException(directory.resolve(CURRENT).toString());
    }
    return new State(
        Files.readAttributes(directory, BasicFileAttributes.class).fileKey(),
        version(manifest, attributes(directory.resolve(manifest))),
        DatabaseFiles.of(directory, DatabaseFiles.LOG));
  }

  /// Lists all names before it reads any size, so that each log but the newest is complete.
  private static List<Version> versions(Path directory) throws IOException {
    List<String> names;
    try (Stream<Path> files = Files.list(directory)) {
      names = files.map(file -> file.getFileName().toString()).sorted().toList();
    }
    List<Version> versions = new ArrayList<>();
    for (String name : names) {
      try {
        BasicFileAttributes attributes = attributes(directory.resolve(name));
        if (attributes.isRegularFile() && !LEFT_OUT.matcher(name).matches()) {
          versions.add(version(name, attributes));
        }
      } catch (NoSuchFileException obsolete) {
        // The file was deleted. If the checkpoint needs it, the changed manifest causes a retry.
      }
    }
    return versions;
  }

  private static BasicFileAttributes attributes(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
  }

  private static Version version(String name, BasicFileAttributes attributes) {
    return new Version(
        name, attributes.size(), attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS));
  }

  /// The files that the caller must copy.
  public List<Pinned> opened() {
    return List.copyOf(opened);
  }

  /// The sequence number of the newest write that was acknowledged before the checkpoint.
  public long acknowledged() {
    return acknowledged;
  }

  @Override
  public void close() throws IOException {
    for (Pinned file : opened) {
      file.channel().close();
    }
  }
}
