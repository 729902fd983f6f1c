package dev.parley.node.backup;

import dev.parley.node.store.db.DatabaseCopy;
import dev.parley.node.store.db.PinnedFiles;
import dev.parley.node.store.db.PinnedFiles.Pinned;
import dev.parley.node.store.db.PinnedFiles.Version;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Copies a database that may be in use. It copies the tables first, and takes the checkpoint last.
/// So only a few files are pinned, and only for a short time.
final class DatabaseBackup {

  private static final int ATTEMPTS = 100;

  private final String name;
  private final Path directory;
  private final UnfinishedBackup draft;
  private final Transfer transfer;

  /// The SST files already copied to the unfinished backup.
  private final Set<String> tables = new HashSet<>();

  DatabaseBackup(String name, Path directory, UnfinishedBackup draft, Transfer transfer) {
    this.name = name;
    this.directory = directory;
    this.draft = draft;
    this.transfer = transfer;
  }

  void run() throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      copyTables();
      Optional<PinnedFiles> checkpoint = PinnedFiles.take(directory, this::isCopied);
      if (checkpoint.isPresent()) {
        try (PinnedFiles files = checkpoint.get()) {
          copy(files);
        }
        verify(checkpoint.get());
        return;
      }
    }
    PinnedFiles.requireWhole(directory);
    throw new BackupException(
        String.format(
            Locale.ROOT,
            "the files in %s changed during each of %s attempts to take a checkpoint: try again later",
            directory,
            ATTEMPTS));
  }

  private void copyTables() throws IOException {
    List<Version> missing =
        PinnedFiles.tables(directory).stream().filter(table -> !isCopied(table)).toList();
    draft.requireSpace(
        missing.stream()
            .filter(table -> !draft.canShare(path(table.name()), table))
            .mapToLong(Version::size)
            .sum());
    missing.forEach(this::expect);
    for (Version table : missing) {
      if (draft.share(path(table.name()), table)) {
        tables.add(table.name());
        continue;
      }
      Optional<FileChannel> opened = PinnedFiles.open(directory, table);
      if (opened.isPresent()) {
        try (FileChannel channel = opened.get()) {
          copy(table, channel);
        }
      }
    }
  }

  /// Adds a file to the progress total. A new SST file is read twice: to copy and to verify it.
  private void expect(Version file) {
    boolean isNewTable = file.isTable() && !draft.canShare(path(file.name()), file);
    transfer.expect(isNewTable ? 2 * file.size() : file.size());
  }

  private void copy(PinnedFiles checkpoint) throws IOException {
    checkpoint.opened().forEach(file -> expect(file.version()));
    for (Pinned file : checkpoint.opened()) {
      copy(file.version(), file.channel());
    }
  }

  private void copy(Version file, FileChannel channel) throws IOException {
    draft.copy(path(file.name()), file, channel);
    if (file.isTable()) {
      tables.add(file.name());
    }
  }

  private void verify(PinnedFiles checkpoint) throws IOException {
    DatabaseCopy copy = new DatabaseCopy(directory, draft.resolve(name));
    for (Pinned file : checkpoint.opened()) {
      if (copy.trim(file.version().name())) {
        draft.update(path(file.version().name()));
      }
    }
    Set<String> used = copy.open(checkpoint.acknowledged());
    for (String table : tables) {
      if (!used.contains(table)) {
        draft.remove(path(table));
      } else if (!draft.isShared(path(table))) {
        copy.verifyTable(table);
        transfer.advance(draft.resolve(path(table)).toFile().length());
      }
    }
  }

  private boolean isCopied(Version table) {
    return draft.has(path(table.name()), table);
  }

  private String path(String file) {
    return name + "/" + file;
  }
}
