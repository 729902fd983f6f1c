package dev.parley.node.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A directory with the backups of one node. Other files in it are left alone. */
public record BackupDirectory(Path path) {

  /** The finished backups, oldest first. */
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

  /** The newest backup whose manifest can be read. */
  Optional<Backup> newestReadable() {
    List<Backup> backups = backups();
    for (int i = backups.size() - 1; i >= 0; i--) {
      if (backups.get(i).manifestIfSound().isPresent()) {
        return Optional.of(backups.get(i));
      }
    }
    return Optional.empty();
  }

  Path lock() {
    return path.resolve(".parley-lock");
  }

  /** Where a backup is written, and where an old one is deleted. No other folder ever changes. */
  Path unfinished() {
    return path.resolve(".parley-unfinished");
  }

  /**
   * Deletes all but the newest backups, and returns the names of the deleted ones. A folder without
   * a sound manifest does not count as a kept backup.
   */
  List<String> prune(int keep) throws IOException {
    List<Backup> backups = backups();
    int oldestKept = backups.size();
    for (int kept = 0; kept < keep && oldestKept > 0; ) {
      if (backups.get(--oldestKept).manifestIfSound().isPresent()) {
        kept++;
      }
    }
    List<String> deleted = new ArrayList<>();
    for (Backup old : backups.subList(0, oldestKept)) {
      Files.move(old.folder(), unfinished(), StandardCopyOption.ATOMIC_MOVE);
      Directories.sync(path);
      Directories.delete(unfinished());
      deleted.add(old.name());
    }
    return deleted;
  }
}
