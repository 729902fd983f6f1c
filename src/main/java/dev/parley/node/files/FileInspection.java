package dev.parley.node.files;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.StoreInspection;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.records.FileRef;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Counts, verifies and repairs the files of a data directory, for commands.
public final class FileInspection {

  /// The result of verifying all files.
  ///
  /// @param files how many files were read
  /// @param bytes the size of their intact pieces
  /// @param damaged how many files are corrupt
  public record Summary(long files, long bytes, long damaged) {}

  private final FileDirectory directory;

  public FileInspection(FileDirectory directory) {
    this.directory = directory;
  }

  /// Measures the disk usage of all files. The node may be running.
  public Usage usage() throws IOException {
    Shards shards = new Shards(directory);
    Usage usage = Usage.NONE;
    for (int shard = 0; shard < FileDirectory.SHARDS; shard++) {
      for (FileRef ref : directory.list(shard)) {
        usage = usage.plus(shards.measure(ref));
      }
    }
    return usage;
  }

  /// The size of the pieces of live files that the node is missing. The node may be running.
  public long missingBytes(StoreOptions store) {
    LongAdder missing = new LongAdder();
    StoreInspection.liveFiles(
        store,
        file -> {
          try {
            FileCheck found = FileCheck.claimed(directory.file(file.ref()));
            missing.add(file.size() - (found.size() == file.size() ? found.bytes() : 0));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    return missing.sum();
  }

  /// Verifies the hash of every stored piece, and ignores missing ones. The node may be running.
  ///
  /// @param problems receives the path and the problem of each corrupt file
  public Summary verify(BiConsumer<String, String> problems) throws IOException {
    long files = 0;
    long bytes = 0;
    long damaged = 0;
    for (int shard = 0; shard < FileDirectory.SHARDS; shard++) {
      for (FileRef ref : directory.list(shard)) {
        FileCheck found = check(ref);
        files += found.hasList() || found.defect() != null ? 1 : 0;
        bytes += found.bytes();
        if (found.problem() != null) {
          damaged++;
          problems.accept(FileDirectory.pathInData(ref), found.problem());
        }
      }
    }
    return new Summary(files, bytes, damaged);
  }

  /// Verifies one file. An I/O error does not abort the other files.
  private FileCheck check(FileRef ref) {
    try {
      return FileCheck.of(directory.file(ref), ref, _ -> {});
    } catch (IOException e) {
      return new FileCheck(0, new BitSet(), new BitSet(), "it cannot be read: " + e);
    }
  }

  /// Drops corrupt pieces, so that the node downloads them again. The node must be stopped. An
  /// unreadable file is only reported, since the cause may be a permission.
  ///
  /// @param out receives a line for each corrupt file
  public void repair(Consumer<String> out) throws IOException {
    for (int shard = 0; shard < FileDirectory.SHARDS; shard++) {
      for (FileRef ref : directory.list(shard)) {
        try {
          String problem = drop(ref);
          if (problem != null) {
            out.accept(
                FileDirectory.pathInData(ref)
                    + ": "
                    + problem
                    + "; dropped, to be fetched from peers");
          }
        } catch (IOException e) {
          out.accept(FileDirectory.pathInData(ref) + " cannot be repaired: " + e);
        }
      }
    }
  }

  private @Nullable String drop(FileRef ref) throws IOException {
    Path path = directory.file(ref);
    FileCheck found = FileCheck.of(path, ref, _ -> {});
    if (found.defect() != null) {
      Files.delete(path);
    } else if (!found.damaged().isEmpty()) {
      try (StoredFile file = requireNonNull(StoredFile.open(path, true))) {
        for (int index : found.damaged().stream().toArray()) {
          file.setMark(index, StoredFile.ABSENT);
        }
        file.force();
      }
    }
    return found.problem();
  }
}
