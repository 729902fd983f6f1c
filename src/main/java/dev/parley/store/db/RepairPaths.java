package dev.parley.store.db;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directories of a repair. They are next to the database, so that a rename needs no copying.
 *
 * @param database the database, with links resolved
 * @param unfinished the new database while it is being built
 * @param repaired the new database when it is complete
 */
record RepairPaths(Path database, Path unfinished, Path repaired) {

  static RepairPaths of(Path directory) {
    Path real = directory.toAbsolutePath().normalize();
    try {
      real = Files.exists(directory) ? directory.toRealPath() : real;
    } catch (IOException e) {
      throw new StoreException("cannot read " + directory + ": " + e, e);
    }
    String name = String.valueOf(real.getFileName());
    return new RepairPaths(
        real, real.resolveSibling(name + ".repairing"), real.resolveSibling(name + ".repaired"));
  }

  /** A mounted directory cannot be renamed. */
  void requireSwap() {
    Path parent = database.getParent();
    if (parent == null || !mountOf(parent).equals(mountOf(database))) {
      throw new StoreException(
          database
              + " is a mount point, and cannot be replaced: copy it into another data directory,"
              + " and repair it there");
    }
  }

  /** Empty if the mount point is not listed, as in a chroot. */
  private static Optional<FileStore> mountOf(Path directory) {
    try {
      return Optional.of(Files.getFileStore(directory));
    } catch (FileSystemException e) {
      throw new StoreException("cannot read " + directory + ": " + e, e);
    } catch (IOException notListed) {
      return Optional.empty();
    }
  }

  /** Deletes the remains of an interrupted repair. */
  void clearUnfinished() {
    if (!Files.exists(unfinished)) {
      return;
    }
    try (Stream<Path> files = Files.walk(unfinished)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new StoreException("cannot delete " + unfinished + ": " + e, e);
    }
  }

  /** Marks the new database as complete. */
  void finish() {
    try {
      giveToOwner();
      Files.move(unfinished, repaired, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new StoreException("cannot rename " + unfinished + ": " + e, e);
    }
  }

  /** Gives the files to the owner of the old ones, since root may run the repair. */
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

  /** Replaces the old database with the new one; returns where the old one is kept. */
  Path swap() {
    int number = 1;
    while (Files.exists(kept(number))) {
      number++;
    }
    try {
      if (Files.exists(database)) {
        Files.move(database, kept(number), StandardCopyOption.ATOMIC_MOVE);
      } else {
        number--;
      }
      Files.move(repaired, database, StandardCopyOption.ATOMIC_MOVE);
      return kept(number);
    } catch (IOException e) {
      throw new StoreException("cannot put " + repaired + " in its place: " + e, e);
    }
  }

  private Path kept(int number) {
    return database.resolveSibling(database.getFileName() + ".damaged-" + number);
  }
}
