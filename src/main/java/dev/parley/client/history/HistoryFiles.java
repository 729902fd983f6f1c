package dev.parley.client.history;

import dev.parley.client.e2ee.StorageKey;
import dev.parley.protocol.Hash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The files of a history: one for each partition. Together they stay below a limit. */
final class HistoryFiles {

  /** The store of {@link UndecryptedMessages}. */
  static final String UNDECRYPTED = "undecrypted";

  private final Path directory;
  private final StorageKey key;
  private final long maxBytes;
  private final WriteLock lock;

  HistoryFiles(Path directory, StorageKey key, long maxBytes) {
    this.directory = directory;
    this.key = key;
    this.maxBytes = maxBytes;
    lock = new WriteLock(directory);
  }

  /** Changes files under the write lock. */
  void change(WriteLock.Change change) {
    lock.run(change);
  }

  SealedLog log(Partition part) {
    return new SealedLog(directory.resolve(part.fileName()), key);
  }

  PartitionFile file(Partition part) {
    return new PartitionFile(log(part));
  }

  int shard(Hash chat) {
    return Math.floorMod(key.hash(chat), Partition.SHARDS);
  }

  /** The partitions that may have messages of a chat, the newest first. */
  List<Partition> partitions(Hash chat) {
    int shard = shard(chat);
    return partitions().stream()
        .filter(part -> part.shard() == shard)
        .sorted(Comparator.comparingInt(Partition::period).reversed())
        .toList();
  }

  /** The partitions that have a file. */
  List<Partition> partitions() {
    List<Partition> found = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      files.forEach(file -> Partition.parse(file.getFileName().toString()).ifPresent(found::add));
    } catch (NoSuchFileException | NotDirectoryException nothingStored) {
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }

  /** Deletes the oldest periods while the size limit is exceeded, but never the newest one. */
  void makeRoom() throws IOException {
    List<Partition> parts = new ArrayList<>(partitions());
    parts.sort(Comparator.comparing(Partition::period));
    long total = 0;
    for (Partition part : parts) {
      total += Files.size(directory.resolve(part.fileName()));
    }
    int newest = parts.isEmpty() ? 0 : parts.get(parts.size() - 1).period();
    int deleted = -1;
    for (Partition part : parts) {
      boolean isDue = total > maxBytes || part.period() == deleted;
      if (isDue && part.period() < newest) {
        Path file = directory.resolve(part.fileName());
        total -= Files.size(file);
        Files.delete(file);
        deleted = part.period();
      }
    }
  }

  /** Deletes the partitions, temporary files left by a crash, and the undecrypted messages. */
  void deleteAll() throws IOException {
    delete(directory, "{.,}[0-9]*-*");
    delete(directory.resolve(UNDECRYPTED + ".d"), "*");
  }

  private static void delete(Path from, String glob) throws IOException {
    if (Files.isDirectory(from)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(from, glob)) {
        for (Path file : files) {
          Files.deleteIfExists(file);
        }
      }
    }
  }
}
