package dev.parley.node.backup;

import dev.parley.node.config.DataSettings;
import dev.parley.node.config.OperatorKey;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.roster.RootKeyFile;
import dev.parley.node.store.db.PinnedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Selects the files of a data directory to back up. It uses an exclusion list, so that the files
/// of new features are included by default.
final class DataFiles {

  private static final Pattern LEFT_OUT =
      Pattern.compile(
          String.join(
              "|",
              // Exclude the undo copies of purged records, which must not survive in backups.
              "purged",
              "url",
              // A backup must give no operator access.
              Pattern.quote(OperatorKey.SECRET_FILE),
              // A backup must not have the push keys of the pool, or of its other nodes.
              "push-keyring",
              RecoveryNotes.LAST_BACKUP,
              RecoveryNotes.LAST_COPY,
              RecoveryNotes.RESTORED_FROM,
              "\\.?cache|lost\\+found|parley-native-.*",
              "[^/]*\\.(damaged-\\d+|repairing|repaired|before-upgrade-\\d+|upgrading|upgraded)",
              "(.*/)?\\.[^/]*\\.new",
              // Skip lock files: closing any descriptor of a file releases the process's lock on
              // it.
              "(.*[/.])?(?i:lock)"));

  private final Map<String, Path> databases = new TreeMap<>();
  private final Map<String, Path> files = new TreeMap<>();
  private final Set<Path> visited = new HashSet<>();
  private final Owner owner;
  private final List<String> notes;
  private @Nullable Path attachments;

  /// @param notes receives a sentence for each link that is not followed
  DataFiles(Path data, Path keyFile, List<String> notes) throws IOException {
    this.owner = Owner.of(data);
    this.notes = notes;
    walk(data.toRealPath(), "");
    files.put(DataSettings.KEY_FILE, keyFile.toRealPath());
    if (new RecoveryNotes(data).isRootKeySaved()) {
      files.remove(RootKeyFile.NAME);
    }
  }

  /// The directories of the databases, by their paths in the backup.
  Map<String, Path> databases() {
    return databases;
  }

  @Nullable Path attachments() {
    return attachments;
  }

  /// Returns the files outside the databases and attachments, by their paths in the backup.
  Map<String, Path> files() {
    return files;
  }

  private void walk(Path directory, String prefix) throws IOException {
    if (!visited.add(directory)) {
      return;
    }
    for (Path entry : Directories.list(directory)) {
      String name = prefix + entry.getFileName();
      if (name.equals(DataSettings.KEY_FILE) || LEFT_OUT.matcher(name).matches()) {
        continue;
      }
      if (!Files.isSymbolicLink(entry)) {
        add(name, entry);
      } else if (!Files.exists(entry)) {
        notes.add("left out " + entry + ", a dangling symbolic link");
      } else if (owner.owns(entry)) {
        add(name, entry.toRealPath());
      } else {
        // Prevents a symlink attack, in which the node's user makes root copy any file of the
        // machine.
        notes.add("left out " + entry + ", a link to a file of another user");
      }
    }
  }

  private void add(String name, Path path) throws IOException {
    if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
      files.put(name, path);
    } else if (name.equals(FileDirectory.NAME) && Files.isDirectory(path)) {
      attachments = path;
    } else if (PinnedFiles.isDatabase(path)) {
      databases.put(name, path);
    } else if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      walk(path, name + "/");
    }
  }
}
