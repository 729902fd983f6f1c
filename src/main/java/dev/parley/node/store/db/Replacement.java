package dev.parley.node.store.db;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Replaces a database with a new one, by a repair or an upgrade. All its directories are next to
/// the database, so that a rename needs no copying.
///
/// @param database the database, with links resolved
/// @param unfinished the new database while it is being built
/// @param finished the new database when it is complete
/// @param keptPrefix how the names of the replaced databases begin; a number follows
record Replacement(Path database, Path unfinished, Path finished, String keptPrefix) {

  static Replacement byRepair(Path directory) {
    return of(directory, ".repairing", ".repaired", ".damaged-");
  }

  static Replacement byUpgrade(Path directory) {
    return of(directory, ".upgrading", ".upgraded", ".before-upgrade-");
  }

  private static Replacement of(Path directory, String unfinished, String finished, String kept) {
    Path real = resolveLinks(directory.toAbsolutePath().normalize());
    String name = String.valueOf(real.getFileName());
    return new Replacement(
        real,
        real.resolveSibling(name + unfinished),
        real.resolveSibling(name + finished),
        name + kept);
  }

  /// Resolves symlinks to the database, including one that dangles between the two renames of a
  /// swap.
  private static Path resolveLinks(Path directory) {
    try {
      if (Files.exists(directory)) {
        return directory.toRealPath();
      }
      return Files.isSymbolicLink(directory)
          ? directory.resolveSibling(Files.readSymbolicLink(directory)).normalize()
          : directory;
    } catch (IOException e) {
      throw new StoreException("cannot read " + directory + ": " + e, e);
    }
  }

  /// Whether a process died between the two renames of a [#swap].
  boolean isHalfSwapped() {
    return Files.exists(finished) && !Files.exists(database);
  }

  /// Fails unless the database directory can be renamed, which a mount point cannot.
  void requireSwap() {
    Path parent = database.getParent();
    if (parent == null || !mountOf(parent).equals(mountOf(database))) {
      throw new StoreException(
          database
              + " is a mount point, and cannot be replaced: mount that disk elsewhere, move the"
              + " files into a directory on it, and put a symbolic link to that directory here");
    }
  }

  /// Returns a directory's file store; empty if its mount point is not listed, as in a chroot.
  private static Optional<FileStore> mountOf(Path directory) {
    try {
      return Optional.of(Files.getFileStore(directory));
    } catch (FileSystemException e) {
      throw new StoreException("cannot read " + directory + ": " + e, e);
    } catch (IOException notListed) {
      return Optional.empty();
    }
  }

  /// Deletes the new database, complete or not.
  void clear() {
    delete(unfinished);
    if (Files.exists(finished)) {
      // Rename before deleting, so that a partly deleted database is never mistaken for a complete
      // one.
      rename(finished, unfinished);
      delete(unfinished);
    }
  }

  /// Deletes the databases that were replaced before this time, and returns them.
  List<Path> deleteKept(Instant before) {
    List<Path> deleted = new ArrayList<>();
    try (Stream<Path> siblings = Files.list(database.getParent())) {
      for (Path kept : siblings.filter(this::isKept).toList()) {
        if (Files.getLastModifiedTime(kept).toInstant().isBefore(before)) {
          delete(kept);
          deleted.add(kept);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      throw new StoreException("cannot read " + database.getParent() + ": " + e, e);
    }
    return deleted;
  }

  private boolean isKept(Path sibling) {
    return sibling.getFileName().toString().matches(Pattern.quote(keptPrefix) + "\\d+");
  }

  private static void delete(Path directory) {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException | UncheckedIOException e) {
      throw new StoreException("cannot delete " + directory + ": " + e, e);
    }
  }

  /// Marks the new database as complete.
  void finish() {
    try {
      giveToOwner();
    } catch (IOException e) {
      throw new StoreException("cannot set the owner of " + unfinished + ": " + e, e);
    }
    rename(unfinished, finished);
  }

  /// Gives the files to the owner of the old ones, since root may run the command.
  private void giveToOwner() throws IOException {
    PosixFileAttributeView old = Files.getFileAttributeView(database, PosixFileAttributeView.class);
    if (old == null) {
      return;
    }
    PosixFileAttributes owned = old.readAttributes();
    List<Path> files;
    try (Stream<Path> all = Files.walk(unfinished)) {
      files = all.toList();
    }
    for (Path file : files) {
      PosixFileAttributeView made = Files.getFileAttributeView(file, PosixFileAttributeView.class);
      if (!made.readAttributes().owner().equals(owned.owner())) {
        made.setOwner(owned.owner());
        made.setGroup(owned.group());
      }
    }
    Files.setPosixFilePermissions(unfinished, owned.permissions());
  }

  /// Replaces the old database with the new one; returns where the old one is kept.
  Path swap() {
    int number = 1;
    while (Files.exists(kept(number))) {
      number++;
    }
    if (Files.exists(database)) {
      // The modification time starts the old database's retention period.
      database.toFile().setLastModified(System.currentTimeMillis());
      rename(database, kept(number));
    } else {
      number--;
    }
    rename(finished, database);
    return kept(number);
  }

  private Path kept(int number) {
    return database.resolveSibling(keptPrefix + number);
  }

  /// Renames atomically and fsyncs, so that a power failure cannot bring back the old database.
  private static void rename(Path from, Path to) {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new StoreException("cannot rename " + from + " to " + to + ": " + e, e);
    }
    try (FileChannel parent = FileChannel.open(to.getParent())) {
      parent.force(true);
    } catch (IOException unsupported) {
      // Windows cannot open a directory to fsync it.
    }
  }
}
