package dev.parley.node.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A directory with the backups of one node. Other files in it are left alone.
public record BackupDirectory(Path path) {

  /// The finished backups, oldest first.
  public List<Backup> backups() {
    try {
      return Directories.list(path).stream()
          .flatMap(folder -> Backup.at(folder).stream())
          .sorted(Comparator.comparingInt(Backup::number))
          .toList();
    } catch (IOException e) {
      throw new BackupException("cannot list the backups", e);
    }
  }

  /// The newest backup whose manifest can be read.
  Optional<Backup> newestReadable() {
    return newest(_ -> true);
  }

  Optional<Backup> newest(Predicate<Manifest> wanted) {
    List<Backup> backups = backups();
    for (int i = backups.size() - 1; i >= 0; i--) {
      if (backups.get(i).manifestIfSound().filter(wanted).isPresent()) {
        return Optional.of(backups.get(i));
      }
    }
    return Optional.empty();
  }

  Path lock() {
    return path.resolve(".parley-lock");
  }

  /// Returns the staging folder, in which backups are written and deleted. All other folders are
  /// immutable.
  Path unfinished() {
    return path.resolve(".parley-unfinished");
  }

  /// Deletes all but the newest backups, and returns the names of the deleted ones. A folder
  /// without an intact manifest does not count as a kept backup. Nor does an interim backup, which
  /// stays only while it is the newest.
  List<String> prune(int keep) throws IOException {
    List<Backup> backups = backups();
    Deque<Backup> outdated = new ArrayDeque<>();
    for (int i = backups.size() - 1, kept = 0; i >= 0; i--) {
      Optional<Manifest> manifest = backups.get(i).manifestIfSound();
      boolean isInterim = manifest.filter(Manifest::isInterim).isPresent();
      if (kept == keep || isInterim && i < backups.size() - 1) {
        outdated.addFirst(backups.get(i));
      } else if (manifest.isPresent() && !isInterim) {
        kept++;
      }
    }
    List<String> deleted = new ArrayList<>();
    for (Backup old : outdated) {
      Files.move(old.folder(), unfinished(), StandardCopyOption.ATOMIC_MOVE);
      Directories.sync(path);
      Directories.delete(unfinished());
      deleted.add(old.name());
    }
    return deleted;
  }
}
